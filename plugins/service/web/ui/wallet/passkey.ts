// SPDX-License-Identifier: Apache-2.0
// Makes and uses passkeys through WebAuthn. abi/vt/signature.h defines their signatures.
import { p256 } from '@noble/curves/nist.js';
import { sha256 } from '@noble/hashes/sha2.js';
import { randomBytes } from '@noble/hashes/utils.js';
import { fromHex, InputError, toHex } from '@vtchain/client';
import { concat, uint } from '@vtchain/client/bytes';
import { messageOf } from '@vtchain/client/errors';
import { compressedKey, lowSignature } from '@vtchain/client/p256';
import { brandName } from '../common/config.js';
import { loadSchemes, type Chain } from './chains.js';
import { t } from './strings.js';

/** ECDSA on P-256 with SHA-256, as COSE numbers it. */
const ES256 = -7;
const POINT_SIZE = 65;
const SIGNATURE_MAX = 1024;

/** Both are hexadecimal, and neither is secret. */
export interface Passkey {
  credentialId: string;
  publicKey: string;
}

/** Says why this page cannot use passkeys, if it cannot. */
export function passkeyObstacle(): string | undefined {
  const host = location.hostname;
  if (/^[\d.]+$|^\[/.test(host)) return t('passkeyAddress', { host });
  if (!isSecureContext) return t('passkeyInsecure');
  return 'PublicKeyCredential' in window ? undefined : t('passkeyBrowser');
}

export async function acceptsPasskeys(chain: Chain): Promise<boolean> {
  return (await loadSchemes(chain)).includes('passkey');
}

async function ask<R>(request: () => Promise<Credential | null>) {
  const obstacle = passkeyObstacle();
  if (obstacle) throw new InputError(obstacle);
  try {
    const { rawId, response } = (await request()) as PublicKeyCredential;
    return { credentialId: toHex(new Uint8Array(rawId)), response: response as R };
  } catch (cause) {
    // For privacy, browsers give one answer to a refusal, a timeout and a missing passkey.
    const isRefusal = cause instanceof DOMException && cause.name === 'NotAllowedError';
    const text = isRefusal ? t('passkeyRefused') : t('passkeyFailed', { reason: messageOf(cause) });
    throw new InputError(text, { cause });
  }
}

export async function createPasskey(name: string): Promise<Passkey> {
  const publicKey: PublicKeyCredentialCreationOptions = {
    rp: { name: brandName() },
    // An authenticator overwrites a passkey that has the same user id.
    user: { id: Uint8Array.from(randomBytes(16)), name, displayName: name },
    challenge: Uint8Array.from(randomBytes(32)),
    pubKeyCredParams: [{ type: 'public-key', alg: ES256 }],
    authenticatorSelection: { residentKey: 'required', userVerification: 'required' },
  };
  const { credentialId, response } = await ask<AuthenticatorAttestationResponse>(() =>
    navigator.credentials.create({ publicKey }));
  const point = new Uint8Array(response.getPublicKey()!).subarray(-POINT_SIZE);
  return { credentialId, publicKey: toHex(compressedKey(point)) };
}

/** Without an id, the user chooses among the passkeys of this domain. */
async function assertion(challenge: Uint8Array, id?: string) {
  const publicKey: PublicKeyCredentialRequestOptions = {
    challenge: Uint8Array.from(challenge),
    allowCredentials: id ? [{ type: 'public-key', id: Uint8Array.from(fromHex(id)) }] : [],
    userVerification: 'required',
  };
  const { credentialId, response } = await ask<AuthenticatorAssertionResponse>(() =>
    navigator.credentials.get({ publicKey }));
  return {
    credentialId,
    pair: lowSignature(new Uint8Array(response.signature), 'der'),
    authenticator: new Uint8Array(response.authenticatorData),
    client: new Uint8Array(response.clientDataJSON),
  };
}

export async function signWithPasskey(passkey: Passkey, hash: Uint8Array): Promise<Uint8Array> {
  const { pair, authenticator, client } = await assertion(hash, passkey.credentialId);
  const signature = concat(pair, uint(authenticator.length, 2), authenticator, client);
  if (signature.length > SIGNATURE_MAX) throw new InputError(t('passkeyTooLong'));
  return signature;
}

/** Returns the two public keys under which one signature of random bytes is valid. */
async function candidates(id?: string) {
  const { credentialId, pair, authenticator, client } = await assertion(randomBytes(32), id);
  const digest = sha256(concat(authenticator, sha256(client)));
  const keys = [0, 1].map((bit) =>
    toHex(p256.Signature.fromBytes(pair).addRecoveryBit(bit).recoverPublicKey(digest).toBytes()));
  return { credentialId, keys };
}

/** WebAuthn reveals a public key only at its creation, but two signatures determine it. */
export async function findPasskey(): Promise<Passkey> {
  const { credentialId, keys } = await candidates();
  const second = await candidates(credentialId);
  const common = keys.filter((key) => second.keys.includes(key));
  if (common.length !== 1) throw new InputError(t('passkeyRefused'));
  return { credentialId, publicKey: common[0]! };
}
