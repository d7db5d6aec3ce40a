// SPDX-License-Identifier: Apache-2.0
// When pages ask the node again, and whether they have stopped following the chain.
import { Store } from './store.js';

const BEAT_MS = 3000;
/** The slowest pace in beats. Every other pace divides it. */
const SLOW = 8;
/** For so many beats after the user has acted, even a crowd's page asks at every beat. */
const EAGER_BEATS = 20;

/** Beats while the tab is visible. A query that costs much follows `clock >> n`, up to n = 3. */
export const clock = new Store(0);
/** For pages that thousands may leave open: it slows down while the user does nothing. */
export const calmClock = new Store(0);
let eagerUntil = EAGER_BEATS;

/** Makes every live query ask again now, at whatever pace it runs. Call it after an action. */
export function refresh(): void {
  const next = clock.value - (clock.value % SLOW) + SLOW;
  eagerUntil = next + EAGER_BEATS;
  clock.set(next);
}

/** `start` calls this, so that importing a module starts no timer. */
export function startClock(): void {
  clock.subscribe((beat) => (beat <= eagerUntil || beat % SLOW === 0) && calmClock.set(beat));
  setInterval(() => document.hidden || clock.set(clock.value + 1), BEAT_MS);
  document.addEventListener('visibilitychange', () => document.hidden || refresh());
}

const reasons = new Set<unknown>();

/** Whether some part of the page has stopped following the chain. The frame then says so. */
export const isStale = new Store(false);

/** `part` is anything that identifies the caller. */
export function setStale(part: unknown, is: boolean): void {
  if (is) reasons.add(part);
  else reasons.delete(part);
  isStale.set(reasons.size > 0);
}
