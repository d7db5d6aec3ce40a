// SPDX-License-Identifier: Apache-2.0
// The part of age v1 (c2sp.org/age) that private files use: a header with one X25519 recipient.
// A grant is a new header for a known file key, which age's own libraries do not offer.
import { chacha20poly1305 } from '@noble/ciphers/chacha.js';
import { equalBytes } from '@noble/ciphers/utils.js';
import { x25519 } from '@noble/curves/ed25519.js';
import { hkdf } from '@noble/hashes/hkdf.js';
import { hmac } from '@noble/hashes/hmac.js';
import { sha256 } from '@noble/hashes/sha2.js';
import { randomBytes } from '@noble/hashes/utils.js';
import { base64nopad } from '@scure/base';
import { concat, uint, utf8 } from './bytes.js';
import { split } from './chunks.js';

export const HEADER_BYTES = 168;
export const FILE_KEY_BYTES = 16;
const NONCE_BYTES = 16;
const SEGMENT_BYTES = 65_536;
const TAG_BYTES = 16;
const HEADER = /^age-encryption\.org\/v1\n-> X25519 (\S{43})\n(\S{43})\n--- \S{43}\n$/;

function derive(key: Uint8Array, salt: Uint8Array | undefined, info: string): Uint8Array {
  return hkdf(sha256, key, salt, utf8(info), 32);
}

function stanzaCipher(secret: Uint8Array, share: Uint8Array, recipient: Uint8Array) {
  const key = derive(secret, concat(share, recipient), 'age-encryption.org/v1/X25519');
  return chacha20poly1305(key, new Uint8Array(12));
}

function segmentCipher(key: Uint8Array, index: number, count: number) {
  const isLast = Uint8Array.of(Number(index === count - 1));
  return chacha20poly1305(key, concat(uint(index, 11).reverse(), isLast));
}

function formatHeader(share: Uint8Array, body: Uint8Array, fileKey: Uint8Array): Uint8Array {
  const [first, second] = [share, body].map((bytes) => base64nopad.encode(bytes));
  const text = `age-encryption.org/v1\n-> X25519 ${first}\n${second}\n---`;
  const mac = hmac(sha256, derive(fileKey, undefined, 'header'), utf8(text));
  return utf8(`${text} ${base64nopad.encode(mac)}\n`);
}

function parseHeader(header: Uint8Array): [share: Uint8Array, body: Uint8Array] {
  const match = HEADER.exec(new TextDecoder().decode(header));
  if (!match) throw new Error('it has no age header with one X25519 recipient');
  return [base64nopad.decode(match[1]!), base64nopad.decode(match[2]!)];
}

/** The MAC ties a file to one key, so that all its readers see the same content. */
function checkHeader(header: Uint8Array, fileKey: Uint8Array): void {
  if (!equalBytes(header, formatHeader(...parseHeader(header), fileKey))) {
    throw new Error('its header does not match the key');
  }
}

export function recipientOf(identity: Uint8Array): Uint8Array {
  return x25519.getPublicKey(identity);
}

/** Makes the header that gives a file key to a recipient. It throws for one of low order. */
export function wrap(fileKey: Uint8Array, recipient: Uint8Array): Uint8Array {
  const ephemeral = randomBytes(32);
  const share = recipientOf(ephemeral);
  const cipher = stanzaCipher(x25519.getSharedSecret(ephemeral, recipient), share, recipient);
  return formatHeader(share, cipher.encrypt(fileKey), fileKey);
}

/** Returns the file key. It throws if the header is damaged or for another recipient. */
export function unwrap(header: Uint8Array, identity: Uint8Array): Uint8Array {
  const [share, body] = parseHeader(header);
  const secret = x25519.getSharedSecret(identity, share);
  const fileKey = stanzaCipher(secret, share, recipientOf(identity)).decrypt(body);
  checkHeader(header, fileKey);
  return fileKey;
}

/** Returns what follows the header. */
export function encryptPayload(plain: Uint8Array, fileKey: Uint8Array): Uint8Array {
  const nonce = randomBytes(NONCE_BYTES);
  const key = derive(fileKey, nonce, 'payload');
  const segments = plain.length > 0 ? split(plain, SEGMENT_BYTES) : [plain];
  return concat(nonce, ...segments.map((segment, index) =>
    segmentCipher(key, index, segments.length).encrypt(segment)));
}

/** Decrypts a whole file. It throws if any part was changed, moved or cut off. */
export function decrypt(stored: Uint8Array, fileKey: Uint8Array): Uint8Array {
  const start = HEADER_BYTES + NONCE_BYTES;
  checkHeader(stored.subarray(0, HEADER_BYTES), fileKey);
  const key = derive(fileKey, stored.subarray(HEADER_BYTES, start), 'payload');
  const segments = split(stored.subarray(start), SEGMENT_BYTES + TAG_BYTES);
  // Only an empty file has an empty segment.
  if (segments.length === 0 || (segments.length > 1 && segments.at(-1)!.length <= TAG_BYTES)) {
    throw new Error('it ends before its last segment');
  }
  return concat(...segments.map((segment, index) =>
    segmentCipher(key, index, segments.length).decrypt(segment)));
}
