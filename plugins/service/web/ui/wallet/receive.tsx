// SPDX-License-Identifier: Apache-2.0
import { encode } from 'uqr';
import { Address, Card, Heading } from '../common/index.js';
import { addressOn } from './chains.js';
import { ChainField, useChain, WatchOnly, type ViewProps } from './parts.js';
import { t } from './strings.js';

/** It is black on white in both themes, because some scanners read nothing else. */
export function QrCode({ text, label }: { text: string; label?: string }) {
  const { size, data } = encode(text, { ecc: 'M', border: 4 });
  const squares = data.flatMap((row, y) =>
    row.map((isDark, x) => (isDark ? `M${x} ${y}h1v1h-1z` : '')),
  );
  return (
    <svg class="qr" viewBox={`0 0 ${size} ${size}`} role="img" aria-label={label ?? t('qrCode')}>
      <path d={squares.join('')} />
    </svg>
  );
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
