// SPDX-License-Identifier: Apache-2.0
// Merkle proofs against a header. Whether that header is final is the question of light/.
import { equalBytes } from '@noble/curves/utils.js';
import { formatAddress, type Prefix } from './address.js';
import { concat, fromHex, Reader, taggedHash, toHex, uint } from './bytes.js';
import { decodeRecord, entryKey } from './codec.js';
import { checkProof, ExecutionError, messageOf, ProofError, type ReceiptCode } from './errors.js';
import type { ApiTxProof } from './generated/api.js';
import { keyLayouts, receiptCodes, type Keys, type Records } from './generated/records.js';
import { decodeTransaction, type DecodedTransaction } from './transaction.js';

const BLOCK_VERSION = 1;
const TREE_DEPTH_MAX = 256;

export interface Header {
  id: string;
  chainId: string;
  height: number;
  epoch: number;
  parent: string;
  timeMs: number;
  proposer: string;
  proposerIndex: number;
  txCount: number;
  bodyRoot: string;
  /** The height after which `stateRoot` and `receiptsRoot` hold. */
  execHeight: number;
  stateRoot: string;
  receiptsRoot: string;
  ledgerRoots: string[];
  params: string;
  payload: Uint8Array;
  handoff: Uint8Array;
}

export interface ProvenReceipt {
  /** 'done' is success. */
  code: ReceiptCode;
  fee: bigint;
  burned: bigint;
  gasUsed?: bigint;
  /** The hash of a contract's result. */
  result?: string;
}

export interface ProvenTransaction extends DecodedTransaction {
  block: Header;
  index: number;
  /** Without it, the transaction is in the block but may have failed. */
  receipt?: ProvenReceipt;
}

/** Whatever is malformed in a proof makes it a false proof. */
export function asProof<T>(check: () => T): T {
  try {
    return check();
  } catch (cause) {
    if (cause instanceof ProofError) throw cause;
    throw new ProofError(`the proof is malformed: ${messageOf(cause)}`, { cause });
  }
}

/** Decodes the header of a block from hexadecimal. */
export function decodeHeader(hex: string, prefix?: Prefix): Header {
  return asProof(() => {
    const reader = new Reader(fromHex(hex));
    checkProof(reader.number(2) === BLOCK_VERSION, 'the header is not that of a block');
    const header = {
      id: toHex(taggedHash('VTC/header/1', reader.source)),
      chainId: reader.hash(),
      height: reader.number(8),
      epoch: reader.number(8),
      parent: reader.hash(),
      timeMs: Number(BigInt.asIntN(64, reader.bigint(8))),
      proposer: formatAddress(reader.bytes(21), prefix),
      proposerIndex: reader.number(4),
      txCount: reader.number(4),
      bodyRoot: reader.hash(),
      execHeight: reader.number(8),
      stateRoot: reader.hash(),
      receiptsRoot: reader.hash(),
      ledgerRoots: Array.from({ length: 4 }, () => reader.hash()),
      params: reader.hash(),
      payload: reader.sized(),
      handoff: reader.sized(),
    };
    reader.end();
    return header;
  });
}

/** A node without a sibling moves up unchanged. */
function merkleRoot(leaf: Uint8Array, index: number, count: number, path: string[]): string {
  checkProof(Number.isInteger(index) && index >= 0 && index < count, 'the index is out of range');
  const siblings = path.map((hash) => fromHex(hash, 32));
  let node = leaf;
  for (; count > 1; count = Math.ceil(count / 2), index = Math.floor(index / 2)) {
    if (index % 2 === 0 && index + 1 === count) continue;
    const sibling = siblings.shift();
    checkProof(sibling !== undefined, 'the Merkle path is too short');
    node = taggedHash('VTC/merkle/1', ...(index % 2 === 0 ? [node, sibling] : [sibling, node]));
  }
  checkProof(siblings.length === 0, 'the Merkle path is too long');
  return toHex(node);
}

/** A transaction that is proven to have succeeded. */
export type ProvenSuccess = ProvenTransaction & { receipt: ProvenReceipt };

/**
 * Checks that a result of `tx.proof` shows a transaction that has succeeded. You trust the block
 * after its own, which proves its receipt. One that has failed is an ExecutionError.
 */
export function verifyTransaction(
  proof: ApiTxProof,
  trustedBlockId: string,
  prefix?: Prefix,
): ProvenSuccess {
  return requireSuccess(verifyInclusion(proof, trustedBlockId, prefix));
}

export function requireSuccess({ receipt, ...proven }: ProvenTransaction): ProvenSuccess {
  checkProof(receipt !== undefined, 'the proof has no receipt, so the transaction may have ' +
    'failed; ask for it again once the next block is final');
  const { code } = receipt;
  if (code === 'done') return { ...proven, receipt };
  throw new ExecutionError(`the proof shows that the transaction failed: ${code}`, code);
}

/**
 * Checks only that a transaction is in a block, where it may have failed. You trust that block,
 * or the next one if the proof has the receipt.
 */
export function verifyInclusion(
  proof: ApiTxProof,
  trustedBlockId: string,
  prefix?: Prefix,
): ProvenTransaction {
  return asProof(() => {
    checkProof(proof.block !== undefined, 'the transaction is not final');
    const block = decodeHeader(proof.block.header, prefix);
    const index = Number(proof.block.index);
    const leaf = taggedHash('VTC/txleaf/1', fromHex(proof.tx));
    const root = merkleRoot(leaf, index, block.txCount, proof.block.path);
    checkProof(root === block.bodyRoot, 'the transaction is not in the block');
    const transaction = { ...decodeTransaction(proof.tx, prefix), block, index };
    checkProof(transaction.id === proof.id, 'the proof is for another transaction');
    if (!proof.executed) {
      checkProof(block.id === trustedBlockId, 'the proof is for another block');
      return transaction;
    }
    const next = decodeHeader(proof.executed.header);
    checkProof(next.id === trustedBlockId, 'the proof is for another block');
    checkProof(next.parent === block.id, 'the receipt is from another block');
    const receipt = readReceipt(transaction.id, proof.executed);
    const receiptsRoot = merkleRoot(receipt.leaf, index, block.txCount, proof.executed.path);
    checkProof(receiptsRoot === next.receiptsRoot, 'the receipt is not in the block');
    return { ...transaction, receipt: receipt.value };
  });
}

function readReceipt(id: string, executed: NonNullable<ApiTxProof['executed']>) {
  const code = Number(executed.code);
  const value: ProvenReceipt = {
    code: Object.entries(receiptCodes).find(([, known]) => known === code)?.[0] ?? String(code),
    fee: BigInt(executed.fee_units),
    burned: BigInt(executed.burned_units),
  };
  const base = concat(fromHex(id), uint(code, 4), uint(value.fee, 16), uint(value.burned, 16));
  if (executed.result === undefined) return { value, leaf: taggedHash('VTC/receipt/1', base) };
  value.gasUsed = BigInt(executed.gas_used!);
  value.result = executed.result;
  const run = [uint(value.gasUsed, 8), fromHex(value.result, 32)];
  return { value, leaf: taggedHash('VTC/receipt/2', base, ...run) };
}

/** Checks a state proof against a root that you trust. Returns null if it proves absence. */
export function verifyEntry<N extends keyof Keys>(
  name: N,
  key: Keys[N],
  proof: string,
  trustedStateRoot: string,
  prefix?: Prefix,
): Records[N] | null {
  const place = entryKey(name, key);
  return asProof(() => {
    const reader = new Reader(fromHex(proof));
    const roots = Array.from({ length: 4 }, () => reader.bytes(32));
    const stateRoot = toHex(taggedHash('VTC/state/1', ...roots));
    checkProof(stateRoot === trustedStateRoot, 'the proof is for another state');
    const siblings = readSiblings(reader);
    const { leaf, value } = readLeaf(reader, place, siblings.length);
    reader.end();
    const root = siblings.reduceRight((node, sibling, depth) =>
      taggedHash('VTC/node/1', ...(bit(place, depth) ? [sibling, node] : [node, sibling])), leaf);
    checkProof(equalBytes(root, roots[keyLayouts[name].ledger]!), 'the entry is not in the state');
    return value ? decodeRecord(name, value, prefix) : null;
  });
}

function bit(bytes: Uint8Array, index: number): boolean {
  return (bytes[index >> 3]! & (0x80 >> index % 8)) !== 0;
}

/** A bit map marks the siblings that are not empty. */
function readSiblings(reader: Reader): Uint8Array[] {
  const depth = reader.number(2);
  checkProof(depth <= TREE_DEPTH_MAX, 'the path is too long');
  const map = reader.bytes(Math.ceil(depth / 8));
  return Array.from({ length: depth }, (_, i) =>
    bit(map, i) ? reader.bytes(32) : new Uint8Array(32));
}

/** A salted value begins with a zero byte and 12 bytes of salt. */
function withoutSalt(stored: Uint8Array): Uint8Array {
  return stored.length > 13 && stored[0] === 0 ? stored.subarray(13) : stored;
}

/** The path ends at nothing (0), at the entry (1) or at another entry (2). */
function readLeaf(reader: Reader, place: Uint8Array, depth: number) {
  const end = reader.number(1);
  if (end === 0) return { leaf: new Uint8Array(32) };
  if (end === 1) {
    const stored = reader.sized();
    return {
      value: withoutSalt(stored),
      leaf: taggedHash('VTC/leaf/1', place, taggedHash('VTC/value/1', stored)),
    };
  }
  const other = reader.bytes(32);
  checkProof(end === 2 && !equalBytes(other, place), 'the proof does not show absence');
  for (let i = 0; i < depth; i++) {
    checkProof(bit(other, i) === bit(place, i), 'the other entry is not on this path');
  }
  return { leaf: taggedHash('VTC/leaf/1', other, reader.bytes(32)) };
}
