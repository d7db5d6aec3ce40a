// SPDX-License-Identifier: Apache-2.0
// Request ids, with which a chain runs at most one transaction for each sender and id.
import { randomBytes } from '@noble/hashes/utils.js';
import { formatAddress } from './address.js';
import { concat, fromHex, taggedHash, toHex, uint, utf8 } from './bytes.js';
import { InputError } from './errors.js';
import type { RequestId } from './transaction.js';

export const EXPIRY_MS = 300_000;
const KEY_BYTES_MAX = 256;

/** Returns the name of a member that looks like a request id, other than `except`. */
export function findRequestId(given: unknown, except?: string): string | undefined {
  return Object.entries(Object(given) as object).find(([name, value]) =>
    name !== except && value !== undefined &&
    /^(req(uest)?|idempoten(cy|ce|t))(id|key|token)$/i.test(name.replace(/[_-]/g, '')))?.[0];
}

/** Ignoring a misspelt or misplaced request id would let a repeat pay again. */
export function refuseStrayRequestId(given: unknown, place: string, except?: string): void {
  const name = findRequestId(given, except);
  if (name === undefined) return;
  throw new InputError(`'${name}' in ${place} would not prevent a second payment; give ` +
    'requestId in the options, as in client.transfer(key, payment, { requestId })');
}

/** Returns the id that the ledger keeps for a caller's key. */
export function hashOfKey(key: string): string {
  // Encoding would turn every lone surrogate into U+FFFD, and so merge different keys.
  if (typeof key !== 'string' || /\p{Surrogate}/u.test(key)) {
    throw new InputError('a request id must be a string of whole Unicode characters');
  }
  const bytes = utf8(key);
  if (bytes.length === 0 || bytes.length > KEY_BYTES_MAX) {
    throw new InputError(`the request id has ${bytes.length} bytes; give a key of 1 to ` +
      `${KEY_BYTES_MAX}, such as an order number`);
  }
  return toHex(taggedHash('VTC/requestkey/1', bytes));
}

/** Returns `Envelope.requestId` for your own key, such as an order number. */
export function keyedRequest(key: string, expiresMs: number | bigint): RequestId {
  return { id: hashOfKey(key), isKeyed: true, expiresMs: BigInt(expiresMs) };
}

/** Returns a new `Envelope.requestId`. It may expire at most ten minutes after its block. */
export function randomRequest(expiresMs: number | bigint): RequestId {
  const id = randomBytes(32);
  // Beginning with the expiry saves the nodes work.
  id.set(uint(BigInt.asUintN(32, BigInt(expiresMs)), 4).reverse());
  return { id: toHex(id), isKeyed: false, expiresMs: BigInt(expiresMs) };
}

export function randomKey(): string {
  return randomRequest(0).id;
}

/** Returns the address of the contract that a transaction with a request id deploys. */
export function deployedAddress(transactionId: string): string {
  const hash = taggedHash('VTC/contractaddress/2', fromHex(transactionId, 32));
  return formatAddress(concat(Uint8Array.of(0), hash.subarray(0, 20)));
}
