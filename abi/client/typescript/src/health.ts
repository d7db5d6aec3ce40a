// SPDX-License-Identifier: Apache-2.0
import type { Connection, Endpoint } from './connection.js';
import { AccessError, RpcError, type UnavailableError } from './errors.js';
import { nodeMethods } from './generated/api.js';

const VERDICT_MS = 2000;
const DIAGNOSTIC = /^(chain\.(status|draft_recovery|resume_voting)$|(backup|events|monitor)\.)/;

/** Operators need these methods most when no node is healthy. */
export function isDiagnostic(method: string): boolean {
  return nodeMethods.includes(method) || DIAGNOSTIC.test(method);
}

/** Decides whether a node may answer: it is current and has the client's writes. */
export class Health {
  readonly #verdicts = new Map<Endpoint, { height: number; expiry: number }>();
  #written = 0;

  /**
   * Throws an UnavailableError unless the node is healthy. With `warn`, an unhealthy node passes,
   * and each new verdict on it is reported; then only a read needs the client's writes.
   */
  async check(
    node: Connection,
    isSubmission: boolean,
    warn?: (outage: UnavailableError) => void,
  ): Promise<void> {
    const written = warn && isSubmission ? 0 : this.#written;
    const known = this.#verdicts.get(node.endpoint);
    if (known && known.height >= written && performance.now() < known.expiry) return;
    const { height, fault } = await probe(node, written);
    if (fault && !warn) throw node.unavailable(fault);
    if (height < written) {
      throw node.unavailable(
        `it is at block ${height}, but this client has written to block ${written}`);
    }
    this.#verdicts.set(node.endpoint, { height, expiry: performance.now() + VERDICT_MS });
    if (fault) warn?.(node.unavailable(fault));
  }

  forget(endpoint: Endpoint): void {
    this.#verdicts.delete(endpoint);
  }

  /** Notes that the node has reported a transaction as final in this block. */
  recordWrite(node: Connection, height: number): void {
    const known = this.#verdicts.get(node.endpoint);
    if (known) known.height = Math.max(known.height, height);
    this.#written = Math.max(this.#written, height);
  }
}

async function probe(
  node: Connection,
  written: number,
): Promise<{ height: number; fault?: string }> {
  let status;
  try {
    status = await node.call('chain.status', {});
  } catch (error) {
    // The client may have only the right to submit.
    if (error instanceof AccessError || error instanceof RpcError) return { height: written };
    throw error;
  }
  const height = Number(status.executed_height ?? 0);
  if (status.halted) return { height, fault: 'its chain is halted' };
  if (status.quorum_reachable === false) {
    return { height, fault: 'it cannot reach a quorum of validators' };
  }
  if (status.caught_up === false) return { height, fault: 'it has not caught up yet' };
  return { height };
}
