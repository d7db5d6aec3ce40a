// SPDX-License-Identifier: Apache-2.0
// Gives equal transactions different ids. core/wire/salt.h defines the method.
import { randomBytes } from '@noble/hashes/utils.js';
import { Reader } from './bytes.js';
import { gasEstimate } from './compound.js';
import type { ApiTxSimulateResult } from './generated/api.js';
import { kinds } from './generated/records.js';
import type { DecodedTransaction, Envelope } from './transaction.js';

const SALT_MIN = 1n << 52n;
const GAS_RANGE = 1n << 14n;

/** Returns a random height that no chain reaches, for `Envelope.validUntil`. */
export function randomSalt(): bigint {
  // Node.js 18 lacks this global. A salt must be unique, but need not be secret.
  if (!globalThis.crypto) return SALT_MIN + BigInt(Math.floor(Math.random() * Number(SALT_MIN)));
  return SALT_MIN + (new Reader(randomBytes(8)).bigint(8) % SALT_MIN);
}

/** Whether `validUntil` is a real limit, rather than zero or a salt. */
export function expires(validUntil: bigint): boolean {
  return validUntil > 0n && validUntil < SALT_MIN;
}

/** Whether the transaction uses gas. The `gasLimit` of any other has no effect. */
export function isMetered({ action }: Pick<DecodedTransaction, 'action'>): boolean {
  return typeof action.kind !== 'number' && kinds[action.kind].flags.includes('metered');
}

export function salted(envelope: Envelope, action: DecodedTransaction['action']): Envelope {
  const salt = randomSalt();
  if (envelope.validUntil === 0n) return { ...envelope, validUntil: salt };
  return isMetered({ action }) ? envelope : { ...envelope, gasLimit: salt };
}

export function saltedEstimate(trial: ApiTxSimulateResult, validFor = 0): number {
  const gas = gasEstimate(trial);
  const spare = Math.floor((gas - Number(trial.gas_used)) / 4);
  return validFor && spare > 0 ? gas - (Number(randomSalt() % GAS_RANGE) % (spare + 1)) : gas;
}
