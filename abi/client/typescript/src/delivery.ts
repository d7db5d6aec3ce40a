// SPDX-License-Identifier: Apache-2.0
import type { Connection } from './connection.js';
import {
  AccessError, OutcomeUnknownError, RejectedError, RpcError, type ReceiptCode,
} from './errors.js';
import type { ApiStage, ApiTxSubmitResult } from './generated/api.js';
import type { SignedTransaction } from './transaction.js';
import type { CallOptions, Transport } from './transport.js';

/** Rejections that pass when the sender's earlier transactions are final. */
const TEMPORARY: ReceiptCode[] = ['pool_sender_full', 'nonce_gap'];
/** Rejections after which no block can include the transaction any more. */
const PERMANENT: ReceiptCode[] = ['replay', 'expired'];
/** The same, but the ledger's memory of request ids proves them on any node. */
const PROVEN: ReceiptCode[] = ['request_expired', 'request_conflict'];
/** A proof from another chain takes effect at most once, so a fresh one may replace it. */
const SUPERSEDED: ReceiptCode[] = ['not_vouched', 'move_over', 'controls_outdated'];
/** Rejections which say that an attempt under this request id may run, or may have run. */
const UNDECIDED: ReceiptCode[] = ['request_pending', 'request_forgotten'];

/**
 * Submits the same bytes until a node reports `stage`; the chain executes them at most once.
 * Once any node may hold them, every failure but a proven rejection is an OutcomeUnknownError.
 */
export async function deliver(
  transport: Transport,
  transaction: SignedTransaction,
  stage: ApiStage,
  mayBeHeld: boolean,
  options: CallOptions,
): Promise<ApiTxSubmitResult> {
  const attempt = async (node: Connection) => {
    const wasSentBefore = mayBeHeld;
    const timeout_ms = Math.min(Math.ceil(node.timeoutMs / 2), 60_000);
    mayBeHeld = true;
    try {
      const params = { raw: transaction.raw, wait: stage, timeout_ms };
      const result = await node.call('tx.submit', params);
      transport.health.recordWrite(node, Number(result.height ?? 0));
      return result;
    } catch (error) {
      if ([RejectedError, AccessError, RpcError].some((type) => error instanceof type)) {
        mayBeHeld = wasSentBefore;
      }
      // A node that lacks the chain must not end the wait for the others.
      if (mayBeHeld && error instanceof RpcError) throw node.unavailable(error.message, error);
      if (!(error instanceof RejectedError)) throw error;
      if (UNDECIDED.includes(error.code)) mayBeHeld = true;
      if ([...PROVEN, ...SUPERSEDED].includes(error.code)) mayBeHeld = false;
      if (mayBeHeld && PERMANENT.includes(error.code) && (await hasBlocksFrom(node, 1))) {
        // A gateway may have changed to this node after another one gave the rejection.
        mayBeHeld = (await node.call('tx.get', { id: transaction.id })).where !== 'unknown';
      }
      // Another node may hold what this one rejects.
      if (mayBeHeld || TEMPORARY.includes(error.code)) throw node.unavailable(error.message, error);
      throw error;
    }
  };
  try {
    return await transport.submit(attempt, options);
  } catch (error) {
    throw mayBeHeld ? new OutcomeUnknownError(transaction, error) : error;
  }
}

/** A node without the old blocks calls a transaction a replay even if it was executed. */
export async function hasBlocksFrom(
  node: Pick<Connection, 'call'>,
  height: number,
): Promise<boolean> {
  // A light node says that it has every block, whatever its data nodes have pruned.
  if ((await node.call('node.status', {})).roles.includes('ordinary')) return false;
  const { caught_up, first_height, retention } = await node.call('chain.status', {});
  if (caught_up === false) return false;
  return Math.max(Number(first_height), Number(retention?.complete_from ?? 0)) <= height;
}
