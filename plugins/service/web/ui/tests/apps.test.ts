// SPDX-License-Identifier: Apache-2.0
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { appendFileSync, cpSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { dirname } from 'node:path';
import type { Frame, Page } from 'playwright-core';
import { checkAccessibility, screenshots, test, until, type Network } from './support/index.js';
import { approve, decline, PASSWORD, press, setUpWallet, walletWindow } from './wallet.js';

const MARKUP = '<img src=x onerror=alert(1)>';
const PAUSED = 'have paused a contract of this application';
const TEMPLATES = ['counter', 'token', 'collectible', 'notary', 'vote', 'escrow', 'trace'];
/** Unlike on the main chain, the accounts have gas there to pay use fees with. */
const ON_TRADE = ['--chain', 'trade', '--key', 'alice'];

interface Published {
  bundle: string;
  contracts: Record<string, { address: string }>;
}

function write(folder: string, files: Record<string, string | Uint8Array>): void {
  for (const [path, content] of Object.entries(files)) {
    mkdirSync(dirname(`${folder}/${path}`), { recursive: true });
    writeFileSync(`${folder}/${path}`, content);
  }
}

function edit(path: string, from: RegExp, to: string): void {
  writeFileSync(path, readFileSync(path, 'utf8').replace(from, to));
}

function cached<T>(make: (network: Network) => Promise<T>): (network: Network) => Promise<T> {
  let made: Promise<T> | undefined;
  return (network) => (made ??= make(network));
}

/** One application with the contracts and pages of all templates, which saves publications. */
const gallery = cached(async (network) => {
  await network.cli('app', 'prepare', '--chain', 'trade');
  await network.cli('app', 'new', 'gallery', '--title', MARKUP);
  const example = `${process.env.VT_TEST_SRC_DIR}/abi/contract/applications/example.json`;
  for (const name of [...TEMPLATES, 'registry']) {
    const choice = name === 'registry' ? ['--describe', example] : ['--template', name];
    await network.cli('app', 'new', `from-${name}`, ...choice);
    cpSync(`from-${name}/web/app.js`, `gallery/web/${name}.js`);
    if (name === 'counter') continue;
    cpSync(`from-${name}/contracts`, 'gallery/contracts', { recursive: true });
    appendFileSync('gallery/app.ini', `[contract.${name}]\npath = contracts/${name}\n`);
  }
  cpSync(example, 'gallery/web/description.json');
  write('gallery', { 'web/app.js': 'window.show = (name) => import(`./${name}.js`);' });
  edit('gallery/app.ini', /^amount.*/m, 'amount = 0.5');
  return network.cli<Published>('app', 'publish', 'gallery', ...ON_TRADE);
});

/** Files as bundlers write them, on a new subchain. */
const probe = cached(async (network) => {
  await network.cli('app', 'prepare', '--chain', 'bazaar', '--consensus', 'raft');
  await network.cli('app', 'new', 'probe', '--title', 'Probe');
  write('probe/contracts/counter', {
    'contract.js': `import { chain, event } from 'vtchain';
      export default class Alarm {
        static methods = { add: '(n: int)', ring: 'internal ()', get: 'view () -> int' };
        Added = event({ n: 'int' });
        Rang = event({});
        add(n) { this.Added.emit({ n }); chain.schedule(chain.time + 1n, 'ring', [], 5000000n); }
        ring() { this.Rang.emit({}); }
        get() { return 1n; }
      }`,
  });
  write('probe/web', {
    'index.html': `<!doctype html><title>Probe</title>
      <script type="importmap">{"imports": {"library": "./assets/library.js"}}</script>
      <link rel="stylesheet" crossorigin href="/assets/index.css">
      <script src="classic.js"></script>
      <script type="module" crossorigin src="/assets/index.js"></script>
      <img id="written" alt="" src="assets/图 1.svg">`,
    'classic.js': `window.facts = { classic: document.currentScript.src.split('/').pop() };`,
    'assets/index.css': '@import "./base.css"; body { background: url("图 1.svg") }',
    'assets/base.css': 'body { color: rgb(1, 2, 3) }',
    'assets/图 1.svg': '<svg xmlns="http://www.w3.org/2000/svg" width="7" height="7"/>',
    'assets/library.js': 'export default "library";',
    'assets/even.js': 'import{odd}from"./odd.js";export const even=n=>n===0||odd(n-1);',
    'assets/odd.js': 'import{even}from"./even.js";export const odd=n=>n!==0&&even(n-1);',
    'assets/lazy.js': 'export * from "../assets/even.js"; export const text = "import(\'./x\')";',
    'assets/index.js': `import library from 'library';
      const lazy = await import('./' + 'lazy.js');
      const image = Object.assign(new Image(), { src: new URL('图 1.svg', import.meta.url) });
      await Promise.all([image.decode(), written.decode()]);
      const { color, backgroundImage } = getComputedStyle(document.body);
      Object.assign(facts, {
        library, color, even: lazy.even(4), text: lazy.text, widths: [image.width, written.width],
        background: backgroundImage.slice(0, 10), missing: (await fetch('nothing.txt')).status,
        name: (await (await fetch('app.json')).json()).name,
      });`,
  });
  return network.cli<Published>('app', 'publish', 'probe', '--chain', 'bazaar', '--key', 'alice');
});

async function sandboxOf(page: Page, ready: string): Promise<Frame> {
  return until('the application runs', async () => {
    const frame = page.frames()[1];
    return (await frame?.evaluate(ready)) ? frame : undefined;
  });
}

test('apps: every template works through the wallet', async (session) => {
  const { page, network, context } = session;
  await Promise.all([gallery(network), setUpWallet(session, 'bob')]);
  await page.goto(network.urls.apps);
  const tile = page.locator('.tile', { hasText: 'gallery' });
  await tile.filter({ hasText: /<img src=x.*0\.5 TGAS per call.*Active/s }).waitFor();
  await checkAccessibility(page);
  await tile.getByRole('link').press('Enter');
  await page.getByText('Verified').waitFor();
  await page.getByRole('button', { name: 'Connect the wallet' }).press('Enter');
  assert.match(await approve(context), /trade\/gallery/);
  await page.getByRole('button', { name: 'Disconnect' }).waitFor();
  await checkAccessibility(page);
  await network.cli('contract', 'call', 'gallery/contracts/token', 'transfer',
    network.address('bob'), '500', ...ON_TRADE);
  await network.cli('contract', 'call', 'gallery/contracts/registry', 'grantRole',
    network.address('bob'), 'clerk', ...ON_TRADE);

  const [carol, dave] = [network.address('carol'), network.address('dave')];
  const rounds: [template: string, button: string, inputs: string[], shown: RegExp][] = [
    ['counter', 'Add one', [], /Count\s+1$/],
    ['token', 'Transfer', [carol, '120'], /Your balance\s+380/],
    ['collectible', 'Create an item', [MARKUP, 'The first print'], /<img src=x.*Owner\s+You/s],
    ['notary', 'Notarize', ['gallery/app.ini', MARKUP], /<img src=x.*SHA-256/s],
    ['vote', 'Start a poll', [MARKUP, 'Noodles\nRice'], /<img src=x.*Noodles.*Rice/s],
    ['escrow', 'Open a deal', [MARKUP, '12.5', carol, dave], /<img src=x.*12\.5 TRD.*Release/s],
    ['trace', 'Register a batch', [MARKUP, 'Hangzhou', 'Picked'], /<img src=x.*Hangzhou/s],
    ['registry', 'Add: Machines', [MARKUP, '9.90'], /<img src=x.*9\.90.*Working/s],
  ];
  for (const [template, button, inputs, shown] of rounds) {
    // A round trip through the list starts the page afresh, and keeps the wallet's window.
    await page.goBack();
    await tile.getByRole('link').click();
    const frame = await sandboxOf(page, `window.show?.('${template}').then(() => true)`);
    await frame.getByRole('button', { name: button, exact: true }).press('Enter');
    for (const [i, text] of inputs.entries()) {
      const field = frame.locator('dialog :is(input, textarea)').nth(i);
      await (text.endsWith('.ini') ? field.setInputFiles(text) : field.fill(text));
    }
    if (inputs.length > 0) await frame.getByRole('button', { name: 'Continue' }).press('Enter');
    await approve(context);
    await frame.getByText(/Confirmed in block/).waitFor();
    await until(`${template} shows ${shown}`, () => frame.innerText('main').then((text) =>
      shown.test(text)));
    assert.equal(await frame.locator('img').count(), 0);
    await checkAccessibility(frame as unknown as Page);
    await screenshots(page, `apps-${template}`);
  }
  const { application } = await network.client('trade').call('app.status', { name: 'gallery' });
  assert.equal(application?.earned, String(0.5 * rounds.length));

  const wallet = await context.newPage();
  await wallet.goto(network.urls.wallet);
  await wallet.locator('input[type=password]').fill(PASSWORD);
  await press(wallet, 'Unlock');
  await wallet.getByRole('list', { name: 'Tokens of applications' }).getByText('380').waitFor();
  await screenshots(wallet, 'wallet-application-tokens');
  await wallet.close();

  const frame = page.frames()[1]!;
  await page.getByRole('button', { name: '中文' }).click();
  await frame.getByRole('heading', { name: '设备台账' }).waitFor();
  await page.getByRole('button', { name: 'English' }).click();
  const refusal = frame.evaluate('vtchain.call("counter", "add", [1]).catch((e) => e.reason)');
  await decline(context);
  assert.equal(await refusal, 'declined');

  const counter = (await gallery(network)).contracts.counter!.address;
  await network.cli('sponsor', 'set', '10', '--anybody', '--contracts', counter, ...ON_TRADE);
  const gas = () => network.client('trade').balance(network.address('bob'), 'TGAS');
  const before = await gas();
  const options = JSON.stringify({ sponsor: network.address('alice') });
  const sponsored = frame.evaluate(`vtchain.call('counter', 'add', [2], ${options})`);
  await approve(context);
  assert.equal(((await sponsored) as { result: bigint }).result, 3n);
  assert.equal(await gas(), before);

  await page.getByRole('link', { name: 'Details and contracts' }).click();
  const form = page.locator('details', { has: page.getByText('add', { exact: true }) });
  await form.locator('summary').press('Enter');
  await form.getByRole('textbox').fill('4');
  await form.getByRole('textbox').press('Enter');
  await approve(context);
  await form.getByText(/Confirmed in block/).waitFor();
  assert.equal(await frame.evaluate('vtchain.ask("counter", "get").then(String)'), '7');
  await checkAccessibility(page);
});

test('apps: a holder transfers the token of the factory', async (session) => {
  const { page, network, context } = session;
  const carol = network.address('carol');
  await network.cli('app', 'prepare', '--chain', 'trade');
  await network.cli('app', 'new', 'miles', '--template', 'asset', '--title', 'Air miles');
  await network.cli('app', 'publish', 'miles', ...ON_TRADE);
  await setUpWallet(session);
  await page.goto(`${network.urls.apps}#/trade/miles`);
  const frame = await sandboxOf(page, 'document.querySelector("h1") !== null');
  const asset = await frame.evaluate<string>('vtchain.ask("asset", "asset")');
  await frame.getByRole('button', { name: 'Show my balance' }).click();
  await approve(context);
  await frame.getByRole('button', { name: 'Transfer' }).click();
  await frame.getByLabel('Recipient').fill(carol);
  await frame.getByLabel('Amount').fill('0');
  await frame.getByRole('button', { name: 'Continue' }).click();
  await frame.getByText('Enter an amount above zero').waitFor();
  await frame.getByLabel('Amount').fill('12.5');
  await frame.getByLabel('Memo').fill('Upgrade');
  await screenshots(page, 'apps-asset-form');
  await frame.getByRole('button', { name: 'Continue' }).click();
  assert.match(await approve(context), /Pay 12\.5 .*Upgrade/s);
  await frame.getByText(/Confirmed in block/).waitFor();
  await frame.locator('.figure').getByText(/987\.5 /).waitFor();
  assert.equal(await network.client('trade').balance(carol, asset), '12.5');
  await checkAccessibility(frame as unknown as Page);
  await screenshots(page, 'apps-asset');

  // The governors' pause is theirs to end, even though alice owns the application too.
  await page.getByRole('link', { name: 'Details and contracts' }).click();
  await press(page, 'Vote to pause');
  await page.getByRole('dialog').getByText('Every call will fail').waitFor();
  await screenshots(page, 'apps-pause-question');
  await press(page.getByRole('dialog'), 'Vote to pause');
  await approve(context);
  await page.getByText(PAUSED).waitFor();
  await page.getByRole('button', { name: 'Vote to resume' }).waitFor();
  assert.equal(await page.getByRole('button', { name: 'Resume', exact: true }).count(), 0);
  assert.equal(await page.getByText('once enough governors agree').count(), 0);
  await checkAccessibility(page);
  await screenshots(page, 'apps-paused-by-governors');
});

test('apps: a bundle of many files runs, and gets events and files', async ({ page, network }) => {
  const { contracts } = await probe(network);
  const onChain = ['--chain', 'bazaar', '--key', 'alice'];
  await page.goto(`${network.urls.apps}#/bazaar/probe?live`);
  const frame = await sandboxOf(page, 'window.facts?.name');
  assert.deepEqual(await frame.evaluate('facts'), {
    classic: 'classic.js', library: 'library', color: 'rgb(1, 2, 3)', even: true,
    text: "import('./x')", widths: [7, 7], background: 'url("blob:', missing: 404, name: 'probe',
  });

  await frame.evaluate('seen = []; vtchain.on("event", (event) => seen.push(event)) && 0');
  const { id } = await network.cli<{ id: string }>(
    'contract', 'call', contracts.counter!.address, 'add', '3', ...onChain);
  await until('the events arrive', () => frame.evaluate('seen.length === 2'));
  assert.deepEqual(await frame.evaluate('seen.map((e) => [e.name, e.fields, e.transaction])'),
    [['Added', { n: 3n }, id], ['Rang', {}, null]]);

  const saved = page.waitForEvent('download');
  await frame.evaluate(`vtchain.proof('${id}').then((text) => vtchain.save('proof.json', text))`);
  await page.getByRole('button', { name: 'Save', exact: true }).click();
  await (await saved).saveAs('proof.json');
  await network.cli('tx', 'verify', 'proof.json', '--genesis', await genesisOf(network));

  writeFileSync('photo', Buffer.alloc((1 << 20) + 5000, 'abc'));
  const file = await network.cli<{ id: string }>('file', 'put', 'photo', ...onChain);
  assert.equal(await frame.evaluate(`vtchain.file('${file.id}').then((bytes) => bytes.length)`),
    (1 << 20) + 5000);

  edit('probe/app.ini', /1\.0\.0/, '1.0.1');
  await network.cli('app', 'upgrade', 'probe', ...onChain);
  await sandboxOf(page, 'window.vtchain?.app.version === "1.0.1"');
});

async function genesisOf(network: Network): Promise<string> {
  const validators = /\[validators\][^[]*/;
  const own = validators.exec(readFileSync(`${network.dir}/chains/main.ini`, 'utf8'))![0];
  cpSync(`${network.dir}/bazaar.genesis.ini`, 'bazaar.ini');
  edit('bazaar.ini', validators, own);
  return 'bazaar.ini';
}

test('apps: a page reaches no storage, token or network', async (session) => {
  const { page, network, allowErrors } = session;
  allowErrors(/Content Security Policy|sandbox|Unsafe attempt/i);
  await probe(network);
  let [connections, requests] = [0, 0];
  const server = createServer((_, response) => response.end()).listen(0, '127.0.0.1').unref();
  server.on('connection', () => connections++).on('request', () => requests++);
  await once(server, 'listening');
  const mock = `http://127.0.0.1:${(server.address() as AddressInfo).port}/`;
  await page.goto(`${network.urls.apps}#/bazaar/probe`);
  const frame = await sandboxOf(page, 'window.facts?.name');

  const load = (tag: string, url: string) => `new Promise((onload, onerror) => document.body
    .append(Object.assign(document.createElement('${tag}'), { src: '${url}', onload, onerror })))`;
  const attempts = [
    'localStorage', 'sessionStorage', 'document.cookie', 'indexedDB.open("x")',
    'parent.sessionStorage', 'parent.document', 'navigator.serviceWorker',
    `open('${network.urls.wallet}').localStorage`,
    `(await new Promise((resolve) => document.body.append(Object.assign(
      document.createElement('iframe'),
      { src: '${network.urls.wallet}', onload() { resolve([this.contentWindow]); } }
    ))))[0].localStorage`,
    `fetch('${network.urls.wallet}')`, `fetch('/rpc', { method: 'POST' })`,
    `fetch('${mock}', { mode: 'no-cors' })`, `import('${mock}')`,
    load('img', mock), load('script', mock), load('script', `${network.urls.apps}main.js`),
    `new Promise((onopen, onerror) =>
      Object.assign(new WebSocket('${mock.replace('http', 'ws')}'), { onopen, onerror }))`,
    'new RTCPeerConnection()', `top.location = '${mock}'`,
    `vtchain.ask('${(await gallery(network)).contracts.counter!.address}', 'get')`,
    'vtchain.ask("constructor", "get")', 'vtchain.ask("counter", "get", "x")',
    'vtchain.call("counter", "add", ["x".repeat(70000)])', 'vtchain.file("../../rpc")',
  ];
  for (const attempt of attempts) {
    const code = `(async () => ${attempt})().then(() => 'allowed', () => 'refused')`;
    assert.equal(await frame.evaluate(code), 'refused', attempt);
  }
  assert.equal(await frame.evaluate('origin'), 'null');
  assert.equal(await frame.evaluate('vtchain.account'), null);
  assert.equal(connections, 0);
  // Chromium may open a connection for a navigation before it applies the policy.
  await frame.evaluate(`navigator.sendBeacon('${mock}'); location = '${mock}'`);
  await until('the navigation is refused', () => frame.url().startsWith('chrome-error:'));
  assert.equal(requests, 0);
  server.close();
});

test('apps: an altered bundle or version is refused', async ({ page, network }) => {
  const { bundle } = await gallery(network);
  const isRefused = async () => {
    await page.getByText('failed verification').waitFor();
    assert.equal(await page.locator('iframe').count(), 0);
    assert.equal(await page.getByText('Verified', { exact: true }).count(), 0);
    await page.unrouteAll({ behavior: 'ignoreErrors' });
  };
  await page.route('**/files/**', async (route) => {
    const body = await (await route.fetch()).body();
    // A large bundle comes in several pieces.
    if (body.includes('window.show')) body.write('evil', body.indexOf('window.show'));
    await route.fulfill({ body });
  });
  await page.goto(`${network.urls.apps}#/trade/gallery`);
  await isRefused();

  await page.route('**/rpc', async (route) => {
    if (!route.request().postData()?.includes('applications.version')) return route.continue();
    const response = await route.fetch();
    const body = (await response.text()).replaceAll(bundle, 'ab'.repeat(32));
    await route.fulfill({ response, body });
  });
  await page.reload();
  await isRefused();
});

test('apps: a contract without a page gets forms', async (session) => {
  const { page, network, context } = session;
  const [{ contracts }] = await Promise.all([probe(network), setUpWallet(session)]);
  const read = async () => {
    const form = page.locator('details', { has: page.getByText('get', { exact: true }) });
    await form.locator('summary').click();
    await form.getByRole('button', { name: 'Read' }).click();
    await form.getByText('Result').waitFor();
  };
  await page.goto(network.urls.apps);
  await page.locator('.tile', { hasText: 'Probe' }).waitFor();
  await screenshots(page, 'apps-list');
  await page.getByRole('searchbox').fill(contracts.counter!.address);
  await page.getByRole('link', { name: 'Chain bazaar' }).click();
  await read();

  await page.goto(`${network.urls.apps}#/bazaar/probe`);
  await sandboxOf(page, 'window.facts?.name');
  const manage = (act: string) => network.cli(
    'contract', act, contracts.counter!.address, '--chain', 'bazaar', '--key', 'alice');
  await manage('pause');
  await page.getByText(PAUSED).waitFor();
  await page.getByRole('link', { name: 'Details and contracts' }).click();
  await page.getByText('This contract is paused').waitFor();
  assert.deepEqual(await page.locator('.method code').allInnerTexts(), ['get']);
  await screenshots(page, 'apps-paused');
  await page.getByRole('link', { name: 'All applications' }).click();
  await page.locator('.tile', { hasText: 'Probe' }).getByText('Paused').waitFor();

  edit('probe/app.ini', /^version.*/m, 'version = 1.1.0');
  await network.cli('app', 'upgrade', 'probe', '--chain', 'bazaar', '--key', 'alice');
  await page.goto(`${network.urls.apps}#/bazaar/probe/about`);
  await press(page, 'Connect the wallet');
  await (await walletWindow(context)).getByText(PAUSED).waitFor();
  await approve(context);
  await press(page, 'Resume');
  await press(page.getByRole('dialog'), 'Resume');
  await approve(context);
  await page.getByText(PAUSED).waitFor({ state: 'detached' });
  await page.reload();
  await press(page, 'Retire the application');
  assert.match(await approve(context), /Retire the application probe/);
  await page.getByText('Its owner no longer looks after it').waitFor();
  assert.equal(await page.locator('iframe').count(), 0);
  await read();
  await checkAccessibility(page);
  await screenshots(page, 'apps-retired');
  // Another test may have published a version too.
  await page.getByRole('button', { name: /^Restore version [23]$/ }).waitFor();
  await manage('pause');
  await page.getByText(PAUSED).waitFor();
  await manage('resume');
  await page.getByLabel('Version to use').selectOption('1');
  await press(page, 'Open the page of version 1');
  const frame = await sandboxOf(page, 'window.vtchain?.app.name');
  assert.equal(await frame.evaluate('vtchain.ask("counter", "get").then(String)'), '1');
  await press(page, 'Restore version 1');
  assert.match(await approve(context), /Run version 1 of the application probe/);
  await page.getByRole('button', { name: 'Retire the application' }).waitFor();
  assert.equal(await page.getByText('Retired', { exact: true }).count(), 0);
  await press(page, 'Disconnect');
  await page.getByRole('button', { name: 'Connect the wallet' }).waitFor();
  await page.reload();
  await page.getByRole('button', { name: 'Connect the wallet' }).waitFor();
});
