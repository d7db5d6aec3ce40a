// SPDX-License-Identifier: Apache-2.0
// What trades, payments and withdrawals take from their sender.
import type { records } from '@vtchain/client';
import { assetInfo, type AnyAction, type AssetInfo } from '../../common/index.js';
import { canonical } from '../accounts.js';
import type { Chain } from '../chains.js';
import type { Sum } from '../effects.js';
import type { Trial } from '../simulate.js';
import { loadStray } from './data.js';

export const PRICE_DECIMALS = 18;

/** Whether an action meets the order books. Its result and events are in smallest units. */
export function isTrade({ kind }: AnyAction): boolean {
  return kind === 'order' || kind === 'pay' || kind === 'invoice_pay';
}

/** What a payment spent, or what an order traded at once, in a trial of that action alone. */
export function resultOf(trial?: Trial): bigint | undefined {
  const result = trial?.code === 'done' ? trial.run?.result : undefined;
  return typeof result === 'string' && /^\d+$/.test(result) ? BigInt(result) : undefined;
}

type CutReason = 'unfilled' | 'too_many_orders' | 'rounding' | 'below_minimum' | 'self_trade';

/** Quantities are smallest units, as text so that they can be stored. */
export interface OrderOutcome {
  traded: string;
  cancelled: string;
  reason?: CutReason;
  /** How many of the sender's resting orders it met and cancelled. */
  ownCancelled: number;
}

/** Reads the run of a successful transaction whose only action is an order. */
export function orderOutcomeOf(run: Trial['run']): OrderOutcome | undefined {
  if (typeof run?.result !== 'string') return undefined;
  const fieldsOf = (name: string) =>
    (run.events ?? [])
      .filter((event) => event.name === name)
      .map(({ fields }) => fields as { cancelled: string; reason: CutReason });
  const [cut] = fieldsOf('OrderCut');
  const own = fieldsOf('OrderRemoved').filter(({ reason }) => reason === 'self_trade');
  return {
    traded: run.result,
    cancelled: cut?.cancelled ?? '0',
    reason: cut?.reason,
    ownCancelled: own.length,
  };
}

/** The smallest units of the quote asset that a quantity costs, rounded up. */
export function totalOf(quantity: bigint, price: bigint, base: AssetInfo, quote: AssetInfo) {
  const divisor = 10n ** BigInt(PRICE_DECIMALS + base.decimals - quote.decimals);
  return (quantity * price + divisor - 1n) / divisor;
}

/** A return takes from the balance what the stray deposit does not pay itself. */
async function returnFlows(chain: Chain, claim: records.TxStrayClaim): Promise<Sum[]> {
  const stray = await loadStray(chain, claim);
  if (!stray?.paying) return [];
  const units = claim.fee_max + (stray.listed ? claim.units - stray.units : 0n);
  return [{ asset: stray.paying.asset, units }];
}

/**
 * What comes back to the sender is negative. Without `result`, a payment counts with its limit.
 * An order counts with all that it may spend, and with what it gets only if it buys.
 */
export async function flowsOf(
  chain: Chain,
  sender: string,
  action: AnyAction,
  result?: bigint,
): Promise<Sum[]> {
  switch (action.kind) {
    case 'pay':
    case 'invoice_pay': {
      const { to, asset, amount, limit } = action.payload;
      const spent = { asset: limit.asset, units: result ?? limit.amount };
      return canonical(to) === canonical(sender) ? [spent, { asset, units: -amount }] : [spent];
    }
    case 'order': {
      const { side, base, quote, quantity, price } = action.payload;
      if (side === 'sell') return [{ asset: base, units: quantity }];
      const [of, at] = await Promise.all([base, quote].map((id) => assetInfo(chain.name, id)));
      return [
        { asset: quote, units: totalOf(quantity, price, of!, at!) },
        { asset: base, units: -(result ?? 0n) },
      ];
    }
    case 'withdraw': {
      const { asset, amount, fee_max } = action.payload;
      return [{ asset, units: amount + fee_max }];
    }
    case 'payout_boost':
      return [{ asset: action.payload.asset, units: action.payload.amount }];
    case 'stray_claim':
      return action.payload.destination.length > 0 ? returnFlows(chain, action.payload) : [];
    default:
      return [];
  }
}
