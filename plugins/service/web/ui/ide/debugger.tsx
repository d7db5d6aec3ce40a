// SPDX-License-Identifier: Apache-2.0
// Steps forward and back through a transaction.
import { useEffect, useRef, useState } from 'preact/hooks';
import {
  Button, formatNumber, Hash, Loaded, Notice, UserText, useQuery, useStore,
} from '../common/index.js';
import { chain, run } from './api.js';
import { Located, traced } from './results.js';
import { t } from './strings.js';
import { describe, hasFailed, stateAt, type Step } from './trace.js';

const STEPS_SHOWN = 200;
const json = (value: unknown) => <code><UserText text={JSON.stringify(value)} /></code>;

function StepList(props: { steps: Step[]; at: number; onChoose: (at: number) => void }) {
  const { steps, at, onChoose } = props;
  const list = useRef<HTMLOListElement>(null);
  const first = at - at % STEPS_SHOWN;
  useEffect(() => {
    const row = list.current!.querySelector<HTMLElement>('[aria-current="true"]')!;
    list.current!.scrollTop = row.offsetTop - list.current!.clientHeight / 2;
  }, [at]);
  return (
    <ol class="steps mono" ref={list} aria-label={t('steps')}>
      {steps.slice(first, first + STEPS_SHOWN).map((step, index) => (
        <li>
          <button type="button" aria-current={first + index === at}
            tabIndex={first + index === at ? 0 : -1} class={hasFailed(step) ? 'failed' : undefined}
            onClick={() => onChoose(first + index)}>
            {'\u2003'.repeat(step.depth - steps[0]!.depth + (step.request ? 1 : 0))}
            <b>{step.step}</b> <UserText text={describe(step).slice(0, 300)} />
          </button>
        </li>
      ))}
    </ol>
  );
}

function State({ steps, at }: { steps: Step[]; at: number }) {
  const { calls, changes } = stateAt(steps, at);
  const step = steps[at]!;
  // A callee may have a gas limit of its own, so only steps of one call can be compared.
  const previous = steps.slice(0, at).findLast(({ depth }) => depth <= step.depth);
  const cost = previous?.depth === step.depth && step.step !== 'call' ? previous.gas - step.gas : 0;
  return (
    <div class="trace-state" role="group" aria-label={t('state')} tabIndex={0}>
      <h3>{t('gas')}</h3>
      <p>{t('gasAt', { cost: formatNumber(cost), left: formatNumber(step.gas) })}</p>
      {hasFailed(step) && <p class="failed"><Located text={describe(step)} /></p>}
      <h3>{t('storageChanges')}</h3>
      {changes.length === 0 && <p class="muted">{t('none')}</p>}
      {changes.map(({ contract, slot, before, after }) => (
        <p title={contract}>
          <code><UserText text={slot} /></code>: {json(before)} → {json(after)}
        </p>
      ))}
      <h3>{t('callStack')}</h3>
      {calls.length === 0 && <p class="muted">{t('none')}</p>}
      {calls.map((call) => (
        <p><Hash value={call.contract!} /> <code><UserText text={describe(call)} /></code></p>
      ))}
    </div>
  );
}

function Stepper({ steps }: { steps: Step[] }) {
  const [at, setAt] = useState(0);
  const go = (to: number) => setAt(Math.max(0, Math.min(to, steps.length - 1)));
  return (
    <>
      <div class="row">
        <Button onClick={() => go(at - 1)}>{t('stepBack')}</Button>
        <Button onClick={() => go(at + 1)}>{t('stepForward')}</Button>
        <input type="range" min={0} max={steps.length - 1} value={at} aria-label={t('step')}
          aria-valuetext={`${steps[at]!.step} ${describe(steps[at]!)}`}
          onInput={(event) => go(event.currentTarget.valueAsNumber)} />
        <span class="muted small" role="status">
          {t('stepOf', { at: at + 1, count: steps.length })}
        </span>
      </div>
      <div class="trace">
        <StepList steps={steps} at={at} onChoose={go} />
        <State steps={steps} at={at} />
      </div>
    </>
  );
}

function Trace({ id }: { id: string }) {
  const on = useStore(chain);
  const query = useQuery(
    () => run<{ steps: Step[]; truncated: boolean }>('tx trace', [id], { chain: on }), [id, on]);
  return (
    <Loaded query={query}>{({ steps, truncated }) => (
      <>
        {truncated && <Notice tone="warning">{t('traceTruncated')}</Notice>}
        {steps.length > 0 ? <Stepper key={id} steps={steps} />
          : <p class="empty">{t('noSteps')}</p>}
      </>
    )}</Loaded>
  );
}

export function Debugger() {
  const id = useStore(traced);
  return (
    <div class="debugger">
      <input class="mono" aria-label={t('transactionId')} placeholder={t('transactionId')}
        spellcheck={false} value={id}
        onInput={(event) => traced.set(event.currentTarget.value.trim())} />
      {/^(0x)?[0-9a-f]{64}$/i.test(id) ? <Trace id={id} /> : <p class="empty">{t('noTrace')}</p>}
    </div>
  );
}
