// SPDX-License-Identifier: Apache-2.0
// Checks the values in an application's messages.
import { InputError } from '@vtchain/client';
import { language } from '../common/language.js';
import { readNumber } from '../common/numbers.js';

const TEXT_MAX = 200;

export function text(value: unknown, what: string): string {
  if (typeof value === 'string' && value.length <= TEXT_MAX) return value;
  throw new InputError(`${what} must be a string of up to ${TEXT_MAX} characters`);
}

export function optional(value: unknown, what: string): string | undefined {
  return value === undefined || value === null ? undefined : text(value, what);
}

/** A page may pass on an amount in whole units just as its user typed it. */
export function typedAmount(value: unknown, decimals?: number): string {
  return readNumber(text(value, 'amount'), { language: language.value, decimals });
}

export function hash(value: unknown): string {
  if (typeof value === 'string' && /^[0-9a-f]{64}$/i.test(value)) return value.toLowerCase();
  throw new InputError('an id must be a string of 64 hexadecimal digits');
}
