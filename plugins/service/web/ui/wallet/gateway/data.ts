// SPDX-License-Identifier: Apache-2.0
// What the gateway asks the node about markets and outside ledgers.
import {
  GAS,
  TOKEN,
  type ApiAssetProposal,
  type ApiNetwork,
  type ApiOutsideAsset,
  type ApiVaultProposal,
  type records,
} from '@vtchain/client';
import {
  assetInfo, client, labelOf, locale, sideLabel, useQuery, useStore,
} from '../../common/index.js';
import { clock, loadBalances, unlessRefused, type Chain } from '../chains.js';

const PAGE = 200;
const PAGES_MAX = 25;
/** After this long, the proposal of any vault but a network's first has lapsed. */
const PROPOSAL_MS = 7 * 86_400_000;

type Scan<T> = (page: { count: number; after?: string }) => Promise<{
  items: T[];
  next: string | null;
}>;

/** The first 5,000 items of a module's list. */
export async function scanAll<T>(scan: Scan<T>): Promise<T[]> {
  const items: T[] = [];
  let after: string | undefined;
  for (let pages = 0; pages === 0 || (after && pages < PAGES_MAX); pages++) {
    const page = await scan({ count: PAGE, after });
    items.push(...page.items);
    after = page.next ?? undefined;
  }
  return items;
}

/** A query that follows the wallet's clock. */
export function useLive<T>(load: () => Promise<T>, keys: Parameters<typeof useQuery>[1]) {
  return useQuery(load, keys, useStore(clock));
}

/** A light node refuses some lists, which must not stop a payment. */
export async function scanIfOffered<T>(scan: Scan<T>): Promise<T[]> {
  return (await unlessRefused(scanAll(scan))) ?? [];
}

const reserved = new Map<string, Promise<Set<string>>>();

/**
 * The assets whose symbols only the governors can choose: the native and the outside ones. An
 * asset that they add later counts as anybody's until the page is loaded again.
 */
export function reservedAssets({ name }: Chain): Promise<Set<string>> {
  if (!reserved.has(name)) {
    const ids = scanIfOffered((page) => client(name).call('custody.assets', page)).then(
      (outside) => new Set([TOKEN, GAS, ...outside.map(({ asset }) => asset)]),
    );
    reserved.set(name, ids);
    ids.catch(() => reserved.delete(name));
  }
  return reserved.get(name)!;
}

export interface Listed {
  asset: string;
  /** The symbol, with the start of the id if anybody could have registered it. */
  label: string;
  symbol: string;
  /** In whole units. */
  balance: string;
}

export interface Choice extends Listed {
  decimals: number;
}

/**
 * `choices` has the native assets, those with a market and any `others`. `listed` also has the
 * rest of what the account holds; anybody can send it thousands, so they cost no request each.
 */
export async function loadChoices(chain: Chain, address: string, ...others: string[]) {
  const [balances, markets, unique, infos] = await Promise.all([
    loadBalances(chain.name, address),
    scanIfOffered((page) => client(chain.name).call('exchange.markets', page)),
    reservedAssets(chain),
    Promise.all(
      [TOKEN, GAS, ...others].map(async (id) => [id, await assetInfo(chain.name, id)] as const),
    ),
  ]);
  const known = new Map(infos);
  for (const m of markets) {
    known.set(m.base, { symbol: sideLabel(m, 'base'), decimals: Number(m.base_decimals) });
    known.set(m.quote, { symbol: sideLabel(m, 'quote'), decimals: Number(m.quote_decimals) });
  }
  const held = new Map(balances.map(({ asset, amount }) => [asset, amount]));
  const list = (asset: string, symbol = ''): Listed => {
    const isUnique = unique.has(asset) || /[@#]/.test(symbol);
    const label = isUnique ? symbol : `${symbol} (${asset.slice(0, 8)}…)`;
    return { asset, label, symbol, balance: held.get(asset) ?? '0' };
  };
  const choices = [...known].map(
    ([id, info]): Choice => ({ ...list(id, labelOf(info)), decimals: info.decimals }),
  );
  const rest = balances.filter(({ asset }) => !known.has(asset));
  const listed = [...choices, ...rest.map((row) => list(row.asset, labelOf(row)))];
  return { choices, listed, markets };
}

export function useChoices(chain: Chain, address: string) {
  return useLive(() => loadChoices(chain, address), [chain.name, address, locale()]);
}

export function optionsOf(assets: readonly Listed[]) {
  return assets.map(({ asset, label }) => [asset, label] as const);
}

export interface Ledger {
  network: ApiNetwork;
  /** How many of the newest vault's operators must agree. */
  threshold: number;
  /** The vault whose operators have not all proven their keys. */
  proposedVault?: ApiVaultProposal;
  /** Whether that is the only vault, so that there are no deposit addresses. */
  isUnproven: boolean;
}

export interface Outside extends ApiOutsideAsset, Ledger {
  symbol: string;
  /** Set until enough operators have confirmed the terms. The asset is not open until then. */
  proposal?: ApiAssetProposal;
}

async function loadLedger({ name }: Chain, network: ApiNetwork): Promise<Ledger> {
  const params = { network: Number(network.number) };
  const [vaults, answer] = await Promise.all([
    scanAll((page) => client(name).call('custody.vaults', { ...params, ...page })),
    client(name).call('custody.vault_proposal', params),
  ]);
  const proposed = answer.value ?? undefined;
  const isUnproven = proposed?.number === network.vault;
  const counts = isUnproven || Date.now() < Number(proposed?.proposed_ms) + PROPOSAL_MS;
  return {
    network,
    threshold: Number(vaults.at(-1)?.terms.threshold ?? 0),
    proposedVault: counts ? proposed : undefined,
    isUnproven,
  };
}

export async function loadOutside(chain: Chain): Promise<{ ledgers: Ledger[]; assets: Outside[] }> {
  const node = client(chain.name);
  const [networks, entries, proposals] = await Promise.all([
    scanAll((page) => node.call('custody.networks', page)),
    scanAll((page) => node.call('custody.assets', page)),
    scanAll((page) => node.call('custody.asset_proposals', page)),
  ]);
  const ledgers = await Promise.all(networks.map((network) => loadLedger(chain, network)));
  const assets = ledgers.flatMap((ledger) =>
    entries
      .filter(({ terms }) => Number(terms.network) === Number(ledger.network.number))
      .map((entry) => ({
        ...entry,
        ...ledger,
        symbol: entry.terms.symbol ?? '',
        proposal: proposals.find(({ asset }) => asset === entry.asset),
      })),
  );
  return { ledgers, assets };
}

/**
 * The open asset of a stray deposit's token, and the asset in which its return pays the fee. For
 * an unlisted token, that is the network's coin.
 */
export function assetsOfStray(assets: Outside[], network: number, token = '') {
  const find = (wanted: string) =>
    assets.find(
      ({ terms, proposal }) =>
        !proposal && Number(terms.network) === network && (terms.token ?? '') === wanted,
    );
  const listed = find(token);
  return { listed, paying: listed ?? find('') };
}

/** What a claim is about. Undefined if there is no such stray deposit. */
export async function loadStray(chain: Chain, { network, account, number }: records.TxStrayClaim) {
  const [strays, { assets }] = await Promise.all([
    scanIfOffered((page) =>
      client(chain.name).call('custody.own_strays', { network, account, ...page }),
    ),
    loadOutside(chain),
  ]);
  const stray = strays.find((one) => BigInt(one.number) === number);
  if (!stray) return undefined;
  const { token, units } = stray;
  return { token, units: BigInt(units), ...assetsOfStray(assets, network, token) };
}
