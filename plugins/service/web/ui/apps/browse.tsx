// SPDX-License-Identifier: Apache-2.0
import { AccessError, type ApiAppStatusResult } from '@vtchain/client';
import { useState } from 'preact/hooks';
import {
  Address, Button, Card, client, clock, ErrorNotice, Facts, Field, Heading, href, Loaded, useQuery,
  UserText, useStore,
} from '../common/index.js';
import { Emblem, Price, StateBadge } from './parts.js';
import { t } from './strings.js';

const PAGE_SIZE = 24;

interface Shelf {
  chain: string;
  items: ApiAppStatusResult[];
  hasMore?: boolean;
  error?: unknown;
}

export function isAddress(text: string): boolean {
  return /^v[ts]1[a-z0-9]{40}$/.test(text);
}

/** One chain that fails must not hide the others. */
async function loadShelf(chain: string, pages: number, signal: AbortSignal): Promise<Shelf> {
  const node = client(chain);
  const items: Shelf['items'] = [];
  let after: string | undefined;
  try {
    do {
      const page = await node.call('applications.list', { after, count: PAGE_SIZE }, { signal });
      items.push(...await Promise.all(page.items.map(({ name = '' }) =>
        node.call('app.status', { name }, { signal }))));
      after = page.next ?? undefined;
    } while (after && --pages > 0);
    return { chain, items, hasMore: after !== undefined };
  } catch (error) {
    return { chain, items, error: error instanceof AccessError ? undefined : error };
  }
}

export function Browse() {
  const [pages, setPages] = useState(1);
  const [filter, setFilter] = useState('');
  const query = useQuery(async (signal) => {
    const chains = await client().call('chain.list', {}, { signal });
    return Promise.all(chains.map(({ name }) => loadShelf(name, pages, signal)));
  }, [], `${pages} ${useStore(clock) >> 3}`);
  return (
    <>
      <Heading title={t('name')} subtitle={t('intro')} />
      <div class="filter">
        <Field label={t('search')} type="search" value={filter} onValue={setFilter} />
      </div>
      <Loaded query={query}>{(shelves) => (
        <>
          <Shelves shelves={shelves} filter={filter.trim().toLowerCase()} />
          {shelves.some(({ hasMore }) => hasMore) && (
            <div class="row"><Button onClick={() => setPages(pages + 1)}>{t('more')}</Button></div>
          )}
        </>
      )}</Loaded>
    </>
  );
}

function Shelves({ shelves, filter }: { shelves: Shelf[]; filter: string }) {
  if (isAddress(filter)) {
    return (
      <Card title={t('openContract')}>
        <div class="row">
          {shelves.map(({ chain }) =>
            <a class="button plain" href={href([chain, filter])}>{t('onChain', { chain })}</a>)}
        </div>
      </Card>
    );
  }
  const matches = ({ application, version }: ApiAppStatusResult) =>
    `${application?.name} ${version?.title ?? ''}`.toLowerCase().includes(filter);
  const shown = shelves.map((shelf) => ({ ...shelf, items: shelf.items.filter(matches) }))
    .filter(({ items, error }) => items.length > 0 || error);
  if (shown.length === 0) {
    return (
      <Card>
        <p class="empty">{t(filter ? 'noMatch' : 'none')}</p>
      </Card>
    );
  }
  return (
    <>
      {shown.map(({ chain, items, error }) => (
        <section key={chain} class="stack">
          <h2>{t('onChain', { chain })}</h2>
          <ErrorNotice error={error} />
          <div class="tiles">{items.map((status) => <Tile chain={chain} status={status} />)}</div>
        </section>
      ))}
    </>
  );
}

function Tile({ chain, status }: { chain: string; status: ApiAppStatusResult }) {
  const { application, version } = status;
  const name = application?.name ?? '';
  return (
    <article class="card tile">
      <div class="identity">
        <Emblem name={name} />
        <div>
          <h3><a href={href([chain, name])}><UserText text={version?.title ?? name} /></a></h3>
          <p class="muted small"><UserText text={`${name} ${version?.label ?? ''}`} /></p>
        </div>
      </div>
      <Facts items={[
        [t('publisher'), application && <Address value={application.owner} />],
        [t('price'), version
          && <Price chain={chain} amount={version.use_fee} periodMs={+version.use_period_ms} />],
        [t('state'), <StateBadge {...status} />],
      ]} />
    </article>
  );
}
