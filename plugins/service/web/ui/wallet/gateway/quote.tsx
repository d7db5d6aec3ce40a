// SPDX-License-Identifier: Apache-2.0
// What a payment in another asset costs now, and the limit that the payer signs.
import {
  formatAmount,
  InputError,
  parseAmount,
  type ApiExchangeQuoteResult,
  type records,
} from '@vtchain/client';
import { useState } from 'preact/hooks';
import {
  Amount,
  Checkbox,
  client,
  ErrorNotice,
  Facts,
  Notice,
  receiptLabel,
  sideLabel,
  UserText,
} from '../../common/index.js';
import type { Chain } from '../chains.js';
import { readAmount } from '../input.js';
import { useLive, type Choice } from './data.js';
import { t } from './strings.js';

const POINTS = 10_000n;
/** As in `vtchain pay`: the margin of the limit, and the cost above the rate that needs consent. */
const SLIPPAGE = 50n;
const SUSPICIOUS = 1000n;

type Quote = ApiExchangeQuoteResult;

function raised(amount: string | undefined, { decimals }: Choice, points: bigint): bigint {
  return (parseAmount(amount ?? '0', decimals) * (POINTS + points)) / POINTS;
}

function isDear({ cost, cost_at_rate }: Quote, spent: Choice): boolean {
  return (
    cost_at_rate !== undefined && raised(cost, spent, 0n) > raised(cost_at_rate, spent, SUSPICIOUS)
  );
}

/** The amount, or undefined while the text is none. */
export function typedUnits(text: string, decimals: number): bigint | undefined {
  try {
    return readAmount(text, decimals);
  } catch (error) {
    if (error instanceof InputError) return undefined;
    throw error;
  }
}

/** A ratio for people to read. Nothing is computed from it. */
function ratioOf(cost: string, amount: string): string {
  const style = { maximumSignificantDigits: 6, useGrouping: false };
  return (Number(cost) / Number(amount)).toLocaleString('en', style);
}

function QuoteFacts(props: { quote: Quote; wanted: Choice; spent: Choice; units: bigint }) {
  const { quote, wanted, spent, units } = props;
  const money = (value: string) => <Amount value={value} symbol={spent.symbol} />;
  const rate = ratioOf(quote.cost!, formatAmount(units, wanted.decimals));
  const [first, second] = quote.legs ?? [];
  const via = first?.side === 'buy' ? 'base' : 'quote';
  const between = first && sideLabel(first, via);
  return (
    <div class="quote">
      <Facts
        items={[
          [t('youPay'), <b>{money(quote.cost!)}</b>],
          [t('atMost'), money(formatAmount(raised(quote.cost, spent, SLIPPAGE), spent.decimals))],
          [
            t('price'),
            <>
              <Amount value="1" symbol={wanted.symbol} /> ≈ {money(rate)}
            </>,
          ],
          quote.cost_at_rate !== undefined && [t('atLiveRate'), money(quote.cost_at_rate)],
          second && [
            t('route'),
            <UserText text={[spent.symbol, between, wanted.symbol].join(' → ')} />,
          ],
        ]}
      />
    </div>
  );
}

/**
 * Follows the cost of `amount` of one asset in another. `view` shows it, and `limit` asks again
 * and gives what to sign, or throws in the page's language. One asset for both needs no quote.
 */
export function useQuote(
  chain: Chain,
  payer: string,
  amount: string,
  wanted?: Choice,
  spent?: Choice,
) {
  const units = wanted && typedUnits(amount, wanted.decimals);
  const converts = wanted && spent && wanted.asset !== spent.asset;
  const key = [chain.name, payer, wanted?.asset, spent?.asset, String(units)];
  const load = (count: bigint) =>
    client(chain.name).call('exchange.quote', {
      asset: wanted!.asset,
      units: String(count),
      pay_with: spent!.asset,
      caller: payer,
    });
  const { data, error } = useLive(async () => (converts && units ? load(units) : null), key);
  // Consent is for one payment, and lapses when any of its terms changes.
  const [consent, setConsent] = useState('');
  const hasConsent = consent === String(key);

  async function limit(count: bigint): Promise<records.PayLimit> {
    if (!converts) return { asset: wanted!.asset, amount: count };
    const quote = await load(count);
    if (quote.code !== 'done') throw new InputError(refusalOf(quote));
    if (isDear(quote, spent) && !hasConsent) throw new InputError(t('dearRefused'));
    return { asset: spent.asset, amount: raised(quote.cost, spent, SLIPPAGE) };
  }

  const view = !(converts && units && data) ? (
    <ErrorNotice error={error} />
  ) : data.code !== 'done' ? (
    <Notice tone="warning" title={t('noQuote')}>
      {refusalOf(data)}
    </Notice>
  ) : (
    <>
      <QuoteFacts quote={data} wanted={wanted} spent={spent} units={units} />
      {isDear(data, spent) && (
        <Notice tone="warning" title={t('dear')}>
          <Checkbox
            label={t('dearAccept')}
            value={hasConsent}
            onValue={(isOn) => setConsent(isOn ? String(key) : '')}
          />
        </Notice>
      )}
    </>
  );
  return { view, limit };
}

function refusalOf({ code }: Quote): string {
  return code === 'no_liquidity' ? t('noLiquidity') : receiptLabel(code);
}
