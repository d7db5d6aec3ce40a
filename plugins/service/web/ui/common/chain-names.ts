// SPDX-License-Identifier: Apache-2.0
// The names of the chains that the node knows, and the form of the addresses on a page.
import { formatAddress, parseAddress, type Prefix } from '@vtchain/client';
import { useEffect } from 'preact/hooks';
import { client, session } from './node.js';
import { useRoute, type Route } from './router.js';
import { Store, useStore } from './store.js';

/** A chain that is not in the directory may be new, so the node is asked again after this time. */
const RELOAD_MS = 10_000;
const SITE = location.pathname.split('/')[1];

interface KnownChain {
  id: string;
  name: string;
  prefix: Prefix;
}

const directory = new Store<KnownChain[]>([]);
let loadedAt = -Infinity;
session.subscribe(() => {
  loadedAt = -Infinity;
  directory.set([]);
});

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
    ...subchains.map(({ id, name }): KnownChain => ({ id, name, prefix: 'vs' })),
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
