// SPDX-License-Identifier: Apache-2.0
import { schnorr } from '@noble/curves/secp256k1.js';
import { bytesToNumberBE } from '@noble/curves/utils.js';
import { fromHex, Reader, taggedHash, uint } from '../bytes.js';
import { checkProof } from '../errors.js';
import { verifySignature, type Scheme } from '../key.js';
import type { Header } from '../proof.js';
import type { Epoch, Validator } from './epoch.js';

const LISTED = 1;
const AGGREGATED = 2;

/** The claim that a block is final. */
export interface Claim {
  header: Header;
  epoch: Epoch;
  scheme: Scheme;
  /** The digest of the epoch, which every vote and all work covers. */
  digest: Uint8Array;
  /** Whether the block ends its epoch. */
  isLast: boolean;
}

export interface Vote {
  /** The first byte of the certificate. */
  form: number;
  role: number;
  message: Uint8Array[];
  isQuorum(signers: Validator[]): boolean;
}

/** Reads the signers and their signatures, which end a certificate, and verifies them. */
export function verifyVotes(claim: Claim, reader: Reader, vote: Vote): void {
  const { validators } = claim.epoch;
  const set = reader.bigint(Math.ceil(validators.length / 8));
  checkProof(set >> BigInt(validators.length) === 0n, 'a signer is not a validator');
  const signers = validators.filter((_, i) => ((set >> BigInt(i)) & 1n) === 1n);
  checkProof(vote.isQuorum(signers), 'the signers are not a quorum');
  const keys = signers.map(({ publicKey }) => fromHex(publicKey));
  const context = [fromHex(claim.header.chainId), claim.digest, uint(vote.role, 4)];
  const hash = taggedHash('VTC/vote/1', ...context, ...vote.message);
  const isValid = vote.form === LISTED
    ? keys.every((key) => verifySignature(claim.scheme, key, hash, reader.bytes(reader.number(1))))
    : vote.form === AGGREGATED && claim.scheme === 'schnorr' && verifyAggregate(keys, hash, reader);
  checkProof(isValid, `the validators did not sign block ${claim.header.height}`);
  reader.end();
}

/** Verifies half-aggregated BIP 340 signatures: s G is the sum of all z (R + e P). */
function verifyAggregate(keys: Uint8Array[], hash: Uint8Array, reader: Reader): boolean {
  const { Point, utils } = schnorr;
  const scalar = (bytes: Uint8Array) => Point.Fn.create(bytesToNumberBE(bytes));
  const lift = (bytes: Uint8Array) => utils.lift_x(bytesToNumberBE(bytes));
  const transcript: Uint8Array[] = [];
  let sum = Point.ZERO;
  for (const [i, key] of keys.entries()) {
    const r = reader.bytes(32);
    transcript.push(r, key, hash);
    const e = scalar(taggedHash('BIP0340/challenge', r, key, hash));
    const z = i === 0 ? 1n : scalar(taggedHash('BIP0458/randomizer', ...transcript));
    sum = sum.add(lift(key).multiplyUnsafe(e).add(lift(r)).multiplyUnsafe(z));
  }
  const s = bytesToNumberBE(reader.bytes(32));
  return s < Point.Fn.ORDER && Point.BASE.multiplyUnsafe(s).equals(sum);
}
