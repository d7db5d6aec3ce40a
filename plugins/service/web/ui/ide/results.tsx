// SPDX-License-Identifier: Apache-2.0
// What the panel under the editor shows: problems, test results and the monitor's findings.
import { useEffect, useState } from 'preact/hooks';
import {
  Address, Badge, Button, client, ErrorNotice, formatNumber, Loaded, Store, UserText, useQuery,
  useStore, useTask,
} from '../common/index.js';
import { chain, run } from './api.js';
import { placesIn } from './problems.js';
import { PlaceLink } from './search.js';
import { t } from './strings.js';
import { active, enclosing, filePaths, problems } from './workspace.js';

export interface TestResult {
  file: string;
  title: string;
  passed: boolean;
  gas_used: number;
  steps: { logs?: string[] }[];
  failure?: { line: number; expected: string; got: string };
}

const FINDINGS_MS = 3000;

export const panel = new Store<'problems' | 'tests' | 'debugger' | 'monitor'>('problems');
export const testResults = new Store<readonly TestResult[]>([]);
/** The id of the transaction in the debugger. */
export const traced = new Store('');

export function debug(id: string): void {
  traced.set(id);
  panel.set('debugger');
}

/** A message, with a link to each place that it names in the open contract. */
export function Located({ text }: { text: string }) {
  const dir = active.value && enclosing(active.value.path, 'contract.ini');
  const places = dir ? placesIn(text, dir, filePaths()) : [];
  const links = places.map(({ place }) => <> <PlaceLink place={place} /></>);
  return <><UserText text={text} />{links}</>;
}

export function Problems() {
  const found = useStore(problems);
  const npm = useTask((args: string[]) => run('npm install', args).then(() => problems.set([])));
  if (found.length === 0) return <p class="empty">{t('noProblems')}</p>;
  return (
    <ul class="results">
      {found.map(({ place, message, install }) => (
        <li>
          <Badge tone="danger">{t('error')}</Badge>
          <div>
            {place && <PlaceLink place={place} />} <UserText text={message} />
            {install && <ErrorNotice error={npm.error} />}
          </div>
          {install && (
            <Button isBusy={npm.isBusy} onClick={() => npm.run(install)}>{t('install')}</Button>
          )}
        </li>
      ))}
    </ul>
  );
}

export function Tests() {
  const results = useStore(testResults);
  if (results.length === 0) return <p class="empty">{t('noTests')}</p>;
  return (
    <ul class="results">
      {results.map(({ title, passed, gas_used, steps, failure, file }) => (
        <li>
          <Badge tone={passed ? 'good' : 'danger'}>{t(passed ? 'passed' : 'failed')}</Badge>
          <div>
            <UserText text={title} />
            {failure && (
              <p class="small">
                <PlaceLink place={{ path: file.replace(/^\.\//, ''), line: failure.line }} />{' '}
                <Located text={t('mismatch', failure)} />
              </p>
            )}
            {steps.flatMap(({ logs }) => logs ?? [])
              .map((log) => <p class="mono muted"><UserText text={log} /></p>)}
          </div>
          <span class="muted small numeric">{t('gasUsed', { gas: formatNumber(gas_used) })}</span>
        </li>
      ))}
    </ul>
  );
}

export function Findings() {
  const on = useStore(chain);
  const [tick, setTick] = useState(0);
  useEffect(() => {
    const timer = setInterval(() => setTick(Date.now()), FINDINGS_MS);
    return () => clearInterval(timer);
  }, []);
  const query = useQuery(async () => {
    const answer = await client(on).call('monitor.findings', {});
    return ('items' in answer ? answer.items : answer).filter(({ active }) => active);
  }, [on], tick);
  const tones = { info: 'info', warning: 'warning', critical: 'danger' } as const;
  if (query.data?.length === 0) return <p class="empty">{t('noFindings')}</p>;
  return (
    <Loaded query={query}>{(findings) => (
      <ul class="results">
        {findings.map(({ number, severity, kind, contract, method, message, fix, tx }) => (
          <li key={number}>
            <Badge tone={tones[severity]}>{t(severity)}</Badge>
            <div>
              <code>{kind}</code> {contract && <Address value={contract} />}{' '}
              <code><UserText text={method} /></code>
              <p><UserText text={message} /></p>
              <p class="muted small"><UserText text={fix} /></p>
            </div>
            {tx && <Button onClick={() => debug(tx)}>{t('stepThrough')}</Button>}
          </li>
        ))}
      </ul>
    )}</Loaded>
  );
}
