// SPDX-License-Identifier: Apache-2.0
// The registrar's page, at #/CHAIN/STAGE.
import { useState } from 'preact/hooks';
import {
  Button, Card, client, Field, Frame, Heading, href, loadAccess, Loaded, navigate, Notice,
  StaffButton, start, Tabs, token, useQuery, useRoute, useStore, WalletButton, type Access,
} from '../common/index.js';
import { findWallet } from '../common/wallet-link.js';
import { loadSubject, type Desk, type Subject } from './approval.js';
import { RequestCard } from './card.js';
import { ask, type Stage } from './model.js';
import { missingSettings, Unavailable, useTick } from './parts.js';
import { Revocation } from './revocation.js';
import { t } from './strings.js';

const POLL_MS = 4000;
const ADDRESS = /^v[ts]1[a-z0-9]{40}$/i;
const STAGES: Stage[] = ['open', 'filed', 'declined'];

/** Returns nothing if the caller may not see the requests. */
async function openDesk(chain: string, access: Access): Promise<Desk | undefined> {
  const { account, granted, rights } = access;
  const isStaff = granted && rights.includes('read');
  if (!account && !isStaff) return undefined;
  const { registrars } = await client(chain).call('chain.registrars', {});
  const registrar = account && registrars.includes(account)
    ? { account, wallet: await findWallet() } : undefined;
  const subjects = new Map<string, Promise<Subject>>();
  const subjectOf = (name: string) => {
    if (!subjects.has(name)) {
      subjects.set(name, loadSubject(chain, name));
      subjects.get(name)!.catch(() => subjects.delete(name));
    }
    return subjects.get(name)!;
  };
  return registrar || isStaff ? { chain, registrars, registrar, subjectOf } : undefined;
}

function List({ desk, stage, search }: { desk: Desk; stage: Stage; search: string }) {
  const [from, setFrom] = useState<number>();
  const query =
    useQuery(() => ask('list', desk.chain, { stage, search, from }), [from], useTick(POLL_MS));
  return (
    <Loaded query={query}>{({ items, next }) => (
      <>
        {items.length === 0 && <p class="empty">{t(search ? 'noMatch' : `${stage}Empty`)}</p>}
        {items.map((request) =>
          <RequestCard key={request.id} desk={desk} request={request} onChange={query.reload} />)}
        <div class="row end">
          {from !== undefined && <Button onClick={() => setFrom(undefined)}>{t('first')}</Button>}
          {next !== null && <Button onClick={() => setFrom(next)}>{t('next')}</Button>}
        </div>
      </>
    )}</Loaded>
  );
}

function Lists({ desk }: { desk: Desk }) {
  const { path } = useRoute();
  const stage = STAGES.find((known) => known === path[1]) ?? 'open';
  const [typed, setTyped] = useState('');
  const search = typed.trim();
  const [isRevoking, setRevoking] = useState(false);
  const [last, setLast] = useState<number>();
  return (
    <>
      <Tabs label={t('lists')} items={STAGES.map((item) => (
        { href: href([desk.chain, item]), label: t(`${item}List`), isCurrent: item === stage }))} />
      <Field label={t('search')} type="search" maxLength={200} value={typed} onValue={setTyped} />
      {!desk.registrar && <Notice>{t('readOnly')}</Notice>}
      {/* An account can have roles without a request. */}
      {desk.registrar && ADDRESS.test(search) && (
        <div class="row"><Button onClick={() => setRevoking(true)}>{t('anyAccount')}</Button></div>
      )}
      {last && <Notice tone="good">{t('revokedIn', { height: last })}</Notice>}
      {isRevoking && (
        <Revocation chain={desk.chain} account={search} signer={desk.registrar!.account}
          onEnd={(sent) => {
            setLast(sent?.height);
            setRevoking(false);
          }} />
      )}
      <List key={[stage, search, last].join()} desk={desk} stage={stage} search={search} />
    </>
  );
}

function Entrance({ chain }: { chain: string }) {
  const query = useQuery(async (signal) => {
    const access = await loadAccess(client(chain), signal);
    return { access, desk: await openDesk(chain, access) };
  }, [chain]);
  return (
    <Loaded query={query}>{({ access, desk }) => {
      const { account, sign_in } = access;
      const settings = missingSettings(chain, sign_in);
      if (settings.length > 0) return <Unavailable settings={settings} />;
      return desk ? <Lists desk={desk} /> : (
        <Card>
          <div class="stack">
            {account && <Notice tone="warning">{t('notRegistrar', { account })}</Notice>}
            <p>{t('whoMay')}</p>
            <WalletButton />
            <StaffButton access={access} />
          </div>
        </Card>
      );
    }}</Loaded>
  );
}

start(() => {
  const chains = useQuery((signal) => client().call('chain.list', {}, { signal }), []);
  const listed = chains.data?.map(({ name }) => name) ?? [];
  const chain = useRoute().path[0] ?? listed[0] ?? 'main';
  const names = [...new Set([...listed, chain])];
  return (
    <Frame name={t('name')} width="narrow" withToken>
      <Heading title={t('name')} subtitle={t('intro')}>
        {names.length > 1 && (
          <select aria-label={t('chain')} value={chain}
            onChange={({ currentTarget: { value } }) => navigate(href([value]))}>
            {names.map((name) => <option key={name} value={name}>{name}</option>)}
          </select>
        )}
      </Heading>
      {/* Nothing that one session has loaded may stay for the next. */}
      <Entrance key={`${chain}/${useStore(token)}`} chain={chain} />
    </Frame>
  );
});
