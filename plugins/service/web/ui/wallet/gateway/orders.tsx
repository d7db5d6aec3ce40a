// SPDX-License-Identifier: Apache-2.0
// The open orders of the account.
import type { ApiOpenOrder } from '@vtchain/client';
import {
  Amount, Button, Card, client, Loaded, sideLabel, Table, Time,
} from '../../common/index.js';
import { AssetId } from '../parts.js';
import { scanAll, useLive } from './data.js';
import type { PageProps } from './parts.js';
import { t } from './strings.js';

export function OrdersPage({ chain, account: { address: owner }, ask }: PageProps) {
  const orders = useLive(
    () => scanAll((page) => client(chain.name).call('exchange.orders', { owner, ...page })),
    [chain.name, owner],
  );
  const what = ({ side, id }: ApiOpenOrder) => (
    <>
      <b class={side}>{t(side)}</b>
      <div class="muted small">{t('number', { number: id })}</div>
    </>
  );
  const left = (order: ApiOpenOrder) => (
    <>
      <Amount value={order.quantity} symbol={sideLabel(order, 'base')} />
      <AssetId chain={chain} asset={order.base} />
    </>
  );
  const price = (order: ApiOpenOrder) => (
    <>
      <Amount value={order.price} symbol={sideLabel(order, 'quote')} />
      <AssetId chain={chain} asset={order.quote} />
      {order.type === 'pegged' && (
        <div class="muted small">{t('pegged', { spread: Number(order.spread) / 100 })}</div>
      )}
    </>
  );
  const expiry = ({ expires_ms: ms }: ApiOpenOrder) => (Number(ms) ? <Time ms={ms} /> : t('never'));
  const cancel = ({ id }: ApiOpenOrder) =>
    ask && (
      <Button onClick={() => ask({ kind: 'order_cancel', payload: { id: BigInt(id) } })}>
        {t('cancelOrder')}
      </Button>
    );
  return (
    <Card flush title={t('openOrders')}>
      <Loaded query={orders}>
        {(rows) => (
          <Table
            label={t('openOrders')}
            rows={rows.toReversed()}
            rowKey={({ id }) => id}
            empty={t('noOrders')}
            columns={[
              { title: t('order'), cell: what },
              { title: t('left'), cell: left, isNumeric: true },
              { title: t('filled'), cell: (o) => <Amount value={o.filled} />, isNumeric: true },
              { title: t('price'), cell: price, isNumeric: true },
              { title: t('expires'), cell: expiry },
              { title: t('actions'), cell: cancel, isNumeric: true },
            ]}
          />
        )}
      </Loaded>
    </Card>
  );
}
