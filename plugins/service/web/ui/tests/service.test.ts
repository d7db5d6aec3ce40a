// SPDX-License-Identifier: Apache-2.0
import assert from 'node:assert/strict';
import {
  checkAccessibility, CONNECTION_ERRORS, screenshots, test, until,
} from './support/index.js';

test('the policy stops inline scripts and other origins', async (session) => {
  const { page, network, errors } = session;
  session.allowErrors(/Content Security Policy/);
  await page.goto(network.urls.explorer);
  await page.getByRole('heading', { level: 1 }).waitFor();
  await checkAccessibility(page);
  await screenshots(page, 'service');
  const outcome = await page.evaluate(async (wallet) => {
    const script = document.createElement('script');
    script.textContent = 'document.title = "ran"';
    document.body.append(script);
    const fetched = await fetch(wallet, { mode: 'no-cors' }).then(() => true, () => false);
    return { ran: document.title === 'ran', fetched };
  }, network.urls.wallet);
  assert.deepEqual(outcome, { ran: false, fetched: false });
  await until('the violations are reported', () => errors.length >= 2);
});

test('another node takes over the pages', async ({ page, network, allowErrors }) => {
  allowErrors(CONNECTION_ERRORS);
  await network.kill('node1');
  const name = await until('a node answers', async () => {
    const response = await page.request.post(new URL('/rpc', network.urls.explorer).href,
      { data: { jsonrpc: '2.0', id: 1, method: 'node.status' } });
    return ((await response.json()) as { result?: { name: string } }).result?.name;
  });
  assert.equal(name, 'node2');
  await page.goto(network.urls.explorer);
  await page.getByRole('heading', { level: 1 }).waitFor();
});
