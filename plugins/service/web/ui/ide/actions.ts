// SPDX-License-Identifier: Apache-2.0
// Building, testing and publishing. Each saves the open files first.
import type { Interface } from '@vtchain/client';
import { client, Store } from '../common/index.js';
import { account, chain, CommandError, hasCode, run } from './api.js';
import { nextVersion, parseManifest, type Manifest } from './manifest.js';
import { join, placesIn, problemsOf, type Problem } from './problems.js';
import { releaser } from './questions.js';
import { panel, testResults, type TestResult } from './results.js';
import { t } from './strings.js';
import { active, entries, filePaths, open, problems, saveAll, textOf } from './workspace.js';

export interface Package {
  package: string;
  size_bytes: number;
  interface: Interface;
}

export interface Deployed {
  contract: string;
  /** Of a Solidity contract, which has no version and no package. */
  ethereum_address?: string;
  version: number;
  package: string;
  interface: Interface;
}

/** The account that a development network certifies for publishing. */
export const DEVELOPER = 'alice';
/** Changes whenever something was published. */
export const releases = new Store(0);

function show(found: Problem[]): void {
  problems.set(found);
  if (found.length > 0) panel.set('problems');
}

/** Returns nothing if the source has errors, which then appear at their lines. */
export async function build(dir: string): Promise<Package | undefined> {
  await saveAll();
  try {
    const built = await run<Package>('contract build', [dir]);
    show([]);
    return built;
  } catch (error) {
    if (!(error instanceof CommandError)) throw error;
    show(problemsOf(error.details, dir, filePaths()));
  }
}

function failuresOf({ file, failure }: TestResult, dir: string): Problem[] {
  if (!failure) return [];
  const step = { path: file.replace(/^\.\//, ''), line: failure.line };
  return [step, ...placesIn(failure.got, dir, filePaths()).map(({ place }) => place)]
    .map((place) => ({ place, message: t('mismatch', failure) }));
}

export async function test(dir: string): Promise<void> {
  type Report = { tests: TestResult[] };
  await saveAll();
  testResults.set([]);
  const { tests } = await run<Report>('contract test', [dir]).catch((error: unknown) => {
    if (!(error instanceof CommandError)) throw error;
    const report = error.details as Partial<Report>;
    if (!report.tests) show(problemsOf(error.details, dir, filePaths()));
    return report;
  });
  // The user may have gone to another project meanwhile.
  if (!tests || !active.value?.path.startsWith(join(dir, ''))) return;
  problems.set(tests.flatMap((result) => failuresOf(result, dir)));
  testResults.set(tests);
  panel.set('tests');
}

/** The contract that a folder was last published as, on the chosen chain. */
export async function deploymentOf(dir: string): Promise<Deployed | null> {
  try {
    return await run<Deployed>('contract show', [dir], { chain: chain.value });
  } catch (error) {
    // The page's frame reports a node that is away.
    if (hasCode(error, 'bad_input', 'unreachable')) return null;
    throw error;
  }
}

export async function readManifest(dir: string): Promise<Manifest> {
  const entry = entries.value.find(({ path }) => path === join(dir, 'app.ini'));
  return parseManifest(entry ? await textOf(entry) : '');
}

/** Opens the manifest for the edit, so that the user sees it and can undo it. */
async function raiseVersion(dir: string, label: string): Promise<void> {
  const shown = active.value;
  await open(join(dir, 'app.ini'));
  const manifest = active.value!;
  const match = /^(\s*version\s*[=:]\s*["']?)/m.exec(manifest.state.doc.toString())!;
  const from = match.index + match[0].length;
  manifest.apply({ changes: { from, to: from + label.length, insert: nextVersion(label) } });
  if (shown) active.set(shown);
  await saveAll();
}

/** Publishes the first version of an application, or the next one. */
export async function publishApplication(dir: string): Promise<void> {
  await saveAll();
  const { name, version, contracts } = await readManifest(dir);
  const status = await client(chain.value).call('app.status', { name });
  const values = { name, chain: chain.value, title: String(status.version?.title ?? name) };
  const command = status.application ? 'app upgrade' : 'app publish';
  const send = releaser(command, [dir], { topic: 'replace', values });
  try {
    await send().catch(async (error: unknown) => {
      if (hasCode(error, 'no_app_certificate') && account.value === DEVELOPER) {
        await run('app prepare', [], { chain: chain.value });
      } else if (hasCode(error, 'version_exists')) {
        await raiseVersion(dir, version);
      } else {
        throw error;
      }
      return send();
    });
    problems.set([]);
  } catch (error) {
    // Only the build of the broken contract tells which folder its messages refer to.
    if (!hasCode(error, 'build_failed', 'bad_code', 'missing_tool')) throw error;
    for (const path of contracts.values()) if (!(await build(join(dir, path)))) break;
    throw error;
  }
  releases.set(releases.value + 1);
}
