// SPDX-License-Identifier: Apache-2.0
import { kinds } from '@vtchain/client/generated/records';
import {
  Address, BriefOutcome, Card, Heading, href, kindLabel, kindTitle, navigate, Result, Sentence,
  Table, Time, useRoute, type Column,
} from '../common/index.js';
import { history, usePage, useTransactions, type TransactionRow } from './data.js';
import {
  BlockLink, Indexed, Pager, ResultBadge, TransactionLink, useFrom, type ChainProps,
} from './parts.js';
import { t } from './strings.js';

export function Transactions({ chain }: ChainProps) {
  const kind = useRoute().query.get('kind') || undefined;
  const query = useTransactions(chain, { kind, from: useFrom() });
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

/** A node that has pruned a transaction has no outcome for it. */
function Happening({ row: { tx, outcome }, brief }: { row: TransactionRow; brief?: boolean }) {
  if (!outcome) return <Address value={tx.sender} />;
  return brief ? <Sentence outcome={outcome} /> : <BriefOutcome outcome={outcome} />;
}

export function TransactionTable(
  props: ChainProps & { rows: readonly TransactionRow[]; brief?: boolean; inBlock?: boolean },
) {
  const { chain, rows, brief, inBlock } = props;
  const hasPlace = !brief && !inBlock;
  const columns: (Column<TransactionRow> | false)[] = [
    { title: t('id'), cell: ({ tx }) => <TransactionLink chain={chain} id={tx.id} /> },
    { title: t('kind'), cell: ({ tx }) => kindTitle(tx.kind, 'act' in tx && tx.act) },
    hasPlace && { title: t('block'), cell: (row) =>
      <BlockLink chain={chain} height={row.height} /> },
    hasPlace && { title: t('time'), cell: (row) => <Time ms={row.time_ms} brief /> },
    { title: t('outcome'), cell: (row) => <Happening row={row} brief={brief} /> },
    { title: t('result'), cell: ({ tx, code, outcome }) => code
      && <Result chain={chain} id={tx.id} outcome={outcome}><ResultBadge code={code} /></Result> },
  ];
  return (
    <Table label={t('transactions')} rows={rows} rowKey={({ tx }) => tx.id}
      columns={columns.filter((column) => column !== false)} empty={t('noTransactions')} />
  );
}

type HistoryProps = ChainProps & { subject: { address: string } | { asset: string } };

export function History({ chain, subject }: HistoryProps) {
  const from = useFrom();
  const query =
    usePage(chain, (signal) => history(chain, subject, { from }, signal), [subject, from]);
  return (
    <Card title={t('history')} flush>
      <Indexed query={query}>{({ items, next }) => (
        <><TransactionTable chain={chain} rows={items} /><Pager next={next} /></>
      )}</Indexed>
    </Card>
  );
}
