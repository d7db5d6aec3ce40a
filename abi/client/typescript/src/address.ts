// SPDX-License-Identifier: Apache-2.0
import { keccak_256 } from '@noble/hashes/sha3.js';
import { bech32m } from '@scure/base';
import { concat, fromHex, taggedHash, toHex } from './bytes.js';
import { InputError } from './errors.js';

/** `vt` on a main chain and `vs` on a subchain. Both forms name the same account. */
export type Prefix = 'vt' | 'vs';

/** The address of such a key is Ethereum's. Solidity contracts have this scheme too. */
export const SECP256K1_SCHEME = 8;

export function formatAddress(bytes: Uint8Array, prefix: Prefix = 'vt'): string {
  return bech32m.encode(prefix, bech32m.toWords(bytes));
}

/** Writes 20 bytes as Ethereum does, with the checksum of EIP-55. */
export function formatEthereum(bytes: Uint8Array): string {
  const digits = toHex(bytes);
  const hash = toHex(keccak_256(new TextEncoder().encode(digits)));
  const cased = [...digits].map((digit, i) => (hash[i]! > '7' ? digit.toUpperCase() : digit));
  return `0x${cased.join('')}`;
}

function parseEthereum(text: string): Uint8Array {
  const bytes = /^0x[0-9a-f]{40}$/i.test(text) && fromHex(text.slice(2).toLowerCase());
  if (!bytes || (/[a-f]/.test(text) && /[A-F]/.test(text) && text !== formatEthereum(bytes))) {
    throw new InputError(`'${text}' is not an Ethereum address; look for a typing error`);
  }
  // The zero address is the burn address.
  return concat(Uint8Array.of(bytes.some(Boolean) ? SECP256K1_SCHEME : 0), bytes);
}

/** Returns the 21 bytes of an address in any form. Mixed case after 0x must be the checksum. */
export function parseAddress(text: string): Uint8Array {
  if (typeof text === 'string' && text.startsWith('0x')) return parseEthereum(text);
  const decoded = typeof text === 'string' ? bech32m.decodeUnsafe(text) : undefined;
  const bytes = decoded && bech32m.fromWordsUnsafe(decoded.words);
  if (!decoded || !bytes || bytes.length !== 21 || !['vt', 'vs'].includes(decoded.prefix)) {
    throw new InputError(`'${text}' is not an address such as vt1...; look for a typing error`);
  }
  return bytes;
}

/** Whether both name one account. An Ethereum address does not show the scheme. */
export function sameAddress(first: string, second: string): boolean {
  const [a, b] = [parseAddress(first), parseAddress(second)];
  return toHex(a.subarray(1)) === toHex(b.subarray(1))
    && (a[0] === b[0] || a[0] === SECP256K1_SCHEME || b[0] === SECP256K1_SCHEME);
}

export function addressOf(scheme: number, publicKey: Uint8Array, prefix?: Prefix): string {
  const code = Uint8Array.of(scheme);
  const hash = scheme === SECP256K1_SCHEME && publicKey.length === 64
    ? keccak_256(publicKey).subarray(12) : taggedHash('VTC/address/1', code, publicKey);
  return formatAddress(concat(code, hash.subarray(0, 20)), prefix);
}
