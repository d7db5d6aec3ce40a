// SPDX-License-Identifier: Apache-2.0
import { useEffect, useState } from 'preact/hooks';
import { Button, Card, CopyButton, Hash, Notice } from '../common/index.js';
import { Qr } from '../common/qr.js';
import { addsUpSmallPayments, paymentRequest, type Asset, type Checkout } from './request.js';
import { t } from './strings.js';

/** Counts from the node's time, because a phone's clock may be wrong. */
function useTimeLeft(endMs: number, nodeMs: number): number {
  const [passed, setPassed] = useState({ nodeMs, ms: 0 });
  useEffect(() => {
    const start = Date.now();
    const timer = setInterval(() => setPassed({ nodeMs, ms: Date.now() - start }), 500);
    return () => clearInterval(timer);
  }, [nodeMs]);
  return endMs - nodeMs - (passed.nodeMs === nodeMs ? passed.ms : 0);
}

function clock(ms: number): string {
  const seconds = Math.ceil(ms / 1000);
  const parts = [Math.floor(seconds / 3600), Math.floor(seconds / 60) % 60, seconds % 60];
  return parts.slice(parts[0] ? 0 : 1).map((part) => String(part).padStart(2, '0')).join(':');
}

function Instructions({ asset }: { asset: Asset }) {
  const { symbol, network, minimum, address, token, missing, to_pay } = asset;
  if (asset.paused || address === '') {
    return (
      <Notice tone="warning" title={t('unavailable', { symbol })}>{t('unavailableHelp')}</Notice>
    );
  }
  if (address === null) {
    return <p class="empty" role="status"><span class="spinner" /> {t('preparing')}</p>;
  }
  const request = paymentRequest(asset);
  return (
    <>
      <Qr text={request ?? address} label={t('qrCode')} />
      <dl class="instructions">
        <dt>{t('amount')}</dt>
        <dd class="due"><span>{to_pay} {symbol}</span><CopyButton text={to_pay} /></dd>
        <dt>{t('address')}</dt>
        <dd><span class="mono">{address}</span><CopyButton text={address} /></dd>
      </dl>
      {missing !== to_pay && <p class="small">{t('raised', { symbol, missing, minimum })}</p>}
      {request && <a class="button primary" href={request}>{t('openWallet')}</a>}
      <p class="muted small">
        {t('network', { symbol, network })}{' '}
        {t(addsUpSmallPayments(asset) ? 'minimumInSum' : 'minimum', { symbol, minimum })}
        {token && <span class="line">{t('token')} <Hash value={token} /></span>}
      </p>
    </>
  );
}

/** Disappears at the deadline, also while the node is away. */
export function Pay({ checkout, nodeMs }: { checkout: Checkout; nodeMs: number }) {
  const [chosen, choose] = useState('');
  const leftMs = useTimeLeft(Number(checkout.expires_ms), nodeMs);
  const assets = checkout.assets.filter(({ to_pay }) => to_pay !== '0');
  const asset = assets.find((one) => one.asset === chosen)
    ?? assets.find((one) => one.received !== '0' || one.pending !== '0') ?? assets[0];
  if (!asset || leftMs <= 0) return null;
  const time = <span class="muted">{t('timeLeft')} <b role="timer">{clock(leftMs)}</b></span>;
  return (
    <Card title={t('payWith')} actions={time}>
      <div class="stack">
        <div class="row choices" role="group" aria-label={t('payWith')}>
          {assets.map((one) => (
            <Button key={one.asset} aria-pressed={one === asset} onClick={() => choose(one.asset)}>
              {one.symbol}
            </Button>
          ))}
        </div>
        <Instructions asset={asset} />
      </div>
    </Card>
  );
}
