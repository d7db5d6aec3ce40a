// SPDX-License-Identifier: Apache-2.0
// Sends the transactions of the outbox and finds out what became of them. Nothing here signs, so
// every attempt has the same bytes, which a chain executes at most once.
import {
  decodeTransaction,
  OutcomeUnknownError,
  RejectedError,
  type ApiTxGetResult,
  type SignedTransaction,
} from '@vtchain/client';
import { messageOf } from '@vtchain/client/errors';
import { expires } from '@vtchain/client/salt';
import { client, isAway } from '../common/index.js';
import { clock, refresh, type Chain } from './chains.js';
import type { Effects } from './effects.js';
import { addEntries, changeEntry, loadOutbox, outbox, removeEntry, type Entry } from './outbox.js';

/** An idle chain makes no blocks, so a payment may still be valid when nobody expects it. */
const RESEND_MS = 3_600_000;
/** The next round is the retry. */
const ONCE = { timeoutMs: 0 };

/** The transactions whose first attempt this window is making. */
const underWay = new Set<string>();
let round = Promise.resolve();
let roundsOpen = 0;

export function isOld({ signedMs }: Entry): boolean {
  return Date.now() - signedMs > RESEND_MS;
}

function entryOf(chain: Chain, signed: SignedTransaction, effects?: Effects): Entry {
  const assets = Object.fromEntries(effects?.changes.map(({ asset, info }) => [asset, info]) ?? []);
  return { ...signed, chain, assets, state: 'pending', signedMs: Date.now(), signedHeight: 0 };
}

function reasonOf(error: unknown): Entry['reason'] {
  return { code: error instanceof RejectedError ? error.code : undefined, text: messageOf(error) };
}

async function settle(id: string, change: Partial<Entry>): Promise<void> {
  await changeEntry(id, { reason: undefined, ...change });
  refresh();
}

/** Settles the entry if the node's answer has a receipt, and returns whether it has. */
async function takeReceipt(id: string, answer: Omit<ApiTxGetResult, 'where'>): Promise<boolean> {
  const { receipt, run } = answer;
  if (!receipt) return false;
  const height = Number(answer.height);
  const text = run?.error ? `${run.error.name}: ${run.error.message}` : receipt.text;
  const failure = { state: 'failed', reason: { code: receipt.code, text } } as const;
  await settle(id, { height, ...(receipt.code === 'done' ? { state: 'final' } : failure) });
  return true;
}

/** A node without the blocks since the signing calls even an executed transaction a replay. */
async function hasBlocksSince({ chain, signedHeight }: Entry): Promise<boolean> {
  // A light node says that it has every block, whatever its data nodes have pruned.
  const { roles } = await client(chain.name).call('node.status', {}, ONCE);
  if (roles.includes('ordinary')) return false;
  const { first_height, retention } = await client(chain.name).call('chain.status', {}, ONCE);
  return Math.max(Number(first_height), Number(retention?.complete_from ?? 0)) <= signedHeight + 1;
}

/** Submits the stored bytes again. Another node may have what this one refuses. */
export async function resend(entry: Entry): Promise<void> {
  const { id, raw, chain } = entry;
  if (!(await changeEntry(id, { wasResent: true }))) return;
  try {
    const answer = await client(chain.name).call('tx.submit', { raw }, ONCE);
    if (!(await takeReceipt(id, answer)) && entry.reason) {
      await changeEntry(id, { reason: undefined });
    }
  } catch (error) {
    if (!(error instanceof RejectedError)) throw error;
    const isReplaced = error.code === 'replay' && (await hasBlocksSince(entry));
    if (isReplaced) await settle(id, { state: 'replaced' });
    else await changeEntry(id, { reason: reasonOf(error) });
  }
}

/** Each conclusion rests on the nonce and height of one answer, because the node may change. */
async function check(entry: Entry): Promise<void> {
  const { id, raw, chain, handedTo } = entry;
  const node = client(chain.name);
  const { sender, nonce, validUntil } = decodeTransaction(raw);
  const account = await node.call('account.get', { address: sender, count: 1 }, ONCE);
  const isNonceUsed = BigInt(account.nonce) > nonce;
  if (handedTo) return isNonceUsed ? removeEntry(id) : undefined;
  if (!isNonceUsed && expires(validUntil) && BigInt(account.height) >= validUntil) {
    return settle(id, { state: 'expired' });
  }
  // A node that prunes may answer with an error.
  const known = await node.call('tx.get', { id }, ONCE).catch(() => undefined);
  if (known && (await takeReceipt(id, known))) return;
  // With a used nonce nothing can be paid, and the node's answer tells who has used it.
  if (isNonceUsed || (known?.where !== 'waiting' && !isOld(entry))) await resend(entry);
}

async function checkAll(): Promise<void> {
  await loadOutbox();
  const due = outbox.value.filter(({ id, state }) => state === 'pending' && !underWay.has(id));
  if (due.length === 0) return;
  // A new chain may have the name of an earlier one, and knows nothing of its transactions.
  const served = (await client().call('chain.list', {}, ONCE)).map(({ id }) => id);
  for (const entry of due.filter(({ chain }) => served.includes(chain.id))) {
    await check(entry).catch(() => undefined);
  }
}

/** Asks once about every pending transaction. Whatever goes wrong leaves it pending. */
export function checkPending(): Promise<void> {
  roundsOpen++;
  round = round.then(checkAll).catch(() => undefined).finally(() => roundsOpen--);
  return round;
}

async function sendFirst({ id, raw, chain }: Entry): Promise<void> {
  const node = client(chain.name);
  try {
    await node.submit({ id, raw });
  } catch (error) {
    const isReplay = error instanceof RejectedError && error.code === 'replay';
    if (error instanceof OutcomeUnknownError || isReplay) return;
    const isOnlyAttempt = ({ state, wasResent }: Entry) => state === 'pending' && !wasResent;
    await changeEntry(id, { state: 'rejected', reason: reasonOf(error) }, isOnlyAttempt);
    return;
  }
  // This only spares the user the wait for the next round.
  await node.call('tx.submit', { raw, wait: 'final', timeout_ms: 5000 }, ONCE)
    .then((answer) => takeReceipt(id, answer), () => undefined);
}

/** Stores a transaction and then sends it. It throws only if nothing was stored or sent. */
export async function send(
  chain: Chain,
  signed: SignedTransaction,
  effects?: Effects,
  signedHeight = 0,
): Promise<void> {
  const entry = { ...entryOf(chain, signed, effects), signedHeight };
  underWay.add(entry.id);
  try {
    await addEntries([entry]);
    await sendFirst(entry).catch(() => undefined);
  } finally {
    underWay.delete(entry.id);
  }
  void checkPending();
}

/** Keeps what another page will send until its nonce is used. Pieces of code are left out. */
export function recordHandedOver(
  chain: Chain,
  signed: readonly SignedTransaction[],
  effects: Effects,
  handedTo: string,
): Promise<void> {
  const kept = signed.filter(({ raw }) => decodeTransaction(raw).action.kind !== 'upload');
  return addEntries(kept.map((one) => ({ ...entryOf(chain, one, effects), handedTo })));
}

clock.subscribe(() => {
  const hasPending = outbox.value.some(({ state }) => state === 'pending');
  if (hasPending && roundsOpen === 0 && !isAway.value) void checkPending();
});
