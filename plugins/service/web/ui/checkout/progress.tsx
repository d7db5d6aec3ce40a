// SPDX-License-Identifier: Apache-2.0
import { Amount, Badge, Card, Hash, stored } from '../common/index.js';
import { addsUpSmallPayments, type Answer, type Asset } from './request.js';
import { t } from './strings.js';

type Payment = Answer['payments'][number];

/** Why a payment does not count, if that is so. */
function flawOf({ state, symbol }: Payment, assets: Asset[]): string | undefined {
  const asset = assets.find((one) => one.symbol === symbol);
  if (state === 'undone') return undefined;
  if (!asset) return t('strayHelp');
  if (state !== 'stray') return asset.due === '0' ? t('unacceptedHelp', { symbol }) : undefined;
  return asset.due !== '0' && addsUpSmallPayments(asset)
    ? t('minimumInSum', { symbol, minimum: asset.minimum }) : t('strayHelp');
}

function PaymentState({ payment, assets }: { payment: Payment; assets: Asset[] }) {
  const { state } = payment;
  const [count, depth] = [Number(payment.confirmations), Number(payment.depth)];
  if (flawOf(payment, assets)) return <Badge tone="warning">{t('payment_stray')}</Badge>;
  if (state === 'undone') return <Badge tone="danger">{t('payment_undone')}</Badge>;
  if (state === 'seen') return <Badge tone="info">{t('payment_seen')}</Badge>;
  if (state !== 'confirming') return <Badge tone="good">{t('payment_credited')}</Badge>;
  return (
    <Badge tone="info">
      {count < depth ? t('confirmations', { count, depth }) : t('finalising')}
    </Badge>
  );
}

const HASHES_KEPT = 16;
const ownHashes = stored<string>('checkout.hashes', '{}');

/**
 * On Ethereum the operators move a payment into their vault, and the chain then keeps only their
 * transaction. So the browser remembers the customer's, which it knows by the time it was seen.
 */
function Transaction({ payment, assets }: { payment: Payment; assets: Asset[] }) {
  const { symbol, amount, seen_ms, confirmations, transaction } = payment;
  const asset = assets.find((one) => one.symbol === symbol);
  const isEthereum = asset?.identity.startsWith('eip155:');
  const key = `${asset?.address} ${seen_ms} ${amount}`;
  const known = JSON.parse(ownHashes.value) as Record<string, string>;
  const own = isEthereum && confirmations !== 0 ? known[key] : transaction;
  if (isEthereum && own && own !== known[key]) {
    const latest = Object.fromEntries(Object.entries(known).slice(1 - HASHES_KEPT));
    ownHashes.set(JSON.stringify({ ...latest, [key]: own }));
  }
  return own || transaction ? (
    <p class="muted small">
      {t(own ? 'ownTransaction' : 'collection')} <Hash value={own || transaction} full />
    </p>
  ) : null;
}

export function Payments({ payments, assets }: { payments: Payment[]; assets: Asset[] }) {
  if (payments.length === 0) return null;
  return (
    <Card title={t('payments')}>
      <ul class="entries" aria-live="polite">
        {payments.map((payment) => (
          <li>
            <div class="row between">
              {payment.symbol ? <Amount value={payment.amount} symbol={payment.symbol} />
                : t('unknownToken')}
              <span class="row">
                {payment.late && <Badge tone="warning">{t('late')}</Badge>}
                <PaymentState payment={payment} assets={assets} />
              </span>
            </div>
            <Transaction payment={payment} assets={assets} />
            {flawOf(payment, assets) && <p class="muted small">{flawOf(payment, assets)}</p>}
          </li>
        ))}
      </ul>
    </Card>
  );
}

const TONES = {
  offered: 'info', sending: 'info', paid: 'good', failed: 'danger', cancelled: 'warning',
} as const;

export function Refunds({ refunds }: Pick<Answer, 'refunds'>) {
  if (refunds.length === 0) return null;
  return (
    <Card title={t('refunds')}>
      <ul class="entries" aria-live="polite">
        {refunds.map(({ name, state, amount, symbol, destination, transaction }) => (
          <li key={name}>
            <div class="row between">
              <Amount value={amount} symbol={symbol} />
              <Badge tone={TONES[state]}>{t(`refund_${state}`)}</Badge>
            </div>
            {destination && <p class="small">→ <Hash value={destination} full /></p>}
            {transaction && <p class="muted small"><Hash value={transaction} full /></p>}
            {state === 'offered' && <p class="muted small">{t('offeredHelp')}</p>}
            {(state === 'failed' || state === 'cancelled')
              && <p class="muted small">{t('endedHelp')}</p>}
          </li>
        ))}
      </ul>
    </Card>
  );
}
