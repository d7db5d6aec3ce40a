// SPDX-License-Identifier: Apache-2.0
// A merchant's invoices, and the form that creates one.
import { InputError, type ApiInvoice } from '@vtchain/client';
import { useState } from 'preact/hooks';
import {
  Amount,
  assetInfo,
  Button,
  Card,
  client,
  Dialog,
  Field,
  formatDuration,
  Hash,
  Heading,
  href,
  labelOf,
  Loaded,
  Table,
  Time,
  UserText,
} from '../../common/index.js';
import type { Chain } from '../chains.js';
import { readAmount } from '../input.js';
import { AssetId, ChainField, TaskForm, useFields, type ViewProps } from '../parts.js';
import { QrCode } from '../receive.js';
import { optionsOf, useChoices, useLive, type Listed } from './data.js';
import { AmountField, Signing, type Ask, type PageProps } from './parts.js';
import { InvoiceState, isReference, REFERENCE_MAX } from './pay-invoice.js';
import { t } from './strings.js';

const PAGE = 25;
const HOUR_MS = 3_600_000;
const LIVES_MS = [0.25, 1, 24, 7 * 24, 30 * 24].map((hours) => hours * HOUR_MS);

interface FormProps {
  chain: Chain;
  ask: Ask;
  assets: Listed[];
  onCreated: (reference: string) => void;
}

function InvoiceForm({ chain, ask, assets, onCreated }: FormProps) {
  const initial = { amount: '', asset: '', reference: '', life: String(HOUR_MS) };
  const [values, bind, reset] = useFields(initial);
  const { asset } = assets.find((known) => known.asset === values.asset) ?? assets[0]!;
  const review = async () => {
    const amount = readAmount(values.amount, (await assetInfo(chain.name, asset)).decimals);
    const reference = values.reference.trim();
    if (!isReference(reference)) throw new InputError(t('badReference', { max: REFERENCE_MAX }));
    const expires_ms = BigInt(Date.now() + Number(values.life));
    ask({ kind: 'invoice_create', payload: { reference, asset, amount, expires_ms } }, () => {
      reset();
      onCreated(reference);
    });
  };
  return (
    <TaskForm submit={t('review')} onSubmit={review}>
      <div class="grid pair">
        <AmountField label={t('amount')} {...bind('amount')} />
        <Field label={t('asset')} {...bind('asset')} value={asset} options={optionsOf(assets)} />
        <Field label={t('reference')} help={t('referenceHelp')} required {...bind('reference')} />
        <Field
          label={t('payableFor')}
          {...bind('life')}
          options={LIVES_MS.map((ms) => [String(ms), formatDuration(ms)])}
        />
      </div>
    </TaskForm>
  );
}

function LinkDialog(props: PageProps & { reference: string; onClose: () => void }) {
  const { chain, account, reference, onClose } = props;
  const route = href(['pay'], { chain: chain.name, merchant: account.address, reference });
  const link = `${location.origin}${location.pathname}${route}`;
  return (
    <Dialog title={t('paymentLink')} onClose={onClose}>
      <p>{t('linkHelp')}</p>
      <div class="stack centre">
        <QrCode text={link} label={t('linkCode')} />
        <Hash value={link} full />
      </div>
    </Dialog>
  );
}

function InvoiceList(props: PageProps & { onLink: (reference: string) => void }) {
  const { chain, account, ask, onLink } = props;
  const [cursors, setCursors] = useState<string[]>([]);
  const params = { merchant: account.address, after: cursors.at(-1), count: PAGE };
  const page = useLive(() => client(chain.name).call('invoices.list', params), [params.after]);
  const next = page.data?.next;
  const amount = (invoice: ApiInvoice) => (
    <>
      <Amount value={invoice.amount} symbol={labelOf(invoice)} />
      <AssetId chain={chain} asset={invoice.asset} />
    </>
  );
  const rest = ({ state, reference = '' }: ApiInvoice) =>
    state === 'open' && (
      <div class="row end">
        <Button onClick={() => onLink(reference)}>{t('showLink')}</Button>
        {ask && (
          <Button onClick={() => ask({ kind: 'invoice_cancel', payload: { reference } })}>
            {t('cancelInvoice')}
          </Button>
        )}
      </div>
    );
  return (
    <>
      <Card flush title={t('yourInvoices')}>
        <Loaded query={page}>
          {({ items }) => (
            <Table
              label={t('yourInvoices')}
              rows={items}
              rowKey={({ reference = '' }) => reference}
              empty={t('noInvoices')}
              columns={[
                { title: t('reference'), cell: ({ reference }) => <UserText text={reference} /> },
                { title: t('amount'), cell: amount, isNumeric: true },
                { title: t('status'), cell: ({ state }) => <InvoiceState state={state} /> },
                { title: t('expires'), cell: ({ expires_ms }) => <Time ms={expires_ms} /> },
                { title: t('actions'), cell: rest, isNumeric: true },
              ]}
            />
          )}
        </Loaded>
      </Card>
      {(next || params.after) && (
        <div class="row end">
          <Button disabled={!params.after} onClick={() => setCursors(cursors.slice(0, -1))}>
            {t('newer')}
          </Button>
          <Button disabled={!next} onClick={() => setCursors([...cursors, next!])}>
            {t('older')}
          </Button>
        </div>
      )}
    </>
  );
}

function Invoices(page: PageProps) {
  const { chain, account, ask } = page;
  const choices = useChoices(chain, account.address);
  const [shown, show] = useState<string>();
  return (
    <>
      {ask && (
        <Card title={t('newInvoice')}>
          <Loaded query={choices}>
            {({ listed }) => (
              <InvoiceForm chain={chain} ask={ask} assets={listed} onCreated={show} />
            )}
          </Loaded>
        </Card>
      )}
      <InvoiceList {...page} onLink={show} />
      {shown && <LinkDialog {...page} reference={shown} onClose={() => show(undefined)} />}
    </>
  );
}

export function InvoicesView(props: ViewProps) {
  return (
    <>
      <Heading title={t('invoices')} subtitle={t('invoicesHelp')}>
        <ChainField chains={props.chains} />
      </Heading>
      <Signing {...props}>{(page) => <Invoices key={page.chain.id} {...page} />}</Signing>
    </>
  );
}
