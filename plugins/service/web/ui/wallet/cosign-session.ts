// SPDX-License-Identifier: Apache-2.0
// The multi-signature transaction that is being signed. It lasts until the wallet locks.
import type { MultisigAccount } from '@vtchain/client';
import { Store } from '../common/index.js';
import { Collection } from './multisig.js';
import { contents } from './vault.js';

export const cosigning = new Store<{ collection: Collection } | null>(null);
contents.subscribe((value) => value || cosigning.set(null));

/** The same transaction again keeps the signatures that it has. */
export function startCosigning(account: MultisigAccount, bytes: Uint8Array): void {
  const collection = new Collection(account, bytes);
  if (cosigning.value?.collection.id !== collection.id) cosigning.set({ collection });
}
