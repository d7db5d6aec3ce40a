// SPDX-License-Identifier: Apache-2.0
// The payment page, at #/CHAIN/MERCHANT/REFERENCE. A refund link adds ?claim=SECRET.
import { useEffect, useMemo, useState } from 'preact/hooks';
import {
  Card, client, formatNumber, Frame, Hash, Loaded, Notice, setTitle, start, useQuery, useRoute,
  UserText,
} from '../common/index.js';
import { Claim, claimKey, isClaimedBy } from './claim.js';
import { Pay } from './pay.js';
import { Payments, Refunds } from './progress.js';
import type { Answer, Checkout } from './request.js';
import { t } from './strings.js';
import './checkout.css';

const POLL_MS = 2000;
const TONES = {
  underpaid: 'warning', confirming: 'info', paid: 'good', overpaid: 'good', paid_late: 'warning',
  paid_short: 'warning', expired: 'neutral', refunding: 'info', refunded: 'neutral',
} as const;

/** Changes every few seconds while the page is in view. */
function usePulse(): number {
  const [pulse, setPulse] = useState(0);
  useEffect(() => {
    const timer = setInterval(() => document.hidden || setPulse((old) => old + 1), POLL_MS);
    return () => clearInterval(timer);
  }, []);
  return pulse;
}

function Order({ checkout }: { checkout: Checkout }) {
  const { shop, description, reference, price, currency } = checkout;
  const title = `${formatNumber(price.replace(/\.\d$/, '$&0'))} ${currency}`;
  useEffect(() => setTitle(`${title} · ${t('name')}`));
  return (
    <Card>
      <div class="order">
        {shop && <b><UserText text={shop} /></b>}
        <h1>{title}</h1>
        {description && <p><UserText text={description} /></p>}
        <p class="muted small">{t('order')} <UserText text={reference} /></p>
      </div>
    </Card>
  );
}

/** It names the host, because the merchant has chosen the link. */
function Back({ checkout: { return_url = '', state } }: { checkout: Checkout }) {
  let url: URL;
  try {
    url = new URL(return_url);
  } catch {
    return null;
  }
  if (!/^https?:$/.test(url.protocol)) return null;
  const variant = state === 'paid' || state === 'overpaid' ? 'primary' : 'plain';
  return (
    <a class={`button ${variant} back`} href={url.href} rel="noreferrer">
      {t('back', { host: url.host })}
    </a>
  );
}

function Missing() {
  return <Notice tone="warning" title={t('missing')}>{t('missingHelp')}</Notice>;
}

function Status(
  props: { chain: string; answer: Answer; secret: string | null; reload: () => void },
) {
  const { chain, answer: { value: checkout, payments, refunds, time_ms }, secret, reload } = props;
  const key = useMemo(() => (secret === null ? undefined : claimKey(secret)), [secret]);
  if (!checkout) return <Missing />;
  const { state } = checkout;
  const own = refunds.find((refund) => isClaimedBy(refund, key));
  const claimable = own?.state === 'offered' ? own : undefined;
  return (
    <>
      <Order checkout={checkout} />
      {secret !== null && !own
        && <Notice tone="warning" title={t('claimInvalid')}>{t('claimInvalidHelp')}</Notice>}
      {claimable && key ? (
        <Claim chain={chain} checkout={checkout} refund={claimable} signer={key} onSent={reload} />
      ) : state !== 'open' && (
        <Notice tone={TONES[state]} title={t(state)}>{t(`${state}Help`)}</Notice>
      )}
      <Pay checkout={checkout} nodeMs={Number(time_ms)} />
      <Payments payments={payments} assets={checkout.assets} />
      <Refunds refunds={refunds.filter((refund) => refund !== claimable)} />
      <Back checkout={checkout} />
      <p class="muted small merchant">{t('merchant')} <Hash value={checkout.merchant} /></p>
    </>
  );
}

function View({ chain, merchant, reference }: Record<'chain' | 'merchant' | 'reference', string>) {
  const secret = useRoute().query.get('claim');
  const query = useQuery(
    (signal) => client(chain).call('checkout.get', { merchant, reference }, { signal }),
    [chain, merchant, reference], usePulse());
  return (
    <Loaded query={query}>
      {(answer) => <Status chain={chain} answer={answer} secret={secret} reload={query.reload} />}
    </Loaded>
  );
}

start(() => {
  const [chain, merchant, reference] = useRoute().path;
  return (
    <Frame name={t('name')} width="narrow">
      {chain && merchant && reference
        ? <View chain={chain} merchant={merchant} reference={reference} /> : <Missing />}
    </Frame>
  );
});
