// SPDX-License-Identifier: Apache-2.0
import { parseAmount, type ApiCheckoutGetResult, type ApiCheckoutStatus } from '@vtchain/client';

export type Answer = ApiCheckoutGetResult;
export type Checkout = ApiCheckoutStatus;
export type Asset = Checkout['assets'][number];

/** The URI schemes of coins, by the beginning of their genesis blocks' ids. */
const SCHEMES: Record<string, RegExp> = {
  bitcoin: /^bip122:(000000000019d668|00000008819873e9|0f9188f13cb7b2c7)/,
  litecoin: /^bip122:(12a765e31ffd4059|530827f38f93b43e)/,
};

/** What a wallet scans: BIP 21 for coins, EIP-681 for Ethereum, and otherwise nothing. */
export function paymentRequest(asset: Asset): string | undefined {
  const { identity, address, token, to_pay } = asset;
  const chainId = /^eip155:(\d+)$/.exec(identity)?.[1];
  if (chainId) {
    const units = parseAmount(to_pay, Number(asset.decimals));
    return token ? `ethereum:${token}@${chainId}/transfer?address=${address}&uint256=${units}`
      : `ethereum:${address}@${chainId}?value=${units}`;
  }
  const scheme = Object.keys(SCHEMES).find((name) => SCHEMES[name]!.test(identity));
  return scheme && `${scheme}:${address}?amount=${to_pay}`;
}

/** On Ethereum, small payments wait at the address, and are collected together. */
export function addsUpSmallPayments({ identity }: Asset): boolean {
  return identity.startsWith('eip155:');
}

/** Takes the address out of a payment request, which many wallets copy in its place. */
export function addressIn(text: string): string {
  const trimmed = text.trim();
  return /^ethereum:.*[?&]address=(\w+)/i.exec(trimmed)?.[1]
    ?? /^(?:bitcoin|litecoin|ethereum):(\w+)/i.exec(trimmed)?.[1] ?? trimmed;
}
