// SPDX-License-Identifier: Apache-2.0
import { fromHex, Key, parseAddress, RejectedError, toHex } from '@vtchain/client';
import { useState } from 'preact/hooks';
import {
  Button, Card, client, ErrorNotice, Field, Form, language, Notice, receiptLabel, recipientIn,
  useTask,
} from '../common/index.js';
import type { Answer, Checkout } from './request.js';
import { t } from './strings.js';

type Refund = Answer['refunds'][number];

/** The key in a refund link, unless the link is damaged. */
export function claimKey(secret: string): Key | undefined {
  try {
    return new Key(fromHex(secret));
  } catch {
    return undefined;
  }
}

/** A subchain writes the same address in another form. */
export function isClaimedBy(refund: Refund, key: Key | undefined): boolean {
  return key !== undefined && refund.claimant !== null
    && toHex(parseAddress(refund.claimant)) === toHex(parseAddress(key.address));
}

function reasonOf(code: RejectedError['code']): string {
  if (code === 'no_funds') return t('claimNoFunds');
  if (code === 'asset_paused') return t('claimPaused');
  return code === 'refund_to_checkout' ? t('claimOwnAddress') : receiptLabel(code);
}

function Refusal({ error }: { error: unknown }) {
  if (!(error instanceof RejectedError)) return <ErrorNotice error={error} />;
  return <Notice tone="danger" title={t('claimRefused')}>{reasonOf(error.code)}</Notice>;
}

interface ClaimProps {
  chain: string;
  checkout: Checkout;
  refund: Refund;
  signer: Key;
  onSent: () => void;
}

export function Claim({ chain, checkout, refund, signer, onSent }: ClaimProps) {
  const [text, setText] = useState('');
  const { merchant, reference = '' } = checkout;
  const { network, identity } = checkout.assets.find(({ asset }) => asset === refund.asset)!;
  const task = useTask(async () => {
    const destination = recipientIn(text.trim(), identity, language.value);
    const payload = { merchant, reference, refund: refund.name, destination };
    await client(chain).send(signer, { kind: 'checkout_claim', payload }, { fee: '0' });
    onSent();
  });
  return (
    <Card title={t('claim', { amount: refund.amount, symbol: refund.symbol })}>
      <Form onSubmit={task.run}>
        <Field label={t('claimAddress', { network })} help={t('claimHelp')} required
          pattern="\s*[!-~]+\s*" autocapitalize="none" value={text} onValue={setText} />
        <Refusal error={task.error} />
        <Button type="submit" variant="primary" isBusy={task.isBusy}>{t('claimSend')}</Button>
      </Form>
    </Card>
  );
}
