// SPDX-License-Identifier: Apache-2.0
// What a withdrawal costs now.
import { parseAmount } from '@vtchain/client';
import { client } from '../../common/index.js';
import { unlessRefused, type Chain } from '../chains.js';
import type { Outside } from './data.js';

/** Amounts are smallest units. */
export interface FeeQuote {
  /** The `fee_max` to ask for. */
  limit: bigint;
  /** The present fee, if the operators have quoted it. */
  fee?: bigint;
  /** How many merges of small coins the fee includes. */
  merges: number;
  /** The most that the balance can withdraw; 0 without a balance. */
  most: bigint;
}

/** If the node gives no quote, the limit is the asset's withdrawal fee. */
export async function quoteFee(
  chain: Chain,
  { asset, terms }: Outside,
  amount?: bigint,
  balance?: bigint,
): Promise<FeeQuote> {
  const units = (text = '0') => parseAmount(text, Number(terms.decimals));
  const params = { asset, units: amount?.toString(), balance_units: balance?.toString() };
  const quote = await unlessRefused(client(chain.name).call('custody.quote', params));
  if (!quote) {
    const limit = units(terms.withdrawal_fee);
    const rest = (balance ?? 0n) - limit;
    return { limit, merges: 0, most: rest < units(terms.amount_min) ? 0n : rest };
  }
  const most = units(quote.amount_max);
  return {
    limit: units(amount === most ? quote.amount_max_fee_limit : quote.fee_limit),
    fee: quote.live ? units(quote.fee) : undefined,
    merges: Number(quote.merges),
    most,
  };
}
