// SPDX-License-Identifier: Apache-2.0
// The account's withdrawals, each with its progress.
import { parseAmount, type Action, type ApiOwnPayout } from '@vtchain/client';
import {
  Amount,
  Badge,
  Button,
  Card,
  client,
  Facts,
  Hash,
  Icon,
  Loaded,
  Time,
  type Tone,
} from '../../common/index.js';
import { scanAll, useLive, type Outside } from './data.js';
import type { PageProps } from './parts.js';
import { t } from './strings.js';

const SHOWN = 20;
const TONES: Record<ApiOwnPayout['state'], Tone> = {
  waiting: 'info',
  started: 'info',
  paid: 'good',
  failed: 'danger',
  cancelled: 'neutral',
};

interface Props {
  payout: ApiOwnPayout;
  outside: Outside;
}

function Progress({ payout, outside: { threshold, network } }: Props) {
  const { state, rates, signatures } = payout;
  const isSigned = signatures.length >= threshold;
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
        {notes[done - 1]}
      </p>
    </>
  );
}

/** What the owner can still do. Only a ledger of coins has a fee that can be too low. */
function choicesOf({ payout, outside }: Props): [label: string, Action][] {
  const { owner, asset, state } = payout;
  const number = BigInt(payout.number);
  const fee_max = 2n * parseAmount(payout.fee_max, Number(payout.decimals));
  const choices: [string, Action][] = [];
  if (outside.network.ledger.model === 'coins' && (state === 'waiting' || state === 'started')) {
    choices.push([t('raiseFee'), { kind: 'withdraw_raise', payload: { number, asset, fee_max } }]);
  }
  if (state === 'waiting') {
    choices.push([t('cancelWithdrawal'), { kind: 'withdraw_cancel', payload: { owner, number } }]);
  }
  return choices;
}

function Payout(props: Props & Pick<PageProps, 'ask'>) {
  const { payout, ask } = props;
  const { state, symbol, to, reference, fee } = payout;
  const choices = ask ? choicesOf(props) : [];
  return (
    <li class="stack">
      <div class="row between">
        <h3>
          <Amount value={payout.amount} symbol={symbol} />
        </h3>
        <Badge tone={TONES[state]}>{t(state)}</Badge>
      </div>
      {state === 'failed' && <p>{t('failedHelp')}</p>}
      {state !== 'failed' && state !== 'cancelled' && <Progress {...props} />}
      <Facts
        items={[
          [t('number', { number: payout.number }), <Time ms={payout.requested_ms} />],
          [t('to'), to ? <Hash value={to} full /> : t('sweep')],
          Boolean(reference) && [t('outsideTransaction'), <Hash value={reference!} full />],
          Number(fee) > 0 && [t('outsideFee'), <Amount value={fee} symbol={symbol} />],
        ]}
      />
      {choices.length > 0 && (
        <div class="row end">
          {choices.map(([label, action]) => (
            <Button key={action.kind} onClick={() => ask!(action)}>
              {label}
            </Button>
          ))}
        </div>
      )}
    </li>
  );
}

export function Payouts({ chain, account, ask, assets }: PageProps & { assets: Outside[] }) {
  const owner = account.address;
  const payouts = useLive(
    () => scanAll((page) => client(chain.name).call('custody.payouts', { owner, ...page })),
    [chain.name, owner],
  );
  const item = (payout: ApiOwnPayout) => {
    const outside = assets.find(({ asset }) => asset === payout.asset);
    return outside && <Payout key={payout.number} payout={payout} outside={outside} ask={ask} />;
  };
  // One that has not ended stays in the list, however old it is.
  const isShown = ({ state }: ApiOwnPayout, age: number) => age < SHOWN || TONES[state] === 'info';
  return (
    <Card flush title={t('withdrawals')}>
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
