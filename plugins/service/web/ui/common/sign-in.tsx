// SPDX-License-Identifier: Apache-2.0
// The ways to begin and to end the session that all pages of an origin share.
import { Client, signOut } from '@vtchain/client';
import { useState } from 'preact/hooks';
import { hasLostAccount, loadAccess, signedIn, useAccess, type Access } from './access.js';
import { Button, Card, Dialog, Field, Form, IconButton } from './controls.js';
import { catalogue } from './language.js';
import { calmClock } from './liveness.js';
import { beginSession, connectOptions, endSession, ending, fetchWith, token } from './node.js';
import { ErrorNotice, Notice } from './notices.js';
import { useQuery, useTask } from './query.js';
import { useStore } from './store.js';
import { Facts } from './tables.js';
import { Address, Time, UserText } from './values.js';
import { findWallet } from './wallet-link.js';

const t = catalogue({
  signIn: ['Sign in', '登录'],
  signOut: ['Sign out', '退出登录'],
  session: ['Your session', '当前登录'],
  walletHelp: [
    'Your wallet proves who you are. If you have none yet, you can make one in the next step.',
    '由钱包证明您的身份。如果还没有钱包，可在下一步创建。',
  ],
  withWallet: ['Sign in with your wallet', '使用钱包登录'],
  asStaff: ['Sign in as staff', '员工登录'],
  withToken: ['Enter a token', '输入令牌'],
  expired: ['Your session has ended. Sign in again to go on.', '登录已失效，请重新登录以继续。'],
  revoked: ['A registrar has revoked your account’s certificate.', '注册机构已吊销您账户的证书。'],
  understood: ['I understand', '知道了'],
  lostTitle: ['This key does not control the account', '此密钥已无权控制该账户'],
  lost: [
    'The key with which you signed in has been replaced, or has yet to take the account over. Sign '
      + 'out, and sign in with the account’s present key.',
    '您登录所用的密钥已被更换，或尚未接管该账户。请退出登录，再用账户现行的密钥登录。',
  ],
  who: ['Signed in as', '登录身份'],
  until: ['Until', '有效期至'],
  everywhere: ['Signing out applies to all tabs of this site.', '退出登录对本站的所有标签页生效。'],
  forgetOnly: ['Only remove it from this browser', '仅从本浏览器移除'],
  noRightsTitle: ['Your sign-in gives no access here', '当前登录无权访问此处'],
  noRights: [
    'Check the address, ask the operator for access, or sign out and sign in as somebody else.',
    '请检查网址、向运营方申请权限，或退出后以其他身份登录。',
  ],
  token: ['Access token', '访问令牌'],
  tokenHelp: [
    'The node’s operator issues tokens. This browser keeps it until you sign out.',
    '令牌由节点运营方签发。本浏览器会保存令牌，直到您退出登录。',
  ],
  tokenInvalid: ['A token has no spaces or special characters.', '令牌不能包含空格或特殊字符。'],
  tokenUse: ['Use the token', '使用令牌'],
});

/** A multisig account's sign-in is the longest token. */
const TOKEN_MAX = 16_384;

const offersWallet = ({ sign_in }: Access) => sign_in.includes(location.origin);
/** The wallet signs in with its own keys, and the page for staff is on the other origin. */
const isWallet = location.pathname.startsWith('/wallet/');

export function offersSignIn(access?: Access): boolean {
  return access !== undefined && !isWallet && (offersWallet(access) || access.oidc !== null);
}

/** Throws an AccessError, and keeps the present session, if the node refuses the token. */
export async function signInWith(candidate: string): Promise<void> {
  const fetch = (url: string, init: RequestInit) => fetchWith(candidate, url, init);
  await loadAccess(new Client({ ...connectOptions('main'), token: candidate, fetch }));
  beginSession(candidate);
}

function TokenForm() {
  const [text, setText] = useState('');
  const task = useTask(() => signInWith(text.trim()));
  const isValid = /^[!-~]*$/.test(text.trim());
  return (
    <Form onSubmit={() => isValid && task.run()}>
      <Field label={t('token')} type="password" required maxLength={TOKEN_MAX} value={text}
        onValue={setText} help={t('tokenHelp')} error={isValid ? undefined : t('tokenInvalid')} />
      <ErrorNotice error={task.error} />
      <div class="row end">
        <Button type="submit" variant="primary" isBusy={task.isBusy}>{t('tokenUse')}</Button>
      </div>
    </Form>
  );
}

export function WalletButton() {
  const wallet = findWallet();
  const task = useTask(async () => signInWith((await wallet.signIn()).token));
  // While the request waits, another click brings the window back.
  const click = () => (task.isBusy ? wallet.open() : task.run());
  return (
    <>
      <p>{t('walletHelp')}</p>
      <ErrorNotice error={task.error} />
      <Button variant="primary" isBusy={task.isBusy} onClick={click}>
        {t('withWallet')}
      </Button>
    </>
  );
}

/** Shows nothing unless the node names a provider. */
export function StaffButton({ access }: { access: Access }) {
  const back = new URLSearchParams({ back: location.pathname + location.search + location.hash });
  return access.oidc && (
    <a class={`button ${offersWallet(access) ? 'plain' : 'primary'}`}
      href={`/sign-in/?${String(back)}`}>{t('asStaff')}</a>
  );
}

function Ways({ access }: { access?: Access }) {
  const [wantsToken, setWantsToken] = useState(false);
  const hasExpired = ['expired', 'revoked'].includes(useStore(ending));
  const isOffered = access && offersSignIn(access);
  return (
    <div class="stack">
      {hasExpired && <Notice>{t('expired')}</Notice>}
      {isOffered && offersWallet(access) && <WalletButton />}
      {isOffered && <StaffButton access={access} />}
      {wantsToken || !isOffered ? <TokenForm /> : (
        <Button variant="quiet" onClick={() => setWantsToken(true)}>{t('withToken')}</Button>
      )}
    </div>
  );
}

/** Ends the session at the nodes, and then in all tabs. */
export async function endSignIn(): Promise<void> {
  const bearer = token.value;
  const fetch = (url: string, init: RequestInit) => fetchWith(bearer, url, init);
  // An operator's token is not this user's to end.
  if (!bearer.startsWith('vtc_')) await signOut(bearer, { nodes: [location.origin], fetch });
  endSession('signedOut');
}

/** Says on every view that the chain has ended the session, or has made it worthless. */
export function SessionNotice() {
  const account = useStore(signedIn);
  const { data: isLost } = useQuery(async (signal) => account !== '' && hasLostAccount(signal),
    [account], useStore(calmClock));
  if (useStore(ending) === 'revoked') {
    return (
      <Notice tone="danger">
        <p>{t('revoked')}</p>
        <Button onClick={() => ending.set('')}>{t('understood')}</Button>
      </Notice>
    );
  }
  return isLost ? <Notice tone="danger" title={t('lostTitle')}>{t('lost')}</Notice> : null;
}

function Session({ access }: { access?: Access }) {
  const { account, principal, expires_ms: until } = access ?? {};
  const task = useTask(endSignIn);
  return (
    <div class="stack">
      <Facts items={[
        [t('who'), account ? <Address value={account} full />
          : <UserText text={principal ?? t('token')} />],
        Boolean(until) && [t('until'), <Time ms={Number(until)} />],
      ]} />
      <p class="muted small">{t('everywhere')}</p>
      <ErrorNotice error={task.error} />
      <div class="row end">
        {task.error !== undefined && (
          <Button onClick={() => endSession('signedOut')}>{t('forgetOnly')}</Button>
        )}
        <Button variant="primary" isBusy={task.isBusy} onClick={() => task.run()}>
          {t('signOut')}
        </Button>
      </div>
    </div>
  );
}

/** Takes the place of a view that the caller may not see. */
export function SignInCard({ access }: { access?: Access }) {
  return (
    <div class="sign-in">
      {useStore(token)
        ? <Card title={t('noRightsTitle')}>
          <div class="stack"><p>{t('noRights')}</p><Session access={access} /></div>
        </Card>
        : <Card title={t('signIn')}><Ways access={access} /></Card>}
    </div>
  );
}

/** The button in the header. Its dialog closes when the session changes. */
export function SessionSwitch() {
  const current = useStore(token);
  const [openFor, setOpenFor] = useState<string>();
  const { data: access } = useAccess();
  if (openFor !== undefined && openFor !== current) setOpenFor(undefined);
  const isOffered = offersSignIn(access);
  const title = t(current ? 'session' : isOffered ? 'signIn' : 'token');
  return (
    <>
      <IconButton icon={current ? 'signedIn' : isOffered ? 'person' : 'key'} label={title}
        onClick={() => setOpenFor(current)} />
      {openFor === current && (
        <Dialog title={title} onClose={() => setOpenFor(undefined)}>
          {current ? <Session access={access} /> : <Ways access={access} />}
        </Dialog>
      )}
    </>
  );
}
