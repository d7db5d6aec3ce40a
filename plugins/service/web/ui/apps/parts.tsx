// SPDX-License-Identifier: Apache-2.0
import { GAS, type ApiAppStatusResult } from '@vtchain/client';
import { Amount, Badge, formatDuration, Notice, useAsset } from '../common/index.js';
import { stateLabel, t, type State } from './strings.js';

export function isRunning(state: State): boolean {
  return ['active', 'rent_warning', 'rent_grace'].includes(state);
}

export function StateBadge({ state, paused }: Pick<ApiAppStatusResult, 'state' | 'paused'>) {
  if (paused && isRunning(state)) return <Badge tone="danger">{t('paused')}</Badge>;
  const tone = state === 'active' ? 'good' : state === 'retired' ? 'neutral'
    : isRunning(state) ? 'warning' : 'danger';
  return <Badge tone={tone}>{stateLabel(state)}</Badge>;
}

export function PausedNotice() {
  return <Notice tone="warning" title={t('paused')}>{t('pausedHelp')}</Notice>;
}

/** `amount` is in whole units of the gas asset. */
export function Price(props: { chain: string; amount: string; periodMs: number }) {
  const { chain, amount, periodMs } = props;
  const symbol = useAsset(chain, GAS)?.symbol;
  if (Number(amount) === 0) return <>{t('free')}</>;
  const unit = periodMs > 0 ? t('perPeriod', { period: formatDuration(periodMs) }) : t('perCall');
  return <><Amount value={amount} symbol={symbol} /> {unit}</>;
}

/** A publisher's own picture could imitate another's, so the name chooses a colour and a letter. */
export function Emblem({ name }: { name: string }) {
  const colour = [...name].reduce((sum, letter) => (sum * 31 + letter.charCodeAt(0)) % 997, 0) % 6;
  return <span class={`emblem colour-${colour}`} aria-hidden="true">{name[0]}</span>;
}
