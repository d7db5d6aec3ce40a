// SPDX-License-Identifier: Apache-2.0
// Where to pay on an outside ledger, and what has arrived.
import type { ApiOwnDeposit } from '@vtchain/client';
import {
  Amount,
  Badge,
  Button,
  Card,
  client,
  ErrorNotice,
  Facts,
  Hash,
  Loaded,
  Notice,
  Table,
  Time,
} from '../../common/index.js';
import type { Chain } from '../chains.js';
import { WatchOnly } from '../parts.js';
import { QrCode } from '../receive.js';
import { Arrivals } from './arrivals.js';
import { AssetChecks, VaultChecks } from './checks.js';
import { scanAll, useLive, type Outside } from './data.js';
import { useOutsideChoice, WithOutside, type PageProps } from './parts.js';
import { t } from './strings.js';
import { VaultCall } from './vault-call.js';
import { reasonOf, useWaits, type Wait } from './waits.js';

const SHOWN = 50;
const TONES = { credited: 'good', delayed: 'warning', undone: 'danger' } as const;

type Props = PageProps & { waits: Wait[] };

/** `plain` takes transfers without a memo. Older vaults have none. */
async function loadAddress({ name }: Chain, params: { network: number; account: string }) {
  const entry = (await client(name).call('custody.address', params)).value;
  if (!entry) return null;
  const slot = { network: params.network, slot: entry.slot };
  const named = await client(name).call('custody.slot_address', slot);
  return { ...entry, plain: named.value?.plain };
}

function Destination({ chain, account, ask, waits, outside }: Props & { outside: Outside }) {
  const params = { network: Number(outside.network.number), account: account.address };
  const found = useLive(
    () => loadAddress(chain, params),
    [chain.name, params.network, params.account],
  );
  const wait = waits.find(
    ({ kind, network }) => kind === 'address' && Number(network) === params.network,
  );
  const request = ask ? (
    <>
      <p>{t('noAddress')}</p>
      <Button variant="primary" onClick={() => ask({ kind: 'deposit_open', payload: params })}>
        {t('getAddress')}
      </Button>
    </>
  ) : (
    <WatchOnly />
  );
  return (
    <Loaded query={found}>
      {(entry) => {
        // A retired vault still credits deposits, but should get no more.
        if (entry?.vault !== outside.network.vault) return request;
        const { plain } = entry;
        const { address, memo = '' } = plain ? { address: plain } : entry;
        if (!address) {
          return <Notice title={t('agreeing')}>{wait ? reasonOf(wait) : t('agreeingHelp')}</Notice>;
        }
        if (!plain && outside.network.ledger.addresses === 'ethereum') {
          return <VaultCall key={outside.asset} outside={outside} vault={address} memo={memo} />;
        }
        return (
          <div class="stack centre destination">
            <QrCode text={address} />
            <Hash value={address} full />
            {memo && <Facts items={[[t('requiredMemo'), <Hash value={memo} full />]]} />}
          </div>
        );
      }}
    </Loaded>
  );
}

function Instructions({ assets, ...page }: Props & { assets: Outside[] }) {
  const [outside, field] = useOutsideChoice(assets);
  const { symbol, network, terms, proposal, isUnproven } = outside;
  const name = network.ledger.name ?? '';
  // Terms that nobody has checked may be wrong, so nothing invites a payment.
  if (proposal || isUnproven) {
    return (
      <Card title={t('depositTitle')}>
        <div class="stack">
          {field}
          {isUnproven && <VaultChecks {...outside} />}
          <AssetChecks {...outside} />
        </div>
      </Card>
    );
  }
  return (
    <Card title={t('depositTitle')}>
      <div class="stack">
        {field}
        {outside.paused !== 'no' && (
          <Notice tone="warning" title={t('paused')}>
            {t('pausedDeposit')}
          </Notice>
        )}
        <Destination {...page} outside={outside} />
        <div class="quote">
          <Facts
            items={[
              [t('network'), name],
              !!terms.token && [t('tokenContract'), <Hash value={terms.token} full />],
              [t('minimum'), <Amount value={terms.amount_min} symbol={symbol} />],
              [t('creditedAfter'), t('confirmations', { count: network.ledger.depth })],
            ]}
          />
        </div>
        <p class="muted small">{t('depositHelp', { symbol, network: name })}</p>
      </div>
    </Card>
  );
}

function Deposits({ chain, account: { address: account } }: PageProps) {
  const deposits = useLive(
    () => scanAll((page) => client(chain.name).call('custody.deposits', { account, ...page })),
    [chain.name, account],
  );
  const origin = ({ time_ms, reference = '' }: ApiOwnDeposit) => (
    <>
      <Time ms={time_ms} />
      <div class="muted small">
        <Hash value={reference} />
      </div>
    </>
  );
  const status = ({ state }: ApiOwnDeposit) => (
    <>
      <Badge tone={TONES[state]}>{t(state)}</Badge>
      {state === 'undone' && <p class="muted small">{t('undoneHelp')}</p>}
    </>
  );
  const amount = (row: ApiOwnDeposit) => <Amount value={row.amount} symbol={row.symbol} />;
  return (
    <Card flush title={t('deposits')}>
      <Loaded query={deposits}>
        {(rows) => (
          <Table
            label={t('deposits')}
            rows={rows.slice(-SHOWN).reverse()}
            rowKey={({ number }) => number}
            empty={t('noDeposits')}
            columns={[
              { title: t('time'), cell: origin },
              { title: t('amount'), cell: amount, isNumeric: true },
              { title: t('status'), cell: status },
            ]}
          />
        )}
      </Loaded>
    </Card>
  );
}

export function DepositPage(props: PageProps) {
  const { data: waits = [], error } = useWaits(props);
  return (
    <WithOutside chain={props.chain}>
      {(assets) => (
        <div class="grid top">
          <Instructions {...props} assets={assets} waits={waits} />
          <div class="stack">
            <ErrorNotice error={error} />
            <Arrivals {...props} assets={assets} waits={waits} />
            <Deposits {...props} />
          </div>
        </div>
      )}
    </WithOutside>
  );
}
