// SPDX-License-Identifier: Apache-2.0
// What the user reads before signing. It follows from the drafts' bytes, since a node may lie.
// What the node predicts stands apart, under a title that says so.
import { GAS } from '@vtchain/client';
import type { TxInvoke } from '@vtchain/client/generated/records';
import { expires, isMetered } from '@vtchain/client/salt';
import {
  actionTitle,
  ActionView,
  Address,
  Amount,
  Facts,
  formatNumber,
  Hash,
  JsonValue,
  Notice,
  OriginWarning,
  receiptLabel,
  refusalText,
  Sentence,
  Time,
  useAsset,
  useQuery,
  UserText,
  type AnyAction,
  type Fact,
} from '../common/index.js';
import { isSomebody } from './accounts.js';
import {
  Claim, claimOf, Flows, keyOf, loadWords, namesAnother, Values, wordsOf,
} from './call-wording.js';
import { prefixOf, type Chain } from './chains.js';
import { ProposalChanges } from './changes.js';
import { actionsOf, type Draft } from './draft.js';
import { outflowOf, sponsorOf, type Change, type Effects } from './effects.js';
import { fileWording } from './file-wording.js';
import { isTrade } from './gateway/flows.js';
import { wordingOf } from './gateway/wording.js';
import { keyWording } from './key-wording.js';
import { RepeatWarning } from './live-review.js';
import type { Entry } from './outbox.js';
import { AssetId, fill, Money, namedParty, Party } from './parts.js';
import { PendingWarning } from './pending.js';
import { RecipientWarning, type Doubt } from './recipients.js';
import { RawArguments, sentenceOf } from './sentence.js';
import { t } from './strings.js';

interface Place {
  chain: Chain;
  chains: Chain[];
}

function factsOf(chain: Chain, action: AnyAction, effects?: Effects): (Fact | false)[] {
  const party = (address: string) => <Party address={address} full />;
  const sum = outflowOf(action);
  const isBurning = action.kind === 'transfer' && !isSomebody(action.payload.to);
  const burnt = (sum && (isBurning ? sum.units : effects?.burnOf(sum))) ?? 0n;
  const money = (asset: string, units: bigint) =>
    units > 0n ? <Money chain={chain} asset={asset} units={units} /> : t('nothing');
  const paid: Fact[] =
    !sum || sum.units === 0n
      ? []
      : [
          [t('receives'), money(sum.asset, sum.units - burnt)],
          [t('burnt'), money(sum.asset, burnt)],
        ];
  switch (action.kind) {
    case 'transfer': {
      const { to, memo } = action.payload;
      return [
        [t('to'), party(to)],
        ...paid,
        memo.length > 0 && [t('memo'), <UserText text={memo} />],
      ];
    }
    case 'asset_issue':
      return [[t('to'), party(action.payload.to)]];
    case 'move':
      return !('to' in action.payload)
        ? []
        : [
            [t('to'), party(action.payload.to)],
            [t('refundAfter'), <Time ms={action.payload.until_ms} />],
          ];
    case 'vote':
      return [
        isSomebody(action.payload.candidate) && [t('candidate'), party(action.payload.candidate)],
      ];
    case 'invoke':
      return [
        action.payload.act !== 'deploy' && [t('contract'), party(action.payload.contract)],
        action.payload.act !== 'call' && [t('code'), <Hash value={action.payload.code} full />],
        ...paid,
      ];
    default:
      return [];
  }
}

/** The publisher's sentence leads, and the wallet's own account of the call follows it. */
function CallSummary(props: Place & { invoke: TxInvoke; effects?: Effects }) {
  const { chain, chains, invoke, effects } = props;
  const action = { kind: 'invoke', payload: invoke } as const;
  // A proposal has no effects yet, but its calls still need their units.
  const loaded = useQuery(async () => effects?.words ?? loadWords(chain, undefined, [action]),
    [chain.name, keyOf(invoke)]).data;
  const { wording, application } = wordsOf(invoke, effects?.words ?? loaded);
  const claim = claimOf(chain, wording);
  // A sentence has only the ends of an address, and only the symbol of an asset.
  const isAbridged = [...wording?.values.values() ?? []].some(namesAnother);
  const sentence = sentenceOf({ chain, chains, action });
  const facts = (
    <>
      <Facts items={factsOf(chain, action, effects)} />
      {wording ? <Values chain={chain} values={wording.values} />
        : <RawArguments invoke={invoke} />}
    </>
  );
  return (
    <div class="action">
      {claim && invoke.act === 'call' && (
        <Claim contract={invoke.contract} application={application}>{claim}</Claim>
      )}
      <p class={claim ? undefined : 'sentence'}>{sentence}</p>
      {!claim || isAbridged ? facts
        : <details><summary>{t('callValues')}</summary>{facts}</details>}
    </div>
  );
}

/** One action: a sentence and its facts or, for the rarer kinds, its title and every field. */
export function ActionSummary(props: Place & { action: AnyAction; effects?: Effects }) {
  const { chain, action, effects } = props;
  const wording = wordingOf(chain, action, effects) ??
    fileWording(chain, action, effects?.sender) ?? keyWording(chain, action);
  const sentence = wording?.sentence ?? sentenceOf(props);
  if (sentence && action.kind === 'invoke') {
    return <CallSummary {...props} invoke={action.payload} />;
  }
  return (
    <div class="action">
      <p class="sentence">{sentence ?? <b>{actionTitle(action)}</b>}</p>
      {typeof action.kind === 'number' && <Notice tone="danger">{t('unknownAction')}</Notice>}
      {sentence ? (
        <Facts items={wording?.facts ?? factsOf(chain, action, effects)} />
      ) : (
        <ActionView chain={chain.name} action={action} prefix={prefixOf(chain)} />
      )}
      <ProposalChanges chain={chain} action={action} />
    </div>
  );
}

function BalanceChange({ chain, change }: { chain: Chain; change: Change }) {
  const symbol = useAsset(chain.name, change.asset)?.symbol;
  return (
    <div class={change.after.startsWith('-') ? 'short' : undefined}>
      {fill(t('fromTo'), {
        before: <Amount value={change.before} />,
        after: (
          <b>
            <Amount value={change.after} symbol={symbol} />
          </b>
        ),
      })}
      <AssetId chain={chain} asset={change.asset} />
    </div>
  );
}

/** Names each asset that is missing, and says how to get that of the fee. */
function Shortfall({ effects: { changes, lacksFee } }: { effects: Effects }) {
  const short = changes.filter(({ after }) => after.startsWith('-'));
  const lines = short.map(({ asset, info, after }) => (
    <p key={asset}>
      {fill(t(asset === GAS && lacksFee ? 'noGas' : 'notEnough'), {
        missing: <Amount value={after.slice(1)} symbol={info?.symbol} />,
        symbol: <UserText text={info?.symbol} />,
      })}
    </p>
  ));
  return <>{lines}</>;
}

interface PredictionProps {
  chain: Chain;
  effects: Effects;
  actions: AnyAction[];
  isBatch: boolean;
}

function Prediction({ chain, effects, actions, isBatch }: PredictionProps) {
  const { trial, refusal, willFail } = effects;
  if (willFail) {
    // This error only says which of the actions failed, and the receipt's code says why.
    const isPlain = trial?.run?.error?.name === 'ActionFailed' && trial.code !== 'run_reverted';
    const error = isPlain ? undefined : trial?.run?.error;
    const isShort = effects.changes.some(({ after }) => after.startsWith('-'));
    return (
      <Notice tone="danger" title={t('willFail')}>
        {refusal ? (
          receiptLabel(refusal)
        ) : isShort ? (
          <Shortfall effects={effects} />
        ) : (
          <UserText text={error ? refusalText(error) : receiptLabel(trial!.code)} />
        )}
      </Notice>
    );
  }
  if (!trial) return <p class="muted small">{t('notSimulated')}</p>;
  const { result, events = [] } = (!actions.every(isTrade) && trial.run) || {};
  const isWorded = [...effects.words.calls.values()].some(({ wording }) => wording?.pieces());
  const facts = [
    ...(result === undefined || result === null
      ? []
      : [[t('result'), <JsonValue value={result} />] as const]),
    ...events.map(({ name, fields, contract }, i): Fact => {
      const values = effects.words.events[i]?.values;
      return [
        <>
          <UserText text={name ?? t('event')} />
          <div class="small">
            <Address value={contract} />
          </div>
        </>,
        values ? <Values chain={chain} values={values} /> : <JsonValue value={fields} />,
      ];
    }),
  ];
  return (
    <Notice tone={effects.doubts.length > 0 ? 'info' : 'good'}
      title={t(isBatch ? 'firstSimulated' : 'simulated')}>
      {trial.outcome && <p><Sentence outcome={trial.outcome} party={namedParty} /></p>}
      {facts.length > 0 && (isWorded
        ? <details><summary>{t('resultAndEvents')}</summary><Facts items={facts} /></details>
        : <Facts items={facts} />)}
    </Notice>
  );
}

function Details({ chain, drafts }: { chain: Chain; drafts: readonly Draft[] }) {
  return (
    <details>
      <summary>{t('details')}</summary>
      {drafts.map(({ decoded: { id, nonce, requestId, gasLimit, validUntil, action } }) => (
        <div class="action">
          <Facts
            items={[
              [t('transaction'), <code>{id}</code>],
              requestId
                ? [t('requestId'), <code>{requestId.id}</code>]
                : [t('nonce'), formatNumber(nonce)],
              requestId && [t('validUntilTime'), <Time ms={requestId.expiresMs} />],
              isMetered({ action }) && [t('gasLimit'), formatNumber(gasLimit)],
              expires(validUntil) && [t('validUntil'), formatNumber(validUntil)],
            ]}
          />
          <ActionView chain={chain.name} action={action} prefix={prefixOf(chain)} />
        </div>
      ))}
    </details>
  );
}

interface SummaryProps extends Place {
  drafts: readonly Draft[];
  effects: Effects;
  /** What only the form knows about the recipient. */
  doubt?: Doubt;
  repeated?: Entry;
}

export function Summary(props: SummaryProps) {
  const { chain, chains, drafts, repeated } = props;
  const effects = { ...props.effects, doubts: props.effects.doubts.concat(props.doubt ?? []) };
  const actions = drafts.flatMap(({ decoded }) => actionsOf(chain, decoded));
  // Code comes in many pieces, which would bury the one action that matters.
  const uploads = actions.flatMap((action) => (action.kind === 'upload' ? [action.payload] : []));
  const bytes = uploads.reduce((sum, { data }) => sum + data.length, 0);
  const sponsors = drafts.map(({ decoded }) => sponsorOf(decoded));
  const fee =
    effects.fee > 0n ? <Money chain={chain} asset={GAS} units={effects.fee} /> : t('free');
  const hasRefund = drafts.some(({ decoded }) => isMetered(decoded)) && effects.fee > 0n;
  const prediction = <Prediction {...{ chain, effects, actions }} isBatch={drafts.length > 1} />;
  return (
    <div class="stack summary">
      {effects.willFail && prediction}
      <PendingWarning chain={chain} drafts={drafts} />
      <RepeatWarning entry={repeated} />
      {effects.doubts.map((doubt) => <RecipientWarning {...doubt} />)}
      {effects.changes.map(({ info }) => info && <OriginWarning {...info} />)}
      {actions.length > drafts.length && drafts.length === 1 && (
        <p>{t('atomic', { count: actions.length })}</p>
      )}
      {drafts.length > 1 && <p>{t('batch', { count: drafts.length })}</p>}
      {uploads.length > 0 && (
        <p class="action sentence">{t('sayUpload', { bytes: formatNumber(bytes) })}</p>
      )}
      {actions
        .filter(({ kind }) => kind !== 'upload')
        .map((action) => (
          <ActionSummary chain={chain} chains={chains} action={action} effects={effects} />
        ))}
      {effects.hasFlows && (
        <Flows chain={chain} sender={effects.sender} trial={effects.trial!}
          isBatch={drafts.length > 1} />
      )}
      <Facts
        items={[
          [t('from'), <Party address={drafts[0]!.decoded.sender} full />],
          [t('chain'), chain.name],
          [t(hasRefund ? 'feeAtMost' : 'fee'), fee],
          sponsors.every(Boolean) && [t('paidBy'), <Party address={sponsors[0]!} full />],
          effects.changes.length > 0 && [
            t('balance'),
            effects.changes.map((change) => <BalanceChange chain={chain} change={change} />),
          ],
        ]}
      />
      {!effects.willFail && prediction}
      <Details chain={chain} drafts={drafts} />
    </div>
  );
}
