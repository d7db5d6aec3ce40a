// SPDX-License-Identifier: Apache-2.0
// Work in several steps, such as a transfer between chains: its state and its timeline.
import { RpcError, rpcCodes, type ApiTxProcessResult } from '@vtchain/client';
import type { ComponentChildren } from 'preact';
import { useEffect } from 'preact/hooks';
import { Badge, Card, type Tone } from './controls.js';
import { catalogue, pick } from './language.js';
import { client } from './node.js';
import { ErrorNotice } from './notices.js';
import { useQuery } from './query.js';
import { href } from './router.js';
import { Address, Hash, Time, UserText } from './values.js';
import './process.css';

export type Work = NonNullable<ApiTxProcessResult['process']>;

const POLL_MS = 2000;
/** A light node, a node that has pruned the block and one of an older release cannot tell. */
const SILENT: number[] = [rpcCodes.elsewhere, rpcCodes.pruned, rpcCodes.method];
const TONES: Record<Work['state'], Tone> = {
  under_way: 'info', done: 'good', refunded: 'warning', failed: 'danger',
  cancelled: 'warning', expired: 'warning',
};

const t = catalogue({
  under_way: ['Under way', '进行中'],
  uncertain: ['Unconfirmed', '未确认'],
  done: ['Done', '已完成'],
  refunded: ['Refunded', '已退款'],
  failed: ['Failed', '未成功'],
  cancelled: ['Cancelled', '已取消'],
  expired: ['Expired', '已过期'],
  steps: ['Steps', '步骤'],
  here: ['this transaction', '本交易'],
  outside: ['Outside transaction', '外部交易'],
});

export const processText = ({ en, zh }: Work['text']) => pick([en, zh]);
export const processTone = ({ state }: Work) => TONES[state];
export const processLabel = (work: Work) => t(work.uncertain ? 'uncertain' : work.state);

async function loadProcess(chain: string, id: string, brief: boolean, signal: AbortSignal) {
  try {
    return (await client(chain).call('tx.process', { id, brief }, { signal })).process;
  } catch (error) {
    if (error instanceof RpcError && SILENT.includes(error.code)) return null;
    throw error;
  }
}

export interface ProcessProps {
  chain: string;
  /** A final transaction. */
  id: string;
}

/**
 * The work that a transaction belongs to, or null if it stands alone. The next step may come on
 * another chain or with the clock, so it is asked for again until it has ended.
 */
export function useProcess(chain: string, id?: string, brief = false) {
  const load = async (signal: AbortSignal) =>
    id === undefined ? undefined : loadProcess(chain, id, brief, signal);
  const query = useQuery(load, [chain, id, brief]);
  const isOpen = query.data?.state === 'under_way' || query.error !== undefined;
  useEffect(() => {
    const timer = isOpen ? setInterval(query.reload, brief ? 3 * POLL_MS : POLL_MS) : undefined;
    return () => clearInterval(timer);
  }, [isOpen, brief]);
  return query;
}

export function StateBadge({ work }: { work: Work }) {
  return (
    <span title={processText(work.text)}>
      <Badge tone={processTone(work)}>{processLabel(work)}</Badge>
    </span>
  );
}

/** For lists. The children take its place once the transaction is known to stand alone. */
export function ProcessBadge(props: ProcessProps & { children?: ComponentChildren }) {
  const { data } = useProcess(props.chain, props.id, true);
  return data ? <StateBadge work={data} /> : <>{data === null && props.children}</>;
}

interface Listed {
  tx: { kind: unknown; asset?: unknown; coin?: unknown; owner?: unknown; number?: unknown };
  code?: string;
  receipt?: { code: string } | null;
}

/**
 * Each operator reports a deposit or a payout, and the reports after the deciding one fail. Of a
 * list that begins with the newest, this keeps only that one, or else the latest.
 */
export function withoutRepeatedReports<T extends Listed>(rows: readonly T[]): T[] {
  const subjectOf = ({ tx: { kind, asset, coin, owner, number } }: T) =>
    kind === 'report_deposit' ? `${asset} ${coin}`
      : kind === 'report_payout' ? `${owner} ${number}` : undefined;
  const decidingOf = (subject: string) => {
    const reports = rows.filter((row) => subjectOf(row) === subject);
    return reports.find((row) => (row.receipt ?? row).code === 'done') ?? reports[0];
  };
  return rows.filter((row) => {
    const subject = subjectOf(row);
    return subject === undefined || decidingOf(subject) === row;
  });
}

interface StepsProps {
  work: Work;
  /** The transaction that the page is about. */
  id?: string;
  /** The address of the explorer, unless this page is the explorer. */
  explorer?: string;
}

export function Steps({ work, id, explorer = '' }: StepsProps) {
  const link = (...path: string[]) => `${explorer}${href(path)}`;
  // The wallet's window must stay, because it may still be delivering the transfer.
  const target = explorer ? '_blank' : undefined;
  return (
    <ol class="process" aria-label={t('steps')}>
      {work.steps.map(({ text, chain, tx, time_ms, account, outside }) => (
        <li aria-current={tx !== undefined && tx === id ? 'step' : undefined}>
          <UserText text={processText(text)} />
          <div class="row muted small">
            {time_ms !== undefined && <Time ms={time_ms} />}
            {account && (explorer || !chain ? <Address value={account} />
              : <Address value={account} href={link(chain, 'account', account)} />)}
            {chain && tx && (tx === id ? <span>{t('here')}</span>
              : <a href={link(chain, 'tx', tx)} target={target}>{chain} <Hash value={tx} /></a>)}
            {outside && <span>{t('outside')} <Hash value={outside} full /></span>}
          </div>
        </li>
      ))}
    </ol>
  );
}

/** Shows nothing for a transaction that stands alone. */
export function Process({ chain, id }: ProcessProps) {
  const { data: work, error } = useProcess(chain, id);
  if (error) return <ErrorNotice error={error} />;
  return work ? (
    <Card title={<UserText text={processText(work.title)} />} actions={<StateBadge work={work} />}>
      <p role="status"><UserText text={processText(work.text)} /></p>
      <Steps work={work} id={id} />
    </Card>
  ) : null;
}
