// SPDX-License-Identifier: Apache-2.0
// The window in which the user answers another page.
import { decodeSignIn } from '@vtchain/client/sign-in';
import { useEffect, useState } from 'preact/hooks';
import { PausedNotice } from '../apps/parts.js';
import {
  Address,
  Button,
  calmClock,
  Card,
  Checkbox,
  client,
  Facts,
  Field,
  formatDuration,
  Heading,
  Loading,
  Notice,
  useQuery,
  UserText,
  useStore,
  useTask,
  type Parent,
} from '../common/index.js';
import type { LinkRequest, ReadRequest } from '../common/wallet-link.js';
import { canonical, signsAlone } from './accounts.js';
import { pagesOrigin, type Chain } from './chains.js';
import { recordHandedOver } from './delivery.js';
import { sign } from './draft.js';
import { fileFacts } from './file-wording.js';
import { loadTerms, signInTo } from './keyring.js';
import { answer, asked, lastAsker, type Asked } from './link.js';
import { useLiveReview, useRepeated } from './live-review.js';
import { fill, Problem } from './parts.js';
import { findFile, loadKeyedReview, readFile } from './private-files.js';
import { loadReview } from './review.js';
import { rememberSite, SignedIn } from './sign-in.js';
import { Standing } from './standing.js';
import { t } from './strings.js';
import { Summary } from './summary.js';
import { contents, useContents, type KeyAccount, type SoleAccount } from './vault.js';

/** A click that was meant for something else must not answer a request that has just appeared. */
const ARMING_MS = 500;
const TITLES = {
  account: 'accountRequest',
  signIn: 'signInRequest',
  read: 'readRequest',
  sign: 'signRequest',
  grant: 'signRequest',
  readerKey: 'signRequest',
} as const;

export function Asker({ origin, request: { application } }: Asked) {
  const isOwn = useStore(pagesOrigin) === origin;
  const isKnown = useStore(contents)?.sites?.some((site) => site.origin === origin);
  return (
    <Notice tone={isOwn || isKnown ? 'info' : 'warning'} title={t('asks', { origin })}>
      {application && (
        <p>
          {fill(t('onBehalf'), {
            name: (
              <b>
                <UserText text={application} />
              </b>
            ),
          })}
        </p>
      )}
      <p class="small">{t(isOwn ? 'ownPage' : isKnown ? 'rememberedPage' : 'otherPage')}</p>
    </Notice>
  );
}

/** Give it a key that changes with what is approved. */
function Decision(props: Parent & { which: Asked; onApprove?: () => Promise<void> }) {
  const { which, onApprove, children } = props;
  const [isArmed, setArmed] = useState(false);
  const task = useTask(async () => onApprove!());
  useEffect(() => {
    const timer = setTimeout(() => setArmed(true), ARMING_MS);
    return () => clearTimeout(timer);
  }, []);
  return (
    <>
      <Problem error={task.error} />
      <div class="row end decision">
        <Button onClick={() => answer(which)}>{t('decline')}</Button>
        <Button
          variant="primary"
          disabled={!onApprove || !isArmed}
          isBusy={task.isBusy}
          onClick={task.run}>
          {children}
        </Button>
      </div>
    </>
  );
}

interface SignProps {
  which: Asked;
  request: Exclude<LinkRequest, { method: 'account' | 'signIn' | 'read' }>;
  account: SoleAccount;
  chain: Chain;
  chains: Chain[];
}

function SignRequest({ which, request, account, chain, chains }: SignProps) {
  const { data, error } = useLiveReview(
    () =>
      request.method === 'sign'
        ? loadReview(chain, account, request.transactions)
        : loadKeyedReview(chain, account as KeyAccount, request),
    account.address,
  );
  const repeated = useRepeated(chain, data?.drafts);
  const hasGasLimits = request.method === 'sign' && request.transactions.every((tx) => tx.gasLimit);
  const willFail = data?.effects.willFail;
  // With a gas limit of its own, a developer may want the failure and its trace on the chain.
  const canSign = data && (!willFail || hasGasLimits);
  const approve = async () => {
    // A browser shows one passkey prompt at a time.
    const signed = [];
    for (const draft of data!.drafts) signed.push(await sign(draft, account));
    await recordHandedOver(chain, signed, data!.effects, which.origin, data!.drafts[0]!.height);
    answer(which, signed);
  };
  return (
    <>
      <Problem error={error} />
      {!error && (
        <Card>{data ? <Summary {...{ chain, chains, repeated }} {...data} /> : <Loading />}</Card>
      )}
      <Decision
        key={data?.drafts[0]!.decoded.id}
        which={which}
        onApprove={canSign ? approve : undefined}>
        {t(willFail && canSign ? 'signAnyway' : 'sign')}
      </Decision>
    </>
  );
}

type ReadProps = Pick<SignProps, 'which' | 'chain'> & { request: ReadRequest; account: KeyAccount };

function FileRequest({ which, request, account, chain }: ReadProps) {
  const { data: file, error } = useQuery(() => findFile(chain, request.file), []);
  const approve = async () => answer(which, await readFile(chain, account, file!));
  return (
    <>
      <Problem error={error} />
      {!error && (
        <Card>
          <div class="stack summary">
            <p class="sentence">{t('readHelp')}</p>
            {file ? <Facts items={[...fileFacts(file), [t('chain'), chain.name]]} /> : <Loading />}
            <p class="muted small">{t('readKeys')}</p>
          </div>
        </Card>
      )}
      <Decision key={`${account.address}${file?.id}`} which={which} onApprove={file && approve}>
        {t('showFile')}
      </Decision>
    </>
  );
}

/** The token's audience is the origin that the browser reports, whatever the request says. */
async function identify(which: Asked, account: SoleAccount): Promise<void> {
  const { address } = account;
  if (which.request.method === 'account') return answer(which, { address });
  const token = await signInTo(account, which.origin);
  answer(which, { address, token, expiresMs: decodeSignIn(token).expiresMs });
}

interface IdentityProps extends Parent {
  which: Asked;
  account: SoleAccount;
  /** The user has already allowed this site to have this account. */
  isAllowed: boolean;
}

function IdentityRequest({ which, account, isAllowed, children }: IdentityProps) {
  const { origin, request } = which;
  const isSignIn = request.method === 'signIn';
  const { data: terms, error } = useQuery(loadTerms, []);
  const [remembers, setRemembers] = useState(false);
  // The applications of many publishers share the node's own origin.
  const mayRemember = useStore(pagesOrigin) !== origin;
  const unasked = useTask(() => identify(which, account));
  useEffect(() => void (isAllowed && unasked.run()), []);
  const approve = async () => {
    await identify(which, account);
    if (remembers) rememberSite({ origin, address: account.address, maySignIn: isSignIn });
  };
  if (isAllowed && !unasked.error) return <Loading />;
  return (
    <>
      <Card>
        <div class="stack">
          {children}
          <Address value={account.address} full />
          <p>{t(isSignIn ? 'signInHelp' : 'connectHelp')}</p>
          {isSignIn && terms?.accepted.includes(origin) && (
            <p>{t('signInReads', { time: formatDuration(terms.maxMs) })}</p>
          )}
          {mayRemember && (
            <Checkbox label={t('remember')} value={remembers} onValue={setRemembers} />
          )}
        </div>
      </Card>
      <Problem error={unasked.error ?? error} />
      <Decision which={which} onApprove={terms || !isSignIn ? approve : undefined}>
        {t(isSignIn ? 'signIn' : 'connect')}
      </Decision>
    </>
  );
}

interface ChainsProps {
  chains: Chain[];
  readable?: Chain[];
}

function Request({ which, chains, readable }: ChainsProps & { which: Asked }) {
  const { request } = which;
  const wallet = useContents();
  const isIdentity = request.method === 'account' || request.method === 'signIn';
  const wanted = !isIdentity && request.account ? canonical(request.account) : undefined;
  // A reader identity comes from a secret key, which a passkey never reveals.
  const needsSecret = !isIdentity && request.method !== 'sign';
  const choices = wallet.accounts.filter(signsAlone).filter(({ kind, address }) =>
    (!wanted || address === wanted) && (kind === 'key' || !needsSecret));
  const site = wallet.sites?.find(({ origin }) => origin === which.origin);
  const [chosen, choose] = useState(site?.address ?? wallet.current);
  const account = choices.find(({ address }) => address === chosen) ?? choices[0];
  const [isAllowed] = useState(site !== undefined && site.address === account?.address &&
    (site.maySignIn || request.method === 'account'));
  const refusal = (reason: string) => (
    <>
      <Notice tone="danger">
        <UserText text={reason} />
      </Notice>
      <Decision which={which}>{t('sign')}</Decision>
    </>
  );
  if (!account) return refusal(wanted ? t('notOurs', { address: wanted }) : t('noKeys'));
  const choice = (
    <Field
      label={t('account')}
      value={account.address}
      onValue={choose}
      options={choices.map(({ name, address }) => [address, name])}
    />
  );
  if (isIdentity) {
    return (
      <IdentityRequest {...{ which, account, isAllowed }}>
        <Standing account={account} chains={chains} />
        {choice}
      </IdentityRequest>
    );
  }
  const chain = chains.find(({ name }) => name === request.chain);
  return (
    <>
      {choices.length > 1 && choice}
      {chain && <Standing account={account} chains={[chain]} />}
      <SignedIn account={account} readable={readable?.filter((one) => one === chain)}>
        {!chain ? (
          refusal(t('unknownChain', { name: request.chain }))
        ) : request.method === 'read' ? (
          <FileRequest {...{ which, request, chain }} account={account as KeyAccount} />
        ) : (
          <SignRequest key={account.address} {...{ which, request, account, chain, chains }} />
        )}
      </SignedIn>
    </>
  );
}

/** On a phone the wallet is a tab, and closing it leads back to the page. */
function Idle() {
  const origin = useStore(lastAsker);
  return (
    <Heading title={t('noRequest')} subtitle={t('noRequestHelp')}>
      {origin && (
        <Button variant="primary" onClick={() => close()}>
          {t('backTo', { host: new URL(origin).host })}
        </Button>
      )}
    </Heading>
  );
}

/** Says that the application which asks is paused. Its name has the form CHAIN/NAME. */
function Pause({ application = '', readable }: ChainsProps & { application?: string }) {
  const [where, name] = application.split('/');
  const chain = readable?.find((one) => one.name === where)?.name;
  const load = async () => (chain && name ? client(chain).call('app.status', { name }) : undefined);
  return useQuery(load, [chain, name], useStore(calmClock)).data?.paused ? <PausedNotice /> : null;
}

export function RequestsView(props: ChainsProps) {
  const which = useStore(asked);
  if (!which) return <Idle />;
  return (
    <>
      <Heading title={t(TITLES[which.request.method])} />
      <Asker {...which} />
      <Pause application={which.request.application} {...props} />
      <Request key={which.serial} which={which} {...props} />
    </>
  );
}
