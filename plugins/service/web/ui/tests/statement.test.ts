// SPDX-License-Identifier: Apache-2.0
// The statement that the wallet and the explorer share.
import assert from 'node:assert/strict';
import { mkdirSync, readFileSync } from 'node:fs';
import {
  Contract, ContractError, Key, parseAmount, rpcCodes, type ApiAccountStatementResult,
} from '@vtchain/client';
import { loadKey } from '@vtchain/client/node';
import type { Page } from 'playwright-core';
import { card, falsify, open, pay, refuse, shows } from './explorer/helpers.js';
import { checkAccessibility, screenshots, test, type Network } from './support/index.js';
import { confirm, fundedKey, go, look, openWallet, press, save } from './wallet.js';

const FORMULA = '=HYPERLINK("x") <b>房租</b>';

async function deployEscrow(network: Network): Promise<Contract> {
  mkdirSync('statement', { recursive: true });
  await network.cli('app', 'new', 'statement/escrow', '--template', 'escrow');
  await network.cli('app', 'prepare');
  const { contracts } = await network.cli<{ contracts: { escrow: { address: string } } }>(
    'app', 'publish', 'statement/escrow', '--key', 'alice');
  return Contract.at(network.client(), contracts.escrow.address);
}

function rowsOf(page: Page) {
  return page.getByRole('table', { name: 'Statement' }).locator('tbody tr');
}

function balances(page: Page, opening: string, closing: string): Promise<void> {
  const hasText = `Opening balance${opening}Closing balance${closing}`;
  return page.locator('.card > .statement-balances', { hasText }).waitFor();
}

/** The rows below the header. No cell of these tests has a comma or a line break. */
async function downloaded(page: Page): Promise<Record<string, string>[]> {
  await save(page, 'Download CSV', 'statement.csv');
  const [header, ...rows] = readFileSync('statement.csv', 'utf8').trim().split('\r\n')
    .map((line) => line.split(','));
  return rows.map((cells) => Object.fromEntries(header!.map((name, i) => [name, cells[i]!])));
}

test('statement: the wallet has what a contract pays, and what failed', async (session) => {
  const { network, page } = session;
  const seller = await fundedKey(network, 'seller', '100');
  const [key, buyer] = await Promise.all(
    [loadKey(network.keyFile('seller')), loadKey(network.keyFile('carol'))]);
  const escrow = await deployEscrow(network);
  const deal = ['open', 'bicycle', seller, 'dave', '7', '--value', '4321.5'];
  await network.cli('contract', 'call', escrow.address, ...deal, '--key', 'carol');
  await assert.rejects(escrow.call(key, 'release', [1], { gasLimit: 50_000_000 }), ContractError);
  await escrow.call(buyer, 'release', [1]);
  await network.client().transfer(key, { to: buyer.address, amount: '20', memo: FORMULA });
  const balance = await network.client().balance(seller);

  await openWallet(session, 'seller');
  await go(page, 'History');
  await balances(page, '0 BVC', `${balance.replace(/^4/, '4,')} BVC`);
  await rowsOf(page).filter({ hasText: /Contract payment.*called “release”.*\+4,321\.4/ })
    .waitFor();
  await rowsOf(page).filter({ hasText: FORMULA }).filter({ hasText: '−19.9998' }).waitFor();
  const failed = page.getByRole('table', { name: 'Transactions' })
    .getByRole('row', { name: /seller failed to call “release”.*Failed/ });
  await failed.waitFor();
  await look(page, 'statement');

  const rows = await downloaded(page);
  const units = (amount = '') => parseAmount(amount || '0', 8);
  assert.equal(readFileSync('statement.csv', 'utf8'),
    await network.output('account', 'statement', seller, '--format', 'csv'));
  assert.equal(rows.reduce((sum, row) => sum + units(row.credit) - units(row.debit), 0n),
    units(balance));
  assert.equal(rows.find(({ debit }) => debit === '19.9998')!.reference,
    `"'=HYPERLINK(""x"") <b>房租</b>"`);
  assert.equal(rows.find(({ reason }) => reason === 'contract')!.counterparty, escrow.address);

  // A node without statements says so, and lists the transactions if it can.
  await refuse(page, /^account\.(assets|statement)$/, rpcCodes.denied);
  await page.getByText('role “coordinator”').waitFor();
  await failed.waitFor();
  await refuse(page, /^(account\.(assets|statement)|tx\.list)$/, rpcCodes.denied);
  await failed.waitFor({ state: 'detached' });
  await page.getByRole('alert').waitFor({ state: 'detached' });
});

test('statement: held funds in the wallet, the explorer and the download', async (session) => {
  const { network, page } = session;
  const trader = await fundedKey(network, 'trader', '100');
  const sell = (quantity: string, id: string, ...more: string[]) => network.cli('exchange', 'sell',
    quantity, 'BVC', '--for', 'BVG', '--price', '90000', '--id', id, ...more, '--key', 'trader');
  await sell('30', '7');
  await sell('2.5', '8', '--expires', '1h');
  const holds = page.getByRole('list', { name: 'Held funds' });

  await openWallet(session, 'trader');
  await shows(page, 'plus 32.5 held');
  await shows(holds, 'Order 7', 'Order 8', 'Deadline');
  assert.doesNotMatch(await holds.innerText(), /vtchain/);
  await look(page, 'holds');
  await go(page, 'History');
  await shows(page, 'Held now32.5 BVC');
  const rows = (await downloaded(page)).slice(-2);
  assert.deepEqual(rows.map(({ reason, reference, balance }) => [reason, reference, balance]),
    [['held', '"order 7"', '30'], ['held', '"order 8"', '2.5']]);

  await go(page, 'Overview');
  await press(holds.getByRole('listitem').filter({ hasText: 'Order 8' }), 'Cancel the order');
  await confirm(page, 'simulation succeeded');
  await shows(page, 'plus 30 held');

  await open(page, network, `main/account/${trader}`);
  await shows(holds, 'Order 7');
  await checkAccessibility(page);
  await screenshots(page, 'explorer-holds');
  await network.cli('exchange', 'cancel', '7', '--key', 'trader');
  await shows(page, 'Nothing is held');
  await refuse(page, /^account\.holds$/, rpcCodes.elsewhere);
  await page.reload();
  await shows(page, 'does not list held funds');
  await refuse(page, /^account\.holds$/, rpcCodes.params);
  await page.reload();
  await shows(page, 'Closing balance', 'Held funds are missing');
});

test('statement: periods, pages, assets and paper in the explorer', async (session) => {
  const { network } = session;
  const timeZone = 'Pacific/Kiritimati';
  const page = await session.newPage({ timezoneId: timeZone });
  const client = network.client();
  const key = await loadKey(network.keyFile('dave'));
  const payee = Key.generate().address;
  const coupon = { symbol: 'COUPON', name: 'Coupon', decimals: 2, supply_max: 0n };
  await client.send(key, { kind: 'asset_register', payload: coupon });
  const { id: asset } = await network.cli<{ id: string }>('asset', 'show', `${key.address}/COUPON`);
  for (const round of [0, 1, 2]) {
    const amounts = Array.from({ length: 10 }, (_, i) => BigInt(round * 10 + i + 1));
    await client.send(key, amounts.map((amount) =>
      ({ kind: 'asset_issue', payload: { asset, to: payee, amount } })));
  }
  await pay(network, payee, '5', '--memo', FORMULA);

  await open(page, network, `main/account/${payee}`);
  await balances(page, '0 BVC', '4.99995 BVC');
  await card(page, 'Statement').getByLabel('Asset').selectOption(asset);
  await balances(page, '0 COUPON', '4.65 COUPON');
  assert.equal(await rowsOf(page).count(), 25);
  await press(page, 'Older');
  await rowsOf(page).filter({ hasText: '+0.01' }).waitFor();
  await balances(page, '0 COUPON', '4.65 COUPON');
  assert.equal(await rowsOf(page).count(), 5);
  await checkAccessibility(page);
  await screenshots(page, 'explorer-statement');

  // Paper has the whole period and nothing else.
  await page.evaluate(() => (window.print = () => void (document.body.dataset.printed = 'yes')));
  await press(page, 'Print');
  await page.locator('body[data-printed]').waitFor();
  await page.emulateMedia({ media: 'print' });
  assert.equal(await rowsOf(page).count(), 30);
  assert.match(await page.innerText('body'),
    new RegExp(`^\\s*Statement\\s+Account\\s+${payee}[^]*${asset}[^]*${timeZone}[^]*4\\.65\\s*$`));
  await screenshots(page, 'explorer-paper');
  await page.emulateMedia({ media: 'screen' });
  await page.evaluate(() => dispatchEvent(new Event('afterprint')));
  await page.locator('.printout').waitFor({ state: 'detached' });

  // Days are those of the browser's time zone, and the last one counts in full.
  const { entries } = await client.call('account.statement', { address: payee, asset });
  const dayOf = (index: number, later = 0) =>
    new Date(Number(entries.at(index)!.time_ms) + later * 86_400_000)
      .toLocaleDateString('sv', { timeZone });
  const choose = async (first: string, last: string) => {
    await open(page, network, `main/account/${payee}?asset=${asset}&first=${first}`);
    await page.getByLabel('Last day').fill(last);
  };
  await choose(dayOf(-1, 1), '');
  await balances(page, '4.65 COUPON', '4.65 COUPON');
  await shows(page, 'No credits or debits');
  await choose('', dayOf(0, -1));
  await balances(page, '0 COUPON', '0 COUPON');
  await choose(dayOf(-1, 1), dayOf(0));
  await shows(page, 'must not be before the first');
  await choose('2026-02-30', '');
  await shows(page, '“2026-02-30” is not a date');
  await choose(dayOf(0), dayOf(-1));
  await balances(page, '0 COUPON', '4.65 COUPON');

  // A download follows the node's pages, and is refused if they do not add up.
  await page.route('**/rpc', (route) =>
    route.fallback({ postData: route.request().postData()!.replace('"count":1000', '"count":7') }));
  assert.deepEqual((await downloaded(page)).slice(1, -1).map(({ credit }) => credit),
    entries.map(({ amount }) => amount));
  await falsify<ApiAccountStatementResult>(page, 'account.statement', (result) => {
    result.entries.pop();
    result.complete_from = 1234;
  });
  await press(page, 'Download CSV');
  await shows(page, 'do not add up');
  await page.reload();
  await shows(page, 'only from block 1,234 on');
});
