// SPDX-License-Identifier: Apache-2.0
// A call to a contract in its publisher's words, and beside them the money that it really moves.
import type { ApiTxSimulateResult } from '@vtchain/client';
import type { TxInvoke } from '@vtchain/client/generated/records';
import type { ComponentChildren } from 'preact';
import {
  Address, Facts, JsonValue, UserText, type AnyAction, type Fact, type Parent,
} from '../common/index.js';
import {
  loadSource, textOf, wordCall, wordEvent, type Shown, type Source, type Wording,
} from '../common/wording.js';
import { canonical } from './accounts.js';
import { applicationOf, type Chain } from './chains.js';
import { AssetId, fill, Money, Party } from './parts.js';
import { t } from './review-strings.js';
import { callOf } from './sentence.js';

/** A call may reach any number of contracts, and each interface is a request. */
const SOURCES_MAX = 8;

export type Posting = NonNullable<ApiTxSimulateResult['postings']>[number];

export interface Words {
  /** By `keyOf` the call. */
  calls: Map<string, { wording?: Wording; application?: string }>;
  /** In the order of the trial's events. */
  events: (Wording | undefined)[];
}

export const keyOf = (invoke: TxInvoke): string => (invoke.act !== 'call' ? ''
  : [invoke.contract, invoke.input, invoke.asset, invoke.amount].join(' '));

/** It is loaded before the review appears, so that nobody signs while it shows raw numbers. */
export async function loadWords(
  chain: Chain, sender: string | undefined, actions: readonly AnyAction[],
  trial?: ApiTxSimulateResult,
): Promise<Words> {
  const sources = new Map<string, Promise<Source | undefined>>();
  const sourceOf = (address: string) => {
    const key = canonical(address);
    if (!sources.has(key) && sources.size < SOURCES_MAX) {
      sources.set(key, loadSource(chain.name, address, sender));
    }
    return sources.get(key);
  };
  const invokes = actions.flatMap((action) => (action.kind === 'invoke' ? [action.payload] : []));
  // After an upgrade in the same review, the present interface may no longer hold.
  const upgraded = invokes.flatMap((invoke) => (invoke.act === 'upgrade' ? [invoke.contract] : []));
  const calls = invokes.filter((invoke) => invoke.act === 'call').map(async (invoke) => {
    const { contract, asset, amount: units } = invoke;
    const [method, ...args] = callOf(invoke) ?? [''];
    const [source, application] =
      await Promise.all([sourceOf(contract), applicationOf(chain, contract)]);
    const wording = source && !upgraded.includes(contract)
      ? await wordCall(source, { method, args, asset, units }) : undefined;
    return [keyOf(invoke), { wording, application }] as const;
  });
  const events = (invokes.length > 0 ? trial?.run?.events ?? [] : []).map(async (event) => {
    const source = await sourceOf(event.contract);
    return source && wordEvent(source, event);
  });
  return { calls: new Map(await Promise.all(calls)), events: await Promise.all(events) };
}

export function wordsOf(invoke: TxInvoke, words?: Words) {
  return words?.calls.get(keyOf(invoke)) ?? {};
}

/** `isBrief` is for a value within a sentence, whose facts follow in full. */
function Value({ chain, shown, isBrief }: { chain: Chain; shown: Shown; isBrief?: boolean }) {
  const isAddress = shown.kind === 'plain' && shown.type === 'address'
    && /^v[ts]1[a-z0-9]{40}$/.test(String(shown.value));
  if (isAddress) return <Party address={String(shown.value)} full={!isBrief} />;
  const text = <UserText text={textOf(shown)} />;
  if (shown.kind === 'list' && shown.items.length > 0) {
    const items = shown.items.map((item) => <Value chain={chain} shown={item} isBrief={isBrief} />);
    return isBrief ? <>{items.map((item, i) => <>{i > 0 && t('comma')}{item}</>)}</>
      : <ol class="values">{items.map((item) => <li>{item}</li>)}</ol>;
  }
  if (isBrief || shown.kind === 'number' || shown.kind === 'list') return text;
  if (shown.kind === 'record') return <Values chain={chain} values={shown.fields} />;
  if (shown.kind === 'plain') return <JsonValue value={shown.value} />;
  return <>{text}{shown.asset && <AssetId chain={chain} asset={shown.asset.id} />}</>;
}

function factsOf(chain: Chain, values: Map<string, Shown>): Fact[] {
  // Nested lists of facts leave no room for the values on a phone.
  return [...values].flatMap(([name, shown]): Fact[] => (shown.kind === 'record'
    ? factsOf(chain, new Map([...shown.fields].map(([field, one]) => [`${name}.${field}`, one])))
    : [[<UserText text={name} />, <Value chain={chain} shown={shown} />]]));
}

/** Whether a value names an account or an asset, which a look-alike could stand in for. */
export function namesAnother(shown: Shown): boolean {
  switch (shown.kind) {
    case 'list':
      return shown.items.some(namesAnother);
    case 'record':
      return [...shown.fields.values()].some(namesAnother);
    case 'plain':
      return shown.type === 'address' && Boolean(shown.value);
    default:
      return shown.kind === 'asset';
  }
}

export function Values({ chain, values }: { chain: Chain; values: Map<string, Shown> }) {
  return values.size === 0 ? null : <Facts items={factsOf(chain, values)} />;
}

/** The values are bold, so the publisher's words cannot pass for one. */
export function claimOf(chain: Chain, wording?: Wording): ComponentChildren {
  return wording?.pieces()?.map((piece) => (typeof piece === 'string' ? <bdi>{piece}</bdi>
    : <b><Value chain={chain} shown={piece} isBrief /></b>));
}

export function Claim(props: Parent & { contract: string; application?: string }) {
  const { contract, application, children } = props;
  const who = application ? <b><UserText text={application} /></b>
    : <Address value={contract} full />;
  return (
    <figure class="claim">
      <figcaption class="muted small">
        {fill(t(application ? 'applicationSays' : 'contractSays'), { who })}
      </figcaption>
      <blockquote class="sentence">{children}</blockquote>
    </figure>
  );
}

const isAccount = (party: string) => /^v[ts]1/.test(party);
export const isParty = (party: string, account: string): boolean =>
  isAccount(party) && canonical(party) === canonical(account);

interface FlowsProps {
  chain: Chain;
  sender: string;
  trial: ApiTxSimulateResult;
  isBatch: boolean;
}

/** What the node's simulation moved. No contract has a say in these words. */
export function Flows({ chain, sender, trial, isBatch }: FlowsProps) {
  const { postings = [], postings_omitted: omitted } = trial;
  const party = (name: string, { reason }: Posting) => (isAccount(name) ? <Party address={name} />
    : t(/^(order|trade)/.test(reason) ? 'theMarket' : 'theChain'));
  const line = (key: 'paidTo' | 'paidFrom' | 'paidBetween') => (posting: Posting) => (
    <div>
      {fill(t(posting.reason === 'burn' ? 'burned' : key), {
        amount: <b><Money chain={chain} asset={posting.asset} units={BigInt(posting.units)} /></b>,
        from: party(posting.from, posting),
        to: party(posting.to, posting),
      })}
    </div>
  );
  const paid = postings.filter(({ from }) => isParty(from, sender));
  const received = postings.filter(({ to }) => isParty(to, sender));
  // A use fee is a part of the fee, which has its own line. A trade's other side is the market's.
  const others = postings.filter((one) =>
    !paid.includes(one) && !received.includes(one) && !['use_fee', 'trade'].includes(one.reason));
  const orNothing = (lines: ComponentChildren[]) =>
    (lines.length > 0 ? lines : omitted ? '…' : t('nothingNow'));
  return (
    <section class="action flows" aria-label={t('flows')}>
      <p class="muted small">{t(isBatch ? 'firstFlows' : 'flows')}</p>
      <Facts items={[
        [t('youPay'), orNothing(paid.map(line('paidTo')))],
        [t('youReceive'), orNothing(received.map(line('paidFrom')))],
        others.length > 0 && [t('others'), others.map(line('paidBetween'))],
      ]} />
      {omitted && <p class="short">{t('omitted', { count: omitted })}</p>}
    </section>
  );
}
