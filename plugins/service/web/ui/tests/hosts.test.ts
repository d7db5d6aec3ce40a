// SPDX-License-Identifier: Apache-2.0
// What only a deployment can show: fees, a host that fails, and every view on a phone.
import assert from 'node:assert/strict';
import { Client, parseAmount } from '@vtchain/client';
import type { Page } from 'playwright-core';
import { ON_HOSTS, screenshots, test, until, type Session } from './support/index.js';
import { findCutOff, findEnglish } from './support/phone.js';
import { fundedKey, go, openWallet, press, refuses, reviewPayment } from './wallet.js';

async function hasLoaded(page: Page): Promise<void> {
  await page.getByRole('heading', { level: 1 }).waitFor();
  await page.locator('.empty > .spinner').first().waitFor({ state: 'detached' });
  assert.deepEqual(await page.locator('.notice.danger').allInnerTexts(), [], page.url());
}

/** Opens each entry of a navigation, so that a new view is checked without a new test. */
async function tour(page: Page, name: string, depth = 0): Promise<number> {
  await hasLoaded(page);
  const links = await page.getByRole('navigation').nth(depth).getByRole('link').all();
  for (const link of links) {
    await link.click();
    await link.and(page.locator('[aria-current]')).waitFor();
    await hasLoaded(page);
    const view = (await link.innerText()).toLowerCase().replace(/\W+/g, '-');
    await screenshots(page, `${name}-${view}`);
  }
  return links.length;
}

async function paymentInChinese({ network, page }: Session): Promise<void> {
  const dialog = page.getByRole('dialog');
  const payer = await fundedKey(network, 'payer', '100');
  const { address: payee } = await network.cli<{ address: string }>(
    'key', 'new', 'payee', '--no-password');
  const gas = async () => parseAmount(await network.client().balance(payer, 'BVG'), 8);
  const had = await gas();
  await openWallet({ network, page }, 'payer');
  await press(page, '中文');
  await network.kill('node2');
  await go(page, '转账');
  await page.getByLabel('收款方').fill(payee);
  await page.getByLabel('金额').fill('0.000000001');
  await press(page, '核对');
  await page.getByRole('alert').waitFor();
  await screenshots(page, 'wallet-mistake');
  await page.getByLabel('金额').fill('12.5');
  await press(page, '核对');
  // The least fee is 0.0002 BVG, and the charge for a transfer 0.001.
  await dialog.locator('dt:text-is("手续费") + dd').getByText('0.0012 BVG').waitFor();
  await screenshots(page, 'wallet-review');
  await press(dialog, '签名并发送');
  await dialog.getByText('最终确认').first().waitFor();
  await screenshots(page, 'wallet-paid');

  await network.restart();
  for (const { name, api } of network.nodes) {
    await until(`${name} has the payment`, async () =>
      await new Client({ nodes: [api] }).balance(payee) === '12.499875');
  }
  assert.equal(had - await gas(), parseAmount('0.0012', 8));
}

async function paymentWithoutGas({ network, page }: Session): Promise<void> {
  const { address } = await network.cli<{ address: string }>(
    'key', 'new', network.keyFile('gasless'), '--no-password');
  await network.cli('tx', 'send', address, '10', '--key', 'alice');
  await openWallet({ network, page }, 'gasless');
  await go(page, 'Send');
  await reviewPayment(page, network.address('bob'), '1');
  await page.getByText('you lack 0.0012').waitFor();
  await screenshots(page, 'wallet-no-gas');
  await refuses(page, 'Fees are paid in BVG');
}

async function walletViews(session: Session): Promise<void> {
  const { network, page } = session;
  await page.goto(network.urls.wallet);
  await page.getByText('Create a new wallet').waitFor();
  await screenshots(page, 'wallet-welcome');
  await openWallet(session, 'erin');
  assert.ok(await tour(page, 'wallet-view') >= 12);
  await go(page, 'Exchange');
  assert.ok(await tour(page, 'wallet-exchange', 1) >= 6);
}

async function explorerViews({ network, page }: Session): Promise<void> {
  const erin = network.address('erin');
  const { id, height } = await network.cli('tx', 'send', erin, '7.25', '--key', 'dave');
  await network.indexed();
  await page.goto(network.urls.explorer);
  assert.ok(await tour(page, 'explorer') >= 11);
  for (const [path, text] of [
    [`tx/${id}`, '0.0012 BVG'], [`block/${height}`, '7.25'], [`account/${erin}`, '7.24'],
    ['search?q=BVG', 'BVG'],
  ] as const) {
    await page.goto('about:blank');
    await page.goto(`${network.urls.explorer}#/main/${path}`);
    await page.getByRole('main').getByText(text).first().waitFor();
    await hasLoaded(page);
    await screenshots(page, `explorer-${/\w+/.exec(path)![0]}`);
  }
}

async function plantedFaults({ page }: Session): Promise<void> {
  await page.setContent(`<!doctype html><p>付款 12 BVC <bdi class="user-text">Green tea</bdi></p>
    <p>付款 pending</p><input placeholder="Amount"><p role="alert">Refused</p>
    <button>好</button><button id="far" style="position: absolute; left: 380px">好</button>
    <button id="narrow"
      style="width: 20px; overflow: hidden; white-space: pre">签名并发送</button>`);
  assert.match((await findCutOff(page.mainFrame())).join('\n'),
    /^html.* overflows by .*\n.*id="far".*\n.*id="narrow".*$/);
  assert.deepEqual(await findEnglish(page.mainFrame(), true),
    ['付款 pending', 'Amount', 'Refused'].map((text) => `this is not translated: ${text}`));
}

if (ON_HOSTS) {
  test('hosts: the checks of a page find planted faults', plantedFaults);
  test('hosts: a payment in Chinese costs the reviewed fee, with a host down', paymentInChinese);
  test('hosts: an account without gas is told what it lacks', paymentWithoutGas);
  test('hosts: every view of the wallet', walletViews);
  test('hosts: every view of the explorer', explorerViews);
}
