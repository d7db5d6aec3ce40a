// SPDX-License-Identifier: Apache-2.0
import { sha256 } from '@noble/hashes/sha2.js';
import { decodeRecord, fromHex, toHex, type Client } from '@vtchain/client';
import { concat } from '@vtchain/client/bytes';
import { checkProof } from '@vtchain/client/errors';

const PACKAGE_MAX = 4 << 20;
const NEWLINE = 10;

export interface SourceFile {
  path: string;
  bytes: Uint8Array;
}

/** Downloads a contract's package and checks it against its SHA-256. */
export async function fetchPackage(
  client: Client,
  address: string,
  id: string,
  signal: AbortSignal,
) {
  let bytes: Uint8Array = new Uint8Array();
  for (let size = 1; bytes.length < size;) {
    const params = { address, first: bytes.length };
    const part = await client.call('contract.package', params, { signal });
    size = Number(part.size);
    checkProof(part.bytes !== '' && size <= PACKAGE_MAX, 'the package has an impossible size');
    bytes = concat(bytes, fromHex(part.bytes));
  }
  checkProof(toHex(sha256(bytes)) === id, `the package does not have the SHA-256 ${id}`);
  return decodeRecord('package', bytes);
}

/** The source that an image carries, or null if the code is not an image. */
export function sourceOfImage(code: Uint8Array): Uint8Array | null {
  if (code.length < 8 || new TextDecoder().decode(code.subarray(0, 4)) !== 'VTI1') return null;
  return code.subarray(8, 8 + new DataView(code.buffer, code.byteOffset).getUint32(4, true));
}

/**
 * Splits the code of an interpreted contract into its files. Each is a line `SIZE PATH`, its
 * bytes and a line break. Returns null for any other code.
 */
export function sourceFiles(code: Uint8Array): SourceFile[] | null {
  const files: SourceFile[] = [];
  for (let at = 0; at < code.length;) {
    const start = code.indexOf(NEWLINE, at) + 1;
    const line = new TextDecoder().decode(code.subarray(at, start));
    const [, size, path] = /^(\d{1,7}) ([\w./-]+)\n$/.exec(line) ?? [];
    const end = start + Number(size);
    if (path === undefined || code[end] !== NEWLINE) return null;
    files.push({ path, bytes: code.subarray(start, end) });
    at = end + 1;
  }
  return files;
}

/** The lines `name version` of the tools that built a package, as its deployer states them. */
export function recordedTools(description: unknown): string[] {
  const record = (description as { methods?: { language?: string }[] } | undefined)
    ?.methods?.[0]?.language;
  if (!record?.startsWith('vtchain ')) return [];
  return record.slice(0, 4096).split('\n')
    .filter((line) => /^[\w@/.+:,=-]{1,80} [\w@/.+:,=-]{1,80}$/.test(line));
}
