// SPDX-License-Identifier: Apache-2.0
// Where to pay on an outside ledger, and what has arrived.
import type { ApiOwnDeposit } from '@vtchain/client';
import {
  Amount,
  Badge,
  Button,
  Card,
  client,
  Facts,
  Hash,
  Loaded,
  Notice,
  Table,
  Time,
} from '../../common/index.js';
import { WatchOnly } from '../parts.js';
import { QrCode } from '../receive.js';
import { scanAll, useLive, type Outside } from './data.js';
import { useOutsideChoice, WithOutside, type PageProps } from './parts.js';
import { t } from './strings.js';
import { VaultCall } from './vault-call.js';

const SHOWN = 50;

function Destination({ chain, account, ask, outside }: PageProps & { outside: Outside }) {
  const params = { network: Number(outside.network.number), account: account.address };
  const found = useLive(
    async () => (await client(chain.name).call('custody.address', params)).value,
    [chain.name, params.network, params.account],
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
        const { address, memo = '' } = entry;
        if (!address) return <Notice title={t('agreeing')}>{t('agreeingHelp')}</Notice>;
        if (outside.network.ledger.addresses === 'ethereum') {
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

function Instructions({ assets, ...page }: PageProps & { assets: Outside[] }) {
  const [outside, field] = useOutsideChoice(assets);
  const { symbol, network, terms } = outside;
  const name = network.ledger.name ?? '';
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
    <Badge tone={state === 'credited' ? 'good' : 'warning'}>{t(state)}</Badge>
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
  return (
    <WithOutside chain={props.chain}>
      {(assets) => (
        <div class="grid top">
          <Instructions {...props} assets={assets} />
          <Deposits {...props} />
        </div>
      )}
    </WithOutside>
  );
}
