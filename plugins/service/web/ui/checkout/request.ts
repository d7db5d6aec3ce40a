// SPDX-License-Identifier: Apache-2.0
import { parseAmount, type ApiCheckoutGetResult, type ApiCheckoutStatus } from '@vtchain/client';
import { schemeOf } from '../common/payment-links.js';

export type Answer = ApiCheckoutGetResult;
export type Checkout = ApiCheckoutStatus;
export type Asset = Checkout['assets'][number];

/** What a wallet scans: BIP 21 for coins, EIP-681 for Ethereum, and otherwise nothing. */
export function paymentRequest(asset: Asset): string | undefined {
  const { identity, address, token, to_pay } = asset;
  const chainId = /^eip155:(\d+)$/.exec(identity)?.[1];
  if (chainId) {
    const units = parseAmount(to_pay, Number(asset.decimals));
    return token ? `ethereum:${token}@${chainId}/transfer?address=${address}&uint256=${units}`
      : `ethereum:${address}@${chainId}?value=${units}`;
  }
  const scheme = schemeOf(identity);
  return scheme && `${scheme}:${address}?amount=${to_pay}`;
}

/** On Ethereum, small payments wait at the address, and are collected together. */
export function addsUpSmallPayments({ identity }: Asset): boolean {
  return identity.startsWith('eip155:');
}
