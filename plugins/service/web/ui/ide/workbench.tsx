// SPDX-License-Identifier: Apache-2.0
// The main view: files, the editor with its results, and the panel of the open project.
import { useEffect, useLayoutEffect } from 'preact/hooks';
import { Button, href, IconButton, useStore } from '../common/index.js';
import { ApplicationPanel } from './application.js';
import { ContractPanel } from './contract.js';
import { Debugger } from './debugger.js';
import { Editor } from './editor.js';
import { FileDialogs, FileTree, question } from './files.js';
import { useShortcut } from './keys.js';
import { Failure } from './questions.js';
import { Findings, panel, Problems, testResults, Tests } from './results.js';
import { Search } from './search.js';
import { t } from './strings.js';
import {
  active, documents, enclosing, entries, isSettled, nameOf, problems, report, saveAll, trouble,
} from './workspace.js';

const panels = { problems: Problems, tests: Tests, debugger: Debugger, monitor: Findings };

function Results() {
  const current = useStore(panel);
  const count = useStore(problems).length;
  const Panel = panels[current];
  return (
    <section class="panel" aria-label={t('results')}>
      <div class="panel-tabs">
        {(Object.keys(panels) as (typeof current)[]).map((name) => (
          <button type="button" aria-pressed={name === current} onClick={() => panel.set(name)}>
            {t(name)}
            {name === 'problems' && count > 0 && <> <span class="badge danger">{count}</span></>}
          </button>
        ))}
      </div>
      <div class="panel-body" role="group" aria-label={t(current)} tabIndex={0}
        aria-live={current === 'problems' ? 'polite' : undefined}>
        <Panel />
      </div>
    </section>
  );
}

function Welcome() {
  return (
    <div class="welcome stack">
      <h2>{t('welcome')}</h2>
      <p class="muted">{t('welcomeHelp')}</p>
      <div class="row">
        <Button variant="primary" onClick={() => question.set('newContract')}>
          {t('writeContract')}
        </Button>
        <a class="button plain" href={href(['factory'])}>{t('makeApplication')}</a>
      </div>
    </div>
  );
}

function Trouble() {
  const error = useStore(trouble);
  useStore(documents);
  return error && !isSettled(error) ? (
    <div class="trouble">
      <Failure error={error} />
      <IconButton icon="close" label={t('dismiss')} onClick={() => trouble.set(undefined)} />
    </div>
  ) : null;
}

function Title({ folder }: { folder: string }) {
  const shown = useStore(active);
  const mark = useStore(documents).some(({ isEdited }) => isEdited) ? '*' : '';
  const title = `${shown ? `${mark}${nameOf(shown.path)} · ` : ''}${nameOf(folder)} · VTChain`;
  useEffect(() => void (document.title = title), [title]);
  return null;
}

export function Workbench({ folder }: { folder: string }) {
  const shown = useStore(active);
  useStore(entries);
  const [application, contract] = ['app.ini', 'contract.ini']
    .map((marker) => shown && enclosing(shown.path, marker));
  useLayoutEffect(() => () => testResults.set([]), [contract]);
  useLayoutEffect(() => () => problems.set([]), [application ?? contract]);
  // A contract's panel saves and builds.
  useShortcut('s', () => contract ?? report(saveAll()));
  useShortcut('Shift+f', () => document.getElementById('search')!.focus());
  return (
    <div class={application ? 'workbench wide' : contract ? 'workbench' : 'workbench plain'}>
      <div class="sidebar">
        <h1 title={folder}><bdi>{nameOf(folder)}</bdi></h1>
        <Search><FileTree /></Search>
      </div>
      <div class="centre">
        <Trouble />
        {shown ? <Editor document={shown} /> : <Welcome />}
        <Results />
      </div>
      <div class="project">
        {application
          ? <ApplicationPanel key={application} dir={application} contractDir={contract} />
          : contract && <ContractPanel key={contract} dir={contract} />}
      </div>
      <FileDialogs />
      <Title folder={folder} />
    </div>
  );
}
