// SPDX-License-Identifier: Apache-2.0
import { Connection, parseEndpoint, type Endpoint, type Fetch } from './connection.js';
import { AccessError, InputError, ProofError, RpcError, UnavailableError } from './errors.js';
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
  /** Also accepts answers from nodes that are behind or cut off. */
  allowStale?: boolean;
  /**
   * A subscription calls it repeatedly while it finds no healthy node, and ends if it throws.
   * If the only node is unhealthy, a call reports that here and goes ahead. The default is a
   * warning on the console.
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

/** Retries and failover among the nodes of one chain. */
export class Transport {
  readonly health = new Health();
  readonly #endpoints: Endpoint[];
  readonly #options: ConnectOptions;
  #current = 0;

  constructor(options: ConnectOptions) {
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
   * find, the others are asked for once. A lenient run turns to unhealthy nodes after the first
   * round.
   */
  async run<T>(
    task: (node: Connection) => Promise<T>,
    options: CallOptions = {},
    isLenient = false,
    isSubmission = false,
  ): Promise<T> {
    const { signal, timeoutMs = this.#options.timeoutMs ?? 30_000 } = options;
    const deadline = performance.now() + timeoutMs;
    const count = this.#endpoints.length;
    const excluded = new Map<Endpoint, Error>();
    let missing: RpcError | undefined;
    let index = this.#current;
    let mustCheck = !(this.#options.allowStale || (isLenient && count === 1));
    const warn = count === 1 ? (outage: Error) => this.reportOutage(outage) : undefined;
    for (let attempt = 1; ; attempt++, index = (index + 1) % count) {
      const endpoint = this.#endpoints[index]!;
      let failure = excluded.get(endpoint);
      try {
        if (!failure) {
          const node = this.#connect(endpoint, signal);
          if (mustCheck) await this.health.check(node, isSubmission, warn);
          const result = await task(node);
          this.#current = index;
          return result;
        }
      } catch (error) {
        if (error instanceof AccessError || error instanceof ProofError) {
          excluded.set(endpoint, error);
        } else if (error instanceof RpcError && MISSING.includes(error.code)) {
          missing = error;
        } else if (!(error instanceof UnavailableError)) {
          throw error;
        }
        failure = error;
        if (count > 1 || !missing) this.health.forget(endpoint);
      }
      if (missing && attempt >= count) throw missing;
      if (isLenient && mustCheck && attempt === count) {
        mustCheck = false;
        continue;
      }
      // Every node gets its turn, however long the others took.
      if (excluded.size === count || (attempt >= count && performance.now() >= deadline)) {
        throw [...excluded.values()][0] ?? failure;
      }
      if (attempt % count === 0) {
        const pause = Math.min(BACKOFF_FIRST_MS * 2 ** (attempt / count), BACKOFF_MAX_MS);
        await sleep(pause * (0.5 + Math.random() / 2), signal);
      }
    }
  }

  /** Runs a task that submits transactions. */
  submit<T>(task: (node: Connection) => Promise<T>, options?: CallOptions): Promise<T> {
    return this.run(task, options, false, true);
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
