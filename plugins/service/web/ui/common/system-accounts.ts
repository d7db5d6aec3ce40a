// SPDX-License-Identifier: Apache-2.0
// The accounts that belong to the ledger itself. Their addresses are zeros but for the last byte.
import { formatAddress, type Prefix } from '@vtchain/client';
import type { Pair } from './language.js';

const ADDRESS_LENGTH = 21;
/** By that last byte. */
const NAMES: Pair[] = [
  ['Burn address', '销毁地址'],
  ['Ledger', '账本'],
  ['Custody of outside assets', '外部资产托管方'],
  ['Reserve of the EVM', 'EVM 储备账户'],
];

/** Their names by their addresses, in both forms. */
export const systemAccounts = new Map(NAMES.flatMap((name, number) => {
  const bytes = new Uint8Array(ADDRESS_LENGTH).with(-1, number);
  return (['vt', 'vs'] as Prefix[]).map((prefix) => [formatAddress(bytes, prefix), name] as const);
}));
