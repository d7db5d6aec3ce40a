// SPDX-License-Identifier: Apache-2.0
// Transfers between a subchain and its parent. The wallet carries their proofs, which is faster
// than waiting for the validators, and the only way on a chain of rule version 3.
import {
  fromHex,
  InputError,
  OutcomeUnknownError,
  type Action,
  type ApiHold,
  type ApiMoveListResult1Item,
} from '@vtchain/client';
import { sleep } from '@vtchain/client/transport';
import { client, isNotFound, isRefusal, loadHolds, receiptLabel } from '../common/index.js';
import { canonical } from './accounts.js';
import { itemsOf, unlessRefused, type Chain } from './chains.js';
import { courierFor } from './signers.js';
import { t } from './strings.js';

export const MOVE_DEADLINE_MS = 3_600_000;
const FINISH_TIMEOUT_MS = 120_000;
/** A proof cannot pay twice, so after this time a fresh one is sent. */
const PROOF_TIMEOUT_MS = 15_000;
const POLL_MS = 300;
/** A node that so often has no state to prove has lost it in a restart, and waiting cannot help. */
const MISSES_MAX = 20;
const MOVES_SEARCHED = 1000;
const MOVES_SHOWN = 10;
/** Somebody else was faster, or the proof is not the attested one yet, or no longer. */
const PASSING = [
  'move_over', 'move_late', 'move_early', 'bad_proof', 'not_vouched', 'chain_not_approved',
  'officer_key', 'controls_missing',
];

export type MoveState = 'pending' | 'overdue' | 'arrived' | 'returned';

export interface Move extends ApiMoveListResult1Item {
  from: Chain;
  destination: Chain;
  state: MoveState;
}

type Proof = Action & { payload: { chain: string; height: bigint } };

/** Pairs of a parent and a subchain that is registered on it. */
export async function loadLinks(chains: Chain[]): Promise<[Chain, Chain][]> {
  const parents = chains.filter(({ name }) => chains.some(({ parent }) => parent === name));
  const pairs = await Promise.all(
    parents.map(async (parent) => {
      const listed = await unlessRefused(client(parent.name).call('subchain.list', {}));
      const registered = itemsOf(listed ?? []);
      return chains
        .filter(({ id }) => registered.some((entry) => entry.id === id && !entry.archived))
        .flatMap((child): [Chain, Chain][] => [
          [parent, child],
          [child, parent],
        ]);
    }),
  );
  return pairs.flat();
}

async function withState(from: Chain, destination: Chain, row: ApiMoveListResult1Item) {
  const asked = { id: from.id, number: Number(row.number) };
  const { arrived } = await client(destination.name).call('move.get', asked);
  const waiting = Date.now() > Number(row.until_ms) ? 'overdue' : 'pending';
  // An exit refunds a deposit that arrived only after the exit root.
  const state = row.returned ? 'returned' : arrived ? 'arrived' : waiting;
  return { ...row, from, destination, state } satisfies Move;
}

async function loadRow(from: Chain, destination: Chain, number: number) {
  const asked = { id: destination.id, before: number + 1, count: 1 };
  return itemsOf(await client(from.name).call('move.list', asked))[0]!;
}

async function reload({ from, destination, number }: Move): Promise<Move> {
  return withState(from, destination, await loadRow(from, destination, Number(number)));
}

/** The account's transfers among the latest in one direction, oldest first. */
async function loadRecent(from: Chain, destination: Chain, address: string) {
  const asked = { id: destination.id, count: MOVES_SEARCHED };
  return itemsOf(await client(from.name).call('move.list', asked)).filter(({ sender, to }) =>
    [sender, to].map(canonical).includes(address),
  );
}

/** The deadline tells a transfer that was just sent from the sender's others. */
async function findMove(from: Chain, destination: Chain, sender: string, deadline: number) {
  const row = (await loadRecent(from, destination, sender)).findLast(
    (each) => Number(each.until_ms) === deadline && canonical(each.sender) === sender,
  );
  return row && withState(from, destination, row);
}

/** The list is incomplete if too many older ones are unfinished. It then has the oldest. */
async function loadDirection([from, to]: [Chain, Chain], address: string, holds: ApiHold[]) {
  const latest = ((await unlessRefused(loadRecent(from, to, address))) ?? []).slice(-MOVES_SHOWN);
  const older = holds
    .filter(({ kind, to_chain }) => kind === 'move' && to_chain === to.name)
    .map(({ id }) => Number(id))
    .filter((number) => !latest.some((row) => Number(row.number) === number))
    .sort((a, b) => a - b);
  const rows = await Promise.all(older.slice(0, MOVES_SHOWN).map((n) => loadRow(from, to, n)));
  const moves = [...rows, ...latest].reverse().map((row) => withState(from, to, row));
  return { moves: await Promise.all(moves), isComplete: rows.length === older.length };
}

/**
 * The account's latest transfers, and the older ones that it has sent and that are unfinished. The
 * node lists the latter as held funds. If that search ends early, the list is marked incomplete.
 */
export async function loadMoves(links: [Chain, Chain][], address: string, signal: AbortSignal) {
  const sources = [...new Set(links.map(([from]) => from.name))].map(async (name) => {
    const holds = await unlessRefused(loadHolds(name, address, signal));
    const directions = links.filter(([from]) => from.name === name);
    const lists = directions.map((link) => loadDirection(link, address, holds?.items ?? []));
    return [{ moves: [], isComplete: holds?.isComplete ?? true }, ...(await Promise.all(lists))];
  });
  const lists = (await Promise.all(sources)).flat();
  const moves = lists.flatMap((list) => list.moves);
  return {
    moves: moves.sort((a, b) => Number(b.until_ms) - Number(a.until_ms)),
    isComplete: lists.every((list) => list.isComplete),
  };
}

/** The chain whose state must be proven, and the chain that gets the proof. */
function endsOf({ from, destination, state }: Move): [Chain, Chain] {
  return state === 'overdue' ? [destination, from] : [from, destination];
}

/** Sends a proof of the other chain's state. Returns false if that is not attested here yet. */
async function sendProof(target: Chain, address: string, action: Proof): Promise<boolean> {
  const node = client(target.name);
  const { chain: id, height } = action.payload;
  const { vouched } = await node.call('move.get', { id, number: 0, height: Number(height) });
  if (!vouched) return false;
  const signer = await courierFor(target, address);
  await node.send(signer, action, { fee: '0', timeoutMs: PROOF_TIMEOUT_MS });
  return true;
}

/** Proves one chain's state on the other, if the validators have attested it there. */
async function carryProof(move: Move, address: string): Promise<void> {
  const isBack = move.state === 'overdue';
  const [source, target] = endsOf(move);
  const number = Number(move.number);
  const { height, proof } = await client(source.name).call('move.proof', {
    id: target.id,
    number,
    arrived: isBack,
  });
  const payload = {
    act: isBack ? 'return' : 'claim',
    chain: source.id,
    height: BigInt(height),
    number: BigInt(number),
    proof: fromHex(proof),
  } as const;
  await sendProof(target, address, { kind: 'move', payload });
}

/**
 * Asks the validators to attest a new state: a refund needs one from after the deadline, and a node
 * that was restarted has lost the old one. Unlike the other steps, this costs a fee.
 */
export function attestationRequest(move: Move): { chain: Chain; action: Action } {
  const [source, target] = endsOf(move);
  return { chain: source, action: { kind: 'move', payload: { act: 'show', chain: target.id } } };
}

/** The usual words for a rejection would suggest that the transfer itself never left. */
function throwUnlessPassing(move: Move, error: unknown): void {
  if (isNotFound(error) || error instanceof OutcomeUnknownError) return;
  if (!isRefusal(error)) throw error;
  if (PASSING.includes(error.code)) return;
  const [, target] = endsOf(move);
  throw new InputError(t('moveRefused', { chain: target.name, reason: receiptLabel(error.code) }));
}

export function isOver(state: MoveState): boolean {
  return state === 'arrived' || state === 'returned';
}

/**
 * Delivers a transfer of `address` or, after its deadline, refunds it. Both are free. If the result
 * is not over, no attested state could prove it in time.
 */
export async function finishMove(start: Move, address: string, timeoutMs = FINISH_TIMEOUT_MS) {
  let move = await reload(start);
  let misses = 0;
  const deadline = Date.now() + timeoutMs;
  while (!isOver(move.state) && Date.now() < deadline && misses < MISSES_MAX) {
    try {
      await carryProof(move, address);
    } catch (error) {
      // The validators may have been faster, and then no error matters.
      move = await reload(move);
      if (isOver(move.state)) break;
      throwUnlessPassing(move, error);
      if (isNotFound(error)) misses++;
    }
    await sleep(POLL_MS);
    move = await reload(move);
  }
  return move.state;
}

/** The same for a transfer that the wallet has sent. */
export async function finishSent(from: Chain, destination: Chain, sender: string, untilMs: number) {
  const move = await findMove(from, destination, sender, untilMs);
  return move ? finishMove(move, sender) : 'pending';
}
