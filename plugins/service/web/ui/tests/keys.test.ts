// SPDX-License-Identifier: Apache-2.0
// Replaced keys, recoveries and an issuer's controls, in the wallet and the explorer.
import assert from 'node:assert/strict';
import { screenshots, test, until } from './support/index.js';
import {
  confirm, fundedKey, go, look, openWallet, press, reviewPayment, useKeyFor,
} from './wallet.js';

test('keys: a new key takes over, names a guardian and objects to a recovery', async (session) => {
  const { network, page } = session;
  const account = await fundedKey(network, 'retired', '50');
  const key = await fundedKey(network, 'successor', '1');
  const guardian = await fundedKey(network, 'notary', '1');
  const keys = () => network.client().call('account.keys', { address: account });
  await network.cli('account', 'rotate', '--to', key, '--key', network.keyFile('retired'));
  await openWallet(session, 'successor');
  await useKeyFor(page, 'successor', account, 'Savings');
  await go(page, 'Keys');
  await press(page, 'Take over the account');
  await confirm(page, 'Take over this account');

  await page.getByLabel('Guardians').fill(guardian);
  await press(page, 'Review the guardians');
  await page.getByText('Let 1 of these guardians').waitFor();
  await look(page, 'guardians');
  await confirm(page, 'Let 1 of these guardians');
  await network.cli('account', 'recover', account, guardian, '--key', network.keyFile('notary'));
  await page.getByText('Guardians are recovering Savings on main').waitFor();
  await look(page, 'recovery');
  await press(page, 'Object');
  await confirm(page, 'Stop the recovery');
  await page.getByText('Guardians are recovering').waitFor({ state: 'detached' });
  await until('the recovery has ended', async () => (await keys()).recovery_key === null);
  assert.deepEqual((await keys()).guardians, [{ address: guardian, approves: null }]);

  await go(page, 'Send');
  await reviewPayment(page, guardian, '20');
  await press(page, 'Sign and send');
  await page.getByRole('dialog').getByText('Final in block').waitFor();
  await page.goto((await page.getByRole('dialog').getByRole('link').getAttribute('href'))!);
  await page.getByText('Signed by the key').waitFor();
  assert.match(await page.locator('main').innerText(),
    new RegExp(`From\\s+${account}\\s+Signed by the key\\s+${key}`));
  await screenshots(page, 'explorer-signer');
});

test('keys: holders see the controls, a freeze and a pause', async (session) => {
  const { network, page } = session;
  const issuer = await fundedKey(network, 'bank', '1000');
  const heir = await fundedKey(network, 'heir', '10');
  const holder = await fundedKey(network, 'customer', '1');
  const asset = `${issuer}/DEP`;
  const bank = (...words: string[]) =>
    network.cli('asset', ...words, '--key', network.keyFile('bank'));
  await bank('register', 'DEP', '--name', 'Deposit', '--controls', 'freeze,clawback,pause');
  await bank('issue', holder, '70', asset);
  await bank('freeze', holder, asset, '--reason', 'Court order 17');
  await openWallet(session, 'customer');
  const row = page.getByRole('listitem').filter({ hasText: 'DEP' });
  await row.getByText('can: freeze accounts, take funds back, pause transfers').waitFor();
  await row.getByText('Frozen Court order 17').waitFor();
  await look(page, 'frozen');
  await bank('unfreeze', holder, asset);
  await bank('pause', asset, '--reason', 'Incident 4');
  await row.getByText('Paused Incident 4').waitFor();

  // The explorer proves the issuer, who is then no longer the one in the asset's entry.
  await bank('transfer-ownership', asset, heir);
  await network.cli('asset', 'accept-ownership', asset, '--key', network.keyFile('heir'));
  const { id } = await network.cli<{ id: string }>('asset', 'show', asset);
  await page.goto(`${network.urls.explorer}#/main/asset/${id}`);
  await page.getByText('Paused Incident 4').waitFor();
  await until('the new issuer is proven', async () =>
    new RegExp(`Proven[^]*Issuer\\s+${heir}[^]*Freezes accounts\\s+${heir}`)
      .test(await page.locator('main').innerText()));
  await screenshots(page, 'explorer-controls');
});
