// SPDX-License-Identifier: Apache-2.0
// Event streams of pages. Unlike the SDK's they say when they are down, and they take turns,
// because a browser opens only six connections to one origin, for all its tabs together.
import { sleep } from '@vtchain/client/transport';
import { nodeFetch } from './node.js';

const SLOTS = ['a', 'b', 'c'].map((name) => `vtchain.stream.${name}`);
/** How long a stream stays open while another waits, or while its tab is hidden. */
const TURN_MS = 1500;
const HIDDEN_PAUSE_MS = 30_000;
/** A node sends a comment every 15 seconds. */
const SILENCE_MS = 40_000;
const RETRY_MS = { min: 250, max: 10_000 };
/** A shorter interruption is not worth a warning. */
const GRACE_MS = 3000;
const PATIENCE = 6;
/** The statuses for a position on another history, and for pruned blocks. */
const GAPS = [409, 410];
/** The statuses for a caller without the right, and for a chain that is hidden from it. */
const REFUSALS = [401, 403, 404];

export interface Subscription {
  query: Record<string, string>;
  /** Streams without a token are the same for all, so the service needs only one from the node. */
  isAnonymous: boolean;
  /** It waits longer before it tries again or warns, because it may have to share its turn. */
  isPatient?: boolean;
  from: number;
  signal: AbortSignal;
  onEvent(type: string, data: unknown): Promise<void> | void;
  /** All events up to this height have been delivered. */
  onHeight?(height: number): void;
  onLive?(isLive: boolean): void;
  /** The node has refused the stream. It is tried again, unless this throws. */
  onRefusal?(): Promise<void>;
}

/** The node cannot continue where the stream has stopped. */
export class GapError extends Error {
  override name = 'GapError';
}

class Refusal extends Error {}

/** Waits for one of the origin's connections, and holds it until the signal. */
function takeSlot(signal: AbortSignal): Promise<void> {
  const found = new AbortController();
  const options = { signal: AbortSignal.any([signal, found.signal]) };
  return new Promise((resolve, reject) => {
    for (const slot of SLOTS) {
      navigator.locks.request(slot, options, async () => {
        if (options.signal.aborted) return;
        found.abort();
        resolve();
        await new Promise((release) => signal.addEventListener('abort', release));
      }).catch(() => found.signal.aborted || resolve());
    }
    signal.addEventListener('abort', () => reject(signal.reason as Error));
  });
}

async function isTurnOver(): Promise<boolean> {
  const locks = await navigator.locks?.query().catch(() => undefined);
  return document.hidden || Boolean(locks?.pending?.some(({ name }) => SLOTS.includes(name!)));
}

/** Ends early when the tab is shown or the network is back. */
async function pause(ms: number, signal: AbortSignal): Promise<void> {
  const woken = new AbortController();
  const either = AbortSignal.any([signal, woken.signal]);
  const wake = () => document.hidden || woken.abort();
  document.addEventListener('visibilitychange', wake, { signal: either });
  addEventListener('online', wake, { signal: either });
  await sleep(ms, either).catch(() => undefined);
  woken.abort();
}

/** Yields the fields of each message. They have one line each. */
async function* messages(body: ReadableStream<Uint8Array>) {
  const [reader, decoder] = [body.getReader(), new TextDecoder()];
  let pending = '';
  for (let chunk = await reader.read(); !chunk.done; chunk = await reader.read()) {
    const blocks = (pending + decoder.decode(chunk.value, { stream: true })).split('\n\n');
    pending = blocks.pop()!;
    for (const block of blocks) {
      const field = (name: string) =>
        block.split('\n').find((line) => line.startsWith(`${name}: `))?.slice(name.length + 2);
      yield { type: field('event'), id: field('id'), data: field('data') };
    }
  }
  // The node refuses a reconnection with a comment, so that an EventSource tries again.
  if (REFUSALS.includes(Number(/^: (\d+) /.exec(pending)?.[1]))) throw new Refusal(pending);
}

class Stream {
  #after?: string;
  #retryMs = RETRY_MS.min;
  #warning?: ReturnType<typeof setTimeout>;

  constructor(private readonly wish: Subscription) {}

  async run(): Promise<void> {
    const { signal } = this.wish;
    try {
      while (!signal.aborted) {
        if (await this.#takeTurn()) {
          if (document.hidden) await pause(HIDDEN_PAUSE_MS, signal);
          continue;
        }
        this.#expectNews();
        // The random part keeps a crowd from returning at once.
        await pause(this.#retryMs * (0.5 + Math.random()), signal);
        this.#retryMs = Math.min(2 * this.#retryMs, RETRY_MS.max * this.#patience);
      }
    } finally {
      clearTimeout(this.#warning);
    }
  }

  get #patience(): number {
    return this.wish.isPatient ? PATIENCE : 1;
  }

  #expectNews(): void {
    this.#warning ??= setTimeout(() => this.wish.onLive?.(false), GRACE_MS * this.#patience);
  }

  /** Returns true if the stream has made way, and false if it has failed. */
  async #takeTurn(): Promise<boolean> {
    const turn = new AbortController();
    const signal = AbortSignal.any([this.wish.signal, turn.signal]);
    const state = { heard: 0, isOpen: false, hasMadeWay: false };
    let watch: ReturnType<typeof setInterval> | undefined;
    try {
      if (navigator.locks) await takeSlot(signal);
      state.heard = performance.now();
      this.#expectNews();
      addEventListener('offline', () => turn.abort(), { signal });
      watch = setInterval(() => void isTurnOver().then((isOver) => {
        state.hasMadeWay = isOver && state.isOpen;
        if (state.hasMadeWay || performance.now() - state.heard > SILENCE_MS) turn.abort();
      }), TURN_MS);
      for await (const message of messages(await this.#open(signal))) {
        Object.assign(state, { heard: performance.now(), isOpen: true });
        await this.#take(message);
      }
    } catch (error) {
      if (error instanceof GapError) throw error;
      if (error instanceof Refusal) await this.wish.onRefusal?.();
    } finally {
      clearInterval(watch);
      turn.abort();
    }
    return state.hasMadeWay;
  }

  async #open(signal: AbortSignal): Promise<ReadableStream<Uint8Array>> {
    const { query, from, isAnonymous } = this.wish;
    const url = `/events?${String(new URLSearchParams({ ...query, from: String(from) }))}`;
    const headers: Record<string, string> = { Accept: 'text/event-stream' };
    if (this.#after) headers['Last-Event-ID'] = this.#after;
    // With its cache, a browser makes equal requests of several tabs wait for each other.
    const init: RequestInit = { headers, signal, cache: 'no-store' };
    const response = await (isAnonymous ? fetch(url, init) : nodeFetch(url, init));
    if (GAPS.includes(response.status)) throw new GapError(await response.text());
    if (REFUSALS.includes(response.status)) throw new Refusal(await response.text());
    if (!response.ok) throw new Error(`HTTP ${response.status}`);
    return response.body!;
  }

  async #take({ type, id, data }: { type?: string; id?: string; data?: string }): Promise<void> {
    if (type === 'evicted') return;
    clearTimeout(this.#warning);
    this.#warning = undefined;
    this.wish.onLive?.(true);
    if (type && data) {
      const event = JSON.parse(data) as { block?: string };
      // If this fails, the event comes again.
      await this.wish.onEvent(type, event);
      this.#after = event.block ? `${id}@${event.block}` : id;
    } else if (id && id !== this.#after?.split('@')[0]) {
      this.#after = id;
    }
    this.#retryMs = RETRY_MS.min;
    // The id "H" stands behind a block, and "H.I" inside it.
    if (id) this.wish.onHeight?.(parseInt(id, 10) - Number(id.includes('.')));
  }
}

/** Delivers each event once and in order, until the signal. A GapError or `onRefusal` ends it. */
export function subscribe(wish: Subscription): Promise<void> {
  return new Stream(wish).run();
}
