// SPDX-License-Identifier: Apache-2.0
import { useEffect } from 'preact/hooks';
import {
  client, CopyButton, ErrorNotice, Frame, href, Loading, navigate, Notice, route, start, useQuery,
  useRoute, useStore, type Store,
} from '../common/index.js';
import { releases } from './actions.js';
import { account, chain, getSession, outage, run, token } from './api.js';
import { styleNonce } from './editor-setup.js';
import { Factory } from './factory.js';
import { Confirmation } from './questions.js';
import { t } from './strings.js';
import { Workbench } from './workbench.js';
import { active, documents, openProject, refresh } from './workspace.js';
import './style.css';

const SCAN_MS = 1500;

/** The secret moves from the address to the browser's storage, so that no bookmark keeps it. */
function takeSecret(): void {
  const secret = route.value.query.get('secret');
  if (secret === null) return;
  token.set(secret);
  navigate(href(route.value.path), { replace: true });
}

async function begin() {
  const session = await getSession();
  styleNonce.set(session.style_nonce);
  await (active.value ? refresh() : openProject('.'));
  return session;
}

async function watchDisk(): Promise<never> {
  for (;;) {
    await new Promise((resolve) => setTimeout(resolve, SCAN_MS));
    // A lost server has a notice of its own, and anything else is tried again.
    if (!document.hidden && styleNonce.value) await refresh().catch(() => {});
  }
}

function Choose({ label, store, names }: { label: string; store: Store<string>; names: string[] }) {
  const value = useStore(store);
  useEffect(() => {
    if (names.length > 0 && !names.includes(store.value)) store.set(names[0]!);
  }, [names.join()]);
  return (
    <label class="choose">
      <span class="muted">{label}</span>
      <select value={value} onChange={(event) => store.set(event.currentTarget.value)}>
        {[...new Set([...names, value])].map((name) => <option key={name}>{name}</option>)}
      </select>
    </label>
  );
}

function Page() {
  const isFactory = useRoute().path[0] === 'factory';
  const { data: session, error } = useQuery(begin, []);
  const chains = useQuery(() => client().call('chain.list', {}), [], useStore(releases))
    .data?.map(({ name }) => name) ?? [];
  const keys = useQuery(() => run<{ name: string; address: string }[]>('key list'), []).data ?? [];
  const [lost, signer] = [useStore(outage), useStore(account)];
  const address = keys.find(({ name }) => name === signer)?.address;
  const tools = session && (
    <>
      <nav class="views" aria-label={t('views')}>
        <a href={href([])} aria-current={!isFactory && 'page'}>{t('editor')}</a>
        <a href={href(['factory'])} aria-current={isFactory && 'page'}>{t('factory')}</a>
      </nav>
      <span class="muted small node">{t('node', { node: session.node })}</span>
      <Choose label={t('chain')} store={chain} names={chains} />
      <Choose label={t('account')} store={account} names={keys.map(({ name }) => name)} />
      {address && <CopyButton text={address} />}
    </>
  );
  return (
    <Frame name={t('ide')} width="full" tools={tools}>
      {lost ? <Notice tone="danger" title={t(lost)}>{t(`${lost}Help`)}</Notice>
        : <ErrorNotice error={error} />}
      <Confirmation />
      {!session ? !error && <Loading />
        : isFactory ? <Factory chains={chains} /> : <Workbench folder={session.folder} />}
    </Frame>
  );
}

takeSecret();
route.subscribe(takeSecret);
addEventListener('beforeunload', (event) => {
  if (documents.value.some(({ isEdited }) => isEdited)) event.preventDefault();
});
void watchDisk();
start(Page, { hasConfig: false });
