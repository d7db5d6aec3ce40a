// SPDX-License-Identifier: Apache-2.0
import { setTimeout as sleep } from 'node:timers/promises';
import type { Browser, BrowserContext, BrowserContextOptions, Page } from 'playwright-core';
import { faultsOfLooks, WIDTHS } from './looks.js';
import { type Network, ON_HOSTS, PATIENCE_MS } from './network.js';

/** What the console shows while nodes are away. */
export const CONNECTION_ERRORS = /net::ERR_|status of 50[23]/;

/** How long a whole test may take on the hosts. */
const DEADLINE_MS = 4 * PATIENCE_MS;

export interface Session {
  network: Network;
  /** An empty tab in a fresh profile: English, light, 1280 pixels wide or 390 on the hosts. */
  page: Page;
  context: BrowserContext;
  /** Opens a tab in another fresh profile, as on a second computer. */
  newPage(options?: BrowserContextOptions): Promise<Page>;
  /** Tolerates the errors and policy violations that this test provokes. */
  allowErrors(...patterns: RegExp[]): void;
  /** Runs `action` when the test has ended and its pages are closed. */
  defer(action: () => Promise<void>): void;
  /** The errors and policy violations so far, also the tolerated ones. */
  errors: readonly string[];
}

function isLocal(url: string): boolean {
  const { protocol, hostname } = new URL(url);
  return !/^(http|ws)s?:$/.test(protocol) || ['127.0.0.1', 'localhost'].includes(hostname);
}

async function missDeadline(): Promise<never> {
  await sleep(DEADLINE_MS, undefined, { ref: false });
  throw new Error(`the test has not ended within ${DEADLINE_MS / 1000} s`);
}

/** Runs one test, and throws if it fails or if any of its pages misbehaves. */
export async function runSession(
  browser: Browser,
  network: Network,
  body: (session: Session) => Promise<void>,
): Promise<void> {
  const errors: string[] = [];
  const escapes: string[] = [];
  const allowed: RegExp[] = [];
  const deferred: (() => Promise<void>)[] = [];
  const newPage = async (options?: BrowserContextOptions) => {
    const context = await browser.newContext({
      viewport: { width: ON_HOSTS ? WIDTHS.phone : WIDTHS.wide, height: 800 },
      locale: 'en-GB', reducedMotion: 'reduce', ...options,
    });
    context.setDefaultTimeout(PATIENCE_MS);
    // Chromium reports each violation of the content security policy as a console error.
    context.on('console', (message) => {
      if (message.type() === 'error') errors.push(`${message.text()} (${message.location().url})`);
    });
    context.on('weberror', (thrown) => errors.push(thrown.error().stack ?? `${thrown.error()}`));
    const checkRequest = (url: string) => isLocal(url) || escapes.push(`a request to ${url}`);
    context.on('requestfinished', (request) => checkRequest(request.url()));
    context.on('requestfailed', (request) => {
      if (!/csp|BLOCKED_BY/i.test(request.failure()?.errorText ?? '')) checkRequest(request.url());
    });
    return context.newPage();
  };
  const problems = () => [...escapes, ...faultsOfLooks,
    ...errors.filter((error) => !allowed.some((pattern) => pattern.test(error)))];
  faultsOfLooks.clear();

  try {
    const page = await newPage();
    const allowErrors = (...patterns: RegExp[]) => void allowed.push(...patterns);
    const defer = (action: () => Promise<void>) => void deferred.push(action);
    const session = { network, page, context: page.context(), newPage, allowErrors, defer, errors };
    await Promise.race([body(session), ...ON_HOSTS ? [missDeadline()] : []]);
    if (problems().length > 0) throw new Error(`a page misbehaved: ${problems().join('\n')}`);
  } catch (error) {
    for (const problem of problems()) console.log(`  the browser reports: ${problem}`);
    for (const page of browser.contexts().flatMap((context) => context.pages())) {
      const text = await page.innerText('body', { timeout: 2000 }).catch(() => '');
      console.log(`  ${page.url()} shows: ${text.replace(/\s+/g, ' ').slice(0, 1500)}`);
    }
    throw error;
  } finally {
    await Promise.all(browser.contexts().map((context) => context.close()));
    for (const action of deferred) await action();
  }
}
