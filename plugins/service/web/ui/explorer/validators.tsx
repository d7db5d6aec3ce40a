// SPDX-License-Identifier: Apache-2.0
import type { ApiNodeStatusResult } from '@vtchain/client';
import {
  Address, Badge, Card, client, formatDuration, formatNumber, Hash, Heading, Loaded, Notice, Table,
  termLabel, Time, useQuery, UserText,
} from '../common/index.js';
import { askIndex, hasIndex, paged, PAGE_SIZE, useLive, usePage } from './data.js';
import { useTicks } from './live.js';
import {
  BlockLink, Native, PagedTable, Sections, useNumericFrom, type ChainProps, type ViewProps,
} from './parts.js';
import { t } from './strings.js';

const DAY_MS = 86_400_000;
/** The node's own warnings begin at the same age. */
const [NOTICE_MS, URGENT_MS] = [90 * DAY_MS, 7 * DAY_MS];
const RECORDS_READ = 200;

interface Certificate {
  name: string;
  expiresMs: number;
  /** Set for a certificate that a registrar has recorded on the chain. */
  id?: string;
}

export function Validators({ chain, id: tab }: ViewProps) {
  const certificates = useQuery((signal) => loadCertificates(chain, signal), [chain], useTicks());
  const near = certificates.data?.filter(({ expiresMs }) =>
    Math.abs(expiresMs - Date.now()) < NOTICE_MS) ?? [];
  return (
    <>
      <Heading title={t('validators')} />
      {near.length > 0 && (
        <Notice tone="warning" title={t('nearExpiry', { count: near.length })}>
          <UserText text={near.slice(0, PAGE_SIZE).map(({ name }) => name).join(', ')} />
        </Notice>
      )}
      <Sections path={[chain, 'validators']} tab={tab} views={{
        current: () => <Card flush><Members chain={chain} /></Card>,
        candidates: () => <Card flush><Candidates chain={chain} /></Card>,
        certificates: () => (
          <Card flush>
            <Loaded query={certificates}>{(rows) => <Certificates rows={rows} />}</Loaded>
          </Card>
        ),
        revocations: () => <Card flush><Revocations chain={chain} /></Card>,
        offences: () => <Card flush><Offences chain={chain} /></Card>,
      }} />
    </>
  );
}

function Members({ chain }: ChainProps) {
  // A validator can leave without a new block.
  const query = useQuery(async (signal) => {
    const [status, epochs, directory] = await Promise.all([
      client(chain).call('chain.status', {}, { signal }),
      client(chain).call('chain.epochs', { count: 1 }, { signal }),
      client(chain).call('chain.directory', { count: 1000 }, { signal }),
    ]);
    const { members, keys, weights } = paged(epochs).items[0]!;
    return members.map((name, i) => ({
      name,
      key: keys?.[i] ?? '',
      weight: weights?.[i] ?? '',
      isUp: !status.validators_unreachable.includes(name),
      entry: paged(directory).items.find((entry) => entry.name === name),
    }));
  }, [chain], useTicks());
  return (
    <Loaded query={query}>{(rows) => (
      <Table label={t('validators')} rows={rows} columns={[
        { title: t('name'), cell: ({ name }) => <strong><UserText text={name} /></strong> },
        { title: t('organisation'), cell: ({ entry }) => <UserText text={entry?.organisation} /> },
        { title: t('publicKey'), cell: ({ key }) => <Hash value={key} /> },
        { title: t('weight'), cell: ({ weight }) => formatNumber(weight), isNumeric: true },
        { title: t('connection'), cell: ({ isUp }) =>
          <Badge tone={isUp ? 'good' : 'danger'}>{t(isUp ? 'reachable' : 'unreachable')}</Badge> },
      ]} />
    )}</Loaded>
  );
}

function Candidates({ chain }: ChainProps) {
  const query = useLive(chain, (signal) => client(chain).call('stake.candidates', {}, { signal }));
  const token = (value: string) => <Native chain={chain} value={value} />;
  return (
    <Loaded query={query}>{(rows) => (
      <Table label={t('candidates')} rows={rows} empty={t('noCandidates')} columns={[
        { title: t('name'), cell: ({ name, jailed_until }) => <>
          <UserText text={name} />{' '}
          {jailed_until !== null && <Badge tone="danger">{t('jailed')}</Badge>}
        </> },
        { title: t('account'), cell: ({ address }) => <Address value={address} /> },
        { title: t('votes'), cell: ({ votes }) => token(votes), isNumeric: true },
        { title: t('ownStake'), cell: ({ own }) => token(own), isNumeric: true },
        { title: t('slashed'), cell: ({ slashed }) => token(slashed), isNumeric: true },
      ]} />
    )}</Loaded>
  );
}

function nodeCertificates({ name, certificate, peers }: ApiNodeStatusResult): Certificate[] {
  return [
    { name, expiresMs: certificate?.expires_ms ?? 0 },
    ...peers.map((peer) => ({ name: peer.name ?? '', expiresMs: peer.cert_expires_ms })),
  ].filter(({ expiresMs }) => expiresMs > 0);
}

/** Those of the nodes and the newest on the chain, the first to expire at the top. */
async function loadCertificates(chain: string, signal: AbortSignal): Promise<Certificate[]> {
  const found = nodeCertificates(await client(chain).call('node.status', {}, { signal }));
  if (await hasIndex(chain, signal)) {
    const newest = { kind: 'certificate', count: RECORDS_READ };
    const seen = new Set<string>();
    for (const { tx, code } of (await askIndex(chain, 'transactions', newest, signal)).items) {
      if (!('not_after_ms' in tx) || code !== 'done' || seen.has(tx.certificate)) continue;
      seen.add(tx.certificate);
      if (tx.state === 'revoked') continue;
      found.push({ name: tx.name ?? '', expiresMs: Number(tx.not_after_ms), id: tx.certificate });
    }
  }
  // A node's certificate that is also recorded on the chain is listed once, with its id.
  const isRecorded = ({ name, expiresMs }: Certificate) =>
    found.some((other) => other.id && other.name === name && other.expiresMs === expiresMs);
  return found.filter((one) => one.id || !isRecorded(one))
    .sort((a, b) => a.expiresMs - b.expiresMs);
}

function Certificates({ rows }: { rows: Certificate[] }) {
  const badge = (left: number) => left <= 0 ? <Badge tone="danger">{t('expired')}</Badge> : (
    <Badge tone={left < URGENT_MS ? 'danger' : left < NOTICE_MS ? 'warning' : 'good'}>
      {formatDuration(left < DAY_MS ? left : left - (left % DAY_MS))}
    </Badge>
  );
  return (
    <Table label={t('certificates')} rows={rows} columns={[
      { title: t('name'), cell: ({ name }) => <UserText text={name} /> },
      { title: t('certificate'), cell: ({ id }) => id ? <Hash value={id} /> : t('ofNode') },
      { title: t('expires'), cell: ({ expiresMs }) => <Time ms={expiresMs} /> },
      { title: t('timeLeft'), cell: ({ expiresMs }) => badge(expiresMs - Date.now()) },
    ]} />
  );
}

/** The API puts the oldest item of a page first. */
export function newestFirst<T>({ items, next }: { items: T[]; next: number | string | null }) {
  return { items: [...items].reverse(), next: next === null ? null : String(next) };
}

function Revocations({ chain }: ChainProps) {
  const params = { before: useNumericFrom(), count: PAGE_SIZE };
  const query = usePage(chain, async (signal) =>
    newestFirst(paged(await client(chain).call('chain.revocations', params, { signal }))), params);
  return (
    <PagedTable label={t('revocations')} query={query} columns={[
      { title: t('name'), cell: (row) => <UserText text={row.name} /> },
      { title: t('certificate'), cell: (row) => <Hash value={row.certificate} /> },
      { title: t('reason'), cell: (row) => termLabel(row.reason ?? 'unspecified') },
      { title: t('registrar'), cell: (row) => <Address value={row.registrar} /> },
      { title: t('block'), cell: (row) => <BlockLink chain={chain} height={row.height} /> },
    ]} />
  );
}

function Offences({ chain }: ChainProps) {
  const params = { before: useNumericFrom(), count: PAGE_SIZE };
  const query = usePage(chain, async (signal) =>
    newestFirst(paged(await client(chain).call('chain.offences', params, { signal }))), params);
  return (
    <PagedTable label={t('offences')} query={query} columns={[
      { title: t('offender'), cell: (row) => <Address value={row.offender} /> },
      { title: t('reporter'), cell: (row) => <Address value={row.reporter} /> },
      { title: t('block'), cell: (row) => <BlockLink chain={chain} height={row.height} /> },
      { title: t('slashed'), cell: (row) => <Native chain={chain} value={row.slashed} />,
        isNumeric: true },
    ]} />
  );
}
