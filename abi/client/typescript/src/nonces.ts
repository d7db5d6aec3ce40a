// SPDX-License-Identifier: Apache-2.0

/** The nonces of one account, for any number of concurrent senders in this process. */
export class Nonces {
  /** Nonces whose transactions a caller is still delivering. */
  readonly #inFlight = new Set<bigint>();
  /** Every lower nonce is final, whatever a lagging node says. */
  #floor = 0n;
  #queue: Promise<unknown> = Promise.resolve();

  /**
   * Runs `admit` after all earlier ones have ended. A rejected transaction then leaves no gap
   * that would block its successors.
   */
  inTurn<T>(admit: () => Promise<T>): Promise<T> {
    const result = this.#queue.then(admit);
    this.#queue = result.catch(() => undefined);
    return result;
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
