// SPDX-License-Identifier: Apache-2.0
// What deposits and withdrawals that are not finished have in common.
import type { ApiCustodyWaitingResultItemsItem } from '@vtchain/client';
import {
  Amount,
  Badge,
  catalogue,
  client,
  formatNumber,
  Hash,
  UserText,
  type Fact,
} from '../../common/index.js';
import { scanIfOffered, useLive, type Outside } from './data.js';
import type { PageProps } from './parts.js';
import { REASONS } from './reasons.js';
import { t } from './strings.js';

export type Wait = ApiCustodyWaitingResultItemsItem;

const reasonText = catalogue(REASONS);

/** What waits for the account. The list is empty if the node does not offer it. */
export function useWaits({ chain, account: { address } }: PageProps) {
  const load = () =>
    scanIfOffered((page) => client(chain.name).call('custody.waiting', { address, ...page }));
  return useLive(load, [chain.name, address]);
}

/** A reason that this release lacks is given in the node's words. */
export function reasonOf({ reason, text }: Wait, outside?: Outside): string {
  if (!Object.hasOwn(REASONS, reason)) return text;
  return reasonText(reason, {
    symbol: outside?.symbol ?? '',
    minimum: formatNumber(outside?.terms.amount_min ?? ''),
    daily: formatNumber(outside?.terms.daily_max ?? ''),
  });
}

export function LateBadge({ wait }: { wait?: Wait }) {
  return wait?.late ? <Badge tone="warning">{t('late')}</Badge> : null;
}

/** The decimal places of an unlisted token are not known. */
export function TokenUnits({ units }: { units: string | bigint }) {
  return <Amount value={String(units)} symbol={t('tokenUnits')} />;
}

export function waitFacts(wait: Wait): (Fact | false)[] {
  const { reference, confirmations: count, confirmations_needed: needed, problem } = wait;
  return [
    !!reference && [t('outsideTransaction'), <Hash value={reference} full />],
    !!reference && count !== undefined && [t('confirmed'), t('countOf', { count, needed })],
    !!problem && [t('operatorSays'), <UserText text={problem} />],
  ];
}
