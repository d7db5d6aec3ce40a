// SPDX-License-Identifier: Apache-2.0
import { GAS, TOKEN, type ApiTransaction } from '@vtchain/client';
import { kinds } from '@vtchain/client/generated/records';
import { useEffect, useRef, useState } from 'preact/hooks';
import {
  Address, Amount, Button, Card, ErrorNotice, formatNumber, Heading, href, kindLabel, kindTitle,
  labelOf, navigate, Notice, saveFile, Table, Time, useRoute, UserText, useTask, type Column,
} from '../common/index.js';
import { historyCsv } from './csv.js';
import { history, useIndex, usePage, type TransactionRow } from './data.js';
import {
  BlockLink, Indexed, Pager, ResultBadge, TransactionLink, useFrom, type ChainProps,
} from './parts.js';
import { t } from './strings.js';

const EXPORT_PAGE = 200;
const EXPORT_MAX = 100_000;
const NOTE_SHOWN = 40;

/** The fields that many kinds share. A kind that has none of them shows just its title. */
export type Summary = Partial<Record<
  'act' | 'to' | 'contract' | 'asset' | 'amount' | 'symbol' | 'label' | 'memo' | 'note' | 'name',
  string
>>;

export function Transactions({ chain }: ChainProps) {
  const kind = useRoute().query.get('kind') || undefined;
  const query = useIndex(chain, 'transactions', { kind, from: useFrom() });
  const choose = (value: string) =>
    navigate(href([chain, 'transactions'], { kind: value || undefined }));
  return (
    <>
      <Heading title={t('transactions')}>
        <select aria-label={t('kind')} value={kind ?? ''}
          onChange={(event) => choose(event.currentTarget.value)}>
          <option value="">{t('allKinds')}</option>
          {Object.keys(kinds).map((name) => <option value={name}>{kindLabel(name)}</option>)}
        </select>
      </Heading>
      <Card flush>
        <Indexed query={query}>{({ items, next }) => (
          <><TransactionTable chain={chain} rows={items} /><Pager next={next} /></>
        )}</Indexed>
      </Card>
    </>
  );
}

function Kind({ tx, brief }: { tx: ApiTransaction; brief?: boolean }) {
  const { act, memo, note, name } = tx as Summary;
  const text = [...(memo || note || name || '').replace(/\s+/g, ' ')];
  const short = text.slice(0, NOTE_SHOWN).join('') + (text.length > NOTE_SHOWN ? '…' : '');
  return (
    <>
      {kindTitle(tx.kind, act)}
      {short && !brief && <div class="muted small"><UserText text={short} /></div>}
    </>
  );
}

function Recipient({ chain, tx }: ChainProps & { tx: ApiTransaction }) {
  const { to, contract } = tx as Summary;
  if (contract) return <Address value={contract} href={href([chain, 'contract', contract])} />;
  // The `to` of a switch is a consensus plugin.
  return to && tx.kind !== 'switch' ? <Address value={to} /> : null;
}

function Sum({ chain, tx }: ChainProps & { tx: ApiTransaction }) {
  const { amount, asset } = tx as Summary;
  if (!amount || amount === '0') return null;
  const sum = <Amount value={amount} symbol={labelOf(tx as Summary)} />;
  // Anybody can give an asset the token's symbol, so an issued asset is a link and looks like one.
  const isIssued = asset !== undefined && asset !== TOKEN && asset !== GAS;
  return isIssued ? <a href={href([chain, 'asset', asset])} title={asset}>{sum}</a> : sum;
}

export function TransactionTable(
  props: ChainProps & { rows: readonly TransactionRow[]; brief?: boolean; inBlock?: boolean },
) {
  const { chain, rows, brief, inBlock } = props;
  const hasPlace = !brief && !inBlock;
  const columns: (Column<TransactionRow> | false)[] = [
    { title: t('id'), cell: ({ tx }) => <TransactionLink chain={chain} id={tx.id} /> },
    { title: t('kind'), cell: ({ tx }) => <Kind tx={tx} brief={brief} /> },
    hasPlace && { title: t('block'), cell: (row) =>
      <BlockLink chain={chain} height={row.height} /> },
    hasPlace && { title: t('time'), cell: (row) => <Time ms={row.time_ms} brief /> },
    { title: t('from'), cell: ({ tx }) => <Address value={tx.sender} /> },
    !brief && { title: t('to'), cell: ({ tx }) => <Recipient chain={chain} tx={tx} /> },
    { title: t('amount'), cell: ({ tx }) => <Sum chain={chain} tx={tx} />, isNumeric: true },
    !inBlock && { title: t('result'), cell: ({ code }) => code && <ResultBadge code={code} /> },
  ];
  return (
    <Table label={t('transactions')} rows={rows} rowKey={({ tx }) => tx.id}
      columns={columns.filter((column) => column !== false)} empty={t('noTransactions')} />
  );
}

type HistoryProps = ChainProps & { subject: { address: string } | { asset: string } };

export function History({ chain, subject, canExport }: HistoryProps & { canExport: boolean }) {
  const from = useFrom();
  const query =
    usePage(chain, (signal) => history(chain, subject, { from }, signal), [subject, from]);
  const { button, outcome } = useExport({ chain, subject });
  return (
    <Card title={t('history')} actions={canExport && button} flush>
      {outcome}
      <Indexed query={query}>{({ items, next }) => (
        <><TransactionTable chain={chain} rows={items} /><Pager next={next} /></>
      )}</Indexed>
    </Card>
  );
}

/** Leaving the view cancels an export. */
function useExport({ chain, subject }: HistoryProps) {
  const [count, setCount] = useState(0);
  const controller = useRef(new AbortController()).current;
  useEffect(() => () => controller.abort(), []);
  const task = useTask(async () => {
    const rows: TransactionRow[] = [];
    let from: string | undefined;
    do {
      setCount(rows.length);
      const page = await history(chain, subject, { from, count: EXPORT_PAGE }, controller.signal);
      rows.push(...page.items);
      from = page.next ?? undefined;
    } while (from !== undefined && rows.length < EXPORT_MAX);
    saveFile(`${chain}-${Object.values(subject)[0]}.csv`, historyCsv(rows.reverse()), 'text/csv');
    return { isCut: from !== undefined };
  });
  const button = (
    <Button icon="download" isBusy={task.isBusy} onClick={() => task.run()}>
      {task.isBusy ? t('exporting', { count: formatNumber(count) }) : t('exportCsv')}
    </Button>
  );
  const outcome = task.outcome?.value.isCut
    ? <Notice tone="warning" title={t('exportCut', { count: formatNumber(EXPORT_MAX) })} />
    : <ErrorNotice error={task.error} />;
  return { button, outcome };
}
