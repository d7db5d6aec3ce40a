// SPDX-License-Identifier: Apache-2.0
import { parseAddress } from './address.js';
import { taggedHash, toHex, utf8 } from './bytes.js';
import { InputError } from './errors.js';

/** The asset id of every chain's token. */
export const TOKEN = '00'.repeat(32);
/** The id of the asset that pays fees. */
export const GAS = '01' + '00'.repeat(31);

/** Turns ISSUER/SYMBOL into the id, because a node knows only native symbols. */
export function assetParameter(asset: string): string {
  const slash = typeof asset === 'string' ? asset.indexOf('/') : -1;
  if (slash < 0) return asset;
  const symbol = asset.slice(slash + 1);
  if (!symbol) throw new InputError(`'${asset}' lacks a symbol; give ISSUER/SYMBOL`);
  return toHex(taggedHash('VTC/asset/1', parseAddress(asset.slice(0, slash)), utf8(symbol)));
}

/** Converts whole units, such as '12.5', to smallest units. It never rounds. */
export function parseAmount(text: string, decimals: number): bigint {
  const [, whole, fraction = ''] =
    (typeof text === 'string' && /^(\d{1,39})(?:\.(\d{1,39}))?$/.exec(text)) || [];
  if (whole === undefined) {
    throw new InputError(`'${text}' is not an amount; write whole units as a string such as ` +
      `'12.5', or convert a bigint of smallest units with formatAmount(units, ${decimals})`);
  }
  if (/[1-9]/.test(fraction.slice(decimals))) {
    throw new InputError(`'${text}' has more than the asset's ${decimals} decimal places`);
  }
  return BigInt(whole + fraction.slice(0, decimals).padEnd(decimals, '0'));
}

export function formatAmount(units: bigint, decimals: number): string {
  if (units < 0n) return `-${formatAmount(-units, decimals)}`;
  const scale = 10n ** BigInt(decimals);
  const fraction = String(units % scale).padStart(decimals, '0').replace(/0+$/, '');
  return String(units / scale) + (fraction && `.${fraction}`);
}
