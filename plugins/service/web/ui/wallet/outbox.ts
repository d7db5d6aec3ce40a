// SPDX-License-Identifier: Apache-2.0
// Stores signed transactions, encrypted, for all windows of the wallet. It uses IndexedDB because
// local storage reaches the disk late, and lets two windows overwrite each other's changes.
import { gcm } from '@noble/ciphers/aes.js';
import { randomBytes } from '@noble/hashes/utils.js';
import { fromHex, InputError, toHex, type SignedTransaction } from '@vtchain/client';
import { concat, taggedHash, utf8 } from '@vtchain/client/bytes';
import { messageOf } from '@vtchain/client/errors';
import { refresh, Store, type AssetInfo } from '../common/index.js';
import type { Chain } from './chains.js';
import type { OrderOutcome } from './gateway/flows.js';
import { t } from './strings.js';
import { contents, hasWallet, storageKey } from './vault.js';

const DATABASE = 'vtchain.outbox';
const TABLE = 'transactions';
const PENDING_MAX = 500;
const SETTLED_MAX = 50;

/** Only 'pending' can change. It includes every case in which the outcome is not known. */
export type State = 'pending' | 'final' | 'failed' | 'expired' | 'replaced' | 'rejected';

export interface Entry extends SignedTransaction {
  chain: Chain;
  state: State;
  signedMs: number;
  /** No block up to this height has it. */
  signedHeight: number;
  /** The assets that it spends, to show its amounts while the node is away. */
  assets: Record<string, AssetInfo | undefined>;
  /** The origin of the page that got it to send. The wallet never sends it while it is valid. */
  handedTo?: string;
  /** Once this is set, one node's rejection no longer proves that no node has it. */
  wasResent?: boolean;
  /** The block that has it. */
  height?: number;
  /** The earlier transaction with the same request id that ran in its place. */
  executedId?: string;
  /** Why it failed or was last refused: a receipt's code if there is one, and the node's words. */
  reason?: { code?: string; text: string };
  /** What became of an order; until it is final, what its trial said. */
  order?: OrderOutcome;
  /** The user has seen the outcome. */
  isSeen?: boolean;
}

interface Sealed {
  nonce: Uint8Array;
  data: Uint8Array;
}

/** The entries in the order of signing. It is empty while the wallet is locked. */
export const outbox = new Store<readonly Entry[]>([]);

const otherWindows = new BroadcastChannel(DATABASE);

function resultOf<T>(request: IDBRequest<T>): Promise<T> {
  return new Promise((resolve, reject) => {
    request.onsuccess = () => resolve(request.result);
    request.onerror = () => reject(request.error);
  });
}

/** Runs `work` in one database transaction, and returns when its changes are on the disk. */
async function transact<T>(
  mode: IDBTransactionMode,
  work: (table: IDBObjectStore) => Promise<T>,
): Promise<T> {
  const opening = indexedDB.open(DATABASE);
  opening.onupgradeneeded = () => opening.result.createObjectStore(TABLE);
  const database = await resultOf(opening);
  const transaction = database.transaction(TABLE, mode, { durability: 'strict' });
  // This waits for the transaction.
  database.close();
  const committed = new Promise((resolve, reject) => {
    transaction.oncomplete = resolve;
    transaction.onabort = () => reject(transaction.error);
  });
  return (await Promise.all([work(transaction.objectStore(TABLE)), committed]))[0];
}

/** An id would tell a reader of the disk whose wallet this is. */
function slotOf(key: string, id: string): string {
  return toHex(taggedHash(DATABASE, concat(fromHex(key), fromHex(id))));
}

function seal(key: string, entry: Entry): Sealed {
  const nonce = randomBytes(12);
  return { nonce, data: gcm(fromHex(key), nonce).encrypt(utf8(JSON.stringify(entry))) };
}

async function readAll(key: string, table: IDBObjectStore): Promise<Entry[]> {
  const entries = (await resultOf<Sealed[]>(table.getAll())).flatMap(({ nonce, data }) => {
    try {
      const plain = gcm(fromHex(key), nonce).decrypt(data);
      return [JSON.parse(new TextDecoder().decode(plain)) as Entry];
    } catch {
      // It belongs to an earlier wallet of this origin.
      return [];
    }
  });
  return entries.sort((a, b) => a.signedMs - b.signedMs);
}

/** Brings `outbox` up to date. */
export async function loadOutbox(): Promise<void> {
  const key = contents.value?.outboxKey;
  const entries = key ? await transact('readonly', (table) => readAll(key, table)) : [];
  if (key !== contents.value?.outboxKey) return;
  const pending = (list: readonly Entry[]) => list.filter(({ state }) => state === 'pending');
  const hasSettled = pending(entries).length < pending(outbox.value).length;
  outbox.set(entries);
  // Another window may have learnt the outcome.
  if (hasSettled) refresh();
}

/** Replaces the entries atomically. `edit` must return the same objects for those that it keeps. */
async function rewrite(edit: (entries: Entry[]) => Entry[]): Promise<void> {
  const key = contents.value?.outboxKey;
  if (!key) throw new InputError(t('locked'));
  await transact('readwrite', async (table) => {
    const before = await readAll(key, table);
    const after = edit(before);
    for (const old of before) if (!after.includes(old)) table.delete(slotOf(key, old.id));
    for (const entry of after) {
      if (!before.includes(entry)) table.put(seal(key, entry), slotOf(key, entry.id));
    }
  });
  otherWindows.postMessage('changed');
  await loadOutbox().catch(() => undefined);
}

function withAdded(old: Entry[], added: readonly Entry[]): Entry[] {
  const entries = new Map(old.map((entry) => [entry.id, entry]));
  for (const entry of added) {
    const known = entries.get(entry.id);
    const isNew = !known || known.state === 'rejected';
    entries.set(entry.id, isNew ? entry : { ...known, wasResent: true });
  }
  const all = [...entries.values()];
  const pending = all.filter(({ state }) => state === 'pending');
  if (pending.length > PENDING_MAX) throw new InputError(t('outboxFull', { max: PENDING_MAX }));
  const settled = all.filter(({ state }) => state !== 'pending');
  // Outcomes that the user has not seen are the last to go.
  settled.sort((a, b) => Number(!a.isSeen) - Number(!b.isSeen));
  return [...pending, ...settled.slice(-SETTLED_MAX)];
}

/** If this throws, the transactions must not leave the wallet. */
export async function addEntries(added: readonly Entry[]): Promise<void> {
  try {
    storageKey();
    await rewrite((old) => withAdded(old, added));
  } catch (cause) {
    if (cause instanceof InputError) throw cause;
    throw new InputError(t('notStored', { reason: messageOf(cause) }), { cause });
  }
}

/** Changes an entry if it is stored and `isDue` holds for it, and returns whether it did. */
export async function changeEntry(
  id: string,
  change: Partial<Entry>,
  isDue: (entry: Entry) => boolean = ({ state }) => state === 'pending',
): Promise<boolean> {
  let isChanged = false;
  await rewrite((entries) =>
    entries.map((entry) => {
      if (entry.id !== id || !isDue(entry)) return entry;
      isChanged = true;
      return { ...entry, ...change };
    }),
  );
  return isChanged;
}

export function removeEntry(id: string): Promise<void> {
  return rewrite((entries) => entries.filter((entry) => entry.id !== id));
}

// A browser that forbids the database is reported when the user signs.
const reload = () => void loadOutbox().catch(() => undefined);
otherWindows.onmessage = reload;
contents.subscribe(reload);
hasWallet.subscribe((exists) => exists || indexedDB.deleteDatabase(DATABASE));
