// SPDX-License-Identifier: Apache-2.0
// Keeps an open review true while the chain and the outbox change.
import { useRef } from 'preact/hooks';
import { catalogue, clock, Notice, session, Time, useQuery, useStore } from '../common/index.js';
import type { Chain } from './chains.js';
import { LIFETIME_MS, type Draft } from './draft.js';
import type { Effects } from './effects.js';
import { outbox, type Entry } from './outbox.js';
import { fill } from './parts.js';
import { useConflicts } from './pending.js';

const t = catalogue({
  title: ['An equal transaction has just gone through', '一笔相同的交易刚刚完成'],
  help: [
    'You signed it at {time}. If you sign this one too, it is carried out a second time.',
    '您已于 {time} 签署该交易。如果再签署这一笔，将会重复执行。',
  ],
});

export interface Review {
  drafts: Draft[];
  effects: Effects;
  /** Works the effects out again. The drafts may hold a secret that the node must not see yet. */
  recheck(): Promise<Effects>;
}

/**
 * The effects follow the clock. The bytes stay, unless they would soon expire, the node has been
 * away, or they would fail and new ones would not. `build` must not change while `key` does not.
 */
export function useLiveReview(build: () => Promise<Review>, key: string, isSigned = false) {
  const last = useRef<{ review: Review; origin: string; builtMs: number }>(undefined);
  const origin = `${key} ${useStore(session)}`;
  const load = async () => {
    const old = last.current?.origin === origin ? last.current : undefined;
    const isUsable = old && Date.now() - old.builtMs < LIFETIME_MS / 2;
    const kept = isUsable && { ...old.review, effects: await old.review.recheck() };
    if (kept && !kept.effects.willFail) return kept;
    const [builtMs, review] = [Date.now(), await build()];
    if (kept && review.effects.willFail) return kept;
    last.current = { review, origin, builtMs };
    return review;
  };
  const beat = useStore(clock);
  return useQuery(async () => (isSigned ? last.current?.review : load()), [key], beat);
}

/** An equal transaction that has been pending during this review, unless it came to nothing. */
export function useRepeated(chain: Chain, drafts: readonly Draft[] = []): Entry | undefined {
  const { equal } = useConflicts(chain, drafts);
  const seen = useRef<Entry>(undefined);
  seen.current = equal ?? seen.current;
  const stored = useStore(outbox).find(({ id }) => id === seen.current?.id);
  // What another page has sent leaves the outbox when it runs.
  const entry = stored ?? (seen.current && { ...seen.current, state: 'final' as const });
  return entry?.state === 'pending' || entry?.state === 'final' ? entry : undefined;
}

/** It takes the place of the warning of a pending transaction. */
export function RepeatWarning({ entry }: { entry?: Entry }) {
  return entry?.state !== 'final' ? null : (
    <Notice tone="warning" title={t('title')}>
      {fill(t('help'), { time: <Time ms={entry.signedMs} brief /> })}
    </Notice>
  );
}
