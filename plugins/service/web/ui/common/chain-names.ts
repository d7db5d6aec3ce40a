// SPDX-License-Identifier: Apache-2.0
// The names of the chains that the node knows, and the form of the addresses on a page.
import { formatAddress, fromHex, parseAddress, type Prefix } from '@vtchain/client';
import { taggedHash } from '@vtchain/client/bytes';
import { useEffect } from 'preact/hooks';
import type { Pair } from './language.js';
import { client, session } from './node.js';
import { useRoute, type Route } from './router.js';
import { Store, useStore } from './store.js';
import { systemAccounts } from './system-accounts.js';

/** A chain that is not in the directory may be new, so the node is asked again after this time. */
const RELOAD_MS = 10_000;
const SITE = location.pathname.split('/')[1];

interface KnownChain {
  id: string;
  name: string;
  prefix: Prefix;
  /** The account on its parent that backs what has been sent there. */
  escrow?: string;
}

const directory = new Store<KnownChain[]>([]);
let loadedAt = -Infinity;
session.subscribe(() => {
  loadedAt = -Infinity;
  directory.set([]);
});

function escrowOf(chain: string): string {
  const hash = taggedHash('VTC/escrow/1', fromHex(chain));
  return formatAddress(Uint8Array.of(0, ...hash.slice(0, 20)), 'vt');
}

/** The name of an account that belongs to the ledger itself. */
export function useSystemName(address: string): Pair | undefined {
  const name = useStore(directory).find(({ escrow }) => escrow === address)?.name;
  return name
    ? [`Escrow of the chain ${name}`, `链 ${name} 的托管账户`] : systemAccounts.get(address);
}

/** The main chain's register also names the subchains that have ended or do not run here. */
async function load(): Promise<void> {
  const asked = session.value;
  const running = await client().call('chain.list', {});
  const mains = running.filter(({ parent }) => !parent);
  const registered = await Promise.all(mains.map(({ name }) => client(name)
    .call('subchain.list', {}).then((list) => (Array.isArray(list) ? list : []), () => [])));
  if (asked !== session.value) return;
  const subchains = [...running.filter(({ parent }) => parent), ...registered.flat()];
  directory.set([
    ...mains.map(({ id, name }): KnownChain => ({ id, name, prefix: 'vt' })),
    ...subchains.map(({ id, name }): KnownChain =>
      ({ id, name, prefix: 'vs', escrow: escrowOf(id) })),
  ]);
}

/** Finds a chain by its id or name; '' is the one that pages open first. Undefined finds none. */
export function useKnownChain(key: string | undefined): KnownChain | undefined {
  const found = useStore(directory).find(({ id, name }) => [id, name, ''].includes(key!));
  useEffect(() => {
    if (key === undefined || found || performance.now() < loadedAt + RELOAD_MS) return;
    loadedAt = performance.now();
    // The page's own queries report an outage or a refusal.
    load().catch(() => undefined);
  });
  return found;
}

/** The signing window has no chain in its route, and neither have the other sites. */
function chainOf({ path, query }: Route): string | undefined {
  if (SITE === 'explorer' || SITE === 'apps') return path[0] ?? '';
  return SITE === 'wallet' && path[0] !== 'link' ? query.get('chain') ?? '' : undefined;
}

/** Both prefixes name the same account, so a page gives every address that of its chain. */
export function useAddressForm(address: string): string {
  const prefix = useKnownChain(chainOf(useRoute()))?.prefix;
  // Whoever has typed an Ethereum address can compare only that form.
  if (!prefix || address.startsWith('0x')) return address;
  try {
    return formatAddress(parseAddress(address), prefix);
  } catch {
    return address;
  }
}
