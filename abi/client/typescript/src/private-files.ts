// SPDX-License-Identifier: Apache-2.0
import { randomBytes } from '@noble/hashes/utils.js';
import { parseAddress } from './address.js';
import * as age from './age.js';
import { concat, fromHex, taggedHash, toHex, uint, utf8 } from './bytes.js';
import { FileError, messageOf, type FileReason } from './errors.js';
import {
  checkKept, FileClient, type HostedFile, type StoreOptions, type Upload,
} from './files.js';
import { schemeCodes, type Key } from './key.js';
import type { Action } from './transaction.js';
import type { CallOptions } from './transport.js';

/** It leaves room for a clock that is behind the data node's. */
const PASS_MS = 86_400_000;

export interface ReaderOptions extends CallOptions {
  /** The account that the key has taken over, if it is not `key.address`. */
  account?: string;
}
const PAGE_GRANTS = 200;

function isSame(first: string, second: string): boolean {
  return toHex(parseAddress(first)) === toHex(parseAddress(second));
}

function attempt<T>(reason: FileReason, problem: string, work: () => T): T {
  try {
    return work();
  } catch (cause) {
    throw new FileError(reason, `${problem}: ${messageOf(cause)}`, { cause });
  }
}

function grantAction(file: string, reader: string, wrapped: Uint8Array): Action {
  return { kind: 'read_grant', payload: { file, reader, wrapped_key: wrapped } };
}

/** The key that others encrypt to. It is the one that `vtchain file reader-key` publishes. */
export function readerKeyOf(key: Key): string {
  return toHex(age.recipientOf(key.readerIdentity()));
}

/** Throws unless `sender` may give and withdraw this reader's grant. */
export function checkGrantor(file: HostedFile, sender: string, reader: string): void {
  const { id, owner, subject } = file;
  if (!file.isPrivate || !isSame(sender, subject ?? owner)) {
    throw new FileError('NotAllowed', file.isPrivate
      ? `only ${subject ?? owner} may change the readers of the file ${id}`
      : `the file ${id} is public`);
  }
  if (isSame(reader, owner) || isSame(reader, sender)) {
    throw new FileError('NotAllowed', 'the owner and the subject of a file are always readers');
  }
}

/** Adds encrypted files and their grants. Methods that return an action send nothing. */
export class PrivateFileClient extends FileClient {
  /** Returns the key that an account has published, or null. */
  async readerKey(account: string, options?: CallOptions): Promise<string | null> {
    return (await this.call('hosting.reader_key', { account }, options)).value?.key ?? null;
  }

  /** Lists the accounts that have a grant which has not ended with a replaced key. */
  async readers(file: string, options?: CallOptions): Promise<string[]> {
    const readers: string[] = [];
    let after: string | undefined;
    do {
      const page = await this.call('hosting.grants', { file, after, count: PAGE_GRANTS }, options);
      readers.push(...page.items.filter((grant) => !grant.ended_by).map(({ reader }) => reader));
      after = page.next ?? undefined;
    } while (after);
    return readers;
  }

  /** Returns a reader's grant, or throws a FileError with the reason `NoGrant`. */
  async findGrant(file: string, reader: string, options?: CallOptions): Promise<Uint8Array> {
    const { value } = await this.call('hosting.grant', { file, reader }, options);
    if (!value || value.ended_by) {
      throw new FileError('NoGrant', `${reader} has no grant for the file ${file}`);
    }
    return fromHex(value.wrapped_key);
  }

  /** Downloads and decrypts a private file. */
  async read(file: HostedFile, key: Key, options: ReaderOptions = {}): Promise<Uint8Array> {
    const fileKey = await this.#fileKey(checkKept(file), key, options);
    const pass = this.#pass(file.id, key, options.account);
    const stored = await this.download(file, { ...options, pass });
    return attempt('Damaged', 'the owner stored a damaged file', () =>
      age.decrypt(stored, fileKey));
  }

  /** The action holds the file's key for the reader, so show it to no node before it is meant. */
  async grant(file: HostedFile, key: Key, reader: string, options?: ReaderOptions) {
    checkGrantor(checkKept(file), options?.account ?? key.address, reader);
    const fileKey = await this.#fileKey(file, key, options);
    return grantAction(file.id, reader, await this.#wrap(fileKey, reader, options));
  }

  async revoke(file: HostedFile, sender: string, reader: string, options?: CallOptions) {
    checkGrantor(file, sender, reader);
    await this.findGrant(file.id, reader, options);
    return grantAction(file.id, reader, new Uint8Array());
  }

  /**
   * Like `prepare`, but encrypts the file for its owner and its subject, who need published
   * reader keys. The file's key is random, so keep the result to resume an upload.
   */
  async prepareEncrypted(
    plain: Uint8Array,
    owner: string,
    options: StoreOptions & { subject?: string } = {},
  ): Promise<Upload> {
    const { subject } = options;
    const fileKey = randomBytes(age.FILE_KEY_BYTES);
    const readers = subject && !isSame(subject, owner) ? [owner, subject] : [owner];
    const headers = await Promise.all(readers.map((one) => this.#wrap(fileKey, one, options)));
    const stored = concat(headers[0]!, age.encryptPayload(plain, fileKey));
    const upload = await this.prepare(stored, owner, { ...options, isPrivate: true });
    upload.actions.push(...readers.map((one, i) => grantAction(upload.id, one, headers[i]!)));
    return upload;
  }

  async #wrap(fileKey: Uint8Array, reader: string, options?: CallOptions): Promise<Uint8Array> {
    const recipient = await this.readerKey(reader, options);
    if (!recipient) throw new FileError('NoReaderKey', `${reader} has published no reader key`);
    return attempt('NoReaderKey', `the reader key of ${reader} is unusable`, () =>
      age.wrap(fileKey, fromHex(recipient)));
  }

  async #fileKey({ id }: HostedFile, key: Key, options?: ReaderOptions): Promise<Uint8Array> {
    const grant = await this.findGrant(id, options?.account ?? key.address, options);
    return attempt('Damaged', 'the grant is damaged or was made for another reader key', () =>
      age.unwrap(grant, key.readerIdentity()));
  }

  #pass(id: string, key: Key, account = key.address): string {
    const expiry = uint(Date.now() + PASS_MS, 8);
    const signature = key.sign(taggedHash('VTC/filepass/1', fromHex(id), expiry, utf8(this.chain)));
    const form = Uint8Array.of(schemeCodes[key.scheme], key.publicKey.length);
    const pass = toHex(concat(expiry, form, key.publicKey, signature));
    const [named, own] = [account, key.ownAddress].map((address) => toHex(parseAddress(address)));
    return named === own ? pass : `${pass}.${named}`;
  }
}
