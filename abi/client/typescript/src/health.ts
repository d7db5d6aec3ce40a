// SPDX-License-Identifier: Apache-2.0
import type { Connection, Endpoint } from './connection.js';
import { AccessError, RpcError } from './errors.js';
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

  /** Throws an UnavailableError unless the node is healthy. */
  async check(node: Connection): Promise<void> {
    const known = this.#verdicts.get(node.endpoint);
    if (known && known.height >= this.#written && performance.now() < known.expiry) return;
    const height = await probe(node, this.#written);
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

async function probe(node: Connection, written: number): Promise<number> {
  let status;
  try {
    status = await node.call('chain.status', {});
  } catch (error) {
    // The client may have only the right to submit.
    if (error instanceof AccessError || error instanceof RpcError) return written;
    throw error;
  }
  const height = Number(status.executed_height ?? 0);
  if (status.halted) throw node.unavailable('its chain is halted');
  if (status.quorum_reachable === false) {
    throw node.unavailable('it cannot reach a quorum of validators');
  }
  if (status.caught_up === false) throw node.unavailable('it has not caught up yet');
  if (height >= written) return height;
  throw node.unavailable(
    `it is at block ${height}, but this client has written to block ${written}`);
}
