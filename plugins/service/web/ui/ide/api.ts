// SPDX-License-Identifier: Apache-2.0
// The routes of `vtchain ide`, which docs/ide.md lists.
import { reloadAll, setKeyring, Store, stored } from '../common/index.js';
import { t } from './strings.js';

export interface Session {
  folder: string;
  node: string;
  style_nonce: string;
}

export interface Entry {
  path: string;
  kind: 'file' | 'folder' | 'other';
  size?: number;
  /** Changes whenever the file does. */
  stamp?: string;
}

/** What a command prints with --json when it fails, or what the server refuses with. */
export interface Failure {
  code: string;
  message: string;
  output?: string[];
}

export class CommandError<Details = object> extends Error {
  constructor(readonly details: Failure & Partial<Details>) {
    super(details.message);
  }
}

export function hasCode(error: unknown, ...codes: string[]): error is CommandError {
  return error instanceof CommandError && codes.includes(error.details.code);
}

/**
 * The last secret that the server has accepted, for the next tab. It is kept apart from a node's
 * session token, which any tab erases after a refusal.
 */
const lastToken = stored<string>('ide.secret', '');
/** An open tab keeps its own, because a new server at this port may have another folder. */
export const token = new Store(lastToken.value);
setKeyring({ tokenFor: () => token.value });
token.subscribe(reloadAll);

export const chain = stored<string>('chain', 'main', 'sessionStorage');
export const account = stored<string>('account', 'alice', 'sessionStorage');
export const outage = new Store<'serverGone' | 'noSecret' | undefined>(undefined);

async function request(path: string, init: RequestInit = {}): Promise<Response> {
  const headers = { Authorization: `Bearer ${token.value}`, ...init.headers };
  const response = await fetch(`/api/${path}`, { ...init, headers }).catch(() => undefined);
  outage.set(!response ? 'serverGone' : response.status === 401 ? 'noSecret' : undefined);
  if (!response) throw new Error(t('serverGone'));
  if (response.ok) return response;
  const refusal = await response.json().catch(() => undefined) as { error: Failure } | undefined;
  throw new CommandError(refusal?.error ?? { code: 'failed', message: response.statusText });
}

const post = (path: string, body: object) =>
  request(path, { method: 'POST', body: JSON.stringify(body) });

type Root = 'files' | 'sdk';

/** A browser would resolve `..` before the server could refuse it. */
function route(root: Root, path: string): string {
  if (path.split('/').some((part) => /^\.{0,2}$/.test(part))) throw new Error(t('badPath'));
  return `${root}/${path.split('/').map(encodeURIComponent).join('/')}`;
}

export async function getSession(): Promise<Session> {
  const response = await request('session');
  lastToken.set(token.value);
  return response.json();
}

export async function list(root: Root = 'files') {
  return await (await request(`${root}/`)).json() as { entries: Entry[]; truncated: boolean };
}

export async function read(path: string, root: Root = 'files') {
  const response = await request(route(root, path));
  const bytes = new Uint8Array(await response.arrayBuffer());
  return { bytes, version: response.headers.get('File-Version')! };
}

/** Replaces the file that has `version`, or with '' creates one. Returns the new version. */
export async function write(path: string, content: Uint8Array | string, version: string) {
  const init = { method: 'PUT', body: content as BodyInit, headers: { 'File-Version': version } };
  return (await request(route('files', path), init)).headers.get('File-Version')!;
}

export const move = (from: string, to: string) => post('move', { from, to });
export const remove = (path: string) => request(route('files', path), { method: 'DELETE' });

/** Runs `vtchain COMMAND --json` in the folder. */
export async function run<T>(
  command: string,
  args: string[] = [],
  options: Record<string, string | undefined> = {},
): Promise<T> {
  const answer = await (await post('run', { command, args, options })).json();
  // npm calls its message a summary.
  const failure = { message: answer.error?.summary, ...answer.error };
  if (failure.code || failure.summary) throw new CommandError(failure);
  return answer;
}

/** The options that name the chosen chain and account. */
export const signing = () => ({ chain: chain.value, key: account.value });
