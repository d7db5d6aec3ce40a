// SPDX-License-Identifier: Apache-2.0
// What a proposal changes, and which others it ends. Nothing proves the node's description, so a
// switch is also shown as it is signed.
import {
  encodePayload, fromHex, InputError, kinds, toHex,
  type Action, type ApiParameterPhrase, type ApiParameterReading, type ApiProposalDescribeResult,
  type DecodedTransaction,
} from '@vtchain/client';
import { createContext } from 'preact';
import { useContext } from 'preact/hooks';
import {
  ActionView, Amount, catalogue, client, consensusName, decodeAction, formatNumber, Loading,
  Notice, pick, receiptLabel, useQuery, UserText, useStore, type AnyAction,
} from '../common/index.js';
import { clock, prefixOf, unlessRefused, type Chain } from './chains.js';
import { Party } from './parts.js';
import './changes.css';

const t = catalogue({
  notSet: ['not set', '未设置'],
  removed: ['removed', '移除'],
  superseded: ['If this passes, it supersedes proposal {id}.', '此提案通过后将取代提案 {id}。'],
  cancelled: [
    'If this passes, it cancels proposal {id}, which is scheduled.',
    '此提案通过后将取消已排期的提案 {id}。',
  ],
  inForce: ['In force now', '当前生效'],
  decidedLast: ['Decided last, in proposal {id}', '上一次决定（提案 {id}）'],
  notDescribed: ['This node cannot explain the change.', '此节点无法解释这项变更。'],
  refused: ['The chain would refuse this: {code}', '链会拒绝此提案：{code}'],
});

/**
 * On the governance page, every action is a proposal. A card gives its `id`. `moment` changes
 * whenever a description may have changed, which spares the node a call per card and block.
 */
export const Governing = createContext<{ id?: number; moment: string } | undefined>(undefined);

export const phrase = ({ en, zh }: ApiParameterPhrase) => pick([en, zh]);

/** Throws if the node would refuse a switch or an amendment once it is signed. */
export async function checkSwitch(chain: Chain, { action, sender }: DecodedTransaction) {
  if (action.kind !== 'switch') return;
  const payload = toHex(encodePayload(action));
  const answer = await unlessRefused(
    client(chain.name).call('proposal.check', { caller: sender, payload }));
  if (!answer || answer.code === 'done') return;
  const reason = answer.problem ? ` (${answer.problem})` : '';
  throw new InputError(t('refused', { code: receiptLabel(answer.code) }) + reason);
}

function Value({ name, reading }: { name: string; reading: ApiParameterReading }) {
  const text = phrase(reading);
  if (reading.number !== undefined) return <Amount value={reading.number} symbol={text} />;
  if (/^governors\./.test(name) && /^v[ts]1\w+$/.test(text)) return <Party address={text} full />;
  return <UserText text={name === 'chain.consensus' ? consensusName(text) : text} />;
}

function Description(props: ApiProposalDescribeResult & { chain: Chain; action: Action }) {
  const { chain, action, changes, rivals, previous } = props;
  const prefix = prefixOf(chain);
  return (
    <div class="stack changes">
      {changes.map(({ name, meaning, old, new: next }) => (
        <div>
          <p>{phrase(meaning)} <span class="muted small mono"><UserText text={name} /></span></p>
          <div>
            {old ? <Value name={name} reading={old} /> : t('notSet')}
            {' → '}
            <b>{next ? <Value name={name} reading={next} /> : t('removed')}</b>
          </div>
        </div>
      ))}
      {previous && action.kind !== 'proposal_vote' && (
        <div>
          <b>{previous.proposal ? t('decidedLast', { id: previous.proposal }) : t('inForce')}</b>
          <ActionView chain={chain.name} prefix={prefix}
            action={decodeAction(kinds[action.kind].code, fromHex(previous.payload), prefix)} />
        </div>
      )}
      {rivals.length > 0 && (
        <Notice tone="warning">
          {rivals.map(({ id, becomes }) => <p>{t(becomes, { id: formatNumber(id) })}</p>)}
        </Notice>
      )}
    </div>
  );
}

function Described({ chain, action }: { chain: Chain; action: Action }) {
  const page = useContext(Governing);
  const tick = useStore(clock);
  const proposal = action.kind === 'proposal_vote' ? Number(action.payload.proposal) : page?.id;
  const subject = proposal !== undefined ? { proposal }
    : { kind: kinds[action.kind].code, payload: toHex(encodePayload(action)) };
  const { data, error } = useQuery(() => client(chain.name).call('proposal.describe', subject),
    [chain.id, JSON.stringify(subject)], page?.moment ?? tick);
  const description = data ? <Description {...data} chain={chain} action={action} />
    : error ? null : <Loading />;
  if (action.kind !== 'switch') return description;
  const options = new TextDecoder().decode(action.payload.options);
  return (
    <>
      {description ?? <Notice tone="warning">{t('notDescribed')}</Notice>}
      {options && <pre><UserText text={options} /></pre>}
      <ActionView chain={chain.name} action={action} prefix={prefixOf(chain)} />
    </>
  );
}

/** Shows nothing for an action that is no proposal. */
export function ProposalChanges({ chain, action }: { chain: Chain; action: AnyAction }) {
  const isProposal = useContext(Governing) !== undefined
    || action.kind === 'switch' || action.kind === 'proposal_vote';
  return isProposal && typeof action.kind !== 'number'
    ? <Described chain={chain} action={action as Action} /> : null;
}
