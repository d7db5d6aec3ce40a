// SPDX-License-Identifier: Apache-2.0
import { gcm } from '@noble/ciphers/aes.js';
import { ed25519 } from '@noble/curves/ed25519.js';
import { schnorr } from '@noble/curves/secp256k1.js';
import { hkdf } from '@noble/hashes/hkdf.js';
import { scryptAsync } from '@noble/hashes/scrypt.js';
import { sha256 } from '@noble/hashes/sha2.js';
import { randomBytes } from '@noble/hashes/utils.js';
import { addressOf, formatAddress, parseAddress } from './address.js';
import { concat, fromHex, toHex, utf8 } from './bytes.js';
import { InputError } from './errors.js';

export const schemeCodes = { schnorr: 1, ed25519: 2 } as const;
export type Scheme = keyof typeof schemeCodes;
/** The scheme of an account for which any k of n listed keys sign. */
export const MULTISIG_SCHEME = 3;
export const P256_SCHEME = 4;
export const PASSKEY_SCHEME = 7;

const curves = { schnorr, ed25519 };

/** Whatever can sign for an account: a Key, or your own bridge to a wallet or an HSM. */
export interface Signer {
  readonly scheme: Scheme;
  readonly publicKey: Uint8Array;
  /** Signs the 32 bytes of a transaction's id. */
  sign(hash: Uint8Array): Uint8Array | Promise<Uint8Array>;
}

/** What stands for an account in its transactions. */
export interface Sender {
  readonly scheme: number;
  readonly publicKey: Uint8Array;
  readonly address: string;
  /** How many signatures the fee must cover. */
  readonly signatures: number;
  /** The address of the public key, if that is not the account's. It needs rule version 3. */
  readonly signer?: string;
}

/** Signs for the account that `sender` names. */
export interface AccountSigner extends Pick<Signer, 'sign'> {
  readonly sender: Sender;
}

/** Signs for an account of several keys; `MultisigAccount.signer` makes one. */
export type MultisigSigner = AccountSigner;

export type AnySigner = Signer | AccountSigner;

export function senderOf(signer: Omit<Signer, 'sign'> | Pick<AccountSigner, 'sender'>): Sender {
  if (!('scheme' in signer)) return signer.sender;
  return senderOfKey(schemeCodes[signer.scheme], signer.publicKey);
}

/** Returns the account that has the address of one key. */
export function senderOfKey(scheme: number, publicKey: Uint8Array): Sender {
  return { scheme, publicKey, address: addressOf(scheme, publicKey), signatures: 1 };
}

/** Returns what stands for another account that the same keys act for. */
export function senderFor(account: string, { signer, ...keys }: Sender): Sender {
  const [address, own] = [formatAddress(parseAddress(account)), signer ?? keys.address];
  return { ...keys, address, ...(address !== own && { signer: own }) };
}

/** Signs for an account with the key that has replaced its first one, or with a limited key. */
export function signerFor(account: string, key: AnySigner): AccountSigner {
  return { sender: senderFor(account, senderOf(key)), sign: (hash) => key.sign(hash) };
}

export function verifySignature(
  scheme: Scheme,
  publicKey: Uint8Array,
  hash: Uint8Array,
  signature: Uint8Array,
): boolean {
  if (signature.length !== 64 || publicKey.length !== 32) return false;
  return scheme === 'schnorr'
    ? schnorr.verify(signature, hash, publicKey)
    : ed25519.verify(signature, hash, publicKey, { zip215: false });
}

const HEADING = '; VTChain key: whoever can open it can spend. Keep a copy elsewhere.';
const ENCRYPTED = 'scrypt-aes-256-gcm';
const hexLine = (name: string, size: number) => `${name} = (?<${name}>[0-9a-f]{${2 * size}})\n`;
// The format is that of the manual page vtchain-key(5).
const KEY_FILE = new RegExp(
  `^(?<clear>;.*\n\\[key\\]\nversion = 1\nscheme = (?<scheme>schnorr|ed25519)\n` +
    `${hexLine('public_key', 32)}address = (?<address>\\w+)\nprotection = ` +
    `(?:plain\n|${ENCRYPTED}\n${hexLine('salt', 16)}${hexLine('nonce', 12)}))` +
    `${hexLine('secret', 32)}(?:${hexLine('tag', 16)})?$`,
);

async function cipher(password: string, salt: Uint8Array, nonce: Uint8Array, clear: string) {
  const key = await scryptAsync(utf8(password), salt, { N: 32768, r: 8, p: 1, dkLen: 32 });
  return gcm(key, nonce, utf8(clear));
}

/** A key pair. Logging or serializing it does not reveal the secret. */
export class Key implements Signer {
  readonly publicKey: Uint8Array;
  /** The `vt1...` form, which subchains accept too. */
  readonly address: string;
  readonly #secret: Uint8Array;

  constructor(secret: Uint8Array, readonly scheme: Scheme = 'schnorr') {
    try {
      this.publicKey = curves[scheme].getPublicKey(secret);
    } catch {
      throw new InputError(`these bytes are not a secret key of the scheme ${scheme}`);
    }
    this.#secret = new Uint8Array(secret);
    this.address = addressOf(schemeCodes[scheme], this.publicKey);
  }

  static generate(scheme: Scheme = 'schnorr'): Key {
    return new Key(curves[scheme].utils.randomSecretKey(), scheme);
  }

  /** Opens the text of a file that `vtchain key new` or `export` wrote. */
  static async parse(text: string, password?: string): Promise<Key> {
    const lines = `${text.replaceAll('\r\n', '\n').trim()}\n`;
    const { clear = '', scheme, public_key, address, salt, nonce = '', secret = '', tag } =
      KEY_FILE.exec(lines)?.groups ?? {};
    if (scheme === undefined || (salt === undefined) !== (tag === undefined)) {
      throw new InputError('this is not a key file of the schemes schnorr and ed25519');
    }
    let seed = fromHex(secret);
    if (salt !== undefined) {
      if (password === undefined) throw new InputError('the key is encrypted; give its password');
      const box = await cipher(password, fromHex(salt), fromHex(nonce), clear);
      try {
        seed = box.decrypt(concat(seed, fromHex(tag!)));
      } catch {
        throw new InputError('the password is wrong, or the key file is damaged');
      }
    }
    const key = new Key(seed, scheme as Scheme);
    if (toHex(key.publicKey) !== public_key || key.address !== address) {
      throw new InputError('the key file is damaged: its secret does not match its address');
    }
    return key;
  }

  /** Returns the text of a key file, which is encrypted unless the password is null. */
  async export(password: string | null): Promise<string> {
    const start =
      `${HEADING}\n[key]\nversion = 1\nscheme = ${this.scheme}\n` +
      `public_key = ${toHex(this.publicKey)}\naddress = ${this.address}\n`;
    if (password === null) return `${start}protection = plain\nsecret = ${toHex(this.#secret)}\n`;
    if (!password) throw new InputError('give a password, or null for an unencrypted key file');
    const [salt, nonce] = [randomBytes(16), randomBytes(12)];
    const clear =
      `${start}protection = ${ENCRYPTED}\nsalt = ${toHex(salt)}\nnonce = ${toHex(nonce)}\n`;
    const sealed = toHex((await cipher(password, salt, nonce, clear)).encrypt(this.#secret));
    return `${clear}secret = ${sealed.slice(0, 64)}\ntag = ${sealed.slice(64)}\n`;
  }

  /** Returns the X25519 secret that opens this account's grants for private files. */
  readerIdentity(): Uint8Array {
    return hkdf(sha256, this.#secret, undefined, utf8('VTC/readeridentity/1'), 32);
  }

  /** Like the node, it uses no randomness, so equal transactions have equal bytes. */
  sign(hash: Uint8Array): Uint8Array {
    return this.scheme === 'schnorr'
      ? schnorr.sign(hash, this.#secret, new Uint8Array(32))
      : ed25519.sign(hash, this.#secret);
  }
}
