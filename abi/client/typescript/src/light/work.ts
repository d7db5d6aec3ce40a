// SPDX-License-Identifier: Apache-2.0
// Proof of work. The node's counterparts are header.c and asert.c in plugins/consensus/pow.
import { bytesToNumberBE, equalBytes } from '@noble/curves/utils.js';
import { sha256 } from '@noble/hashes/sha2.js';
import { concat, fromHex, Reader, uint } from '../bytes.js';
import { checkProof } from '../errors.js';
import type { Claim } from './votes.js';

const DEPTH_FORM = 1;
const HEADER_VERSION = 1;
/** A longer pause counts as this many intervals. */
const GAP_INTERVALS = 10n;
const TIME_MAX = 1n << 46n;
const NANOSECONDS: Record<string, bigint> = {
  ns: 1n, us: 10n ** 3n, ms: 10n ** 6n, s: 10n ** 9n,
  m: 60n * 10n ** 9n, h: 3600n * 10n ** 9n, d: 86400n * 10n ** 9n,
};

interface Terms {
  depth: number;
  limit: bigint;
  firstBits: number;
  interval: bigint;
  halflife: bigint;
}

interface Mined {
  time: bigint;
  clock: bigint;
  bits: number;
}

const min = (a: bigint, b: bigint) => (a < b ? a : b);

function integer(text: string): bigint {
  checkProof(/^\d+$/.test(text), `write the option '${text}' of pow as plain digits`);
  return BigInt(text);
}

function milliseconds(text: string): bigint {
  const [, count = '', unit = ''] = /^(\d+)\s*([a-z]*)$/.exec(text) ?? [];
  const advice = `write the option '${text}' of pow as digits and a unit, such as 500ms`;
  checkProof(Object.hasOwn(NANOSECONDS, unit) || count === '0', advice);
  return (BigInt(count) * (NANOSECONDS[unit] ?? 0n)) / NANOSECONDS.ms!;
}

/** The defaults are those of the plugin, whose protocol version fixes them. */
function termsOf(options: Record<string, string>): Terms {
  const { depth = '30', limit = '65536', first = '1048576' } = options;
  const targetFor = (hashes: string) => (1n << 256n) / integer(hashes) - 1n;
  const interval = milliseconds(options.interval ?? '5s');
  return {
    depth: Number(integer(depth)),
    limit: targetFor(limit),
    firstBits: bitsOf(min(targetFor(first), targetFor(limit))),
    interval,
    halflife: milliseconds(options.halflife ?? '0s') || 288n * interval,
  };
}

/** Bitcoin's compact form of a target. */
function bitsOf(target: bigint): number {
  const size = Math.ceil((target.toString(2).length + 1) / 8);
  return (size << 24) | Number(target >> BigInt(8 * (size - 3)));
}

function targetOf(bits: number): bigint {
  return BigInt(bits & 0xffffff) << BigInt(8 * ((bits >>> 24) - 3));
}

/** The difficulty rule aserti3-2d of Bitcoin Cash. */
function nextBits(terms: Terms, clock: bigint, blocks: number): number {
  const lag = clock - min(terms.interval * BigInt(blocks), TIME_MAX);
  const exponent = (lag * 65536n) / terms.halflife;
  const x = exponent & 0xffffn;
  const cubic = 195766423245049n * x + 971821376n * x ** 2n + 5127n * x ** 3n;
  const factor = 65536n + ((cubic + (1n << 47n)) >> 48n);
  const target = (targetOf(terms.firstBits) * factor) << min((exponent >> 16n) - 16n, 257n);
  return bitsOf(min(target, terms.limit) || 1n);
}

/** Does a header follow `below`, or without one begin the epoch, after `blocks` blocks? */
function follows(terms: Terms, mined: Mined, below: Mined | undefined, blocks: number): boolean {
  if (!below) return mined.clock === terms.interval && mined.bits === terms.firstBits;
  const step = min(mined.time - below.time, GAP_INTERVALS * terms.interval);
  return (
    step > 0n &&
    mined.clock === below.clock + step &&
    mined.bits === nextBits(terms, below.clock, blocks)
  );
}

/** The proof has the block's parent, the block, and the blocks that bury it. */
export function verifyWork({ header, epoch, digest }: Claim, reader: Reader): void {
  const terms = termsOf(epoch.options);
  checkProof(reader.number(1) === DEPTH_FORM, 'the finality proof has an unknown form');
  let hash = reader.bytes(32);
  const first = reader.number(8);
  const end = first + reader.number(2);
  checkProof(
    first === Math.max(header.height - 1, epoch.startHeight) && end === header.height + terms.depth,
    `the proof does not bury block ${header.height} at a depth of ${terms.depth}`,
  );
  checkProof(first > epoch.startHeight || equalBytes(hash, digest), 'the work has another start');
  let below: Mined | undefined;
  for (let height = first; height < end; height++) {
    const id = reader.bytes(32);
    const mined = { time: reader.bigint(8), clock: reader.bigint(8), bits: reader.number(4) };
    hash = sha256(sha256(concat(
      uint(HEADER_VERSION, 4), hash, id, uint(height, 8), uint(mined.time, 8),
      uint(mined.clock, 8), uint(mined.bits, 4), digest, reader.bytes(8),
    )));
    const target = targetOf(mined.bits);
    const blocks = height - epoch.startHeight;
    checkProof(
      (height !== header.height || equalBytes(id, fromHex(header.id))) &&
        mined.time <= TIME_MAX && mined.clock <= TIME_MAX &&
        target <= terms.limit && bytesToNumberBE(hash) <= target &&
        ((!below && blocks > 0) || follows(terms, mined, below, blocks)),
      `the work at height ${height} is not valid`,
    );
    below = mined;
  }
  checkProof(equalBytes(hash, reader.bytes(32)), 'the work has another end');
  reader.end();
}
