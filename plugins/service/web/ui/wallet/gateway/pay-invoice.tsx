// SPDX-License-Identifier: Apache-2.0
// What an invoice's link opens. The link only names the invoice; its terms come from the chain.
import { InputError, parseAmount, type ApiInvoice } from '@vtchain/client';
import { utf8 } from '@vtchain/client/bytes';
import { useState } from 'preact/hooks';
import {
  Amount,
  Badge,
  Card,
  client,
  Facts,
  Field,
  Heading,
  labelOf,
  Loaded,
  Notice,
  Time,
  useRoute,
  UserText,
} from '../../common/index.js';
import { readAddress } from '../input.js';
import { AssetId, Party, TaskForm, WatchOnly, type ViewProps } from '../parts.js';
import { loadChoices, optionsOf, useLive, type Choice } from './data.js';
import { availableOf, Signing, type PageProps } from './parts.js';
import { useQuote } from './quote.js';
import { t } from './strings.js';

export const REFERENCE_MAX = 64;
const TONES = { open: 'info', paid: 'good', cancelled: 'neutral', expired: 'warning' } as const;

export function isReference(text: string): boolean {
  return /^\P{Cc}+$/u.test(text) && utf8(text).length <= REFERENCE_MAX;
}

export function InvoiceState({ state }: Pick<ApiInvoice, 'state'>) {
  return <Badge tone={TONES[state]}>{t(state)}</Badge>;
}

interface Named {
  merchant: string;
  reference: string;
}

function PayForm(props: PageProps & Named & { invoice: ApiInvoice; choices: Choice[] }) {
  const { chain, ask, merchant, reference, invoice, choices } = props;
  const wanted = choices.find(({ asset }) => asset === invoice.asset)!;
  const held = choices.filter((choice) => choice === wanted || Number(choice.balance) > 0);
  const [chosen, choose] = useState('');
  const isCovered = Number(wanted.balance) >= Number(invoice.amount);
  const usual = (!isCovered && held.find((choice) => choice !== wanted)) || wanted;
  const spent = held.find(({ asset }) => asset === chosen) ?? usual;
  const quote = useQuote(chain, props.account.address, invoice.amount, wanted, spent);
  const review = async () => {
    const amount = parseAmount(invoice.amount, wanted.decimals);
    const limit = await quote.limit(amount);
    const payload = { to: merchant, reference, asset: wanted.asset, amount, limit };
    ask!({ kind: 'invoice_pay', payload });
  };
  return (
    <TaskForm submit={t('review')} onSubmit={review}>
      <Field
        label={t('payWith')}
        value={spent.asset}
        onValue={choose}
        options={optionsOf(held)}
        help={availableOf(spent)}
      />
      {quote.view}
    </TaskForm>
  );
}

function Terms({ chain, merchant, invoice }: PageProps & Named & { invoice: ApiInvoice }) {
  const { state, payer } = invoice;
  return (
    <>
      <div class="row between">
        <p class="total">
          <Amount value={invoice.amount} symbol={labelOf(invoice)} />
          <AssetId chain={chain} asset={invoice.asset} />
        </p>
        <InvoiceState state={state} />
      </div>
      <Facts
        items={[
          [t('reference'), <UserText text={invoice.reference} />],
          [t('merchant'), <Party address={merchant} full />],
          [t('chain'), chain.name],
          state !== 'paid' && [t('expires'), <Time ms={invoice.expires_ms} />],
          state === 'paid' && [t('paidAt'), <Time ms={invoice.ended_ms} />],
          payer !== null && [t('payer'), <Party address={payer} full />],
        ]}
      />
    </>
  );
}

function Invoice(props: PageProps & Named) {
  const { chain, account, ask, merchant, reference } = props;
  const found = useLive(async () => {
    const { value } = await client(chain.name).call('invoices.get', { merchant, reference });
    return value && { invoice: value, ...(await loadChoices(chain, account.address, value.asset)) };
  }, [chain.name, merchant, reference]);
  return (
    <Loaded query={found}>
      {(data) => {
        if (!data) return <BadLink />;
        const { state } = data.invoice;
        return (
          <Card>
            <div class="stack">
              <Terms {...props} {...data} />
              {state !== 'open' ? (
                <Notice tone={TONES[state]}>{t(`${state}Invoice`)}</Notice>
              ) : ask ? (
                <PayForm {...props} {...data} />
              ) : (
                <WatchOnly />
              )}
            </div>
          </Card>
        );
      }}
    </Loaded>
  );
}

function BadLink() {
  return (
    <Notice tone="warning" title={t('noInvoice')}>
      {t('noInvoiceHelp')}
    </Notice>
  );
}

function namedBy(query: URLSearchParams): Named | undefined {
  const reference = query.get('reference') ?? '';
  try {
    const merchant = readAddress(query.get('merchant') ?? '');
    return isReference(reference) ? { merchant, reference } : undefined;
  } catch (error) {
    if (error instanceof InputError) return undefined;
    throw error;
  }
}

/** Tells a customer whose wallet is locked or new that the link has not been lost. */
export function InvoiceHint() {
  const isInvoice = useRoute().path[0] === 'pay';
  return isInvoice ? <Notice title={t('payInvoice')}>{t('unlockToPay')}</Notice> : null;
}

export function PayInvoiceView(props: ViewProps) {
  const { query } = useRoute();
  const named = namedBy(query);
  // Other views fall back to the main chain, where this would be another invoice.
  const hasChain = props.chains.some(({ name }) => name === (query.get('chain') ?? name));
  return (
    <div class="stack column">
      <Heading title={t('payInvoice')} />
      {named && hasChain ? (
        <Signing {...props}>{(page) => <Invoice {...page} {...named} />}</Signing>
      ) : (
        <BadLink />
      )}
    </div>
  );
}
