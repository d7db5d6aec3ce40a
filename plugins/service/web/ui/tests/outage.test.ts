// SPDX-License-Identifier: Apache-2.0
// The wallet and the explorer while the node is slow, fails, or cannot open one of its chains.
import assert from 'node:assert/strict';
import { rpcCodes, TOKEN, type ApiChainSummary } from '@vtchain/client';
import type { Page } from 'playwright-core';
import { refuse } from './explorer/helpers.js';
import { test, until } from './support/index.js';
import {
  createSubchain, editAnswers, fundedKey, go, look, openWallet, press, reviewMove, reviewPayment,
} from './wallet.js';

const warningOf = (page: Page) => page.getByText('A chain is unavailable');

/** Returns the function that ends the outage. */
async function closeChain(page: Page, closed: string) {
  const restore = await editAnswers<{ chains: ApiChainSummary[] }>(page, 'node.status', (node) => ({
    ...node,
    chains: node.chains.filter(({ name }) => name !== closed),
    chains_complete: false,
  }));
  await warningOf(page).waitFor();
  return restore;
}

/** Holds back all requests to the node while `act` runs. */
async function whileSlow(page: Page, act: () => Promise<unknown>) {
  let release = () => {};
  const released = new Promise<void>((resolve) => (release = resolve));
  await page.route('**/rpc', (route) => released.then(() => route.fallback()).catch(() => {}));
  await act();
  release();
  await page.unrouteAll({ behavior: 'ignoreErrors' });
}

/** The payload of the next transaction that the page asks the node to simulate. */
async function simulation(page: Page): Promise<string> {
  const request = await page.waitForRequest((sent) => /tx\.simulate/.test(sent.postData() ?? ''));
  return request.postDataJSON().params.payload;
}

test('outage: a review is dropped when its chains change', async (session) => {
  const { network, page } = session;
  const dialog = page.getByRole('dialog');
  await fundedKey(network, 'hasty', '50');
  const payee = await fundedKey(network, 'patient', '1');
  await createSubchain(network, 'slow');
  await network.cli('contract', 'new', 'tally');
  const { contract } = await network.cli('contract', 'deploy', 'tally', '--key', 'alice');
  await openWallet(session, 'hasty');

  // The form asks the node about a contract before it opens the review of a payment to it.
  for (const field of ['To chain', 'From chain']) {
    await reviewMove(page, 'main', 'main', TOKEN, contract as string);
    await dialog.getByRole('button', { name: 'Sign and send' }).waitFor();
    await press(dialog, 'Cancel');
    await whileSlow(page, async () => {
      await press(page, 'Review');
      await page.locator('button[aria-busy=true]').waitFor();
      await page.getByLabel(field).selectOption('slow');
    });
    await page.locator('button[aria-busy=true]').waitFor({ state: 'detached' });
    assert.equal(await dialog.count(), 0, field);
  }

  // The browser's history changes the chain behind an open dialog.
  await page.goto(`${network.urls.wallet}#/keys?chain=slow`);
  await page.goto(`${network.urls.wallet}#/keys?chain=main`);
  await page.getByLabel('New key').fill(payee);
  await press(page, 'Review the offer');
  await dialog.waitFor();
  await page.goBack();
  await dialog.waitFor({ state: 'detached' });

  // A payment that was sent must not stay in the form.
  await page.goto(`${network.urls.wallet}#/send?chain=slow`);
  await page.goto(`${network.urls.wallet}#/send?chain=main`);
  await reviewPayment(page, payee, '1');
  await press(dialog, 'Sign and send');
  await dialog.getByText('Final in block').waitFor();
  await page.goBack();
  await dialog.waitFor({ state: 'detached' });
  await until('the form is empty', async () => !(await page.getByLabel('Amount').inputValue()));
});

test('outage: a late request does not replace the open review', async (session) => {
  const { network, page } = session;
  const dialog = page.getByRole('dialog');
  const payee = await fundedKey(network, 'constant', '1');
  await page.clock.install();
  await openWallet(session);
  await go(page, 'Send');
  const original = simulation(page);
  await reviewPayment(page, payee, '1.25');
  await dialog.getByText('1.25').first().waitFor();

  // The form behind the dialog stands in for a second form whose node answers late.
  const amount = page.getByLabel('Amount');
  await amount.evaluate((input: HTMLInputElement) => (input.value = '7.75'));
  await amount.dispatchEvent('input');
  await amount.evaluate((input: HTMLInputElement) => input.form!.requestSubmit());

  // A review that stays open is built again from its action.
  const renewal = simulation(page);
  await page.clock.fastForward('04:31');
  assert.equal(await renewal, await original);
});

test('outage: the send form follows the links between chains', async (session) => {
  const { network, page } = session;
  const payee = await fundedKey(network, 'distant', '1');
  await createSubchain(network, 'slow');
  await openWallet(session);
  const to = page.getByLabel('To chain');

  for (const method of ['subchain.list', 'move.list']) {
    const message = `${method} is broken`;
    await refuse(page, new RegExp(`^${method}$`), rpcCodes.params, message);
    await go(page, 'Send');
    await page.getByText(message).waitFor();
    await look(page, `failed-${method}`);
    await page.unrouteAll({ behavior: 'ignoreErrors' });
    await page.getByText(message).waitFor({ state: 'detached' });
  }

  await to.selectOption('slow');
  await page.getByLabel('Recipient').fill(payee);
  await page.getByLabel('Amount').fill('1');
  let answers = 0;
  const restore = await editAnswers<object[]>(page, 'subchain.list', (entries) => {
    answers++;
    return entries.map((entry) => ({ ...entry, archived: true }));
  });
  await until('the wallet has used an answer, and asks again', () => answers > 1);
  await press(page, 'Review');
  await page.getByText('The destination chain cannot be reached').waitFor();
  assert.equal(await to.inputValue(), 'slow');
  await restore();
});

test('outage: a payment stays on its route', async (session) => {
  const { network, page } = session;
  const dialog = page.getByRole('dialog');
  const address = await fundedKey(network, 'uneasy', '50');
  const payee = await fundedKey(network, 'standby', '1');
  await createSubchain(network, 'slow');
  await network.cli('tx', 'send', address, '2', '--chain', 'slow', '--key', 'alice');
  await openWallet(session, 'uneasy');
  const fillPayment = async () => {
    await page.getByLabel('Recipient').fill(payee);
    await page.getByLabel('Amount').fill('1');
  };

  await go(page, 'Send');
  await page.getByLabel('To chain').selectOption('slow');
  await fillPayment();
  let restore = await closeChain(page, 'slow');
  await press(page, 'Review');
  await page.getByText('The destination chain cannot be reached').waitFor();
  await look(page, 'destination-unavailable');
  await restore();
  await warningOf(page).waitFor({ state: 'detached' });

  await go(page, 'Send');
  restore = await closeChain(page, 'main');
  await page.getByText('Continue on another chain').waitFor();
  await look(page, 'chain-unavailable');
  await page.getByRole('link', { name: 'slow', exact: true }).click();
  await fillPayment();
  await press(page, 'Review');
  await dialog.getByRole('button', { name: 'Sign and send' }).waitFor();
  await restore();
});

test('outage: the explorer does not say that a payment is unknown', async ({ network, page }) => {
  const restore = await editAnswers<object>(page, 'node.status',
    (node) => ({ ...node, chains_complete: false }));
  await page.goto(`${network.urls.explorer}#/main/search?q=${'5'.repeat(64)}`);
  await page.getByText('A chain could not be searched').waitFor();
  await restore();
  await page.goto(`${network.urls.explorer}#/main/search?q=${'6'.repeat(64)}`);
  await page.getByText('Nothing was found').waitFor();
});

test('outage: the pages say that a node lags', async (session) => {
  const { network, page } = session;
  const lag = () =>
    editAnswers<object>(page, 'chain.status', (status) => ({ ...status, caught_up: false }));
  await openWallet(session);
  let restore = await lag();
  const balances = page.getByText(/^Balances on main.* may be out of date/);
  await balances.waitFor();
  await look(page, 'lag');
  await restore();
  await balances.waitFor({ state: 'detached' });

  await page.goto(`${network.urls.explorer}#/main/account/${network.address('bob')}`);
  restore = await lag();
  await page.getByText('This page is not live').waitFor();
  await restore();
  await page.getByText('This page is not live').waitFor({ state: 'detached' });
});
