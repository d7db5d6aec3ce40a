// SPDX-License-Identifier: Apache-2.0
import type { Locator, Page } from 'playwright-core';
import type { Network } from '../support/index.js';

/** Goes to a view such as 'main/blocks'. The page loads only the first time. */
export async function open(page: Page, network: Network, view: string): Promise<void> {
  await page.goto(`${network.urls.explorer}#/${view}`);
}

/** Waits until the content has all these texts, and nothing is still loading. */
export async function shows(scope: Page | Locator, ...texts: string[]): Promise<void> {
  const content = 'goto' in scope ? scope.getByRole('main') : scope;
  for (const text of texts) {
    await content.getByText(text).filter({ visible: true }).first().waitFor();
  }
  await content.locator('.spinner').first().waitFor({ state: 'detached' });
}

export function card(page: Page, title: string): Locator {
  return page.locator('.card', { has: page.getByRole('heading', { name: title, exact: true }) });
}

export function marked(page: Page, title: string, mark: string): Promise<void> {
  return card(page, title).getByRole('link', { name: mark, exact: true }).waitFor();
}

/** Makes the node lie: the page gets the edited result of one method. Returns the undo. */
export async function falsify<T>(page: Page, method: string, edit: (result: T) => void) {
  await page.route('**/rpc', async (route) => {
    if (!route.request().postData()?.includes(`"${method}"`)) return route.fallback();
    const json = (await (await route.fetch()).json()) as { result?: T };
    if (json.result) edit(json.result);
    return route.fulfill({ json });
  });
  return () => page.unrouteAll({ behavior: 'ignoreErrors' });
}

/** Makes the node answer some methods with an error. */
export async function refuse(page: Page, methods: RegExp, code: number, message = 'refused') {
  await page.route('**/rpc', (route) => {
    const { id, method } = route.request().postDataJSON();
    if (!methods.test(method)) return route.fallback();
    return route.fulfill({ json: { jsonrpc: '2.0', id, error: { code, message } } });
  });
}

/** Returns the id of a payment from dave whose receipt a block proves. */
export async function pay(network: Network, to: string, ...more: string[]): Promise<string> {
  const words = ['tx', 'send', to, ...more, '--key', 'dave', '--wait', 'executed'];
  return (await network.cli<{ id: string }>(...words)).id;
}
