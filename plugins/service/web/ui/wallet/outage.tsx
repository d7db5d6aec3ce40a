// SPDX-License-Identifier: Apache-2.0
// Warns that the list of chains lacks one, which would otherwise look like missing funds.
import { href, Notice, useRoute, useStore } from '../common/index.js';
import { lacksChain, type Chain } from './chains.js';
import { t } from './strings.js';

export function OutageWarning() {
  if (!useStore(lacksChain)) return null;
  return <Notice tone="warning" title={t('chainUnavailable')}>{t('chainUnavailableHelp')}</Notice>;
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
