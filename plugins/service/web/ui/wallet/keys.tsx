// SPDX-License-Identifier: Apache-2.0
// Who may sign for an account: its key, its guardians, and a recovery that they have begun.
import {
  InputError, parseAddress, toHex, type Action, type ApiAccountKeysResult,
} from '@vtchain/client';
import { useState } from 'preact/hooks';
import {
  Button, Card, client, Facts, Field, formatDuration, Heading, Loaded, Notice, Time, useQuery,
  useStore,
} from '../common/index.js';
import { canonical, keysOf } from './accounts.js';
import { clock, unlessRefused, type Chain } from './chains.js';
import type { Spender } from './draft.js';
import { fold, readRecipient } from './input.js';
import { NOBODY } from './key-wording.js';
import { ChainField, fill, Party, TaskForm, useChain, useFields, type ViewProps } from './parts.js';
import { ReviewDialog } from './review.js';
import { t } from './strings.js';
import { useContents } from './vault.js';

const DAY_MS = 86_400_000;
const DELAYS_MS = [1, 3, 7, 30, 90].map((days) => days * DAY_MS);

type Keys = ApiAccountKeysResult;
type Ask = (action: Action) => void;

/** Null on a chain or a node that knows no replaced keys. */
async function loadKeys(chain: Chain, address: string): Promise<Keys | null> {
  return (await unlessRefused(client(chain.name).call('account.keys', { address }))) ?? null;
}

function RecoveryWarning(props: { account: Spender; chain: Chain; chains: Chain[] }) {
  const { account, chain } = props;
  // Every account is checked on every chain, so this follows the clock slowly.
  const query = useQuery(() => loadKeys(chain, account.address), [], useStore(clock) >> 3);
  const [isObjecting, setObjecting] = useState(false);
  const { guardians = [], recovery_key: agreed, recovery_ms: dueMs } = query.data ?? {};
  const key = agreed ?? guardians.find(({ approves }) => approves)?.approves;
  const isOwn = !key || canonical(key) === keysOf(account).address;
  const close = () => {
    setObjecting(false);
    query.reload();
  };
  return (
    <>
      {!isOwn && (
        <Notice tone="danger" title={t('recoveryTitle', { name: account.name, chain: chain.name })}>
          <p>
            {fill(t(agreed ? 'recoveryAgreed' : 'recoveryBegun'), {
              key: <Party address={key} full />,
              time: <Time ms={Number(dueMs)} />,
            })}
          </p>
          <Button variant="danger" onClick={() => setObjecting(true)}>{t('object')}</Button>
        </Notice>
      )}
      {isObjecting && (
        <ReviewDialog {...props} onClose={close}
          action={{ kind: 'recovery_cancel', payload: { key: NOBODY } }} />
      )}
    </>
  );
}

export function RecoveryWarnings({ chains }: { chains: Chain[] }) {
  const spenders = useContents().accounts.filter((account) => account.kind !== 'watch');
  return (
    <>
      {spenders.flatMap((account) => chains.map((chain) =>
        <RecoveryWarning key={account.address + chain.id} {...{ account, chain, chains }} />))}
    </>
  );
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

function OfferForm({ ask }: { ask: Ask }) {
  const [{ key }, bind] = useFields({ key: '' });
  const review = () => ask({ kind: 'key_offer', payload: { key: readRecipient(key) } });
  return (
    <Card title={t('replaceKey')}>
      <TaskForm submit={t('reviewOffer')} onSubmit={review}>
        <Field label={t('newKey')} help={t('newKeyHelp')} required maxLength={200}
          {...bind('key')} />
      </TaskForm>
    </Card>
  );
}

function KeyFacts({ keys }: { keys: Keys }) {
  const { key, offered, guardians, threshold, delay_ms: delayMs, limited } = keys;
  const party = (address: string) => <div><Party address={address} full /></div>;
  return (
    <Card>
      <Facts items={[
        [t('currentKey'), party(key)],
        !!offered && [t('offeredTo'), party(offered)],
        [t('guardians'),
          guardians.length > 0 ? guardians.map(({ address }) => party(address)) : t('noGuardians')],
        guardians.length > 0 && [t('approvalsNeeded'), threshold],
        guardians.length > 0 && [t('objectionTime'), formatDuration(Number(delayMs))],
        limited.length > 0 && [t('limitedKeys'), limited.map(party)],
      ]} />
    </Card>
  );
}

/** What the wallet's key can do for the account on this chain. */
function KeyActions({ account, keys, ask }: { account: Spender; keys: Keys; ask: Ask }) {
  const own = keysOf(account).address;
  const isOwn = (key: string | null) => key !== null && canonical(key) === own;
  if (isOwn(keys.key)) {
    return <div class="grid top"><GuardiansForm ask={ask} /><OfferForm ask={ask} /></div>;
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
  const [action, setAction] = useState<Action>();
  return (
    <>
      <Heading title={t('keys')} subtitle={t('keysHelp')}><ChainField chains={chains} /></Heading>
      <Loaded query={query}>
        {(keys) => !keys ? <Notice>{t('noKeyRules', { chain: chain.name })}</Notice> : (
          <>
            {account.kind === 'passkey' && keys.guardians.length === 0 && (
              <Notice tone="warning">{t('passkeyDomain', { host: location.hostname })}</Notice>
            )}
            <KeyFacts keys={keys} />
            {account.kind !== 'watch' && <KeyActions {...{ account, keys }} ask={setAction} />}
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
