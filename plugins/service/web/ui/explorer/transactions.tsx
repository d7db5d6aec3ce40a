// SPDX-License-Identifier: Apache-2.0
import { GAS, TOKEN, type ApiTransaction } from '@vtchain/client';
import { kinds } from '@vtchain/client/generated/records';
import {
  Address, Amount, Card, Heading, href, kindLabel, kindTitle, labelOf, navigate, Table, Time,
  useRoute, UserText, type Column,
} from '../common/index.js';
import { history, useIndex, usePage, type TransactionRow } from './data.js';
import {
  BlockLink, Indexed, Pager, ResultBadge, TransactionLink, useFrom, type ChainProps,
} from './parts.js';
import { t } from './strings.js';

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

/** Transactions do not show what contracts pay, so only a statement can be downloaded. */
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
