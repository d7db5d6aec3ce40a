// SPDX-License-Identifier: Apache-2.0
// Shows the notices of inbox.ts.
import { useEffect, useState } from 'preact/hooks';
import { Dialog, IconButton } from './controls.js';
import type { Inbox, Note } from './inbox.js';
import { catalogue, language } from './language.js';
import { Notice } from './notices.js';
import { Sentence, useOutcomes } from './outcome.js';
import { useQuery } from './query.js';
import { href } from './router.js';
import { Time, UserText } from './values.js';
import { describeEvent } from './wording.js';

const TOAST_MS = 10_000;

const t = catalogue({
  notices: ['Notices', '通知'],
  unread: ['Notices: {count} new', '通知：{count} 条未读'],
  none: ['You have no notices.', '暂无通知。'],
  gap: [
    'You were away for long, so older notices may be missing. '
      + 'The applications show how things stand.',
    '您离开时间较长，较早的通知可能缺失。请在应用中查看最新情况。',
  ],
  open: ['Open {application}', '打开 {application}'],
});

interface Entry {
  inbox: Inbox;
  note: Note;
}

interface BellProps {
  inboxes: Inbox[];
  /** Of the application client, if this page is another. */
  origin?: string;
}

function NoteView({ inbox, note, origin }: Entry & { origin?: string }) {
  const { data, error } = useQuery(async () => {
    const source = await inbox.source(note.contract);
    return (source && await describeEvent(source, note)) ?? note.name;
  }, [note.key, language.value]);
  const outcome = useOutcomes(inbox.chain, [note.tx])?.get(note.tx!);
  const address = href([inbox.chain, note.application]);
  return (
    <>
      <p><UserText text={error ? note.name : data} /></p>
      {outcome && <p class="small"><Sentence outcome={outcome} /></p>}
      <p class="row muted small">
        <Time ms={note.time} brief />
        <a href={origin ? `${origin}/apps/${address}` : address} target={origin && '_blank'}
          rel="noopener">
          {t('open', { application: `${inbox.chain}/${note.application}` })}
        </a>
      </p>
    </>
  );
}

export function Bell({ inboxes, origin }: BellProps) {
  const [, render] = useState({});
  const [toast, setToast] = useState<Entry>();
  const [isOpen, setOpen] = useState(false);
  useEffect(() => {
    const ends = inboxes.flatMap((inbox) => [
      inbox.text.subscribe(() => render({})),
      inbox.arrival.subscribe((note) => setToast({ inbox, note: note! })),
    ]);
    render({});
    return () => {
      setToast(undefined);
      for (const end of ends) end();
    };
  }, [inboxes]);
  useEffect(() => {
    const timer = setTimeout(() => setToast(undefined), TOAST_MS);
    return () => clearTimeout(timer);
  }, [toast]);

  const entries = inboxes.flatMap((inbox) => inbox.saved.notes.map((note) => ({ inbox, note })))
    .sort((a, b) => b.note.time - a.note.time);
  const count = entries.filter(({ note }) => !note.isRead).length;
  const close = () => {
    for (const inbox of inboxes) inbox.markRead();
    setToast(undefined);
    setOpen(false);
  };
  return (
    <div class="bell">
      <IconButton icon="bell" label={count > 0 ? t('unread', { count }) : t('notices')}
        onClick={() => setOpen(true)} />
      {count > 0 && <span class="count" aria-hidden="true">{count}</span>}
      {toast && !isOpen && (
        <div class="toast"><Notice><NoteView {...toast} origin={origin} /></Notice></div>
      )}
      {isOpen && (
        <Dialog title={t('notices')} onClose={close}>
          {inboxes.some(({ saved }) => saved.hasGap) && <Notice tone="warning">{t('gap')}</Notice>}
          {entries.length === 0 ? <p class="muted">{t('none')}</p> : (
            <ul class="notes"
              onClick={({ target }) => target instanceof HTMLAnchorElement && close()}>
              {entries.map((entry) => (
                <li key={entry.note.key} class={entry.note.isRead ? '' : 'unread'}>
                  <NoteView {...entry} origin={origin} />
                </li>
              ))}
            </ul>
          )}
        </Dialog>
      )}
    </div>
  );
}
