// SPDX-License-Identifier: Apache-2.0
// One request on the registrar's page.
import { useState } from 'preact/hooks';
import {
  Address, Button, Card, Dialog, ErrorNotice, Facts, Field, Form, Notice, Time, useQuery, UserText,
  useTask,
} from '../common/index.js';
import {
  approve, file, isOffered, rolesAfter, warningsFor, type Desk, type Subject,
} from './approval.js';
import {
  ask, certificateOf, isMember, memberOf, roleLabel, rolesIn, standingOf,
  type Certificate, type Member, type Request,
} from './model.js';
import { StandingBadge } from './parts.js';
import { Revocation } from './revocation.js';
import { t } from './strings.js';

/** So many requests from one address are hardly one household's. */
const SIMILAR_MIN = 3;

interface CardProps {
  desk: Desk;
  request: Request;
  onChange: () => void;
}

export function RequestCard({ desk, request, onChange }: CardProps) {
  const { id, application, account } = request;
  const about = useQuery(() => desk.subjectOf(application), [desk.chain, application]);
  const subject = about.data;
  const known = useQuery(() => Promise.all([
    certificateOf(desk.chain, account),
    subject ? memberOf(desk.chain, subject, account, desk.registrar?.account) : null,
  ]), [id, request.stage, !subject]);
  const [certificate, member] = known.data ?? [];
  const terms = subject?.terms;
  const isErased = request.name === '';
  const state = terms && certificate && (member?.isSuspended && isMember(terms, certificate)
    ? 'suspended' : standingOf(terms, isErased ? null : request, certificate).state);
  const labels = rolesIn(request.roles).map((role) => (terms ? roleLabel(terms, role) : role));
  const changed = () => {
    known.reload();
    onChange();
  };
  return (
    <Card title={isErased ? t('erased') : <UserText text={request.name} />}
      actions={state && <StandingBadge state={state} />}>
      <div class="stack">
        <Facts items={[
          !isErased && [t('contact'), <UserText text={request.contact} />],
          [t('application'), <><UserText text={subject?.title} /> <code>{application}</code></>],
          !isErased && [t('appliedAs'), <UserText text={labels.join(', ')} />],
          [t('account'), <Address value={account} />],
          certificate?.status === 'valid'
            && [t('hasRoles'), <code>{certificate.roles.join(', ')}</code>],
          [t(isErased ? 'erasedAt' : 'sent'), <Time ms={id} />],
          request.stage === 'declined' && [t('reason'), <UserText text={request.reason} />],
        ]} />
        <ErrorNotice error={about.error} onRetry={about.reload} />
        <ErrorNotice error={known.error} onRetry={known.reload} />
        {desk.registrar && <Decisions desk={desk} request={request} onChange={changed}
          subject={subject} certificate={certificate} member={member} />}
      </div>
    </Card>
  );
}

type Choice = 'decline' | 'erase' | 'erase-similar';

type DecisionProps =
  CardProps & { subject?: Subject; certificate?: Certificate; member?: Member | null };

/** An approval writes the public name again, so a name that may exist is never guessed. */
function presentAlias({ request, subject, certificate, member }: DecisionProps) {
  if (member?.name) return { value: member.name, help: t('aliasKept') };
  const mayHaveOne = !member && subject?.terms && certificate
    && (isMember(subject.terms, certificate) || !['none', 'valid'].includes(certificate.status));
  return mayHaveOne ? { value: '', help: t('aliasUnknown') }
    : { value: request.account.slice(-8), help: t('aliasHelp') };
}

/** Declining and erasing work also while the application cannot be loaded. */
function Decisions(props: DecisionProps) {
  const { desk, request, subject, certificate, onChange } = props;
  const [choice, setChoice] = useState<Choice | 'revoke'>();
  const [typed, setAlias] = useState<string>();
  const present = presentAlias(props);
  const alias = typed ?? present.value;
  const sign = useTask(() => {
    desk.registrar!.wallet.open();
    return approve(desk, subject!, request, alias.trim()).finally(onChange);
  });
  const terms = subject && isOffered(subject, request) ? subject.terms : undefined;
  const isApproved = terms && certificate
    && standingOf(terms, request, certificate).state === 'approved';
  const roles = terms && certificate && request.name !== ''
    && !(isApproved && request.stage === 'filed') && rolesAfter(terms, request, certificate);
  const similar = request.stage === 'filed' ? 0 : request.similar ?? 0;
  return (
    <>
      <Form onSubmit={sign.run}>
        {subject && !terms && <Notice tone="danger">{t('notOffered')}</Notice>}
        {roles && (
          <>
            {warningsFor(desk, subject!, roles, certificate).map((warning) =>
              <Notice key={warning} tone="warning">{warning}</Notice>)}
            {terms.call.includes('{alias}') && <Field label={t('alias')} help={present.help}
              required maxLength={60} value={alias} onValue={setAlias} />}
            <p class="muted small">{t('willHave')} <code>{roles.join(', ')}</code></p>
          </>
        )}
        <ErrorNotice error={sign.error} />
        <div class="row">
          {roles
            && <Button type="submit" variant="primary" isBusy={sign.isBusy}>{t('approve')}</Button>}
          {request.stage === 'open' && !isApproved
            && <Button onClick={() => setChoice('decline')}>{t('decline')}</Button>}
          {certificate?.status === 'valid'
            && <Button variant="danger" onClick={() => setChoice('revoke')}>{t('revoke')}</Button>}
          <Button variant="quiet" onClick={() => setChoice('erase')}>{t('erase')}</Button>
          {similar >= SIMILAR_MIN && (
            <Button variant="quiet" onClick={() => setChoice('erase-similar')}>
              {t('erase-similar', { count: similar })}
            </Button>
          )}
        </div>
      </Form>
      {choice === 'revoke' ? (
        <Revocation chain={desk.chain} account={request.account} signer={desk.registrar!.account}
          onEnd={async (sent) => {
            if (sent && isApproved) await file(desk.chain, request);
            setChoice(undefined);
            onChange();
          }} />
      ) : choice
        && <Confirmation {...props} choice={choice} onClose={() => setChoice(undefined)} />}
    </>
  );
}

function Confirmation(props: CardProps & { choice: Choice; onClose: () => void }) {
  const { desk: { chain }, request: { id, name, similar = 0 }, choice, onChange, onClose } = props;
  const [reason, setReason] = useState('');
  const task = useTask(async () => {
    if (choice === 'decline') await ask(choice, chain, { id, reason: reason.trim() });
    else await ask(choice, chain, { id });
    onClose();
    onChange();
  });
  const label = t(choice, { count: similar });
  return (
    <Dialog title={label} onClose={onClose}>
      <Form onSubmit={task.run}>
        <p><strong><UserText text={name} /></strong></p>
        {choice === 'decline' ? (
          <Field label={t('reason')} help={t('reasonHelp')} required maxLength={500}
            pattern=".*\S.*" value={reason} onValue={setReason} />
        ) : <p>{t(choice === 'erase' ? 'eraseHelp' : 'eraseSimilarHelp')}</p>}
        <ErrorNotice error={task.error} />
        <div class="row end">
          <Button type="submit" variant="danger" isBusy={task.isBusy}>{label}</Button>
        </div>
      </Form>
    </Dialog>
  );
}
