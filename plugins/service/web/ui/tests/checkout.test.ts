// SPDX-License-Identifier: Apache-2.0
// The payment page against `vtchain dev --settlement`, with real litecoind and anvil.
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { createHmac, randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import { promisify } from 'node:util';
import type { Page } from 'playwright-core';
import { encode } from 'uqr';
import { paymentRequest, type Asset } from '../checkout/request.js';
import { recipientIn } from '../common/payment-links.js';
import {
  checkAccessibility, CONNECTION_ERRORS, ON_HOSTS, screenshots, test, until, type Network,
  type Session,
} from './support/index.js';
import { newestProcess } from './support/process.js';

/** The first of anvil's funded accounts, and an address that it has never seen. */
const FUNDED = '0xf39Fd6e51aad88F6F4ce6aB8827279cffFb92266';
const FRESH = '0x52908400098527886E0F7030069857D2E4169EE7';
const MARKUP = '<img src=x onerror=alert(1)> Green tea, 250 g';
const PHONE = { viewport: { width: 390, height: 844 } };

async function run(program: string, ...words: string[]): Promise<string> {
  return (await promisify(execFile)(program, words)).stdout.trim();
}

function litecoin({ dir, settlement }: Network, ...words: string[]): Promise<string> {
  const options = [`-datadir=${dir}/settlement`, `-rpcport=${settlement!.litecoin_port}`];
  return run('litecoin-cli', '-regtest', ...options, ...words);
}

function cast({ settlement }: Network, ...words: string[]): Promise<string> {
  return run('cast', ...words, '--rpc-url', settlement!.anvil);
}

/** Bob's shop. It keeps the states that signed webhooks have told it. */
class Shop {
  readonly #secret = randomBytes(32);
  readonly #ids = new Set<string>();
  readonly #states: Record<string, string[]> = {};
  readonly #server = createServer(async (request, response) => {
    const body = await text(request);
    const id = String(request.headers['webhook-id']);
    const signed = `${id}.${request.headers['webhook-timestamp']}.${body}`;
    const signature = createHmac('sha256', this.#secret).update(signed).digest('base64');
    assert.equal(request.headers['webhook-signature'], `v1,${signature}`);
    if (!this.#ids.has(id)) this.#take(body);
    this.#ids.add(id);
    response.end();
  });

  constructor(readonly network: Network) {}

  #take(body: string): void {
    type Event = { contract: string; fields: Record<'reference' | 'state' | 'refund', string> };
    const { data } = JSON.parse(body) as { data: { run: { events: Event[] } } };
    for (const { contract, fields: { reference, state, refund } } of data.run.events) {
      assert.equal(contract, this.network.address('bob'));
      (this.#states[reference] ??= []).push(refund ? `refund ${state}` : state);
    }
  }

  /** Gives node4 the service of the manual. */
  async open(): Promise<Shop> {
    await once(this.#server.listen(0, '127.0.0.1').unref(), 'listening');
    const { port } = this.#server.address() as AddressInfo;
    const path = `${this.network.dir}/node4/node.ini`;
    await this.network.kill('node4');
    writeFileSync(path, `${readFileSync(path, 'utf8').replace('[services]', '$&\nshop = webhook')}
[service.shop]
url = http://127.0.0.1:${port}/
secret = whsec_${this.#secret.toString('base64')}
chains = main
events = timer
accounts = ${this.network.address('bob')}
`);
    await this.network.restart();
    return this;
  }

  /** Runs `vtchain checkout`, and returns the link that it prints. */
  async link(...words: string[]): Promise<string> {
    return (await this.network.output('checkout', ...words, '--key', 'bob')).trim();
  }

  create(reference: string, price: string, ...options: string[]): Promise<string> {
    return this.link('create', ...price.split(' '), '--reference', reference, '--accept', 'LTC,ETH',
      '--shop', 'Bob’s Tea House', '--description', MARKUP,
      '--return-url', 'https://shop.example/thanks', ...options);
  }

  /** The timer may or may not have met a payment before it was final, so that is left out. */
  async heard(reference: string, ...expected: string[]): Promise<void> {
    await until(`the shop has heard ${expected}`, () => {
      const states = this.#states[reference]!.filter((state) => state !== 'confirming');
      assert.deepEqual(states.filter((state, i) => state !== states[i - 1]), expected);
      return true;
    });
  }
}

let opened: Promise<Shop> | undefined;

/** All tests share one shop. Each renews the demonstration rates; a jump would pause them. */
async function shopOf(network: Network): Promise<Shop> {
  await Promise.all([1, 2, 3].map((n) => network.cli(
    'rates', 'feed', 'currency:USD=1', 'currency:CNY=0.14', '--key', `demo-feeder${n}`)));
  return opened ??= new Shop(network).open();
}

async function sees(page: Page, words: string, picture?: string): Promise<void> {
  await page.getByText(words, { exact: true }).first().waitFor();
  if (!picture) return;
  await checkAccessibility(page);
  await screenshots(page, `checkout-${picture}`);
}

/** Returns the payment request, after it has made sure that the QR code is that text. */
async function scan(page: Page, symbol: string): Promise<URL> {
  await page.getByRole('button', { name: symbol }).click();
  const scheme = symbol === 'LTC' ? 'litecoin' : 'ethereum';
  const request = (await page.locator(`a[href^="${scheme}:"]`).getAttribute('href'))!;
  const drawn = (await page.locator('.qr path').getAttribute('d'))!;
  const dark = encode(request, { ecc: 'M', border: 4 }).data
    .flatMap((row, y) => row.flatMap((isDark, x) => (isDark ? [`${x} ${y}`] : [])));
  assert.deepEqual(drawn.match(/\d+ \d+/g), dark);
  return new URL(request);
}

async function payLitecoin(network: Network, page: Page, amount?: string): Promise<string> {
  const { pathname, searchParams } = await scan(page, 'LTC');
  await litecoin(network, 'sendtoaddress', pathname, amount ?? searchParams.get('amount')!);
  return searchParams.get('amount')!;
}

async function payEther(network: Network, page: Page): Promise<string> {
  const { pathname, searchParams } = await scan(page, 'ETH');
  const [address, chainId] = pathname.split('@');
  const value = searchParams.get('value')!;
  assert.equal(chainId, await cast(network, 'chain-id'));
  await cast(network, 'send', '--unlocked', '--from', FUNDED, '--value', value, address!);
  return value;
}

/** A large depth keeps a payment from becoming final while the test looks at it. */
function setDepth(network: Network, depth: number): Promise<unknown> {
  return network.cli(
    'settlement', 'network', 'litecoin-regtest', '--depth', String(depth), '--key', 'alice');
}

/** The explorer finds a checkout by its reference, and its payment by the outside id. */
async function isFound(network: Network, page: Page, reference: string): Promise<void> {
  const merchant = network.address('bob');
  const { payments } = await network.client().call('checkout.get', { merchant, reference });
  await network.indexed();
  for (const text of [reference, payments[0]!.transaction]) {
    await page.goto('about:blank');
    await page.goto(`${network.urls.explorer}#/main/search?q=${encodeURIComponent(text)}`);
    await page.locator('table a[href^="#/main/tx/"]').first().waitFor();
  }
  // Each operator reports a deposit, but the merchant's history has one row for it.
  const { txs } = await network.client().call('tx.list', { address: merchant });
  const reports = txs.map(({ tx }) => tx).filter((tx) => tx.kind === 'report_deposit');
  const deposits = new Set(reports.map((tx) => 'coin' in tx && tx.coin));
  assert.ok(reports.length > deposits.size);
  await page.goto('about:blank');
  await page.goto(`${network.urls.explorer}#/main/account/${merchant}`);
  const rows = page.getByRole('row').filter({ hasText: 'confirmed a deposit' });
  await rows.first().waitFor();
  assert.equal(await rows.count(), deposits.size);
  await page.close();
}

async function overpaidAndClaimed({ network, newPage }: Session): Promise<void> {
  const shop = await shopOf(network);
  const [page, reference] = [await newPage(PHONE), '订单 #1/a'];
  const link = await shop.create(reference, '20 USD');
  assert.equal(await shop.create(reference, '20 USD'), link);
  await page.goto(link);
  await sees(page, '0.25 LTC', 'open');
  await sees(page, MARKUP);
  assert.match(await page.getByRole('timer').innerText(), /^1[345]:\d\d$/);
  const own = (await scan(page, 'LTC')).pathname;
  await setDepth(network, 1000);
  assert.equal(await payLitecoin(network, page, '0.35'), '0.25');
  await page.getByText(/^\d+ of 1000 confirmations$/).waitFor();
  await sees(page, 'Payment seen', 'confirming');
  assert.equal(await page.locator('.qr').count(), 0);
  await setDepth(network, 2);
  await sees(page, 'Paid, with more than was due', 'overpaid');

  const lost = await shop.link('refund', reference, 'excess');
  const claim = await shop.link('refund', reference, 'excess');
  await sees(page, 'Waiting for your address');
  const shown = await network.output('checkout', 'show', 'bob', reference);
  assert.match(shown, /'refund' \(0.1 LTC\), which is only offered/);
  assert.equal(await page.getByRole('textbox').count(), 0);
  await page.goto(lost);
  await sees(page, 'This refund link is no longer valid');
  await page.goto(claim);
  const home = await litecoin(network, 'getnewaddress');
  const field = page.getByLabel('Your address on litecoin-regtest');
  await field.fill(FRESH);
  await field.press('Enter');
  await sees(page, 'The refund was not sent', 'claim');
  await page.getByText('the outside address has a wrong checksum').waitFor();
  await field.fill(own);
  await field.press('Enter');
  await page.getByText('This is the address that you paid to.').waitFor();
  await field.fill(`bitcoin:${home}`);
  await field.press('Enter');
  await page.getByText('This link is for another network.').waitFor();
  await field.fill(`litecoin:${home}?label=me`);
  await field.press('Enter');
  await sees(page, 'Sent', 'excess-refunded');
  assert.match(await shop.link('refund', reference, 'excess'), /^0.1 LTC to \w+: paid$/);
  assert.equal(await litecoin(network, 'getreceivedbyaddress', home), '0.10000000');
  assert.equal(await newestProcess(network, network.address('bob'), 'checkout_claim'),
    'refund done refunding claimed paid_out');
  await isFound(network, await newPage(), reference);
  const back = page.getByRole('link', { name: 'Return to shop.example' });
  assert.equal(await back.getAttribute('href'), 'https://shop.example/thanks');
  await shop.heard(
    reference, 'open', 'overpaid', 'refund offered', 'paid', 'refund sending', 'refund paid');

  await litecoin(network, 'sendtoaddress', own, '0.05');
  await sees(page, 'Paid, with more than was due');
  const { earlier, owed } = JSON.parse(await shop.link('refund', reference, 'excess', '--json'));
  assert.deepEqual([earlier, owed], [true, '0.05']);
}

async function paidAndRefunded({ network, page }: Session): Promise<void> {
  const shop = await shopOf(network);
  await page.goto(await shop.create('order-2', '840 CNY'));
  assert.equal(await payEther(network, page), '49000000000000000');
  await sees(page, 'Paid', 'paid');
  assert.equal(await page.getByRole('listitem').count(), 1);
  // The page has the customer's hash only if it has met the payment before its collection.
  const shown = await page.getByRole('listitem').innerText();
  const sender = await cast(network, 'tx', /0x\w{64}/.exec(shown)![0], 'from');
  assert.match(shown, sender === FUNDED ? /Your transaction/ : /Moved into the shop’s vault/);
  const later = await page.context().newPage();
  await later.goto(page.url());
  assert.equal(await later.getByRole('listitem').innerText(), shown);
  await later.close();
  await assert.rejects(shop.link('refund', 'order-2', 'all', '--to', FRESH),
    /outside fee, by default about 0.0003 ETH.*--deduct-fee/);
  await shop.link('refund', 'order-2', 'all', '--to', FRESH, '--deduct-fee');
  await sees(page, 'Refunded', 'refunded');
  assert.equal(await cast(network, 'balance', FRESH), '48700000000000000');
  await assert.rejects(shop.link('refund', 'order-2', '0.01', '--to', FRESH, '--name', 'again'),
    /not left to refund/);
  await shop.heard(
    'order-2', 'open', 'paid', 'refund sending', 'refunding', 'refund paid', 'refunded');
  await until('the node tells the steps', async () => {
    assert.equal(await newestProcess(network, network.address('bob'), 'checkout_refund'),
      'refund done refunding paid_out');
    return true;
  });
}

async function paidInTwoAssets({ network, page }: Session): Promise<void> {
  const shop = await shopOf(network);
  await page.goto(await shop.create('order-3', '48 USD'));
  await payLitecoin(network, page, '0.0005');
  await sees(page, 'Does not count');
  await payLitecoin(network, page, '0.15');
  await sees(page, 'Received');
  await sees(page, '0.45 LTC', 'underpaid');
  assert.equal(await payEther(network, page), '15000000000000000');
  await sees(page, 'Paid');
  await shop.heard('order-3', 'open', 'underpaid', 'paid');
  const offer = await shop.link('refund', 'order-3', 'all', '--asset', 'ETH', '--json');
  assert.equal(JSON.parse(offer).refund.obstacle, 'no_funds');
}

async function paidLate({ network, page, allowErrors }: Session): Promise<void> {
  const shop = await shopOf(network);
  allowErrors(CONNECTION_ERRORS);
  await page.goto(await shop.create('order-4', '8 USD'));
  const { pathname } = await scan(page, 'LTC');
  await network.kill('node4');
  await network.cli('checkout', 'expire', 'order-4', '--key', 'bob');
  await sees(page, 'Expired', 'expired');
  assert.equal(await page.locator('.qr').count(), 0);
  await network.restart();
  await litecoin(network, 'sendtoaddress', pathname, '0.1');
  await sees(page, 'Paid after the deadline', 'late');
  await page.getByRole('button', { name: '中文' }).click();
  await sees(page, '付款已超时');
  await network.cli('checkout', 'accept', 'order-4', '--key', 'bob');
  await sees(page, '已支付');
  await shop.heard('order-4', 'open', 'expired', 'paid_late', 'paid');
  await page.goto(page.url().replace('order-4', 'order-5'));
  await sees(page, '没有该订单');
}

/** Deploys the adapter's test token, which has six decimals, and lists it as USDT. */
async function listToken(network: Network): Promise<string> {
  const adapter = `${process.env.VT_TEST_SRC_DIR}/plugins/settlement/ethereum`;
  const { Token } = JSON.parse(await run(`${adapter}/contract/compile`,
    `${process.env.VT_TEST_BUILD_DIR}/servers/ethereum`, `${adapter}/tests/Odd.sol`));
  const { contractAddress } = JSON.parse(await run('cast', 'send', '--json', '--unlocked',
    '--from', FUNDED, '--rpc-url', network.settlement!.anvil, '--create', Token + '00'.repeat(32)));
  await network.output('settlement', 'asset', 'USDT', 'anvil', '--token', contractAddress,
    '--decimals=6', '--min=1', '--withdrawal-fee=0.5', '--follow', '--key=alice');
  return contractAddress as string;
}

async function paidWithToken({ network, newPage }: Session): Promise<void> {
  const [shop, token] = [await shopOf(network), await listToken(network)];
  const { asset } = await network.client().call('custody.quote', { asset: 'USDT' });
  const balance = () => network.client().balance(network.address('bob'), asset);
  const page = await newPage({ locale: 'zh-CN' });
  await page.goto(await shop.link(
    'create', '12.34', 'USD', '--reference', 'order-7', '--accept', 'USDT=12.34'));
  await sees(page, '12.34 USDT', 'token');
  const { pathname, searchParams } = await scan(page, 'USDT');
  assert.equal(pathname.toLowerCase(), `${token}@${await cast(network, 'chain-id')}/transfer`);
  await cast(network, 'send', '--unlocked', '--from', FUNDED, token, 'transfer(address,uint256)',
    searchParams.get('address')!, searchParams.get('uint256')!);
  await sees(page, '已支付', 'token-paid');
  await until('the merchant has the tokens', async () => await balance() === '12.34');

  await page.goto(await shop.link('refund', 'order-7', 'all', '--deduct-fee'));
  await page.getByRole('textbox').fill(FRESH);
  await screenshots(page, 'checkout-token-claim');
  await page.getByRole('textbox').press('Enter');
  await sees(page, '已退款', 'token-refunded');
  const refunded = await cast(network, 'call', token, 'balanceOf(address)', FRESH);
  assert.equal(BigInt(refunded), 11_840_000n);
  assert.equal(await balance(), '0');
}

async function answersAndCommands({ network }: Session): Promise<void> {
  const shop = await shopOf(network);
  await assert.rejects(shop.create('order-6', '5 EUR'), /EUR has never had a rate.*currency:EUR=/);
  await assert.rejects(shop.create('order-2', '5 USD'), /with other terms/);
  assert.match(await network.output('checkout', 'show', 'bob', 'order-2'), /state +refunded/);
  assert.match(await network.output('checkout', 'list', 'bob', '--count', '3'),
    /order-4.*\n.*order-3.*\n.*order-2.*\n.*--before 2\n$/);
  const check = (...words: string[]) => run(process.env.VT_TEST_PYTHON ?? 'python3', '-B',
    `${process.env.VT_TEST_SRC_DIR}/tests/support/openrpc.py`, ...words);
  const { api } = network.nodes[0]!;
  await check('--checkout', api, network.address('bob'));
  await check('--events', api, 'main', 'timer', 'CheckoutChanged', 'CheckoutRefundChanged');
}

test('checkout: the payment request of a token', async () => {
  const asset = { identity: 'eip155:1', token: '0xT', address: '0xA', to_pay: '12.5', decimals: 6 };
  const request = paymentRequest(asset as Asset)!;
  assert.equal(request, 'ethereum:0xT@1/transfer?address=0xA&uint256=12500000');
  assert.equal(recipientIn(request, asset.identity, 'en'), '0xA');
  assert.equal(paymentRequest({ ...asset, identity: 'bip122:00' } as Asset), undefined);
});

test('checkout: the request on each network of coins has the amount', async () => {
  const source = `${process.env.VT_TEST_SRC_DIR}/plugins/settlement/bitcoin/network.c`;
  const rows = [...readFileSync(source, 'utf8').matchAll(/"(bip122:\w+)", "([a-z]+)/g)];
  assert.ok(rows.length >= 8);
  for (const [, identity, scheme] of rows) {
    const request = paymentRequest({ identity, address: 'a1', to_pay: '0.5' } as Asset)!;
    assert.equal(request, `${scheme}:a1?amount=0.5`);
    assert.equal(recipientIn(request.toUpperCase(), identity!, 'en'), 'A1');
  }
});

test('checkout: a link gives its recipient only on its own network', async () => {
  const read = (path: string) => recipientIn(`ethereum:${path}`, 'eip155:10', 'en');
  for (const path of ['0xA', 'pay-0xA', '0xA@10', '0xA@0xa', 'pay-0xA@10?value=1e18',
    'pay-0xT@10/transfer?uint256=1&address=0xA', '0xA?address=0xB']) {
    assert.equal(read(path), '0xA', path);
  }
  for (const path of ['0xA@1', 'pay-0xA@100', '0xA@0x10', '0xT@1/transfer?address=0xA']) {
    assert.throws(() => read(path), /another network/, path);
  }
  for (const path of ['', '0xA@', '0xA@main', '0xT/transfer', '0xT/approve?address=0xA',
    '0xT/transfer?address=0xA&address=0xB']) {
    assert.throws(() => read(path), /not a plain payment/, path);
  }
  const litecoinId = 'bip122:12a765e31ffd4059bada1e25190f6e98';
  for (const link of ['bitcoin:3Abc', 'ethereum:0xA']) {
    assert.throws(() => recipientIn(link, litecoinId, 'en'), /another network/);
  }
  assert.equal(recipientIn('3Abc', litecoinId, 'en'), '3Abc');
});

if (process.env.VT_SETTLEMENT) {
  test('checkout: too much LTC, and the customer claims the excess', overpaidAndClaimed);
  test('checkout: a plain transfer of ETH, which is refunded', paidAndRefunded);
  test('checkout: too little LTC, and the rest in ETH', paidInTwoAssets);
  test('checkout: a late payment, while the webhook’s node restarts', paidLate);
  test('checkout: the commands, and the schemas of answers and events', answersAndCommands);
  if (ON_HOSTS) test('checkout: an ERC-20 token, paid and refunded in Chinese', paidWithToken);
}
