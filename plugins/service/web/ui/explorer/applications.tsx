// SPDX-License-Identifier: Apache-2.0
import type { ApiAppStatusResult, ApiAppVersion } from '@vtchain/client';
import {
  Address, Badge, Card, client, Facts, formatDuration, formatNumber, Hash, Heading, href, Loaded,
  Notice, Time, useQuery, UserText,
} from '../common/index.js';
import { PAGE_SIZE, useLive, usePage } from './data.js';
import {
  ContractLink, Native, PagedTable, ProofMark, Sections, useFrom, useNumericFrom,
  type ChainProps, type ViewProps,
} from './parts.js';
import { PublishedSource } from './source.js';
import { stateLabel, t } from './strings.js';

function State({ state, paused }: Pick<ApiAppStatusResult, 'state' | 'paused'>) {
  const isRunning = ['rent_warning', 'rent_grace', 'retired'].includes(state);
  const tone = state === 'active' ? 'good' : isRunning ? 'warning' : 'danger';
  if (paused && tone !== 'danger') return <Badge tone="danger">{stateLabel('paused')}</Badge>;
  return <Badge tone={tone}>{stateLabel(state)}</Badge>;
}

function Price({ chain, version }: ChainProps & { version?: ApiAppVersion }) {
  if (!version || version.use_fee === '0') return <>{t('free')}</>;
  const period = Number(version.use_period_ms);
  return (
    <>
      <Native chain={chain} value={version.use_fee} gas /> /{' '}
      {period > 0 ? formatDuration(period) : t('perCall')}
    </>
  );
}

export function Applications({ chain }: ChainProps) {
  const after = useFrom();
  const query = usePage(chain, async (signal) => {
    const { items, next } =
      await client(chain).call('applications.list', { after, count: PAGE_SIZE }, { signal });
    const rows = items.map(async ({ name = '', owner }) =>
      ({ name, owner, ...(await client(chain).call('app.status', { name }, { signal })) }));
    return { items: await Promise.all(rows), next };
  }, after);
  return (
    <>
      <Heading title={t('applications')}>
        <a class="button plain" href="/apps/">{t('openClient')}</a>
      </Heading>
      <Card flush>
        <PagedTable label={t('applications')} query={query} columns={[
          { title: t('name'), cell: ({ name }) =>
            <a href={href([chain, 'application', name])}>{name}</a> },
          { title: t('title'), cell: ({ version }) => <UserText text={version?.title} /> },
          { title: t('version'), cell: ({ version }) => <UserText text={version?.label} /> },
          { title: t('publisher'), cell: ({ owner }) => <Address value={owner} /> },
          { title: t('price'), cell: ({ version }) => <Price chain={chain} version={version} /> },
          { title: t('state'), cell: (row) => <State {...row} /> },
        ]} />
      </Card>
    </>
  );
}

export function Application({ chain, id: name, tab }: ViewProps) {
  const query =
    useLive(chain, (signal) => client(chain).call('app.status', { name }, { signal }), name);
  return (
    <>
      <Heading title={query.data?.version?.title ?? name} subtitle={`${t('application')} ${name}`}>
        {query.data?.application &&
          <a class="button primary" href={`/apps/${href([chain, name])}`}>{t('openApp')}</a>}
      </Heading>
      <Loaded query={query}>{(status) => !status.application
        ? <Notice tone="warning" title={t('noApplication')} />
        : (
          <>
            <Details chain={chain} status={status} />
            <Sections path={[chain, 'application', name]} tab={tab} views={{
              versions: () =>
                <Versions chain={chain} name={name} count={Number(status.application!.versions)} />,
              source: () => <PublishedSource chain={chain} version={status.version} />,
            }} />
          </>
        )}
      </Loaded>
    </>
  );
}

function Details({ chain, status }: ChainProps & { status: ApiAppStatusResult }) {
  const { application, version, bundle, rent_due_ms } = status;
  const { owner, certificate, earned } = application!;
  return (
    <Card title={t('details')} actions={<ProofMark chain={chain} />}>
      <Facts items={[
        [t('state'), <State {...status} />],
        [t('publisher'), <Address value={owner} full />],
        [t('certificate'), <Hash value={certificate} full />],
        version && [t('version'), <UserText text={version.label} />],
        version && [t('price'), <Price chain={chain} version={version} />],
        [t('earned'), <Native chain={chain} value={earned} gas />],
        version && [t('contracts'), version.contracts.map((address) =>
          <div><ContractLink chain={chain} address={address} full /></div>)],
        bundle && [t('bundle'), t('bundleFacts', {
          size: formatNumber(bundle.size), held: bundle.holders.length, copies: bundle.copies,
        })],
        rent_due_ms !== undefined && [t('rentUntil'), <Time ms={rent_due_ms} />],
      ]} />
    </Card>
  );
}

function Versions({ chain, name, count }: ChainProps & { name: string; count: number }) {
  const top = Math.min(useNumericFrom() ?? count, count);
  const query = useQuery(async (signal) => {
    const length = Math.min(top, PAGE_SIZE);
    const items = await Promise.all(Array.from({ length }, async (_, i) => {
      const params = { name, version: top - i };
      const { value } = await client(chain).call('applications.version', params, { signal });
      return { number: top - i, ...value! };
    }));
    return { items, next: top > PAGE_SIZE ? String(top - PAGE_SIZE) : null };
  }, [chain, name, top]);
  return (
    <Card flush>
      <PagedTable label={t('versions')} query={query} columns={[
        { title: t('number'), cell: (row) => row.number },
        { title: t('version'), cell: (row) => <UserText text={row.label} /> },
        { title: t('title'), cell: (row) => <UserText text={row.title} /> },
        { title: t('price'), cell: (row) => <Price chain={chain} version={row} /> },
        { title: t('bundle'), cell: (row) => <Hash value={row.bundle} /> },
      ]} />
    </Card>
  );
}
