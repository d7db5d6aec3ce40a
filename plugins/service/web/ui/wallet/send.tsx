// SPDX-License-Identifier: Apache-2.0
// Payments, on one chain or to another.
import { InputError, TOKEN, type Action } from '@vtchain/client';
import { utf8 } from '@vtchain/client/bytes';
import { layouts } from '@vtchain/client/generated/records';
import {
  assetInfo,
  BalanceControls,
  Card,
  ErrorNotice,
  Field,
  formatNumber,
  Heading,
  useQuery,
  useRoute,
  useStore,
} from '../common/index.js';
import { clock, isDeadAddress, type Chain } from './chains.js';
import type { Spender } from './draft.js';
import { optionsOf, useChoices } from './gateway/data.js';
import { availableOf } from './gateway/parts.js';
import { useQuote } from './gateway/quote.js';
import { t as gateway } from './gateway/strings.js';
import { fold, readAmount, readRecipient } from './input.js';
import { MoveList, MoveSequel } from './move-list.js';
import { finishSent, loadLinks, MOVE_DEADLINE_MS } from './moves.js';
import { useBalances } from './overview.js';
import { ChainField, TaskForm, useChain, useFields, WatchOnly, type ViewProps } from './parts.js';
import { doubtOfTyped, type Doubt } from './recipients.js';
import { ReviewDialog, useReview } from './review.js';
import { t } from './strings.js';
import { useContents } from './vault.js';

const MEMO_MAX = Number(layouts.tx_transfer.fields.find(({ name }) => name === 'memo')!.max);

type Typed = Record<'to' | 'asset' | 'amount' | 'memo', string>;

async function actionOf(chain: Chain, destination: Chain, typed: Typed): Promise<Action> {
  const { asset, memo } = typed;
  const to = readRecipient(typed.to);
  const amount = readAmount(typed.amount, (await assetInfo(chain.name, asset)).decimals);
  if (destination.id !== chain.id) {
    const until_ms = BigInt(Date.now() + MOVE_DEADLINE_MS);
    const act = 'send';
    return { kind: 'move', payload: { act, chain: destination.id, to, asset, amount, until_ms } };
  }
  if (await isDeadAddress(chain, to)) throw new InputError(t('deadRecipient'));
  if (utf8(memo).length > MEMO_MAX) throw new InputError(t('memoTooLong', { max: MEMO_MAX }));
  return { kind: 'transfer', payload: { to, asset, amount, memo } };
}

/** The form and the links between the chains can change while this is under review. */
interface Payment {
  action: Action;
  destination: Chain;
  doubt?: Doubt;
}

function sequelOf(from: Chain, sender: string, { action, destination }: Payment) {
  if (action.kind !== 'move' || !('to' in action.payload)) return null;
  const deadline = Number(action.payload.until_ms);
  const finish = () => finishSent(from, destination, sender, deadline);
  return <MoveSequel {...{ from, destination, finish }} />;
}

interface FormProps {
  account: Spender;
  chain: Chain;
  chains: Chain[];
  /** The other chains that an asset can move to. */
  neighbours: Chain[];
}

function SendForm({ account, chain, chains, neighbours }: FormProps) {
  const { query } = useRoute();
  const { accounts, contacts } = useContents();
  const { data } = useChoices(chain, account.address);
  const { choices = [], listed = [], markets = [] } = data ?? {};
  const [values, bind, reset] = useFields({
    to: query.get('to') ?? '',
    asset: query.get('asset') ?? TOKEN,
    amount: '',
    memo: '',
    target: '',
    payWith: '',
  });
  const held = listed.find(({ asset }) => asset === values.asset) ?? listed[0];
  const { restriction, restriction_reason } =
    useBalances(chain, account.address).data?.find(({ asset }) => asset === held?.asset) ?? {};
  // A destination that is unavailable stays chosen, or the payment would go to this chain.
  const target = values.target || chain.name;
  const [payment, setPayment] = useReview<Payment>(chain.id, target);
  const isMove = target !== chain.name;
  const targets = new Set([chain.name, ...neighbours.map(({ name }) => name), target]);
  const wanted = choices.find((choice) => choice === held);
  const canConvert = wanted && !isMove && markets.length > 0;
  const others = choices.filter((other) => canConvert && other !== held && Number(other.balance));
  const spent = others.find(({ asset }) => asset === values.payWith);
  const quote = useQuote(chain, account.address, values.amount, wanted, spent);
  const review = async () => {
    const destination = [chain, ...neighbours].find(({ name }) => name === target);
    if (!destination) throw new InputError(t('destinationUnavailable'));
    const typed = { ...values, asset: held?.asset ?? values.asset };
    const plain = await actionOf(chain, destination, typed);
    const show = (action: Action) =>
      setPayment({ action, destination, doubt: doubtOfTyped(destination, fold(values.to)) });
    if (!spent || plain.kind !== 'transfer') return show(plain);
    const limit = await quote.limit(plain.payload.amount);
    show({ kind: 'pay', payload: { ...plain.payload, limit } });
  };
  const close = (wasSent: boolean) => {
    setPayment(undefined);
    if (wasSent) reset();
  };
  return (
    <>
      <TaskForm submit={t('review')} onSubmit={review}>
        <div class="grid pair">
          <ChainField chains={chains} label={t(targets.size > 1 ? 'fromChain' : 'chain')} />
          {targets.size > 1 && (
            <Field
              label={t('toChain')}
              {...bind('target')}
              value={target}
              options={[...targets].map((name) => [name, name])}
            />
          )}
        </div>
        <Field
          label={t('recipient')}
          help={t('recipientHelp')}
          list="known"
          required
          maxLength={200}
          autocapitalize="off"
          {...bind('to')}
        />
        <datalist id="known">
          {[...contacts, ...accounts].map(({ name, address }) => (
            <option value={name}>{address}</option>
          ))}
        </datalist>
        <div class="grid pair">
          <Field
            label={t('amount')}
            inputMode="decimal"
            required
            maxLength={80}
            {...bind('amount')}
            help={held && t('available', { amount: formatNumber(held.balance) })}
          />
          <Field
            label={t('asset')}
            {...bind('asset')}
            value={held?.asset ?? ''}
            options={optionsOf(listed)}
          />
        </div>
        <BalanceControls {...{ restriction, restriction_reason }} />
        {others.length > 0 && (
          <Field
            label={gateway('payWith')}
            {...bind('payWith')}
            value={spent?.asset ?? ''}
            options={[['', gateway('sameAsset')], ...optionsOf(others)]}
            help={spent && availableOf(spent)}
          />
        )}
        {quote.view}
        {!isMove && <Field label={t('memo')} help={t('memoHelp')} {...bind('memo')} />}
      </TaskForm>
      {payment && (
        <ReviewDialog
          chain={chain}
          chains={chains}
          account={account}
          action={payment.action}
          onClose={close}
          doubt={payment.doubt}
          note={isMove ? t('moveNote') : undefined}
          sequel={sequelOf(chain, account.address, payment)}
        />
      )}
    </>
  );
}

export function SendView({ account, chains }: ViewProps) {
  const chain = useChain(chains);
  const { data: links = [], error, reload } =
    useQuery(() => loadLinks(chains), chains.map(({ id }) => id), useStore(clock) >> 2);
  const neighbours = links.filter(([from]) => from.id === chain.id).map(([, to]) => to);
  return (
    <div class="stack column">
      <Heading title={t('send')} />
      <ErrorNotice error={error} onRetry={reload} />
      {account.kind === 'watch' ? (
        <WatchOnly />
      ) : (
        <Card>
          <SendForm account={account} chain={chain} chains={chains} neighbours={neighbours} />
        </Card>
      )}
      <MoveList links={links} address={account.address} />
    </div>
  );
}
