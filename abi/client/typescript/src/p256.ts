// SPDX-License-Identifier: Apache-2.0
// Brings P-256 keys and signatures from other libraries into the only form that a chain accepts.
import { p256 } from '@noble/curves/nist.js';

export function compressedKey(point: Uint8Array): Uint8Array {
  return p256.Point.fromBytes(point).toBytes(true);
}

/** Returns r and the lower of the two values of s. */
export function lowSignature(signature: Uint8Array, format: 'compact' | 'der'): Uint8Array {
  const { r, s } = p256.Signature.fromBytes(signature, format);
  const other = p256.Point.Fn.neg(s);
  return new p256.Signature(r, s < other ? s : other).toBytes('compact');
}
