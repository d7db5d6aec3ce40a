// SPDX-License-Identifier: Apache-2.0
// Sends the transactions of the outbox and finds out what became of them. Nothing here signs, so
// every attempt has the same bytes, which a chain executes at most once.
import {
  decodeTransaction,
  OutcomeUnknownError,
  RejectedError,
  type ApiTxSubmitResult,
  type SignedTransaction,
} from '@vtchain/client';
import { hasBlocksFrom } from '@vtchain/client/delivery';
import { messageOf } from '@vtchain/client/errors';
import { expires } from '@vtchain/client/salt';
import { client, isAway, refusalText } from '../common/index.js';
import { clock, refresh, type Chain } from './chains.js';
import type { Effects } from './effects.js';
import { orderOutcomeOf } from './gateway/flows.js';
import {
  addEntries,
  changeEntry,
  loadOutbox,
  outbox,
  removeEntry,
  type Entry,
  type State,
} from './outbox.js';

/** An idle chain makes no blocks, so a nonce may still be valid when nobody expects it. */
const RESEND_MS = 3_600_000;
/** Allows for validators whose clocks are behind the node's. */
const SKEW_MS = 60_000;
/** The next round is the retry. */
const ONCE = { timeoutMs: 0 };
/** Refusals whose meaning the next round finds out. */
const STALE: string[] = ['replay', 'request_expired', 'request_conflict'];

/** The transactions whose first attempt this window is making. */
const underWay = new Set<string>();
let round = Promise.resolve();
let roundsOpen = 0;

export function isOld({ signedMs }: Entry): boolean {
  return Date.now() - signedMs > RESEND_MS;
}

/** A request id expires by the clock, so sending it again surprises nobody. */
export function needsConsent(entry: Entry): boolean {
  return isOld(entry) && !decodeTransaction(entry.raw).requestId;
}

function entryOf(chain: Chain, signed: SignedTransaction, effects?: Effects): Entry {
  const assets = Object.fromEntries(effects?.changes.map(({ asset, info }) => [asset, info]) ?? []);
  const known = { chain, assets, order: effects?.order };
  return { ...signed, ...known, state: 'pending', signedMs: Date.now(), signedHeight: 0 };
}

function reasonOf(error: unknown): Entry['reason'] {
  return { code: error instanceof RejectedError ? error.code : undefined, text: messageOf(error) };
}

async function settle(id: string, change: Partial<Entry>): Promise<void> {
  await changeEntry(id, { reason: undefined, ...change });
  refresh();
}

/** Settles the entry if the node's answer has a receipt, and returns whether it has. */
async function takeReceipt(id: string, answer: Partial<ApiTxSubmitResult>): Promise<boolean> {
  const { receipt, run } = answer;
  if (!receipt) return false;
  const height = Number(answer.height);
  const text = run?.error ? refusalText(run.error) : receipt.text;
  const isOrder = outbox.value.some((entry) => entry.id === id && entry.order);
  const order = isOrder ? orderOutcomeOf(run) : undefined;
  const failure = { state: 'failed', reason: { code: receipt.code, text } } as const;
  const result = receipt.code === 'done' ? ({ state: 'final', order } as const) : failure;
  await settle(id, { height, executedId: answer.repeated ? answer.id : undefined, ...result });
  return true;
}

/** What a refusal proves. A node without the blocks since the signing may have missed a run. */
async function stateAfter(entry: Entry, code: string): Promise<State> {
  if (code === 'request_expired') return 'expired';
  if (code === 'request_conflict') return 'replaced';
  // Under a key, another attempt may have run in its place.
  const isForgotten =
    code === 'request_forgotten' && !decodeTransaction(entry.raw).requestId?.isKeyed;
  if (code !== 'replay' && !isForgotten) return 'pending';
  const node = client(entry.chain.name);
  const call: Parameters<typeof hasBlocksFrom>[0]['call'] = (method, params) =>
    node.call(method, params, ONCE);
  if (!(await hasBlocksFrom({ call }, entry.signedHeight + 1))) return 'pending';
  // A gateway may have changed to this node after another one gave the refusal.
  if ((await call('tx.get', { id: entry.id })).where !== 'unknown') return 'pending';
  return isForgotten ? 'expired' : 'replaced';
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
    const state = await stateAfter(entry, error.code);
    if (state !== 'pending') await settle(id, { state });
    else await changeEntry(id, { reason: reasonOf(error) });
  }
}

/** Both conclusions rest on the nonce and height of one answer, because the node may change. */
async function checkNonce({ raw, chain }: Entry): Promise<'used' | 'expired' | undefined> {
  const { sender, nonce, validUntil, requestId } = decodeTransaction(raw);
  if (requestId) return undefined;
  const account = await client(chain.name).call('account.get', { address: sender, count: 1 }, ONCE);
  if (BigInt(account.nonce) > nonce) return 'used';
  return expires(validUntil) && BigInt(account.height) >= validUntil ? 'expired' : undefined;
}

/** Only a submission makes a node prove an expiry, and by now the bytes can no longer run. */
async function checkExpiry(entry: Entry): Promise<void> {
  const { requestId } = decodeTransaction(entry.raw);
  const now = requestId && (await client(entry.chain.name).time());
  if (now && now > Number(requestId.expiresMs) + SKEW_MS) await resend(entry);
}

async function check(entry: Entry): Promise<void> {
  const { id, chain, handedTo } = entry;
  const nonce = await checkNonce(entry);
  if (handedTo && nonce === 'used') return removeEntry(id);
  if (nonce === 'expired') return settle(id, { state: 'expired' });
  // A node that prunes may answer with an error.
  const known = await client(chain.name).call('tx.get', { id }, ONCE).catch(() => undefined);
  if (handedTo) return known?.receipt ? removeEntry(id) : checkExpiry(entry);
  if (known && (await takeReceipt(id, known))) return;
  // With a used nonce nothing can be paid, and the node's answer tells who has used it.
  if (nonce === 'used' || (known?.where !== 'waiting' && !needsConsent(entry))) await resend(entry);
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
    const isStale = error instanceof RejectedError && STALE.includes(error.code);
    if (error instanceof OutcomeUnknownError || isStale) return;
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

/** Keeps what another page will send until it runs or expires. Pieces of code are left out. */
export function recordHandedOver(
  chain: Chain,
  signed: readonly SignedTransaction[],
  effects: Effects,
  handedTo: string,
  signedHeight = 0,
): Promise<void> {
  const kept = signed.filter(({ raw }) => decodeTransaction(raw).action.kind !== 'upload');
  const origin = { handedTo, signedHeight };
  return addEntries(kept.map((one) => ({ ...entryOf(chain, one, effects), ...origin })));
}

clock.subscribe(() => {
  const hasPending = outbox.value.some(({ state }) => state === 'pending');
  if (hasPending && roundsOpen === 0 && !isAway.value) void checkPending();
});
