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
  /** When a node last took a transaction of the queue. */
  #takenAt = performance.now();

  /**
   * Runs `admit` after all earlier ones have ended. A rejected transaction then leaves no gap
   * that would block its successors. `admit` resolves once a node has taken its transaction. It
   * never runs if `deadline` passes first, which each earlier success moves as if this call had
   * been made then.
   */
  inTurn<T>(deadline: number, admit: () => Promise<T>): Promise<T> {
    const timeoutMs = deadline - performance.now();
    return new Promise((resolve, reject) => {
      let isLate = false;
      let timer: ReturnType<typeof setTimeout>;
      const watch = (leftMs: number) => {
        timer = setTimeout(() => {
          const rest = Math.max(deadline, this.#takenAt + timeoutMs) - performance.now();
          if (rest > 0) return watch(rest);
          isLate = true;
          reject(new UnavailableError('no node took an earlier transaction of this key within ' +
            'the timeout, so this one was not signed; send it again'));
        }, Math.max(0, Math.min(leftMs, DELAY_MAX_MS)));
      };
      watch(timeoutMs);
      this.#queue = this.#queue.then(() => {
        clearTimeout(timer);
        return isLate ? undefined : admit().then((result) => {
          this.#takenAt = performance.now();
          resolve(result);
        }, reject);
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
