// SPDX-License-Identifier: Apache-2.0
import { Connection, parseEndpoint, type Endpoint, type Fetch } from './connection.js';
import {
  AccessError, checkSwitch, InputError, ProofError, RpcError, UnavailableError,
} from './errors.js';
import { rpcCodes } from './generated/api.js';
import { Health } from './health.js';

const BACKOFF_FIRST_MS = 50;
const BACKOFF_MAX_MS = 2000;
const MISSING: number[] = [rpcCodes.not_found, rpcCodes.elsewhere, rpcCodes.pruned];

export interface ConnectOptions {
  /** The nodes in order of preference. The client stays with one while it is healthy. */
  nodes: readonly (string | Endpoint)[];
  /** The chain's name; 'main' by default. */
  chain?: string;
  /** A bearer token for the nodes that have none of their own. */
  token?: string;
  /** Replaces the global fetch; `tlsFetch` makes one for a private CA. */
  fetch?: Fetch;
  /** How long a step keeps retrying; 30,000 by default. */
  timeoutMs?: number;
  /** How long one node may take for one request; 10,000 by default. */
  requestTimeoutMs?: number;
  /** Also reads from nodes that are behind or cut off, instead of waiting for a healthy one. */
  allowStale?: boolean;
  /**
   * A subscription calls it repeatedly while it finds no healthy node, and ends if it throws.
   * The default is a warning on the console.
   */
  onOutage?: (error: UnavailableError) => void;
}

export interface CallOptions {
  signal?: AbortSignal;
  /** Overrides the client's `timeoutMs`. */
  timeoutMs?: number;
}

/** Ends early if the signal aborts. */
export function sleep(ms: number, signal?: AbortSignal): Promise<void> {
  return new Promise((resolve) => {
    const wake = () => {
      clearTimeout(timer);
      signal?.removeEventListener('abort', wake);
      resolve();
    };
    const timer = setTimeout(wake, ms);
    signal?.addEventListener('abort', wake);
  });
}

function lacksStatements({ cause }: Error): boolean {
  return cause instanceof RpcError &&
    (cause.data as { reason?: string } | undefined)?.reason === 'no_statements';
}

/** What has gone wrong in one run. */
class Failures {
  readonly excluded = new Map<Endpoint, Error>();
  missing?: RpcError;
  #last?: Error;
  #outage?: UnavailableError;

  constructor(private readonly nodeCount: number, private readonly deadline: number) {}

  /** Throws the error if asking another node cannot help. */
  add(endpoint: Endpoint, error: unknown): void {
    if (error instanceof AccessError || error instanceof ProofError) {
      this.excluded.set(endpoint, error);
    } else if (error instanceof RpcError && MISSING.includes(error.code)) {
      this.missing = error;
    } else if (error instanceof UnavailableError) {
      this.#outage = error;
    } else {
      throw error;
    }
    this.#last = error;
  }

  throwIfFinal(): void {
    if (this.missing) throw this.missing;
    if (this.excluded.size === this.nodeCount || performance.now() >= this.deadline) {
      // A node that is no coordinator is not at fault while the one that may be is down.
      const isAnyDown = this.excluded.size < this.nodeCount;
      const refusal = [...this.excluded.values()]
        .find((error) => !(isAnyDown && lacksStatements(error)));
      throw refusal ?? this.#outage ?? this.#last!;
    }
  }
}

/** Retries and failover among the nodes of one chain. */
export class Transport {
  readonly health = new Health();
  readonly #endpoints: Endpoint[];
  readonly #options: ConnectOptions;
  #current = 0;

  constructor(options: ConnectOptions) {
    checkSwitch('allowStale', options.allowStale);
    const { nodes, token } = options;
    if (typeof nodes === 'string' || !nodes?.length) {
      throw new InputError('give the addresses of one or more nodes as an array');
    }
    this.#options = options;
    this.#endpoints = nodes.map((node) =>
      parseEndpoint(typeof node === 'string' ? { url: node, token } : { token, ...node }));
  }

  /**
   * Runs `task` on one healthy node after another while they are unavailable. A node that
   * refuses access or gives a false proof is not asked again in this run. What one node does not
   * find, the others are asked for once. A lenient task is right on a node in any state, as a
   * submission is, so it gets the others if no node is healthy.
   */
  async run<T>(
    task: (node: Connection) => Promise<T>,
    options: CallOptions = {},
    isLenient = false,
  ): Promise<T> {
    const { signal } = options;
    const failures = new Failures(this.#endpoints.length, this.deadline(options));
    const isAlone = this.#endpoints.length === 1;
    const order = [...this.#endpoints.slice(this.#current),
      ...this.#endpoints.slice(0, this.#current)];
    let mustCheck = !this.#options.allowStale && !(isLenient && isAlone);
    for (let round = 1; ; round++) {
      let isAnyHealthy = !mustCheck;
      for (const endpoint of order.filter((one) => !failures.excluded.has(one))) {
        const node = this.#connect(endpoint, signal);
        try {
          if (mustCheck) await this.health.check(node);
          isAnyHealthy = true;
          const result = await task(node);
          this.#current = this.#endpoints.indexOf(endpoint);
          return result;
        } catch (error) {
          failures.add(endpoint, error);
          if (!isAlone || !failures.missing) this.health.forget(endpoint);
          // Every node gets its turn, however long the others took.
          if (round > 1 && !isLenient) failures.throwIfFinal();
        }
      }
      if (isLenient && !isAnyHealthy) {
        mustCheck = false;
        continue;
      }
      failures.throwIfFinal();
      const pause = Math.min(BACKOFF_FIRST_MS * 2 ** round, BACKOFF_MAX_MS);
      await sleep(pause * (0.5 + Math.random() / 2), signal);
    }
  }

  /** Returns the `performance.now()` at which a step that begins now stops retrying. */
  deadline({ timeoutMs = this.#options.timeoutMs ?? 30_000 }: CallOptions): number {
    return performance.now() + timeoutMs;
  }

  /** Runs a task that submits transactions. */
  submit<T>(task: (node: Connection) => Promise<T>, options?: CallOptions): Promise<T> {
    return this.run(task, options, true);
  }

  /** Makes the next run start with another node. */
  leave(node: Connection): void {
    this.health.forget(node.endpoint);
    if (this.#endpoints[this.#current] === node.endpoint) {
      this.#current = (this.#current + 1) % this.#endpoints.length;
    }
  }

  /** Tells the program that no node is healthy. Other errors are thrown. */
  reportOutage(error: unknown): undefined {
    if (!(error instanceof UnavailableError)) throw error;
    if (this.#options.onOutage) this.#options.onOutage(error);
    else console.warn(`no node is healthy: ${error.message}`);
  }

  #connect(endpoint: Endpoint, signal?: AbortSignal): Connection {
    const { chain = 'main', requestTimeoutMs = 10_000, fetch = globalThis.fetch } = this.#options;
    // A browser's fetch refuses to run as a method of another object.
    const unbound: Fetch = (url, init) => fetch(url, init);
    return new Connection(endpoint, chain, requestTimeoutMs, unbound, signal);
  }
}
