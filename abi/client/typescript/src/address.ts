// SPDX-License-Identifier: Apache-2.0
import { keccak_256 } from '@noble/hashes/sha3.js';
import { bech32m } from '@scure/base';
import { concat, taggedHash } from './bytes.js';
import { InputError } from './errors.js';

/** `vt` on a main chain and `vs` on a subchain. Both forms name the same account. */
export type Prefix = 'vt' | 'vs';

/** The address of such a key is Ethereum's. Solidity contracts have this scheme too. */
export const SECP256K1_SCHEME = 8;

export function formatAddress(bytes: Uint8Array, prefix: Prefix = 'vt'): string {
  return bech32m.encode(prefix, bech32m.toWords(bytes));
}

/** Returns the 21 bytes of an address in either form. */
export function parseAddress(text: string): Uint8Array {
  const decoded = typeof text === 'string' ? bech32m.decodeUnsafe(text) : undefined;
  const bytes = decoded && bech32m.fromWordsUnsafe(decoded.words);
  if (!decoded || !bytes || bytes.length !== 21 || !['vt', 'vs'].includes(decoded.prefix)) {
    throw new InputError(`'${text}' is not an address such as vt1...; look for a typing error`);
  }
  return bytes;
}

export function addressOf(scheme: number, publicKey: Uint8Array, prefix?: Prefix): string {
  const code = Uint8Array.of(scheme);
  const hash = scheme === SECP256K1_SCHEME && publicKey.length === 64
    ? keccak_256(publicKey).subarray(12) : taggedHash('VTC/address/1', code, publicKey);
  return formatAddress(concat(code, hash.subarray(0, 20)), prefix);
}
