// SPDX-License-Identifier: Apache-2.0
// Accounts of several keys, and the files that their signers exchange with the CLI or a wallet.
import { ed25519 } from '@noble/curves/ed25519.js';
import { secp256k1 } from '@noble/curves/secp256k1.js';
import * as musig from '@scure/btc-signer/musig2.js';
import {
  addressOf,
  fromHex,
  InputError,
  Key,
  schemeCodes,
  toHex,
  verifySignature,
  type Scheme,
} from '@vtchain/client';
import { concat, uint } from '@vtchain/client/bytes';
import { t } from './strings.js';

const FORMAT = 'vtchain multisig 1';
const THRESHOLD_SCHEME = 3;
const KEYS_MAX = 16;

/** With `all`, the keys sign as one (MuSig2); otherwise any `threshold` of them sign. */
export interface Policy {
  scheme: Scheme;
  all: boolean;
  threshold: number;
  /** In hexadecimal, ascending. */
  keys: string[];
}

/** What one signer adds to the transaction `id`. A 'nonce' and a 'part' are MuSig2's rounds. */
export type Contribution = { id: string; key: string } & (
  | { what: 'signature'; signature: string }
  | { what: 'nonce'; nonce: string }
  | { what: 'part'; nonce: string; nonces: string; part: string }
);

export type MultisigFile =
  | { what: 'account'; account: Policy }
  | { what: 'transaction'; account: Policy; unsigned: string }
  | Contribution;

/** A key of the chain stands for the point with an even y. */
const point = (key: string) => fromHex(`02${key}`, 33);

function isKey(scheme: Scheme, key: string): boolean {
  return (
    /^[0-9a-f]{64}$/.test(key) &&
    (scheme === 'schnorr'
      ? secp256k1.utils.isValidPublicKey(point(key))
      : ed25519.utils.isValidPublicKey(fromHex(key)))
  );
}

/** Checks a policy from a form or a file, and sorts its keys. */
export function makePolicy({ scheme, all, threshold, keys }: Policy): Policy {
  if (!Object.hasOwn(schemeCodes, scheme) || (all && scheme !== 'schnorr')) {
    throw new InputError(t('badScheme'));
  }
  if (keys.length < 2 || keys.length > KEYS_MAX || new Set(keys).size < keys.length) {
    throw new InputError(t('badSigners', { max: KEYS_MAX }));
  }
  const wrong = keys.findIndex((key) => !isKey(scheme, key));
  if (wrong >= 0) throw new InputError(t('badPublicKey', { position: wrong + 1 }));
  if (!all && !(Number.isInteger(threshold) && threshold >= 1 && threshold <= keys.length)) {
    throw new InputError(t('badThreshold', { count: keys.length }));
  }
  return {
    scheme,
    all: Boolean(all),
    threshold: all ? keys.length : threshold,
    keys: keys.toSorted(),
  };
}

/** What stands for the account in a transaction, and how many signatures its fee must cover. */
export function senderOf({ scheme, all, threshold, keys }: Policy) {
  if (all) {
    const publicKey = musig.keyAggExport(musig.keyAggregate(keys.map(point)));
    return { scheme: schemeCodes[scheme] as number, publicKey, signatures: 1 };
  }
  const head = Uint8Array.of(schemeCodes[scheme], threshold, keys.length);
  const publicKey = concat(head, fromHex(keys.join('')));
  return { scheme: THRESHOLD_SCHEME, publicKey, signatures: threshold };
}

export function policyAddress(policy: Policy): string {
  const { scheme, publicKey } = senderOf(policy);
  return addressOf(scheme, publicKey);
}

const HEX_FIELDS = {
  account: [],
  transaction: ['unsigned'],
  signature: ['id', 'key', 'signature'],
  nonce: ['id', 'key', 'nonce'],
  part: ['id', 'key', 'nonce', 'nonces', 'part'],
};

export function parseFile(text: string): MultisigFile {
  try {
    const file = JSON.parse(text) as MultisigFile & Record<string, unknown>;
    const isHex = (name: string) => fromHex(file[name] as string).length > 0;
    if (file.format === FORMAT && HEX_FIELDS[file.what].every(isHex)) {
      return file.what === 'account' || file.what === 'transaction'
        ? { ...file, account: makePolicy(file.account) }
        : file;
    }
  } catch {
    // Whatever is wrong inside, the cure is the same.
  }
  throw new InputError(t('notMultisigFile'));
}

export function formatFile(file: MultisigFile): string {
  const account =
    'account' in file ? { ...file.account, address: policyAddress(file.account) } : undefined;
  return `${JSON.stringify({ format: FORMAT, ...file, account }, null, 2)}\n`;
}

/** The signatures for one transaction, as they come in. It checks each when it is added. */
export class Collection {
  readonly #given = new Map<string, Contribution>();
  /** Never stored: a nonce that signs twice reveals the key. */
  readonly #secretNonces = new Map<string, Uint8Array>();

  constructor(
    readonly policy: Policy,
    readonly id: string,
  ) {}

  /** The latest contribution of a key. */
  from(key: string): Contribution | undefined {
    return this.#given.get(key);
  }

  add(given: Contribution): void {
    if (given.id !== this.id) throw new InputError(t('otherTransaction'));
    if (!this.policy.keys.includes(given.key)) throw new InputError(t('foreignKey'));
    if (!this.#isValid(given)) throw new InputError(t('badSignature'));
    const old = this.from(given.key);
    // A part contains its nonce, so the files of both rounds may come in any order.
    if (!(old?.what === 'part' && given.what === 'nonce' && old.nonce === given.nonce)) {
      this.#given.set(given.key, given);
    }
  }

  /** What this key can add now, if anything. */
  nextStep(key: string): Contribution['what'] | undefined {
    const given = this.from(key);
    if (!this.policy.all) return given ? undefined : 'signature';
    if (given?.what === 'part') return undefined;
    if (!this.#secretNonces.has(key)) return 'nonce';
    return this.#jointNonce() ? 'part' : undefined;
  }

  contribute(secret: Uint8Array): Contribution {
    const signer = new Key(secret, this.policy.scheme);
    const [id, key] = [this.id, toHex(signer.publicKey)];
    const step = this.nextStep(key);
    const given: Contribution =
      step === 'part'
        ? this.#secondRound(key, secret)
        : step === 'nonce'
          ? this.#firstRound(key, secret)
          : { what: 'signature', id, key, signature: toHex(signer.sign(fromHex(id))) };
    this.add(given);
    return given;
  }

  /** The keys whose signature counts. */
  signers(): string[] {
    const nonces = this.policy.all && this.#jointNonce();
    return this.policy.keys.filter((key) => {
      const given = this.from(key);
      return given?.what === 'signature' || (given?.what === 'part' && given.nonces === nonces);
    });
  }

  /** The account's signature, once enough keys have signed. */
  combine(): Uint8Array | undefined {
    const { all, threshold, keys } = this.policy;
    const chosen = this.signers().slice(0, threshold);
    if (chosen.length < threshold) return undefined;
    const pieces = chosen.map((key) => {
      const { part, signature } = this.from(key) as { part?: string; signature?: string };
      return fromHex((all ? part : signature)!);
    });
    if (all) return this.#session(this.#jointNonce()!).partialSigAgg(pieces);
    const bits = chosen.reduce((sum, key) => sum | (1 << keys.indexOf(key)), 0);
    return concat(uint(bits, 2), ...pieces.flatMap((piece) => [uint(piece.length, 2), piece]));
  }

  #session(nonces: string): musig.Session {
    return new musig.Session(fromHex(nonces), this.policy.keys.map(point), fromHex(this.id));
  }

  #jointNonce(): string | undefined {
    const nonces = [...this.#given.values()].flatMap((g) =>
      'nonce' in g ? [fromHex(g.nonce)] : [],
    );
    return nonces.length < this.policy.keys.length
      ? undefined
      : toHex(musig.nonceAggregate(nonces));
  }

  /** A part can be checked only with all nonces, and otherwise the node checks the result. */
  #isValid(given: Contribution): boolean {
    const { scheme, all } = this.policy;
    if (given.what === 'signature') {
      return (
        !all &&
        verifySignature(scheme, fromHex(given.key), fromHex(this.id), fromHex(given.signature))
      );
    }
    try {
      musig.nonceAggregate([fromHex(given.nonce)]);
      return all && (given.what === 'nonce' || this.#isValidPart(given));
    } catch {
      return false;
    }
  }

  #isValidPart({ key, nonce, nonces, part }: Contribution & { what: 'part' }): boolean {
    const { keys } = this.policy;
    const all = keys.map((other) =>
      other === key ? nonce : (this.from(other) as { nonce?: string })?.nonce,
    );
    const session = this.#session(nonces);
    if (all.includes(undefined)) return fromHex(part).length === 32;
    return session.partialSigVerify(
      fromHex(part),
      all.map((n) => fromHex(n!)),
      keys.indexOf(key),
    );
  }

  #firstRound(key: string, secret: Uint8Array): Contribution {
    const nonce = musig.nonceGen(point(key), secret, undefined, fromHex(this.id));
    this.#secretNonces.set(key, nonce.secret);
    return { what: 'nonce', id: this.id, key, nonce: toHex(nonce.public) };
  }

  #secondRound(key: string, secret: Uint8Array): Contribution {
    const { Fn } = secp256k1.Point;
    const isEven = secp256k1.getPublicKey(secret)[0] === 2;
    const scalar = isEven ? secret : Fn.toBytes(Fn.neg(Fn.fromBytes(secret)));
    const secretNonce = this.#secretNonces.get(key)!;
    this.#secretNonces.delete(key);
    const nonces = this.#jointNonce()!;
    const part = toHex(this.#session(nonces).sign(secretNonce, scalar));
    const { nonce } = this.from(key) as { nonce: string };
    return { what: 'part', id: this.id, key, nonce, nonces, part };
  }
}
