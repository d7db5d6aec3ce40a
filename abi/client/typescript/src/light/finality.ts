// SPDX-License-Identifier: Apache-2.0
// The finality proofs of the consensus plugins, protocol version 1 of each. The node's
// counterparts are in plugins/consensus: NAME/proof.c, common/cert.h and common/bft.
import { fromHex, Reader, taggedHash, uint } from '../bytes.js';
import { checkProof } from '../errors.js';
import type { Validator } from './epoch.js';
import { verifyVotes, type Claim } from './votes.js';
import { verifyWork } from './work.js';

export const PROTOCOL_VERSION = 1;

const PATH_MAX = 256;
const POINTER_FORM = 1;
const POW_AGREED_FORM = 2;

type Rule = (claim: Claim, reader: Reader) => void;

const rules: Record<string, Rule> = {
  pbft: (claim, reader) => verifyCommit(claim, reader, 3, (n) => n - Math.floor((n - 1) / 3)),
  raft: (claim, reader) => verifyCommit(claim, reader, 1, (n) => Math.floor(n / 2) + 1),
  universal: (claim, reader) => verifyFinalize(claim, reader, 4, 0, fromHex(claim.header.id)),
  dpos: (claim, reader) => verifyPointer(claim, reader, 5, 1),
  pos: (claim, reader) => verifyPointer(claim, reader, 4, 0),
  pow: verifyPow,
};

export function verifyFinality(claim: Claim, seal: Uint8Array): void {
  const { consensus } = claim.epoch;
  checkProof(Object.hasOwn(rules, consensus), `this client cannot verify the plugin ${consensus}`);
  rules[consensus]!(claim, new Reader(seal));
}

/** Extends a digest of the chain by the claimed block and `above` of its descendants. */
function fold(claim: Claim, reader: Reader, below: Uint8Array, above: number) {
  checkProof(above >= 0 && above < PATH_MAX, 'the finality proof spans too many blocks');
  const ids = [fromHex(claim.header.id), ...Array.from({ length: above }, () => reader.bytes(32))];
  const tag = `VTC/${claim.epoch.consensus}/chain/1`;
  return { top: ids[above]!, digest: ids.reduce((link, id) => taggedHash(tag, link, id), below) };
}

/** PBFT and Raft: a quorum of equal validators commits the block or a descendant. */
function verifyCommit(claim: Claim, reader: Reader, role: number, quorum: (n: number) => number) {
  const form = reader.number(1);
  const view = reader.bytes(8);
  const below = reader.bytes(32);
  const above = reader.number(2) - 1;
  const { top, digest } = fold(claim, reader, below, above);
  verifyVotes(claim, reader, {
    form,
    role,
    message: [view, uint(claim.header.height + above, 8), top, digest],
    isQuorum: (signers) => signers.length === quorum(claim.epoch.validators.length),
  });
}

/** More than two thirds of the weight finalize `value`, `above` blocks over the claimed one. */
function verifyFinalize(
  claim: Claim,
  reader: Reader,
  role: number,
  above: number,
  value: Uint8Array,
) {
  const form = reader.number(1);
  const view = reader.bytes(8);
  const height = uint(claim.header.height + above, 8);
  let link = taggedHash('VTC/bft/link/1', height, value, reader.bytes(32));
  const descendants = reader.number(2);
  checkProof(descendants < PATH_MAX, 'the finality proof spans too many blocks');
  for (let i = 0; i < descendants; i++) {
    link = taggedHash('VTC/bft/link/1', reader.bytes(8), reader.bytes(32), link);
  }
  const weigh = (list: Validator[]) => list.reduce((sum, { weight }) => sum + BigInt(weight), 0n);
  verifyVotes(claim, reader, {
    form,
    role,
    message: [view, link],
    isQuorum: (signers) => 3n * weigh(signers) > 2n * weigh(claim.epoch.validators),
  });
}

/** DPoS and PoS finalize a digest of the chain. Only DPoS counts the claimed block itself. */
function verifyPointer(claim: Claim, reader: Reader, role: number, ownCount: number) {
  checkProof(reader.number(1) === POINTER_FORM, 'the finality proof has an unknown form');
  const below = reader.bytes(32);
  const above = reader.number(2) - ownCount;
  verifyFinalize(claim, reader, role, above, fold(claim, reader, below, above).digest);
}

/** Work makes a block final, but by default the validators vote on the last one of an epoch. */
function verifyPow(claim: Claim, reader: Reader) {
  const hasVote = claim.epoch.options.boundary !== 'depth';
  if (reader.source[0] !== POW_AGREED_FORM) {
    checkProof(!(hasVote && claim.isLast), 'the validators did not agree on the end of the epoch');
    return verifyWork(claim, reader);
  }
  checkProof(hasVote, 'only work makes a block of this epoch final');
  reader.bytes(1);
  verifyFinalize(claim, reader, 4, reader.number(2), fromHex(claim.header.id));
}
