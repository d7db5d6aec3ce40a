// SPDX-License-Identifier: Apache-2.0
import { equalBytes } from '@noble/curves/utils.js';
import { fromHex, Reader, taggedHash, toHex, uint } from '../bytes.js';
import { decodeRecord } from '../codec.js';
import { checkProof } from '../errors.js';
import type { ApiTxProof } from '../generated/api.js';
import type { TxSwitch } from '../generated/records.js';
import {
  asProof, decodeHeader, requireSuccess, verifyInclusion,
  type Header, type ProvenSuccess, type ProvenTransaction,
} from '../proof.js';
import type { Checkpoint, Epoch } from './epoch.js';
import { PROTOCOL_VERSION, verifyFinality } from './finality.js';
import { parseIni } from './genesis.js';

const RECOVERY_PROPOSER = 0xffffffff;
/** A switch with this name changes the ledger's parameters and keeps the protocol. */
const AMENDMENT = 'rules';
/** From this rule version, a plugin that stays keeps the options that a switch leaves out. */
const RULES_KEPT_OPTIONS = 4;

/** The proof of an epoch change, as `chain.borders` returns it. */
export interface Border {
  epoch: number | string;
  last: string;
  handoff: string;
}

/** Decides without a network whether headers are final. Only verified data changes its state. */
export class Verifier {
  #trusted: Checkpoint;
  readonly #recoveries: readonly string[];

  /** `recoveries` lists the ids of the governors' recovery blocks that you consent to follow. */
  constructor(checkpoint: Checkpoint, recoveries: readonly string[] = []) {
    this.#trusted = structuredClone(checkpoint);
    this.#recoveries = recoveries;
  }

  /** Store it to start from here next time. */
  get checkpoint(): Readonly<Checkpoint> {
    return this.#trusted;
  }

  /**
   * Follows the epoch changes in `borders`, skipping those that it knows. Nothing signs the
   * randomness of the newest epoch until one of its blocks verifies, so it keeps all but that one.
   * Returns all epochs.
   */
  follow(borders: readonly Border[]): Epoch[] {
    return asProof(() => {
      const epochs = [...this.#trusted.epochs];
      for (const border of borders) {
        if (Number(border.epoch) < epochs.length) continue;
        const next = this.#cross(epochs, border);
        this.#trusted = { ...this.#trusted, epochs: [...epochs] };
        epochs.push(next);
      }
      return epochs;
    });
  }

  /** Verifies a header and its finality proof. `borders` must lead to the header's epoch. */
  header(encoded: string, seal: string, borders: readonly Border[] = []): Header {
    return asProof(() => {
      const header = decodeHeader(encoded, this.#trusted.prefix);
      if (header.id === this.#trusted.chainId) return header;
      const epochs = this.follow(borders);
      this.#verify(epochs, header, fromHex(seal), epochs[header.epoch + 1]?.parent === header.id);
      this.#trusted = {
        ...this.#trusted,
        epochs: header.epoch === epochs.length - 1 ? epochs : this.#trusted.epochs,
        height: Math.max(this.#trusted.height, header.height),
      };
      return header;
    });
  }

  /**
   * Verifies that a result of `tx.proof`, or a file from `vtchain tx show --proof`, shows a
   * transaction that has succeeded. One that has failed is an ExecutionError.
   */
  transaction(proof: ApiTxProof & { borders?: readonly Border[] }): ProvenSuccess {
    return requireSuccess(this.inclusion(proof));
  }

  /** Verifies only that the transaction is in a final block, where it may have failed. */
  inclusion(proof: ApiTxProof & { borders?: readonly Border[] }): ProvenTransaction {
    return asProof(() => {
      const newest = proof.executed ?? proof.block;
      checkProof(newest !== undefined, 'the transaction is not final');
      const { id } = this.header(newest.header, newest.seal, proof.borders);
      return verifyInclusion(proof, id, this.#trusted.prefix);
    });
  }

  #verify(epochs: Epoch[], header: Header, seal: Uint8Array, isLast: boolean): void {
    const { chainId, scheme } = this.#trusted;
    const epoch = epochs[header.epoch];
    checkProof(header.chainId === chainId, 'the header is of another chain');
    checkProof(epoch !== undefined, `nothing leads to epoch ${header.epoch}`);
    const end = epochs[header.epoch + 1]?.startHeight ?? Infinity;
    checkProof(
      header.height >= epoch.startHeight && header.height < end,
      `block ${header.height} is not in epoch ${header.epoch}`,
    );
    if (header.proposerIndex === RECOVERY_PROPOSER) {
      return checkProof(
        this.#recoveries.includes(header.id),
        `block ${header.height} claims to be a recovery; if the governors confirm its id ` +
          `${header.id}, add that to the option \`recoveries\``,
      );
    }
    // Validators sign only under their epoch's real digest, so they vouch for `params` too.
    const digest = taggedHash(
      'VTC/epoch/1', fromHex(chainId), fromHex(header.params), uint(header.epoch, 8),
      uint(epoch.startHeight, 8), uint(PROTOCOL_VERSION, 4), fromHex(epoch.parent),
      fromHex(epoch.random),
    );
    verifyFinality({ header, epoch, scheme, digest, isLast }, seal);
  }

  /** The last block of an epoch commits to the switch that defines the next one. */
  #cross(epochs: Epoch[], border: Border): Epoch {
    const last = decodeHeader(border.last);
    const reader = new Reader(fromHex(border.handoff));
    const [encoded, random, seal] = [reader.sized(), reader.hash(), reader.sized()];
    reader.end();
    const change = decodeRecord('tx_switch', encoded);
    const isNamed = last.proposerIndex === RECOVERY_PROPOSER
      ? equalBytes(last.payload, encoded)
      : equalBytes(last.handoff, taggedHash('VTC/switch/1', encoded));
    checkProof(
      isNamed && last.epoch === epochs.length - 1 && change.at === BigInt(last.height),
      `epoch ${epochs.length - 1} did not name this successor`,
    );
    this.#verify(epochs, last, seal, true);
    const position = { startHeight: last.height + 1, parent: last.id, random };
    return { ...applySwitch(epochs.at(-1)!, change), ...position };
  }
}

/** What a switch leaves empty stays as it is. */
function applySwitch(before: Epoch, { engine, options, members }: TxSwitch): Epoch {
  const after = { ...before };
  const text = new TextDecoder().decode(options);
  if (engine === AMENDMENT) {
    const [, rules] = /^\[chain\]\nrules = (\d+)\n/.exec(text) ?? [];
    if (rules) after.rules = Number(rules);
  } else if (engine !== '') {
    const keeps = engine === before.consensus && (before.rules ?? 1) >= RULES_KEPT_OPTIONS;
    after.consensus = String(engine);
    after.options = { ...keeps && before.options, ...Object.fromEntries(parseIni(text).get('')!) };
  }
  if (members.length > 0) {
    after.validators = members.map(({ name, pk, weight }) =>
      ({ name: String(name), publicKey: toHex(pk), weight: String(weight) }));
  }
  return after;
}
