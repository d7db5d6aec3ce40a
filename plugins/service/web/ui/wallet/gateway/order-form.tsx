// SPDX-License-Identifier: Apache-2.0
import {
  formatAmount,
  InputError,
  parseAmount,
  type ApiExchangeTickerResult,
  type ApiMarket,
  type records,
} from '@vtchain/client';
import { Amount, Field } from '../../common/index.js';
import { readAmount } from '../input.js';
import { TaskForm, useFields } from '../parts.js';
import type { Choice } from './data.js';
import { PRICE_DECIMALS, totalOf } from './flows.js';
import { AmountField, availableOf, type Ask } from './parts.js';
import { typedUnits } from './quote.js';
import { t } from './strings.js';

const PRICE_DIGITS = 8;

export interface Pair {
  base: Choice;
  quote: Choice;
}

/** Rounds down to the digits that a price may have. */
function toDigits(price: bigint): bigint {
  const tick = 10n ** BigInt(Math.max(String(price).length - PRICE_DIGITS, 0));
  return price - (price % tick);
}

function readPrice(text: string): bigint {
  const price = readAmount(text, PRICE_DECIMALS);
  if (toDigits(price) !== price) throw new InputError(t('badPrice'));
  return price;
}

function checkTerms({ price, quantity }: records.TxOrder, market: ApiMarket): void {
  const { tick = '0', minimum = '0', base_decimals: decimals } = market;
  const step = parseAmount(tick, PRICE_DECIMALS);
  if (step > 0n && price % step !== 0n) throw new InputError(t('offTick', { tick }));
  if (quantity < parseAmount(minimum, Number(decimals))) {
    throw new InputError(t('orderTooSmall', { minimum }));
  }
}

/** As in the CLI, a market order accepts 1 % beyond the best offer. */
function worstPrice(buys: boolean, best?: string | null): bigint {
  if (!best) throw new InputError(t(buys ? 'noAsks' : 'noBids'));
  return toDigits((parseAmount(best, PRICE_DECIMALS) * (buys ? 101n : 99n)) / 100n);
}

export function OrderForm(props: Pair & { ask: Ask; ticker?: ApiExchangeTickerResult }) {
  const { base, quote, ask, ticker } = props;
  const [values, bind] = useFields({ side: 'buy', type: 'limit', quantity: '', price: '' });
  const [buys, isLimit] = [values.side === 'buy', values.type === 'limit'];
  const best = buys ? ticker?.ask : ticker?.bid;
  const review = () => {
    const payload = {
      id: BigInt(Date.now()),
      type: isLimit ? 'limit' : 'market',
      side: buys ? 'buy' : 'sell',
      base: base.asset,
      quote: quote.asset,
      quantity: readAmount(values.quantity, base.decimals),
      price: isLimit ? readPrice(values.price) : worstPrice(buys, best),
      spread: 0,
      expires_ms: 0n,
    } as const;
    if (isLimit && ticker) checkTerms(payload, ticker.market);
    ask({ kind: 'order', payload }, () => bind('quantity').onValue(''));
  };
  const quantity = typedUnits(values.quantity, base.decimals) ?? 0n;
  const price = typedUnits(isLimit ? values.price : (best ?? ''), PRICE_DECIMALS) ?? 0n;
  const total = formatAmount(totalOf(quantity, price, base, quote), quote.decimals);
  return (
    <TaskForm submit={t('review')} onSubmit={review}>
      <div class="grid triple">
        <Field
          label={t('side')}
          {...bind('side')}
          options={(['buy', 'sell'] as const).map((side) => [side, t(side)])}
        />
        <Field
          label={t('orderType')}
          {...bind('type')}
          options={(['limit', 'market'] as const).map((type) => [type, t(`${type}Type`)])}
        />
      </div>
      <AmountField
        label={t('quantityIn', { symbol: base.symbol })}
        help={availableOf(buys ? quote : base)}
        {...bind('quantity')}
      />
      {isLimit ? (
        <AmountField label={t('priceIn', { symbol: quote.symbol })} {...bind('price')} />
      ) : (
        <p class="muted small">{t('marketHelp')}</p>
      )}
      <p class="row between">
        <span class="muted">{t('total')}</span>
        <Amount value={total} symbol={quote.symbol} />
      </p>
    </TaskForm>
  );
}
