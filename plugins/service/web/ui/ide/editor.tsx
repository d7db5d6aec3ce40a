// SPDX-License-Identifier: Apache-2.0
import { EditorView } from '@codemirror/view';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { Button, Dialog, Icon, Notice, UserText, useStore } from '../common/index.js';
import { t } from './strings.js';
import {
  active, close, documents, nameOf, overwrite, reload, report, saveAll, type Document,
} from './workspace.js';

const LINE_ENDS = { '\n': 'LF', '\r\n': 'CRLF', '\r': 'CR' };

function Source({ document }: { document: Document }) {
  const parent = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const { state } = document;
    const scrollTo = EditorView.scrollIntoView(state.selection.main.head, { y: 'center' });
    const view = new EditorView({ state, scrollTo, parent: parent.current! });
    document.view = view;
    view.contentDOM.focus({ preventScroll: true });
    return () => {
      document.view = undefined;
      view.destroy();
    };
  }, [document]);
  return <div class="source" ref={parent} />;
}

function Conflict({ document }: { document: Document }) {
  const settle = (choice: typeof reload) => () => report(choice(document));
  return (
    <Notice tone="warning" title={t(document.conflict ? 'changedOnDisk' : 'removedOnDisk')}>
      <div class="row">
        <Button onClick={settle(overwrite)}>{t('keepMine')}</Button>
        <Button onClick={settle(reload)}>{t('discardMine')}</Button>
      </div>
    </Notice>
  );
}

function FileTabs() {
  const current = useStore(active);
  const [closing, setClosing] = useState<Document>();
  const finish = async (shouldSave: boolean) => {
    setClosing(undefined);
    if (shouldSave) await saveAll();
    close(closing!);
  };
  return (
    <nav class="file-tabs" aria-label={t('openFiles')}>
      {useStore(documents).map((document) => (
        <span key={document.path} class={document === current ? 'current' : undefined}>
          <button type="button" title={document.path} aria-current={document === current}
            onClick={() => active.set(document)}>
            <UserText text={nameOf(document.path)} />
            {document.isEdited && <span class="edited" role="img" aria-label={t('edited')} />}
          </button>
          <button type="button" aria-label={t('closeFile', { path: document.path })}
            onClick={() => document.isEdited ? setClosing(document) : close(document)}>
            <Icon name="close" />
          </button>
        </span>
      ))}
      {closing && (
        <Dialog title={t('unsavedTitle')} onClose={() => setClosing(undefined)}>
          <p><UserText text={closing.path} /></p>
          <div class="row end">
            <Button onClick={() => report(finish(false))}>{t('discardMine')}</Button>
            <Button variant="primary" onClick={() => report(finish(true))}>{t('save')}</Button>
          </div>
        </Dialog>
      )}
    </nav>
  );
}

export function Editor({ document }: { document: Document }) {
  useStore(documents);
  const { encoding, hasMark, lineEnd } = document.format;
  return (
    <div class="editor">
      <FileTabs />
      {document.conflict !== undefined && <Conflict document={document} />}
      <Source document={document} />
      <p class="status small muted">
        <span>{t('editorKeys')}</span>
        <span>{encoding.toUpperCase()}{hasMark && ' BOM'} · {LINE_ENDS[lineEnd]}</span>
      </p>
    </div>
  );
}
