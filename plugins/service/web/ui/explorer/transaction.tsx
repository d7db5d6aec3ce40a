// SPDX-License-Identifier: Apache-2.0
import {
  decodeTransaction, GAS, isAlias, RpcError, rpcCodes,
  type ApiRun, type ApiTxGetResult, type ApiTxTraceResultStepsItem as Step,
  type DecodedTransaction, type ProvenTransaction,
} from '@vtchain/client';
import { expires, isMetered } from '@vtchain/client/salt';
import { useRef, useState } from 'preact/hooks';
import {
  actionTitle, ActionView, Address, anchorOf, Badge, Card, client, Facts, formatNumber, Hash,
  Heading, isNodeError, JsonValue, kindTitle, Loaded, Notice, Payments, Process, receiptLabel,
  refusalText, Sentence, Table, Time, Units, useQuery, UserText,
} from '../common/index.js';
import { blockAt, orNull } from './data.js';
import { EvmRun } from './evm-run.js';
import { useChain, useHeight } from './live.js';
import {
  BlockLink, ContractLink, Native, ProofMark, ProofNote, ResultBadge, Sections,
  type ChainProps, type ViewProps,
} from './parts.js';
import { briefly, checkTransaction, judge, useRetry, type Verdict } from './proofs.js';
import { t } from './strings.js';

const STEPS_SHOWN = 200;
const INDENT_MAX = 8;

interface Found {
  answer: ApiTxGetResult;
  verdict: Verdict;
  /** From the signed bytes. A node has them only for a transaction that is in a block. */
  decoded?: DecodedTransaction;
  timeMs?: number;
}

async function load(chain: string, id: string, prefix: 'vt' | 'vs', signal: AbortSignal) {
  const answer = await client(chain).call('tx.get', { id }, { signal });
  if (answer.where !== 'final') {
    const verdict: Verdict = { state: 'unproven', reason: '', isTemporary: true };
    return { answer, verdict } satisfies Found;
  }
  let proven: ProvenTransaction | undefined;
  const verdict = await judge(chain, async () => {
    proven = await (await anchorOf(chain)).light.inclusion(id, briefly(signal));
    return checkTransaction(chain, answer, proven, briefly(signal));
  });
  if (proven) return { answer, verdict, decoded: proven, timeMs: proven.block.timeMs };
  const claim = await orNull(client(chain).call('tx.proof', { id }, { signal }));
  const block = await blockAt(chain, Number(answer.height), signal);
  const decoded = claim ? decodeTransaction(claim.tx, prefix) : undefined;
  return { answer, verdict, decoded, timeMs: block?.time_ms };
}

export function Transaction({ chain, id, tab }: ViewProps) {
  const prefix = useChain(chain)?.parent ? 'vs' : 'vt';
  const height = useHeight(chain);
  // Once a transaction is proven, later blocks change nothing about it.
  const watch = useRef({ height, isProven: false }).current;
  if (!watch.isProven) watch.height = height;
  const query = useQuery<Found>(async (signal) => {
    const found = await load(chain, id, prefix, signal);
    watch.isProven = found.verdict.state === 'proven';
    return found;
  }, [chain, id], watch.height);
  useRetry(query);
  return (
    <>
      <Heading title={t('transaction')} subtitle={<Hash value={id} full />} />
      <Loaded query={query}>{(found) => {
        const { where, run, outcome } = found.answer;
        const isEvm = run && isAlias(run.contract);
        if (where === 'unknown') {
          return <Notice tone="warning" title={t('unknownTx')}>{t('unknownTxHelp')}</Notice>;
        }
        return (
          <>
            <Failure answer={found.answer} />
            {outcome?.may_be_step && <Process chain={chain} id={id} />}
            {outcome && (
              <Card title={t('outcome')} actions={<ProofMark chain={chain} />} flush>
                <p class="inset"><Sentence outcome={outcome} /></p>
                <Payments outcome={outcome} />
              </Card>
            )}
            <Details chain={chain} found={found} prefix={prefix} />
            {run && isEvm && <EvmRun chain={chain} run={run} action={found.decoded?.action} />}
            {run && !isEvm && (
              <Sections path={[chain, 'tx', id]} tab={tab} views={{
                events: () => <Run chain={chain} run={run} />,
                trace: () => <Trace chain={chain} id={id} />,
              }} />
            )}
          </>
        );
      }}</Loaded>
    </>
  );
}

function Failure({ answer: { receipt, run } }: { answer: ApiTxGetResult }) {
  if (!receipt || receipt.code === 'done') return null;
  const { name, message = '', location } = run?.error ?? {};
  // The node's own errors are English, so the page words them. A contract's stay as they are.
  const step = name === 'ActionFailed' && /^action (\d+) failed$/.exec(message)?.[1];
  const why = name && (step ? t('actionFailed', { step })
    : isNodeError(name) ? refusalText({ name, message }) : `${name}: ${message}`);
  return (
    <Notice tone="warning" title={t('failedBecause', { reason: receiptLabel(receipt.code) })}>
      {why && <p><UserText text={why} /></p>}
      {location && <p><code><UserText text={location} /></code></p>}
      <p>{t('failedHelp')}</p>
    </Notice>
  );
}

function Details({ chain, found, prefix }: ChainProps & { found: Found; prefix: 'vt' | 'vs' }) {
  const { answer: { tx, height, index, receipt, outcome }, verdict, decoded, timeMs } = found;
  if (!decoded) {
    return (
      <Card title={kindTitle(tx!.kind)} actions={<Badge tone="info">{t('waiting')}</Badge>}>
        <JsonValue value={tx} />
      </Card>
    );
  }
  const { action, sender, signer, nonce, validUntil, requestId, gasLimit, fee } = decoded;
  return (
    <Card title={actionTitle(action)} actions={<ProofMark chain={chain} verdict={verdict} />}>
      <Facts items={[
        // The proof covers the receipt, but not the state of the work that this is a step of.
        receipt && [t('result'), outcome?.may_be_step
          ? <Badge>{t('executed')}</Badge> : <ResultBadge code={receipt.code} />],
        [t('from'), <Address value={sender} full />],
        !!signer && [t('signer'), <Address value={signer} full />],
      ]} />
      <ActionView chain={chain} action={action} prefix={prefix} />
      <Facts items={[
        [t('block'), <>
          <BlockLink chain={chain} height={height!} />{' '}
          <span class="muted">{t('position', { number: Number(index) + 1 })}</span>
        </>],
        timeMs !== undefined && [t('time'), <Time ms={timeMs} />],
        [t('fee'), receipt ? <Native chain={chain} value={receipt.fee} gas />
          : <Units chain={chain} asset={GAS} units={fee} />],
        receipt && [t('burned'), <Native chain={chain} value={receipt.burned} />],
        receipt?.gas_used !== undefined && [t('gasUsed'), formatNumber(receipt.gas_used)],
        isMetered({ action }) && [t('gasLimit'), formatNumber(gasLimit)],
        requestId ? [t('requestId'), <Hash value={requestId.id} full />]
          : [t('nonce'), formatNumber(nonce)],
        requestId && [t('expires'), <Time ms={requestId.expiresMs} />],
        expires(validUntil) && [t('validUntil'), formatNumber(validUntil)],
      ]} />
      <ProofNote verdict={verdict} />
    </Card>
  );
}

function Run({ chain, run }: ChainProps & { run: ApiRun }) {
  return (
    <Card title={t('resultAndEvents')} actions={<ProofMark chain={chain} />} flush>
      <div class="inset">
        <Facts items={[
          [t('contract'), <ContractLink chain={chain} address={run.contract} full />],
          !run.error && [t('returned'),
            <JsonValue value={'result' in run ? run.result : run.output} />],
        ]} />
      </div>
      <Table label={t('events')} rows={run.events} empty={t('noEvents')} columns={[
        { title: t('event'), cell: ({ name }) => <strong><UserText text={name} /></strong> },
        { title: t('contract'), cell: (row) =>
          <ContractLink chain={chain} address={row.contract} /> },
        { title: t('fields'), cell: ({ fields, data }) => <JsonValue value={fields ?? data} /> },
      ]} />
    </Card>
  );
}

function Trace({ chain, id }: ChainProps & { id: string }) {
  const [shown, setShown] = useState(STEPS_SHOWN);
  const query =
    useQuery((signal) => client(chain).call('tx.trace', { id }, { signal }), [chain, id]);
  if (query.error instanceof RpcError && query.error.code === rpcCodes.not_found) {
    return <Notice title={t('noTrace')}><UserText text={query.error.message} /></Notice>;
  }
  return (
    <Card title={t('trace')} actions={<ProofMark chain={chain} />} flush>
      <Loaded query={query}>{({ steps, truncated }) => (
        <>
          <Table label={t('trace')} rows={steps.slice(0, shown)} columns={[
            { title: t('step'), cell: (step) => <StepView chain={chain} step={step} /> },
            { title: t('gasLeft'), cell: ({ gas }) => formatNumber(gas), isNumeric: true },
          ]} />
          {steps.length > shown && (
            <div class="row end pager">
              <button class="button plain" onClick={() => setShown(shown + STEPS_SHOWN)}>
                {t('moreSteps', { count: formatNumber(steps.length - shown) })}
              </button>
            </div>
          )}
          {truncated && <Notice title={t('traceCut')} />}
        </>
      )}</Loaded>
    </Card>
  );
}

function StepView({ chain, step }: ChainProps & { step: Step }) {
  const { input, request, output, answer, error, old } = step;
  const json = (value: unknown) => <code><UserText text={JSON.stringify(value)} /></code>;
  const isFrame = step.step === 'call' && step.contract !== undefined || step.step === 'end';
  const indent = Math.min(Number(step.depth) + (isFrame ? 0 : 1), INDENT_MAX);
  const result = error ?? output ?? answer;
  const tone = error || Number(step.outcome) > 0 ? 'danger' : isFrame ? 'info' : 'neutral';
  return (
    <div class="step" style={{ '--depth': indent }}>
      <Badge tone={tone}>{step.step}</Badge>
      {step.contract && <ContractLink chain={chain} address={step.contract} />}
      {(input ?? request) !== undefined && json(input ?? request)}
      {result !== undefined && result !== null && <span>→ {json(result)}</span>}
      {old !== undefined && <span class="muted">{t('oldValue')} {json(old)}</span>}
      {step.gas_used !== undefined && (
        <span class="muted">{t('gasUsed')} {formatNumber(step.gas_used)}</span>
      )}
    </div>
  );
}
