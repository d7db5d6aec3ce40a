// SPDX-License-Identifier: Apache-2.0
// The form for a withdrawal. The review's simulation checks the address as the chain does.
import { InputError, parseAmount } from '@vtchain/client';
import { Amount, Card, Facts, Field, Notice, receiptLabel } from '../../common/index.js';
import { fold, readAmount } from '../input.js';
import { useBalances } from '../overview.js';
import { TaskForm, useFields, WatchOnly } from '../parts.js';
import type { Outside } from './data.js';
import {
  AmountField,
  availableOf,
  useOutsideChoice,
  WithOutside,
  type PageProps,
} from './parts.js';
import { Payouts } from './payouts.js';
import { t } from './strings.js';

/** Takes the address out of a payment link, such as `litecoin:ltc1...?amount=1`. */
function readDestination(text: string): string {
  const address = fold(text).replace(/^(bitcoin|litecoin):([^?]*).*$/i, '$2');
  if (!/^[!-~]{1,127}$/.test(address)) throw new InputError(receiptLabel('bad_destination'));
  return address;
}

function WithdrawForm({ chain, account, ask, assets }: PageProps & { assets: Outside[] }) {
  const [{ asset, symbol, network, terms, paused }, field] = useOutsideChoice(assets);
  const [values, bind, reset] = useFields({ destination: '', amount: '' });
  const balances = useBalances(chain, account.address).data;
  const balance = balances?.find((held) => held.asset === asset)?.amount ?? '0';
  const decimals = Number(terms.decimals);
  const review = () => {
    const destination = readDestination(values.destination);
    const amount = readAmount(values.amount, decimals);
    if (amount < parseAmount(terms.amount_min, decimals)) {
      throw new InputError(t('belowMinimum', { amount: terms.amount_min, symbol }));
    }
    const fee_max = parseAmount(terms.withdrawal_fee, decimals);
    ask!({ kind: 'withdraw', payload: { asset, amount, fee_max, destination } }, reset);
  };
  const hasCoins = network.ledger.model === 'coins';
  const money = (value: string) => <Amount value={value} symbol={symbol} />;
  return (
    <TaskForm submit={t('review')} onSubmit={review}>
      {field}
      {paused !== 'no' && (
        <Notice tone="warning" title={t('paused')}>
          {t('pausedWithdrawal')}
        </Notice>
      )}
      <Field
        label={t('destination', { network: network.ledger.name ?? '' })}
        required
        maxLength={400}
        autocapitalize="off"
        {...bind('destination')}
      />
      <AmountField
        label={t('amount')}
        help={availableOf({ balance, symbol })}
        {...bind('amount')}
      />
      <div class="quote">
        <Facts
          items={[
            [t('minimum'), money(terms.amount_min)],
            [t(hasCoins ? 'outsideFeeAtMost' : 'outsideFee'), money(terms.withdrawal_fee)],
          ]}
        />
      </div>
      <p class="muted small">{t('withdrawHelp')}</p>
    </TaskForm>
  );
}

export function WithdrawPage(props: PageProps) {
  return (
    <WithOutside chain={props.chain}>
      {(assets) => (
        <div class="grid top">
          <Card title={t('withdrawTitle')}>
            {props.ask ? <WithdrawForm {...props} assets={assets} /> : <WatchOnly />}
          </Card>
          <Payouts {...props} assets={assets} />
        </div>
      )}
    </WithOutside>
  );
}
