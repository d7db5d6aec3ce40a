// SPDX-License-Identifier: Apache-2.0
import {
  AccessError, InputError, UnavailableError,
  type ApiBlockGetResult, type ApiOutcome, type ApiRun, type ApiTransaction,
} from '@vtchain/client';
import { useEffect } from 'preact/hooks';
import {
  client, isCustomer, isNotFound, loadAccess, nodeFetch, session, useQuery,
  withoutRepeatedReports, type Query,
} from '../common/index.js';
import { useHeight } from './live.js';

export const PAGE_SIZE = 25;
const BLOCKS_CACHED = 200;
const INDEX_RETRY_MS = 1000;

export interface TransactionRow {
  height: number;
  index: number;
  time_ms: number;
  /** The receipt's code, where the source has one. */
  code?: string;
  tx: ApiTransaction;
  run?: ApiRun | null;
  outcome?: ApiOutcome;
}

/** The items of each query; the service plugin's README describes them. */
export interface IndexItems {
  transactions: TransactionRow;
  events: {
    height: number; time_ms: number; tx: string; name: string | null; fields: unknown; data: string;
    topics: string[];
  };
  holders: { address: string; amount: string };
  assets: {
    id: string; symbol: string; name: string; issuer: string | null; supply: string | null;
  };
  contracts: { address: string; deployer: string; height: number; time_ms: number; tx: string };
  series: {
    height: number; time_ms: number; transactions: number; burned: number; emitted: number;
  };
}

export interface Page<T> {
  items: T[];
  next: string | null;
  /** The newest block that the source knows. */
  height?: number;
}

export type Parameters = Record<string, string | number | undefined>;

/** The chain has no SQL index on this node. */
export class NoIndexError extends Error {}

const indexed = new Set<string>();
const blocks = new Map<string, ApiBlockGetResult>();
session.subscribe(() => [indexed, blocks].forEach((cache) => cache.clear()));

async function get<T>(chain: string, query: string, signal: AbortSignal): Promise<T> {
  const response = await nodeFetch(`/index/${encodeURIComponent(chain)}/${query}`, { signal })
    .catch((cause: Error) => Promise.reject(new UnavailableError(cause.message, { cause })));
  const body = (await response.json().catch(() => null)) as (T & { error?: string }) | null;
  if (response.ok && body) return body;
  const reason = body?.error ?? `HTTP ${response.status}`;
  if (response.status === 400) throw new InputError(reason);
  throw [401, 403].includes(response.status) ? new AccessError(reason)
    : new UnavailableError(reason);
}

export async function hasIndex(chain: string, signal: AbortSignal): Promise<boolean> {
  if (indexed.has(chain)) return true;
  const { height } = await get<{ height: number | null }>(chain, 'status', signal);
  if (height !== null) indexed.add(chain);
  return height !== null;
}

export async function askIndex<Q extends keyof IndexItems>(
  chain: string,
  query: Q,
  parameters: Parameters,
  signal: AbortSignal,
): Promise<Page<IndexItems[Q]>> {
  if (!(await hasIndex(chain, signal))) throw new NoIndexError();
  const given = Object.entries({ count: PAGE_SIZE, ...parameters })
    .filter(([, value]) => value !== undefined).map(([name, value]) => [name, String(value)]);
  return get(chain, `${query}?${String(new URLSearchParams(given))}`, signal);
}

/** A page that follows the chain. The index may lag, so it is asked until it has caught up. */
export function usePage<T>(
  chain: string,
  load: (signal: AbortSignal) => Promise<Page<T>>,
  key: unknown,
): Query<Page<T>> {
  const height = useHeight(chain);
  const query = useQuery(load, [chain, JSON.stringify(key)], height);
  useEffect(() => {
    const isBehind = (query.data?.height ?? height) < height;
    const timer = isBehind ? setTimeout(query.reload, INDEX_RETRY_MS) : undefined;
    return () => clearTimeout(timer);
  }, [query.data, height]);
  return query;
}

export function useIndex<Q extends keyof IndexItems>(chain: string, query: Q, given: Parameters) {
  return usePage(chain, (signal) => askIndex(chain, query, given, signal), [query, given]);
}

/** Adds what blocks and the index do not have. */
export async function withOutcomes(chain: string, rows: TransactionRow[], signal: AbortSignal) {
  if (rows.length === 0) return rows;
  const ids = rows.map(({ tx }) => tx.id);
  const { items } = await client(chain).call('tx.outcomes', { ids }, { signal });
  return rows.map((row, i) => ({ code: items[i]?.outcome?.code, ...row, ...items[i] }));
}

async function askTransactions(chain: string, given: Parameters, signal: AbortSignal) {
  const page = await askIndex(chain, 'transactions', given, signal);
  return { ...page, items: await withOutcomes(chain, page.items, signal) };
}

export function useTransactions(chain: string, given: Parameters) {
  return usePage(chain, (signal) => askTransactions(chain, given, signal), given);
}

/** The transactions that name an account or an asset. Without an index, the node may have them. */
export async function history(
  chain: string,
  subject: { address: string } | { asset: string },
  { from, count = PAGE_SIZE }: { from?: string; count?: number },
  signal: AbortSignal,
): Promise<Page<TransactionRow>> {
  // Only the node can cut transactions down to a customer's part.
  if ((await hasIndex(chain, signal)) && !isCustomer(await loadAccess(client(chain), signal))) {
    const parameters = { subject: Object.values(subject)[0], from, count };
    const page = await askTransactions(chain, parameters, signal);
    return { ...page, items: withoutRepeatedReports(page.items) };
  }
  const params = { ...subject, before: from, count };
  const { txs, next } = await client(chain).call('tx.list', params, { signal });
  const items = txs.map(({ height, index, time_ms, receipt, tx, outcome }) => ({
    height: Number(height), index: Number(index), time_ms: Number(time_ms), tx,
    code: receipt?.code, outcome,
  }));
  return { items: withoutRepeatedReports(items), next };
}

/** A block without its transactions, or null if the node does not have it. */
export async function blockAt(chain: string, height: number, signal: AbortSignal) {
  const key = `${chain}/${height}`;
  const block = blocks.get(key)
    ?? await orNull(client(chain).call('block.get', { height, count: 0 }, { signal }));
  if (block) blocks.set(key, block);
  if (blocks.size > BLOCKS_CACHED) blocks.delete(blocks.keys().next().value!);
  return block;
}

export function orNull<T>(promise: Promise<T>): Promise<T | null> {
  return promise.catch((error: unknown) => (isNotFound(error) ? null : Promise.reject(error)));
}

/** A query that follows the chain. */
export function useLive<T>(
  chain: string,
  load: (signal: AbortSignal) => Promise<T>,
  ...keys: (string | number | undefined)[]
): Query<T> {
  return useQuery(load, [chain, ...keys], useHeight(chain));
}

export function useStatus(chain: string) {
  return useLive(chain, (signal) => client(chain).call('chain.status', {}, { signal }));
}

/** With `count`, the API's lists answer with a page. */
export function paged<R>(result: R): Exclude<R, unknown[]> {
  return result as Exclude<R, unknown[]>;
}
