// SPDX-License-Identifier: Apache-2.0
import { bytesToNumberLE, numberToBytesLE } from '@noble/curves/utils.js';
import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex, concatBytes, hexToBytes, utf8ToBytes } from '@noble/hashes/utils.js';
import { InputError } from './errors.js';

export { bytesToHex as toHex, concatBytes as concat, utf8ToBytes as utf8 };

export function fromHex(text: string, size?: number): Uint8Array {
  let bytes;
  try {
    bytes = hexToBytes(text);
  } catch (cause) {
    throw new InputError('expected pairs of hexadecimal digits', { cause });
  }
  if (size !== undefined && bytes.length !== size) {
    throw new InputError(`expected ${2 * size} hexadecimal digits, not ${text.length}`);
  }
  return bytes;
}

/** Encodes an unsigned little-endian integer of `width` bytes. */
export function uint(value: number | bigint, width: number): Uint8Array {
  const isExact = typeof value === 'bigint' || Number.isSafeInteger(value);
  if (!isExact || value < 0 || value >= 1n << BigInt(8 * width)) {
    throw new InputError(`${value} is not an exact unsigned integer of ${8 * width} bits`);
  }
  return numberToBytesLE(value, width);
}

/** Puts the length in front. */
export function sized(bytes: Uint8Array): Uint8Array {
  return concatBytes(uint(bytes.length, 4), bytes);
}

/** The tagged hash of BIP 340, which the chain uses for everything. */
export function taggedHash(tag: string, ...parts: Uint8Array[]): Uint8Array {
  const prefix = sha256(utf8ToBytes(tag));
  return sha256(concatBytes(prefix, prefix, ...parts));
}

/** Reads little-endian values, and throws an InputError past the end. */
export class Reader {
  offset = 0;

  constructor(readonly source: Uint8Array) {}

  get left(): number {
    return this.source.length - this.offset;
  }

  bytes(size: number): Uint8Array {
    if (size > this.left) throw new InputError('the data is cut short');
    // This copies into a plain Uint8Array even if the source is a Node.js Buffer.
    return new Uint8Array(this.source.subarray(this.offset, (this.offset += size)));
  }

  hash(): string {
    return bytesToHex(this.bytes(32));
  }

  bigint(width: number): bigint {
    return bytesToNumberLE(this.bytes(width));
  }

  number(width: number): number {
    const value = Number(this.bigint(width));
    if (!Number.isSafeInteger(value)) throw new InputError('a number is too large');
    return value;
  }

  sized(): Uint8Array {
    return this.bytes(this.number(4));
  }

  end(): void {
    if (this.left > 0) throw new InputError(`${this.left} bytes are left over`);
  }
}
