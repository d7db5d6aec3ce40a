// SPDX-License-Identifier: Apache-2.0
import { Address, Card, Heading } from '../common/index.js';
import { Qr } from '../common/qr.js';
import { addressOn } from './chains.js';
import { ChainField, useChain, WatchOnly, type ViewProps } from './parts.js';
import { t } from './strings.js';

export function QrCode({ text, label }: { text: string; label?: string }) {
  return <Qr text={text} label={label ?? t('qrCode')} />;
}

export function ReceiveView({ account, chains }: ViewProps) {
  const address = addressOn(useChain(chains), account.address);
  return (
    <div class="stack column">
      <Heading title={t('receive')} />
      {account.kind === 'watch' && <WatchOnly />}
      <Card>
        <div class="stack">
          <ChainField chains={chains} />
          <div class="stack centre">
            <QrCode text={address} />
            <Address value={address} full />
            <p class="muted small">{t('receiveHelp')}</p>
          </div>
        </div>
      </Card>
    </div>
  );
}
