// SPDX-License-Identifier: Apache-2.0
// The connection to the wallet that belongs to this web service.
import { WalletLink } from '@vtchain/client/wallet-link';
import { config } from './config.js';

export * from '@vtchain/client/wallet-link';

let link: WalletLink | undefined;

/** Returns the page's one link, so that all requests use the same window. */
export function findWallet(): WalletLink {
  return (link ??= new WalletLink(config.wallet_origin!));
}
