// SPDX-License-Identifier: Apache-2.0
// Shows the outbox: the progress of one transaction, the list above every view, and the warnings.
import { decodeTransaction, type DecodedTransaction } from '@vtchain/client';
import { useEffect, useLayoutEffect } from 'preact/hooks';
import {
  actionTitle,
  Badge,
  Button,
  Card,
  Facts,
  formatNumber,
  language,
  Notice,
  processText,
  processTone,
  receiptLabel,
  Sentence,
  StateBadge,
  Steps,
  Store,
  StoredAssets,
  Time,
  UserText,
  useOutcomes,
  useProcess,
  useStore,
  useTask,
  withoutCommands,
  type AnyAction,
  type Tone,
  type Work,
} from '../common/index.js';
import { clock, pagesOrigin, prefixOf, refresh, type Chain } from './chains.js';
import { isOld, needsConsent, resend } from './delivery.js';
import { actionsOf, type Draft } from './draft.js';
import { outcomeFacts } from './gateway/outcome.js';
import { wordingOf } from './gateway/wording.js';
import { finishSent } from './moves.js';
import { changeEntry, outbox, removeEntry, type Entry } from './outbox.js';
import { ExplorerLink, fill, namedParty, Party, Problem } from './parts.js';
import { sentenceOf } from './sentence.js';
import { t } from './strings.js';

const LOOKS = {
  pending: { tone: 'warning', label: 'statePending', help: 'pendingHelp' },
  final: { tone: 'good', label: 'stateFinal', help: 'final' },
  failed: { tone: 'danger', label: 'failed', help: 'failedHelp' },
  expired: { tone: 'danger', label: 'stateExpired', help: 'expiredHelp' },
  replaced: { tone: 'danger', label: 'stateReplaced', help: 'replacedHelp' },
  rejected: { tone: 'danger', label: 'stateRejected', help: 'rejectedHelp' },
} as const;

/** The id of the transaction whose progress this window shows, and which its list leaves out. */
const inProgress = new Store<string | undefined>(undefined);

function decode({ raw, chain }: Entry): DecodedTransaction {
  return decodeTransaction(raw, prefixOf(chain));
}

function markSeen(id: string): Promise<boolean> {
  return changeEntry(id, { isSeen: true }, ({ state }) => state !== 'pending');
}

/** Runs a task that sends the transaction with this id. `entry` follows it once it is stored. */
export function useSending(id: string | undefined) {
  const task = useTask((work: () => Promise<void>) => work());
  return { ...task, entry: useStore(outbox).find((entry) => entry.id === id) };
}

function Explanation({ entry }: { entry: Entry }) {
  const { state, height = 0, handedTo, reason } = entry;
  // The node's own words are more exact, but they are English.
  const words = reason?.code && language.value !== 'en' ? receiptLabel(reason.code) : reason?.text;
  const why = <UserText text={withoutCommands(words ?? '')} />;
  return (
    <>
      <p>
        {handedTo && state === 'pending'
          ? t('pendingHandedOver', { origin: handedTo })
          : t(LOOKS[state].help, { height: formatNumber(height) })}
      </p>
      {reason && <p>{state === 'pending' ? fill(t('lastRefusal'), { reason: why }) : why}</p>}
    </>
  );
}

function OrderFacts({ entry }: { entry: Entry }) {
  const { chain, order } = entry;
  if (!order || entry.state !== 'final') return null;
  const { action } = decode(entry);
  if (action.kind !== 'order') return null;
  return <Facts items={outcomeFacts(chain, action.payload, order)} />;
}

function BlockLink({ entry: { id, executedId = id, chain, height } }: { entry: Entry }) {
  if (height === undefined) return null;
  return <ExplorerLink chain={chain} id={executedId}>{t('inExplorer')}</ExplorerLink>;
}

/** What a transaction did, once a block has it. */
function useSentence({ id, executedId = id, chain, height }: Entry) {
  const outcome = useOutcomes(chain.name, height ? [executedId] : [])?.get(executedId);
  return outcome && <p><Sentence outcome={outcome} party={namedParty} /></p>;
}

/** The work that a final transaction is a step of, and a tone that is green only at its end. */
function useWork(entry: Entry, isBrief: boolean): { work?: Work | null; tone: Tone } {
  const { id, executedId = id, chain, state } = entry;
  const work = useProcess(chain.name, state === 'final' ? executedId : undefined, isBrief).data;
  if (state !== 'final') return { tone: LOOKS[state].tone };
  if (work) return { work, tone: processTone(work) };
  // A node that cannot tell about a transfer between chains says nothing either.
  return { tone: work === null && decode(entry).action.kind !== 'move' ? 'good' : 'info' };
}

/** Goes on with a transfer between chains whose window was closed before it had arrived. */
function useDelivery(entry: Entry, chains: Chain[], work?: Work | null) {
  const { sender, action } = decode(entry);
  const move = action.kind === 'move' && 'until_ms' in action.payload ? action.payload : undefined;
  const destination = chains.find(({ id }) => id === move?.chain);
  const task = useTask(() =>
    finishSent(entry.chain, destination!, sender, Number(move!.until_ms)).finally(refresh));
  const isDue = destination !== undefined && work?.state === 'under_way';
  // An attempt that has given up is repeated at every fourth tick.
  useEffect(() => void (isDue && task.run()), [isDue, useStore(clock) >> 2]);
  return isDue ? task.error : undefined;
}

/** An outcome counts as seen when the user leaves this notice. A reload or a lock keeps it. */
export function Progress({ entry, isStep }: { entry: Entry; isStep?: boolean }) {
  const { id, state, height } = entry;
  useLayoutEffect(() => {
    inProgress.set(id);
    return () => {
      const isSettled = outbox.value.some((other) => other.id === id && other.state !== 'pending');
      const release = () => inProgress.value === id && inProgress.set(undefined);
      if (isSettled) markSeen(id).then(release, release);
      else release();
    };
  }, [id]);
  const { work, tone } = useWork(entry, false);
  const sentence = useSentence(entry);
  const explorer = `${useStore(pagesOrigin)}/explorer/`;
  const title =
    state === 'final' ? t('final', { height: formatNumber(height!) }) : t(LOOKS[state].label);
  // The sequel of a step tells how far the work has come.
  const isUnderWay = state === 'pending' || (isStep && state === 'final');
  return (
    <Notice tone={isUnderWay ? 'info' : tone} title={title}>
      {sentence}
      {work && !isStep && <p><UserText text={processText(work.text)} /></p>}
      {work && work.steps.length > 1 && <Steps work={work} id={id} explorer={explorer} />}
      {state !== 'final' && <Explanation entry={entry} />}
      {state === 'pending' && <p><span class="spinner" /> {t('pendingKept')}</p>}
      <OrderFacts entry={entry} />
      <BlockLink entry={entry} />
    </Notice>
  );
}

function Sentences({ entry, chains }: { entry: Entry; chains: Chain[] }) {
  const { chain, assets } = entry;
  return (
    <StoredAssets.Provider value={assets}>
      {actionsOf(chain, decode(entry)).map((action) => (
        <p>
          {wordingOf(chain, action)?.sentence ??
            sentenceOf({ chain, chains, action }) ?? <b>{actionTitle(action)}</b>}
        </p>
      ))}
    </StoredAssets.Provider>
  );
}

function Row({ entry, chains }: { entry: Entry; chains: Chain[] }) {
  const { id, chain, state, signedMs, handedTo } = entry;
  const task = useTask((work: () => Promise<unknown>) => work());
  const { work, tone } = useWork(entry, true);
  const deliveryError = useDelivery(entry, chains, work);
  const isPending = state === 'pending';
  const isStuck = isPending && !handedTo && needsConsent(entry);
  const dismiss = () => task.run(() => (isPending ? removeEntry(id) : markSeen(id)));
  return (
    <li>
      <div>
        {useSentence(entry) ?? <Sentences entry={entry} chains={chains} />}
        <div class="muted small">
          <p>
            <Party address={decode(entry).sender} /> · {chain.name} · <Time ms={signedMs} />
          </p>
          {work ? <p><UserText text={processText(work.text)} /></p> : <Explanation entry={entry} />}
          {isStuck && <p>{t('pendingOld')}</p>}
          <BlockLink entry={entry} />
        </div>
        <Problem error={task.error ?? deliveryError} />
      </div>
      <div class="row">
        {work ? <StateBadge work={work} /> : <Badge tone={tone}>{t(LOOKS[state].label)}</Badge>}
        {isStuck && chains.some((served) => served.id === chain.id) && (
          <Button onClick={() => task.run(() => resend(entry))}>{t('sendAgain')}</Button>
        )}
        {(!isPending || isOld(entry)) && <Button onClick={dismiss}>{t('dismiss')}</Button>}
      </div>
    </li>
  );
}

/** What is pending in any account, and the outcomes that the user has not seen yet. */
export function PendingList({ chains }: { chains: Chain[] }) {
  // Entries grow old without changing.
  useStore(clock);
  const shownElsewhere = useStore(inProgress);
  const entries = useStore(outbox).filter(({ id, isSeen }) => !isSeen && id !== shownElsewhere);
  return entries.length === 0 ? null : (
    <Card title={t('outbox')} flush>
      <ul class="outbox" aria-label={t('outbox')} aria-live="polite">
        {entries.map((entry) => <Row key={entry.id} entry={entry} chains={chains} />)}
      </ul>
    </Card>
  );
}

/** A repeated payment may have another memo, deadline or price limit. */
function intentOf({ kind, payload }: AnyAction): string {
  const isPayment = 'to' in payload && 'asset' in payload && 'amount' in payload;
  const intent = isPayment ? [payload.to, payload.asset, payload.amount] : [kind, payload];
  return JSON.stringify(intent, (_, value) => (typeof value === 'bigint' ? `${value}` : value));
}

function guardOf({ requestId, nonce }: DecodedTransaction): string | bigint {
  return requestId?.id ?? nonce;
}

/** A pending transaction that the drafts would repeat, and one that excludes a draft. */
export function useConflicts(chain: Chain, drafts: readonly Draft[]) {
  const own = drafts.map(({ decoded }) => decoded);
  const intentsOf = (tx: DecodedTransaction) =>
    tx.action.kind === 'upload' ? [] : actionsOf(chain, tx).map(intentOf);
  const found: { equal?: Entry; rival?: Entry } = {};
  for (const entry of useStore(outbox)) {
    if (entry.state !== 'pending' || entry.chain.id !== chain.id) continue;
    const other = decode(entry);
    if (other.sender !== own[0]?.sender || own.some(({ id }) => id === entry.id)) continue;
    const intents = intentsOf(other);
    if (own.some((tx) => guardOf(tx) === guardOf(other))) found.rival = entry;
    else if (own.flatMap(intentsOf).some((one) => intents.includes(one))) found.equal = entry;
  }
  return found;
}

export function PendingWarning({ chain, drafts }: { chain: Chain; drafts: readonly Draft[] }) {
  const conflicts = useConflicts(chain, drafts);
  const warning = (kind: keyof typeof conflicts, entry = conflicts[kind]) =>
    entry && (
      <Notice tone="warning" title={t(`${kind}Pending`)}>
        <Sentences entry={entry} chains={[chain]} />
        <p>{fill(t(`${kind}Help`), { time: <Time ms={entry.signedMs} brief /> })}</p>
      </Notice>
    );
  return <>{warning('equal')}{warning('rival')}</>;
}
