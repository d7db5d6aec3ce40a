// SPDX-License-Identifier: Apache-2.0
import { UnavailableError } from './errors.js';

/** A timer with a longer delay would fire at once. */
const DELAY_MAX_MS = 2 ** 31 - 1;

/** The nonces of one account, for any number of concurrent senders in this process. */
export class Nonces {
  /** Nonces whose transactions a caller is still delivering. */
  readonly #inFlight = new Set<bigint>();
  /** Every lower nonce is final, whatever a lagging node says. */
  #floor = 0n;
  #queue: Promise<unknown> = Promise.resolve();

  /**
   * Runs `admit` after all earlier ones have ended. A rejected transaction then leaves no gap
   * that would block its successors. If they last until `deadline`, `admit` never runs.
   */
  inTurn<T>(deadline: number, admit: () => Promise<T>): Promise<T> {
    return new Promise((resolve, reject) => {
      let isLate = false;
      const timer = setTimeout(() => {
        isLate = true;
        reject(new UnavailableError('the timeout passed behind earlier transactions of this key, ' +
          'so this one was not signed; send it again'));
      }, Math.max(0, Math.min(deadline - performance.now(), DELAY_MAX_MS)));
      this.#queue = this.#queue.then(() => {
        clearTimeout(timer);
        return isLate ? undefined : admit().then(resolve, reject);
      });
    });
  }

  /** Reserves the lowest free nonce, given the next one according to a node. */
  reserve(reported: bigint): bigint {
    let nonce = reported > this.#floor ? reported : this.#floor;
    while (this.#inFlight.has(nonce)) nonce++;
    this.#inFlight.add(nonce);
    return nonce;
  }

  release(nonce: bigint, isFinal: boolean): void {
    this.#inFlight.delete(nonce);
    if (isFinal && nonce >= this.#floor) this.#floor = nonce + 1n;
  }
}
