// SPDX-License-Identifier: Apache-2.0
// Only the vault knows for which other account a key is used, so the user must keep that address.
import { InputError } from '@vtchain/client';
import { useState } from 'preact/hooks';
import { Address, Checkbox, Notice, UserText } from '../common/index.js';
import { isLinked } from './accounts.js';
import { t } from './strings.js';
import type { Account } from './vault.js';

/** Shows nothing unless one of the accounts is linked. */
export function LinkedNotice({ accounts }: { accounts: Account[] }) {
  const linked = accounts.filter(isLinked);
  return linked.length === 0 ? null : (
    <Notice tone="warning" title={t('linkedTitle')}>
      <p>{t('linkedHelp')}</p>
      {linked.map(({ name, address }) => (
        <p class="party"><b><UserText text={name} /></b> <Address value={address} full /></p>
      ))}
    </Notice>
  );
}

/** The notice with a box to tick, for a form. `check` throws until that is done. */
export function useLinkedConfirmation(accounts: Account[]) {
  const [isSure, setSure] = useState(false);
  const isNeeded = accounts.some(isLinked);
  const view = isNeeded && (
    <>
      <LinkedNotice accounts={accounts} />
      <Checkbox label={t('linkedSure')} value={isSure} onValue={setSure} />
    </>
  );
  const check = () => {
    if (isNeeded && !isSure) throw new InputError(t('tickFirst'));
  };
  return { view, check };
}
