// SPDX-License-Identifier: Apache-2.0
// What only Node.js can do: files, tokens, private CAs and client certificates.
import { webcrypto } from 'node:crypto';
import { open, writeFile } from 'node:fs/promises';
import { Agent, request, type AgentOptions } from 'node:https';
import { Readable } from 'node:stream';
import type { Fetch } from './connection.js';
import { InputError, messageOf } from './errors.js';
import { Key } from './key.js';

export * from './index.js';
export { pkcs11Signer, type Pkcs11Module } from './pkcs11.js';

const KEY_FILE_MAX = 4096;

// Node.js 18 has no global for the source of random numbers.
if (!globalThis.crypto) Object.assign(globalThis, { crypto: webcrypto });

/** Opens a key file. Like `vtchain`, it refuses one that other users may read. */
export async function loadKey(path: string, password?: string): Promise<Key> {
  let file;
  try {
    file = await open(path);
    const { mode, size } = await file.stat();
    if (size > KEY_FILE_MAX) throw new InputError('it is too large for a key file');
    if (process.platform !== 'win32' && (mode & 0o077) !== 0) {
      throw new InputError('other users may read it; run `chmod 600` on it');
    }
    return await Key.parse(await file.readFile('utf8'), password);
  } catch (cause) {
    throw new InputError(`${path}: ${messageOf(cause)}`, { cause });
  } finally {
    await file?.close();
  }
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
