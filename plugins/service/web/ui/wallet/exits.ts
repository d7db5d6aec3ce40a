// SPDX-License-Identifier: Apache-2.0
// Finds the subchains that are closing, and claims an account's funds from a closed one.
import {
  fromHex,
  InputError,
  RpcError,
  type Action,
  type ApiExitGetResult,
  type ApiExitProofsResultClaimsItem,
  type ApiMoveListResult1Item,
} from '@vtchain/client';
import { client, isRefusal, labelOf, loadHolds } from '../common/index.js';
import { canonical } from './accounts.js';
import { itemsOf, loadBalances, nextOf, unlessRefused, voucherOf, type Chain } from './chains.js';
import { readText } from './input.js';
import { courierFor } from './signers.js';
import { t } from './strings.js';

const SUBCHAINS_MAX = 100;
const DEPOSITS_PER_PAGE = 1000;
const DEPOSIT_PAGES_MAX = 25;
/** Somebody else has claimed it meanwhile. */
const PAID = ['exit_paid', 'move_over'];

export interface Exit extends ApiExitGetResult {
  parent: Chain;
  /** Undefined if the node does not run the subchain. */
  chain?: Chain;
}

/** As in `exit.proofs` and in the file of `vtchain exit save`. Only the latter has labels. */
type Proof = ApiExitProofsResultClaimsItem & { symbol?: string; label?: string };

export interface Claim {
  kind: string;
  amount: string;
  /** The id on the parent. A deposit has a `label` instead. */
  asset?: string;
  label: string;
  action: Action;
  /** Takes back a withdrawal that its recipient cannot get. Only the sender's claim has it. */
  fallback?: Action;
  state: 'unclaimed' | 'paidNow' | 'paidBefore' | 'notPaid';
  /** Why the parent has refused it. */
  code?: string;
}

/** Undefined if the node cannot tell. */
export function loadExit(parent: Chain, name: string): Promise<ApiExitGetResult | undefined> {
  return unlessRefused(client(parent.name).call('exit.get', { name }));
}

/** The account's transfers to the subchain that have not been refunded. */
async function loadDeposits({ parent, id }: Exit, address: string, pagesMax: number) {
  const rows: ApiMoveListResult1Item[] = [];
  let before: number | undefined;
  for (let pages = 0; pages < pagesMax && before !== 0; pages++) {
    const asked = { id, before, count: DEPOSITS_PER_PAGE };
    const page = await client(parent.name).call('move.list', asked);
    rows.push(...itemsOf(page).filter((row) => !row.returned && canonical(row.sender) === address));
    before = nextOf(page) ?? 0;
  }
  return rows;
}

/** Whether the parent still has funds locked for the subchain. */
export function hasEscrow({ escrow }: Exit): boolean {
  return escrow.some(({ left }) => Number(left) > 0);
}

/** Without the subchain's state, a deposit is the only sign of funds. */
async function hasFunds(exit: Exit, address: string, signal: AbortSignal): Promise<boolean> {
  if (hasEscrow(exit) && (await loadDeposits(exit, address, 1)).length > 0) return true;
  if (!exit.chain) return false;
  const [balances, holds] = await Promise.all([
    loadBalances(exit.name, address),
    loadHolds(exit.name, address, signal),
  ]);
  return balances.some(({ amount, blocked }) => Number(blocked ?? amount) > 0)
    || Boolean(holds?.items.length);
}

/** The subchains that are not open, among those that the node runs and the newest others. */
export async function loadExits(chains: Chain[], address: string, signal: AbortSignal) {
  const running = (id: string) => chains.find((chain) => chain.id === id);
  const exits: (Exit & { hasFunds: boolean })[] = [];
  for (const parent of chains.filter((chain) => chain.parent === '')) {
    const listed = await unlessRefused(client(parent.name).call('subchain.list', {}));
    const registered = itemsOf(listed ?? [])
      .toSorted((a, b) => Number(!!running(a.id)) - Number(!!running(b.id)))
      .slice(-SUBCHAINS_MAX);
    for (const { name, id } of registered) {
      const status = await loadExit(parent, name);
      if (!status || status.phase === 'open') continue;
      const exit = { ...status, parent, chain: running(id) };
      const isHolder = await unlessRefused(hasFunds(exit, address, signal));
      exits.push({ ...exit, hasFunds: isHolder === true });
    }
  }
  return exits;
}

async function askProofs(exit: Exit, address: string, number?: number): Promise<Proof[]> {
  const asked = { id: exit.parent.id, address, height: Number(exit.root_height), number };
  const proofs: Proof[] = [];
  let after: string | undefined;
  do {
    const page = await client(exit.name).call('exit.proofs', { ...asked, after });
    if (page.root !== exit.root) throw new InputError(t('otherExitState', { chain: exit.name }));
    proofs.push(...page.claims);
    after = page.next ?? undefined;
  } while (after);
  return proofs;
}

/** Undefined if the node does not have the state of the exit root. */
async function proofsOfNode(exit: Exit, address: string, deposits: ApiMoveListResult1Item[]) {
  if (Number(exit.root_height) === 0) return [];
  if (!exit.chain) return undefined;
  try {
    const proofs = await askProofs(exit, address);
    for (const { number } of deposits.filter((row) => !isLate(exit, row))) {
      proofs.push(...(await askProofs(exit, address, Number(number))));
    }
    return proofs;
  } catch (error) {
    if (error instanceof RpcError) return undefined;
    throw error;
  }
}

function isProof(value: unknown): value is Proof {
  const fields = (value ?? {}) as Record<string, unknown>;
  const { kind, amount, number, entry, asset } = fields;
  const proofs = [fields.proof, fields.holder_proof ?? '', fields.key_proof ?? ''];
  const matches = (text: unknown, form: RegExp) => typeof text === 'string' && form.test(text);
  const isId = (text: unknown) => matches(text, /^[0-9a-f]{64}$/);
  const isMove = kind === 'deposit' || number !== undefined;
  return (
    matches(kind, /^\w{1,40}$/) &&
    proofs.every((text) => matches(text, /^([0-9a-f]{2})*$/)) &&
    matches(amount, /^\d{1,40}(\.\d{1,40})?$/) &&
    matches(fields.sender ?? '', /^\w{0,90}$/) &&
    (isMove ? matches(String(number), /^\d{1,15}$/) : isId(entry)) &&
    (kind === 'deposit' || isId(asset))
  );
}

async function proofsOfFile(exit: Exit, address: string, file: File): Promise<Proof[]> {
  const text = await readText(file);
  const words = { name: file.name, chain: exit.name };
  const damaged = new InputError(t('notProofFile', words));
  let saved: { root: unknown; accounts: { address: string; claims: unknown }[] };
  let own;
  try {
    saved = JSON.parse(text) as typeof saved;
    own = saved.accounts.find((account) => canonical(account.address) === address);
  } catch {
    throw damaged;
  }
  if (saved.root !== exit.root) {
    throw new InputError(t('outdatedProofs', { ...words, height: exit.root_height }));
  }
  if (!own) throw new InputError(t('noOwnProofs', words));
  if (!Array.isArray(own.claims) || !own.claims.every(isProof)) throw damaged;
  return own.claims;
}

/** A deposit that is younger than the exit root needs no proof. */
function isLate(exit: Exit, { number }: ApiMoveListResult1Item): boolean {
  return Number(number) >= Number(exit.later_from);
}

async function claimOf(exit: Exit, owner: string, found: Proof): Promise<Claim> {
  const node = client(exit.parent.name);
  const { id } = exit;
  const { kind, amount = '' } = found;
  const proof = fromHex(found.proof);
  const key_proof = fromHex(found.key_proof ?? '');
  const claim = (action: Action, isPaid: boolean, asset?: string): Claim => {
    const state = isPaid ? 'paidBefore' : 'unclaimed';
    return { kind, amount, asset, label: labelOf(found), action, state };
  };
  if (found.number === undefined) {
    const key = { owner, entry: found.entry!, asset: found.asset! };
    const { value } = await node.call('moves.payout', { subchain: id, ...key });
    const proofs = { proof, key_proof, holder_proof: fromHex(found.holder_proof ?? '') };
    const payload = { act: 'claim', chain: id, ...key, ...proofs } as const;
    return claim({ kind: 'exit', payload }, value !== null, key.asset);
  }
  const number = Number(found.number);
  const step = { chain: id, height: BigInt(exit.root_height), number: BigInt(number), proof };
  if (kind === 'deposit') {
    const [row] = itemsOf(await node.call('move.list', { id, before: number + 1, count: 1 }));
    const refund = claim({ kind: 'move', payload: { act: 'return', ...step } }, !!row?.returned);
    return row ? { ...refund, amount: row.amount, label: labelOf(row) } : refund;
  }
  const { arrived } = await node.call('move.get', { id, number });
  const asset = found.issued ? voucherOf(id, found.asset!) : found.asset;
  const back = { act: 'return_move', chain: id, number: step.number, proof, key_proof } as const;
  const delivery = claim({ kind: 'move', payload: { act: 'claim', ...step } }, arrived, asset);
  const isSender = found.sender !== undefined && canonical(found.sender) === owner;
  return isSender ? { ...delivery, fallback: { kind: 'exit', payload: back } } : delivery;
}

/** Without a `file`, the proofs come from the node. `hasProofs` is false if it has none. */
export async function loadClaims(exit: Exit, address: string, file?: File) {
  const deposits = await loadDeposits(exit, address, DEPOSIT_PAGES_MAX);
  const proofs = await (file
    ? proofsOfFile(exit, address, file)
    : proofsOfNode(exit, address, deposits));
  const late = deposits
    .filter((row) => isLate(exit, row))
    .map(({ number }): Proof => ({ kind: 'deposit', number, proof: '' }));
  const claims: Claim[] = [];
  for (const proof of [...(proofs ?? []), ...late]) {
    const claim = await claimOf(exit, address, proof);
    // Every withdrawal that ever arrived has a proof too.
    const isOldMove = proof.number !== undefined && claim.state === 'paidBefore';
    if (!isOldMove) claims.push(claim);
  }
  return { claims, hasProofs: proofs !== undefined };
}

/** Sends a free transaction, which pays at most once and only the rightful account. */
export async function settle(exit: Exit, claim: Claim, address: string): Promise<Claim> {
  const signer = await courierFor(exit.parent, address);
  try {
    await client(exit.parent.name).send(signer, claim.action, { fee: '0' });
    return { ...claim, state: 'paidNow' };
  } catch (error) {
    if (!isRefusal(error)) throw error;
    const { code } = error;
    if (code === 'exit_key_unproven' && claim.fallback) {
      return settle(exit, { ...claim, action: claim.fallback, fallback: undefined }, address);
    }
    return { ...claim, state: PAID.includes(code) ? 'paidBefore' : 'notPaid', code };
  }
}
