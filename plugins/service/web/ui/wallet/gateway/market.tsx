// SPDX-License-Identifier: Apache-2.0
// One market: its prices, its order book and its trades, beside the form for an order.
import { GAS, TOKEN, type ApiMarket, type ApiPriceLevel, type ApiTrade } from '@vtchain/client';
import {
  Card,
  client,
  Field,
  formatNumber,
  isNotFound,
  Loaded,
  Table,
  Time,
} from '../../common/index.js';
import type { Chain } from '../chains.js';
import { WatchOnly } from '../parts.js';
import { useChoices, useLive, type Choice } from './data.js';
import { OrderForm, type Pair } from './order-form.js';
import { useParameter, type PageProps } from './parts.js';
import { PriceChart } from './price-chart.js';
import { t } from './strings.js';

const ROWS = 12;

/** The markets that exist, and that of the native assets, which a first order would create. */
function pairsOf(choices: Choice[], markets: ApiMarket[]): Map<string, Pair> {
  const byId = new Map(choices.map((choice) => [choice.asset, choice]));
  return new Map(
    [...markets, { base: TOKEN, quote: GAS }].map(({ base, quote }) => [
      `${base}-${quote}`,
      { base: byId.get(base)!, quote: byId.get(quote)! },
    ]),
  );
}

async function loadMarket(chain: Chain, { base, quote }: Pair) {
  const node = client(chain.name);
  const params = { base: base.asset, quote: quote.asset };
  const none = { ticker: undefined, bids: [], asks: [], trades: [] };
  try {
    const [ticker, { bids, asks }, { trades }] = await Promise.all([
      node.call('exchange.ticker', params),
      node.call('exchange.depth', { ...params, count: ROWS }),
      node.call('exchange.trades', { ...params, count: ROWS }),
    ]);
    // The node answers with the opposite market if only that exists.
    return ticker.market.base === base.asset ? { ticker, bids, asks, trades } : none;
  } catch (error) {
    if (isNotFound(error)) return none;
    throw error;
  }
}

function Ticker({ ticker }: Pick<Awaited<ReturnType<typeof loadMarket>>, 'ticker'>) {
  const figures = {
    last: ticker?.market.last_price,
    liveRate: ticker?.rate,
    dayHigh: ticker?.day?.high,
    dayLow: ticker?.day?.low,
    dayVolume: ticker?.day?.volume,
    tick: ticker?.market.tick,
    smallestOrder: ticker?.market.minimum,
  };
  return (
    <dl class="figures">
      {Object.entries(figures).map(([name, value]) => (
        <div>
          <dt class="muted small">{t(name as keyof typeof figures)}</dt>
          <dd class="amount">{Number(value) > 0 ? formatNumber(value!) : '–'}</dd>
        </div>
      ))}
    </dl>
  );
}

/** The bars have one scale for `all` levels of both sides. */
function Ladder(props: { side: 'buy' | 'sell'; levels: ApiPriceLevel[]; all: ApiPriceLevel[] }) {
  const { side, levels, all } = props;
  const most = Math.max(...all.map(({ quantity }) => Number(quantity)));
  const bar = ({ quantity }: ApiPriceLevel) => (
    <div class={`depth ${side}`} style={{ '--share': `${(100 * Number(quantity)) / most}%` }}>
      {formatNumber(quantity)}
    </div>
  );
  const name = t(side === 'buy' ? 'bids' : 'asks');
  return (
    <Table
      label={name}
      rows={levels}
      empty={t(side === 'buy' ? 'noBids' : 'noAsks')}
      columns={[
        { title: name, cell: ({ price }) => <span class={side}>{formatNumber(price)}</span> },
        { title: t('quantity'), cell: bar, isNumeric: true },
      ]}
    />
  );
}

function Trades({ trades }: { trades: ApiTrade[] }) {
  return (
    <Table
      label={t('trades')}
      rows={trades}
      empty={t('noTrades')}
      columns={[
        { title: t('time'), cell: ({ time_ms }) => <Time ms={time_ms} brief /> },
        { title: t('side'), cell: ({ side }) => <span class={side}>{t(side)}</span> },
        { title: t('price'), cell: ({ price }) => formatNumber(price), isNumeric: true },
        { title: t('quantity'), cell: ({ quantity }) => formatNumber(quantity), isNumeric: true },
      ]}
    />
  );
}

function Market({ pairs, ...page }: PageProps & { pairs: Map<string, Pair> }) {
  const { chain, ask } = page;
  const chosen = useParameter('market');
  const id = pairs.has(chosen.value) ? chosen.value : [...pairs.keys()][0]!;
  const pair = pairs.get(id)!;
  const market = useLive(() => loadMarket(chain, pair), [chain.name, id]);
  const options = [...pairs].map(
    ([key, { base, quote }]) => [key, `${base.label} / ${quote.label}`] as const,
  );
  const units = t('marketUnits', { base: pair.base.symbol, quote: pair.quote.symbol });
  return (
    <>
      <section class="card ticker">
        <Field label={t('market')} {...chosen} value={id} options={options} />
        <Ticker ticker={market.data?.ticker} />
      </section>
      <Loaded query={market}>
        {({ ticker, bids, asks, trades }) => (
          <div class="trading">
            <PriceChart chain={chain} market={ticker && Number(ticker.market.number)} />
            <Card title={t('placeOrder')}>
              {ask ? <OrderForm key={id} ask={ask} {...pair} ticker={ticker} /> : <WatchOnly />}
            </Card>
            <Card title={t('book')} actions={<span class="muted small">{units}</span>}>
              <div class="compact book">
                <Ladder side="buy" levels={bids} all={[...bids, ...asks]} />
                <Ladder side="sell" levels={asks} all={[...bids, ...asks]} />
              </div>
            </Card>
            <Card title={t('trades')}>
              <div class="compact">
                <Trades trades={trades} />
              </div>
            </Card>
          </div>
        )}
      </Loaded>
    </>
  );
}

export function MarketPage(props: PageProps) {
  return (
    <Loaded query={useChoices(props.chain, props.account.address)}>
      {({ choices, markets }) => <Market {...props} pairs={pairsOf(choices, markets)} />}
    </Loaded>
  );
}
