// SPDX-License-Identifier: Apache-2.0
// A newcomer joins an application on a closed chain with fees, under the operator's brand.
import assert from 'node:assert/strict';
import { appendFileSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import type { Page } from 'playwright-core';
import {
  checkAccessibility, screenshots, test as anyTest, until, type Network, type Session,
} from './support/index.js';
import {
  approve, openWallet, PASSWORD, press, reviewPayment, setUpWallet, walletWindow,
} from './wallet.js';

const AS_ALICE = ['--chain', 'trade', '--key', 'alice'];
const PHONE = { viewport: { width: 390, height: 800 } };
const BRAND = 'Harbour & Pine Savings Bank';
const NAME = '李娜 <img src=x onerror=alert(1)>';
const LOGO = `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 60 30">
  <style>rect { fill: teal }</style><rect width="60" height="30" rx="8"/>
  <script>document.documentElement.setAttribute('ran', '')</script></svg>`;
const CONTRACT = `import { chain, map } from 'vtchain';
  export default class Club {
    static types = { Member: { name: 'string?' } };
    static methods = { admit: '(account: address, alias: string)', greet: '() -> string',
      member: 'view (account: address) -> Member' };
    aliases = map('address', 'string');
    admit(account, alias) {
      if (!chain.roles(account).includes('buyer')) throw new Error('no buyer');
      this.aliases.set(account, alias);
    }
    member(account) { return { name: this.aliases.get(account) }; }
    greet() { return 'Hello, ' + this.aliases.get(chain.caller); }
  }`;
const PAGE = `<!doctype html><html lang="en"><title>Club</title>
  <p id="state"></p><p id="said"></p>
  <button id="join">Apply</button><button id="greet">Greet</button><button id="put">Store</button>
  <script type="module">
    const show = (standing) => (state.textContent = JSON.stringify(standing));
    const tell = (work) => work.then((text) => (said.textContent = text),
      (error) => (said.textContent = error.reason + ': ' + error.message));
    join.onclick = () => vtchain.enrol(['buyer']);
    greet.onclick = () => tell(vtchain.call('counter', 'greet').then(({ result }) => result));
    put.onclick = () => tell(vtchain.upload(new Uint8Array(100000)));
    vtchain.on('enrolment', show);
    show(await vtchain.enrolment());
  </script>`;

const test: typeof anyTest = process.env.VT_ENROL ? anyTest : () => undefined;
const shows = (page: Page, text: string | RegExp) => page.getByText(text).first().waitFor();

async function configure(network: Network, edit: (ini: string) => string): Promise<void> {
  const path = `${network.dir}/node1/node.ini`;
  await network.kill();
  writeFileSync(path, edit(readFileSync(path, 'utf8').replace(/^(sign_in|enrolment).*\n/gm, '')));
  await network.restart();
}

let published: Promise<void> | undefined;

async function publishClub(network: Network): Promise<void> {
  await network.cli('chain', 'set', 'trade', 'permissions.transact=customer', 'fees.rent=1000000',
    '--at', '+100', '--key', 'alice');
  await network.cli('app', 'prepare', '--chain', 'trade');
  await network.cli('app', 'new', 'club', '--title', 'Club');
  writeFileSync('club/contracts/counter/contract.js', CONTRACT);
  rmSync('club/contracts/counter/wording.ini');
  writeFileSync('club/contracts/counter/contract.ini',
    '[contract]\nname = counter\nlanguage = javascript\n[customers]\nviews = member\n');
  writeFileSync('club/web/index.html', PAGE);
  writeFileSync('club/app.ini',
    readFileSync('club/app.ini', 'utf8').replace(/^amount.*/m, 'amount = 0.5'));
  appendFileSync('club/app.ini', `[enrolment]\nroles = buyer, seller\nlabels = Buyer, Seller
labels_zh = 买家, 卖家\ngrants = customer\nsponsor = publisher
call = counter admit {account} {alias}\nstatus = counter member\n`);
  await network.cli('app', 'publish', 'club', ...AS_ALICE);
}

async function openClub(network: Network, page: Page) {
  await (published ??= publishClub(network));
  await page.goto(`${network.urls.apps}#/trade/club`);
  const app = page.frameLocator('iframe');
  await app.getByText('"state"').waitFor();
  return app;
}

async function setUpBank(network: Network): Promise<void> {
  const { origin } = new URL(network.urls.apps);
  writeFileSync('logo.svg', LOGO);
  await configure(network, (ini) => ini
    .replace('[api]\n', `$&sign_in = ${origin}\nsign_in_rights = main:own, trade:own\n`)
    .replace(/^wallet_listen.*\n/m, `$&enrolment = data/enrolment.db\nname = ${BRAND}
logo = ${resolve('logo.svg')}\nwallet_sections = send, history\n`));
}

let bank: Promise<void> | undefined;

async function onPhone(session: Session, key: string): Promise<Page> {
  const page = await session.newPage(PHONE);
  await setUpWallet({ ...session, context: page.context() }, key);
  return page;
}

/** Lina owns only an asset. The wallet finds her sponsor, or else names what she lacks. */
async function payWithoutGas(network: Network, page: Page): Promise<void> {
  await network.cli('asset', 'register', 'YUAN', '--decimals', '2', ...AS_ALICE);
  const { id } = await network.cli<{ id: string }>(
    'asset', 'show', `${network.address('alice')}/YUAN`, '--chain', 'trade');
  const { address } = await network.cli<{ address: string }>('key', 'address', 'lina');
  await network.cli('asset', 'issue', address, '100', id, ...AS_ALICE);
  const wallet = await page.context().newPage();
  await wallet.goto(`${network.urls.wallet}#/send?chain=trade&asset=${id}`);
  await wallet.locator('input[type=password]').fill(PASSWORD);
  await press(wallet, 'Unlock');
  await wallet.getByLabel('Asset').getByText('YUAN').waitFor({ state: 'attached' });
  await network.cli('sponsor', 'set', '100', '--role', 'seller', ...AS_ALICE);
  await reviewPayment(wallet, network.address('bob'), '12,50');
  await shows(wallet, /Fees are paid in TGAS, the gas asset of this chain, and you lack/);
  await press(wallet.getByRole('dialog'), 'Cancel');
  await network.cli('sponsor', 'set', '100', '--role', 'customer', ...AS_ALICE);
  await press(wallet, 'Review');
  await shows(wallet, 'Fee paid by');
  await press(wallet, 'Sign and send');
  await press(wallet, 'Done');
  await shows(wallet, /87\.5/);
  await wallet.close();
}

test('enrol: without sign-in the form names the settings', async ({ network, page }) => {
  await configure(network, (ini) => ini);
  const app = await openClub(network, page);
  await app.getByRole('button', { name: 'Apply' }).click();
  await shows(page, `sign_in = ${new URL(page.url()).origin}`);
  await shows(page, 'enrolment = data/enrolment.db');
  await screenshots(page, 'enrol-unavailable');
});

test('enrol: the pages have the brand, and the wallet its sections', async (session) => {
  const { network, page, allowErrors } = session;
  await (bank ??= setUpBank(network));
  await openWallet(session);
  await page.goto(`${network.urls.wallet}#/staking`);
  await page.getByRole('link', { name: 'Overview' }).and(page.locator('[aria-current]')).waitFor();
  assert.deepEqual(await page.getByRole('navigation').getByRole('link').allInnerTexts(),
    ['Overview', 'Send', 'History', 'Accounts']);
  assert.equal(await page.locator('a[href^="#/receive"]').count(), 0);
  await screenshots(page, 'enrol-brand');
  const others = ['explorer', 'apps', 'checkout', 'enrol']
    .map((name) => new URL(`/${name}/`, network.urls.apps).href);
  for (const url of [network.urls.wallet, ...others]) {
    await page.goto(url);
    await page.locator('.brand').getByText(BRAND).waitFor();
    await page.waitForFunction('document.querySelector(".brand img").width === 60');
    assert.ok((await page.title()).endsWith(` · ${BRAND}`), await page.title());
    assert.equal(await page.locator('link[rel=icon]').getAttribute('href'), '/logo');
  }
  allowErrors(/Blocked script execution/, /favicon/);
  await page.goto(new URL('/logo', page.url()).href);
  assert.equal(await page.locator('svg').getAttribute('ran'), null);
});

test('enrol: from Apply to the first sponsored call', async (session) => {
  const { network } = session;
  await (bank ??= setUpBank(network));
  await network.cli('key', 'new', network.keyFile('lina'), '--no-password');
  const [page, desk] = [await onPhone(session, 'lina'), await onPhone(session, 'alice')];
  const app = await openClub(network, page);
  const isIn = (state: string) => app.getByText(`"state":"${state}"`).waitFor();
  const account = async () => (await network.cli<{ account: Record<string, unknown> }>(
    'permissions', 'show', 'lina', '--chain', 'trade')).account;
  await network.cli('sponsor', 'set', '100', '--role', 'customer', ...AS_ALICE);
  await until('the chain is closed', async () =>
    /transact\s+customer/.test(await network.output('permissions', 'show', '--chain', 'trade')));

  await app.getByRole('button', { name: 'Apply' }).click();
  await press(page, 'Sign in with your wallet');
  await approve(page.context());
  await page.getByLabel('Your name').fill(NAME);
  await page.getByLabel('Email address').fill('lina@example.org');
  await checkAccessibility(page);
  await screenshots(page, 'enrol-form');
  await press(page, 'Apply');
  await isIn('waiting');
  await screenshots(page, 'enrol-waiting');

  // From here on, both have only the right own.
  const { token } = await network.cli<{ token: string }>('access', 'token', 'tests',
    '--config', `${network.dir}/node1/node.ini`, '--rights', '*:all');
  process.env.VTCHAIN_TOKEN = token;
  // Her page starts afresh with the new rights, and its next request opens another window.
  await Promise.all([page.waitForEvent('load'),
    network.cli('read-policy', 'set', 'trade', '--access=listed', '--key', 'alice')]);
  for (const old of page.context().pages()) if (old.url().includes('#/link')) await old.close();
  await desk.goto(new URL('/enrol/#/trade', network.urls.apps).href);
  await press(desk, 'Sign in with your wallet');
  await approve(desk.context());
  await desk.getByRole('heading', { name: NAME }).waitFor();
  await press(desk, 'Decline');
  await desk.getByLabel('Reason').fill('<b>Send a phone number</b>');
  await press(desk.getByRole('dialog'), 'Decline');
  await isIn('declined');
  await shows(page, '<b>Send a phone number</b>');
  await screenshots(page, 'enrol-declined');
  await press(page, 'Your request');
  await page.getByLabel('Email address').fill('+86 555 0100');
  await press(page, 'Apply');

  await shows(desk, '+86 555 0100');
  await desk.getByLabel('Public name').fill('Member 7');
  await checkAccessibility(desk);
  await screenshots(desk, 'enrol-desk');
  await press(desk, 'Approve');
  await walletWindow(desk.context());
  await network.cli('certificates', 'enroll', 'lina', 'author', '--days', '900', '--publisher',
    ...AS_ALICE);
  const earlier = await account();
  await approve(desk.context());
  await shows(desk, 'roles changed during your review');
  await press(desk, 'Approve');
  await screenshots(await walletWindow(desk.context()), 'enrol-review');
  await approve(desk.context());
  await shows(desk, 'No request is waiting for review');
  await isIn('approved');
  await shows(page, 'Your request to join is approved');
  await screenshots(page, 'enrol-approved');
  const { roles, publisher, not_after_ms } = await account();
  assert.deepEqual([roles, publisher], ['author,buyer,customer', true]);
  assert.ok(Number(not_after_ms) >= Number(earlier.not_after_ms));

  await app.getByRole('button', { name: 'Greet' }).click();
  await screenshots(await walletWindow(page.context()), 'enrol-sponsored');
  assert.match(await approve(page.context()), /paid by/i);
  await app.getByText('Hello, Member 7').waitFor();
  await payWithoutGas(network, page);
  await app.getByRole('button', { name: 'Store' }).click();
  await app.getByText(/^NoDeposit: Storing files needs a deposit of [\d.]+ TGAS/).waitFor();
  await network.cli('sponsor', 'set', '100', '--anybody', '--fee-max', '0.4', ...AS_ALICE);
  await app.getByRole('button', { name: 'Greet' }).click();
  await app.getByText(/^UseFee: .* use fee of 0.5 TGAS/).waitFor();
  await network.cli('sponsor', 'set', '100', '--anybody', '--account-max', '0.6', ...AS_ALICE);
  await app.getByRole('button', { name: 'Greet' }).click();
  await approve(page.context());
  await app.getByText(/^NoSponsor: /).waitFor();

  // Another approval at the same moment has left only its own roles.
  await network.cli('certificates', 'enroll', 'lina', 'customer,auditor', '--days', '7',
    ...AS_ALICE);
  await page.reload();
  await isIn('waiting');
  await shows(desk, /also extends the account’s other roles.*: auditor\./);
  await shows(desk, 'This is the account’s present name');
  assert.equal(await desk.getByLabel('Public name').inputValue(), 'Member 7');
  await press(desk, 'Approve');
  await approve(desk.context());
  await isIn('approved');

  await desk.getByRole('link', { name: 'Members' }).click();
  await press(page, 'Dismiss');
  await app.getByRole('button', { name: 'Apply' }).click();
  await press(page, 'Withdraw and erase');
  await shows(page, /erases your name and contact for ever\. You keep any roles/);
  await screenshots(page, 'enrol-withdraw');
  await press(page, 'Erase for ever');
  await desk.getByRole('heading', { name: 'A member who has erased her name' }).waitFor();
  assert.doesNotMatch(await desk.innerText('main'), /李娜|555 0100/);
  await screenshots(desk, 'enrol-erased');
  session.allowErrors(/status of 401/);
  await press(desk, 'Revoke all roles');
  await shows(desk, 'loses these roles in every application');
  await screenshots(desk, 'enrol-revoke');
  await press(desk.getByRole('dialog'), 'Revoke all roles');
  await approve(desk.context());
  await desk.locator('.badge').getByText('Revoked').waitFor();
  await page.reload();
  await shows(page, 'Your session has ended');
  await press(page, 'Sign in with your wallet');
  await approve(page.context());
  await isIn('revoked');
  await press(desk, 'Erase');
  await press(desk.getByRole('dialog'), 'Erase');
  await shows(desk, 'There are no members');

  // Bob has roles, but never sent a request.
  await network.cli('certificates', 'enroll', 'bob', 'buyer', ...AS_ALICE);
  await desk.getByLabel('Search').fill(network.address('bob'));
  await press(desk, 'Show and revoke this account’s roles');
  await press(desk.getByRole('dialog'), 'Revoke all roles');
  await approve(desk.context());
  await shows(desk, 'The roles were revoked');
  assert.match(await network.output('permissions', 'show', 'bob', '--chain', 'trade'), /revoked/);
});
