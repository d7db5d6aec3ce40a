// SPDX-License-Identifier: Apache-2.0
import { InputError, parseAddress, toHex, UnavailableError } from '@vtchain/client';
import { taggedHash, uint } from '@vtchain/client/bytes';
import { checkProof } from '@vtchain/client/errors';
import { client, nodeFetch } from '../common/node.js';
import { t } from './strings.js';

export const FILE_BYTES_MAX = 64 << 20;
const CHUNK_BYTES = 1 << 20;
const PIECE_BYTES = 4096;

/** A node without a sibling moves up unchanged. */
function merkleRoot(level: Uint8Array[]): Uint8Array {
  if (level.length === 1) return level[0]!;
  return merkleRoot(Array.from({ length: Math.ceil(level.length / 2) }, (_, i) => {
    const [left, right] = [level[2 * i]!, level[2 * i + 1]];
    return right ? taggedHash('VTC/merkle/1', left, right) : left;
  }));
}

function chunkHash(chunk: Uint8Array): Uint8Array {
  return merkleRoot(Array.from({ length: Math.ceil(chunk.length / PIECE_BYTES) }, (_, i) =>
    taggedHash('VTC/fileleaf/1', chunk.subarray(i * PIECE_BYTES, (i + 1) * PIECE_BYTES))));
}

async function fetchInto(chunk: Uint8Array, url: string, signal?: AbortSignal): Promise<void> {
  const response = await nodeFetch(url, { signal });
  if (!response.ok) throw new UnavailableError(t('noCopy', { status: response.status }));
  const reader = response.body!.getReader();
  let length = 0;
  for (let part = await reader.read(); !part.done; part = await reader.read()) {
    checkProof(length + part.value.length <= chunk.length, t('altered'));
    chunk.set(part.value, length);
    length += part.value.length;
  }
  checkProof(length === chunk.length, t('altered'));
}

/** Downloads a hosted file. Its id commits to its bytes, so no answer has to be believed. */
export async function download(
  chain: string,
  id: string,
  signal?: AbortSignal,
): Promise<Uint8Array<ArrayBuffer>> {
  const { value: file } = await client(chain).call('hosting.file', { id }, { signal });
  if (!file) throw new InputError(t('noFile', { id }));
  const size = Number(file.size);
  if (!(size > 0 && size <= FILE_BYTES_MAX)) throw new InputError(t('tooLarge'));
  const bytes = new Uint8Array(size);
  const hashes = [];
  for (let index = 0; index * CHUNK_BYTES < size; index++) {
    const chunk = bytes.subarray(index * CHUNK_BYTES, (index + 1) * CHUNK_BYTES);
    await fetchInto(chunk, `/files/${chain}/${id}/${index}`, signal);
    hashes.push(chunkHash(chunk));
  }
  const parts = [parseAddress(file.owner), merkleRoot(hashes), uint(size, 8)];
  checkProof(toHex(taggedHash('VTC/fileid/1', ...parts)) === id, t('altered'));
  return bytes;
}
