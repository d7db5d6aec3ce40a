// SPDX-License-Identifier: Apache-2.0
import type { Connection, Endpoint } from './connection.js';
import { AccessError, RpcError, type UnavailableError } from './errors.js';
import { nodeMethods, type ApiChainStatusResult } from './generated/api.js';

const VERDICT_MS = 2000;
const DIAGNOSTIC = /^(chain\.(status|draft_recovery|resume_voting)$|(backup|events|monitor)\.)/;

/**
 * What a node is needed for. A diagnostic call and the search for a better node have their own
 * ways to go on when no node is healthy.
 */
export type Use = 'read' | 'submission' | 'diagnostic' | 'search';

interface State {
  height: number;
  fault?: string;
}

interface Verdict extends State {
  expiry: number;
  /** Whether the node was chosen because none was healthy. */
  isFallback?: boolean;
}

/** Decides which nodes may answer: those that are current and have the client's writes. */
export class Health {
  readonly #verdicts = new Map<Endpoint, Verdict>();
  #written = 0;

  constructor(private readonly warn: (outage: UnavailableError) => void) {}

  /**
   * Yields the healthy nodes, checking each when its turn comes, and passes the others to `fail`.
   * If none is healthy, it yields those that answered, the highest first, and warns about each.
   * Even then, a read needs the client's writes.
   */
  async *select(
    nodes: readonly Connection[],
    use: Use,
    fail: (node: Connection, error: unknown) => void,
  ): AsyncGenerator<Connection, void> {
    const written = this.#written;
    const mayFallBack = use === 'read' || use === 'submission';
    const isHealthy = ({ height, fault }: Verdict) => height >= written && !fault;
    const isUsable = ({ height }: Verdict) =>
      mayFallBack && (use === 'submission' || height >= written);
    const passes = (verdict: Verdict) =>
      isHealthy(verdict) || (verdict.isFallback && isUsable(verdict));
    const fallbacks: (Verdict & { node: Connection })[] = [];
    let isAnyHealthy = false;
    for (const node of nodes) {
      let verdict = this.#verdicts.get(node.endpoint);
      if (!verdict || !passes(verdict) || performance.now() >= verdict.expiry) {
        const found = await probe(node, written).catch((error) => fail(node, error));
        if (!found) continue;
        this.#verdicts.set(node.endpoint, verdict = fresh(found));
      }
      isAnyHealthy ||= isHealthy(verdict);
      if (passes(verdict)) {
        yield node;
        continue;
      }
      if (isUsable(verdict)) fallbacks.push({ ...verdict, node });
      fail(node, node.unavailable(verdict.height >= written ? verdict.fault!
        : `it is at block ${verdict.height}, but this client has written to block ${written}`));
    }
    if (isAnyHealthy) return;
    for (const { node, height, fault } of fallbacks.sort((a, b) => b.height - a.height)) {
      if (fault) this.warn(node.unavailable(fault));
      this.#verdicts.set(node.endpoint, { ...fresh({ height, fault }), isFallback: true });
      yield node;
    }
  }

  useOf(method: string): Use {
    // Operators need these methods most when no node is healthy.
    if (nodeMethods.includes(method) || DIAGNOSTIC.test(method)) return 'diagnostic';
    // Until the client has written, a lookup takes the nodes as a submission does.
    return ['tx.get', 'tx.proof'].includes(method) && this.#written === 0 ? 'submission' : 'read';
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

function fresh(state: State): Verdict {
  return { ...state, expiry: performance.now() + VERDICT_MS };
}

async function probe(node: Connection, written: number): Promise<State> {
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
