// SPDX-License-Identifier: Apache-2.0
// The pieces that several views share.
import { GAS, TOKEN } from '@vtchain/client';
import type { ComponentChildren } from 'preact';
import {
  Address, Amount, Badge, formatNumber, Hash, href, Loaded, Notice, receiptLabel, Table, Tabs,
  useAsset, useRoute, UserText, type Column, type Query,
} from '../common/index.js';
import { NoIndexError, type Page } from './data.js';
import type { Verdict } from './proofs.js';
import { t, type Key } from './strings.js';

export interface ChainProps {
  chain: string;
}

/** `#/CHAIN/VIEW/ID/TAB` */
export interface ViewProps extends ChainProps {
  id: string;
  tab?: string;
}

export function BlockLink({ chain, height }: ChainProps & { height: number | string }) {
  return <a href={href([chain, 'block', height])}>{formatNumber(height)}</a>;
}

export function TransactionLink({ chain, id }: ChainProps & { id: string }) {
  return <Hash value={id} href={href([chain, 'tx', id])} />;
}

export function ContractLink(props: ChainProps & { address: string; full?: boolean }) {
  const { chain, address, full } = props;
  return <Address value={address} href={href([chain, 'contract', address])} full={full} />;
}

/** An amount of the token, or with `gas` of the gas asset. */
export function Native({ chain, value, gas }: ChainProps & { value: string; gas?: boolean }) {
  return <Amount value={value} symbol={useAsset(chain, gas ? GAS : TOKEN)?.symbol} />;
}

export function ResultBadge({ code }: { code: string }) {
  if (code === 'done') return <Badge tone="good">{t('succeeded')}</Badge>;
  return <span title={receiptLabel(code)}><Badge tone="danger">{t('failed')}</Badge></span>;
}

export function Stat(props: { label: string; children: ComponentChildren }) {
  return <div class="card stat"><dt>{props.label}</dt><dd>{props.children}</dd></div>;
}

/** The mark in a card's header. It leads to the explanation of what is trusted. */
export function ProofMark({ chain, verdict }: ChainProps & { verdict?: Verdict }) {
  const badge = !verdict ? <Badge>{t('reported')}</Badge>
    : verdict.state === 'proven' ? <Badge tone="good" icon="shield">{t('proven')}</Badge>
    : verdict.state === 'false' ? <Badge tone="danger" icon="warning">{t('disproven')}</Badge>
    : <Badge tone="warning">{t('unproven')}</Badge>;
  return <a class="mark" href={href([chain, 'trust'])}>{badge}</a>;
}

export function ProofNote({ verdict }: { verdict: Verdict }) {
  if (verdict.state === 'proven') {
    const height = formatNumber(verdict.height);
    const text = t(verdict.isPinned ? 'provenPinned' : 'provenUnpinned', { height });
    return <p class="proof-note muted small">{text}</p>;
  }
  // This reason stays on display for long, so it has to follow the language switch.
  const isLate = verdict.reason === 'receiptLater';
  const reason = <UserText text={isLate ? t('receiptLater') : verdict.reason} />;
  if (verdict.state === 'unproven') {
    return <p class="proof-note muted small">{t('unprovenNote')} {reason}</p>;
  }
  return (
    <div class="proof-note">
      <Notice tone="danger" title={t('disprovenNote')}>{reason}</Notice>
    </div>
  );
}

/** The cursor of the page on display. */
export function useFrom(): string | undefined {
  return useRoute().query.get('from') ?? undefined;
}

/** For cursors that are numbers. Anything else leads to the first page. */
export function useNumericFrom(): number | undefined {
  const from = useFrom() ?? '';
  return /^\d{1,15}$/.test(from) ? Number(from) : undefined;
}

export function Pager({ next }: { next: string | number | null | undefined }) {
  const { path, query } = useRoute();
  const at = (from?: string | number) => href(path, { ...Object.fromEntries(query), from });
  const hasNext = next !== null && next !== undefined;
  if (!hasNext && !query.has('from')) return null;
  return (
    <div class="row end pager">
      {query.has('from') && <a class="button plain" href={at()}>{t('firstPage')}</a>}
      {hasNext && <a class="button plain" href={at(next)}>{t('nextPage')}</a>}
    </div>
  );
}

/** Like `Loaded`, for data from the SQL index. */
export function Indexed<T>(props: { query: Query<T>; children: (data: T) => ComponentChildren }) {
  if (props.query.error instanceof NoIndexError) {
    return <Notice title={t('noIndex')}>{t('noIndexHelp')}</Notice>;
  }
  return <Loaded {...props} />;
}

export function PagedTable<T>(
  props: { label: string; query: Query<Page<T>>; columns: readonly Column<T>[] },
) {
  return (
    <Indexed query={props.query}>{({ items, next }) => (
      <><Table label={props.label} columns={props.columns} rows={items} /><Pager next={next} /></>
    )}</Indexed>
  );
}

/** Tabs below `path`. The first is the default. */
export function Sections(
  props: { path: string[]; tab?: string; views: Partial<Record<Key, () => ComponentChildren>> },
) {
  const names = Object.keys(props.views) as Key[];
  const current = names.find((name) => name === props.tab) ?? names[0]!;
  const items = names.map((name) =>
    ({ href: href([...props.path, name]), label: t(name), isCurrent: name === current }));
  return <><Tabs label={t('sections')} items={items} />{props.views[current]!()}</>;
}
