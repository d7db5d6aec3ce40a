// SPDX-License-Identifier: Apache-2.0
// The page asks for all heights once a second, and a view reloads when its chain has grown. So
// the cost does not depend on how many blocks or transactions arrive, as it would with events.
import { AccessError, type ApiChainSummary } from '@vtchain/client';
import { faultOf } from '@vtchain/client/health';
import {
  client, clock, isAway, route, session, setStale, Store, token, useStore,
} from '../common/index.js';

const POLL_MS = 1000;
/** Rows stand still for this long after the pointer has moved over them. */
const HOLD_MS = 2000;
/** Polls in a row that fail before the page says so. */
const FAILURES_MAX = 3;

export const chains = new Store<{ list?: ApiChainSummary[]; error?: unknown }>({});
export const isPaused = new Store(false);

const ticks = new Store(0);
let heldUntil = 0;
let failures = 0;

function isHeld(): boolean {
  const hasFocus = document.querySelector('table :focus-visible') !== null;
  return isPaused.value || document.hidden || hasFocus || performance.now() < heldUntil;
}

async function poll(): Promise<void> {
  const asked = session.value;
  const next = await client().call('chain.list', {}, { timeoutMs: 0 })
    .then((list) => ({ list }), (error: unknown) => ({ error }));
  if (asked !== session.value) return;
  // The frame's notice explains why the old data stays. A refusal asks for a sign-in instead.
  const isOutage = 'error' in next && !(next.error instanceof AccessError);
  failures = isOutage && chains.value.list ? failures + 1 : 0;
  setStale(chains, failures >= FAILURES_MAX);
  if (failures > 0) return;
  if (JSON.stringify(next) !== JSON.stringify(chains.value)) chains.set(next);
}

/** A node that lags still answers, and even proves its old balances. */
async function checkHealth(): Promise<void> {
  const shown = chains.value.list?.find(({ name }) => name === route.value.path[0]);
  const fault = shown && await client(shown.name).call('chain.status', {}, { timeoutMs: 0 })
    .then(faultOf, () => undefined);
  setStale(ticks, Boolean(fault));
}

export async function follow(): Promise<never> {
  addEventListener('pointermove', ({ target }) => {
    const isOverRows = target instanceof Element && target.closest('table');
    heldUntil = isOverRows ? performance.now() + HOLD_MS : 0;
  });
  addEventListener('hashchange', () => (heldUntil = 0));
  session.subscribe(() => void poll());
  ticks.subscribe(() => void checkHealth());
  token.subscribe(() => chains.set({}));
  for (;;) {
    if (!isAway.value && (!chains.value.list || !isHeld())) {
      await poll();
      ticks.set(clock.value);
    }
    await new Promise((resolve) => setTimeout(resolve, POLL_MS));
  }
}

export function useChain(name: string): ApiChainSummary | undefined {
  return useStore(chains).list?.find((chain) => chain.name === name);
}

export function useHeight(chain: string): number {
  return Number(useChain(chain)?.height ?? 0);
}

/** Changes every few seconds, for what can change without a new block. */
export function useTicks(): number {
  return useStore(ticks);
}
