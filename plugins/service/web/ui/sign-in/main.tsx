// SPDX-License-Identifier: Apache-2.0
// Signs staff in for all pages of the origin. Only this page may contact the provider, and only
// it has the code for that.
import { messageOf } from '@vtchain/client/errors';
import { useEffect } from 'preact/hooks';
import {
  catalogue, client, ending, Frame, Heading, loadAccess, Loading, Notice, signInWith, start,
  UserText, useTask,
} from '../common/index.js';
import { loginUrl, newAttempt, redeem, type Attempt } from './provider.js';

const t = catalogue({
  name: ['Sign-in', '登录'],
  title: ['Sign in as staff', '员工登录'],
  failed: ['You are not signed in', '未能登录'],
  noProvider: ['This node has no sign-in for staff.', '本节点未启用员工登录。'],
  noAttempt: ['This sign-in was not begun in this tab.', '本次登录不是在此标签页发起的。'],
  unreachable: [
    'The provider {issuer} does not answer, or does not allow this site to ask it.',
    '身份提供方 {issuer} 没有应答，或不允许本站访问。',
  ],
  again: ['Try again', '重试'],
  back: ['Go back', '返回'],
});

const ENTRY = 'vtchain.attempt';
const query = new URLSearchParams(location.search);
const isAnswer = query.has('state');
const begun = JSON.parse(sessionStorage.getItem(ENTRY) ?? 'null') as
  (Attempt & { back: string }) | null;
const back = ownPage(isAnswer ? begun?.back : query.get('back'));

/** A link to this page must not lead on to another site. */
function ownPage(wanted?: string | null): string {
  const isOwn = /^\/(?!sign-in\/)[a-z-]+\//.test(wanted ?? '');
  return isOwn ? wanted! : '/explorer/';
}

async function proceed(): Promise<void> {
  sessionStorage.removeItem(ENTRY);
  // The code must not stay in the history, and a reload then begins again.
  history.replaceState(null, '', `?${String(new URLSearchParams({ back }))}`);
  const { oidc } = await loadAccess(client());
  if (!oidc) throw new Error(t('noProvider'));
  const explain = (error: unknown) => {
    throw error instanceof TypeError ? new Error(t('unreachable', { issuer: oidc.issuer })) : error;
  };
  if (isAnswer) {
    if (!begun) throw new Error(t('noAttempt'));
    await signInWith(await redeem(oidc, begun, query).catch(explain));
    return location.replace(back);
  }
  const attempt = newAttempt();
  sessionStorage.setItem(ENTRY, JSON.stringify({ ...attempt, back }));
  location.replace(await loginUrl(oidc, attempt, ending.value === 'signedOut').catch(explain));
}

function reasonOf(error: unknown): string {
  const { error: code, error_description: text } = Object(error) as Record<string, string>;
  return text ?? code ?? messageOf(error);
}

start(() => {
  const task = useTask(proceed);
  useEffect(() => void task.run(), []);
  return (
    <Frame name={t('name')} width="narrow">
      <Heading title={t('title')} />
      {!task.error ? <Loading /> : (
        <>
          <Notice tone="danger" title={t('failed')}>
            <UserText text={reasonOf(task.error)} />
          </Notice>
          <div class="row">
            <a class="button primary" href={location.search}>{t('again')}</a>
            <a class="button plain" href={back}>{t('back')}</a>
          </div>
        </>
      )}
    </Frame>
  );
});
