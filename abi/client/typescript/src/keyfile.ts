// SPDX-License-Identifier: Apache-2.0
// The format that the manual page vtchain-key(5) describes.
import { gcm } from '@noble/ciphers/aes.js';
import { scryptAsync } from '@noble/hashes/scrypt.js';
import { randomBytes } from '@noble/hashes/utils.js';
import { concat, fromHex, toHex, utf8 } from './bytes.js';
import { InputError } from './errors.js';

/** The content of a key file. */
export interface KeyFile {
  scheme: string;
  publicKey: string;
  address: string;
  secret: Uint8Array;
}

const HEADING = '; VTChain key: whoever can open it can spend. Keep a copy elsewhere.';
const ENCRYPTED = 'scrypt-aes-256-gcm';
const SCHEMES = ['schnorr', 'ed25519', 'p256'];
const hexLine = (name: string, size: number) => `${name} = (?<${name}>[0-9a-f]{${2 * size}})\n`;
const KEY_FILE = new RegExp(
  `^(?<clear>;.*\n\\[key\\]\nversion = 1\nscheme = (?<scheme>${SCHEMES.join('|')})\n` +
    'public_key = (?<publicKey>[0-9a-f]{64,66})\naddress = (?<address>\\w+)\nprotection = ' +
    `(?:plain\n|${ENCRYPTED}\n${hexLine('salt', 16)}${hexLine('nonce', 12)}))` +
    `${hexLine('secret', 32)}(?:${hexLine('tag', 16)})?$`,
);

async function cipher(password: string, salt: Uint8Array, nonce: Uint8Array, clear: string) {
  const key = await scryptAsync(utf8(password), salt, { N: 32768, r: 8, p: 1, dkLen: 32 });
  return gcm(key, nonce, utf8(clear));
}

function whyUnusable(lines: string): string {
  const scheme = /^scheme = (\w{1,32})$/m.exec(lines)?.[1];
  if (scheme && !SCHEMES.includes(scheme)) {
    return `this SDK lacks the scheme ${scheme}; sign with the command line, or give the ` +
      'account a schnorr key with `vtchain account rotate`';
  }
  if (scheme && lines.includes('\nprotection = signer')) {
    return `it links to a ${scheme} key in an external signer; reach that with pkcs11Signer ` +
      'or a Signer of your own';
  }
  return 'this is not a key file, or it is damaged';
}

export async function parseKeyFile(text: string, password?: string): Promise<KeyFile> {
  const lines = `${text.replaceAll('\r\n', '\n').trim()}\n`;
  const { clear = '', scheme, publicKey = '', address = '', salt, nonce = '', secret = '', tag } =
    KEY_FILE.exec(lines)?.groups ?? {};
  if (scheme === undefined || (salt === undefined) !== (tag === undefined)) {
    throw new InputError(whyUnusable(lines));
  }
  const file = { scheme, publicKey, address, secret: fromHex(secret) };
  if (salt === undefined) return file;
  if (password === undefined) throw new InputError('the key is encrypted; give its password');
  const box = await cipher(password, fromHex(salt), fromHex(nonce), clear);
  try {
    return { ...file, secret: box.decrypt(concat(file.secret, fromHex(tag!))) };
  } catch {
    throw new InputError('the password is wrong, or the key file is damaged');
  }
}

/** Throws unless the file states the key that its secret has given. */
export function checkKeyFile(file: KeyFile, key: { publicKey: Uint8Array; address: string }): void {
  if (toHex(key.publicKey) !== file.publicKey || key.address !== file.address) {
    throw new InputError('the key file is damaged: its secret does not match its address');
  }
}

export async function formatKeyFile(file: KeyFile, password: string | null): Promise<string> {
  const start =
    `${HEADING}\n[key]\nversion = 1\nscheme = ${file.scheme}\n` +
    `public_key = ${file.publicKey}\naddress = ${file.address}\n`;
  if (password === null) return `${start}protection = plain\nsecret = ${toHex(file.secret)}\n`;
  if (!password) throw new InputError('give a password, or null for an unencrypted key file');
  const [salt, nonce] = [randomBytes(16), randomBytes(12)];
  const clear =
    `${start}protection = ${ENCRYPTED}\nsalt = ${toHex(salt)}\nnonce = ${toHex(nonce)}\n`;
  const sealed = toHex((await cipher(password, salt, nonce, clear)).encrypt(file.secret));
  return `${clear}secret = ${sealed.slice(0, 64)}\ntag = ${sealed.slice(64)}\n`;
}
