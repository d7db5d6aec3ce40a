// SPDX-License-Identifier: Apache-2.0
import { ed25519 } from '@noble/curves/ed25519.js';
import { schnorr } from '@noble/curves/secp256k1.js';
import { hkdf } from '@noble/hashes/hkdf.js';
import { sha256 } from '@noble/hashes/sha2.js';
import { addressOf, formatAddress, parseAddress } from './address.js';
import { toHex, utf8 } from './bytes.js';
import { InputError } from './errors.js';
import { checkKeyFile, formatKeyFile, parseKeyFile } from './keyfile.js';

export const schemeCodes = { schnorr: 1, ed25519: 2 } as const;
export type Scheme = keyof typeof schemeCodes;
/** The scheme of an account for which any k of n listed keys sign. */
export const MULTISIG_SCHEME = 3;
export const P256_SCHEME = 4;
export const PASSKEY_SCHEME = 7;

const curves = { schnorr, ed25519 };

/**
 * Whatever can sign for an account: a Key, or your own bridge to a wallet or an HSM. If it has an
 * `address`, it signs for that account. So a signer that wraps another must forward that too.
 */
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
  /** The address of the public key, if that is not the account's. */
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
  const own = senderOfKey(schemeCodes[signer.scheme], signer.publicKey);
  const hasAddress = 'address' in signer && typeof signer.address === 'string';
  return hasAddress ? senderFor(signer.address as string, own) : own;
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

/** A key pair. Logging or serializing it does not reveal the secret. */
export class Key implements Signer {
  readonly publicKey: Uint8Array;
  /** The account that it signs for, in the `vt1...` form, which subchains accept too. */
  readonly address: string;
  /** The address that follows from the public key. */
  readonly ownAddress: string;
  readonly #secret: Uint8Array;

  constructor(secret: Uint8Array, readonly scheme: Scheme = 'schnorr') {
    try {
      this.publicKey = curves[scheme].getPublicKey(secret);
    } catch {
      throw new InputError(`these bytes are not a secret key of the scheme ${scheme}`);
    }
    this.#secret = new Uint8Array(secret);
    this.address = this.ownAddress = addressOf(schemeCodes[scheme], this.publicKey);
  }

  static generate(scheme: Scheme = 'schnorr'): Key {
    return new Key(curves[scheme].utils.randomSecretKey(), scheme);
  }

  /** Opens the text of a file that `vtchain key new` or `export` wrote. */
  static async parse(text: string, password?: string): Promise<Key> {
    const file = await parseKeyFile(text, password);
    if (file.scheme === 'p256') {
      throw new InputError('a Key cannot have the scheme p256; open the file with loadSigner');
    }
    const key = new Key(file.secret, file.scheme as Scheme);
    checkKeyFile(file, key);
    return key;
  }

  /** Returns the text of a key file, which is encrypted unless the password is null. */
  export(password: string | null): Promise<string> {
    const { scheme, publicKey, ownAddress: address } = this;
    return formatKeyFile(
      { scheme, publicKey: toHex(publicKey), address, secret: this.#secret }, password);
  }

  /** Returns a copy that signs for this account. */
  forAccount(account: string): Key {
    const address = formatAddress(parseAddress(account));
    return Object.assign(new Key(this.#secret, this.scheme), { address });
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
