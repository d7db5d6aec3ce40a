// SPDX-License-Identifier: Apache-2.0
import type { ApiChainStatusResult, ApiChainSummary } from '@vtchain/client';
import {
  Amount, Badge, Card, client, consensusName, formatNumber, Heading, href, Loaded, Notice, useStore,
  UserText,
} from '../common/index.js';
import { BlockTable } from './blocks.js';
import { paged, useLive, useStatus, useTransactions } from './data.js';
import { chains } from './live.js';
import { Indexed, Stat, type ChainProps } from './parts.js';
import { t } from './strings.js';
import { PendingSwitch } from './timeline.js';
import { TransactionTable } from './transactions.js';

const RECENT = 6;
const TILES = 10;
/** The most registered subchains that the picture asks for. */
const SUBCHAINS_MAX = 100;

export function Overview({ chain }: ChainProps) {
  const status = useStatus(chain);
  const recent = useTransactions(chain, { count: RECENT });
  const more = (view: string) => <a href={href([chain, view])}>{t('viewAll')}</a>;
  return (
    <>
      <Heading title={t('overviewOf', { chain })} />
      <Loaded query={status}>{(now) => <Status chain={chain} status={now} />}</Loaded>
      <Card title={t('chains')} flush>
        {useStore(chains).list!
          .filter(({ parent }, _, all) => !all.some(({ name }) => name === parent))
          .map((root) => <Family key={root.name} root={root} current={chain} />)}
      </Card>
      <div class="recent">
        <Card title={t('latestBlocks')} actions={more('blocks')} flush>
          <BlockTable chain={chain} count={RECENT} brief />
        </Card>
        <Card title={t('latestTransactions')} actions={more('transactions')} flush>
          <Indexed query={recent}>
            {({ items }) => <TransactionTable chain={chain} rows={items} brief />}
          </Indexed>
        </Card>
      </div>
    </>
  );
}

function Status({ chain, status }: ChainProps & { status: ApiChainStatusResult }) {
  const { token, gas } = status;
  return (
    <>
      {status.halted && (
        <Notice tone="danger" title={t('halted')}><UserText text={status.halted_why} /></Notice>
      )}
      {!status.quorum_reachable && <Notice tone="warning" title={t('noQuorum')} />}
      {status.syncing && <Notice title={t('syncing')} />}
      <PendingSwitch chain={chain} status={status} />
      <dl class="stats">
        <Stat label={t('finalHeight')}>{formatNumber(status.final_height)}</Stat>
        <Stat label={t('transactions')}>{formatNumber(status.txs_total)}</Stat>
        <Stat label={t('waiting')}>{formatNumber(status.mempool_count)}</Stat>
        <Stat label={t('validators')}>{status.member_count}</Stat>
        <Stat label={t('burned')}><Rounded value={status.burned} symbol={token.symbol} /></Stat>
        <Stat label={t('emitted')}><Rounded value={status.emitted} symbol={gas.symbol} /></Stat>
      </dl>
    </>
  );
}

/** Drops the decimal places that do not fit a tile. The tooltip has them all. */
function Rounded({ value, symbol }: { value: string; symbol: string }) {
  const short = value.replace(/^([1-9]\d{0,3}\.\d\d)\d+$|^(\d{5,})\..*/, '$1$2');
  return <span title={value}><Amount value={short} symbol={symbol} /></span>;
}

/** A main chain and its subchains, also those that are only registered on it. */
function Family({ root, current }: { root: ApiChainSummary; current: string }) {
  const served = useStore(chains).list!.filter(({ parent }) => parent === root.name);
  const registered = useLive(root.name, async (signal) => root.parent ? []
    : paged(await client(root.name).call('subchain.list', { count: SUBCHAINS_MAX }, { signal }))
      .items);
  const others = registered.data?.filter(({ name }) => !served.some((one) => one.name === name));
  return (
    <div class="family">
      <Lane chain={root} current={current} />
      <ul>
        {served.map((chain) => <li key={chain.name}><Lane chain={chain} current={current} /></li>)}
        {others?.map(({ name, archived }) => (
          <li key={name}>
            <div class="lane closed">
              <div class="lane-name"><strong>{name}</strong> <Badge>{t('subchain')}</Badge></div>
              <span class="muted small">{t(archived ? 'archived' : 'notServed')}</span>
            </div>
          </li>
        ))}
      </ul>
    </div>
  );
}

function Lane({ chain, current }: { chain: ApiChainSummary; current: string }) {
  const { name, parent, engine, members, problems } = chain;
  const height = Number(chain.height);
  const heights = Array.from({ length: Math.min(TILES, height + 1) }, (_, i) => height - i);
  return (
    <div class={name === current ? 'lane current' : 'lane'}>
      <div class="lane-name">
        <a href={href([name])}><strong>{name}</strong></a>{' '}
        <Badge tone={parent ? 'neutral' : 'info'}>{t(parent ? 'subchain' : 'mainChain')}</Badge>
        {problems.length > 0 && <Badge tone="danger">{t('hasProblems')}</Badge>}
        <div class="muted small">
          {consensusName(engine)} · {t('validatorCount', { count: members })}
        </div>
      </div>
      <div class="tiles">
        {heights.map((at, i) => (
          <a key={at} href={href([name, 'block', at])} tabIndex={i === 0 ? undefined : -1}
            aria-label={`${name}: ${t('blockAt', { height: formatNumber(at) })}`}>
            {formatNumber(at)}
          </a>
        ))}
      </div>
    </div>
  );
}
