// SPDX-License-Identifier: Apache-2.0
// The form for a withdrawal. The review's simulation checks the address as the chain does.
import { formatAmount, InputError, parseAmount } from '@vtchain/client';
import { Amount, Button, Card, Facts, Notice } from '../../common/index.js';
import { readAmount } from '../input.js';
import { useBalances } from '../overview.js';
import { TaskForm, useFields, WatchOnly } from '../parts.js';
import { AssetChecks } from './checks.js';
import { useLive, type Outside } from './data.js';
import { quoteFee, type FeeQuote } from './fees.js';
import {
  AmountField,
  availableOf,
  DestinationField,
  readDestination,
  useOutsideChoice,
  WithOutside,
  type PageProps,
} from './parts.js';
import { Payouts } from './payouts.js';
import { typedUnits } from './quote.js';
import { t } from './strings.js';

function Fees({ outside, quote }: { outside: Outside; quote?: FeeQuote }) {
  const { symbol, network, terms } = outside;
  const money = (units: bigint) => (
    <Amount value={formatAmount(units, Number(terms.decimals))} symbol={symbol} />
  );
  const isLimit = network.ledger.model === 'coins';
  return (
    <>
      <div class="quote">
        <Facts
          items={[
            [t('minimum'), <Amount value={terms.amount_min} symbol={symbol} />],
            [t(isLimit ? 'outsideFeeAtMost' : 'outsideFee'), quote ? money(quote.limit) : '…'],
            quote?.fee !== undefined && [t('outsideFeeNow'), money(quote.fee)],
          ]}
        />
      </div>
      {!!quote?.merges && <Notice>{t('mergesFirst', { count: quote.merges })}</Notice>}
      <p class="muted small">{t('withdrawHelp')}</p>
    </>
  );
}

function WithdrawForm({ chain, account, ask, outside }: PageProps & { outside: Outside }) {
  const { asset, symbol, network, terms, paused } = outside;
  const [values, bind, reset] = useFields({ destination: '', amount: '' });
  const balances = useBalances(chain, account.address).data;
  const balance = balances?.find((held) => held.asset === asset)?.amount ?? '0';
  const decimals = Number(terms.decimals);
  const price = (amount?: bigint) =>
    quoteFee(chain, outside, amount, balances && parseAmount(balance, decimals));
  const typed = typedUnits(values.amount, decimals);
  const quote = useLive(() => price(typed), [asset, typed?.toString(), balances && balance]).data;
  const review = async () => {
    const destination = readDestination(values.destination, outside);
    const amount = readAmount(values.amount, decimals);
    if (amount < parseAmount(terms.amount_min, decimals)) {
      throw new InputError(t('belowMinimum', { amount: terms.amount_min, symbol }));
    }
    const { limit: fee_max } = await price(amount);
    ask!({ kind: 'withdraw', payload: { asset, amount, fee_max, destination } }, reset);
  };
  const takeAll = () => bind('amount').onValue(formatAmount(quote!.most, decimals));
  const all = <Button disabled={!quote?.most} onClick={takeAll}>{t('withdrawAll')}</Button>;
  return (
    <TaskForm submit={t('review')} onSubmit={review} others={all}>
      {paused !== 'no' && (
        <Notice tone="warning" title={t('paused')}>
          {t('pausedWithdrawal')}
        </Notice>
      )}
      <DestinationField network={network.ledger.name ?? ''} {...bind('destination')} />
      <AmountField
        label={t('amount')}
        help={availableOf({ balance, symbol })}
        {...bind('amount')}
      />
      <Fees outside={outside} quote={quote} />
    </TaskForm>
  );
}

function Request({ assets, ...page }: PageProps & { assets: Outside[] }) {
  const [outside, field] = useOutsideChoice(assets);
  return (
    <div class="stack">
      {field}
      <AssetChecks {...outside} />
      {!outside.proposal && <WithdrawForm {...page} outside={outside} />}
    </div>
  );
}

export function WithdrawPage(props: PageProps) {
  return (
    <WithOutside chain={props.chain}>
      {(assets) => (
        <div class="grid top">
          <Card title={t('withdrawTitle')}>
            {props.ask ? <Request {...props} assets={assets} /> : <WatchOnly />}
          </Card>
          <Payouts {...props} assets={assets} />
        </div>
      )}
    </WithOutside>
  );
}
