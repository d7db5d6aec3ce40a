// SPDX-License-Identifier: Apache-2.0
import { fromHex, toHex } from './bytes.js';
import { MultisigError } from './errors.js';
import { kinds } from './generated/records.js';
import { verifySignature, type Signer } from './key.js';
import {
  formatMultisigFile, parseMultisigFile, type Contribution, type MultisigAccount,
} from './multisig.js';
import {
  decodeTransaction, encodePayload, encodeUnsigned, withSignature,
  type Action, type DecodedTransaction, type Envelope, type RequestEnvelope,
  type SignedTransaction,
} from './transaction.js';

/** A transaction of a multisig account, and the signatures so far. Each is checked on arrival. */
export class Proposal {
  readonly id: string;
  /** Read this before you sign: it is decoded from the bytes that a signature covers. */
  readonly transaction: DecodedTransaction;
  protected readonly given = new Map<string, Contribution>();

  constructor(readonly account: MultisigAccount, readonly unsigned: Uint8Array) {
    this.transaction = decodeTransaction(withSignature(unsigned, new Uint8Array()));
    this.id = this.transaction.id;
    if ((this.transaction.signer ?? this.transaction.sender) !== account.ownAddress) {
      throw new MultisigError('OtherSender', `the transaction is not from ${account.address}`);
    }
  }

  /** Makes one without a node. `Client.propose` fills in the envelope for you. */
  static create(
    account: MultisigAccount,
    action: Action,
    envelope: Envelope | RequestEnvelope,
  ): Proposal {
    const payload = encodePayload(action);
    const unsigned = encodeUnsigned(account.sender, kinds[action.kind].code, payload, envelope);
    return new Proposal(account, unsigned);
  }

  /** Reads the texts of a proposal's file and of any signature files, in any order. */
  static parse(...texts: string[]): Proposal {
    const files = texts.map(parseMultisigFile);
    const [proposal, ...copies] = files.flatMap((file) =>
      file.what === 'transaction' ? new Proposal(file.account, fromHex(file.unsigned)) : []);
    if (!proposal || files.some(({ what }) => what === 'account')) {
      throw new MultisigError('WrongFile',
        'give the file of the unsigned transaction, and otherwise only signature files');
    }
    for (const copy of copies) proposal.merge(copy);
    for (const file of files) if ('key' in file) proposal.add(file);
    return proposal;
  }

  /** Returns the text of the file that members sign. Their signatures are files of their own. */
  export(): string {
    const { account, unsigned } = this;
    return formatMultisigFile({ what: 'transaction', account, unsigned: toHex(unsigned) });
  }

  /** Adds a member's signature, and returns the text of its file. */
  async sign(member: Signer): Promise<string> {
    const key = this.account.keyOf(member);
    const signature = toHex(await member.sign(fromHex(this.id)));
    const given = { what: 'signature', id: this.id, key, signature } as const;
    this.add(given);
    return formatMultisigFile(given);
  }

  add(given: Contribution): void {
    this.#requireSame(given.id);
    if (!this.account.policy.keys.includes(given.key)) {
      throw new MultisigError('ForeignKey',
        `the key ${given.key} is not a member of ${this.account.address}`);
    }
    if (!this.isValid(given)) {
      throw new MultisigError('BadSignature',
        `the ${given.what} of the key ${given.key} is not a valid signature of this transaction`);
    }
    this.given.set(given.key, given);
  }

  /** Adds the signatures of another copy. */
  merge(other: Proposal): void {
    this.#requireSame(other.id);
    for (const given of other.given.values()) this.add(given);
  }

  /** Returns the keys whose signatures count. */
  signers(): string[] {
    return this.account.policy.keys.filter((key) => this.given.has(key));
  }

  get isComplete(): boolean {
    return this.signers().length >= this.account.policy.threshold;
  }

  /** Returns the transaction for `Client.wait`, or throws if too few members have signed. */
  signed(): SignedTransaction {
    return { id: this.id, raw: withSignature(this.unsigned, this.combine()) };
  }

  protected isValid(given: Contribution): boolean {
    const { scheme, all } = this.account.policy;
    return !all && given.what === 'signature' &&
      verifySignature(scheme, fromHex(given.key), fromHex(this.id), fromHex(given.signature));
  }

  protected combine(): Uint8Array {
    return this.account.combine(new Map([...this.given].flatMap(([key, given]) =>
      given.what === 'signature' ? [[key, fromHex(given.signature)] as const] : [])));
  }

  #requireSame(id: string): void {
    if (id === this.id) return;
    throw new MultisigError('OtherTransaction',
      `a file belongs to the transaction ${id}, not to ${this.id}`);
  }
}
