// SPDX-License-Identifier: Apache-2.0
// Gives different ids to equal transactions that have one nonce or one key. Otherwise they would
// be one transaction, and both senders would get its receipt.
import { randomBytes } from '@noble/hashes/utils.js';
import { Reader } from './bytes.js';
import { kinds } from './generated/records.js';
import type { DecodedTransaction } from './transaction.js';

const SALT_MIN = 1n << 52n;
const GAS_RANGE = 1 << 14;
/** Such a limit may be the chain's maximum, and the salt is under a thousandth of it. */
const GAS_AMPLE = 1 << 24;

/** Returns 52 random bits. */
export function randomSalt(): number {
  return Number(new Reader(randomBytes(8)).bigint(8) % SALT_MIN);
}

/** Whether `validUntil` is a real limit, rather than zero or a salt. */
export function expires(validUntil: bigint): boolean {
  return validUntil > 0n && validUntil < SALT_MIN;
}

/** Whether the transaction uses gas. The `gasLimit` of any other has no effect. */
export function isMetered({ action }: Pick<DecodedTransaction, 'action'>): boolean {
  return typeof action.kind !== 'number' && kinds[action.kind].flags.includes('metered');
}

/** Unused gas is refunded, and a kind that is not metered ignores the limit. */
export function saltedGas(
  action: DecodedTransaction['action'],
  gasLimit: number,
  usesNonce: boolean,
): number {
  if (!isMetered({ action })) return randomSalt();
  const salt = usesNonce ? randomSalt() % GAS_RANGE : 0;
  return gasLimit >= GAS_AMPLE ? gasLimit - salt : gasLimit + salt;
}

export function saltedExpiry(action: DecodedTransaction['action'], expiryMs: number): number {
  return expiryMs - (isMetered({ action }) ? randomSalt() % (Math.floor(expiryMs / 10) + 1) : 0);
}
