// SPDX-License-Identifier: Apache-2.0
// The wallet and the explorer while the node cannot open one of its chains.
import type { ApiChainSummary } from '@vtchain/client';
import type { Page } from 'playwright-core';
import { test } from './support/index.js';
import { createSubchain, editAnswers, fundedKey, go, look, openWallet, press } from './wallet.js';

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

test('outage: a payment stays on its route, and a key change warns', async (session) => {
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

  await go(page, 'Keys');
  await page.getByLabel('New key').fill(payee);
  await press(page, 'Review the offer');
  await dialog.getByText('Do not discard an old key').waitFor();
  await press(dialog, 'Cancel');
  await restore();
  await warningOf(page).waitFor({ state: 'detached' });

  await go(page, 'Send');
  restore = await closeChain(page, 'main');
  await page.getByText('Continue on another chain').waitFor();
  await look(page, 'chain-unavailable');
  await page.getByRole('link', { name: 'slow', exact: true }).click();
  await fillPayment();
  await press(page, 'Review');
  await dialog.getByText(/could not tell whether a recipient has replaced its key/).waitFor();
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
