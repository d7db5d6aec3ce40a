// SPDX-License-Identifier: Apache-2.0
// A funded wallet for the tests of any page, and a user who answers its requests.
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { Key, toHex } from '@vtchain/client';
import type { BrowserContext, Locator, Page, Route } from 'playwright-core';
import {
  checkAccessibility, checkOnPhone, screenshots, until, type Network, type Session,
} from './support/index.js';

export const PASSWORD = 'correct horse 电池';

export async function choosePassword(page: Page): Promise<void> {
  await page.getByLabel('New password').fill(PASSWORD);
  await page.getByLabel('Repeat the password').fill(PASSWORD);
}

/** Starts a wallet in this tab with a key of the development network, and leaves it open. */
export async function openWallet(
  { network, page }: Pick<Session, 'network' | 'page'>,
  key = 'alice',
): Promise<void> {
  await page.goto(network.urls.wallet);
  await page.getByRole('button', { name: 'Start with a key file' }).click();
  await page.getByLabel('Choose a key file').setInputFiles(network.keyFile(key));
  await choosePassword(page);
  await page.getByRole('button', { name: 'Create the wallet' }).click();
  await page.getByRole('heading', { name: key }).waitFor();
}

/** Makes a key for `openWallet` that no other test uses, and returns its address. */
export async function fundedKey(network: Network, name: string, amount: string): Promise<string> {
  const { address } = await network.cli<{ address: string }>(
    'key', 'new', network.keyFile(name), '--no-password');
  await network.cli('tx', 'send', address, amount, '--key', 'alice');
  await network.giveGas(address);
  return address;
}

/** Gives the session's profile a wallet, by default with alice, who has funds on every chain. */
export async function setUpWallet({ network, context }: Session, key = 'alice'): Promise<void> {
  const page = await context.newPage();
  await openWallet({ network, page }, key);
  await page.close();
}

/** Waits for the window that a page has opened, unlocks it, and waits for a request in it. */
export async function walletWindow(context: BrowserContext): Promise<Page> {
  // The window of a page that was reloaded stays open, and gets no further request.
  const wallet = await until('a window of the wallet has a request', async () => {
    const last = context.pages().findLast((page) => page.url().endsWith('/wallet/#/link'));
    const waiting = last?.locator('input[type=password], .decision').first();
    return (await waiting?.isVisible().catch(() => false)) ? last : undefined;
  });
  const password = wallet.locator('input[type=password]');
  const decision = wallet.locator('.decision');
  if (await password.isVisible()) {
    await password.fill(PASSWORD);
    await password.press('Enter');
  }
  await decision.waitFor();
  return wallet;
}

async function decide(context: BrowserContext, button: string): Promise<string> {
  const wallet = await walletWindow(context);
  // The buttons are replaced when the review is complete, which "Decline" need not wait for.
  const { shown, pressed } = await until(`${button} is pressed`, async () => {
    await wallet.locator(button).click({ trial: true });
    const shown = await wallet.locator('main').innerText();
    const pressed = (await wallet.locator(button).elementHandle())!;
    await pressed.click();
    return { shown, pressed };
  });
  await pressed.waitForElementState('hidden');
  return shown;
}

/** Approves one request, for an account or for signatures, and returns the text that it showed. */
export function approve(context: BrowserContext): Promise<string> {
  return decide(context, '.decision .primary');
}

export function decline(context: BrowserContext): Promise<string> {
  return decide(context, '.decision .plain');
}

// The rest serves the wallet's own tests.

export function press(scope: Page | Locator, name: string): Promise<void> {
  return scope.getByRole('button', { name, exact: true }).click();
}

export function go(page: Page, name: string): Promise<void> {
  return page.getByRole('navigation').getByRole('link', { name }).click();
}

export async function look(page: Page, name: string): Promise<void> {
  await checkAccessibility(page);
  await screenshots(page, `wallet-${name}`);
}

/** Presses a button that saves a file. */
export async function save(page: Page, button: string, path: string, scope?: Locator) {
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    press(scope ?? page, button),
  ]);
  await download.saveAs(path);
}

export async function addAccount(
  page: Page,
  type: string,
  name: string,
  fillIn: (dialog: Locator) => Promise<void>,
): Promise<void> {
  const dialog = page.getByRole('dialog');
  await go(page, 'Accounts');
  await press(page, 'Add an account');
  await dialog.getByLabel('Type').selectOption(type);
  await dialog.getByLabel('Name').fill(name);
  await fillIn(dialog);
  await press(dialog, 'Add');
  await dialog.waitFor({ state: 'detached' });
}

/** Returns the switch that makes the user pass or fail the authenticator's verification. */
export async function addAuthenticator(page: Page) {
  const debug = await page.context().newCDPSession(page);
  await debug.send('WebAuthn.enable');
  const { authenticatorId } = await debug.send('WebAuthn.addVirtualAuthenticator', {
    options: {
      protocol: 'ctap2', transport: 'internal', hasResidentKey: true, hasUserVerification: true,
      isUserVerified: true,
    },
  });
  return (isUserVerified: boolean) =>
    debug.send('WebAuthn.setUserVerified', { authenticatorId, isUserVerified });
}

/** Signs the open review if it has this sentence, and closes it when it shows the result. */
export async function confirm(page: Page, sentence: string, result = 'Final in block') {
  const dialog = page.getByRole('dialog');
  // The node's own sentence follows, and may have the same words.
  await dialog.getByText(sentence).first().waitFor();
  await checkOnPhone(page, `the review '${sentence}'`);
  await press(dialog, 'Sign and send');
  await dialog.getByText(result).waitFor();
  await checkOnPhone(page, `the result of '${sentence}'`);
  await press(dialog, 'Done');
}

/** Fills in the view Send, and opens the review. */
export async function reviewPayment(page: Page, to: string, amount: string): Promise<void> {
  await page.getByLabel('Recipient').fill(to);
  await page.getByLabel('Amount').fill(amount);
  await press(page, 'Review');
}

/** Registers a subchain, unless it runs. A node takes eight, so tests share. */
export async function createSubchain(network: Network, name: string, rules = 4): Promise<void> {
  if ((await network.client().call('chain.list', {})).some((chain) => chain.name === name)) return;
  const alice = (await network.cli('key', 'address', 'alice', '--subchain')).address as string;
  writeFileSync(
    `${name}.ini`,
    `[chain]\nname = ${name}\nparent = main\nrules = ${rules}\nconsensus = pbft
genesis_time = ${Date.now()}\nblock_interval = 100ms\n[exits]\nattest_every = 1s
[economy]\ntoken = TIN\ntoken_supply = 1000\n[governors]\nalice = ${alice}
[genesis]\n${alice} = 1000 TIN\n`,
  );
  // An absent validator keeps the chain at rule version 3, where only clients deliver transfers.
  const absent = rules === 3 ? `; away = ${toHex(Key.generate().publicKey)}` : '';
  await network.cli('chain', 'create', name, '--genesis', `${name}.ini`, '--key', 'alice',
    '--validators', `node1; node2; node3; node4${absent}`);
  await until('the subchain runs', () => network.client(name).call('chain.status', {}));
}

/** `asset` is an id, or the label in the list. */
export async function reviewMove(
  page: Page, from: string, to: string, asset: string, who = 'holder',
) {
  await go(page, 'Send');
  await page.getByLabel('From chain').selectOption(from);
  await page.getByLabel('To chain').selectOption(to);
  await page.getByLabel('Asset', { exact: true }).selectOption(asset);
  await page.getByLabel('Recipient').fill(who);
  await page.getByLabel('Amount').fill('10');
  await press(page, 'Review');
}

/** Expects that the open review cannot be signed for this reason, and closes it. */
export async function refuses(page: Page, reason: string): Promise<void> {
  const dialog = page.getByRole('dialog');
  await dialog.getByText(reason).waitFor();
  assert.ok(await dialog.getByRole('button', { name: 'Sign and send' }).isDisabled());
  await press(dialog, 'Cancel');
}

/** Adds the account with this address, and the key of the account `holder`. */
export async function useKeyFor(page: Page, holder: string, address: string, name: string) {
  const dialog = page.getByRole('dialog');
  await go(page, 'Accounts');
  await press(page.getByRole('row').filter({ hasText: holder }), 'Manage');
  await dialog.getByText('Use this key for another account').click();
  await dialog.getByLabel('Address of that account').fill(address);
  await dialog.getByLabel('What to call it').fill(name);
  await look(page, 'use-key');
  await press(dialog, 'Add');
  await dialog.waitFor({ state: 'detached' });
}

/** Lets `edit` change the node's answers to one method, until the returned function is called. */
export async function editAnswers<T>(page: Page, method: string, edit: (result: T) => T) {
  const handler = async (route: Route) => {
    if (route.request().postDataJSON().method !== method) return route.fallback();
    const json = await (await route.fetch()).json();
    // A request that is under way when the routes are removed goes on without this answer.
    await route.fulfill({ json: { ...json, result: edit(json.result) } }).catch(() => {});
  };
  await page.route('**/rpc', handler);
  return () => page.unrouteAll({ behavior: 'ignoreErrors' });
}

/** Completes the listed transfer with an existing attestation, so that there is no review. */
export async function completeMove(page: Page, result: string): Promise<void> {
  await press(page, 'Complete');
  await page.getByRole('dialog').getByText(result).waitFor();
  await page.keyboard.press('Escape');
}

/** Presses Complete or Refund while no state seems attested, and waits for the review. */
export async function reviewAttestation(page: Page, button: string): Promise<void> {
  const restore = await editAnswers<object>(page, 'move.get',
    (got) => ({ ...got, vouched: false }));
  await press(page, button);
  await page.getByRole('dialog').getByText('Ask the validators').waitFor();
  await restore();
}

/** Speaks the protocol by hand, so that it can also send what WalletLink never would. */
export function ask(page: Page, origin: string, request: unknown) {
  return page.evaluate(
    ([origin, request]) =>
      new Promise<Record<string, unknown>>((resolve) => {
        const page = window as { wallet?: Window };
        const id = Math.random();
        const post = () =>
          page.wallet!.postMessage({ protocol: 'vtchain-wallet/1', id, request }, origin);
        addEventListener('message', ({ data }) =>
          data.ready ? post() : data.id === id && resolve(data),
        );
        if (page.wallet) post();
        else page.wallet = open(`${origin}/wallet/#/link`, '_blank', 'popup,width=480,height=760')!;
      }),
    [origin, request] as const,
  );
}
