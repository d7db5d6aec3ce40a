// SPDX-License-Identifier: Apache-2.0
import { Store } from './store.js';

const reasons = new Set<unknown>();

/** Whether some part of the page has stopped following the chain. The frame then says so. */
export const isStale = new Store(false);

/** `part` is anything that identifies the caller. */
export function setStale(part: unknown, is: boolean): void {
  if (is) reasons.add(part);
  else reasons.delete(part);
  isStale.set(reasons.size > 0);
}
