// SPDX-License-Identifier: Apache-2.0
import {
  AccessError, ContractError, ExecutionError, InputError, OutcomeUnknownError, ProofError,
  RejectedError, rpcCodes, RpcError, UnavailableError,
} from '@vtchain/client';
import { messageOf } from '@vtchain/client/errors';
import type { ComponentChildren } from 'preact';
import { Button, type Parent, type Tone } from './controls.js';
import { Icon } from './icons.js';
import { language } from './language.js';
import type { Query } from './query.js';
import { receiptLabel, withoutCommands } from './receipts.js';
import { refusalText } from './refusals.js';
import { t } from './strings.js';
import { UserText } from './values.js';

export function Notice(props: Parent & { tone?: Tone; title?: ComponentChildren }) {
  const { tone = 'info', title, children } = props;
  const isProblem = tone === 'danger' || tone === 'warning';
  return (
    <div class={`notice ${tone}`} role={tone === 'danger' ? 'alert' : 'status'}>
      <Icon name={isProblem ? 'warning' : tone === 'good' ? 'check' : 'info'} />
      <div>{title && <strong>{title}</strong>}{children && <div>{children}</div>}</div>
    </div>
  );
}

export function isNotFound(error: unknown): boolean {
  return error instanceof RpcError && error.code === rpcCodes.not_found;
}

export function isRefusal(error: unknown): error is RejectedError | ExecutionError {
  return error instanceof RejectedError || error instanceof ExecutionError;
}

function errorTitle(error: unknown): string {
  if (isNotFound(error)) return t('errorNotFound');
  if (error instanceof UnavailableError) return t('errorUnavailable');
  if (error instanceof AccessError) return t('errorAccess');
  if (error instanceof ProofError) return t('errorProof');
  if (error instanceof RejectedError) return t('errorRejected');
  if (error instanceof ExecutionError) return t('errorExecution');
  if (error instanceof OutcomeUnknownError) return t('errorUnknownOutcome');
  const isInput = error instanceof RpcError && error.code === rpcCodes.params;
  return isInput || error instanceof InputError ? t('errorInput') : t('errorOther');
}

export function StaffNotice({ children }: Parent) {
  return <Notice title={t('needsStaff')}><p>{t('needsStaffHelp')}</p>{children}</Notice>;
}

/** An error's own words, without a contract's name for it and without advice on commands. */
export function detailOf(error: unknown): string {
  if (!(error instanceof ContractError)) return withoutCommands(messageOf(error));
  return refusalText({ name: error.reason, message: error.message.slice(error.reason.length + 2) });
}

/** Shows nothing without an error. The title is translated; the detail is the error's own. */
export function ErrorNotice({ error, onRetry }: { error: unknown; onRetry?: () => void }) {
  if (!error) return null;
  return (
    <Notice tone={isNotFound(error) ? 'warning' : 'danger'} title={errorTitle(error)}>
      {isRefusal(error) && language.value !== 'en' && <p>{receiptLabel(error.code)}</p>}
      <p><UserText text={detailOf(error)} /></p>
      {onRetry && <Button onClick={onRetry}>{t('retry')}</Button>}
    </Notice>
  );
}

export function Loading() {
  return <p class="empty" role="status"><span class="spinner" /> {t('loading')}</p>;
}

/** Shows a query's progress, its error or its data. */
export function Loaded<T>(props: { query: Query<T>; children: (data: T) => ComponentChildren }) {
  const { data, error, reload } = props.query;
  if (error) return <ErrorNotice error={error} onRetry={reload} />;
  return data === undefined ? <Loading /> : <>{props.children(data)}</>;
}
