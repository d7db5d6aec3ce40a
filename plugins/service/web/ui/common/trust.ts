// SPDX-License-Identifier: Apache-2.0
import { fetchGenesis, LightClient } from '@vtchain/client';
import { client, connectOptions, session } from './node.js';
import { stored, type Store } from './store.js';

/** What proofs of a chain are checked against. */
export interface Anchor {
  chainId: string;
  /** False if the id is only the node's claim. */
  isPinned: boolean;
  light: LightClient;
  /** The parameters with which the chain began; the id commits to them. */
  parameters: Map<string, string>;
}

const pins = new Map<string, Store<string>>();
const anchors = new Map<string, Promise<Anchor>>();
session.subscribe(() => anchors.clear());

/** The id that the user has entered for a chain, or ''. All pages of an origin share it. */
export function pinnedId(chain: string): Store<string> {
  if (!pins.has(chain)) {
    const pin = stored<string>(`pin.${chain}`, '');
    pin.subscribe(() => session.set(session.value + 1));
    pins.set(chain, pin);
  }
  return pins.get(chain)!;
}

async function load(chain: string): Promise<Anchor> {
  const pinned = pinnedId(chain).value;
  const chainId = pinned || (await client(chain).call('chain.status', {})).chain_id;
  const { checkpoint, parameters } = await fetchGenesis(client(chain), chainId);
  const light = new LightClient({ ...connectOptions(chain), checkpoint: { ...checkpoint, chain } });
  return { chainId, isPinned: pinned !== '', light, parameters };
}

/** Throws a ProofError if the node serves another chain than the pinned one. */
export function anchorOf(chain: string): Promise<Anchor> {
  if (!anchors.has(chain)) {
    const anchor = load(chain);
    anchors.set(chain, anchor);
    anchor.catch(() => anchors.get(chain) === anchor && anchors.delete(chain));
  }
  return anchors.get(chain)!;
}
