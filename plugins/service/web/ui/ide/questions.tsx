// SPDX-License-Identifier: Apache-2.0
// Asks before something is replaced, and shows the failures that are still true.
import { Button, Dialog, ErrorNotice, Store, UserText, useStore } from '../common/index.js';
import { CommandError, hasCode, run, signing } from './api.js';
import { t } from './strings.js';
import { documents, isSettled } from './workspace.js';

type Topic = 'replace' | 'redo' | 'publishAgain' | 'migrate';
type Question = { topic: Topic; values?: Record<string, string> };

const asked = new Store<Question & { answer: (isYes: boolean) => void } | undefined>(undefined);

/** Throws unless the user agrees. */
export async function confirm(question: Question): Promise<void> {
  asked.value?.answer(false);
  const isYes = await new Promise((answer) => asked.set({ ...question, answer }));
  if (!isYes) throw new Error(t('nothingSent'));
}

export function Confirmation() {
  const question = useStore(asked);
  const close = (isYes: boolean) => () => {
    asked.set(undefined);
    question!.answer(isYes);
  };
  return question && (
    <Dialog title={t(`${question.topic}Title`)} onClose={close(false)}>
      <p><UserText text={t(`${question.topic}Text`, question.values)} /></p>
      <div class="row end">
        <Button onClick={close(false)}>{t('cancel')}</Button>
        <Button variant="danger" onClick={close(true)}>{t(question.topic)}</Button>
      </div>
    </Dialog>
  );
}

/** A publishing command refuses to replace or repeat unasked. An answer holds for later sends. */
export function releaser(command: string, args: string[], replacing: Question, value?: string) {
  const options: Record<string, string | undefined> = { ...signing(), value };
  if (command !== 'contract upgrade') options['no-replace'] = 'yes';
  const send = (): Promise<unknown> => run(command, args, options).catch(async (error: unknown) => {
    if (hasCode(error, 'would_replace')) {
      await confirm(replacing);
      delete options['no-replace'];
    } else if (/or use --run-migrate/.test(String(error)) && !options['run-migrate']) {
      await confirm({ topic: 'migrate' });
      options['run-migrate'] = 'yes';
    } else {
      throw error;
    }
    return send();
  });
  return send;
}

/** Where a command's advice is another command, this gives the page's own way. */
function reword({ details: { code, message } }: CommandError): string {
  if (code === 'no_app_certificate') return t('notPublisher');
  return code === 'migration_stopped'
    ? t('migrationStopped', { cause: message.replace(/ until you remove .*/s, '') }) : message;
}

export function Failure({ error }: { error: unknown }) {
  useStore(documents);
  if (isSettled(error)) return null;
  return <ErrorNotice error={error instanceof CommandError ? new Error(reword(error)) : error} />;
}
