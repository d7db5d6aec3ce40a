// SPDX-License-Identifier: Apache-2.0
import {
  formatAddress,
  InputError,
  parseAmount,
  type Action,
  type ApiStakeCandidatesResultItem as Candidate,
} from '@vtchain/client';
import {
  Address,
  Amount,
  Badge,
  Button,
  Card,
  client,
  Facts,
  Field,
  formatNumber,
  Heading,
  Loaded,
  Notice,
  Table,
  useQuery,
  UserText,
  useStore,
} from '../common/index.js';
import { clock, loadParameters, type Chain } from './chains.js';
import { readAmount } from './input.js';
import {
  ChainField,
  Party,
  TaskForm,
  useChain,
  useFields,
  WatchOnly,
  type ViewProps,
} from './parts.js';
import { ReviewDialog, useReview } from './review.js';
import { t } from './strings.js';

const NOBODY = formatAddress(new Uint8Array(21));

async function loadStaking(chain: Chain, address: string) {
  const node = client(chain.name);
  const [parameters, stake, candidates] = await Promise.all([
    loadParameters(chain.name),
    node.call('stake.get', { address }),
    node.call('stake.candidates', {}),
  ]);
  return {
    stake,
    candidates,
    symbol: parameters['economy.token'],
    decimals: Number(parameters['economy.token_decimals']),
    hasElections: Number(parameters['election.every']) > 0,
    unbond: formatNumber(parameters['election.unbond']!),
  };
}

/** Without `ask`, the account is only watched. */
type Props = Awaited<ReturnType<typeof loadStaking>> & { ask?: (action: Action) => void };

function Position({ stake, symbol, candidates, ask }: Props) {
  const chosen = candidates.find(({ address }) => address === stake.vote);
  const isFree = (height: number | string) => Number(height) <= Number(stake.height);
  const leaving = stake.leaving.map(({ amount, free_at }) => (
    <div>
      <Amount value={amount} symbol={symbol} />{' '}
      <Badge tone={isFree(free_at) ? 'good' : 'neutral'}>
        {isFree(free_at) ? t('collectable') : t('untilBlock', { height: formatNumber(free_at) })}
      </Badge>
    </div>
  ));
  const collect = () => ask!({ kind: 'unstake', payload: { amount: 0n } });
  return (
    <Card
      title={t('yourStake')}
      actions={
        ask &&
        stake.leaving.some(({ free_at }) => isFree(free_at)) && (
          <Button onClick={collect}>{t('collectStake')}</Button>
        )
      }>
      <Facts
        items={[
          [
            t('staked'),
            <b>
              <Amount value={stake.staked} symbol={symbol} />
            </b>,
          ],
          [
            t('votesFor'),
            chosen ? (
              <UserText text={chosen.name} />
            ) : stake.vote ? (
              <Party address={stake.vote} />
            ) : (
              t('nobody')
            ),
          ],
          leaving.length > 0 && [t('unbonding'), leaving],
        ]}
      />
    </Card>
  );
}

function ChangeStake({ stake, symbol, decimals, unbond, hasElections, ask }: Props) {
  const [values, bind] = useFields({ kind: hasElections ? 'stake' : 'unstake', amount: '' });
  const review = () => {
    const amount = readAmount(values.amount, decimals);
    if (values.kind === 'stake') return ask!({ kind: 'stake', payload: { amount } });
    if (amount > parseAmount(stake.staked, decimals)) throw new InputError(t('notStaked'));
    ask!({ kind: 'unstake', payload: { amount } });
  };
  return (
    <Card title={t('changeStake')}>
      <TaskForm submit={t('review')} onSubmit={review}>
        <div class="grid pair">
          <Field
            label={t('operation')}
            {...bind('kind')}
            options={[
              ['stake', t('addStake')],
              ['unstake', t('withdrawStake')],
            ]}
          />
          <Field
            label={`${t('amount')} (${symbol})`}
            inputMode="decimal"
            required
            maxLength={80}
            {...bind('amount')}
          />
        </div>
        <p class="muted small">{t('stakeHelp', { blocks: unbond })}</p>
      </TaskForm>
    </Card>
  );
}

function Candidates({ stake, symbol, candidates, ask }: Props) {
  const vote = ({ address }: Candidate) => {
    const isChosen = address === stake.vote;
    const action = { kind: 'vote', payload: { candidate: isChosen ? NOBODY : address } } as const;
    return (
      ask && <Button onClick={() => ask(action)}>{t(isChosen ? 'withdrawVote' : 'vote')}</Button>
    );
  };
  const name = ({ name, jailed_until }: Candidate) => (
    <>
      <b>
        <UserText text={name} />
      </b>{' '}
      {jailed_until !== null && <Badge tone="danger">{t('jailed')}</Badge>}
    </>
  );
  return (
    <Card flush title={t('candidates')}>
      <Table
        label={t('candidates')}
        rows={candidates}
        rowKey={({ address }) => address}
        empty={t('noCandidates')}
        columns={[
          { title: t('name'), cell: name },
          { title: t('address'), cell: ({ address }) => <Address value={address} /> },
          {
            title: t('votes'),
            cell: ({ votes }) => <Amount value={votes} symbol={symbol} />,
            isNumeric: true,
          },
          {
            title: t('ownStake'),
            cell: ({ own }) => <Amount value={own} symbol={symbol} />,
            isNumeric: true,
          },
          { title: t('actions'), cell: vote, isNumeric: true },
        ]}
      />
    </Card>
  );
}

export function StakingView({ account, chains }: ViewProps) {
  const chain = useChain(chains);
  const staking = useQuery(() => loadStaking(chain, account.address), [chain.id], useStore(clock));
  const [action, setAction] = useReview<Action>(chain.id);
  const ask = account.kind === 'watch' ? undefined : setAction;
  return (
    <>
      <Heading title={t('staking')}>
        <ChainField chains={chains} />
      </Heading>
      <Loaded query={staking}>
        {(data) =>
          !data.hasElections ? (
            <>
              <Notice title={t('noElections', { chain: chain.name })}>
                {t('noElectionsHelp')}
              </Notice>
              {(Number(data.stake.staked) > 0 || data.stake.leaving.length > 0) && (
                <div class="grid">
                  <Position {...data} ask={ask} />
                  {ask && <ChangeStake {...data} ask={ask} />}
                </div>
              )}
            </>
          ) : (
            <>
              <div class="grid">
                <Position {...data} ask={ask} />
                {ask ? <ChangeStake {...data} ask={ask} /> : <WatchOnly />}
              </div>
              <Candidates {...data} ask={ask} />
            </>
          )
        }
      </Loaded>
      {action && account.kind !== 'watch' && (
        <ReviewDialog
          chain={chain}
          chains={chains}
          account={account}
          action={action}
          onClose={() => setAction(undefined)}
        />
      )}
    </>
  );
}
