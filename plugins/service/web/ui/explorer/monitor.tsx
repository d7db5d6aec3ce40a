// SPDX-License-Identifier: Apache-2.0
import type { ApiMonitorFindingsResult2ItemsItem as Finding } from '@vtchain/client';
import {
  Badge, Card, client, Facts, formatNumber, Heading, href, Loaded, Time, useQuery, UserText,
} from '../common/index.js';
import { paged, PAGE_SIZE } from './data.js';
import { useTicks } from './live.js';
import {
  ContractLink, Pager, Stat, TransactionLink, useNumericFrom, type ChainProps,
} from './parts.js';
import { findingLabel, t } from './strings.js';
import { newestFirst } from './validators.js';

const TONES = { critical: 'danger', warning: 'warning', info: 'info' } as const;

export function Monitor({ chain }: ChainProps) {
  const before = useNumericFrom();
  const query = useQuery(async (signal) => {
    const [status, findings] = await Promise.all([
      client(chain).call('monitor.status', {}, { signal }),
      client(chain).call('monitor.findings', { before, count: PAGE_SIZE }, { signal }),
    ]);
    return { status, ...newestFirst(paged(findings)) };
  }, [chain, before], useTicks());
  return (
    <>
      <Heading title={t('monitor')} subtitle={t('monitorHelp')} />
      <Loaded query={query}>{({ status, items, next }) => (
        <>
          <dl class="stats">
            {(['critical', 'warning', 'info'] as const).map((severity) =>
              <Stat label={t(severity)}>{formatNumber(status.findings[severity])}</Stat>)}
            <Stat label={t('blocksVerified')}>{formatNumber(status.chain.blocks_verified)}</Stat>
            <Stat label={t('callsSeen')}>{formatNumber(status.exceptions.calls)}</Stat>
            <Stat label={t('callsFailed')}>{formatNumber(status.exceptions.failures)}</Stat>
          </dl>
          {items.length === 0 && <Card><p class="empty">{t('noFindings')}</p></Card>}
          {items.map((item) => <FindingCard key={item.number} chain={chain} finding={item} />)}
          <Pager next={next} />
        </>
      )}</Loaded>
    </>
  );
}

function FindingCard({ chain, finding }: ChainProps & { finding: Finding }) {
  const { kind, severity, active, message, fix, command, contract, method, location, tx } = finding;
  const place = [method, location].filter(Boolean).join(' · ');
  const badge = active ? <Badge tone={TONES[severity]}>{t(severity)}</Badge>
    : <Badge tone="good">{t('resolved')}</Badge>;
  return (
    <Card title={findingLabel(kind)} actions={badge}>
      <Facts items={[
        [t('found'), <UserText text={message} />],
        [t('fix'), <UserText text={fix} />],
        // The node's only commands pause or resume the contract, which its page can do too.
        !!command && [t('forOwner'), <a href={`/apps/${href([chain, contract!])}`}>{t('halt')}</a>],
        !!contract && [t('contract'),
          <><ContractLink chain={chain} address={contract} /> <UserText text={place} /></>],
        !!tx && [t('lastTransaction'), <TransactionLink chain={chain} id={tx} />],
        [t('lastSeen'), <>
          <Time ms={finding.last_ms} />{' '}
          <span class="muted">{t('timesInAll', { count: formatNumber(finding.count) })}</span>
        </>],
      ]} />
    </Card>
  );
}
