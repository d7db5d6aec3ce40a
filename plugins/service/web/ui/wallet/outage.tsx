// SPDX-License-Identifier: Apache-2.0
// Warns of a chain that is missing or out of date, which would otherwise look like missing funds.
import { faultOf } from '@vtchain/client/health';
import { client, href, Notice, useQuery, useRoute, useStore } from '../common/index.js';
import { clock, lacksChain, type Chain } from './chains.js';
import { t } from './strings.js';

export function OutageWarning() {
  if (!useStore(lacksChain)) return null;
  return <Notice tone="warning" title={t('chainUnavailable')}>{t('chainUnavailableHelp')}</Notice>;
}

export function LagWarning({ chains }: { chains: Chain[] }) {
  const names = chains.map(({ name }) => name);
  // The frame reports a node that does not answer at all.
  const faultOn = (name: string) =>
    client(name).call('chain.status', {}, { timeoutMs: 0 }).then(faultOf, () => undefined);
  const faults = useQuery(() => Promise.all(names.map(faultOn)), names, useStore(clock) >> 1).data;
  const stale = names.filter((_, i) => faults?.[i]).join(', ');
  if (!stale) return null;
  return <Notice tone="warning" title={t('lagTitle', { chains: stale })}>{t('lagHelp')}</Notice>;
}

/** Whether the chosen chain is missing. A form must then not fall back to another one. */
export function useChoiceIsUnavailable(chains: Chain[]): boolean {
  const chosen = useRoute().query.get('chain');
  return useStore(lacksChain)
    && !chains.some(({ name, parent }) => (chosen ? name === chosen : parent === ''));
}

export function AvailableChains({ chains }: { chains: Chain[] }) {
  const { path } = useRoute();
  if (chains.length === 0) return null;
  return (
    <Notice title={t('availableChains')}>
      {chains.map(({ name }) => <p><a href={href(path, { chain: name })}>{name}</a></p>)}
    </Notice>
  );
}
