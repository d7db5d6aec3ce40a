// SPDX-License-Identifier: Apache-2.0
//
// Compares what solc has made with the code on a chain. The explorer uses this file too.

/**
 * @typedef {{ object: string, immutableReferences?: Record<string, { start: number, length: number }[]> }} Compiled
 * @typedef {{ match: 'exact' | 'partial', immutables: string[] }} Match
 */

export const OUTPUTS = [
  'abi', 'evm.bytecode.object', 'evm.deployedBytecode.object', 'evm.deployedBytecode.immutableReferences',
];

/** The CBOR that follows each contract's code, also that of a contract which it creates. */
const METADATA = /(a264697066735822|a265627a7a723[01]5820)(?:1220)?([0-9a-f]{64})64736f6c6343([0-9a-f]{6})003[23]/g;

/**
 * The version of solc that the code names.
 * @type {(code: string) => string | undefined}
 */
export function compilerOf(code) {
  const digits = /64736f6c6343([0-9a-f]{6})00[0-9a-f]{2}$/.exec(code)?.[1];
  return digits?.match(/../g)?.map((byte) => parseInt(byte, 16)).join('.');
}

/**
 * The constructor writes the immutables, so they may have any value, but the same in each place.
 * A match is partial if the hashes of the metadata differ. Both codes are hexadecimal without 0x.
 * @type {(compiled: Compiled, code: string) => Match | undefined}
 */
export function compare({ object, immutableReferences = {} }, code) {
  if (object === '' || object.length !== code.length) return undefined;
  let expected = object;
  const put = (/** @type {number} */ at, /** @type {string} */ digits) => {
    expected = expected.slice(0, at) + digits + expected.slice(at + digits.length);
  };
  const immutables = Object.values(immutableReferences).map((places) => {
    const { start = 0, length = 0 } = places[0] ?? {};
    const value = code.slice(2 * start, 2 * (start + length));
    for (const place of places) put(2 * place.start, value);
    return `0x${value}`;
  });
  if (expected === code) return { match: 'exact', immutables };
  for (const found of object.matchAll(METADATA)) {
    const [all, , hash = ''] = found;
    const at = found.index + all.lastIndexOf(hash);
    put(at, code.slice(at, at + hash.length));
  }
  return expected === code ? { match: 'partial', immutables } : undefined;
}
