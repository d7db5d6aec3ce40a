// SPDX-License-Identifier: Apache-2.0
import { Card, Field, Loaded } from '../../common/index.js';
import { readAmount } from '../input.js';
import { TaskForm, useFields, WatchOnly } from '../parts.js';
import { optionsOf, useChoices, type Choice } from './data.js';
import { AmountField, availableOf, type PageProps } from './parts.js';
import { useQuote } from './quote.js';
import { t } from './strings.js';

function ConvertForm({ chain, account, ask, choices }: PageProps & { choices: Choice[] }) {
  const [values, bind] = useFields({ amount: '', wanted: '', spent: '' });
  const spent = choices.find(({ asset }) => asset === values.spent) ?? choices[0]!;
  const others = choices.filter((choice) => choice !== spent);
  const wanted = others.find(({ asset }) => asset === values.wanted) ?? others[0]!;
  const quote = useQuote(chain, account.address, values.amount, wanted, spent);
  const review = async () => {
    const amount = readAmount(values.amount, wanted.decimals);
    const limit = await quote.limit(amount);
    const payload = { to: account.address, asset: wanted.asset, amount, limit, memo: '' };
    ask!({ kind: 'pay', payload }, () => bind('amount').onValue(''));
  };
  return (
    <TaskForm submit={t('review')} onSubmit={review}>
      <Field
        label={t('payWith')}
        {...bind('spent')}
        value={spent.asset}
        options={optionsOf(choices)}
        help={availableOf(spent)}
      />
      <div class="grid pair">
        <AmountField label={t('youGet')} {...bind('amount')} />
        <Field
          label={t('asset')}
          {...bind('wanted')}
          value={wanted.asset}
          options={optionsOf(others)}
        />
      </div>
      {quote.view}
      <p class="muted small">{t('convertHelp')}</p>
    </TaskForm>
  );
}

export function ConvertPage(props: PageProps) {
  const choices = useChoices(props.chain, props.account.address);
  if (!props.ask) return <WatchOnly />;
  return (
    <div class="column">
      <Card title={t('convertTitle')}>
        <Loaded query={choices}>
          {(data) => <ConvertForm {...props} choices={data.choices} />}
        </Loaded>
      </Card>
    </div>
  );
}
