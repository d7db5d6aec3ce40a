// SPDX-License-Identifier: Apache-2.0
// What is issued of each outside asset, beside what the operators found in the vaults.
import { formatAmount, parseAmount } from '@vtchain/client';
import {
  Amount,
  Badge,
  Card,
  client,
  Facts,
  formatNumber,
  termLabel,
  Time,
  UserText,
} from '../../common/index.js';
import { unlessRefused, type Chain } from '../chains.js';
import { AssetChecks, VaultChecks } from './checks.js';
import { useLive, type Outside } from './data.js';
import { WithOutside, type PageProps } from './parts.js';
import { t } from './strings.js';

/** As in the monitor. */
const OVERDUE_MS = 2 * 3_600_000;

function Verdict({ missing, audited_ms }: Outside) {
  if (Number(missing) > 0) {
    return (
      <Badge tone="danger" icon="warning">
        {t('shortfall')}
      </Badge>
    );
  }
  if (Number(audited_ms) === 0) return <Badge>{t('notCounted')}</Badge>;
  if (Date.now() - Number(audited_ms) > OVERDUE_MS) {
    return <Badge tone="warning">{t('overdue')}</Badge>;
  }
  return (
    <Badge tone="good" icon="shield">
      {t('backed')}
    </Badge>
  );
}

/** What the operators read from the outside ledger. An audit may have left only a shortfall. */
function useCount(chain: Chain, { asset, terms, held, missing, audited_ms }: Outside) {
  const load = () => unlessRefused(client(chain.name).call('custody.balance', { asset }));
  const balance = useLive(load, [chain.name, asset]).data?.value;
  if (balance && Number(balance.time_ms) > 0) {
    return { found: BigInt(balance.found), surplus: BigInt(balance.surplus), ms: balance.time_ms };
  }
  const units = (text: string) => parseAmount(text, Number(terms.decimals));
  const found = units(held) - units(missing);
  return Number(audited_ms) > 0 ? { found, surplus: 0n, ms: audited_ms } : undefined;
}

function Unchecked(outside: Outside) {
  return (
    <Card title={<UserText text={outside.symbol} />} actions={<Badge>{t('notOpen')}</Badge>}>
      <AssetChecks {...outside} />
    </Card>
  );
}

function Reserve({ chain, outside }: { chain: Chain; outside: Outside }) {
  const { asset, symbol, network, terms, threshold, paused, missing, delayed } = outside;
  const issued = useLive(() => client(chain.name).call('asset.get', { asset }), [asset]).data;
  const count = useCount(chain, outside);
  const whole = (units: bigint) => formatAmount(units, Number(terms.decimals));
  const money = (value: string) => <Amount value={value} symbol={symbol} />;
  const badges = (
    <>
      {paused !== 'no' && <Badge tone="warning">{t('paused')}</Badge>}
      <Verdict {...outside} />
    </>
  );
  return (
    <Card title={<UserText text={symbol} />} actions={badges}>
      <dl class="figures">
        <div>
          <dt class="muted small">{t('issued')}</dt>
          <dd>{issued ? money(issued.supply) : '…'}</dd>
        </div>
        <div>
          <dt class="muted small">{t('inVaults')}</dt>
          <dd>{count ? money(whole(count.found)) : '–'}</dd>
        </div>
      </dl>
      <Facts
        items={[
          Number(missing) > 0 && [t('missing'), money(missing)],
          !!count?.surplus && [t('surplus'), money(whole(count.surplus))],
          Number(delayed) > 0 && [t('notCredited'), money(delayed)],
          paused !== 'no' && [t('pauseCause'), termLabel(paused)],
          count && [t('counted'), <Time ms={count.ms} />],
          [t('custody'), t('operators', { threshold, count: network.progress.length })],
          [t('network'), network.ledger.name],
          [t('readTo'), formatNumber(network.height)],
          [t('dailyLimit'), Number(terms.daily_max) > 0 ? money(terms.daily_max) : t('noLimit')],
        ]}
      />
    </Card>
  );
}

export function ReservesPage({ chain }: PageProps) {
  return (
    <WithOutside chain={chain}>
      {(assets, ledgers) => (
        <>
          <p class="muted">{t('reservesHelp')}</p>
          {ledgers.map((ledger) => (
            <VaultChecks key={ledger.network.number} {...ledger} />
          ))}
          <div class="grid top reserves">
            {assets.map((outside) =>
              outside.proposal ? (
                <Unchecked key={outside.asset} {...outside} />
              ) : (
                <Reserve key={outside.asset} chain={chain} outside={outside} />
              ),
            )}
          </div>
        </>
      )}
    </WithOutside>
  );
}
