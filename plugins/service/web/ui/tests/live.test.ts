// SPDX-License-Identifier: Apache-2.0
import assert from 'node:assert/strict';
import type { Page } from 'playwright-core';
import { bid, callSale, frameOf, openSale, sees } from './live.js';
import { checkAccessibility, screenshots, test, until } from './support/index.js';
import { approve, openWallet, setUpWallet, walletWindow } from './wallet.js';

const SECOND = '#/lot/%E4%BA%8C?a=1&b=2%25';

async function isAt(page: Page, route: string): Promise<void> {
  await until(`the page and the address are at '${route}'`, async () => {
    const view = new URLSearchParams(page.url().split('?')[1]).get('view') ?? '';
    const shown = await page.frames()[1]!.innerText('output');
    return view === route.slice(1) && shown === `at ${route}`.trim();
  });
}

test('live: a view survives Back, a reload and sharing', async (session) => {
  const { network, page } = session;
  let frame = await openSale(network, page);
  await frame.getByRole('link', { name: 'One' }).click();
  await isAt(page, '#/lot/1');
  assert.ok(page.url().endsWith('#/main/sale?view=/lot/1'), page.url());
  await frame.getByRole('link', { name: 'Two' }).click();
  await isAt(page, SECOND);
  await frame.evaluate('location.hash = "#/own"');
  await isAt(page, '#/own');
  await page.evaluate('history.back()');
  await isAt(page, SECOND);

  const other = await session.newPage();
  await other.goto(page.url());
  await isAt(other, SECOND);
  await page.reload();
  await isAt(page, SECOND);
  for (const [move, route] of [['back', '#/lot/1'], ['back', ''], ['forward', '#/lot/1']]) {
    await page.evaluate(`history.${move}()`);
    await isAt(page, route!);
  }

  frame = await frameOf(page);
  await frame.evaluate('vtchain.route = "#/set"');
  await isAt(page, '#/set');
  await page.getByRole('link', { name: 'Details and contracts' }).click();
  await page.getByRole('link', { name: 'Application', exact: true }).click();
  await isAt(page, '#/set');
  await frame.evaluate('window.isOld = true; location.reload()');
  await until('the frame starts again', () => frame.evaluate('!window.isOld && !!seen'));
  await isAt(page, '#/set');
});

test('live: eight tabs all load and get each event', async ({ network, context }) => {
  const frames = [];
  while (frames.length < 8) frames.push(await openSale(network, await context.newPage()));
  await bid(network, 1);
  await callSale(network, 'nudge');
  await network.cli('tx', 'send', network.address('bob'), '1', '--key', 'alice');
  await bid(network, 2);
  for (const frame of frames) await sees(frame, 'Bid1 Outbid1 . . Bid2 Outbid2 .');
});

test('live: a page that is not live says so, and catches up', async (session) => {
  const { network, page, context, allowErrors } = session;
  allowErrors(/status of 429/);
  await context.route('**/events?*', (route) => route.fulfill({ status: 429 }));
  const frame = await openSale(network, page);
  const warning = page.getByText('This page is not live');
  await warning.waitFor();
  await frame.waitForFunction('vtchain.live === false');
  await checkAccessibility(page);
  await screenshots(page, 'live-stale');
  await bid(network, 3);
  await context.unrouteAll();
  await sees(frame, 'Bid3 Outbid3 .');
  await warning.waitFor({ state: 'detached' });
  assert.equal(await frame.evaluate('vtchain.live'), true);

  const wallet = await context.newPage();
  await openWallet({ network, page: wallet });
  await page.goto(network.urls.explorer);
  await page.locator('table').first().waitFor();
  await context.route('**/rpc', (route) => route.fulfill({ status: 429 }));
  for (const tab of [page, wallet]) await tab.getByText('This page is not live').waitFor();
  await context.unrouteAll();
  for (const tab of [page, wallet]) {
    await tab.getByText('This page is not live').waitFor({ state: 'detached' });
  }
});

test('live: a customer gets her notices, also those that she has missed', async (session) => {
  const { network, page, context } = session;
  await page.setViewportSize({ width: 390, height: 800 });
  await setUpWallet(session, 'dave');
  await bid(network, 41, 'dave');
  const frame = await openSale(network, page);
  const top = async () => (await page.locator('iframe').boundingBox())!.y;
  assert.ok(await top() < 110, `the client takes ${await top()} pixels`);
  await screenshots(page, 'live-guest');
  await page.getByRole('button', { name: 'Connect the wallet' }).click();
  await approve(context);
  await page.getByRole('button', { name: 'Notices: 1 new' }).waitFor();
  await bid(network, 42, 'carol');
  await bid(network, 43, 'dave');
  await page.getByText('Somebody has bid 43, which is more than you.').waitFor();
  assert.ok(await top() < 110, `the client takes ${await top()} pixels`);
  await checkAccessibility(page);
  await screenshots(page, 'live-toast');

  await page.getByRole('button', { name: '中文' }).click();
  const signing = frame.evaluate('vtchain.call("counter", "nudge").catch(() => 0)');
  const signer = await walletWindow(context);
  await signer.locator('html[lang=zh-CN]').waitFor();
  await signer.close();
  await signing;

  await page.goto('about:blank');
  await bid(network, 44, 'dave');
  await openSale(network, page);
  await page.getByRole('button', { name: '通知：3 条未读' }).click();
  await page.getByRole('dialog').getByText('有人出价 41，高于您的出价。').waitFor();
  assert.match(await page.getByRole('dialog').innerText(), /44.*43.*41/s);
  await checkAccessibility(page);
  await screenshots(page, 'live-notices');
  await page.keyboard.press('Escape');
  await page.getByRole('button', { name: '通知', exact: true }).waitFor();

  const wallet = await session.newPage();
  await openWallet({ network, page: wallet }, 'dave');
  await bid(network, 45, 'dave');
  await wallet.getByRole('button', { name: 'Notices: 4 new' }).waitFor();
  await screenshots(wallet, 'live-wallet');
  await wallet.getByRole('button', { name: 'Notices: 4 new' }).click();
  const note = wallet.getByRole('listitem').filter({ hasText: 'Somebody has bid 45' });
  await note.getByText(/called “\w+” of the contract/).waitFor();
  const [opened] = await Promise.all([
    wallet.context().waitForEvent('page'),
    note.getByRole('link', { name: 'Open main/sale' }).click(),
  ]);
  await frameOf(opened);
});
