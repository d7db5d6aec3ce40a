// SPDX-License-Identifier: Apache-2.0
// The account's withdrawals, each with its progress.
import { parseAmount, type ApiOwnPayout } from '@vtchain/client';
import {
  Amount,
  Badge,
  Button,
  Card,
  client,
  ErrorNotice,
  Facts,
  Hash,
  Icon,
  isOutsideIssuer,
  Loaded,
  Time,
  useQuery,
  useTask,
  type Tone,
} from '../../common/index.js';
import { unlessRefused } from '../chains.js';
import { scanAll, useLive, type Outside } from './data.js';
import { quoteFee } from './fees.js';
import type { PageProps } from './parts.js';
import { t } from './strings.js';
import { LateBadge, reasonOf, TokenUnits, useWaits, waitFacts, type Wait } from './waits.js';

const SHOWN = 20;
const PAYOUT_KINDS: Wait['kind'][] = ['withdrawal', 'merge', 'sweep'];
const TONES: Record<ApiOwnPayout['state'], Tone> = {
  waiting: 'info',
  started: 'info',
  paid: 'good',
  failed: 'danger',
  cancelled: 'neutral',
};

interface Props extends PageProps {
  payout: ApiOwnPayout;
  outside: Outside;
  wait?: Wait;
}

function Progress({ payout, outside, wait }: Props) {
  const { threshold, network } = outside;
  const { state, rates, signatures } = payout;
  // The signatures of a withdrawal in a batch are those of the batch.
  const isSigned = signatures.length >= threshold || wait?.reason === 'sending' || wait?.reference;
  const done = state === 'paid' ? 4 : state === 'waiting' ? 1 : isSigned ? 3 : 2;
  const notes = [
    rates.length < threshold ? t('approvals', { count: rates.length, threshold }) : t('queued'),
    t('signatures', { count: signatures.length, threshold }),
    t('confirming', { count: network.ledger.depth }),
  ];
  return (
    <>
      <ol class="steps" aria-label={t('progress')}>
        {(['stepRequested', 'stepApproved', 'stepSigned', 'stepPaid'] as const).map((step, i) => (
          <li class={i < done ? 'done' : undefined} aria-current={i === done ? 'step' : undefined}>
            {i < done && <Icon name="check" />}
            {t(step)}
          </li>
        ))}
      </ol>
      <p class="muted small" role="status">
        {wait ? reasonOf(wait, outside) : notes[done - 1]}
      </p>
    </>
  );
}

/** What the owner can still do. Only a ledger of coins has a fee that can be too low. */
function Choices({ chain, ask, payout, outside }: Props) {
  const { owner, asset, state } = payout;
  const number = BigInt(payout.number);
  const units = (text: string) => parseAmount(text, Number(payout.decimals));
  const raise = useTask(async () => {
    const double = 2n * units(payout.fee_max);
    // One that has started has its coins, so the quote for the free ones does not apply.
    const amount = state === 'waiting' ? units(payout.amount) : undefined;
    const { limit } = await quoteFee(chain, outside, amount);
    const fee_max = limit > double ? limit : double;
    ask!({ kind: 'withdraw_raise', payload: { number, asset, fee_max } });
  });
  const cancel = () => ask!({ kind: 'withdraw_cancel', payload: { owner, number } });
  const canRaise = outside.network.ledger.model === 'coins';
  if (state !== 'waiting' && !(state === 'started' && canRaise)) return null;
  return (
    <>
      <ErrorNotice error={raise.error} />
      <div class="row end">
        {canRaise && <Button isBusy={raise.isBusy} onClick={raise.run}>{t('raiseFee')}</Button>}
        {state === 'waiting' && <Button onClick={cancel}>{t('cancelWithdrawal')}</Button>}
      </div>
    </>
  );
}

/** What a payout without an outside address is. */
function purposeOf({ owner, vault, to_vault }: ApiOwnPayout): string {
  return t(isOutsideIssuer(owner) ? 'batchPayout' : vault === to_vault ? 'merge' : 'sweep');
}

/** A payout of nothing to an outside address returns an unlisted token. */
function useReturnedToken({ chain, payout: { number, amount, to, state } }: Props) {
  const load = async () =>
    to && Number(amount) === 0
      ? unlessRefused(client(chain.name).call('custody.returned_stray', { payout: number }))
      : undefined;
  return useQuery(load, [chain.name, number], state).data?.value;
}

function Payout(props: Props) {
  const { payout, ask } = props;
  const { symbol, to, reference, fee, fee_max } = payout;
  const isOpen = TONES[payout.state] === 'info';
  // The two lists are read at different times, and only a reorganisation reopens a paid payout.
  const wait = isOpen || props.wait?.reason === 'undone' ? props.wait : undefined;
  const state = wait && !isOpen ? 'started' : payout.state;
  const stray = useReturnedToken(props);
  const money = (value: string) => <Amount value={value} symbol={symbol} />;
  return (
    <li class="stack">
      <div class="row between">
        <h3>{stray ? <TokenUnits units={stray.units} /> : money(payout.amount)}</h3>
        <div class="row">
          <LateBadge wait={wait} />
          <Badge tone={TONES[state]}>{t(state)}</Badge>
        </div>
      </div>
      {state === 'failed' && <p>{t('failedHelp')}</p>}
      {state !== 'failed' && state !== 'cancelled' && (
        <Progress {...props} payout={{ ...payout, state }} wait={wait} />
      )}
      <Facts
        items={[
          [t('number', { number: payout.number }), <Time ms={payout.requested_ms} />],
          [t('to'), to ? <Hash value={to} full /> : purposeOf(payout)],
          !!stray?.token && [t('tokenContract'), <Hash value={stray.token} full />],
          !!wait?.batch && [t('batch'), t('inBatch', { number: wait.batch })],
          ...(wait ? waitFacts(wait) : []),
          !wait && !!reference && [t('outsideTransaction'), <Hash value={reference} full />],
          isOpen && [t('feeLimit'), money(fee_max)],
          Number(fee) > 0 && [t('outsideFee'), money(fee)],
        ]}
      />
      {ask && <Choices {...props} />}
    </li>
  );
}

export function Payouts({ assets, ...page }: PageProps & { assets: Outside[] }) {
  const { chain, account: { address: owner } } = page;
  const payouts = useLive(
    () => scanAll((more) => client(chain.name).call('custody.payouts', { owner, ...more })),
    [chain.name, owner],
  );
  const waits = useWaits(page);
  // Deposits have numbers of their own.
  const waitOf = ({ number }: ApiOwnPayout) =>
    waits.data?.find((one) => one.number === number && PAYOUT_KINDS.includes(one.kind));
  const item = (payout: ApiOwnPayout) => {
    const outside = assets.find(({ asset }) => asset === payout.asset);
    const own = { payout, wait: waitOf(payout) };
    return outside && <Payout key={payout.number} {...page} {...own} outside={outside} />;
  };
  // One that has not ended stays in the list, however old it is.
  const isShown = (payout: ApiOwnPayout, age: number) =>
    age < SHOWN || TONES[payout.state] === 'info' || waitOf(payout) !== undefined;
  return (
    <Card flush title={t('withdrawals')}>
      <ErrorNotice error={waits.error} />
      <Loaded query={payouts}>
        {(rows) =>
          rows.length === 0 ? (
            <p class="empty">{t('noWithdrawals')}</p>
          ) : (
            <ul class="payouts">{rows.toReversed().filter(isShown).map(item)}</ul>
          )
        }
      </Loaded>
    </Card>
  );
}
