// SPDX-License-Identifier: Apache-2.0
// What the gateway asks the node about markets and outside ledgers.
import {
  GAS,
  rpcCodes,
  RpcError,
  TOKEN,
  type ApiNetwork,
  type ApiOutsideAsset,
} from '@vtchain/client';
import { assetInfo, client, labelOf, sideLabel, useQuery, useStore } from '../../common/index.js';
import { clock, loadBalances, type Chain } from '../chains.js';

const PAGE = 200;
const PAGES_MAX = 25;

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

/** Chains of rule version 1 and light nodes refuse these lists, which must not stop a payment. */
async function scanIfOffered<T>(scan: Scan<T>): Promise<T[]> {
  try {
    return await scanAll(scan);
  } catch (error) {
    const refusals: number[] = [rpcCodes.denied, rpcCodes.elsewhere];
    if (error instanceof RpcError && refusals.includes(error.code)) return [];
    throw error;
  }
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
  return useLive(() => loadChoices(chain, address), [chain.name, address]);
}

export function optionsOf(assets: readonly Listed[]) {
  return assets.map(({ asset, label }) => [asset, label] as const);
}

/** An outside asset with its network, and how many of the vault's operators must agree. */
export interface Outside extends ApiOutsideAsset {
  symbol: string;
  network: ApiNetwork;
  threshold: number;
}

export async function loadOutside(chain: Chain): Promise<Outside[]> {
  const node = client(chain.name);
  const [networks, assets] = await Promise.all([
    scanAll((page) => node.call('custody.networks', page)),
    scanAll((page) => node.call('custody.assets', page)),
  ]);
  const groups = networks.map(async (network) => {
    const number = Number(network.number);
    const vaults = await scanAll((page) =>
      node.call('custody.vaults', { network: number, ...page }),
    );
    const threshold = Number(vaults.at(-1)?.terms.threshold ?? 0);
    return assets
      .filter(({ terms }) => Number(terms.network) === number)
      .map((asset) => ({ ...asset, symbol: asset.terms.symbol ?? '', network, threshold }));
  });
  return (await Promise.all(groups)).flat();
}
