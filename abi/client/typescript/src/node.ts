// SPDX-License-Identifier: Apache-2.0
// What only Node.js can do: files, tokens, private CAs and client certificates.
import { open, readFile, writeFile } from 'node:fs/promises';
import { Agent, request, type AgentOptions } from 'node:https';
import { Readable } from 'node:stream';
import { formatAddress, parseAddress } from './address.js';
import type { Fetch } from './connection.js';
import { InputError, messageOf } from './errors.js';
import { Key, senderOf, signerFor, type AccountSigner, type Scheme } from './key.js';
import { checkKeyFile, parseKeyFile } from './keyfile.js';
import { MultisigAccount } from './multisig.js';
import { p256Signer } from './p256.js';

export * from './index.js';
export { pkcs11Signer, type Pkcs11Module, type TokenSigner } from './pkcs11.js';

/** A file of the scheme mldsa must fit, so that the error can name that scheme. */
const KEY_FILE_MAX = 16_384;

/** Returns the account that the command line has recorded beside a file, or else `own`. */
async function recordedAccount(path: string, own: string): Promise<string> {
  const note = `${path}.acts-for`;
  try {
    const text = await readFile(note, 'utf8');
    const [key, account] = ['key', 'account'].map((label) => {
      const address = new RegExp(`${label} (\\S+)`).exec(text)?.[1];
      if (!address) throw new InputError(`it names no ${label}`);
      return formatAddress(parseAddress(address));
    });
    // An earlier key of this name may have left the file.
    return key === own ? account! : own;
  } catch (cause) {
    if ((cause as NodeJS.ErrnoException).code === 'ENOENT') return own;
    throw new InputError(`${note}: ${messageOf(cause)}; restore this file, or delete it to sign ` +
      "for the key's own account", { cause });
  }
}

async function readPrivate<T>(path: string, parse: (text: string) => Promise<T>): Promise<T> {
  let file;
  try {
    file = await open(path);
    const { mode, size } = await file.stat();
    if (size > KEY_FILE_MAX) throw new InputError('it is too large for a key file');
    if (process.platform !== 'win32' && (mode & 0o077) !== 0) {
      throw new InputError('other users may read it; run `chmod 600` on it');
    }
    return await parse(await file.readFile('utf8'));
  } catch (cause) {
    throw new InputError(`${path}: ${messageOf(cause)}`, { cause });
  } finally {
    await file?.close();
  }
}

/**
 * Opens a key file. Like `vtchain`, it refuses one that other users may read, and the key signs for
 * the account that a file `PATH.acts-for` records for it.
 */
export async function loadKey(path: string, password?: string): Promise<Key> {
  const key = await readPrivate(path, (text) => Key.parse(text, password));
  return key.forAccount(await recordedAccount(path, key.ownAddress));
}

/** Like `loadKey`, but it also opens a file of the scheme p256. */
export async function loadSigner(path: string, password?: string): Promise<AccountSigner> {
  const key = await readPrivate(path, async (text) => {
    const file = await parseKeyFile(text, password);
    const { scheme, secret } = file;
    const found = scheme === 'p256' ? p256Signer(secret) : new Key(secret, scheme as Scheme);
    checkKeyFile(file, senderOf(found));
    return found;
  });
  return signerFor(await recordedAccount(path, senderOf(key).address), key);
}

/** Reads a file of `vtchain key multisig`. Like `loadKey`, it honours a file `PATH.acts-for`. */
export async function loadMultisigAccount(path: string): Promise<MultisigAccount> {
  const found = MultisigAccount.parse(await readFile(path, 'utf8').catch((cause: unknown) => {
    throw new InputError(`${path}: ${messageOf(cause)}`, { cause });
  }));
  return found.forAccount(await recordedAccount(path, found.ownAddress));
}

/** Writes a private key file, unencrypted if the password is null. It never overwrites a file. */
export async function saveKey(path: string, key: Key, password: string | null): Promise<void> {
  try {
    await writeFile(path, await key.export(password), { flag: 'wx', mode: 0o600, flush: true });
  } catch (cause) {
    throw new InputError(`${path}: ${messageOf(cause)}`, { cause });
  }
}

/** Returns the `fetch` option for nodes with a private CA, or that ask for a certificate. */
export function tlsFetch(tls: Pick<AgentOptions, 'ca' | 'cert' | 'key' | 'passphrase'>): Fetch {
  const agent = new Agent({ ...tls, keepAlive: true });
  return (url, init) => {
    if (!url.startsWith('https:')) return fetch(url, init);
    return new Promise((resolve, reject) => {
      const { method, signal } = init;
      const options = { agent, method, headers: init.headers as Record<string, string> };
      const outgoing = request(url, options, (incoming) => {
        try {
          const body = Readable.toWeb(incoming) as ReadableStream;
          const headers = { Date: incoming.headers.date ?? '' };
          resolve(new Response(body, { status: incoming.statusCode, headers }));
        } catch (error) {
          outgoing.destroy(error as Error);
        }
      });
      // Destroying a finished request does nothing, so its socket stays in the pool.
      signal?.addEventListener('abort', () => outgoing.destroy(new Error('aborted')));
      outgoing.on('error', reject).end(init.body);
    });
  };
}
