// SPDX-License-Identifier: Apache-2.0
import assert from 'node:assert/strict';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import type { Page } from 'playwright-core';
import { startIde } from './support/ide.js';
import { checkAccessibility, screenshots, test, until, type Session } from './support/index.js';

type Body = (session: Session, dir: string, url: string) => Promise<void>;

/** Runs `vtchain ide` on a new folder. */
function ideTest(name: string, body: Body): void {
  test(`ide: ${name}`, async (session) => {
    const dir = `${mkdtempSync('ide-')}/projects`;
    mkdirSync(dir);
    await body(session, dir, await startIde(session, dir));
  });
}

const button = (page: Page, name: string | RegExp) =>
  page.getByRole('button', { name, exact: true });
const click = (page: Page, name: string | RegExp) => button(page, name).first().click();
const see = (page: Page, text: string | RegExp) => page.getByText(text).first().waitFor();

const answer = (page: Page, question: string, name: string) =>
  page.getByRole('dialog', { name: question }).getByRole('button', { name }).click();

async function sandboxPolicy(page: string): Promise<string | null> {
  return (await fetch(new URL('sandbox.html', page))).headers.get('Content-Security-Policy');
}

async function replaceSource(page: Page, text: string): Promise<void> {
  await page.locator('.cm-content').focus();
  await page.keyboard.press('Control+a');
  await page.keyboard.insertText(text);
}

/** Presses Tab until the element has the focus, as somebody without a mouse would. */
async function tabTo(page: Page, name: string): Promise<void> {
  for (let presses = 0; presses < 60; presses++) {
    if (await page.evaluate(() => document.activeElement!.textContent) === name) return;
    await page.keyboard.press('Tab');
  }
  assert.fail(`Tab does not reach '${name}'`);
}

const SOURCE = `import { cell, chain, ContractError, map } from 'vtchain';

class TooMuch extends ContractError {}

export default class Counter {
  static errors = [TooMuch];
  static methods = {
    add: '(n: int) -> int',
    get: 'view () -> int',
  };

  count = cell('int');
  lastAdded = map('address', 'int');

  add(n) {
    const count = this.get() + n;
    this.count.set(count);
    this.lastAdded.set(chain.caller, n);
    if (count > 100n) throw new TooMuch('<b>at most 100</b>');
    return count;
  }

  get() {
    return this.count.get() ?? 0n;
  }
}
`;

async function writeBreakAndMend(page: Page, dir: string): Promise<void> {
  await tabTo(page, 'Write a contract');
  await page.keyboard.press('Enter');
  await page.getByLabel('Folder').press('Enter');
  await see(page, 'export default class Counter');
  await page.keyboard.type('chain.tra');
  await page.getByRole('option', { name: /^transfer/ }).waitFor();

  await replaceSource(page, SOURCE.replace('get() + n', 'get() + ) n'));
  await page.keyboard.press('Control+s');
  await button(page, 'counter/contract.js:16').waitFor();
  const marked = await page.locator('.cm-lintRange-error').allTextContents();
  assert.match(marked.join(''), /^const count/);
  await checkAccessibility(page);

  await replaceSource(page, SOURCE.replace('get() + n', 'get() - n'));
  await page.keyboard.press('Control+Enter');
  await see(page, 'Expected 5, but got -5');
  await screenshots(page, 'ide-tests');
  await replaceSource(page, SOURCE);
  await page.keyboard.press('Control+Enter');
  await until('all tests pass', async () => await page.getByText('Passed').count() === 3);
  assert.equal(readFileSync(`${dir}/counter/contract.js`, 'utf8'), SOURCE);
}

async function callAndStep(page: Page): Promise<void> {
  const state = page.getByRole('group', { name: 'State after this step' });
  await page.locator('summary', { hasText: 'add' }).press('Enter');
  await page.getByLabel('n int').fill('5');
  await page.keyboard.press('Enter');
  await button(page, 'Step through').press('Enter');
  await see(page, 'Step 1 of 6');
  await page.getByRole('slider').press('ArrowRight');
  await click(page, 'Forward');
  await state.getByText('count: null → "5"').waitFor();
  assert.match(await state.innerText(), /[1-9][\d,]+ since the last step.*add\(5\)/s);
  await checkAccessibility(page);
  await screenshots(page, 'ide-debugger');
  await click(page, 'Back');
  await state.getByText('count: null').waitFor({ state: 'detached' });

  await page.getByLabel('n int').fill('99');
  await page.keyboard.press('Enter');
  await see(page, 'TooMuch: <b>at most 100</b>');
  await click(page, 'Send it and step through');
  await see(page, 'add(99)');
  await page.getByRole('slider').press('End');
  await state.getByRole('button', { name: 'counter/contract.js:19' }).waitFor();
  assert.doesNotMatch(await state.innerText(), /→/, 'the changes of a failed call are undone');
  await click(page, 'Back');
  await state.getByText('count: 5 → "104"').waitFor();
  await click(page, 'Monitor');
  await page.getByRole('listitem').filter({ hasText: 'call_failed' })
    .getByText('at most 100').waitFor();
}

async function leaveNothingStale({ page, allowErrors }: Session, dir: string): Promise<void> {
  allowErrors(/status of 409/);
  await replaceSource(page, 'mine');
  writeFileSync(`${dir}/counter/contract.js`, SOURCE);
  await page.keyboard.press('Control+s');
  await see(page, 'was not saved');
  await click(page, 'Discard my changes');
  await page.getByText('was not saved').waitFor({ state: 'detached' });

  await click(page, 'Test');
  await see(page, 'Passed');
  await click(page, 'New contract');
  await page.getByLabel('Folder').press('Enter');
  await see(page, 'Run a contract’s tests to see them here.');
}

ideTest('write, break, mend, publish, call, step and upgrade', async (session, dir, url) => {
  const { page, network } = session;
  await page.goto(url);
  await see(page, 'Start a project');
  assert.doesNotMatch(page.url(), /secret/);
  await screenshots(page, 'ide-welcome');
  await writeBreakAndMend(page, dir);
  await page.keyboard.press('Escape');
  await tabTo(page, 'Publish');
  await page.keyboard.press('Enter');
  await see(page, 'Version 1');
  await callAndStep(page);

  await replaceSource(page, SOURCE.replace('?? 0n', '* 2n'));
  await click(page, 'Upgrade');
  await see(page, 'Version 2');
  assert.equal((await network.cli('contract', 'query', `${dir}/counter`, 'get')).result, 10);

  await click(page, 'Publish as a new contract');
  await answer(page, 'Publish a second contract?', 'Cancel');
  await see(page, 'Nothing was sent.');
  assert.equal((await network.cli('contract', 'show', `${dir}/counter`)).version, 2);
  await leaveNothingStale(session, dir);
});

ideTest('files keep their form, and nothing is overwritten', async (session, dir, url) => {
  const { page } = session;
  const path = `${dir}/<i>说明.txt`;
  const utf16 = (text: string) => Buffer.from(`\ufeff${text}`, 'utf16le');
  const isOnDisk = (text: string) =>
    until(`the file has ${text}`, () => readFileSync(path).equals(utf16(text)));
  writeFileSync(path, utf16('第一行\r\nsecond\r\n'));
  await page.goto(url);
  await page.getByLabel('Search in files').fill('SECOND');
  await click(page, '<i>说明.txt:2');
  await see(page, 'UTF-16LE BOM · CRLF');
  await page.keyboard.type('new\n');
  await page.keyboard.press('Control+s');
  await isOnDisk('第一行\r\nnew\r\nsecond\r\n');

  writeFileSync(path, utf16('from\r\noutside'));
  await see(page, 'outside');
  await replaceSource(page, 'my\nown');
  writeFileSync(path, utf16('theirs'));
  session.allowErrors(/status of 409/);
  await page.keyboard.press('Control+s');
  await see(page, 'was not saved');
  await isOnDisk('theirs');
  await click(page, 'Save my version');
  await isOnDisk('my\r\nown');

  await page.getByLabel('Search in files').fill('');
  await click(page, 'Rename');
  await page.getByLabel('Path').fill('notes/read.me');
  await page.keyboard.press('Enter');
  await button(page, 'Close notes/read.me').waitFor();
  await click(page, 'Delete');
  await page.getByRole('dialog').getByRole('button', { name: 'Delete' }).click();
  await see(page, 'Start a project');
  assert.deepEqual([path, `${dir}/notes/read.me`].filter(existsSync), []);

  const second = await session.context.newPage();
  await second.goto(page.url());
  await see(second, 'Start a project');

  session.allowErrors(/status of 401/);
  const stranger = await session.newPage();
  await stranger.goto(page.url());
  await see(stranger, 'This tab is not connected');
});

/** Counts the clicks on the IDE's own page from now on. A selection takes two. */
function countClicks(page: Page) {
  const counter = {
    count: 0,
    async click(role: 'link' | 'radio' | 'button', name: string) {
      await page.getByRole(role, { name }).click();
      counter.count++;
    },
    async fill(label: string, text: string) {
      await page.getByLabel(label, { exact: true }).fill(text);
      counter.count++;
    },
    async select(label: string, value: string) {
      await page.getByLabel(label, { exact: true }).selectOption(value);
      counter.count += 2;
    },
  };
  return counter;
}

ideTest('the factory makes described records on a new subchain', async (session, dir, url) => {
  const { page, network } = session;
  const user = countClicks(page);
  await page.goto(url);
  await user.click('link', 'Application factory');
  await user.click('radio', 'Your own records');
  await user.fill('Kind of record', 'Invoice');
  await user.fill('Field', '<b>Customer');
  await user.select('Runs on', 'A new subchain');
  await user.select('Consensus', 'raft');
  await checkAccessibility(page);
  await screenshots(page, 'ide-factory');
  await user.click('button', 'Create and publish');
  assert.ok(user.count <= 10, `${user.count} clicks`);

  const app = page.frameLocator('iframe');
  await app.getByRole('button', { name: 'Add: Invoice' }).click();
  await app.getByLabel('<b>Customer').fill('Acme');
  await app.getByRole('button', { name: 'Continue' }).click();
  await app.locator('article').getByText('Acme').waitFor();
  await screenshots(page, 'ide-preview');
  const contract = `${dir}/registry/contracts/registry`;
  const asked =
    await network.cli('contract', 'query', contract, 'countInvoice', '--chain=registry');
  assert.equal(asked.result, 1);
  const chains = await network.cli<{ name: string; engine: string }[]>('chain', 'list');
  assert.equal(chains.find(({ name }) => name === 'registry')?.engine, 'org.vtchain.raft');
  await network.indexed('registry');

  // The preview follows the disk, and cannot reach the secret.
  writeFileSync(`${dir}/registry/web/app.js`, `let text = 'readable';
    try { parent.sessionStorage.length; } catch { text = 'out of reach'; }
    document.body.append(text);`);
  await app.getByText('out of reach').waitFor();
  const payee = network.address('bob');
  writeFileSync(`${dir}/registry/web/app.js`, `vtchain.transfer('${payee}', '1.5', { memo: 'tip' })
    .then(({ id }) => document.body.append('paid ' + id));`);
  const paid = (await app.getByText(/paid \w{64}/).innerText()).match(/paid (\w{64})/)![1]!;
  const found = JSON.stringify(await network.cli('tx', 'show', paid, '--chain=registry'));
  // A subchain writes the address with another prefix and checksum.
  for (const part of [payee.slice(3, -6), '"1.5"', '"tip"']) assert.ok(found.includes(part), found);
  await click(page, 'Publish a new version');
  // The editor shows this number too, before anything is published.
  await page.getByRole('heading', { name: /1\.0\.1$/ }).waitFor();
});

ideTest('the factory retries, and asks before it replaces', async ({ page, network }, dir, url) => {
  const name = 'made-by-factory';
  const app = page.frameLocator('iframe');
  const order = async (title: string) => {
    await page.getByRole('link', { name: 'Application factory' }).click();
    await page.getByLabel('Title').fill(title);
    await page.getByLabel('Name', { exact: true }).fill(name);
    await click(page, 'Create and publish');
  };
  await page.goto(url);
  await page.getByLabel('Account').selectOption('carol');
  await order('First try');
  await see(page, 'Choose an account that may publish');
  await page.reload();
  await page.getByLabel('Account').selectOption('alice');
  await order('Visitors');
  await answer(page, 'Replace the folder of the last try?', 'Replace');
  await app.getByRole('heading', { name: 'Visitors' }).waitFor();
  await app.getByRole('button', { name: 'Add one' }).click();
  await app.locator('.figure', { hasText: '1' }).waitFor();
  await checkAccessibility(page);

  await click(page, name);
  await click(page, 'Delete');
  await answer(page, 'Delete', 'Delete');
  await order('Usurper');
  await see(page, `“Visitors” (${name} on main)`);
  await checkAccessibility(page);
  await screenshots(page, 'ide-replace');
  await answer(page, 'Replace the application?', 'Cancel');
  await see(page, 'Nothing was sent.');
  assert.equal((await network.client().call('app.status', { name })).version?.title, 'Visitors');
  await click(page, 'Create and publish');
  await answer(page, 'Replace the application?', 'Replace');
  await app.getByRole('heading', { name: 'Usurper' }).waitFor();
  assert.match(readFileSync(`${dir}/${name}/app.ini`, 'utf8'), /1\.0\.1/);
});

ideTest('the factory’s token has the chosen symbol and supply', async ({ page }, _, url) => {
  await page.goto(url);
  await page.getByRole('link', { name: 'Application factory' }).click();
  await page.getByRole('radio', { name: 'Issue points or shares' }).click();
  await page.getByLabel('Symbol').fill('tea');
  await page.getByLabel('Supply', { exact: true }).fill('250.5');
  await screenshots(page, 'ide-token');
  assert.equal(await page.evaluate(() => localStorage.getItem('vtchain.token')), null);
  await click(page, 'Create and publish');
  await page.frameLocator('iframe').getByText(/^250\.50? TEA/).waitFor();
});

ideTest('missing packages are installed from the page', async ({ page, network }, dir, url) => {
  await network.cli('contract', 'new', `${dir}/user`);
  // A package in a folder needs no registry.
  mkdirSync(`${dir}/local`);
  writeFileSync(`${dir}/local/package.json`, '{"name": "local", "version": "1.0.0"}');
  writeFileSync(`${dir}/local/index.js`, 'export const unused = 1;');
  writeFileSync(`${dir}/user/package.json`, '{"dependencies": {"local": "file:../local"}}');
  writeFileSync(`${dir}/user/contract.js`, `import { unused } from 'local';\n${SOURCE}`);
  await page.goto(url);
  await click(page, 'Build');
  await button(page, 'Install with npm').waitFor();
  await screenshots(page, 'ide-install');
  await click(page, 'Install with npm');
  await see(page, 'No problems');
  await click(page, 'Build');
  await see(page, 'Built without errors');
});

// The command and the plugin may share no code, so each has its own copy of the policy.
ideTest('the preview has the policy of the application client', async ({ network }, _, url) => {
  const policy = await sandboxPolicy(network.urls.apps);
  assert.match(policy ?? '', /^sandbox /);
  assert.equal(await sandboxPolicy(url), policy);
});
