// SPDX-License-Identifier: Apache-2.0
// The multi-signature transaction that is being signed. It lasts until the wallet locks.
import { InputError } from '@vtchain/client';
import { Store } from '../common/index.js';
import { draftOf } from './draft.js';
import { Collection, policyAddress, type Policy } from './multisig.js';
import { t } from './strings.js';
import { contents } from './vault.js';

export interface Cosigning {
  bytes: Uint8Array;
  collection: Collection;
}

export const cosigning = new Store<Cosigning | null>(null);
contents.subscribe((value) => value || cosigning.set(null));

/** The same transaction again keeps the signatures that it has. */
export function startCosigning(policy: Policy, bytes: Uint8Array): void {
  const { id, sender } = draftOf(bytes).decoded;
  if (sender !== policyAddress(policy)) throw new InputError(t('otherSender'));
  if (cosigning.value?.collection.id !== id) {
    cosigning.set({ bytes, collection: new Collection(policy, id) });
  }
}
