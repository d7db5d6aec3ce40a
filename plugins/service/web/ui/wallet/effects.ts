// SPDX-License-Identifier: Apache-2.0
// Works out what transactions do to the signer's balances.
import {
  formatAmount, GAS, parseAmount, TOKEN, type DecodedTransaction, type ReceiptCode,
} from '@vtchain/client';
import { assetInfo, client, isNotFound, type AnyAction, type AssetInfo } from '../common/index.js';
import { canonical, isSomebody } from './accounts.js';
import { isParty, loadWords, type Words } from './call-wording.js';
import { loadParameters, unlessRefused, type Chain } from './chains.js';
import { actionsOf, type Draft } from './draft.js';
import { flowsOf, isTrade, orderOutcomeOf, resultOf, type OrderOutcome } from './gateway/flows.js';
import { checkMoves, controlRefusal } from './move-checks.js';
import { loadDoubts, type Doubt } from './recipients.js';
import { signerRefusal } from './signers.js';
import { simulate, type Trial } from './simulate.js';

const BURN_DENOMINATOR = 10_000_000n;

export interface Sum {
  asset: string;
  units: bigint;
}

/** In whole units. */
export interface Change {
  asset: string;
  /** Undefined if the chain has no such asset. */
  info?: AssetInfo;
  before: string;
  after: string;
}

export interface Effects {
  /** The node's trial of the first transaction; later ones depend on it. */
  trial?: Trial;
  /** If all that is signed is one trade: what it spent or traded in the trial. */
  result?: bigint;
  /** If that trade is an order: what became of it in the trial. */
  order?: OrderOutcome;
  sender: string;
  fee: bigint;
  changes: Change[];
  /** The part of a payment that does not arrive. */
  burnOf(sum: Sum): bigint;
  /** What no trial finds, as when a limited key exceeds its budget. */
  refusal?: ReceiptCode;
  willFail: boolean;
  /** Whether the sender has less of the gas asset than the fee alone. */
  lacksFee: boolean;
  /** Whether a contract runs or an order trades, and the trial's postings tell what moves. */
  hasFlows: boolean;
  words: Words;
  doubts: Doubt[];
}

/** The most that an action takes from its sender, apart from the fee. */
export function outflowOf(action: AnyAction): Sum | undefined {
  switch (action.kind) {
    case 'transfer':
    case 'invoke':
    case 'asset_burn':
    case 'asset_redeem':
    case 'custody_cover':
      return { asset: action.payload.asset, units: action.payload.amount };
    case 'move':
      return !('to' in action.payload)
        ? undefined
        : { asset: action.payload.asset, units: action.payload.amount };
    case 'contract':
      return 'value' in action.payload ? { asset: TOKEN, units: action.payload.value } : undefined;
    case 'stake':
      return { asset: TOKEN, units: action.payload.amount };
    case 'file_store':
      return { asset: GAS, units: action.payload.deposit };
    case 'file_rent':
      return { asset: GAS, units: action.payload.amount };
    default:
      return undefined;
  }
}

export function sponsorOf({ action }: DecodedTransaction): string | undefined {
  const isSponsored = action.kind === 'compound' && isSomebody(action.payload.sponsor);
  return isSponsored ? action.payload.sponsor : undefined;
}

async function loadBurn(chain: Chain): Promise<Effects['burnOf']> {
  const parameters = await loadParameters(chain.name);
  const rate = BigInt(parameters['economy.burn_rate']!);
  const decimals = Number(parameters['economy.token_decimals']);
  const max = parseAmount(parameters['economy.burn_max']!, decimals);
  return ({ asset, units }) => {
    const burn = asset === TOKEN ? (units * rate) / BURN_DENOMINATOR : 0n;
    return burn < max ? burn : max;
  };
}

async function loadChange(chain: Chain, address: string, { asset, units }: Sum): Promise<Change> {
  try {
    const [info, { amount }] = await Promise.all([
      assetInfo(chain.name, asset),
      client(chain.name).call('balance.get', { address, asset }),
    ]);
    const after = formatAmount(parseAmount(amount, info.decimals) - units, info.decimals);
    return { asset, info, before: amount, after };
  } catch (error) {
    if (isNotFound(error)) return { asset, before: '0', after: String(-units) };
    throw error;
  }
}

/** All drafts have one sender. Throws if one is a transfer between chains that cannot arrive. */
export async function loadEffects(chain: Chain, drafts: readonly Draft[]): Promise<Effects> {
  const all = drafts.map(({ decoded }) => decoded);
  const { sender } = all[0]!;
  const actions = all.flatMap((tx) => actionsOf(chain, tx));
  await checkMoves(chain, actions);
  const [burnOf, trial] = await Promise.all([loadBurn(chain), simulate(chain, all[0]!)]);
  // A limited key's budget is charged with all that leaves, whatever comes back.
  const [spent, outflows] = [new Map<string, bigint>(), new Map<string, bigint>()];
  const spend = (asset: string, units: bigint, leaving = units) => {
    spent.set(asset, (spent.get(asset) ?? 0n) + units);
    if (leaving > 0n) outflows.set(asset, (outflows.get(asset) ?? 0n) + leaving);
  };
  const [first, ...others] = actions;
  const result = first && isTrade(first) && others.length === 0 ? resultOf(trial) : undefined;
  const isOrder = result !== undefined && first?.kind === 'order';
  const order = isOrder ? orderOutcomeOf(trial?.run) : undefined;
  for (const tx of all) {
    for (const action of actionsOf(chain, tx)) {
      const sum = outflowOf(action);
      const isToSelf =
        action.kind === 'transfer' && canonical(action.payload.to) === canonical(sender);
      if (sum) spend(sum.asset, isToSelf ? burnOf(sum) : sum.units, sum.units);
      for (const { asset, units } of await flowsOf(chain, sender, action, result)) {
        spend(asset, units);
      }
    }
  }
  const isCall = actionsOf(chain, all[0]!).some(({ kind }) => kind === 'invoke');
  const hasFlows = trial?.code === 'done' && trial.postings !== undefined
    && (isCall || (isOrder && result > 0n));
  // Only the postings know what a contract pays back, and at which prices an order trades.
  if (hasFlows && all.length === 1 && !trial.postings_omitted) {
    spent.clear();
    for (const { from, to, asset, units } of trial.postings!) {
      if (isParty(from, sender)) spend(asset, BigInt(units), 0n);
      if (isParty(to, sender)) spend(asset, -BigInt(units), 0n);
    }
  }
  const ownFee = all.reduce((sum, tx) => sum + (sponsorOf(tx) ? 0n : tx.fee), 0n);
  spend(GAS, ownFee);
  // A node that does not say who may sign must not stop a payment.
  const refusal = await unlessRefused(
    signerRefusal(chain, all[0]!, { actions, fee: ownFee, outflows }))
    ?? await unlessRefused(controlRefusal(chain, sender, actions));
  const changes = await Promise.all(
    [...spent]
      .filter(([, units]) => units !== 0n)
      .map(([asset, units]) => loadChange(chain, sender, { asset, units })),
  );
  // A successful trial knows of funds that an earlier action brings in, but not of the fee.
  const isShort = changes.some(
    ({ asset, after }) => after.startsWith('-') && (asset === GAS || !trial || all.length > 1),
  );
  const lacksFee = changes.some(({ asset, info, before, after }) =>
    asset === GAS && after.startsWith('-') && parseAmount(before, info?.decimals ?? 0) < ownFee);
  const failsTrial = trial !== undefined && trial.code !== 'done';
  const willFail = isShort || failsTrial || refusal !== undefined;
  const fee = all.reduce((sum, tx) => sum + tx.fee, 0n);
  const [words, doubts] = await Promise.all(
    [loadWords(chain, sender, actions, trial), loadDoubts(chain, sender, actions)]);
  return {
    trial, result, order, sender, fee, changes, burnOf, refusal, willFail,
    lacksFee, hasFlows, words, doubts,
  };
}
