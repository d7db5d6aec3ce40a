// SPDX-License-Identifier: Apache-2.0
// Brings P-256 keys and signatures from other libraries into the only form that a chain accepts.
import { p256 } from '@noble/curves/nist.js';
import { P256_SCHEME, senderOfKey, type AccountSigner } from './key.js';

export function compressedKey(point: Uint8Array): Uint8Array {
  return p256.Point.fromBytes(point).toBytes(true);
}

export function p256Signer(secret: Uint8Array): AccountSigner {
  return {
    sender: senderOfKey(P256_SCHEME, p256.getPublicKey(secret, true)),
    sign: (hash) => p256.sign(hash, secret, { prehash: false, lowS: true }),
  };
}

export function verifyP256(key: Uint8Array, hash: Uint8Array, signature: Uint8Array): boolean {
  return signature.length === 64 &&
    p256.verify(signature, hash, key, { prehash: false, lowS: false });
}

/** Returns r and the lower of the two values of s. */
export function lowSignature(signature: Uint8Array, format: 'compact' | 'der'): Uint8Array {
  const { r, s } = p256.Signature.fromBytes(signature, format);
  const other = p256.Point.Fn.neg(s);
  return new p256.Signature(r, s < other ? s : other).toBytes('compact');
}
