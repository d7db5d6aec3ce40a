// SPDX-License-Identifier: Apache-2.0
// Gives equal transactions different ids. core/wire/salt.h defines the method.
import { randomBytes } from '@noble/hashes/utils.js';
import { parseAmount } from './amount.js';
import { Reader } from './bytes.js';
import type { ApiChainStatusResult } from './generated/api.js';
import { kinds } from './generated/records.js';
import type { DecodedTransaction, Envelope } from './transaction.js';

const SALT_MIN = 1n << 52n;
const EXTRA_GAS_RANGE = 1n << 16n;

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

/** `quote` prices one unit of gas, which the status of a chain without contracts does not. */
export async function salted(
  envelope: Envelope,
  action: DecodedTransaction['action'],
  { contracts, gas }: ApiChainStatusResult,
  quote: () => Promise<{ gas: string; units: string }>,
  isFeeFixed = false,
): Promise<Envelope> {
  const salt = randomSalt();
  if (envelope.validUntil === 0n) return { ...envelope, validUntil: salt };
  if (!isMetered({ action })) return { ...envelope, gasLimit: salt };
  const { gasLimit } = envelope;
  let extra = salt % EXTRA_GAS_RANGE;
  if (contracts && gasLimit + extra > BigInt(contracts.block_gas)) {
    extra = -(extra % (gasLimit / 1024n + 1n));
  }
  const unit = await quote();
  const price = parseAmount(unit.gas, Number(gas.decimals));
  if (isFeeFixed && extra > 0n) {
    const spare = envelope.fee - BigInt(unit.units) - (gasLimit - 1n) * price;
    while (extra > 0n && extra * price > spare) extra /= 2n;
    return { ...envelope, gasLimit: gasLimit + extra };
  }
  const fee = envelope.fee + extra * price;
  return { ...envelope, gasLimit: gasLimit + extra, fee: fee > 0n ? fee : 0n };
}
