// SPDX-License-Identifier: Apache-2.0
// Says in plain words what an action does to an account's keys. Another page may have asked for it.
import { formatAddress } from '@vtchain/client';
import { formatDuration, Notice, Time, type AnyAction, type Fact } from '../common/index.js';
import { isSomebody } from './accounts.js';
import type { Chain } from './chains.js';
import type { Wording } from './file-wording.js';
import { Money, Party } from './parts.js';
import { t } from './strings.js';

export const NOBODY = formatAddress(new Uint8Array(21));

export const party = (address: string) => <div><Party address={address} full /></div>;
export const keyParty = (address: string) => <div><Party address={address} full isKey /></div>;

export function keyWording(chain: Chain, action: AnyAction): Wording | undefined {
  switch (action.kind) {
    case 'key_offer': {
      const { key } = action.payload;
      if (!isSomebody(key)) return { sentence: t('sayNoOffer'), facts: [] };
      const warning = <Notice tone="warning">{t('offerWarning')}</Notice>;
      return { sentence: t('sayOffer'), facts: [[t('newKey'), <>{keyParty(key)}{warning}</>]] };
    }
    case 'key_accept':
      return { sentence: t('sayTakeOver'), facts: [[t('newKey'), keyParty(action.payload.key)]] };
    case 'guardians_set': {
      const { guardians, threshold, delay_ms: delayMs } = action.payload;
      if (guardians.length === 0) return { sentence: t('sayNoGuardians'), facts: [] };
      const warning = <Notice tone="warning">{t('guardiansWarning')}</Notice>;
      return {
        sentence: t('sayGuardians', { threshold, delay: formatDuration(Number(delayMs)) }),
        facts: [[t('guardians'), <>{guardians.map(party)}{warning}</>]],
      };
    }
    case 'recovery_approve': {
      const { account, key } = action.payload;
      const whose: Fact = [t('account'), party(account)];
      if (!isSomebody(key)) return { sentence: t('sayNoApproval'), facts: [whose] };
      const warning = <Notice tone="warning">{t('approvalWarning')}</Notice>;
      return {
        sentence: t('sayApproval'),
        facts: [whose, [t('newKey'), <>{keyParty(key)}{warning}</>]],
      };
    }
    case 'recovery_cancel':
      return { sentence: t('sayObject'), facts: [] };
    case 'key_limit': {
      const { key, expires_ms: expiresMs, budgets } = action.payload;
      const sums = budgets.map(({ asset, amount }): Fact =>
        [t('keyBudget'), <Money chain={chain} asset={asset} units={amount} />]);
      return {
        sentence: t('sayLimitedKey'),
        facts: [[t('newKey'), keyParty(key)], ...sums, [t('keyExpiry'), <Time ms={expiresMs} />]],
      };
    }
    default:
      return undefined;
  }
}
