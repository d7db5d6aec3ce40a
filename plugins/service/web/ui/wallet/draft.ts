// SPDX-License-Identifier: Apache-2.0
// Builds the bytes that are signed, and reads them back for the review.
import {
  decodeTransaction,
  fromHex,
  InputError,
  schemeCodes,
  toHex,
  type DecodedTransaction,
  type Envelope,
  type SignedTransaction,
} from '@vtchain/client';
import { concat, sized } from '@vtchain/client/bytes';
import { isMetered, salted } from '@vtchain/client/salt';
import { encodeUnsigned } from '@vtchain/client/transaction';
import { client, decodeAction, type AnyAction } from '../common/index.js';
import type { LinkTransaction } from '../common/wallet-link.js';
import { signerOf } from './accounts.js';
import { prefixOf, type Chain } from './chains.js';
import { isTrade } from './gateway/flows.js';
import { senderOf } from './multisig.js';
import { simulate } from './simulate.js';
import { t } from './strings.js';
import type { Account, KeyAccount } from './vault.js';

/** As in the CLI: enough for eight more orders in each of two books that move meanwhile. */
const SPARE_TRADE_GAS = 8 * 2 * 60_000;
/** A payment that the wallet sends itself expires after so many blocks. */
export const VALID_BLOCKS = 10_000;

export type Spender = Exclude<Account, { kind: 'watch' }>;

/** A transaction without its signature. `decoded` is read from `bytes` and from nothing else. */
export interface Draft {
  bytes: Uint8Array;
  decoded: DecodedTransaction;
  /** A height at which its nonce was still unused, if the wallet has built it. */
  height?: number;
}

export function withSignature({ bytes }: Pick<Draft, 'bytes'>, signature: Uint8Array): string {
  return toHex(concat(bytes, sized(signature)));
}

export function draftOf(bytes: Uint8Array, chain?: Chain): Draft {
  const raw = withSignature({ bytes }, new Uint8Array());
  const decoded = decodeTransaction(raw, chain && prefixOf(chain));
  // The wallet learns the outcome of a transaction from its nonce.
  if (decoded.requestId) throw new InputError(t('hasRequestId'));
  return { bytes, decoded };
}

/** `tx.fee` does not know the transactions for which a chain waives the fee. */
function isFree(action: AnyAction, rules: number): boolean {
  return (
    (action.kind === 'switch' && rules >= 2) ||
    (action.kind === 'move' && ['claim', 'return'].includes(action.payload.act))
  );
}

/**
 * Gives each transaction the next nonce, a salt, its gas limit and the chain's minimum fee. With
 * `validFor` it expires after so many blocks, unless it uses gas: its salt then needs that field.
 */
export async function prepare(
  chain: Chain,
  account: Spender,
  list: readonly LinkTransaction[],
  validFor?: number,
): Promise<Draft[]> {
  const node = client(chain.name);
  const [status, state] = await Promise.all([
    node.call('chain.status', {}),
    node.call('account.get', { address: account.address, count: 1 }),
  ]);
  if (state.next_nonce === null) throw new InputError(t('catchingUp'));
  const sender =
    account.kind === 'multisig'
      ? senderOf(account.policy)
      : {
          scheme: schemeCodes[account.scheme],
          publicKey: fromHex(account.publicKey),
          signatures: 1,
        };
  const height = Number(state.height);
  const drafts: Draft[] = [];
  for (const { kind, payload, gasLimit } of list) {
    const nonce = BigInt(state.next_nonce) + BigInt(drafts.length);
    const blank = { chainId: chain.id, nonce, validUntil: 0n, gasLimit: 0n, fee: 0n };
    const build = (envelope: Envelope) =>
      draftOf(encodeUnsigned(sender, kind, fromHex(payload), envelope), chain);
    const { decoded } = build(blank);
    const gas = gasLimit ?? (await estimateGas(chain, decoded));
    const priced = { kind, payload, gas: gas || undefined, signatures: sender.signatures };
    const isWaived = isFree(decoded.action, Number(status.rules));
    const envelope = {
      ...blank,
      validUntil: validFor && !isMetered(decoded) ? BigInt(height + validFor) : 0n,
      gasLimit: BigInt(gas),
      fee: isWaived ? 0n : BigInt((await node.call('tx.fee', priced)).units),
    };
    drafts.push({ ...build(salted(envelope, decoded.action)), height });
  }
  return drafts;
}

async function estimateGas(chain: Chain, decoded: DecodedTransaction): Promise<number> {
  if (!isMetered(decoded)) return 0;
  const trial = await simulate(chain, decoded);
  if (!trial) throw new InputError(t('needsGasLimit'));
  const isTrading = actionsOf(chain, decoded).some(isTrade);
  return Number(trial.gas_estimate) + (isTrading ? SPARE_TRADE_GAS : 0);
}

/** The actions of a compound transaction, or the one action of any other. */
export function actionsOf(chain: Chain, { action }: DecodedTransaction): AnyAction[] {
  return action.kind !== 'compound'
    ? [action]
    : action.payload.actions.map(({ kind, payload }) =>
        decodeAction(kind, payload, prefixOf(chain)),
      );
}

export async function sign(draft: Draft, account: KeyAccount): Promise<SignedTransaction> {
  const { id } = draft.decoded;
  return { id, raw: withSignature(draft, await signerOf(account).sign(fromHex(id))) };
}
