// SPDX-License-Identifier: Apache-2.0
// What the wallet shows about signing in, and the sites that it remembers.
import { useEffect } from 'preact/hooks';
import {
  Button, Card, client, href, isCustomer, loadAccess, Notice, Table, token, useQuery, useStore,
  useTask, type Parent,
} from '../common/index.js';
import { clock, type Chain } from './chains.js';
import { loadTerms, refusals, signInTo, storedToken } from './keyring.js';
import { Party, Problem } from './parts.js';
import { t } from './strings.js';
import { update, useContents, type Account, type PasskeyAccount, type Site } from './vault.js';

/** The passkeys that have asked by themselves in this window. After that they need a click. */
const prompted = new Set<string>();

/** The chains on which the wallet may read more than its own accounts. Undefined while it asks. */
export function useReadable(chains?: Chain[]): Chain[] | undefined {
  const { data: names } = useQuery(async (signal) => {
    const answers = await Promise.all((chains ?? []).map(async ({ name }) =>
      isCustomer(await loadAccess(client(name), signal)) ? [] : [name]));
    return chains && answers.flat();
  }, [chains?.map(({ id }) => id).join()]);
  return names && chains?.filter(({ name }) => names.includes(name));
}

function PasskeySignIn({ account, audience }: { account: PasskeyAccount; audience: string }) {
  const task = useTask(() => signInTo(account, audience));
  useEffect(() => {
    if (!prompted.has(account.address) && !document.hidden) void task.run();
    prompted.add(account.address);
  }, []);
  return (
    <>
      <Notice title={t('passkeySignIn')}>
        <p>{t('passkeySignInHelp')}</p>
        <Button variant="primary" isBusy={task.isBusy} onClick={() => task.run()}>
          {t('signIn')}
        </Button>
      </Notice>
      <Problem error={task.error} />
    </>
  );
}

function Obstacle({ account, audience }: { account: Account; audience: string }) {
  const refused = <Notice tone="warning">{t('signInRefused')}</Notice>;
  if (account.kind === 'key') return refused;
  if (account.kind !== 'passkey') return <Notice>{t('cannotSignIn')}</Notice>;
  return (
    <>
      {refusals.value.includes(account.address) && refused}
      <PasskeySignIn key={account.address} account={account} audience={audience} />
    </>
  );
}

/** Says why an account is not signed in. Its content stays if some chain is readable anyway. */
export function SignedIn(props: Parent & { account: Account; readable?: Chain[] }) {
  const { account, readable, children } = props;
  const tick = useStore(clock);
  const { data: terms, error } = useQuery(loadTerms, [], tick >> 2);
  const isRefused = useStore(refusals).includes(account.address);
  const hasPasted = useStore(token) !== '';
  useContents();
  const isIn = account.kind === 'key' ? !isRefused : storedToken(account.address) !== '';
  const audience = !hasPasted && !isIn && terms?.audience;
  const isNeeded = !readable?.length;
  return (
    <>
      {audience && (isNeeded || account.kind === 'passkey') && (
        <Obstacle account={account} audience={audience} />
      )}
      {(isIn || terms || error) && !(audience && isNeeded) && children}
    </>
  );
}

export function NeedsStaff() {
  return (
    <Notice title={t('needsStaff')}><a href={href(['overview'])}>{t('overview')}</a></Notice>
  );
}

export function rememberSite(site: Site): void {
  update(({ sites = [] }) =>
    ({ sites: [...sites.filter(({ origin }) => origin !== site.origin), site] }));
}

export function Sites() {
  const { sites = [] } = useContents();
  const forget = (origin: string) =>
    update((old) => ({ sites: old.sites?.filter((site) => site.origin !== origin) }));
  return sites.length === 0 ? null : (
    <Card title={t('sites')} flush>
      <Table label={t('sites')} rows={sites} rowKey={({ origin }) => origin} columns={[
        { title: t('site'), cell: ({ origin }) => <b class="user-text">{origin}</b> },
        { title: t('account'), cell: ({ address }) => <Party address={address} /> },
        { title: t('siteMay'), cell: ({ maySignIn }) => t(maySignIn ? 'maySignIn' : 'mayConnect') },
        {
          title: t('actions'),
          cell: ({ origin }) => <Button onClick={() => forget(origin)}>{t('forgetSite')}</Button>,
          isNumeric: true,
        },
      ]} />
    </Card>
  );
}
