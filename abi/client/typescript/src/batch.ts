// SPDX-License-Identifier: Apache-2.0
// Submits many transactions in binary batches. What a batch does not bring into a mempool goes
// through `deliver`, which knows when to retry and what a rejection proves.
import { concat, fromHex, sized } from './bytes.js';
import type { Connection } from './connection.js';
import { deliver } from './delivery.js';
import {
  AccessError, messageOf, OutcomeUnknownError, RejectedError, UnavailableError, VTChainError,
} from './errors.js';
import type { SignedTransaction } from './transaction.js';
import type { CallOptions, Transport } from './transport.js';

const COUNT_MAX = 1024;
const BYTES_MAX = 512 << 10;

interface Answer {
  count?: number;
  refused?: ({ index: number; count: number } | null)[];
}

class Batch {
  readonly transactions: SignedTransaction[] = [];
  readonly parts: Uint8Array[] = [];
  size = 0;
  taken: boolean[] = [];
  /** Whether a node may have them although it did not say so. */
  mayBeHeld = false;

  async offer(node: Connection): Promise<void> {
    const wasSentBefore = this.mayBeHeld;
    const path = `/submit/${encodeURIComponent(node.chain)}`;
    this.mayBeHeld = true;
    try {
      const body = concat(...this.parts) as BodyInit;
      this.taken = this.#read(node, await node.post(path, body, 'application/octet-stream'));
    } catch (error) {
      // The node may lack the route. If it is more, tx.submit will tell.
      if (!(error instanceof AccessError)) throw error;
    }
    this.mayBeHeld = wasSentBefore;
  }

  #read(node: Connection, { count, refused }: Answer): boolean[] {
    const malformed = () => node.unavailable('the answer to a batch is malformed');
    const taken = this.parts.map(() => true);
    if (count !== taken.length || !Array.isArray(refused)) throw malformed();
    for (const run of refused) {
      if (!(run && run.index >= 0 && run.count > 0 && run.index + run.count <= count)) {
        throw malformed();
      }
      taken.fill(false, run.index, run.index + run.count);
    }
    return taken;
  }
}

function split(transactions: Iterable<SignedTransaction>): Batch[] {
  const batches: Batch[] = [];
  for (const transaction of transactions) {
    const part = sized(fromHex(transaction.raw));
    let batch = batches.at(-1);
    if (!batch || batch.parts.length === COUNT_MAX || batch.size + part.length > BYTES_MAX) {
      batches.push(batch = new Batch());
    }
    batch.transactions.push(transaction);
    batch.parts.push(part);
    batch.size += part.length;
  }
  return batches;
}

export async function deliverMany(
  transport: Transport,
  transactions: Iterable<SignedTransaction>,
  options: CallOptions,
): Promise<(VTChainError | undefined)[]> {
  const results: (VTChainError | undefined)[] = [];
  // Nothing is sent after it, because each step would wait for the timeout again.
  let failure: VTChainError | undefined;
  const fail = (cause: unknown) => failure =
    cause instanceof VTChainError ? cause : new UnavailableError(messageOf(cause), { cause });
  const settle = async (transaction: SignedTransaction, mayBeHeld: boolean) => {
    if (failure) {
      return mayBeHeld
        ? new OutcomeUnknownError(transaction, failure)
        : new UnavailableError(`not submitted after a failure: ${failure.message}`);
    }
    return deliver(transport, transaction, 'received', mayBeHeld, options)
      .then(() => undefined, (error) => error instanceof RejectedError ? error : fail(error));
  };
  for (const batch of split(transactions)) {
    if (!failure) await transport.submit((node) => batch.offer(node), options).catch(fail);
    for (const [index, transaction] of batch.transactions.entries()) {
      results.push(batch.taken[index] ? undefined : await settle(transaction, batch.mayBeHeld));
    }
  }
  return results;
}
