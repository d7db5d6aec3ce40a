// SPDX-License-Identifier: Apache-2.0
// Ethereum's addresses and transactions, on a chain with the EVM.
import { keccak_256 } from '@noble/hashes/sha3.js';
import { formatAddress, parseAddress, SECP256K1_SCHEME, type Prefix } from './address.js';
import { concat, fromHex, Reader, toHex } from './bytes.js';
import { InputError } from './errors.js';

/** The fields of a signed Ethereum transaction that say what it does. */
export interface EthereumTransaction {
  nonce: bigint;
  gasLimit: bigint;
  /** Null if it creates a contract. */
  to: string | null;
  /** In wei. */
  value: bigint;
  data: Uint8Array;
}

function checksum(bytes: Uint8Array): string {
  const digits = toHex(bytes);
  const hash = toHex(keccak_256(new TextEncoder().encode(digits)));
  const cased = [...digits].map((digit, i) => (hash[i]! > '7' ? digit.toUpperCase() : digit));
  return `0x${cased.join('')}`;
}

/** Whether it is the address of an Ethereum key or of a Solidity contract. */
export function isAlias(address: string): boolean {
  try {
    return parseAddress(address)[0] === SECP256K1_SCHEME;
  } catch {
    return false;
  }
}

/** How Ethereum sees an account: its last 20 bytes, with the checksum of EIP-55. */
export function ethereumAddress(address: string): string {
  return checksum(parseAddress(address).subarray(1));
}

/**
 * Returns the alias of an Ethereum address, which the chain takes in its place. Mixed case must be
 * the checksum. Text that does not start with 0x is returned as it is.
 */
export function aliasOf(text: string, prefix?: Prefix): string {
  if (!text.startsWith('0x')) return text;
  const bytes = /^0x[0-9a-f]{40}$/i.test(text) && fromHex(text.slice(2).toLowerCase());
  if (!bytes || (/[a-f]/.test(text) && /[A-F]/.test(text) && text !== checksum(bytes))) {
    throw new InputError(`'${text}' is not an Ethereum address; look for a typing error`);
  }
  // The zero address is the burn address.
  const scheme = bytes.some(Boolean) ? SECP256K1_SCHEME : 0;
  return formatAddress(concat(Uint8Array.of(scheme), bytes), prefix);
}

const toNumber = (bytes: Uint8Array) => BigInt(`0x0${toHex(bytes)}`);

/** Returns the content of an item of RLP, whether it is a string or a list. */
function readItem(reader: Reader): Uint8Array {
  const head = reader.number(1);
  if (head < 0x80) return Uint8Array.of(head);
  const size = head - (head < 0xc0 ? 0x80 : 0xc0);
  return reader.bytes(size < 56 ? size : Number(toNumber(reader.bytes(size - 55))));
}

/** Reads the payload of the kind `ethereum`. It does not check the signature. */
export function decodeEthereum(raw: Uint8Array): EthereumTransaction {
  const type = raw[0]! < 0x80 ? raw[0]! : 0;
  const fields = new Reader(readItem(new Reader(raw.subarray(type > 0 ? 1 : 0))));
  const next = () => readItem(fields);
  // The chain id comes before the nonce, and one or two prices after it.
  if (type > 0) next();
  const nonce = toNumber(next());
  for (let prices = type > 1 ? 2 : 1; prices > 0; prices--) next();
  const [gasLimit, to, value, data] = [toNumber(next()), next(), toNumber(next()), next()];
  return { nonce, gasLimit, to: to.length > 0 ? checksum(to) : null, value, data };
}
