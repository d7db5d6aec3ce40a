// SPDX-License-Identifier: Apache-2.0
import { GAS, TOKEN } from '@vtchain/client';
import { useEffect, useState } from 'preact/hooks';
import {
  Button, client, formatDuration, Heading, href, session, Tabs, useAsset, useRoute, useStore,
} from '../common/index.js';
import { Chart, type Point } from './chart.js';
import { csv, utcCell } from '../common/csv.js';
import { saveFile } from '../common/save.js';
import { useIndex, type IndexItems } from './data.js';
import { isPaused } from './live.js';
import { Indexed, type ChainProps } from './parts.js';
import { t } from './strings.js';

const MINUTE_MS = 60_000;
const SPANS = [5, 60, 24 * 60, 30 * 24 * 60].map((minutes) => minutes * MINUTE_MS);
const INTERVALS = 60;
const LATENCY_POINTS = 300;

type Totals = IndexItems['series'];

/** The value of each interval between two totals, at its end. */
function rates(series: Totals[], rate: (now: Totals, before: Totals) => number): Point[] {
  return series.slice(1).map((now, i): Point => [now.time_ms, rate(now, series[i]!)])
    .filter(([, value]) => Number.isFinite(value));
}

function seriesCsv(series: Totals[]): string {
  const names = ['height', 'transactions', 'burned', 'emitted'] as const;
  return csv([['time_utc', ...names], ...series.map((row) =>
    [utcCell(row.time_ms), ...names.map((name) => String(row[name]))])]);
}

export function Charts({ chain }: ChainProps) {
  const wanted = Number(useRoute().query.get('span')) * MINUTE_MS;
  const span = SPANS.includes(wanted) ? wanted : SPANS[1]!;
  const query = useIndex(chain, 'series', { span_ms: span, count: INTERVALS });
  const [token, gas] = [useAsset(chain, TOKEN)?.symbol ?? '', useAsset(chain, GAS)?.symbol ?? ''];
  const latency = <Latency chain={chain} />;
  const save = () =>
    saveFile(`${chain}-totals.csv`, seriesCsv(query.data?.items ?? []), 'text/csv');
  return (
    <>
      <Heading title={t('charts')}>
        {query.data && <Button icon="download" onClick={save}>{t('exportCsv')}</Button>}
      </Heading>
      <Tabs label={t('period')} items={SPANS.map((ms) => ({
        href: href([chain, 'charts'], { span: ms / MINUTE_MS }),
        label: formatDuration(ms),
        isCurrent: ms === span,
      }))} />
      <Indexed query={query}>{({ items }) => (
        <>
          <Chart title={t('throughput')} help={t('throughputHelp')} unit={t('perSecond')}
            points={rates(items, (b, a) =>
              (1000 * (b.transactions - a.transactions)) / (b.time_ms - a.time_ms))} />
          <div class="grid">
            <Chart title={t('interval')} help={t('intervalHelp')} unit={t('milliseconds')}
              points={rates(items, (b, a) => (b.time_ms - a.time_ms) / (b.height - a.height))} />
            {latency}
            <Chart title={t('burned')} help={t('burnedHelp')} unit={token}
              points={items.map((row) => [row.time_ms, row.burned])} />
            <Chart title={t('emitted')} help={t('emittedHelp')} unit={gas}
              points={items.map((row) => [row.time_ms, row.emitted])} />
          </div>
        </>
      )}</Indexed>
      {query.error && latency}
    </>
  );
}

/** No block records when it became final, so the page measures that while it is open. */
function Latency({ chain }: ChainProps) {
  const [points, setPoints] = useState<Point[]>([]);
  const [generation, paused] = [useStore(session), useStore(isPaused)];
  useEffect(() => {
    if (paused) return;
    const controller = new AbortController();
    const measure = async () => {
      let second = 0;
      for await (const { data } of client(chain).events(['final'], controller)) {
        const now = Date.now();
        if (Math.floor(now / 1000) === second) continue;
        second = Math.floor(now / 1000);
        setPoints((old) => [...old.slice(-LATENCY_POINTS), [now, Math.max(0, now - data.time_ms)]]);
      }
    };
    // Without the right to subscribe, the chart stays empty.
    measure().catch(() => {});
    return () => controller.abort();
  }, [chain, generation, paused]);
  return (
    <Chart title={t('latency')} help={t('latencyHelp')} unit={t('milliseconds')} points={points} />
  );
}
