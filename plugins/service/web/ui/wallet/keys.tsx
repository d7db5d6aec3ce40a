// SPDX-License-Identifier: Apache-2.0
// Who may sign for an account: its key, its guardians, and a recovery that they have begun.
import {
  InputError, parseAddress, toHex, type Action, type ApiAccountKeys as Keys,
} from '@vtchain/client';
import { useState } from 'preact/hooks';
import {
  Button, Card, Facts, Field, formatDuration, Heading, href, isAway, Loaded, Notice, Time, useQuery,
  useStore,
} from '../common/index.js';
import { canonical, keysOf } from './accounts.js';
import { clock, type Chain } from './chains.js';
import type { Spender } from './draft.js';
import { fold, readKey, readRecipient } from './input.js';
import { keyParty, NOBODY, party } from './key-wording.js';
import { ChainField, fill, Party, TaskForm, useChain, useFields, type ViewProps } from './parts.js';
import { ReviewDialog, useReview } from './review.js';
import { loadKeys, maySign } from './signers.js';
import { t } from './strings.js';
import { useContents } from './vault.js';

const DAY_MS = 86_400_000;
const DELAYS_MS = [1, 3, 7, 30, 90].map((days) => days * DAY_MS);

type Ask = (action: Action) => void;

function RecoveryWarning(props: { account: Spender; chain: Chain; keys: Keys; object(): void }) {
  const { account, chain, keys } = props;
  const own = keysOf(account).address;
  const key = [keys.recovery_key, ...keys.guardians.map(({ approves }) => approves)]
    .find((approved) => approved && canonical(approved) !== own);
  if (!key) return null;
  return (
    <Notice tone="danger" title={t('recoveryTitle', { name: account.name, chain: chain.name })}>
      <p>
        {fill(t(key === keys.recovery_key ? 'recoveryAgreed' : 'recoveryBegun'), {
          key: <Party address={key} full isKey />,
          time: <Time ms={Number(keys.recovery_ms)} />,
        })}
      </p>
      <Button variant="danger" onClick={props.object}>{t('object')}</Button>
    </Notice>
  );
}

function ChainWarnings({ chain, chains }: { chain: Chain; chains: Chain[] }) {
  const spenders = useContents().accounts.filter((account) => account.kind !== 'watch');
  const addresses = spenders.map(({ address }) => address);
  // Every account is checked on every chain, so this follows the clock slowly. A failure must not
  // leave an older answer in place, which could say that nobody is recovering the account.
  const query = useQuery(() => Promise.allSettled(addresses.map((one) => loadKeys(chain, one))),
    addresses, useStore(clock) >> 3);
  const isNodeAway = useStore(isAway);
  const [objector, setObjector] = useState<Spender>();
  const answers = query.data ?? [];
  return (
    <>
      {!isNodeAway && answers.some(({ status }) => status === 'rejected') && (
        <Notice tone="warning">{t('recoveryUnknown', { chain: chain.name })}</Notice>
      )}
      {answers.map((answer, i) => answer.status === 'fulfilled' && (
        <RecoveryWarning account={spenders[i]!} chain={chain} keys={answer.value}
          object={() => setObjector(spenders[i])} />
      ))}
      {objector && (
        <ReviewDialog {...{ chain, chains }} account={objector}
          onClose={() => setObjector(undefined)}
          action={{ kind: 'recovery_cancel', payload: { key: NOBODY } }} />
      )}
    </>
  );
}

export function RecoveryWarnings({ chains }: { chains: Chain[] }) {
  return <>{chains.map((chain) => <ChainWarnings key={chain.id} {...{ chain, chains }} />)}</>;
}

function GuardiansForm({ ask }: { ask: Ask }) {
  const [typed, bind] = useFields({ list: '', threshold: '1', delay: String(7 * DAY_MS) });
  const review = () => {
    const order = (address: string) => toHex(parseAddress(address));
    const guardians = [...new Set(typed.list.split(/[\n,，;；]/).filter(fold).map(readRecipient))]
      .sort((a, b) => (order(a) < order(b) ? -1 : 1));
    const threshold = guardians.length && Number(fold(typed.threshold));
    const isValid = Number.isInteger(threshold) && threshold >= 1 && threshold <= guardians.length;
    if (guardians.length > 0 && !isValid) {
      throw new InputError(t('badGuardianThreshold', { count: guardians.length }));
    }
    const delay_ms = BigInt(threshold && typed.delay);
    ask({ kind: 'guardians_set', payload: { threshold, delay_ms, guardians } });
  };
  return (
    <Card title={t('setGuardians')}>
      <TaskForm submit={t('reviewGuardians')} onSubmit={review}>
        <Field label={t('guardians')} help={t('guardiansHelp')} rows={3} maxLength={4096}
          {...bind('list')} />
        <div class="grid pair">
          <Field label={t('approvalsNeeded')} inputMode="numeric" required {...bind('threshold')} />
          <Field label={t('objectionTime')} {...bind('delay')}
            options={DELAYS_MS.map((ms) => [String(ms), formatDuration(ms)])} />
        </div>
      </TaskForm>
    </Card>
  );
}

function OfferForm({ keys, ask }: { keys: Keys; ask: Ask }) {
  const [typed, bind] = useFields({ key: '' });
  const offer = (key: string) => ask({ kind: 'key_offer', payload: { key } });
  const withdraw =
    keys.offered && <Button onClick={() => offer(NOBODY)}>{t('withdrawOffer')}</Button>;
  return (
    <Card title={t('replaceKey')}>
      <TaskForm submit={t('reviewOffer')} onSubmit={() => offer(readKey(typed.key))}
        others={withdraw}>
        <Field label={t('newKey')} help={t('newKeyHelp')} required maxLength={200}
          {...bind('key')} />
      </TaskForm>
    </Card>
  );
}

function ApprovalForm({ guardian, chain, ask }: { guardian: Spender; chain: Chain; ask: Ask }) {
  const [typed, bind] = useFields({ account: '', key: '' });
  const review = async () => {
    const account = readRecipient(typed.account);
    const key = fold(typed.key) ? readKey(typed.key) : NOBODY;
    const own = (await loadKeys(chain, account)).guardians
      .find(({ address }) => canonical(address) === guardian.address);
    if (!own) throw new InputError(t('notGuardian', { name: guardian.name, chain: chain.name }));
    if (key === NOBODY && !own.approves) throw new InputError(t('noApproval'));
    ask({ kind: 'recovery_approve', payload: { account, key } });
  };
  return (
    <Card title={t('approveRecovery')}>
      <TaskForm submit={t('reviewApproval')} onSubmit={review}>
        <Field label={t('lostAccount')} help={t('lostAccountHelp')} required maxLength={200}
          {...bind('account')} />
        <Field label={t('approvedKey')} help={t('approvedKeyHelp')} maxLength={200}
          {...bind('key')} />
      </TaskForm>
    </Card>
  );
}

/** Guardians that are passkeys of this wallet are lost together with its domain. */
function DomainWarning({ keys: { guardians, threshold } }: { keys: Keys }) {
  const passkeys = useContents().accounts.flatMap((account) =>
    account.kind === 'passkey' ? [account.address, keysOf(account).address] : []);
  const others = guardians.filter(({ address }) => !passkeys.includes(canonical(address)));
  if (others.length >= Math.max(1, Number(threshold))) return null;
  const text = guardians.length > 0 ? 'passkeyGuardians' : 'passkeyDomain';
  return <Notice tone="warning">{t(text, { host: location.hostname })}</Notice>;
}

function KeyFacts({ keys }: { keys: Keys }) {
  const { key, offered, guardians, threshold, delay_ms: delayMs, limited } = keys;
  return (
    <Card>
      <Facts items={[
        [t('currentKey'), keyParty(key)],
        !!offered && [t('offeredTo'), keyParty(offered)],
        [t('guardians'),
          guardians.length > 0 ? guardians.map(({ address }) => party(address)) : t('noGuardians')],
        guardians.length > 0 && [t('approvalsNeeded'), threshold],
        guardians.length > 0 && [t('objectionTime'), formatDuration(Number(delayMs))],
        limited.length > 0 && [t('limitedKeys'), limited.map(keyParty)],
      ]} />
    </Card>
  );
}

interface ActionProps {
  account: Spender;
  chain: Chain;
  chains: Chain[];
  keys: Keys;
  ask: Ask;
}

function OwnerForms({ account, chain, keys, ask }: ActionProps) {
  return (
    <div class="grid top">
      <GuardiansForm ask={ask} />
      <div class="stack">
        <OfferForm keys={keys} ask={ask} />
        <ApprovalForm guardian={account} chain={chain} ask={ask} />
      </div>
    </div>
  );
}

/** A subchain decides only about an account whose key cannot sign for it on the main chain. */
function SubchainForms(props: ActionProps) {
  const { account, chain, chains } = props;
  const parent = chains.find(({ name }) => name === chain.parent);
  const isOnMain = async () =>
    !parent || account.kind === 'multisig' || await maySign(parent, account);
  const query = useQuery(isOnMain, [parent?.id, account.address]);
  const names = { parent: chain.parent, chain: chain.name };
  return (
    <Loaded query={query}>
      {(isThere) => !isThere ? <OwnerForms {...props} /> : (
        <Notice>
          <p>{t('keysOnMain', names)}</p>
          {parent && <a href={href(['keys'], { chain: parent.name })}>{t('openKeysOn', names)}</a>}
        </Notice>
      )}
    </Loaded>
  );
}

/** What the wallet's key can do for the account on this chain. */
function KeyActions(props: ActionProps) {
  const { account, chain, keys, ask } = props;
  const own = keysOf(account).address;
  const isOwn = (key: string | null) => key !== null && canonical(key) === own;
  if (isOwn(keys.key)) {
    return chain.parent ? <SubchainForms {...props} /> : <OwnerForms {...props} />;
  }
  if (!isOwn(keys.offered) && !isOwn(keys.recovery_key)) {
    const standing = keys.limited.some(isOwn) ? 'keyIsLimited' : 'keyIsOther';
    return <Notice tone="warning">{t(standing)}</Notice>;
  }
  const accept = () => ask({ kind: 'key_accept', payload: { key: own } });
  return (
    <Notice>
      <p>
        {isOwn(keys.offered) ? t('keyIsOffered')
          : fill(t('keyIsRecovering'), { time: <Time ms={Number(keys.recovery_ms)} /> })}
      </p>
      <Button variant="primary" onClick={accept}>{t('takeOver')}</Button>
    </Notice>
  );
}

export function KeysView({ account, chains }: ViewProps) {
  const chain = useChain(chains);
  const query = useQuery(() => loadKeys(chain, account.address), [chain.id], useStore(clock));
  const [action, setAction] = useReview<Action>(chain.id);
  return (
    <>
      <Heading title={t('keys')} subtitle={t('keysHelp')}><ChainField chains={chains} /></Heading>
      <Loaded query={query}>
        {(keys) => (
          <>
            {account.kind === 'passkey' && <DomainWarning keys={keys} />}
            <KeyFacts keys={keys} />
            {account.kind !== 'watch' && (
              <KeyActions {...{ account, chain, chains, keys }} ask={setAction} />
            )}
          </>
        )}
      </Loaded>
      {action && account.kind !== 'watch' && (
        <ReviewDialog {...{ chain, chains, account, action }}
          onClose={() => setAction(undefined)} />
      )}
    </>
  );
}
