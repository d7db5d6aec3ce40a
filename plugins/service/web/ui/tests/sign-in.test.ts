// SPDX-License-Identifier: Apache-2.0
// Customers, staff and an outside site on listed chains.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { AccessError, Client, decodeSignIn, Key, signIn, verifySignIn } from '@vtchain/client';
import { generateWords, keyFromWords } from '@vtchain/client/recovery';
import type { Page } from 'playwright-core';
import { bid, frameOf, openSale, sees } from './live.js';
import { bankOf, buildShop, type Bank } from './sign-in/bank.js';
import {
  checkAccessibility, ON_HOSTS, screenshots, test as anyTest, until, type Session,
} from './support/index.js';
import {
  addAccount, addAuthenticator, approve, ask, choosePassword, confirm, fundedKey, go, look,
  openWallet, PASSWORD, press, reviewMove, reviewPayment, setUpWallet, useKeyFor, walletWindow,
} from './wallet.js';

function test(name: string, body: (session: Session, bank: Bank) => Promise<void>): void {
  if (!process.env.VT_SIGN_IN) return;
  anyTest(`sign-in: ${name}`, async (session) => body(session, await bankOf(session.network)));
}

const shows = (page: Page, text: string | RegExp) => page.getByText(text).first().waitFor();
const tokenOf = (page: Page) => page.evaluate(() => localStorage.getItem('vtchain.token') ?? '');

async function hasNoProblem(page: Page): Promise<void> {
  await page.getByText('Loading…').first().waitFor({ state: 'detached' });
  assert.deepEqual(await page.locator('.notice.danger, .notice.warning').allInnerTexts(), []);
}

async function unlock(page: Page): Promise<void> {
  await page.locator('input[type=password]').fill(PASSWORD);
  await page.keyboard.press('Enter');
}

async function signInAs(page: Page, url: string, token: string): Promise<void> {
  await page.goto(url);
  await page.evaluate((text) => localStorage.setItem('vtchain.token', text), token.trim());
  await page.reload();
}

async function signOut(page: Page): Promise<void> {
  await press(page, 'Your session');
  await press(page.getByRole('dialog'), 'Sign out');
}

async function makeWallet(wallet: Page): Promise<void> {
  await wallet.getByText('Create a new wallet').click();
  const words = await wallet.locator('.words li').allInnerTexts();
  await wallet.locator('button[type=submit]').click();
  await wallet.getByLabel('New password').waitFor();
  for (const label of await wallet.getByText(/^Word \d+$/).allInnerTexts()) {
    const word = words[Number(label.slice(5)) - 1]!;
    await wallet.getByLabel(label, { exact: true }).fill(/[a-z]+/.exec(word)![0]);
  }
  await choosePassword(wallet);
  await press(wallet, 'Create the wallet');
}

test('a newcomer makes a wallet and uses an application', async (session, bank) => {
  const { network, page, context, allowErrors } = session;
  await page.goto(`${network.urls.apps}#/main/counter`);
  await shows(page, 'Your wallet proves who you are');
  await checkAccessibility(page);
  await screenshots(page, 'sign-in-apps');
  const [wallet] = await Promise.all(
    [page.waitForEvent('popup'), press(page, 'Sign in with your wallet')]);
  await shows(wallet, 'You need a wallet to go on to');
  await look(wallet, 'newcomer');
  await makeWallet(wallet);
  await shows(wallet, 'Sign in to this site?');
  await look(wallet, 'sign-in');
  await approve(context);
  const app = page.frameLocator('iframe');
  await app.getByRole('button', { name: 'Add one' }).waitFor();
  const token = await tokenOf(page);
  const { address, audience } = decodeSignIn(token);
  assert.equal(audience, bank.site);
  assert.equal(await page.frames()[1]!.evaluate('vtchain.account'), address);
  const known = 'JSON.stringify([vtchain, location.href, name, document.body.outerHTML])';
  assert.doesNotMatch(await page.frames()[1]!.evaluate<string>(known), /vts_/);
  await network.giveGas(address);
  await network.cli('tx', 'send', address, '50', '--memo', 'Gift-1', '--key', 'alice');
  await app.getByRole('button', { name: 'Add one' }).click();
  await approve(context);
  await app.getByText(/Confirmed in block/).waitFor();
  // She gets no event of either call, and the page still shows both.
  await app.locator('.figure').getByText('1', { exact: true }).waitFor();
  await network.cli('contract', 'call', bank.counter, 'add', '5', '--key', 'alice');
  await app.locator('.figure').getByText('6', { exact: true }).waitFor();
  await look(wallet, 'answered');

  const explorer = await context.newPage();
  await explorer.goto(network.urls.explorer);
  await shows(explorer, address);
  const paid = explorer.getByRole('row').filter({ hasText: 'Payment' }).getByRole('link').first();
  await paid.waitFor();
  await hasNoProblem(explorer);
  await screenshots(explorer, 'sign-in-own-account');
  await paid.click();
  await explorer.getByRole('heading', { name: 'Transaction', exact: true }).waitFor();
  await shows(explorer, 'Succeeded');
  await hasNoProblem(explorer);
  await explorer.goto(`${network.urls.explorer}#/main/search?q=gift-1`);
  await explorer.waitForURL(/#\/main\/tx\//);
  for (const view of ['blocks', `account/${network.address('alice')}`]) {
    await explorer.goto(`${network.urls.explorer}#/main/${view}`);
    await shows(explorer, 'This needs staff rights');
  }
  await screenshots(explorer, 'sign-in-staff-only');
  const copy = await explorer.evaluate(() => localStorage.getItem('vtchain.token'));
  allowErrors(/status of 401/);
  await signOut(explorer);
  await shows(page, 'Your wallet proves who you are');
  await assert.rejects(verifySignIn(copy!, bank.site, { nodes: [bank.site] }), /signed out/);
  assert.equal(await page.locator('iframe').count(), 0);

  const expired = await signIn(Key.generate(), bank.site, 1, Date.now() - 1000);
  await explorer.evaluate((text) => localStorage.setItem('vtchain.token', text), expired);
  await shows(page, 'Your session has ended');
  await hasNoProblem(page);
  await press(page, 'Sign in with your wallet');
  await approve(context);
  await app.getByRole('button', { name: 'Add one' }).waitFor();
  const second = await tokenOf(page);
  await press(page, 'Disconnect');
  await shows(page, 'Your wallet proves who you are');
  await assert.rejects(verifySignIn(second, bank.site, { nodes: [bank.site] }), /signed out/);
  await Promise.all([wallet.waitForEvent('close'),
    wallet.getByRole('button', { name: /^Back to/ }).click().catch(() => undefined)]);
  await page.reload();
  await shows(page, 'Your wallet proves who you are');
});

test('the wallet needs only the right own', async ({ network, page, allowErrors }, bank) => {
  const words = generateWords('english', 12);
  const [first, second] = [keyFromWords(words, 0).address, keyFromWords(words, 1).address];
  await network.cli('tx', 'send', first, '100', '--key', 'alice');
  await network.cli('tx', 'send', second, '7', '--key', 'alice');
  // The newest transfer to the subchain is somebody else's, which the customer cannot see.
  await network.cli('move', 'send', network.address('alice'), '1', '--to-chain', 'market',
    '--key', 'alice');
  await page.goto(network.urls.wallet);
  await page.getByText('Restore from recovery words').click();
  await page.getByLabel('Recovery words').fill(words);
  await choosePassword(page);
  await press(page, 'Restore the wallet');
  await page.locator('.hero').getByText('99.999').waitFor();
  await page.getByLabel('Account', { exact: true }).selectOption(second);
  await page.locator('.hero').getByText('6.99993').waitFor();
  await page.getByLabel('Account', { exact: true }).selectOption(first);

  // A token that the node no longer accepts is replaced without a word.
  allowErrors(/status of 401/);
  const stale = await signIn(Key.generate(), bank.site, 1, Date.now() - 1000);
  await page.evaluate((text) => localStorage.setItem('vtchain.token', text), stale);
  await page.reload();
  await unlock(page);
  await go(page, 'Send');
  await reviewPayment(page, network.address('bob'), '2');
  await confirm(page, 'Pay 2 BVC');
  await reviewMove(page, 'main', 'market', 'BVC', first);
  await confirm(page, 'Move 10 BVC', 'Arrived on market');
  const { balances } = await bank.staff('market').call('account.get', { address: first });
  assert.deepEqual(balances.map(({ amount }) => amount), ['10']);

  const views = await page.getByRole('navigation').first().getByRole('link').allInnerTexts();
  assert.ok(views.includes('History') && !views.includes('Governance'));
  for (const view of views) {
    await go(page, view);
    await page.locator('nav [aria-current]', { hasText: view }).first().waitFor();
    await hasNoProblem(page);
  }
  await go(page, 'History');
  await shows(page, network.address('bob').slice(0, 8));
  // She may not call tx.outcomes, but her statement still tells what happened.
  const statement = page.getByRole('table', { name: 'Statement' });
  for (const amount of [2, 100]) await statement.getByText(`sent ${amount} BVC to`).waitFor();
  await page.goto(`${network.urls.wallet}#/governance`);
  await shows(page, 'needs staff rights');
  await addAccount(page, 'watch', 'Bob', (dialog) =>
    dialog.getByLabel('Address').fill(network.address('bob')));
  await go(page, 'Overview');
  await shows(page, 'cannot sign for this one alone');
  await look(page, 'cannot-sign-in');
});

test('a new key takes an account over, and the old one is out', async (session, bank) => {
  const { network, page } = session;
  const account = await fundedKey(network, 'retired', '50');
  const key = await fundedKey(network, 'successor', '1');
  const old = await Key.parse(readFileSync(network.keyFile('retired'), 'utf8'));
  const token = await signIn(old, bank.site);
  const client = new Client({ nodes: [bank.node], token });
  await assert.rejects(client.balance(key), AccessError);
  await network.pending('account', 'rotate', '--to', key, '--key', network.keyFile('retired'));
  assert.equal((await verifySignIn(token, bank.site, { nodes: [bank.node] })).address, account);
  const [oldWallet, oldSite] = [await session.newPage(), await session.newPage()];
  await openWallet({ network, page: oldWallet }, 'retired');
  await signInAs(oldSite, network.urls.apps, token);
  await openWallet(session, 'successor');
  await useKeyFor(page, 'successor', account, 'Savings');
  await go(page, 'Keys');
  await press(page, 'Take over the account');
  await confirm(page, 'Take over this account');
  await page.getByLabel('Guardians').waitFor();
  await assert.rejects(verifySignIn(token, bank.site, { nodes: [bank.node] }), AccessError);
  await shows(oldWallet, 'key does not control retired');
  await look(oldWallet, 'replaced-key');
  await shows(oldSite, 'This key does not control the account');
  await screenshots(oldSite, 'sign-in-replaced-key');
});

test('a revoked customer is told so', async (session, bank) => {
  const { network, page, allowErrors } = session;
  allowErrors(/status of 401/);
  const address = await fundedKey(network, 'dismissed', '5');
  await network.cli('certificates', 'enroll', address, 'customer', '--key', 'alice');
  const key = await Key.parse(readFileSync(network.keyFile('dismissed'), 'utf8'));
  const site = await session.newPage();
  await signInAs(site, `${network.urls.apps}#/main/counter`, await signIn(key, bank.site));
  await site.frameLocator('iframe').getByRole('button', { name: 'Add one' }).waitFor();
  await openWallet(session, 'dismissed');
  await network.cli('certificates', 'revoke', address, '--key', 'alice');
  await shows(site, 'has revoked your account’s certificate');
  await screenshots(site, 'sign-in-revoked');
  await shows(page, 'certificate on main has been revoked');
  await look(page, 'revoked');
});

test('a passkey asks once', async (session) => {
  const { page } = session;
  await addAuthenticator(page);
  await page.addInitScript(() => {
    const get = navigator.credentials.get.bind(navigator.credentials);
    navigator.credentials.get = (options) => {
      sessionStorage.prompts = Number(sessionStorage.prompts ?? 0) + 1;
      return get(options);
    };
  });
  await openWallet(session, 'carol');
  await addAccount(page, 'passkey', 'Phone', async () => undefined);
  await go(page, 'Overview');
  await page.locator('.hero .total').getByText('0').waitFor();
  await page.reload();
  await unlock(page);
  await page.locator('.hero .total').getByText('0').waitFor();
  assert.equal(await page.evaluate('sessionStorage.prompts'), '1');
});

async function logIn(page: Page, user: string): Promise<void> {
  await page.getByRole('link', { name: 'Sign in as staff' }).click();
  await page.locator('[name=login]').fill(user);
  await page.locator('[name=password]').fill('any');
  await page.keyboard.press('Enter');
  await press(page, 'Continue');
}

test('staff use their provider', async (session, { provider, site, node }) => {
  const { network, page, context, newPage, allowErrors } = session;
  // The provider's own pages get no styles, and the node answers 503 while it fetches a new key.
  allowErrors(/status of (401|503)/, new RegExp(`\\(${provider.issuer}/`));
  const policyOf = async (path: string) => {
    const { headers } = await fetch(site + path);
    return /connect-src [^;]*/.exec(headers.get('Content-Security-Policy')!)![0];
  };
  assert.equal(await policyOf('/sign-in/'), `connect-src 'self' ${provider.issuer}`);
  assert.equal((await policyOf('/explorer/')).trim(), "connect-src 'self'");

  const alice = `${network.urls.explorer}#/main/account/${network.address('alice')}`;
  await page.goto(alice);
  await logIn(page, 'auditors');
  await shows(page, 'Balances');
  assert.equal(page.url(), alice);
  const apps = await context.newPage();
  await apps.goto(network.urls.apps);
  await apps.locator('.tile', { hasText: 'counter' }).waitFor();
  await apps.goto(`${site}/enrol/#/main`);
  await shows(apps, 'Only a registrar can decide');
  await apps.goto(network.urls.apps);
  await press(page, 'Your session');
  await shows(page, 'user auditors');
  await screenshots(page, 'sign-in-session');
  await page.keyboard.press('Escape');

  const other = await newPage();
  await other.goto(`${site}/enrol/`);
  await logIn(other, 'caterers');
  await shows(other, 'registrars sign in with their wallet');
  await other.goto(network.urls.apps);
  await shows(other, 'Your sign-in gives no access here');
  await screenshots(other, 'sign-in-no-rights');
  await press(other, 'Sign out');
  await other.getByRole('link', { name: 'Sign in as staff' }).click();
  await other.getByRole('link', { name: 'Cancel' }).click();
  await shows(other, 'You are not signed in');
  await screenshots(other, 'sign-in-failed');
  await other.goto(`${site}/sign-in/?code=x&state=y`);
  await shows(other, 'was not begun in this tab');
  assert.equal(await tokenOf(other), '');

  // Once the node has seen the new key, the withdrawn one ends the first session.
  const old = await tokenOf(page);
  await provider.useNewKey('ES256');
  provider.seconds = 20;
  const third = await newPage();
  await third.goto(alice);
  await logIn(third, 'auditors');
  await shows(third, 'Balances');
  await assert.rejects(new Client({ nodes: [node], token: old }).call('chain.status', {}), /401/);
  await shows(page, 'Your session has ended');
  await shows(apps, 'Your session has ended');

  await shows(third, 'Your session has ended');
  await hasNoProblem(third);
  await third.getByRole('link', { name: 'Sign in as staff' }).click();
  await shows(third, 'Balances');
});

// Only the deployment's application takes members. enrol.test.ts has the details of enrolment.
if (ON_HOSTS) {
  test('a customer applies, and the registrar approves', async (session) => {
    const { network, page } = session;
    const desk = await session.newPage();
    const enter = async (tab: Page, key: string, path: string) => {
      await setUpWallet({ ...session, context: tab.context() }, key);
      await tab.goto(new URL(path, network.urls.apps).href);
      await press(tab, 'Sign in with your wallet');
      await approve(tab.context());
    };
    await enter(page, 'erin', '/apps/#/main/counter');
    await page.frameLocator('iframe').getByRole('button', { name: 'Add one' }).waitFor();
    await screenshots(page, 'apps-counter');
    await page.frames()[1]!.evaluate('void vtchain.enrol()');
    await page.getByLabel('Your name').fill('李娜');
    await page.getByLabel('Email address').fill('lina@example.org');
    await screenshots(page, 'enrol-form');
    await press(page, 'Apply');
    await enter(desk, 'alice', '/enrol/#/main');
    await desk.getByRole('heading', { name: '李娜' }).waitFor();
    await screenshots(desk, 'enrol-desk');
    await press(desk, 'Approve');
    await look(await walletWindow(desk.context()), 'enrol-review');
    await approve(desk.context());
    await shows(page, 'Your request to join is approved');
    await screenshots(page, 'enrol-approved');
    const { account } = await network.cli<{ account: { roles: string } }>(
      'permissions', 'show', 'erin');
    assert.equal(account.roles, 'member');
    await page.goto(network.urls.apps);
    await page.locator('.tile', { hasText: 'counter' }).waitFor();
    await screenshots(page, 'apps-list');
  });
}

test('an outside site runs the ten lines of the manual', async (session, bank) => {
  const { network, page, context } = session;
  const [{ origin }, till] = [new URL(network.urls.wallet), Key.generate().address];
  const example = buildShop({
    'https://wallet.example': origin, 'https://node.example': bank.node, SHOP: till,
    'https://apps.example': bank.site, CONTRACT: bank.counter,
  });
  assert.ok(example.split('\n').length <= 10);
  await setUpWallet(session, 'dave');
  await page.goto(bank.shop);
  await press(page, 'Buy');
  const wallet = await walletWindow(context);
  await wallet.getByLabel('Remember this site').check();
  await shows(wallet, 'it can also see');
  await look(wallet, 'shop');
  assert.match(await approve(context), /address of the shop or site/);
  assert.match(await approve(context), /Pay 12\.5 BVC/);
  assert.match(await approve(context), /add/i);
  await shows(page, `${network.address('dave')} has paid in block`);
  assert.equal(await bank.staff().balance(till), '12.499875');
  await wallet.close();

  // A remembered site gets its token at once, and only ever one for its own origin.
  const asked = ask(page, origin, { method: 'signIn', audience: bank.site, origin: bank.site });
  const again = await page.waitForEvent('popup');
  await unlock(again);
  const { token } = (await asked).result as { token: string };
  const options = { nodes: [bank.node] };
  assert.equal((await verifySignIn(token, bank.shop, options)).address, network.address('dave'));
  await assert.rejects(verifySignIn(token, bank.site, options), AccessError);
  const forged = token.slice(0, -2) + (token.endsWith('00') ? '01' : '00');
  await assert.rejects(verifySignIn(forged, bank.shop, options), AccessError);

  const settings = await context.newPage();
  await settings.goto(`${network.urls.wallet}#/accounts`);
  await unlock(settings);
  await shows(settings, bank.shop);
  await look(settings, 'sites');
  await press(settings, 'Forget');
  await until('the other window has forgotten the site too', async () => {
    const answer = ask(page, origin, { method: 'signIn' });
    const declined = press(again, 'Decline').catch(() => undefined);
    return (await Promise.race([answer, declined.then(() => answer)])).error === 'declined';
  });
});

test('customers share the public events, and get only their own', async (session, bank) => {
  const { network } = session;
  const open = async (key: string) => {
    const page = await session.newPage();
    const token = await network.output('access', 'sign-in', '--key', key, '--audience', bank.site);
    await signInAs(page, network.urls.apps, token);
    return { page, frame: await openSale(network, page) };
  };
  const [carol, dave] = [await open('carol'), await open('dave')];
  await bid(network, 7, 'dave');
  await sees(carol.frame, 'Bid7 .');
  await dave.page.getByText('Somebody has bid 7').waitFor();
  assert.deepEqual(await dave.frame.evaluate('seen.toSorted()'), ['.', '.', 'Bid7', 'Outbid7']);
  await carol.page.getByRole('button', { name: 'Notices', exact: true }).waitFor();

  const wallet = await session.newPage();
  await openWallet({ network, page: wallet }, 'dave');
  await wallet.getByRole('button', { name: 'Notices: 1 new' }).waitFor();

  const stored = () => dave.page.evaluate<string>('JSON.stringify(localStorage)');
  assert.match(await stored(), /Outbid/);
  await signOut(dave.page);
  await shows(dave.page, 'Your wallet proves who you are');
  assert.doesNotMatch(await stored(), /Outbid/);
});

test('an open page follows its chain when that becomes listed', async (session, bank) => {
  const { network, page: guest, allowErrors } = session;
  allowErrors(/status of 40[134]/);
  const setAccess = (...options: string[]) =>
    network.cli('read-policy', 'set', 'main', ...options, '--key', 'alice', '--wait', 'executed');
  await setAccess('--access=open');
  const carol = await session.newPage();
  const token =
    await network.output('access', 'sign-in', '--key', 'carol', '--audience', bank.site);
  await signInAs(carol, network.urls.apps, token);
  const frames = [await openSale(network, guest), await openSale(network, carol)];
  await bid(network, 8);
  for (const frame of frames) await sees(frame, 'Bid8 Outbid8 .');

  await Promise.all([carol.waitForEvent('load'),
    setAccess('--access=listed', '--certificates=nobody')]);
  await shows(guest, 'Your wallet proves who you are');
  const frame = await frameOf(carol);
  await bid(network, 9);
  await sees(frame, 'Bid9 .');
  for (const tab of [guest, carol]) assert.equal(await tab.getByText('is not live').count(), 0);
});
