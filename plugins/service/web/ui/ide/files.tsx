// SPDX-License-Identifier: Apache-2.0
// The file tree, with the dialogs that create, rename and delete.
import { useState } from 'preact/hooks';
import {
  Button, Dialog, ErrorNotice, Field, Form, Notice, Store, UserText, useStore, useTask,
  type Parent,
} from '../common/index.js';
import { run, write, type Entry } from './api.js';
import { contractLanguages } from './languages.js';
import { join } from './problems.js';
import { t } from './strings.js';
import {
  active, entries, isTruncated, isWithin, nameOf, open, openProject, parentOf, refresh, remove,
  rename, report,
} from './workspace.js';

type Question = 'newContract' | 'newFile' | 'rename' | 'delete';

export const question = new Store<Question | undefined>(undefined);
const selected = new Store<string | undefined>(undefined);
const expanded = new Store<ReadonlySet<string>>(new Set());

active.subscribe((document) => {
  if (!document) return;
  const above = entries.value.map(({ path }) => path).filter((dir) => isWithin(document.path, dir));
  expanded.set(new Set([...expanded.value, ...above]));
  selected.set(document.path);
});

function choose({ path, kind }: Entry): void {
  selected.set(path);
  if (kind === 'file') return report(open(path));
  const next = new Set(expanded.value);
  if (!next.delete(path)) next.add(path);
  expanded.set(next);
}

function Branch({ dir }: { dir: string }) {
  const rows = entries.value.filter(({ path }) => parentOf(path) === dir)
    .sort((a, b) => Number(b.kind === 'folder') - Number(a.kind === 'folder'));
  return (
    <ul>
      {rows.map((entry) => {
        const isOpen = entry.kind === 'folder' ? expanded.value.has(entry.path) : undefined;
        return (
          <li key={entry.path}>
            <button type="button" class={entry.kind} aria-expanded={isOpen}
              aria-current={entry.path === selected.value} onClick={() => choose(entry)}
              title={entry.kind === 'other' ? t('notAFile') : entry.path}>
              <UserText text={nameOf(entry.path)} />
            </button>
            {isOpen && <Branch dir={entry.path} />}
          </li>
        );
      })}
    </ul>
  );
}

export function FileTree() {
  const chosen = useStore(selected);
  const hasChoice = useStore(entries).some(({ path }) => path === chosen);
  useStore(expanded);
  const ask = (name: Question, isPossible = true) => (
    <Button variant="quiet" disabled={!isPossible} onClick={() => question.set(name)}>
      {t(name)}
    </Button>
  );
  return (
    <>
      <nav class="tree" aria-label={t('files')}><Branch dir="." /></nav>
      {useStore(isTruncated) && <Notice tone="warning">{t('truncated')}</Notice>}
      <div class="file-actions">
        {ask('newContract')}{ask('newFile')}{ask('rename', hasChoice)}{ask('delete', hasChoice)}
      </div>
    </>
  );
}

/** The first of `stem`, `stem-2` and so on that is not taken. */
export function freeName(
  stem: string,
  taken: readonly string[] = entries.value.map(({ path }) => path),
): string {
  let name = stem;
  for (let number = 2; taken.includes(name); number++) name = `${stem}-${number}`;
  return name;
}

function Ask(props: Parent & { action: string; isDanger?: boolean; work: () => Promise<unknown> }) {
  const dismiss = () => question.set(undefined);
  const task = useTask(() => props.work().then(dismiss));
  return (
    <Dialog title={t(question.value!)} onClose={dismiss}>
      <Form onSubmit={task.run}>
        {props.children}
        <ErrorNotice error={task.error} />
        <div class="row end">
          <Button onClick={dismiss}>{t('cancel')}</Button>
          <Button type="submit" variant={props.isDanger ? 'danger' : 'primary'}
            isBusy={task.isBusy}>
            {props.action}
          </Button>
        </div>
      </Form>
    </Dialog>
  );
}

function NewContract() {
  const [dir, setDir] = useState(freeName('counter'));
  const [language, setLanguage] = useState('javascript');
  const [template, setTemplate] = useState('counter');
  const create = async () => {
    await run('contract new', [dir.trim()], { language, template });
    question.set(undefined);
    report(openProject(dir.trim()));
  };
  return (
    <Ask action={t('create')} work={create}>
      <Field label={t('folder')} required value={dir} onValue={setDir} />
      <Field label={t('language')} value={language} onValue={setLanguage}
        options={contractLanguages} />
      <Field label={t('template')} value={template} onValue={setTemplate}
        options={[['counter', t('counter')], ['token', t('token')]]} />
    </Ask>
  );
}

function NewFile() {
  const entry = entries.value.find(({ path }) => path === selected.value);
  const dir = entry?.kind === 'folder' ? entry.path : parentOf(entry?.path ?? '');
  const [path, setPath] = useState(join(dir, ''));
  const create = async () => {
    await write(path.trim(), '', '');
    await refresh();
    question.set(undefined);
    report(open(path.trim()));
  };
  return (
    <Ask action={t('create')} work={create}>
      <Field label={t('path')} help={t('pathHelp')} required value={path} onValue={setPath} />
    </Ask>
  );
}

function Rename({ from }: { from: string }) {
  const [to, setTo] = useState(from);
  return (
    <Ask action={t('rename')} work={() => rename(from, to.trim())}>
      <Field label={t('path')} help={t('pathHelp')} required value={to} onValue={setTo} />
    </Ask>
  );
}

export function FileDialogs() {
  const path = selected.value!;
  switch (useStore(question)) {
    case 'newContract': return <NewContract />;
    case 'newFile': return <NewFile />;
    case 'rename': return <Rename from={path} />;
    case 'delete': return (
      <Ask action={t('delete')} isDanger work={() => remove(path)}>
        <p><UserText text={t('deleteWarning', { path })} /></p>
      </Ask>
    );
    default: return null;
  }
}
