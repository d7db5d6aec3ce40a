// SPDX-License-Identifier: Apache-2.0
// Says in one sentence what an action does.
import { TOKEN } from '@vtchain/client';
import type { TxInvoke, TxSwitch } from '@vtchain/client/generated/records';
import type { ComponentChildren } from 'preact';
import {
  consensusName,
  Facts,
  formatNumber,
  Hash,
  JsonValue,
  UserText,
  type AnyAction,
} from '../common/index.js';
import { isSomebody } from './accounts.js';
import type { Chain } from './chains.js';
import { fill, Money, Party } from './parts.js';
import { t } from './strings.js';

interface Props {
  chain: Chain;
  chains: Chain[];
  action: AnyAction;
}

function switchSentence({ at, engine, members }: TxSwitch): ComponentChildren {
  if (at === 0n) return t('sayWithdraw');
  const height = formatNumber(at);
  if (engine === 'rules') return t('sayAmend', { height });
  const sentence = t(
    engine === '' ? 'sayValidators' : members.length > 0 ? 'sayBoth' : 'saySwitch',
    { height, count: members.length },
  );
  return fill(sentence, {
    engine: (
      <b>
        <UserText text={typeof engine === 'string' ? consensusName(engine) : engine} />
      </b>
    ),
  });
}

/** The method and its arguments, if the input has the form that the contract ABI gives it. */
export function callOf({ input }: TxInvoke): [string, ...unknown[]] | undefined {
  try {
    const call: unknown = JSON.parse(input as string);
    // Parsing rounds large numbers, and the text is then all that can be shown.
    const isExact = JSON.stringify(call) === input;
    if (isExact && Array.isArray(call) && typeof call[0] === 'string') return call as [string];
  } catch {
    return undefined;
  }
}

function invokeSentence(chain: Chain, invoke: TxInvoke): ComponentChildren {
  const method = callOf(invoke)?.[0];
  if (invoke.act === 'call' && method === undefined) return undefined;
  const key = ({ call: 'sayCall', deploy: 'sayDeploy', upgrade: 'sayUpgrade' } as const)[
    invoke.act
  ];
  return fill(t(key) + (invoke.amount > 0n ? t('sayFunds') : ''), {
    method: (
      <b>
        <UserText text={method} />
      </b>
    ),
    contract: invoke.act !== 'deploy' && <Party address={invoke.contract} />,
    amount: (
      <b>
        <Money chain={chain} asset={invoke.asset} units={invoke.amount} />
      </b>
    ),
  });
}

/** Undefined for the kinds that are described by their fields alone. */
export function sentenceOf({ chain, chains, action }: Props): ComponentChildren {
  const money = (units: bigint, asset = TOKEN) => (
    <b>
      <Money chain={chain} asset={asset} units={units} />
    </b>
  );
  switch (action.kind) {
    case 'transfer':
    case 'asset_issue': {
      const { to, asset, amount } = action.payload;
      return fill(t(action.kind === 'transfer' ? 'sayPay' : 'sayIssue'), {
        amount: money(amount, asset),
        to: <Party address={to} />,
      });
    }
    case 'move': {
      if (action.payload.act === 'show') return t('sayAttest');
      if (!('to' in action.payload)) return undefined;
      const { to, asset, amount, chain: id } = action.payload;
      const name = chains.find((known) => known.id === id)?.name;
      return fill(t('sayMove'), {
        amount: money(amount, asset),
        to: <Party address={to} />,
        chain: <b>{name ?? <Hash value={id} />}</b>,
      });
    }
    case 'stake':
      return fill(t('sayStake'), { amount: money(action.payload.amount) });
    case 'unstake':
      return action.payload.amount === 0n
        ? t('sayCollect')
        : fill(t('sayUnstake'), { amount: money(action.payload.amount) });
    case 'vote':
      return !isSomebody(action.payload.candidate)
        ? t('sayNoVote')
        : fill(t('sayVote'), { candidate: <Party address={action.payload.candidate} /> });
    case 'app_select': {
      const { name, version } = action.payload;
      return fill(t(version === 0 ? 'sayRetire' : 'saySelect'),
        { name: <b><UserText text={name} /></b>, version });
    }
    case 'exit': {
      const { act, chain: id } = action.payload;
      if (act !== 'request') return undefined;
      const name = chains.find((known) => known.id === id)?.name;
      return fill(t('sayExitRequest'), { chain: <b>{name ?? <Hash value={id} />}</b> });
    }
    case 'switch':
      return switchSentence(action.payload);
    case 'proposal_vote':
      return t(`${action.payload.choice}Sentence`, { id: formatNumber(action.payload.proposal) });
    case 'invoke':
      return invokeSentence(chain, action.payload);
    default:
      return undefined;
  }
}

/** The arguments of a call that no interface describes. */
export function RawArguments({ invoke }: { invoke: TxInvoke }) {
  const call = callOf(invoke);
  if (!call) return invoke.input.length > 0 ? <pre><UserText text={invoke.input} /></pre> : null;
  const items = call.slice(1).map((value, i) =>
    [t('argument', { number: i + 1 }), <JsonValue value={value} />] as const);
  return items.length === 0 ? null : <Facts items={items} />;
}
