// SPDX-License-Identifier: Apache-2.0
import { RESPONSE_MAX, type Connection } from './connection.js';
import { UnavailableError } from './errors.js';
import type { ApiRun, ApiTransaction, ApiTxProof } from './generated/api.js';
import { sleep, type Transport } from './transport.js';

/** A node sends a comment every 15 seconds. */
const SILENCE_MAX_MS = 40_000;
const RECONNECT_MS = 100;
/** A busy node is behind for moments, which is no outage. */
const GRACE_MS = 1000;

interface Placed {
  chain: string;
  height: number;
  /** The id of the event's block. `halted` omits it. */
  block?: string;
}

/** The data of each event; the manual's page on the API describes it. */
export interface EventData {
  final: Placed & { id: string; time_ms: number; tx_count: number; txs: string[] };
  transaction: Placed & {
    index: number;
    time_ms: number;
    topic: string;
    code: string;
    tx: ApiTransaction;
    subjects: string[];
    run?: ApiRun;
    proof?: ApiTxProof;
  };
  timer: Placed & { index: number; time_ms: number; timer: number; run: ApiRun };
  halted: Placed & { text: string };
}

export type EventType = keyof EventData;
export type ChainEvent<T extends EventType = EventType> = {
  [K in T]: { type: K; id: string; data: EventData[K] };
}[T];

export interface EventOptions {
  /** The first height; by default the block after the newest when iteration begins. */
  from?: number;
  /** The id of the last event that you processed, or `ID@BLOCK`. It overrides `from`. */
  after?: string;
  /** Adds a proof to each transaction. */
  proof?: boolean;
  /** Aborting it ends the iteration with the signal's reason. */
  signal?: AbortSignal;
}

/** Yields each event once and in order. After a failure it continues on any node, for ever. */
export async function* subscribe<T extends EventType>(
  transport: Transport,
  types: readonly T[],
  { from, after, proof = false, signal }: EventOptions,
): AsyncGenerator<ChainEvent<T>, never> {
  const open = async (node: Connection) => {
    // Without a fixed start, a reconnection before the first event could skip blocks.
    from ??= Number((await node.call('chain.status', {})).final_height) + 1;
    const query = new URLSearchParams({
      chain: node.chain, types: types.join(), from: String(from), proof: String(proof),
    });
    const headers: Record<string, string> = after ? { 'Last-Event-ID': after } : {};
    const chunks = node.read(`/events?${String(query)}`, { headers }, () => SILENCE_MAX_MS);
    await chunks.next();
    return { node, chunks };
  };
  const report = (error: unknown) => transport.reportOutage(error);
  const findHealthy = () => transport
    .run((node) => Promise.resolve(node.endpoint), { signal, timeoutMs: GRACE_MS })
    .catch(report);
  for (;;) {
    const stream = await transport.run(open, { signal }, true).catch(report);
    if (!stream) {
      await sleep(GRACE_MS, signal);
      continue;
    }
    const { node, chunks } = stream;
    let hasMoved = false;
    for await (const event of events(node, chunks, types)) {
      if (!event) {
        hasMoved = ((await findHealthy()) ?? node.endpoint) !== node.endpoint;
        if (hasMoved) break;
        continue;
      }
      const { block }: Placed = event.data;
      if (event.type !== 'halted') after = block ? `${event.id}@${block}` : event.id;
      yield event;
    }
    if (!hasMoved) transport.leave(node);
    await sleep(RECONNECT_MS, signal);
  }
}

/** Yields the wanted events, and null for each keep-alive comment, until the stream fails. */
async function* events<T extends EventType>(
  node: Connection,
  chunks: AsyncIterable<string>,
  types: readonly T[],
): AsyncGenerator<ChainEvent<T> | null, void> {
  try {
    for await (const { event, id = '', data = '', isComment } of messages(node, chunks)) {
      if (types.includes(event as T)) {
        yield { type: event, id, data: node.parse(data) } as ChainEvent<T>;
      } else if (isComment) {
        yield null;
      }
    }
  } catch (error) {
    if (!(error instanceof UnavailableError)) throw error;
  }
}

/** Splits a node's server-sent events, whose fields are one line each. */
async function* messages(node: Connection, chunks: AsyncIterable<string>) {
  let pending = '';
  for await (const chunk of chunks) {
    const blocks = (pending + chunk).split('\n\n');
    pending = blocks.pop()!;
    if (pending.length > RESPONSE_MAX) throw node.unavailable('an event is too large');
    for (const block of blocks) {
      const fields: { event?: string; id?: string; data?: string } = {};
      for (const line of block.split('\n')) {
        const [, name, value] = /^(event|id|data): ?(.*)$/s.exec(line) ?? [];
        if (name) fields[name as keyof typeof fields] = value;
      }
      yield { ...fields, isComment: block.startsWith(':') };
    }
  }
}
