// SPDX-License-Identifier: Apache-2.0
// Signs with a key in a PKCS#11 token. The caller brings the package pkcs11js.
import { toHex, utf8 } from './bytes.js';
import { InputError, messageOf } from './errors.js';
import {
  P256_SCHEME, schemeCodes, senderOfKey, verifySignature, type AccountSigner, type Signer,
} from './key.js';
import { compressedKey, lowSignature, verifyP256 } from './p256.js';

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
/** Nobody can find a transaction with this id. */
const PROBE = utf8('VTChain checks this key pair now');

/** That of an Ed25519 key has a `scheme`, and can be a member of a multisig account. */
export type TokenSigner = AccountSigner | (AccountSigner & Signer);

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
 * stays the caller's. A signature blocks the thread until the token answers. This function
 * signs once, to prove that the keys are a pair. A failure of the token is an InputError.
 */
export function pkcs11Signer(module: Pkcs11Module, session: Buffer, label: string): TokenSigner {
  const ask = <T>(work: () => T): T => {
    try {
      return work();
    } catch (cause) {
      throw new InputError(`nothing was sent, because the token failed with the key '${label}': ` +
        `${messageOf(cause)}; check the session, log in and make a new signer`, { cause });
    }
  };
  const find = (kind: number, name: string): Buffer => {
    const found = ask(() => {
      module.C_FindObjectsInit(session,
        [{ type: CKA_CLASS, value: kind }, { type: CKA_LABEL, value: label }]);
      const handles = module.C_FindObjects(session, 2);
      module.C_FindObjectsFinal(session);
      return handles;
    });
    if (found.length === 1) return found[0]!;
    throw new InputError(`the token needs exactly one ${name} key with the label '${label}'; ` +
      'check the label, and log in first');
  };
  const secret = find(CKO_PRIVATE_KEY, 'private');
  const shown = find(CKO_PUBLIC_KEY, 'public');
  const [curve, point] = ask(() => module.C_GetAttributeValue(session, shown,
    [{ type: CKA_EC_PARAMS }, { type: CKA_EC_POINT }])).map(({ value }) => value);
  const sign = (mechanism: number, hash: Uint8Array): Uint8Array => ask(() => {
    module.C_SignInit(session, { mechanism }, secret);
    return module.C_Sign(session, Buffer.from(hash), Buffer.alloc(64));
  });
  const isP256 = toHex(curve!) === P256_PARAMS;
  if (!isP256 && !ED25519_PARAMS.includes(toHex(curve!))) {
    throw new InputError(`the key '${label}' is neither a P-256 nor an Ed25519 key`);
  }
  const publicKey = unwrap(point!, isP256 ? 65 : 32, label);
  if (!(isP256 ? verifyP256(publicKey, PROBE, sign(CKM_ECDSA, PROBE))
    : verifySignature('ed25519', publicKey, PROBE, sign(CKM_EDDSA, PROBE)))) {
    throw new InputError(`the keys with the label '${label}' are not a pair, so nobody could ` +
      'sign for their address; correct the labels in the token');
  }
  if (isP256) {
    return {
      sender: senderOfKey(P256_SCHEME, compressedKey(publicKey)),
      sign: (hash) => lowSignature(sign(CKM_ECDSA, hash), 'compact'),
    };
  }
  return {
    scheme: 'ed25519',
    publicKey,
    sender: senderOfKey(schemeCodes.ed25519, publicKey),
    sign: (hash) => sign(CKM_EDDSA, hash),
  };
}

/** Most tokens wrap a point in an octet string. */
function unwrap(point: Uint8Array, size: number, label: string): Uint8Array {
  const isWrapped = point.length === size + 2 && point[0] === 4 && point[1] === size;
  if (isWrapped || point.length === size) return point.subarray(-size);
  throw new InputError(`the public key '${label}' is not a point of ${size} bytes; ` +
    'import it into the token again');
}
