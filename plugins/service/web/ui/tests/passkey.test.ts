// SPDX-License-Identifier: Apache-2.0
// Passkeys in Chromium's virtual authenticator.
import assert from 'node:assert/strict';
import { encodePayload, kinds, rpcCodes, toHex } from '@vtchain/client';
import type { Page } from 'playwright-core';
import { refuse } from './explorer/helpers.js';
import { test, until, type Network } from './support/index.js';
import {
  addAccount, addAuthenticator, ask, confirm, createSubchain, decline, fundedKey, go, look,
  openWallet, press, refuses, reviewAttestation, reviewMove, reviewPayment, useKeyFor, walletWindow,
} from './wallet.js';

const PAYMENTS = Number(process.env.VT_PASSKEY_PAYMENTS ?? 0);

async function expectObstacle(page: Page, text: string): Promise<void> {
  const dialog = page.getByRole('dialog');
  await go(page, 'Accounts');
  await press(page, 'Add an account');
  await dialog.getByLabel('Type').selectOption('passkey');
  await press(dialog, 'Add');
  await dialog.getByRole('alert').getByText(text).waitFor();
  await look(page, 'no-passkey');
  await page.keyboard.press('Escape');
}

async function allowPasskeys(network: Network): Promise<void> {
  const listed = async () => (await network.client().call('chain.params', {})).parameters
    .find(({ name }) => name === 'chain.signatures')!.value;
  if ((await listed()).includes('passkey')) return;
  await network.cli('chain', 'set', 'main', `chain.signatures=${await listed()}, passkey`,
    '--at', '+100', '--key', 'alice');
  await until('the chain has passkeys', async () => (await listed()).includes('passkey'));
}

async function shownAddress(page: Page): Promise<string> {
  await go(page, 'Overview');
  return /vt1\w{40}/.exec(await page.locator('.hero').innerText())![0];
}

if (PAYMENTS === 0) {
  test('passkey: the wallet says that an IP address cannot have one', async (session) => {
    await openWallet(session);
    await expectObstacle(session.page, '127.0.0.1 is an IP address');
  });
} else {
  test('passkey: it pays, is found again, and takes over an account', async (session) => {
    const { network, page } = session;
    const [node, dialog] = [network.client(), page.getByRole('dialog')];
    const setVerified = await addAuthenticator(page);
    const nothing = async () => undefined;
    await openWallet(session);
    await expectObstacle(page, 'No chain of this node accepts passkeys');
    await allowPasskeys(network);
    await addAccount(page, 'passkey', 'Phone', async () => {
      await dialog.getByText('A passkey works only on localhost').waitFor();
      await look(page, 'new-passkey');
    });
    const phone = await shownAddress(page);
    await network.cli('tx', 'send', phone, '1000', '--key', 'alice');
    await network.giveGas(phone);
    const shop = await fundedKey(network, 'shop', '1');
    const before = Number(await node.balance(shop));

    await go(page, 'Send');
    await reviewPayment(page, shop, '1');
    await setVerified(false);
    await press(dialog, 'Sign and send');
    await dialog.getByText('The passkey did not answer').waitFor();
    await setVerified(true);
    await confirm(page, 'Pay 1 BVC');
    for (let paid = 1; paid < PAYMENTS; paid++) {
      await reviewPayment(page, shop, '1');
      await confirm(page, 'Pay 1 BVC');
    }
    // The main chain burns 0.001 % of a payment.
    await until('the shop has every payment, once', async () =>
      Math.abs(Number(await node.balance(shop)) - before - PAYMENTS * 0.99999) < 1e-6);
    console.log(`  ${PAYMENTS} passkey payments of ${PAYMENTS} succeeded`);

    await page.getByLabel(/^(Chain|From chain)$/).selectOption('trade');
    await reviewPayment(page, shop, '1');
    await dialog.getByText('The chain trade does not accept passkeys').waitFor();

    // A browser that has lost its storage still has the passkey.
    await page.evaluate(() => localStorage.clear());
    await page.goto('about:blank');
    await openWallet(session);
    await addAccount(page, 'oldPasskey', 'Found', nothing);
    assert.equal(await shownAddress(page), phone);

    await network.pending('account', 'rotate', '--to', phone, '--key', network.keyFile('shop'));
    await useKeyFor(page, 'Found', shop, 'Shop');
    await go(page, 'Keys');
    await press(page, 'Take over the account');
    await confirm(page, 'Take over this account');
    await page.getByText('Prepare for a lost key').waitFor();
    await look(page, 'passkey-keys');
    await until('the passkey owns the account', async () =>
      (await node.call('account.keys', { address: shop })).key === phone);
  });

  test('passkey: transfers between chains, guardians and a foreign reader key', async (session) => {
    const { network, page, context } = session;
    const dialog = page.getByRole('dialog');
    const nothing = async () => undefined;
    await allowPasskeys(network);
    await createSubchain(network, 'branch', 3);
    await addAuthenticator(page);
    await openWallet(session);
    await addAccount(page, 'passkey', 'Tablet', nothing);
    const tablet = await shownAddress(page);
    await addAccount(page, 'passkey', 'Phone', nothing);
    const phone = await shownAddress(page);
    await network.cli('tx', 'send', phone, '100', '--key', 'alice');

    await go(page, 'Keys');
    const warning = page.getByText('needs guardians that are passkeys of localhost too');
    for (const [guardians, state] of [[tablet, 'visible'], ['alice', 'detached']] as const) {
      await page.getByLabel('Guardians').fill(guardians);
      await press(page, 'Review the guardians');
      await confirm(page, 'Let 1 of these guardians');
      await warning.waitFor({ state });
    }

    // The subchain accepts no passkeys, and the wallet has no other key left to deliver with.
    await go(page, 'Accounts');
    await press(page.getByRole('row').filter({ hasText: 'alice' }), 'Manage');
    await dialog.getByText('Remove the account').click();
    await dialog.getByLabel('I have a copy of its key file').check();
    await press(dialog, 'Remove');
    const bob = network.address('bob');
    await reviewMove(page, 'main', 'branch', 'BVC', 'Phone');
    await refuses(page, 'The chain branch does not accept passkeys');
    await reviewMove(page, 'main', 'branch', 'BVC', bob);
    await confirm(page, 'Move 10 BVC', 'It has arrived on branch');
    // Until the list has been read again, it offers to complete this one too.
    await page.getByRole('row', { name: /main → branch.*Arrived/ }).waitFor();

    // This transfer is left undelivered.
    await refuse(page, /^move\.proof$/, rpcCodes.denied);
    await reviewMove(page, 'main', 'branch', 'BVC', bob);
    await confirm(page, 'Move 10 BVC', 'The node refused access');
    await page.unrouteAll({ behavior: 'ignoreErrors' });
    // A restarted node has no state to prove, which ends the wait early.
    await refuse(page, /^move\.proof$/, rpcCodes.not_found);
    await press(page, 'Complete');
    await confirm(page, 'Ask the validators', 'The transfer has not arrived yet');
    await page.unrouteAll({ behavior: 'ignoreErrors' });
    await reviewAttestation(page, 'Complete');
    await dialog.getByText(phone).first().waitFor();
    await confirm(page, 'Ask the validators', 'It has arrived on branch');
    // After a slow answer, either side may have changed to a node that lags.
    await until('bob has both transfers', async () =>
      (await network.client('branch').balance(bob, 'BVC@main')) === '20');

    const payload = toHex(encodePayload({ kind: 'reader_key', payload: { key: '09'.repeat(32) } }));
    const transactions = [{ kind: kinds.reader_key.code, payload }];
    const { origin } = new URL(network.urls.wallet);
    await page.goto(network.urls.explorer);
    const asked = ask(page, origin, { method: 'sign', chain: 'main', transactions });
    await (await walletWindow(context)).getByText('Whoever made this key can read').waitFor();
    await decline(context);
    await asked;
  });
}
