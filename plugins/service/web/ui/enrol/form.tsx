// SPDX-License-Identifier: Apache-2.0
// The customer's form and the notice of her standing. They belong to the client, outside the
// application's frame, so that the application cannot read them.
import { useEffect, useState } from 'preact/hooks';
import type { Application } from '../apps/application.js';
import {
  brandName, Button, Card, Checkbox, client, config, Dialog, ErrorNotice, Field, Form, href,
  IconButton, loadAccess, Loaded, Notice, signedIn, useQuery, UserText, useStore, useTask,
  WalletButton,
} from '../common/index.js';
import { membershipOf, type Membership } from './membership.js';
import { roleLabel } from './model.js';
import {
  missingSettings, shownState, StandingBadge, TONES, Unavailable, useTick,
} from './parts.js';
import { Revocation } from './revocation.js';
import { t } from './strings.js';
import './enrol.css';

const POLL_MS = 3000;

interface Props {
  membership: Membership;
}

/** Goes above the page of an application. */
export function Enrolment({ application }: { application: Application }) {
  const membership = membershipOf(application);
  const state = shownState(useStore(membership.standing));
  const revocation = useStore(membership.revocation);
  const tick = useTick(state === 'waiting' ? POLL_MS : undefined);
  const query = useQuery(() => membership.refresh(), [useStore(membership.account)], tick);
  const roles = useStore(membership.form);
  // An approval is news only to somebody who was waiting for it.
  const [seen, setSeen] = useState('approved');
  useEffect(() => void (state === 'waiting' && setSeen('')), [state]);
  return (
    <>
      {state === 'waiting' && <ErrorNotice error={query.error} />}
      {state !== 'none' && state !== seen && (
        <div class="standing">
          <StandingNotice membership={membership} />
          {state === 'approved'
            ? <IconButton icon="close" label={t('dismiss')} onClick={() => setSeen(state)} />
            : state !== 'suspended' && <OpenButton membership={membership} />}
        </div>
      )}
      {roles && (
        <Dialog title={t('formTitle')} onClose={() => membership.form.set(undefined)}>
          <Steps membership={membership} roles={roles} />
        </Dialog>
      )}
      {revocation && <Revocation chain={membership.chain} account={revocation.account}
        signer={membership.account.value} asker={membership} onEnd={revocation.end} />}
    </>
  );
}

/** Among an application's details, where a member finds her data again. */
export function EnrolmentCard({ application }: { application: Application }) {
  const membership = membershipOf(application);
  const state = shownState(useStore(membership.standing));
  if (!membership.terms) return null;
  return (
    <Card title={t('name')} actions={<StandingBadge state={state} />}>
      <div class="row">
        <OpenButton membership={membership} />
        {config.enrolment && <a href={`/enrol/${href([application.chain])}`}>{t('desk')}</a>}
      </div>
    </Card>
  );
}

function OpenButton({ membership }: Props) {
  const { requested } = useStore(membership.standing);
  const roles = requested.length > 0 ? requested : membership.terms!.roles.slice(0, 1);
  const label = t(requested.length > 0 ? 'details' : 'formTitle');
  return <Button onClick={() => membership.form.set(roles)}>{label}</Button>;
}

function StandingNotice({ membership }: Props) {
  const standing = useStore(membership.standing);
  const state = shownState(standing);
  if (state === 'none') return null;
  return (
    <Notice tone={TONES[state]} title={t(`${state}Text`)}>
      {state === 'declined' && <UserText text={standing.reason} />}
    </Notice>
  );
}

function Steps({ membership, roles }: Props & { roles: string[] }) {
  const { chain } = membership;
  const query = useQuery(async (signal) => {
    await membership.refresh();
    return loadAccess(client(chain), signal);
  }, [chain]);
  const isSignedIn = useStore(signedIn) !== '';
  return (
    <Loaded query={query}>{({ account, sign_in }) => {
      const settings = missingSettings(chain, isSignedIn && !account ? [] : sign_in);
      if (settings.length > 0) return <Unavailable settings={settings} />;
      return account ? <RequestForm membership={membership} roles={roles} /> : <WalletButton />;
    }}</Loaded>
  );
}

function RequestForm({ membership, roles: wanted }: Props & { roles: string[] }) {
  const terms = membership.terms!;
  const request = useStore(membership.request);
  const [name, setName] = useState(request?.name ?? '');
  const [contact, setContact] = useState(request?.contact ?? '');
  const [roles, setRoles] = useState(wanted);
  const [isWithdrawing, setWithdrawing] = useState(false);
  const task = useTask(async (work: () => Promise<void>) => {
    await work();
    membership.form.set(undefined);
  });
  const chosen = terms.roles.filter((role) => roles.includes(role));
  const apply = () =>
    membership.apply({ name: name.trim(), contact: contact.trim(), roles: chosen.join(',') });
  const choose = (role: string, isChosen: boolean) =>
    setRoles(isChosen ? [...roles, role] : roles.filter((other) => other !== role));
  if (isWithdrawing) {
    return (
      <Form onSubmit={() => task.run(() => membership.withdraw())}>
        <p>{t('withdrawHelp')}</p>
        <ErrorNotice error={task.error} />
        <div class="row end">
          <Button onClick={() => setWithdrawing(false)}>{t('keep')}</Button>
          <Button type="submit" variant="danger" isBusy={task.isBusy}>{t('eraseMine')}</Button>
        </div>
      </Form>
    );
  }
  return (
    <Form onSubmit={() => chosen.length > 0 && task.run(apply)}>
      <StandingNotice membership={membership} />
      <Field label={t('yourName')} required pattern=".*\S.*" maxLength={100} autocomplete="name"
        value={name} onValue={setName} />
      <Field label={t('yourContact')} required pattern=".*\S.*" maxLength={200}
        value={contact} onValue={setContact} />
      <fieldset class="roles">
        <legend>{t('applyAs')}</legend>
        {terms.roles.map((role) => (
          <Checkbox key={role} label={<UserText text={roleLabel(terms, role)} />}
            value={roles.includes(role)} onValue={(isChosen) => choose(role, isChosen)} />
        ))}
        {chosen.length === 0 && <p class="field-error" role="alert">{t('chooseRole')}</p>}
      </fieldset>
      <p class="muted small">{t('privacy', { brand: brandName() })}</p>
      {request && <p class="muted small">{t('replaces')}</p>}
      <ErrorNotice error={task.error} />
      <div class="row end">
        {request && <Button onClick={() => setWithdrawing(true)}>{t('withdraw')}</Button>}
        <Button type="submit" variant="primary" isBusy={task.isBusy}>{t('apply')}</Button>
      </div>
    </Form>
  );
}
