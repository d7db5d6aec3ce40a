// SPDX-License-Identifier: Apache-2.0
import type { Connection, Endpoint } from './connection.js';
import { AccessError, RpcError } from './errors.js';
import { nodeMethods, type ApiChainStatusResult } from './generated/api.js';

const VERDICT_MS = 2000;
const DIAGNOSTIC = /^(chain\.(status|draft_recovery|resume_voting)$|(backup|events|monitor)\.)/;

/** Operators need these methods most when no node is healthy. */
export function isDiagnostic(method: string): boolean {
  return nodeMethods.includes(method) || DIAGNOSTIC.test(method);
}

/** Decides which nodes may answer: those that are current and have the client's writes. */
export class Health {
  /** The height of each healthy node, and when that verdict expires. */
  readonly #verdicts = new Map<Endpoint, { height: number; expiry: number }>();
  #written = 0;

  /** Throws an UnavailableError unless the node is healthy. */
  async check(node: Connection): Promise<void> {
    const written = this.#written;
    const known = this.#verdicts.get(node.endpoint);
    if (known && known.height >= written && performance.now() < known.expiry) return;
    const { height, fault } = await probe(node, written);
    if (fault) throw node.unavailable(fault);
    if (height < written) {
      throw node.unavailable(
        `it is at block ${height}, but this client has written to block ${written}`);
    }
    this.#verdicts.set(node.endpoint, { height, expiry: performance.now() + VERDICT_MS });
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

async function probe(node: Connection, written: number) {
  let status;
  try {
    status = await node.call('chain.status', {});
  } catch (error) {
    // The client may have only the right to submit.
    if (error instanceof AccessError || error instanceof RpcError) return { height: written };
    throw error;
  }
  return { height: Number(status.executed_height ?? 0), fault: faultOf(status) };
}

/** Returns why a node with this status is not healthy, if it is not. */
export function faultOf(status: ApiChainStatusResult): string | undefined {
  if (status.halted) return 'its chain is halted';
  if (status.quorum_reachable === false) return 'it cannot reach a quorum of validators';
  return status.caught_up === false ? 'it has not caught up yet' : undefined;
}
