// SPDX-License-Identifier: Apache-2.0
import type { Prefix } from '../address.js';
import type { Scheme } from '../key.js';

export interface Validator {
  name: string;
  publicKey: string;
  /** A decimal integer. */
  weight: string;
}

/** A range of blocks with one consensus protocol and one validator set. */
export interface Epoch {
  startHeight: number;
  /** The id of the block before it. */
  parent: string;
  /** The randomness that the epoch before it drew. */
  random: string;
  consensus: string;
  options: Record<string, string>;
  validators: Validator[];
  /** The rule version. It is absent until an amendment has named it; the genesis then has it. */
  rules?: number;
}

/** All that a light client trusts. It is plain JSON, so it can be stored. */
export interface Checkpoint {
  chain: string;
  chainId: string;
  prefix: Prefix;
  /** The scheme in which validators sign. */
  scheme: Scheme;
  epochs: Epoch[];
  /** The newest verified height. Older state is refused as stale. */
  height: number;
}
