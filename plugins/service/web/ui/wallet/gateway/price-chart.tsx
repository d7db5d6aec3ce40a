// SPDX-License-Identifier: Apache-2.0
// A market's candles. Rising ones are hollow, so that colour is not the only sign.
import type { ApiCandle } from '@vtchain/client';
import { useState } from 'preact/hooks';
import {
  Button,
  Card,
  client,
  formatNumber,
  Loaded,
  locale,
  Table,
  Time,
} from '../../common/index.js';
import type { Chain } from '../chains.js';
import { useLive } from './data.js';
import { t } from './strings.js';

const CANDLES = 48;
const INTERVALS = { minute: 60, hour: 3600, day: 86_400 };
const LEVELS = [0, 25, 50, 75, 100];
/** Heights are in percent. The volume has the part below this. */
const PRICE_BOTTOM = 80;

function rangeOf(candles: ApiCandle[]): [low: number, high: number] {
  const low = Math.min(...candles.map((candle) => Number(candle.low)));
  const high = Math.max(...candles.map((candle) => Number(candle.high)));
  const margin = (high - low) / 10 || high / 100;
  return [Math.max(low - margin, 0), high + margin];
}

function Plot({ candles }: { candles: ApiCandle[] }) {
  const [low, high] = rangeOf(candles);
  const places = Math.max(candles.length, CANDLES / 3);
  const volume = Math.max(...candles.map((candle) => Number(candle.volume)));
  const y = (price: string) => ((high - Number(price)) / (high - low)) * PRICE_BOTTOM;
  const digits = Math.min(Math.max(Math.ceil(-Math.log10(high - low)) + 2, 0), 20);
  const style = { minimumFractionDigits: digits, maximumFractionDigits: digits };
  const label = (price: number) => price.toLocaleString(locale(), style);
  const shapes = candles.map((candle, age) => {
    const x = places - 0.5 - age;
    const [open, close] = [y(candle.open), y(candle.close)];
    const bar = (Number(candle.volume) / volume) * (97 - PRICE_BOTTOM);
    const box = (top: number, bottom: number) => `M${x - 0.3} ${top}h.6V${bottom}h-.6z`;
    return (
      <g class={close <= open ? 'buy' : 'sell'}>
        <path class="volume" d={box(100 - bar, 100)} />
        <path d={`M${x} ${y(candle.high)}V${y(candle.low)}`} />
        <path d={box(open, close)} />
      </g>
    );
  });
  return (
    <figure class="candles">
      <svg
        viewBox={`0 0 ${places} 100`}
        preserveAspectRatio="none"
        role="img"
        aria-label={t('chartLabel', { count: candles.length, last: candles[0]!.close })}>
        {LEVELS.map((level) => (
          <path class="level" d={`M0 ${(level * PRICE_BOTTOM) / 100}H${places}`} />
        ))}
        {shapes}
      </svg>
      <div class="scale muted small numeric" aria-hidden="true">
        {LEVELS.map((level) => (
          <span>{label(high - ((high - low) * level) / 100)}</span>
        ))}
      </div>
      <figcaption class="row end muted small">
        {t('since')} <Time ms={candles.at(-1)!.start_ms} brief />
      </figcaption>
    </figure>
  );
}

function Figures({ candles }: { candles: ApiCandle[] }) {
  const columns = (['open', 'high', 'low', 'close', 'volume'] as const).map((name) => ({
    title: t(`${name}Column`),
    cell: (candle: ApiCandle) => formatNumber(candle[name]),
    isNumeric: true,
  }));
  const start = { title: t('time'), cell: (c: ApiCandle) => <Time ms={c.start_ms} brief /> };
  return (
    <details>
      <summary class="muted small">{t('asTable')}</summary>
      <Table label={t('chart')} rows={candles} columns={[start, ...columns]} />
    </details>
  );
}

/** `market` is the market's number, or undefined before its first order. */
export function PriceChart({ chain, market }: { chain: Chain; market?: number }) {
  const [seconds, setSeconds] = useState(INTERVALS.minute);
  const candles = useLive(async () => {
    if (market === undefined) return [];
    const params = { market, seconds, count: CANDLES };
    return (await client(chain.name).call('exchange.candles', params)).items;
  }, [chain.name, market, seconds]);
  const buttons = Object.entries(INTERVALS).map(([name, length]) => (
    <Button variant="quiet" aria-pressed={length === seconds} onClick={() => setSeconds(length)}>
      {t(name as keyof typeof INTERVALS)}
    </Button>
  ));
  return (
    <Card title={t('chart')} actions={buttons}>
      <Loaded query={candles}>
        {(list) =>
          list.length === 0 ? (
            <p class="empty">{t('noTrades')}</p>
          ) : (
            <>
              <Plot candles={list} />
              <Figures candles={list} />
            </>
          )
        }
      </Loaded>
    </Card>
  );
}
