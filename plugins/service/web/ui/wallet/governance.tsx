// SPDX-License-Identifier: Apache-2.0
// Governors propose and approve changes of a chain.
import { InputError, type Action } from '@vtchain/client';
import { useState } from 'preact/hooks';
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
  useQuery,
  UserText,
  useStore,
} from '../common/index.js';
import { clock, type Chain } from './chains.js';
import { fold } from './input.js';
import { ChainField, Party, TaskForm, useChain, useFields, type ViewProps } from './parts.js';
import {
  amendment,
  digestOf,
  loadGovernance,
  switchAction,
  WITHDRAWAL,
  type Governance,
  type Proposal,
} from './proposals.js';
import { ReviewDialog } from './review.js';
import { t } from './strings.js';
import { ActionSummary } from './summary.js';

interface Props extends Governance {
  chain: Chain;
  chains: Chain[];
  address: string;
  /** Undefined unless the account may govern. */
  ask?: (action: Action) => void;
}

function ProposalCard(props: Props & { proposal: Proposal }) {
  const {
    chain,
    chains,
    address,
    needed,
    ask,
    proposal: { action, stage, approvers, approvals },
  } = props;
  const isOpen = stage === 'proposed' || stage === 'rival';
  const count = approvals ?? approvers.length;
  return (
    <Card
      title={t('proposal')}
      actions={<Badge tone={isOpen ? 'warning' : 'good'}>{t(`${stage}Stage`)}</Badge>}>
      <div class="stack">
        {action ? (
          <ActionSummary chain={chain} chains={chains} action={action} />
        ) : (
          <Notice tone="warning">{t('proposalUnknown')}</Notice>
        )}
        <Facts
          items={[
            isOpen &&
              needed !== undefined &&
              count > 0 && [t('approvals'), t('someOf', { threshold: count, count: needed })],
            approvers.length > 0 && [
              t('approvedBy'),
              approvers.map((who) => (
                <div>
                  <Party address={who} />
                </div>
              )),
            ],
          ]}
        />
        {ask && (
          <div class="row end">
            {stage === 'scheduled' && (
              <Button onClick={() => ask(WITHDRAWAL)}>{t('withdraw')}</Button>
            )}
            {isOpen && action && !approvers.includes(address) && (
              <Button variant="primary" onClick={() => ask(action)}>
                {t('approve')}
              </Button>
            )}
          </div>
        )}
      </div>
    </Card>
  );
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
  const parameter = changeable.find(({ name }) => name === values.name) ?? changeable[0];
  const review = async () => {
    if (!/^\d{1,9}$/.test(fold(values.blocks))) throw new InputError(t('badBlocks'));
    const { head_height } = await client(chain.name).call('chain.status', {});
    const at = BigInt(head_height) + BigInt(fold(values.blocks));
    const options = values.options.trim().replaceAll('\r', '');
    ask!(
      values.what === 'engine'
        ? switchAction(at, engine, options && `${options}\n`)
        : amendment(
            at,
            Number(status.rules),
            parameter!.name,
            values.value.normalize('NFKC').trim(),
          ),
    );
  };
  const kinds = [
    ['engine', t('switchConsensus')],
    ['parameter', t('changeParameter')],
  ] as const;
  return (
    <Card title={t('propose')}>
      <TaskForm submit={t('review')} onSubmit={review}>
        <Field
          label={t('change')}
          options={kinds.slice(0, Number(status.rules) >= 2 ? 2 : 1)}
          {...bind('what')}
        />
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
          <div class="grid pair">
            <Field
              label={t('parameter')}
              {...bind('name')}
              value={parameter!.name}
              options={changeable.map(({ name }) => [name, name])}
            />
            <Field
              label={t('newValue')}
              help={t('valueNow', parameter)}
              maxLength={200}
              {...bind('value')}
            />
          </div>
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

function Board(props: Props) {
  const { status, governors, needed, proposals, ask } = props;
  return (
    <div class="grid top">
      <div class="stack">
        {status.switch_obstacle && (
          <Notice tone="warning" title={t('obstacle')}>
            <UserText text={status.switch_obstacle} />
          </Notice>
        )}
        {proposals.map((proposal) => (
          <ProposalCard {...props} proposal={proposal} />
        ))}
        {proposals.length === 0 && (
          <Card>
            <p class="empty">{t('noProposals')}</p>
          </Card>
        )}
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
                          <Address value={address} />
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
  const governance = useQuery(() => loadGovernance(chain.name), [chain.id], useStore(clock));
  const [action, setAction] = useState<Action>();
  const mayGovern = ({ governors }: Governance) =>
    account.kind !== 'watch' &&
    (governors.length === 0 || governors.some(({ address }) => address === account.address));
  const replaces =
    action?.kind === 'switch' &&
    action !== WITHDRAWAL &&
    governance.data?.status.switch &&
    !governance.data.proposals.some(
      (proposal) => proposal.action && digestOf(proposal.action) === digestOf(action),
    );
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
        <ReviewDialog
          chain={chain}
          chains={chains}
          account={account}
          action={action}
          note={replaces ? t('replaces') : undefined}
          onClose={() => setAction(undefined)}
        />
      )}
    </>
  );
}
