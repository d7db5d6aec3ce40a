// SPDX-License-Identifier: Apache-2.0
// Shows the node's account of what a transaction did.
import { GAS, TOKEN, type ApiOutcome, type ApiPayment } from '@vtchain/client';
import type { ComponentChildren } from 'preact';
import { useContext } from 'preact/hooks';
import { isCustomer, loadAccess } from './access.js';
import { labelOf } from './assets.js';
import { farEndOf } from './journal.js';
import { catalogue, language } from './language.js';
import { client } from './node.js';
import { ProcessBadge, type ProcessProps } from './process.js';
import { useQuery } from './query.js';
import { partyLabel, reasonLabel, t as statementText } from './statement-strings.js';
import { Table } from './tables.js';
import { Address, Amount, formatNumber, Links, UserText } from './values.js';

const PAYMENTS_LISTED = 3;
const REFERENCE_LISTED = 80;
/** A user's text in quotation marks, or an address outside of them. */
const PIECE = /(“[^”]*”|\bv[ts]1[0-9a-z]{40}\b)/;
const AMOUNT = /\b[\d.]+(?= [A-Z])/g;

const t = catalogue({
  payments: ['Payments', '资金往来'],
  from: ['From', '付款方'],
  to: ['To', '收款方'],
  amount: ['Amount', '金额'],
  reason: ['Reason', '事由'],
  more: ['and {count} more', '另有 {count} 笔'],
  light_node: ['A light node cannot prove what was paid.', '轻节点无法证明资金往来。'],
  no_journal: ['This node keeps no record of what was paid.', '此节点不保存资金往来记录。'],
  pruned: ['This node’s record of payments begins later.', '此节点的资金往来记录不含该区块。'],
  page_limit: ['Open the transaction to see what was paid.', '请打开该交易查看资金往来。'],
});

interface Props {
  outcome: ApiOutcome;
  /** Shows an address in place of `Address`. */
  party?: (address: string) => ComponentChildren;
}

/** The outcomes by id, as far as the node gives them. A view must make sense without them. */
export function useOutcomes(chain: string, given: (string | null | undefined)[]) {
  const ids = [...new Set(given)].filter((id) => typeof id === 'string');
  return useQuery(async (signal) => {
    const node = client(chain);
    const askOne = async (id: string) => ({ ...await node.call('tx.get', { id }, { signal }), id });
    // A customer may ask only for one at a time, and gets none of another's transaction.
    const items = ids.length < 2 || isCustomer(await loadAccess(node, signal))
      ? await Promise.all(ids.map(askOne))
      : (await node.call('tx.outcomes', { ids }, { signal })).items;
    return new Map(items.map(({ id, outcome }) => [id, outcome]));
  }, [chain, ...ids]).data;
}

function Party({ name, party }: Pick<Props, 'party'> & { name: string }) {
  if (!/^v[ts]1/.test(name)) return <>{partyLabel(name)}</>;
  return <>{party?.(name) ?? <Address value={name} />}</>;
}

/** Anybody can register any symbol, so an issued asset leads to its page. */
function Sum({ payment }: { payment: ApiPayment }) {
  const { amount, asset } = payment;
  const target = useContext(Links).asset?.(asset);
  const sum = <Amount value={amount} symbol={labelOf(payment)} />;
  return target && asset !== TOKEN && asset !== GAS ? <a href={target}>{sum}</a> : sum;
}

/** The children tell the receipt's result. A step of longer work shows that work's state. */
export function Result(props: ProcessProps & Partial<Props> & { children: ComponentChildren }) {
  return props.outcome?.may_be_step ? <ProcessBadge {...props} /> : <>{props.children}</>;
}

export function Sentence({ outcome, party }: Props) {
  const pieces = outcome.says[language.value].split(PIECE).map((piece, i) => (i % 2 === 0
    ? piece.replace(AMOUNT, formatNumber)
    : piece.startsWith('“') ? <UserText text={piece} /> : <Party name={piece} party={party} />));
  return <span>{pieces}</span>;
}

/** For a row of a list. The sentence says all of a lone transfer of a redeemable asset. */
export function BriefOutcome({ outcome, party }: Props) {
  const all = (outcome.payments ?? []).filter(({ reason }) => reason !== 'burn');
  const isSaid = all.length === 1 && all[0]!.reason === 'transfer' && !all[0]!.origin_closed;
  const count = all.length + Number(outcome.payments_omitted ?? 0) - PAYMENTS_LISTED;
  const cut = (text = '') => [...text].length > REFERENCE_LISTED
    ? `${[...text].slice(0, REFERENCE_LISTED).join('')}…` : text;
  return (
    <>
      <Sentence outcome={outcome} party={party} />
      {all.slice(0, PAYMENTS_LISTED).map((one) => (
        <div class="muted small">
          {!isSaid && <>
            <Party name={one.from} party={party} /> → <Party name={one.to} party={party} />{' '}
            <Sum payment={one} />{' '}
          </>}
          {one.reason !== 'move' && <UserText text={cut(one.reference).replace(/\s+/g, ' ')} />}
        </div>
      ))}
      {count > 0 && <div class="muted small">{t('more', { count })}</div>}
    </>
  );
}

/** The node writes the reference of a transfer between chains in English. */
function Reason({ payment }: { payment: ApiPayment }) {
  const far = farEndOf(payment);
  return (
    <>
      {reasonLabel(far?.reason ?? payment.reason)}
      <div class="muted small">
        {far?.party && <><Address value={far.party} /> </>}
        <UserText text={far ? statementText('onChain', far) : payment.reference} />
      </div>
    </>
  );
}

export function Payments({ outcome }: Pick<Props, 'outcome'>) {
  const { payments, payments_omitted: count, payments_unknown: gap } = outcome;
  if (gap) return <p class="inset muted">{t(gap)}</p>;
  if (!payments?.length) return null;
  return (
    <>
      <Table label={t('payments')} rows={payments} columns={[
        { title: t('from'), cell: ({ from }) => <Party name={from} /> },
        { title: t('to'), cell: ({ to }) => <Party name={to} /> },
        { title: t('reason'), cell: (one) => <Reason payment={one} /> },
        { title: t('amount'), cell: (one) => <Sum payment={one} />, isNumeric: true },
      ]} />
      {count && <p class="inset muted">{t('more', { count })}</p>}
    </>
  );
}
