// SPDX-License-Identifier: Apache-2.0
// Signs with a key in a PKCS#11 token. The caller brings the package pkcs11js.
import { toHex } from './bytes.js';
import { InputError } from './errors.js';
import { P256_SCHEME, schemeCodes, senderOfKey, type AccountSigner } from './key.js';
import { compressedKey, lowSignature } from './p256.js';

const CKA_CLASS = 0x0;
const CKA_LABEL = 0x3;
const CKA_EC_PARAMS = 0x180;
const CKA_EC_POINT = 0x181;
const CKO_PUBLIC_KEY = 2;
const CKO_PRIVATE_KEY = 3;
const CKM_ECDSA = 0x1041;
const CKM_EDDSA = 0x1057;
const P256_PARAMS = '06082a8648ce3d030107';
/** Tokens name this curve by its object identifier or as "edwards25519". */
const ED25519_PARAMS = ['06032b6570', '130c656477617264733235353139'];

/** The part of the class `PKCS11` of pkcs11js that a signer uses. */
export interface Pkcs11Module {
  C_FindObjectsInit(session: Buffer, template: { type: number; value: number | string }[]): void;
  C_FindObjects(session: Buffer, count: number): Buffer[];
  C_FindObjectsFinal(session: Buffer): void;
  C_GetAttributeValue(session: Buffer, key: Buffer, template: { type: number }[]):
    { value: Buffer }[];
  C_SignInit(session: Buffer, mechanism: { mechanism: number }, key: Buffer): void;
  C_Sign(session: Buffer, data: Buffer, room: Buffer): Buffer;
}

/**
 * Signs with the P-256 or Ed25519 key pair that has this label. The session must be logged in, and
 * stays the caller's. A signature blocks the thread until the token answers.
 */
export function pkcs11Signer(module: Pkcs11Module, session: Buffer, label: string): AccountSigner {
  const find = (kind: number, name: string): Buffer => {
    module.C_FindObjectsInit(session,
      [{ type: CKA_CLASS, value: kind }, { type: CKA_LABEL, value: label }]);
    const found = module.C_FindObjects(session, 2);
    module.C_FindObjectsFinal(session);
    if (found.length === 1) return found[0]!;
    throw new InputError(`the token needs exactly one ${name} key with the label '${label}'; ` +
      'check the label, and log in first');
  };
  const secret = find(CKO_PRIVATE_KEY, 'private');
  const [curve, point] = module.C_GetAttributeValue(session, find(CKO_PUBLIC_KEY, 'public'),
    [{ type: CKA_EC_PARAMS }, { type: CKA_EC_POINT }]).map(({ value }) => value);
  const sign = (mechanism: number, hash: Uint8Array): Uint8Array => {
    module.C_SignInit(session, { mechanism }, secret);
    return module.C_Sign(session, Buffer.from(hash), Buffer.alloc(64));
  };
  // Most tokens wrap the point in an octet string, so it is taken from the end.
  if (toHex(curve!) === P256_PARAMS) {
    return {
      sender: senderOfKey(P256_SCHEME, compressedKey(point!.subarray(-65))),
      sign: (hash) => lowSignature(sign(CKM_ECDSA, hash), 'compact'),
    };
  }
  if (!ED25519_PARAMS.includes(toHex(curve!))) {
    throw new InputError(`the key '${label}' is neither a P-256 nor an Ed25519 key`);
  }
  return {
    sender: senderOfKey(schemeCodes.ed25519, point!.subarray(-32)),
    sign: (hash) => sign(CKM_EDDSA, hash),
  };
}
