// SPDX-License-Identifier: Apache-2.0
import { follow, type Reply } from './archives.js';
import {
  AccessError, checkProof, InputError, messageOf, RejectedError, RpcError, UnavailableError,
  VTChainError,
} from './errors.js';
import { nodeMethods, rpcCodes, type Methods } from './generated/api.js';

/** Twice the largest response of a node. */
export const RESPONSE_MAX = 16 << 20;
const TRANSIENT: number[] = [rpcCodes.busy, rpcCodes.time_over, rpcCodes.halted, rpcCodes.internal];
/** What a node answers for a file that it does not keep or cannot take, while another may. */
const FILE_ELSEWHERE = [404, 409, 410, 501, 507];

export type Fetch = (url: string, init: RequestInit) => Promise<Response>;

export interface Endpoint {
  url: string;
  token?: string;
}

type Request = RequestInit & { headers: Record<string, string> };

/** Checks a node's address. Like the CLI, it sends a token without TLS only to this machine. */
export function parseEndpoint({ url, token }: Endpoint): Endpoint {
  let parsed;
  try {
    parsed = new URL(url.includes('://') ? url : `http://${url}`);
  } catch {
    parsed = undefined;
  }
  if (!parsed || !/^https?:$/.test(parsed.protocol) || parsed.username || parsed.password) {
    throw new InputError('the address of a node is a URL such as https://node1.example:7201');
  }
  const isLocal = /^(localhost|127(\.\d+){3}|\[::1\])$/.test(parsed.hostname);
  if (token && parsed.protocol === 'http:' && !isLocal) {
    throw new InputError(`a token would travel unencrypted to ${parsed.host}; use https://`);
  }
  if (token && !/^[!-~]+$/.test(token.trim())) throw new InputError('the token is malformed');
  return { url: parsed.origin + parsed.pathname.replace(/\/$/, ''), token: token?.trim() };
}

/** Requests to one node, without retries. */
export class Connection {
  /** How far the node's clock is ahead of this machine's, according to its last response. */
  #skewMs = 0;

  constructor(
    readonly endpoint: Endpoint,
    readonly chain: string,
    readonly timeoutMs: number,
    private readonly fetch: Fetch,
    private readonly signal?: AbortSignal,
  ) {}

  async call<M extends keyof Methods>(
    method: M,
    params: Methods[M]['params'],
  ): Promise<Methods[M]['result']> {
    const all = nodeMethods.includes(method) ? params : { ...params, chain: this.chain };
    const body = JSON.stringify({ jsonrpc: '2.0', id: 1, method, params: all });
    const askWithoutToken = (url: string) =>
      new Connection(parseEndpoint({ url }), this.chain, this.timeoutMs, this.fetch, this.signal)
        .post<Reply>('/rpc', body);
    const reply = await this.post<Reply>('/rpc', body);
    const { result, error } = await follow(method, this.endpoint.url, reply, askWithoutToken);
    if (error) throw this.errorOf(error);
    if (!result) throw this.unavailable('the response is not JSON-RPC');
    return result as Methods[M]['result'];
  }

  /** Returns the JSON of the response. */
  async post<T>(path: string, body: BodyInit, type = 'application/json'): Promise<T> {
    const init = { method: 'POST', headers: { 'Content-Type': type }, body };
    const deadline = performance.now() + this.timeoutMs;
    let text = '';
    for await (const chunk of this.read(path, init, () => deadline - performance.now())) {
      text += chunk;
      if (text.length > RESPONSE_MAX) throw this.unavailable('the response is too large');
    }
    return this.parse<T>(text);
  }

  /** Gets or posts `/files/CHAIN/PATH`, whose answer must have `size` bytes. */
  async transfer(path: string, size: number, body?: Uint8Array): Promise<Uint8Array> {
    const init = { method: body ? 'POST' : 'GET', headers: {}, body: body as BodyInit | undefined };
    const deadline = performance.now() + this.timeoutMs;
    const patienceMs = () => deadline - performance.now();
    const answer = new Uint8Array(size);
    let length = 0;
    for await (const part of this.readBytes(`/files/${this.chain}/${path}`, init, patienceMs)) {
      checkProof(length + part.length <= size, 'the node has sent too many bytes of a file');
      answer.set(part, length);
      length += part.length;
    }
    checkProof(length === size, 'the node has sent too few bytes of a file');
    return answer;
  }

  /** Yields '' when the node has accepted the request, and then the body in pieces. */
  async *read(path: string, init: Request, patienceMs: () => number): AsyncGenerator<string, void> {
    const decoder = new TextDecoder();
    for await (const part of this.readBytes(path, init, patienceMs)) {
      yield decoder.decode(part, { stream: true });
    }
  }

  private async *readBytes(
    path: string,
    init: Request,
    patienceMs: () => number,
  ): AsyncGenerator<Uint8Array, void> {
    const { url, token } = this.endpoint;
    const headers = token ? { ...init.headers, Authorization: `Bearer ${token}` } : init.headers;
    const controller = new AbortController();
    const { signal } = controller;
    let reader: ReadableStreamDefaultReader<Uint8Array> | undefined;
    const abort = () => {
      controller.abort();
      // Node.js ignores the signal once the request has been garbage-collected.
      reader?.cancel().catch(() => undefined);
    };
    const limited = <T>(promise: Promise<T>) => {
      const timer = setTimeout(abort, Math.max(0, patienceMs()));
      return promise.finally(() => clearTimeout(timer));
    };
    this.signal?.addEventListener('abort', abort);
    try {
      this.signal?.throwIfAborted();
      const request = { ...init, headers, signal, redirect: 'error' } as const;
      const response = await limited(this.fetch(url + path, request));
      this.#noteClock(response);
      reader = response.body!.getReader();
      const next = async () => {
        const { value } = await limited(reader!.read());
        signal.throwIfAborted();
        return value;
      };
      if (!response.ok) {
        throw this.refusal(path, response.status, new TextDecoder().decode(await next()));
      }
      yield new Uint8Array();
      for (let part = await next(); part; part = await next()) yield part;
    } catch (error) {
      this.signal?.throwIfAborted();
      throw signal.aborted ? this.unavailable('it did not answer in time') : this.failure(error);
    } finally {
      this.signal?.removeEventListener('abort', abort);
      abort();
    }
  }

  /** Returns the node's time in Unix milliseconds, or this machine's if no response had a date. */
  now(): number {
    return Date.now() + this.#skewMs;
  }

  #noteClock({ headers }: Response): void {
    // The header has whole seconds, so a smaller difference says nothing.
    const seconds = Math.trunc((Date.parse(headers?.get('Date') ?? '') - Date.now()) / 1000);
    if (!Number.isNaN(seconds)) this.#skewMs = seconds * 1000;
  }

  parse<T>(text: string): T {
    try {
      return (JSON.parse(text) ?? {}) as T;
    } catch (cause) {
      throw this.unavailable('the response is not JSON', cause);
    }
  }

  unavailable(reason: string, cause?: unknown): UnavailableError {
    return new UnavailableError(`${this.endpoint.url}: ${reason}`, { cause });
  }

  private refusal(path: string, status: number, body: string): VTChainError {
    const reason = `HTTP ${status}: ${body.slice(0, 200).trim()}`;
    if (path.startsWith('/files/') && FILE_ELSEWHERE.includes(status)) {
      return new RpcError(`${this.endpoint.url}: ${reason}`, rpcCodes.elsewhere, undefined);
    }
    if (status >= 500 || status === 408 || status === 429) return this.unavailable(reason);
    return new AccessError(`${this.endpoint.url}: ${reason}`);
  }

  private failure(error: unknown): VTChainError {
    if (error instanceof VTChainError) return error;
    const cause = (error as Error).cause ?? error;
    if (/CERT|UNABLE_TO_VERIFY/.test(String((cause as { code?: string }).code))) {
      return new AccessError(`${this.endpoint.url}: TLS failed: ${messageOf(cause)}`, { cause });
    }
    return this.unavailable(messageOf(cause), cause);
  }

  private errorOf({ code, message, data }: NonNullable<Reply['error']>): VTChainError {
    if (code === rpcCodes.refused) return new RejectedError(message, data?.code ?? '', data);
    const cause = new RpcError(message, code, data);
    if (code === rpcCodes.denied) return new AccessError(message, { cause });
    return TRANSIENT.includes(code) ? this.unavailable(message, cause) : cause;
  }
}
