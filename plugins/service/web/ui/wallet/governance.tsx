// SPDX-License-Identifier: Apache-2.0
// Governors propose and approve changes of a chain.
import {
  formatAddress, InputError, parseAddress, type Action, type ApiParameter,
} from '@vtchain/client';
import {
  Address,
  Badge,
  Button,
  Card,
  client,
  CONSENSUS_NAMES,
  consensusName,
  Facts,
  Field,
  formatNumber,
  Heading,
  Loaded,
  Notice,
  Time,
  useQuery,
  UserText,
  useStore,
} from '../common/index.js';
import { canonical } from './accounts.js';
import { clock, prefixOf, type Chain } from './chains.js';
import { Governing, phrase } from './changes.js';
import { fold } from './input.js';
import { ChainField, Party, TaskForm, useChain, useFields, type ViewProps } from './parts.js';
import {
  amendmentOf,
  loadGovernance,
  switchAction,
  WITHDRAWAL,
  type Governance,
  type RecordedProposal,
} from './proposals.js';
import { ReviewDialog, useReview } from './review.js';
import { t } from './strings.js';
import { ActionSummary } from './summary.js';

interface Props extends Governance {
  chain: Chain;
  chains: Chain[];
  address: string;
  /** Undefined unless the account may govern. */
  ask?: (action: Action) => void;
}

/** Only a new epoch, or a proposal that opens or ends, changes what the others would do. */
function momentOf({ status, recorded }: Governance): string {
  return [status.epoch, ...recorded.map(({ id, state }) => `${id} ${state}`)].join();
}

function Voters({ votes }: { votes: RecordedProposal['votes'] }) {
  return (
    <>
      {votes.map(({ governor, counts }) => (
        <div>
          <Party address={governor} />
          {!counts && <span class="muted"> ({t('formerGovernor')})</span>}
        </div>
      ))}
    </>
  );
}

function VoteButtons({ address, ask, proposal }: Props & { proposal: RecordedProposal }) {
  const { id, action, votes } = proposal;
  const mine = votes.find(({ governor }) => canonical(governor) === address)?.choice ?? 'withdraw';
  const vote = (choice: 'against' | 'withdraw') =>
    ask!({ kind: 'proposal_vote', payload: { proposal: BigInt(id), choice } });
  // An approval signs the payload itself, so that the review shows what it does.
  return (
    <div class="row end">
      {mine !== 'withdraw' && <Button onClick={() => vote('withdraw')}>{t('takeBackVote')}</Button>}
      {mine !== 'against' && <Button onClick={() => vote('against')}>{t('voteAgainst')}</Button>}
      {mine !== 'approve' && action && (
        <Button variant="primary" onClick={() => ask!(action)}>
          {t('approve')}
        </Button>
      )}
    </div>
  );
}

function RecordedCard(props: Props & { proposal: RecordedProposal }) {
  const { chain, chains, ask, proposal } = props;
  const { id, state, action, summary, proposer, approvals, needed, votes } = proposal;
  const isOpen = state === 'open';
  const isPending = isOpen || state === 'scheduled';
  const tone = state === 'applied' ? 'good' : isPending ? 'warning' : 'neutral';
  const approving = votes.filter(({ choice }) => choice === 'approve');
  const against = votes.filter(({ choice }) => choice === 'against');
  return (
    <Card
      title={t('numberedProposal', { id: formatNumber(id) })}
      actions={<Badge tone={tone}>{t(`${state}Proposal`)}</Badge>}>
      <div class="stack">
        {action ? (
          <Governing.Provider value={{ id: Number(id), moment: momentOf(props) }}>
            <ActionSummary chain={chain} chains={chains} action={action} />
          </Governing.Provider>
        ) : (
          <p>
            <UserText text={summary} />
          </p>
        )}
        <Facts
          items={[
            [t('approvals'), t('someOf', { threshold: Number(approvals), count: Number(needed) })],
            [t('proposedBy'), <Party address={proposer} />],
            approving.length > 0 && [t('approvedBy'), <Voters votes={approving} />],
            against.length > 0 && [t('opposedBy'), <Voters votes={against} />],
            isOpen && [t('openUntil'), <Time ms={proposal.deadline_ms} />],
            state === 'scheduled' &&
              proposal.at !== undefined && [t('lastBlock'), formatNumber(proposal.at)],
          ]}
        />
        {ask && isOpen && <VoteButtons {...props} />}
        {ask && state === 'scheduled' && (
          <div class="row end">
            <Button onClick={() => ask(WITHDRAWAL)}>{t('withdraw')}</Button>
          </div>
        )}
      </div>
    </Card>
  );
}

function labelOf({ name, meaning }: ApiParameter): string {
  return meaning ? `${phrase(meaning)} · ${name}` : name;
}

function presentValue({ reading, value }: ApiParameter): string {
  if (!reading) return value || '—';
  return `${formatNumber(reading.number ?? '')} ${phrase(reading)}`.trim();
}

function Propose({ chain, status, changeable, ask }: Props) {
  const [values, bind] = useFields({
    what: 'engine',
    engine: '',
    options: '',
    name: '',
    value: '',
    blocks: '200',
  });
  // The present consensus comes last: choosing it only changes its settings.
  const present = consensusName(status.engine);
  const engines = [...CONSENSUS_NAMES.filter((name) => name !== present), present].map((name) =>
    CONSENSUS_NAMES.includes(name) ? name.toLowerCase() : name,
  );
  const engine = engines.find((name) => name === values.engine) ?? engines[0]!;
  const parameter = (changeable.find(({ name }) => name === values.name) ?? changeable[0])!;
  const unit = parameter.unit ? ` (${phrase(parameter.unit)})` : '';
  const review = async () => {
    if (!/^\d{1,9}$/.test(fold(values.blocks))) throw new InputError(t('badBlocks'));
    const { head_height } = await client(chain.name).call('chain.status', {});
    const at = BigInt(head_height) + BigInt(fold(values.blocks));
    const options = values.options.trim().replaceAll('\r', '');
    ask!(
      values.what === 'engine'
        ? switchAction(at, engine, options && `${options}\n`)
        : switchAction(at, 'rules', await amendmentOf(chain.name, parameter, values.value)),
    );
  };
  const kinds = [
    ['engine', t('switchConsensus')],
    ['parameter', t('changeParameter')],
  ] as const;
  return (
    <Card title={t('propose')}>
      <TaskForm submit={t('review')} onSubmit={review}>
        <Field label={t('change')} options={kinds} {...bind('what')} />
        {values.what === 'engine' ? (
          <>
            <Field
              label={t('newConsensus')}
              {...bind('engine')}
              value={engine}
              options={engines.map((name) => [name, consensusName(name)])}
            />
            <Field label={t('settings')} help={t('optionsHelp')} rows={2} {...bind('options')} />
          </>
        ) : (
          <>
            <Field
              label={t('parameter')}
              {...bind('name')}
              value={parameter.name}
              options={changeable.map((row) => [row.name, labelOf(row)])}
            />
            <Field
              label={t('newValue') + unit}
              help={t('valueNow', { value: presentValue(parameter) })}
              maxLength={200}
              {...bind('value')}
            />
          </>
        )}
        <Field
          label={t('blocksFromNow')}
          help={t('blocksHelp')}
          inputMode="numeric"
          required
          {...bind('blocks')}
        />
      </TaskForm>
    </Card>
  );
}

/** Only an election schedules a change without a proposal. */
function electionOf({ status, recorded }: Governance) {
  return status.switch?.phase !== 'proposed' &&
    !recorded.some(({ state }) => state === 'scheduled') && status.switch;
}

function Board(props: Props) {
  const { chain, status, governors, needed, recorded, ask } = props;
  const isPending = recorded.some(({ state }) => state === 'open' || state === 'scheduled');
  const election = electionOf(props);
  return (
    <div class="grid top">
      <div class="stack">
        {status.switch_obstacle && (
          <Notice tone="warning" title={t('obstacle')}>
            <UserText text={status.switch_obstacle} />
          </Notice>
        )}
        {election && <Notice>{t('elected', { height: formatNumber(election.at) })}</Notice>}
        {!isPending && (
          <Card>
            <p class="empty">{t('noProposals')}</p>
          </Card>
        )}
        {recorded.map((proposal) => (
          <RecordedCard {...props} key={proposal.id} proposal={proposal} />
        ))}
        <Card title={t('chainNow')}>
          <Facts
            items={[
              [t('consensus'), consensusName(status.engine)],
              [t('height'), formatNumber(status.final_height)],
              [
                t('governors'),
                needed === undefined
                  ? t('validatorsGovern')
                  : governors.map(({ name, address }) => (
                      <div>
                        <UserText text={name} />{' '}
                        <span class="muted">
                          <Address value={formatAddress(parseAddress(address), prefixOf(chain))} />
                        </span>
                      </div>
                    )),
              ],
              [t('approvalsNeeded'), needed],
            ]}
          />
        </Card>
      </div>
      {ask ? (
        <Propose {...props} />
      ) : (
        <Notice title={t('notGovernor')}>{t('notGovernorHelp')}</Notice>
      )}
    </div>
  );
}

export function GovernanceView({ account, chains }: ViewProps) {
  const chain = useChain(chains);
  const load = () => loadGovernance(chain.name, prefixOf(chain));
  const governance = useQuery(load, [chain.id], useStore(clock));
  const [action, setAction] = useReview<Action>(chain.id);
  const mayGovern = ({ governors }: Governance) =>
    account.kind !== 'watch' &&
    (governors.length === 0 || governors.some(({ address }) => address === account.address));
  // The review names rival proposals itself, but an election has no proposal.
  const replaces =
    action?.kind === 'switch' && action !== WITHDRAWAL &&
    governance.data && electionOf(governance.data);
  return (
    <>
      <Heading title={t('governance')}>
        <ChainField chains={chains} />
      </Heading>
      <Loaded query={governance}>
        {(data) => (
          <Board
            {...data}
            chain={chain}
            chains={chains}
            address={account.address}
            ask={mayGovern(data) ? setAction : undefined}
          />
        )}
      </Loaded>
      {action && account.kind !== 'watch' && (
        <Governing.Provider value={{ moment: governance.data ? momentOf(governance.data) : '' }}>
          <ReviewDialog
            chain={chain}
            chains={chains}
            account={account}
            action={action}
            note={replaces ? t('replaces') : undefined}
            onClose={() => setAction(undefined)}
          />
        </Governing.Provider>
      )}
    </>
  );
}
