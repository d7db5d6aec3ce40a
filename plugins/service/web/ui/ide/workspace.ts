// SPDX-License-Identifier: Apache-2.0
// The folder's files and the open documents, kept in step with the disk.
import { setDiagnostics } from '@codemirror/lint';
import { Compartment, EditorState, type Text, type TransactionSpec } from '@codemirror/state';
import { EditorView } from '@codemirror/view';
import { language, Store, theme } from '../common/index.js';
import * as api from './api.js';
import { appearance, editorSetup } from './editor-setup.js';
import { languageOf, supportFor } from './languages.js';
import { join, type Problem } from './problems.js';
import { t } from './strings.js';
import { decode, encode, type Format } from './text.js';

export const entries = new Store<readonly api.Entry[]>([]);
export const isTruncated = new Store(false);
/** Set anew whenever a document's name, state or presence changes. */
export const documents = new Store<readonly Document[]>([]);
export const active = new Store<Document | undefined>(undefined);
export const problems = new Store<readonly Problem[]>([]);
/** A failure that belongs to no form. */
export const trouble = new Store<unknown>(undefined);

const looks = new Compartment();
const notify = () => documents.set([...documents.value]);

export const filePaths = () =>
  entries.value.filter(({ kind }) => kind === 'file').map(({ path }) => path);
export const parentOf = (path: string) => path.includes('/') ? path.replace(/\/[^/]*$/, '') : '.';
export const nameOf = (path: string) => path.slice(path.lastIndexOf('/') + 1);
export const isWithin = (path: string, dir: string) =>
  path === dir || path.startsWith(join(dir, ''));

/** The nearest folder above a path that has this file. */
export function enclosing(path: string, marker: string): string | undefined {
  const dir = parentOf(path);
  if (entries.value.some((entry) => entry.path === join(dir, marker))) return dir;
  return dir === '.' ? undefined : enclosing(dir, marker);
}

export class Document {
  state: EditorState;
  /** The editor, while it shows this document. */
  view?: EditorView;
  stamp?: string;
  /** The version on disk, '' for none, if the file changed there while it had unsaved edits. */
  conflict?: string;
  refusal?: Error;
  saved: Text;

  constructor(public path: string, text: string, public format: Format, public version: string) {
    this.state = EditorState.create({
      doc: text,
      extensions: [
        editorSetup(path),
        looks.of(appearance()),
        supportFor(path, enclosing(path, 'contract.ini') !== undefined),
        EditorView.updateListener.of(({ state, docChanged }) => {
          this.state = state;
          if (docChanged) notify();
        }),
      ],
    });
    this.saved = this.state.doc;
  }

  get isEdited(): boolean {
    return !this.state.doc.eq(this.saved);
  }

  apply(change: TransactionSpec): void {
    if (this.view) this.view.dispatch(change);
    else this.state = this.state.update(change).state;
  }

  line(number: number) {
    return this.state.doc.line(Math.max(1, Math.min(number, this.state.doc.lines)));
  }

  showProblems(): void {
    const own = problems.value.filter(({ place }) => place?.path === this.path);
    this.apply(setDiagnostics(this.state, own.map(({ place, message }) => {
      const { from, to, text } = this.line(place!.line);
      return { from: from + Math.max(0, text.search(/\S/)), to, severity: 'error', message };
    })));
  }
}

/** The error of a refused save is untrue once its conflict has ended. */
export const isSettled = (error: unknown) => (error as Error)?.cause instanceof Document
  && !documents.value.some(({ refusal, conflict }) => refusal === error && conflict !== undefined);

problems.subscribe(() => documents.value.forEach((document) => document.showProblems()));
for (const setting of [language, theme]) {
  setting.subscribe(() => documents.value.forEach((document) =>
    document.apply({ effects: looks.reconfigure(appearance()) })));
}

let queue: Promise<unknown> = Promise.resolve();

/** Runs file operations one after another, so that none takes our own save for a foreign one. */
function inTurn<T>(work: () => Promise<T>): Promise<T> {
  const result = queue.then(work);
  queue = result.catch(() => {});
  return result;
}

export function report(work: Promise<unknown>): void {
  work.catch((error: unknown) => trouble.set(error));
}

async function readText(path: string) {
  const { bytes, version } = await api.read(path);
  const decoded = decode(bytes);
  if (!decoded) throw new Error(t('binary', { path }));
  return { ...decoded, version };
}

/** Takes the text on disk as one edit, which can be undone. */
function adopt(document: Document, found: Awaited<ReturnType<typeof readText>>): void {
  const { text, format, version } = found;
  const anchor = Math.min(document.state.selection.main.head, text.length);
  const changes = { from: 0, to: document.state.doc.length, insert: text };
  document.apply({ changes, selection: { anchor } });
  Object.assign(document, { format, version, saved: document.state.doc, conflict: undefined });
  notify();
}

async function follow(document: Document): Promise<void> {
  const stamp = entries.value.find(({ path }) => path === document.path)?.stamp;
  if (stamp === document.stamp) return;
  document.stamp = stamp;
  const found = stamp === undefined ? undefined : await readText(document.path);
  if (found?.version === document.version) document.conflict = undefined;
  else if (document.isEdited) document.conflict = found?.version ?? '';
  else if (found) adopt(document, found);
  else close(document);
  notify();
}

async function scan(): Promise<void> {
  const listing = await api.list();
  const sorted = listing.entries.sort((a, b) => a.path.localeCompare(b.path));
  if (JSON.stringify(sorted) !== JSON.stringify(entries.value)) entries.set(sorted);
  isTruncated.set(listing.truncated);
  for (const document of documents.value) await follow(document);
}

export const refresh = () => inTurn(scan);

export function open(path: string, line?: number): Promise<void> {
  return inTurn(async () => {
    let document = documents.value.find((candidate) => candidate.path === path);
    if (!document) {
      const { text, format, version } = await readText(path);
      document = new Document(path, text, format, version);
      document.stamp = entries.value.find((entry) => entry.path === path)?.stamp;
      document.showProblems();
      documents.set([...documents.value, document]);
    }
    if (line) {
      document.apply({ selection: { anchor: document.line(line).from }, scrollIntoView: true });
    }
    active.set(document);
    document.view?.focus();
  });
}

/** Opens the main source file of a project, or else its first file. */
export async function openProject(dir: string): Promise<void> {
  await refresh();
  const inside = filePaths().filter((path) => isWithin(path, dir));
  const path = inside.find((path) => languageOf(path) && enclosing(path, 'contract.ini'))
    ?? inside.find((path) => nameOf(path) === 'app.ini');
  if (path) await open(path);
}

export function close(document: Document): void {
  const at = documents.value.indexOf(document);
  const others = documents.value.filter((other) => other !== document);
  if (active.value === document) active.set(others[Math.max(0, at - 1)]);
  documents.set(others);
}

async function store(document: Document, version: string): Promise<void> {
  const text = document.state.doc;
  try {
    const bytes = encode(text.toString(), document.format);
    document.version = await api.write(document.path, bytes, version);
    Object.assign(document, { saved: text, conflict: undefined });
  } catch (error) {
    if (!api.hasCode(error, 'changed', 'exists')) throw error;
    active.set(document);
    throw document.refusal = new Error(t('notSaved', { path: document.path }), { cause: document });
  } finally {
    await scan();
    notify();
  }
}

export const saveAll = () => inTurn(async () => {
  for (const document of documents.value.filter(({ isEdited }) => isEdited)) {
    await store(document, document.version);
  }
});

export const overwrite = (document: Document) => inTurn(() => store(document, document.conflict!));

export const reload = (document: Document) => inTurn(async () => {
  if (document.conflict === '') close(document);
  else adopt(document, await readText(document.path));
});

/** Open files are saved first, and the active one is opened again under its new name. */
export async function rename(from: string, to: string): Promise<void> {
  const shown = active.value?.path;
  await saveAll();
  await inTurn(() => api.move(from, to).then(scan));
  if (shown && isWithin(shown, from)) await open(to + shown.slice(from.length));
}

export const remove = (path: string) => inTurn(async () => {
  await api.remove(path);
  documents.value.filter((document) => isWithin(document.path, path)).forEach(close);
  await scan();
});

const texts = new Map<string, { stamp?: string; text: string }>();

/** The text of a file as the user sees it, or '' for a binary one. */
export async function textOf({ path, stamp }: api.Entry): Promise<string> {
  const document = documents.value.find((candidate) => candidate.path === path);
  if (document) return document.state.doc.toString();
  if (texts.get(path)?.stamp !== stamp) {
    texts.set(path, { stamp, text: decode((await api.read(path)).bytes)?.text ?? '' });
  }
  return texts.get(path)?.text ?? '';
}
