// SPDX-License-Identifier: Apache-2.0
// The hashes of a hosted file. core/modules/hosting/schema.yaml has the formulas.
import { parseAddress } from './address.js';
import { taggedHash, toHex, uint } from './bytes.js';

export const CHUNK_BYTES = 1 << 20;
const PIECE_BYTES = 4096;

export function split(bytes: Uint8Array, size: number): Uint8Array[] {
  return Array.from({ length: Math.ceil(bytes.length / size) }, (_, i) =>
    bytes.subarray(i * size, (i + 1) * size));
}

/** A node without a sibling moves up unchanged. */
export function rootOf(level: Uint8Array[]): Uint8Array {
  if (level.length === 1) return level[0]!;
  return rootOf(Array.from({ length: Math.ceil(level.length / 2) }, (_, i) => {
    const [left, right] = [level[2 * i]!, level[2 * i + 1]];
    return right ? taggedHash('VTC/merkle/1', left, right) : left;
  }));
}

export function chunkList(bytes: Uint8Array): Uint8Array[] {
  return split(bytes, CHUNK_BYTES).map((chunk) =>
    rootOf(split(chunk, PIECE_BYTES).map((piece) => taggedHash('VTC/fileleaf/1', piece))));
}

export function fileId(owner: string, root: Uint8Array, size: number): string {
  return toHex(taggedHash('VTC/fileid/1', parseAddress(owner), root, uint(size, 8)));
}
