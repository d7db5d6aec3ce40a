// SPDX-License-Identifier: Apache-2.0
import { decodeHeader, type ApiBlockGetResult, type ApiTransaction } from '@vtchain/client';
import { checkProof } from '@vtchain/client/errors';
import {
  Address, Card, client, Facts, formatNumber, Hash, Heading, href, Loaded, Table, Time, useQuery,
} from '../common/index.js';
import { blockAt, PAGE_SIZE, withOutcomes } from './data.js';
import { useChain, useHeight } from './live.js';
import {
  BlockLink, Pager, ProofMark, ProofNote, useNumericFrom, type ChainProps, type ViewProps,
} from './parts.js';
import { briefly, checkHeader, judge, useRetry, type Verdict } from './proofs.js';
import { t } from './strings.js';
import { TransactionTable } from './transactions.js';

export function Blocks({ chain }: ChainProps) {
  return (
    <>
      <Heading title={t('blocks')} />
      <Card flush><BlockTable chain={chain} count={PAGE_SIZE} from={useNumericFrom()} /></Card>
    </>
  );
}

export function BlockTable(props: ChainProps & { count: number; from?: number; brief?: boolean }) {
  const { chain, count, from, brief } = props;
  const top = Math.min(useHeight(chain), from ?? Infinity);
  const query = useQuery(async (signal) => {
    const heights = Array.from({ length: Math.min(count, top + 1) }, (_, i) => top - i);
    const found = await Promise.all(heights.map((height) => blockAt(chain, height, signal)));
    // A node that has pruned its blocks ends the list early.
    const next = found.at(-1) && top >= count ? top - count : null;
    return { rows: found.filter((block) => block !== null), next };
  }, [chain, from], top);
  type Row = ApiBlockGetResult;
  const details = [
    { title: t('id'), cell: (row: Row) => <Hash value={row.id} /> },
    { title: t('proposer'), cell: (row: Row) =>
      Number(row.height) > 0 && <Address value={row.proposer} /> },
    { title: t('size'), cell: (row: Row) => formatNumber(row.size_bytes ?? ''), isNumeric: true },
  ];
  return (
    <Loaded query={query}>{({ rows, next }) => (
      <>
        <Table label={t('blocks')} rows={rows} rowKey={(row) => row.id} columns={[
          { title: t('height'), cell: (row) => <BlockLink chain={chain} height={row.height} /> },
          { title: t('time'), cell: (row) => <Time ms={row.time_ms} brief={brief} /> },
          ...(brief ? [] : details),
          { title: t('transactions'), cell: (row) => formatNumber(row.tx_count), isNumeric: true },
        ]} />
        {!brief && <Pager next={next} />}
      </>
    )}</Loaded>
  );
}

export function Block({ chain, id }: ViewProps) {
  const first = useNumericFrom() ?? 0;
  const which = /^\d{1,15}$/.test(id) ? { height: Number(id) } : { id: id.toLowerCase() };
  const query = useQuery(async (signal) => {
    const params = { ...which, txs: true, first, count: PAGE_SIZE };
    const block = await client(chain).call('block.get', params, { signal });
    const verdict = await judge(chain, async () => {
      const { height, id } = await checkHeader(chain, block.header, briefly(signal));
      checkProof(height === which.height || id === which.id, t('otherBlock'));
      return height;
    });
    const rows = (block.txs as ApiTransaction[]).map((tx, i) =>
      ({ height: Number(block.height), index: first + i, time_ms: block.time_ms, tx }));
    return { block, verdict, rows: await withOutcomes(chain, rows, signal) };
  }, [chain, id, first], Math.min(useHeight(chain), which.height ?? 0));
  useRetry(query);
  const height = Number(query.data?.block.height ?? which.height ?? NaN);
  const top = useHeight(chain);
  const step = (to: number, label: string) => to >= 0 && to <= top
    && <a class="button plain" href={href([chain, 'block', to])}>{label}</a>;
  return (
    <>
      <Heading title={t('blockAt', { height: Number.isNaN(height) ? '' : formatNumber(height) })}>
        {step(height - 1, t('previous'))}{step(height + 1, t('next'))}
      </Heading>
      <Loaded query={query}>{({ block, verdict, rows }) => (
        <>
          <Header chain={chain} block={block} verdict={verdict} />
          <Card title={t('transactions')} actions={<ProofMark chain={chain} />} flush>
            <TransactionTable chain={chain} inBlock rows={rows} />
            <Pager next={first + PAGE_SIZE < Number(block.tx_count) ? first + PAGE_SIZE : null} />
          </Card>
        </>
      )}</Loaded>
    </>
  );
}

/** Shows the fields of the encoded header, because that is what the validators have signed. */
function Header(props: ChainProps & { block: ApiBlockGetResult; verdict: Verdict }) {
  const { chain, block, verdict } = props;
  const header = decodeHeader(block.header, useChain(chain)?.parent ? 'vs' : 'vt');
  const isGenesis = header.height === 0;
  return (
    <Card title={t('header')} actions={<ProofMark chain={chain} verdict={verdict} />}>
      <Facts items={[
        [t('id'), <Hash value={header.id} full />],
        [t('time'), <Time ms={header.timeMs} />],
        [t('transactions'), formatNumber(header.txCount)],
        !isGenesis && [t('proposer'), <Address value={header.proposer} full />],
        [t('epoch'), <a href={href([chain, 'timeline'])}>{header.epoch}</a>],
        !isGenesis && [t('parent'),
          <Hash value={header.parent} href={href([chain, 'block', header.parent])} full />],
        [t('bodyRoot'), <Hash value={header.bodyRoot} full />],
        [t('stateRoot', { height: header.execHeight }), <Hash value={header.stateRoot} full />],
        [t('receiptsRoot'), <Hash value={header.receiptsRoot} full />],
      ]} />
      <ProofNote verdict={verdict} />
    </Card>
  );
}
