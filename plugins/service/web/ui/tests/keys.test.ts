// SPDX-License-Identifier: Apache-2.0
// Replaced keys, recoveries and an issuer's controls, in the wallet and the explorer.
import assert from 'node:assert/strict';
import { encodePayload, kinds, rpcCodes, toHex, type ApiAssetGetResult } from '@vtchain/client';
import { falsify, marked, refuse, shows } from './explorer/helpers.js';
import { screenshots, test, until } from './support/index.js';
import {
  addAccount, ask, confirm, createSubchain, decline, fundedKey, go, look, openWallet, PASSWORD,
  press, refuses, reviewPayment, save, useKeyFor, walletWindow,
} from './wallet.js';

test('keys: a new key takes over, names a guardian and objects to a recovery', async (session) => {
  const { network, page } = session;
  const account = await fundedKey(network, 'retired', '50');
  const key = await fundedKey(network, 'successor', '1');
  const guardian = await fundedKey(network, 'notary', '1');
  const keys = () => network.client().call('account.keys', { address: account });
  await network.pending('account', 'rotate', '--to', key, '--key', network.keyFile('retired'));
  await openWallet(session, 'successor');
  await useKeyFor(page, 'successor', account, 'Savings');
  await go(page, 'Keys');
  await press(page, 'Take over the account');
  await confirm(page, 'Take over this account');
  // Without an address, the wallet finds the account that the key now owns.
  await go(page, 'Accounts');
  await press(page.getByRole('row').filter({ hasText: 'successor' }), 'Manage');
  await page.getByRole('dialog').getByText('Use this key for another account').click();
  await press(page.getByRole('dialog'), 'Add');
  await page.getByText('uses this key for that account already, as “Savings”').waitFor();
  await page.keyboard.press('Escape');
  await go(page, 'Keys');

  await page.getByLabel('Guardians').fill(guardian);
  await press(page, 'Review the guardians');
  await page.getByText('Let 1 of these guardians').waitFor();
  await page.getByText('Any present guardian who is not listed here is removed').waitFor();
  await look(page, 'guardians');
  await page.getByText('Technical details').click();
  assert.match(await page.locator('dialog details').innerText(), /\s7 days\s/);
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

  await network.cli('certificates', 'enroll', account, 'saver', '--key', network.keyFile('alice'));
  await page.goto(`${network.urls.explorer}#/main/account/${account}`);
  await page.getByText('Key replaced by').waitFor();
  await page.getByText('saver', { exact: true }).waitFor();
  await network.cli('certificates', 'revoke', account, '--key', network.keyFile('alice'));
  await page.getByText('Revoked', { exact: true }).waitFor();
  assert.equal(await page.getByText('saver', { exact: true }).count(), 0);
});

test('keys: a name means a key, and a guardian approves a recovery', async (session) => {
  const { network, page } = session;
  const dialog = page.getByRole('dialog');
  const [keeper, ward, firm, fresh] = [await fundedKey(network, 'keeper', '5'),
    await fundedKey(network, 'ward', '5'), await fundedKey(network, 'firm', '5'),
    await fundedKey(network, 'fresh', '1')];
  const keysOf = (address: string) => network.client().call('account.keys', { address });
  await network.cli('account', 'guardians', keeper, '--threshold', '1',
    '--key', network.keyFile('ward'));
  await openWallet(session, 'keeper');
  await addAccount(page, 'Watch an address', 'Ward', (form) =>
    form.getByLabel('Address', { exact: true }).fill(ward));
  await addAccount(page, 'Import a key file', 'Spare', (form) =>
    form.getByLabel('Choose a key file').setInputFiles(network.keyFile('fresh')));
  await useKeyFor(page, 'Spare', firm, 'Firm');
  await page.getByRole('combobox', { name: 'Account', exact: true }).selectOption(keeper);
  await go(page, 'Keys');
  const offer = async (key: string) => {
    await page.getByLabel('New key').fill(key);
    await press(page, 'Review the offer');
  };
  await offer('Ward');
  await page.getByText('This wallet has no key for Ward').waitFor();
  await offer(firm);
  await page.getByText('This is the address of the account Firm').waitFor();
  await offer('Firm');
  await confirm(page, 'Offer this account');
  await until('the offer names the key', async () => (await keysOf(keeper)).offered === fresh);
  await page.getByRole('button', { name: 'Withdraw the offer' }).waitFor();
  await look(page, 'keys-forms');
  await press(page, 'Withdraw the offer');
  await confirm(page, 'Withdraw the offer of this account');
  await until('the offer is gone', async () => (await keysOf(keeper)).offered === null);

  const approve = async (account: string, key: string) => {
    await page.getByLabel('Account to recover').fill(account);
    await page.getByLabel('Key to approve').fill(key);
    await press(page, 'Review the approval');
  };
  await approve(firm, fresh);
  await page.getByText('keeper is no guardian of that account on main').waitFor();
  await approve('Ward', '');
  await page.getByText('You have approved no key').waitFor();
  await approve('Ward', 'Firm');
  await dialog.getByText('Make sure that its owner has asked').waitFor();
  await look(page, 'approval');
  await confirm(page, 'As a guardian, approve');
  await until('the recovery runs', async () => (await keysOf(ward)).recovery_key === fresh);
  await approve('Ward', '');
  await confirm(page, 'Withdraw your approval');
  await until('the recovery has ended', async () => (await keysOf(ward)).recovery_key === null);

  // A node that does not answer must not look like one that knows of no recovery.
  await refuse(page, /^(accounts\.get|account\.keys)$/, rpcCodes.denied);
  await page.reload();
  await page.getByLabel('Password').fill(PASSWORD);
  await press(page, 'Unlock');
  await page.getByText('whether guardians are recovering your accounts on main').waitFor();
  await page.getByRole('alert').getByText('The node refused access').waitFor();
});

test('keys: a limited key keeps to its budget, and its address is not lost', async (session) => {
  const { network, page } = session;
  const dialog = page.getByRole('dialog');
  const store = await fundedKey(network, 'store', '100');
  const till = await fundedKey(network, 'till', '1');
  await openWallet(session, 'till');
  await useKeyFor(page, 'till', store, 'Store');
  for (const view of ['Overview', 'Receive', 'Send']) {
    await go(page, view);
    await page.getByText('key does not control Store').waitFor();
  }
  await reviewPayment(page, till, '1');
  await refuses(page, 'this key may not sign for the account');
  await network.cli('account', 'limit', till, 'BVC=10', '--for', '1d',
    '--key', network.keyFile('store'));
  await reviewPayment(page, till, '6');
  await confirm(page, 'Pay 6 BVC');
  await page.getByText('key does not control Store').waitFor({ state: 'detached' });
  await reviewPayment(page, till, '4.01');
  await refuses(page, "the amount exceeds this limited key's budget");
  await reviewPayment(page, till, '4');
  await confirm(page, 'Pay 4 BVC');

  const sure = 'I have a copy of each address above';
  const stops = async (form: typeof dialog, button: string) => {
    await form.getByText(store).waitFor();
    await press(form, button);
    await form.getByText('Tick the box').waitFor();
  };
  await go(page, 'Accounts');
  await press(page, 'Erase the wallet');
  await dialog.getByLabel('I have my recovery words').check();
  await stops(dialog, 'Erase the wallet');
  await look(page, 'erase-linked');
  await page.keyboard.press('Escape');
  await press(page.getByRole('row').filter({ hasText: store }), 'Manage');
  const exporting = dialog.locator('details').first();
  const removing = dialog.locator('details').last();
  await exporting.locator('summary').click();
  await exporting.getByLabel('Password').fill(PASSWORD);
  await stops(exporting, 'Save the key file');
  await exporting.getByLabel(sure).check();
  await save(page, 'Save the key file', 'till-copy.key');
  await removing.locator('summary').click();
  await removing.getByLabel('I have a copy of its key file').check();
  await stops(removing, 'Remove');
  await removing.getByLabel(sure).check();
  await press(removing, 'Remove');
  await page.getByText(store).first().waitFor({ state: 'detached' });
});

test('keys: a subchain leads to the main chain, and an account has one entry', async (session) => {
  const { network, page } = session;
  const mover = await fundedKey(network, 'mover', '100');
  const key = await fundedKey(network, 'second', '100');
  const dialog = page.getByRole('dialog');
  await createSubchain(network, 'annex');
  await openWallet(session, 'mover');
  await go(page, 'Keys');
  await page.getByRole('combobox', { name: 'Chain', exact: true }).selectOption('annex');
  await page.getByText('annex follows it').waitFor();
  assert.equal(await page.getByLabel('New key').count(), 0);
  await look(page, 'keys-on-subchain');
  await page.getByRole('link', { name: 'Open Keys on main' }).click();
  await page.getByLabel('New key').fill(key);
  await press(page, 'Review the offer');
  await confirm(page, 'Offer this account');
  await until('the offer names the key', async () =>
    (await network.client().call('account.keys', { address: mover })).offered === key);

  await addAccount(page, 'Import a key file', 'second', (form) =>
    form.getByLabel('Choose a key file').setInputFiles(network.keyFile('second')));
  const useFor = async (address: string) => {
    await press(page.getByRole('row').filter({ hasText: 'second' }), 'Manage');
    await dialog.getByText('Use this key for another account').click();
    await dialog.getByLabel('Address of that account').fill(address);
    await press(dialog, 'Add');
  };
  await useFor(mover);
  await dialog.getByText('Then remove “mover” under Manage').waitFor();
  await page.keyboard.press('Escape');
  await press(page.getByRole('row').filter({ hasText: 'mover' }), 'Manage');
  await dialog.locator('summary').last().click();
  await dialog.getByLabel('I have a copy of its key file').check();
  await press(dialog, 'Remove');
  const returner = await fundedKey(network, 'returner', '1');
  await useFor(returner);
  await dialog.waitFor({ state: 'detached' });
  const selector = page.getByRole('combobox', { name: 'Account', exact: true });
  await until('the entries differ', async () =>
    (await selector.locator('option').allTextContents()).join() === 'second,Account 2');
  // An open wallet would follow the chain's events, and log their end as an error.
  await page.goto('about:blank');
  await network.cli('chain', 'archive', 'annex', '--key', 'alice');
});

test('keys: holders see the controls, a freeze and a pause', async (session) => {
  const { network, page } = session;
  const issuer = await fundedKey(network, 'bank', '1000');
  const heir = await fundedKey(network, 'heir', '10');
  const holder = await fundedKey(network, 'customer', '1');
  const asset = `${issuer}/DEP`;
  const bank = (...words: string[]) =>
    network.cli('asset', ...words, '--key', network.keyFile('bank'));
  await bank('register', 'DEP', '--name', 'Deposit', '--controls', 'freeze,clawback,pause',
    '--decimals', '2');
  await bank('issue', holder, '70', asset);
  await bank('freeze', holder, asset, '--reason', 'Court order 17');
  const { id } = await network.cli<{ id: string }>('asset', 'show', asset);
  await openWallet(session, 'customer');
  const row = page.getByRole('listitem').filter({ hasText: 'DEP' });
  await row.getByText('can: freeze accounts, take funds back, pause transfers').waitFor();
  await row.getByText('Frozen Court order 17').waitFor();
  await row.getByText('0plus 70 that cannot be spent').waitFor();
  await look(page, 'frozen');
  await bank('unfreeze', holder, asset);
  await bank('pause', asset, '--reason', 'Incident 4');
  await row.getByText('Paused Incident 4').waitFor();

  // The explorer proves the issuer, who is then no longer the one in the asset's entry.
  await bank('transfer-ownership', asset, heir);
  await network.cli('asset', 'accept-ownership', asset, '--key', network.keyFile('heir'));
  await page.goto(`${network.urls.explorer}#/main/asset/${id}`);
  await page.getByText('Paused Incident 4').waitFor();
  await until('the new issuer is proven', async () =>
    new RegExp(`Proven[^]*Issuer\\s+${heir}[^]*Freezes accounts\\s+${heir}`)
      .test(await page.locator('main').innerText()));
  await screenshots(page, 'explorer-controls');

  // The review of a page's request counts what a holder burns or redeems.
  const holding = { asset: id, amount: 1000n };
  const transactions = [
    { kind: 'asset_burn', payload: holding } as const,
    { kind: 'asset_redeem', payload: { ...holding, reference: 'Order 1' } } as const,
  ].map((action) => ({ kind: kinds[action.kind].code, payload: toHex(encodePayload(action)) }));
  const { origin } = new URL(network.urls.wallet);
  const asked = ask(page, origin, { method: 'sign', chain: 'main', transactions });
  await (await walletWindow(session.context)).getByText(/70\D+50 DEP/).waitFor();
  await decline(session.context);
  await asked;

  await falsify<ApiAssetGetResult>(page, 'asset.get', (result) => {
    delete result.controls_proof;
    result.issuer = issuer;
  });
  await page.reload();
  await marked(page, 'Details', 'False');
  await shows(page, 'leaves out the proof of who the issuer is now');
});
