// SPDX-License-Identifier: Apache-2.0
import { useEffect, useState } from 'preact/hooks';
import { Badge, config, Notice } from '../common/index.js';
import type { FullStanding } from './model.js';
import { t } from './strings.js';

export const TONES = {
  none: 'neutral', waiting: 'info', approved: 'good', declined: 'warning', revoked: 'danger',
  expired: 'warning', suspended: 'danger',
} as const;

/** A number that changes so often while the tab is visible, or without `ms` never. */
export function useTick(ms?: number): number {
  const [tick, setTick] = useState(0);
  useEffect(() => {
    if (ms === undefined) return undefined;
    const timer = setInterval(() => document.hidden || setTick((old) => old + 1), ms);
    return () => clearInterval(timer);
  }, [ms]);
  return tick;
}

export const shownState = (one: FullStanding) => (one.isSuspended ? 'suspended' : one.state);

export function StandingBadge({ state }: { state: keyof typeof TONES }) {
  return <Badge tone={TONES[state]}>{t(state)}</Badge>;
}

/** The lines that the node's configuration lacks for enrolment; `audiences` are the node's. */
export function missingSettings(chain: string, audiences: readonly string[]): string[] {
  const signIn = ['[api]', `sign_in = ${location.origin}`, `sign_in_rights = ${chain}:own`];
  return [
    ...audiences.includes(location.origin) ? [] : signIn,
    ...config.enrolment ? [] : ['[service.web]', 'enrolment = data/enrolment.db'],
  ];
}

export function Unavailable({ settings }: { settings: readonly string[] }) {
  return (
    <Notice tone="warning" title={t('unavailable')}>
      <p>{t('mustSet')}</p>
      {settings.map((line) => <p key={line}><code>{line}</code></p>)}
    </Notice>
  );
}
