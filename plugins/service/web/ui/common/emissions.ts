// SPDX-License-Identifier: Apache-2.0
// What contracts emit, from the cheapest stream that the page's rights allow.
import { formatAddress, parseAddress, type ApiRun } from '@vtchain/client';
import { nodeFetch } from './node.js';
import { subscribe, type Subscription } from './streams.js';

/** Of one subscription. With more, the page takes the events of all contracts. */
const CONTRACTS_MAX = 32;

/** The events of one transaction or timer. */
export interface Emission {
  height: number;
  index: number;
  time_ms: number;
  /** Null for a timer. */
  id: string | null;
  events: NonNullable<ApiRun['events']>;
}

/** Who gets the events: anybody, the token's holder, or a customer with the right `own`. */
export type Audience =
  | { kind: 'public' | 'staff' }
  | { kind: 'customer'; account: string };

export interface Follower extends Omit<Subscription, 'query' | 'isAnonymous' | 'onEvent'> {
  chain: string;
  /** None means all. */
  contracts: string[];
  audience: Audience;
  /** Only the events that every customer may see. */
  isShared?: boolean;
  /** Also calls that emit nothing. A customer does not get these. */
  withCalls?: boolean;
  onEmission(emission: Emission): Promise<void> | void;
}

/** The page may not have the events, or not by the stream that it has chosen. */
export class RightsError extends Error {
  override name = 'RightsError';
}

export function isSameAddress(first: unknown, second: string): boolean {
  try {
    return formatAddress(parseAddress(String(first))) === formatAddress(parseAddress(second));
  } catch {
    return false;
  }
}

async function askAccess(chain: string, isAnonymous: boolean, signal: AbortSignal) {
  const body = JSON.stringify({ jsonrpc: '2.0', id: 1, method: 'access.get', params: { chain } });
  const init = { method: 'POST', headers: { 'Content-Type': 'application/json' }, body, signal };
  const response = await (isAnonymous ? fetch('/rpc', init) : nodeFetch('/rpc', init));
  if (!response.ok) throw new Error(`HTTP ${response.status}`);
  return await response.json() as { result?: { rights: string[]; account: string | null } };
}

/** Throws if the node does not answer, and a RightsError if it gives this page no events. */
export async function audienceOf(chain: string, signal: AbortSignal): Promise<Audience> {
  const { result } = await askAccess(chain, false, signal);
  if (result?.rights.includes('subscribe')) {
    const anybody = await askAccess(chain, true, signal).catch(() => undefined);
    return { kind: anybody?.result?.rights.includes('subscribe') ? 'public' : 'staff' };
  }
  if (result?.account && result.rights.includes('own')) {
    return { kind: 'customer', account: result.account };
  }
  throw new (result ? RightsError : Error)(`the node gives no events of ${chain}`);
}

/** Undefined unless the run has called one of the contracts or made it emit an event. */
export function emissionOf(
  { run, ...place }: Omit<Emission, 'events'> & { run?: ApiRun }, contracts: string[],
): Emission | undefined {
  const events = run?.events ?? [];
  const touched = [run?.contract, ...events.map(({ contract }) => contract)];
  return contracts.some((address) => touched.includes(address)) ? { ...place, events } : undefined;
}

/** As `subscribe`. */
export function followEmissions(follower: Follower): Promise<void> {
  const { chain, contracts, audience: { kind }, isShared, withCalls } = follower;
  const query: Record<string, string> = { chain, types: 'contract' };
  if (contracts.length > 0 && contracts.length <= CONTRACTS_MAX) {
    query.contracts = contracts.toSorted().join();
  }
  if (isShared) query.shared = 'true';
  else if (withCalls && kind !== 'customer') query.calls = 'true';
  const onEvent = async (type: string, data: unknown) => {
    if (type === 'contract') await follower.onEmission(data as Emission);
  };
  // A chain can become listed while its stream is open.
  const onRefusal = async () => {
    const now = await audienceOf(chain, follower.signal).catch((error: unknown) => {
      if (error instanceof RightsError) throw error;
    });
    if (now && now.kind !== kind) throw new RightsError(`the page has other rights on ${chain}`);
  };
  return subscribe({ ...follower, query, isAnonymous: kind === 'public', onEvent, onRefusal });
}
