// SPDX-License-Identifier: Apache-2.0
// Builds the bytes that are signed, and reads them back for the review.
import {
  decodeTransaction,
  fromHex,
  InputError,
  keyedRequest,
  randomRequest,
  senderFor,
  type DecodedTransaction,
  type Envelope,
  type RequestEnvelope,
  type RequestId,
  type SignedTransaction,
} from '@vtchain/client';
import { proposalExpiry } from '@vtchain/client/envelopes';
import { randomKey } from '@vtchain/client/requests';
import { isMetered, saltedGas } from '@vtchain/client/salt';
import { encodeUnsigned, withSignature } from '@vtchain/client/transaction';
import { client, decodeAction, type AnyAction } from '../common/index.js';
import type { LinkTransaction } from '../common/wallet-link.js';
import { keysOf, signerOf, signsAlone } from './accounts.js';
import { prefixOf, unlessRefused, type Chain } from './chains.js';
import { isTrade } from './gateway/flows.js';
import { acceptsPasskeys, signWithPasskey } from './passkey.js';
import { simulate } from './simulate.js';
import { t } from './strings.js';
import type { Account, SoleAccount } from './vault.js';

/** As in the CLI: enough for eight more orders in each of two books that move meanwhile. */
const SPARE_TRADE_GAS = 8 * 2 * 60_000;
/** A request id expires after this time. A chain allows ten minutes. */
export const LIFETIME_MS = 9 * 60_000;
/** A list with nonces expires after so many blocks. */
const VALID_BLOCKS = 10_000;

export type Spender = Exclude<Account, { kind: 'watch' }>;

/** A transaction without its signature. `decoded` is read from `bytes` and from nothing else. */
export interface Draft {
  bytes: Uint8Array;
  decoded: DecodedTransaction;
  /** No block up to this height has it. It is known if the wallet has built the draft. */
  height?: number;
}

export function draftOf(bytes: Uint8Array, chain: Chain): Draft {
  const raw = withSignature(bytes, new Uint8Array());
  return { bytes, decoded: decodeTransaction(raw, prefixOf(chain)) };
}

/** `tx.fee` does not know the transactions for which a chain waives the fee. */
function isFree(action: AnyAction): boolean {
  return (
    action.kind === 'switch' ||
    action.kind === 'proposal_vote' ||
    (action.kind === 'exit' && ['claim', 'return_move'].includes(action.payload.act)) ||
    (action.kind === 'move' && ['claim', 'return'].includes(action.payload.act))
  );
}

/** What an account has moved to itself on a main chain, it may send on once without a fee. */
async function isFreeSend(chain: Chain, { action, sender }: DecodedTransaction): Promise<boolean> {
  if (chain.parent !== '' || action.kind !== 'move' || !('to' in action.payload)) return false;
  const asked = { account: sender, asset: action.payload.asset };
  const sends = await unlessRefused(client(chain.name).call('moves.free_sends', asked));
  return Number(sends?.value?.count ?? 0) > 0;
}

/** Several signers need more than the ten minutes of a random id, so theirs is given as a key. */
async function newRequestId(chain: Chain, account: Spender): Promise<RequestId> {
  const node = client(chain.name);
  const nowMs = await node.time();
  return signsAlone(account)
    ? randomRequest(nowMs + LIFETIME_MS)
    : keyedRequest(randomKey(), nowMs + (await proposalExpiry(node)));
}

/**
 * Gives each transaction its gas limit and the chain's minimum fee. A single one gets a random
 * request id. A list must run in order, so it gets nonces, and expires by height.
 */
export async function prepare(
  chain: Chain,
  account: Spender,
  list: readonly LinkTransaction[],
): Promise<Draft[]> {
  const node = client(chain.name);
  const state = await node.call('account.get', { address: account.address, count: 1 });
  if (state.next_nonce === null) throw new InputError(t('catchingUp'));
  if (account.kind === 'passkey' && !(await acceptsPasskeys(chain))) {
    throw new InputError(t('passkeyChain', { chain: chain.name }));
  }
  const sender = senderFor(account.address, keysOf(account));
  const requestId = list.length === 1 && (await newRequestId(chain, account));
  const height = Number(state.height);
  const drafts: Draft[] = [];
  for (const { kind, payload, gasLimit } of list) {
    const nonce = BigInt(state.next_nonce) + BigInt(drafts.length);
    const build = (envelope: Envelope | RequestEnvelope) =>
      draftOf(encodeUnsigned(sender, kind, fromHex(payload), envelope), chain);
    const { decoded } = build({ chainId: chain.id, nonce, validUntil: 0n, gasLimit: 0n, fee: 0n });
    const needed = gasLimit ?? (await estimateGas(chain, decoded));
    const gas = requestId ? needed : saltedGas(decoded.action, Number(needed), true);
    const priced = { kind, payload, gas: gas || undefined, signatures: sender.signatures };
    // An earlier transaction of the list may use up the free send.
    const isWaived =
      isFree(decoded.action) || (drafts.length === 0 && (await isFreeSend(chain, decoded)));
    const fee = isWaived ? 0 : (await node.call('tx.fee', priced)).units;
    const common = { chainId: chain.id, gasLimit: BigInt(gas), fee: BigInt(fee) };
    const envelope = requestId
      ? { ...common, requestId }
      : { ...common, nonce, validUntil: BigInt(height + VALID_BLOCKS) };
    drafts.push({ ...build(envelope), height });
  }
  return drafts;
}

async function estimateGas(chain: Chain, decoded: DecodedTransaction): Promise<number> {
  if (!isMetered(decoded)) return 0;
  const trial = await simulate(chain, decoded);
  if (!trial) throw new InputError(t('needsGasLimit'));
  const estimate = Number(trial.gas_estimate);
  if (!actionsOf(chain, decoded).some(isTrade)) return estimate;
  // The node's estimate fits into a block, and the spare gas must too.
  const { parameters } = await client(chain.name).call('chain.params', {});
  const blockGas = parameters.find(({ name }) => name === 'contracts.block_gas')?.value;
  return Math.min(estimate + SPARE_TRADE_GAS, Number(blockGas ?? Infinity));
}

/** The actions of a compound transaction, or the one action of any other. */
export function actionsOf(chain: Chain, { action }: DecodedTransaction): AnyAction[] {
  return action.kind !== 'compound'
    ? [action]
    : action.payload.actions.map(({ kind, payload }) =>
        decodeAction(kind, payload, prefixOf(chain)),
      );
}

export async function signHash(account: SoleAccount, hash: Uint8Array): Promise<Uint8Array> {
  return account.kind === 'passkey' ? signWithPasskey(account, hash) : signerOf(account).sign(hash);
}

export async function sign(draft: Draft, account: SoleAccount): Promise<SignedTransaction> {
  const { id } = draft.decoded;
  return { id, raw: withSignature(draft.bytes, await signHash(account, fromHex(id))) };
}
