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
      if (mayBeHeld && PERMANENT.includes(error.code) && (await hasAllBlocks(node))) {
        mayBeHeld = false;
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

/** A node that began with a snapshot calls a transaction a replay even if it was executed. */
async function hasAllBlocks(node: Connection): Promise<boolean> {
  return Number((await node.call('chain.status', {})).first_height) <= 1;
}
