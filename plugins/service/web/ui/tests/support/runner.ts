// SPDX-License-Identifier: Apache-2.0
import { inspect } from 'node:util';
import { chromium } from 'playwright-core';
import { Hosts } from './hosts.js';
import { Network, ON_HOSTS } from './network.js';
import { runSession, type Session } from './session.js';

const tests: { name: string; body: (session: Session) => Promise<void> }[] = [];

/** Adds a test. Tests run one after another, in the order of their definition. */
export function test(name: string, body: (session: Session) => Promise<void>): void {
  tests.push({ name, body });
}

/** Returns a `test` for an example application. Its tests run only if VT_APP names it. */
export function appTests(application: string): typeof test {
  return process.env.VT_APP === application ? test : () => undefined;
}

function launch(network: Network) {
  return chromium.launch({
    executablePath: process.env.VT_CHROMIUM,
    args: ['--disable-gpu', '--no-proxy-server', ...network.browserOptions,
      '--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1, EXCLUDE localhost'],
  });
}

function startNetwork(): Promise<Network> {
  if (ON_HOSTS) return Hosts.deploy(Boolean(process.env.VT_SETTLEMENT));
  return Network.start([
    ...process.env.VT_SETTLEMENT ? ['--settlement'] : [],
    ...process.env.VT_PASSKEY_PAYMENTS ? ['--localhost'] : [],
    ...process.env.VT_ENROL ? ['--nodes', '1'] : [],
    ...process.env.VT_SIGN_IN ? ['--localhost', '--nodes', '1'] : [],
    ...process.env.VT_SOLIDITY ? ['--evm', '--nodes', '1'] : [],
    ...process.env.VT_HISTORY ? ['--nodes', '1'] : [],
    ...process.env.VT_APP ? ['--app', process.env.VT_APP] : [],
  ]);
}

/** Runs the tests whose names match VT_ONLY, and returns the exit code. */
export async function runTests(): Promise<number> {
  const chosen = tests.filter(({ name }) => new RegExp(process.env.VT_ONLY ?? '').test(name));
  const network = await startNetwork();
  const failures: string[] = [];
  process.once('SIGTERM', () => void network.stop().then(() => process.exit(1)));
  // A promise that a failed test leaves behind must not end the others.
  process.on('unhandledRejection', (error) =>
    failures.push(`FAIL: unhandled\n${inspect(error)}`));
  try {
    const browser = await launch(network);
    for (const { name, body } of chosen) {
      const start = performance.now();
      try {
        await runSession(browser, network, body);
        console.log(`ok: ${name} (${((performance.now() - start) / 1000).toFixed(1)} s)`);
      } catch (error) {
        failures.push(`FAIL: ${name}\n${inspect(error)}`);
        console.log(failures.at(-1));
      }
      await network.restart();
    }
    await browser.close();
  } finally {
    await network.stop();
  }
  // A report shows only the end of a log.
  for (const failure of failures) console.log(failure);
  console.log(`${chosen.length} tests, ${failures.length} failed`);
  for (const failure of failures) console.log(failure.split('\n', 2).join(': '));
  return failures.length > 0 || chosen.length === 0 ? 1 : 0;
}
