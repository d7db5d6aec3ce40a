// SPDX-License-Identifier: Apache-2.0
// The notices of one account on one chain: events whose interface names her in `notify`. The
// browser keeps them, and how far it has looked, so that she also gets those that she has missed.
import { sleep } from '@vtchain/client/transport';
import { audienceOf, followEmissions, isSameAddress, type Emission } from './emissions.js';
import { client } from './node.js';
import { Store, stored } from './store.js';
import { GapError } from './streams.js';
import { loadSource, type Source } from './wording.js';

const NOTES_MAX = 50;
/** The blocks that are replayed at the first visit, and at a later one. */
const REPLAY_MAX = { first: 1000, later: 100_000 };
const RETRY_MS = 5000;

export interface Note {
  key: string;
  application: string;
  contract: string;
  name: string;
  fields: unknown;
  /** The transaction that has emitted it. A timer's event has none. */
  tx?: string | null;
  time: number;
  isRead: boolean;
}

interface Saved {
  notes: Note[];
  /** For each set of contracts, the height up to which all was seen. */
  heights: Record<string, number>;
  /** Blocks were skipped since the user last looked. */
  hasGap?: boolean;
}

export interface Scope {
  /** '' for all contracts. */
  name: string;
  contracts: string[];
}

/** How an inbox lies in the browser's storage. */
export interface Cover {
  keyOf(name: string): string;
  close(json: string): string;
  open(text: string): string;
}

const PLAIN: Cover = { keyOf: (name) => `inbox.${name}`, close: String, open: String };

const inboxes = new Map<string, Inbox>();

export class Inbox {
  readonly text: Store<string>;
  /** The newest note that this page has added. */
  readonly arrival = new Store<Note | null>(null);
  readonly #sources = new Map<string, Promise<Source | undefined>>();

  private constructor(
    readonly chain: string,
    readonly account: string,
    key: string,
    private readonly cover: Cover,
  ) {
    this.text = stored<string>(key, cover.close('{}'));
  }

  static of(chain: string, chainId: string, account: string, cover = PLAIN): Inbox {
    const key = cover.keyOf(`${chainId}.${account}`);
    if (!inboxes.has(key)) inboxes.set(key, new Inbox(chain, account, key, cover));
    return inboxes.get(key)!;
  }

  get saved(): Saved {
    const saved = JSON.parse(this.cover.open(this.text.value)) as Partial<Saved>;
    return { notes: [], heights: {}, ...saved };
  }

  #save(change: Partial<Saved>): void {
    this.text.set(this.cover.close(JSON.stringify({ ...this.saved, ...change })));
  }

  markRead(): void {
    const notes = this.saved.notes.map((note) => ({ ...note, isRead: true }));
    this.#save({ notes, hasGap: false });
  }

  /** Records that nothing up to this height is missing. */
  advance({ name }: Scope, height: number): void {
    const { heights } = this.saved;
    if (height > (heights[name] ?? -1)) this.#save({ heights: { ...heights, [name]: height } });
  }

  source(contract: string): Promise<Source | undefined> {
    if (!this.#sources.has(contract)) {
      const source = loadSource(this.chain, contract, this.account);
      this.#sources.set(contract, source);
      source.catch(() => this.#sources.delete(contract));
    }
    return this.#sources.get(contract)!;
  }

  /** Keeps the events that are notices for the account. Only those that name her cost a call. */
  async offer({ events, height, index, id: tx, time_ms: time }: Emission): Promise<void> {
    for (const { contract, name, fields } of events) {
      const named = Object.entries(Object(fields) as object)
        .filter(([, value]) => isSameAddress(value, this.account)).map(([field]) => field);
      if (!name || named.length === 0) continue;
      const declared = (await this.source(contract))?.description.events;
      if (!named.includes(declared?.find((event) => event.name === name)?.notify ?? '')) continue;
      // Anybody can deploy a contract, but only a certified publisher has an application.
      const { value } = await client(this.chain).call('applications.of_contract', { contract });
      const key = JSON.stringify([height, index, contract, name, fields]);
      const note = { key, contract, name, fields, tx, time, isRead: false };
      if (value?.name) this.#add({ ...note, application: value.name });
    }
  }

  #add(note: Note): void {
    const { notes } = this.saved;
    if (notes.some(({ key }) => key === note.key)) return;
    this.#save({ notes: [note, ...notes].sort((a, b) => b.time - a.time).slice(0, NOTES_MAX) });
    if (this.saved.notes[0]!.key === note.key) this.arrival.set(note);
  }

  /**
   * Replays what was not seen up to that height, and tries until the signal. Returns false if the
   * page cannot get this account's events.
   */
  async catchUp(scope: Scope, height: number, signal: AbortSignal): Promise<boolean> {
    const seen = this.saved.heights[scope.name];
    const oldest = Math.max(0, height - REPLAY_MAX[seen === undefined ? 'first' : 'later']);
    if (seen !== undefined && seen < oldest) this.#save({ hasGap: true });
    this.advance(scope, oldest);
    while (!signal.aborted && this.saved.heights[scope.name]! < height) {
      try {
        if (!(await this.#replay(scope, height, signal))) return false;
      } catch (error) {
        if (error instanceof GapError) {
          // The node has pruned the older blocks.
          if (seen !== undefined) this.#save({ hasGap: true });
          this.advance(scope, Math.ceil((this.saved.heights[scope.name]! + height) / 2));
        } else {
          await sleep(RETRY_MS, signal).catch(() => undefined);
        }
      }
    }
    return !signal.aborted;
  }

  async #replay(scope: Scope, height: number, signal: AbortSignal): Promise<boolean> {
    const audience = await audienceOf(this.chain, signal);
    const isAnother =
      audience.kind === 'customer' && !isSameAddress(audience.account, this.account);
    if (isAnother) return false;
    const done = new AbortController();
    await followEmissions({
      chain: this.chain, contracts: scope.contracts, audience, isPatient: true,
      from: this.saved.heights[scope.name]! + 1,
      signal: AbortSignal.any([signal, done.signal]),
      onEmission: (emission) => this.offer(emission),
      onHeight: (reached) => {
        this.advance(scope, reached);
        if (reached >= height) done.abort();
      },
    });
    return true;
  }
}
