// SPDX-License-Identifier: Apache-2.0
// The methods of an application's page for hosted files. Whatever needs a secret runs in the
// wallet; what can be refused without one is refused before the wallet opens.
import {
  checkGrantor, checkKept, FileError, formatAddress, InputError, parseAddress, PrivateFileClient,
  type Action, type Upload,
} from '@vtchain/client';
import { explainFileError } from '../common/hosted.js';
import { client, connectOptions } from '../common/node.js';
import type { KeyedAction } from '../common/wallet-link.js';
import { hash, optional, text } from './input.js';
import { FILE_METHODS, type FileMethodName } from './protocol.js';
import type { Signing } from './signing.js';
import { t } from './strings.js';

const UPLOAD_FILES_MAX = 16;
const UPLOAD_BYTES_MAX = 16 << 20;

type Methods = Record<FileMethodName, (...params: unknown[]) => Promise<unknown>>;

function address(value: unknown): string {
  return formatAddress(parseAddress(text(value, 'an address')));
}

function sponsorOf(options: unknown): string | undefined {
  const sponsor = optional((Object(options) as Record<string, unknown>).sponsor, 'sponsor');
  return sponsor === undefined ? undefined : address(sponsor);
}

function contentsOf(given: unknown): Uint8Array[] {
  const list: unknown[] = Array.isArray(given) ? given : [given];
  if (list.length === 0 || ![...list].every((bytes) => bytes instanceof Uint8Array)) {
    throw new InputError('an upload must be a Uint8Array, or an array of them');
  }
  const contents = list as Uint8Array[];
  const total = contents.reduce((sum, { length }) => sum + length, 0);
  if (contents.length > UPLOAD_FILES_MAX || total > UPLOAD_BYTES_MAX) {
    throw new InputError(t('uploadLimit'));
  }
  return contents;
}

export class PageFiles implements Methods {
  constructor(private readonly signing: Signing, private readonly signal: AbortSignal) {}

  get #files() {
    return new PrivateFileClient(connectOptions(this.signing.chain));
  }

  fileInfo(id: unknown) {
    return this.#files.find(hash(id), { signal: this.signal });
  }

  async file(id: unknown) {
    const file = checkKept(await this.fileInfo(id));
    if (!file.isPrivate) return this.#files.download(file, { signal: this.signal });
    const request = await this.signing.request();
    await this.#files.findGrant(file.id, request.account);
    return this.signing.wallet.readFile({ ...request, file: file.id });
  }

  async upload(given: unknown, options: unknown) {
    const contents = contentsOf(given);
    const { days, private: isPrivate } = Object(options) as { days?: number; private?: unknown };
    const { subject: named } = Object(options) as Record<string, unknown>;
    if (named !== undefined && !isPrivate) throw new InputError('a public file has no subject');
    const terms = { days, subject: named === undefined ? undefined : address(named) };
    const sponsor = sponsorOf(options);
    const owner = await this.signing.connect();
    const prepare = isPrivate ? 'prepareEncrypted' : 'prepare';
    const uploads: Upload[] = [];
    for (const bytes of contents) uploads.push(await this.#files[prepare](bytes, owner, terms));
    const distinct = [...new Map(uploads.map((upload) => [upload.id, upload])).values()];
    const actions = distinct.flatMap((upload) => upload.actions);
    if (actions.length > 0) await this.#send(actions, sponsor);
    // The rent is paid now, so the upload goes on even if the user leaves the application.
    await Promise.all(distinct.map((upload) => this.#files.upload(upload)));
    return Array.isArray(given) ? uploads.map(({ id }) => id) : uploads[0]!.id;
  }

  async erase(id: unknown, options: unknown) {
    const file = checkKept(await this.fileInfo(id));
    return this.#send([{ kind: 'file_erase', payload: { file: file.id } }], sponsorOf(options));
  }

  readerKey(account: unknown) {
    return this.#files.readerKey(address(account), { signal: this.signal });
  }

  publishReaderKey(options: unknown) {
    return this.#sendWithKey({ method: 'readerKey' }, sponsorOf(options));
  }

  async readers(id: unknown) {
    return this.#files.readers((await this.fileInfo(id)).id, { signal: this.signal });
  }

  async grant(id: unknown, given: unknown, options: unknown) {
    const [file, reader] = [checkKept(await this.fileInfo(id)), address(given)];
    checkGrantor(file, await this.signing.connect(), reader);
    if (!(await this.readerKey(reader))) throw new FileError('NoReaderKey', '');
    return this.#sendWithKey({ method: 'grant', file: file.id, reader }, sponsorOf(options));
  }

  async revoke(id: unknown, given: unknown, options: unknown) {
    const [file, reader] = [await this.fileInfo(id), address(given)];
    const action = await this.#files.revoke(file, await this.signing.connect(), reader);
    return this.#send([action], sponsorOf(options));
  }

  async #send(actions: Action[], sponsor?: string) {
    const request = await this.signing.request();
    const action = actions.length === 1 ? actions[0]! : actions;
    const { id, height } =
      await this.signing.wallet.send(client(request.chain), { ...request, action, sponsor });
    return { id, height };
  }

  async #sendWithKey(what: KeyedAction, sponsor?: string) {
    const request = await this.signing.request();
    const { id, height } = await this.signing.wallet
      .sendWithKey(client(request.chain), { ...request, ...what, sponsor });
    return { id, height };
  }
}

/** `files` is called for each request, since the caller's fields may not be set yet. */
export function fileMethods(files: () => Methods): Methods {
  const run = async (name: FileMethodName, params: unknown[]) => files()[name](...params);
  return Object.fromEntries(FILE_METHODS.map((name) =>
    [name, (...params: unknown[]) => run(name, params).catch(explainFileError)])) as Methods;
}
