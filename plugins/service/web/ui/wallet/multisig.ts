// SPDX-License-Identifier: Apache-2.0
// Adds the two rounds of MuSig2 to the SDK's multisig proposals, and translates their errors.
import { secp256k1 } from '@noble/curves/secp256k1.js';
import * as musig from '@scure/btc-signer/musig2.js';
import {
  fromHex,
  Key,
  Proposal,
  toHex,
  type Contribution,
  type MultisigError,
} from '@vtchain/client';
import { MULTISIG_KEYS_MAX, pointOf } from '@vtchain/client/multisig';
import { t } from './strings.js';

const TRANSLATIONS = {
  BadScheme: 'badScheme',
  BadMembers: 'badSigners',
  BadKey: 'badPublicKey',
  BadThreshold: 'badThreshold',
  Damaged: 'notMultisigFile',
  WrongFile: 'notAccountFile',
  OtherSender: 'otherSender',
  OtherTransaction: 'otherTransaction',
  ForeignKey: 'foreignKey',
  BadSignature: 'badSignature',
} as const;

/** The wallet's buttons never lead to the reasons that have no translation. */
export function explainMultisigError({ reason, facts, message }: MultisigError): string {
  const name = TRANSLATIONS[reason as keyof typeof TRANSLATIONS];
  return name ? t(name, { max: MULTISIG_KEYS_MAX, ...facts }) : message;
}

/** A proposal that also collects the nonces and parts of an account whose keys sign as one. */
export class Collection extends Proposal {
  /** Never stored: a nonce that signs twice reveals the key. */
  readonly #secretNonces = new Map<string, Uint8Array>();

  /** The latest contribution of a key. */
  from(key: string): Contribution | undefined {
    return this.given.get(key);
  }

  override add(given: Contribution): void {
    const old = this.from(given.key);
    super.add(given);
    // A part contains its nonce, so the files of both rounds may come in any order.
    if (old?.what === 'part' && given.what === 'nonce' && old.nonce === given.nonce) {
      this.given.set(given.key, old);
    }
  }

  /** What this key can add now, if anything. */
  nextStep(key: string): Contribution['what'] | undefined {
    const given = this.from(key);
    if (!this.account.policy.all) return given ? undefined : 'signature';
    if (given?.what === 'part') return undefined;
    if (!this.#secretNonces.has(key)) return 'nonce';
    return this.#jointNonce() ? 'part' : undefined;
  }

  async contribute(secret: Uint8Array): Promise<void> {
    const member = new Key(secret, this.account.policy.scheme);
    const key = toHex(member.publicKey);
    const step = this.nextStep(key);
    if (step === 'nonce') this.add(this.#firstRound(key, secret));
    if (step === 'part') this.add(this.#secondRound(key, secret));
    if (step === 'signature') await this.sign(member);
  }

  override signers(): string[] {
    if (!this.account.policy.all) return super.signers();
    const nonces = this.#jointNonce();
    return super.signers().filter((key) => {
      const given = this.from(key)!;
      return given.what === 'part' && given.nonces === nonces;
    });
  }

  protected override combine(): Uint8Array {
    if (!this.account.policy.all || !this.isComplete) return super.combine();
    const parts = this.signers().map((key) => fromHex((this.from(key) as { part: string }).part));
    return this.#session(this.#jointNonce()!).partialSigAgg(parts);
  }

  /** A part can be checked only with all nonces, and otherwise the node checks the result. */
  protected override isValid(given: Contribution): boolean {
    if (!this.account.policy.all || given.what === 'signature') return super.isValid(given);
    try {
      musig.nonceAggregate([fromHex(given.nonce)]);
      return given.what === 'nonce' || this.#isValidPart(given);
    } catch {
      return false;
    }
  }

  #session(nonces: string): musig.Session {
    const points = this.account.policy.keys.map(pointOf);
    return new musig.Session(fromHex(nonces), points, fromHex(this.id));
  }

  #jointNonce(): string | undefined {
    const nonces = [...this.given.values()].flatMap((g) =>
      'nonce' in g ? [fromHex(g.nonce)] : [],
    );
    return nonces.length < this.account.policy.keys.length
      ? undefined
      : toHex(musig.nonceAggregate(nonces));
  }

  #isValidPart({ key, nonce, nonces, part }: Contribution & { what: 'part' }): boolean {
    const { keys } = this.account.policy;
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
    const nonce = musig.nonceGen(pointOf(key), secret, undefined, fromHex(this.id));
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
