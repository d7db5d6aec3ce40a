// SPDX-License-Identifier: Apache-2.0
// Ethereum's addresses and transactions, on a chain with the EVM.
import {
  formatAddress, formatEthereum, parseAddress, SECP256K1_SCHEME, type Prefix,
} from './address.js';
import { Reader, toHex } from './bytes.js';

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
  return formatEthereum(parseAddress(address).subarray(1));
}

/**
 * Returns the alias of an Ethereum address, which the chain takes in its place. Mixed case must be
 * the checksum. Text that does not start with 0x is returned as it is.
 */
export function aliasOf(text: string, prefix?: Prefix): string {
  return text.startsWith('0x') ? formatAddress(parseAddress(text), prefix) : text;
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
  return { nonce, gasLimit, to: to.length > 0 ? formatEthereum(to) : null, value, data };
}
