// SPDX-License-Identifier: Apache-2.0
// What a trial or a receipt says about an order: what traded, what rests and what was cancelled.
import type { records } from '@vtchain/client';
import type { Fact } from '../../common/index.js';
import type { Chain } from '../chains.js';
import { fill, Money } from '../parts.js';
import type { OrderOutcome } from './flows.js';
import { t } from './strings.js';

export function outcomeFacts(
  chain: Chain,
  { base, quantity }: records.TxOrder,
  { traded, cancelled, reason, ownCancelled }: OrderOutcome,
): (Fact | false)[] {
  const money = (units: bigint) => <Money chain={chain} asset={base} units={units} />;
  const resting = quantity - BigInt(traded) - BigInt(cancelled);
  return [
    [t('tradesNow'), money(BigInt(traded))],
    resting > 0n && [t('restWaits'), money(resting)],
    reason !== undefined && [
      t('restCancelled'),
      fill(t(`cut_${reason}`), { quantity: money(BigInt(cancelled)) }),
    ],
    ownCancelled > 0 && [t('ownCancelled'), String(ownCancelled)],
  ];
}
