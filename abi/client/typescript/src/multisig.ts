// SPDX-License-Identifier: Apache-2.0
// Accounts of several keys, and the files that their members exchange.
import { ed25519 } from '@noble/curves/ed25519.js';
import { secp256k1 } from '@noble/curves/secp256k1.js';
import { bytesToNumberBE } from '@noble/curves/utils.js';
import { addressOf } from './address.js';
import { concat, fromHex, taggedHash, toHex, uint } from './bytes.js';
import { messageOf, MultisigError } from './errors.js';
import {
  MULTISIG_SCHEME, schemeCodes, senderFor,
  type MultisigSigner, type Scheme, type Sender, type Signer,
} from './key.js';

const FORMAT = 'vtchain multisig 1';
export const MULTISIG_KEYS_MAX = 16;
/** As on the command line: the largest transaction in hexadecimal, twice. */
const FILE_MAX = 4 * 65_536;

/** With `all`, the keys sign as one (MuSig2); otherwise any `threshold` of them sign. */
export interface MultisigPolicy {
  scheme: Scheme;
  all: boolean;
  threshold: number;
  /** The members' public keys in hexadecimal. */
  keys: string[];
}

/** What one member adds to the transaction `id`. A 'nonce' and a 'part' are MuSig2's rounds. */
export type Contribution = { id: string; key: string } & (
  | { what: 'signature'; signature: string }
  | { what: 'nonce'; nonce: string }
  | { what: 'part'; nonce: string; nonces: string; part: string }
);

export type MultisigFile =
  | { what: 'account'; account: MultisigAccount }
  | { what: 'transaction'; account: MultisigAccount; unsigned: string }
  | Contribution;

const HEX_FIELDS = {
  account: [],
  transaction: ['unsigned'],
  signature: ['id', 'key', 'signature'],
  nonce: ['id', 'key', 'nonce'],
  part: ['id', 'key', 'nonce', 'nonces', 'part'],
};

/** A Schnorr key of the chain stands for the point with an even y. */
export function pointOf(key: string): Uint8Array {
  return fromHex(`02${key}`, 33);
}

function isKey(scheme: Scheme, key: string): boolean {
  return typeof key === 'string' && /^[0-9a-f]{64}$/.test(key) && (scheme === 'schnorr'
    ? secp256k1.utils.isValidPublicKey(pointOf(key))
    : ed25519.utils.isValidPublicKey(fromHex(key)));
}

function checked({ scheme, all, threshold, keys }: MultisigPolicy): MultisigPolicy {
  if (!Object.hasOwn(schemeCodes, scheme) || (all && scheme !== 'schnorr')) {
    throw new MultisigError('BadScheme',
      'the scheme must be schnorr or ed25519, and only Schnorr keys can sign as one');
  }
  const count = Array.isArray(keys) ? keys.length : 0;
  if (count < 2 || count > MULTISIG_KEYS_MAX || new Set(keys).size < count) {
    throw new MultisigError('BadMembers', `list 2 to ${MULTISIG_KEYS_MAX} different keys`);
  }
  const position = keys.findIndex((key) => !isKey(scheme, key)) + 1;
  if (position > 0) {
    throw new MultisigError('BadKey', `key ${position} is not a public key of the scheme ` +
      `${scheme} in 64 lower-case hexadecimal digits`, { position });
  }
  if (!all && !(Number.isInteger(threshold) && threshold >= 1 && threshold <= count)) {
    throw new MultisigError('BadThreshold', `the threshold must be 1 to ${count}`, { count });
  }
  return { scheme, all: Boolean(all), threshold: all ? count : threshold, keys: [...keys].sort() };
}

/** Key aggregation as in BIP 327, for keys that all differ. */
function jointKey(keys: string[]): Uint8Array {
  const { Point } = secp256k1;
  const points = keys.map(pointOf);
  const list = taggedHash('KeyAgg list', ...points);
  const weight = (point: Uint8Array, index: number) => index === 1
    ? 1n : Point.Fn.create(bytesToNumberBE(taggedHash('KeyAgg coefficient', list, point)));
  return points.map((point, index) => Point.fromBytes(point).multiplyUnsafe(weight(point, index)))
    .reduce((sum, term) => sum.add(term)).toBytes(true).subarray(1);
}

/** An account of several keys. It holds no secret. */
export class MultisigAccount {
  /** Its keys are in ascending order. */
  readonly policy: MultisigPolicy;
  readonly sender: Sender;
  /** The account that the keys sign for, in the `vt1...` form, which subchains accept too. */
  readonly address: string;
  /** The address that follows from the policy. */
  readonly ownAddress: string;

  constructor(policy: Omit<MultisigPolicy, 'all'> & { all?: boolean }) {
    const { scheme, all, threshold, keys } = this.policy = checked({ all: false, ...policy });
    const code = all ? schemeCodes[scheme] : MULTISIG_SCHEME;
    const publicKey = all ? jointKey(keys)
      : concat(Uint8Array.of(schemeCodes[scheme], threshold, keys.length), fromHex(keys.join('')));
    const address = this.address = this.ownAddress = addressOf(code, publicKey);
    this.sender = { scheme: code, publicKey, signatures: all ? 1 : threshold, address };
  }

  /** Reads the text of an account file of `vtchain key multisig`, or of a proposal. */
  static parse(text: string): MultisigAccount {
    const file = parseMultisigFile(text);
    if ('account' in file) return file.account;
    throw new MultisigError('WrongFile', `this file holds a ${file.what}, not an account`);
  }

  /** Returns these members as the keys of an account that has rotated to them. */
  forAccount(account: string): MultisigAccount {
    const sender = senderFor(account, this.sender);
    return Object.assign(new MultisigAccount(this.policy), { sender, address: sender.address });
  }

  /** Returns the text of the account file. */
  export(): string {
    return formatMultisigFile({ what: 'account', account: this });
  }

  /** Returns what stands in for a key wherever something is sent, given enough members. */
  signer(members: readonly Signer[]): MultisigSigner {
    const byKey = new Map(members.map((member) => [this.keyOf(member), member]));
    const chosen = this.#choose(byKey);
    const sign = async (hash: Uint8Array) => {
      const signatures = new Map<string, Uint8Array>();
      for (const key of chosen) signatures.set(key, await byKey.get(key)!.sign(hash));
      return this.combine(signatures);
    };
    return { sender: this.sender, sign };
  }

  /** Returns the member's entry in `policy.keys`, if it can sign alone for its share. */
  keyOf({ scheme, publicKey }: Signer): string {
    this.#requireThreshold();
    const key = toHex(publicKey);
    if (scheme === this.policy.scheme && this.policy.keys.includes(key)) return key;
    throw new MultisigError('ForeignKey', `the key ${key} is not a member of ${this.address}`);
  }

  /** Returns the account's signature, given those of enough members by their keys. */
  combine(signatures: ReadonlyMap<string, Uint8Array>): Uint8Array {
    const chosen = this.#choose(signatures);
    const bits = chosen.reduce((sum, key) => sum | (1 << this.policy.keys.indexOf(key)), 0);
    const pieces = chosen.map((key) => signatures.get(key)!);
    return concat(uint(bits, 2), ...pieces.flatMap((piece) => [uint(piece.length, 2), piece]));
  }

  #choose(present: ReadonlyMap<string, unknown>): string[] {
    this.#requireThreshold();
    const { keys, threshold } = this.policy;
    const chosen = keys.filter((key) => present.has(key)).slice(0, threshold);
    if (chosen.length === threshold) return chosen;
    throw new MultisigError('TooFew', `${this.address} needs the signatures of ${threshold} ` +
      `different members, but has ${chosen.length}`);
  }

  #requireThreshold(): void {
    if (!this.policy.all) return;
    throw new MultisigError('TwoRounds', `the keys of ${this.address} sign as one, in two ` +
      'rounds; use `vtchain tx sign` or the wallet');
  }
}

function readFile(text: string): MultisigFile {
  if (text.length > FILE_MAX) throw new Error(`it has more than ${FILE_MAX} characters`);
  const fields = JSON.parse(text) as Record<string, unknown> | null;
  const what = fields?.what as MultisigFile['what'];
  if (fields?.format !== FORMAT) throw new Error(`its format is not '${FORMAT}'`);
  if (typeof what !== 'string' || !Object.hasOwn(HEX_FIELDS, what)) {
    throw new Error("its member 'what' names no known content");
  }
  const file: Record<string, unknown> = { what };
  for (const name of HEX_FIELDS[what]) {
    const value = fields[name];
    if (typeof value !== 'string' || value.length % 2 !== 0 || !/^[0-9a-f]+$/i.test(value)) {
      throw new Error(`its member '${name}' is not hexadecimal`);
    }
    file[name] = value.toLowerCase();
  }
  if (what !== 'account' && what !== 'transaction') return file as MultisigFile;
  const stated = fields.account as (MultisigPolicy & { address?: string }) | undefined;
  if (typeof stated?.all !== 'boolean') throw new Error("it lacks the member 'account.all'");
  const account = new MultisigAccount(stated);
  if ((stated.address ?? account.address) !== account.address) {
    throw new Error('its keys and threshold do not give its address');
  }
  return { ...file, account } as MultisigFile;
}

/** Reads any file that members exchange. It checks the form, but no signature. */
export function parseMultisigFile(text: string): MultisigFile {
  try {
    return readFile(text);
  } catch (cause) {
    // The message of a syntax error quotes the text, which may be a key file.
    const fault = cause instanceof SyntaxError ? 'it is not JSON' : messageOf(cause);
    throw new MultisigError('Damaged', `this is not an intact multisig file: ${fault}`);
  }
}

export function formatMultisigFile(file: MultisigFile): string {
  const account =
    'account' in file ? { ...file.account.policy, address: file.account.ownAddress } : undefined;
  return `${JSON.stringify({ format: FORMAT, ...file, account }, null, 2)}\n`;
}
