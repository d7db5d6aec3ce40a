// SPDX-License-Identifier: Apache-2.0
// The wallet's exchange and invoices, on the native assets of a chain without custody.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import type { Page } from 'playwright-core';
import { REASONS } from '../wallet/gateway/reasons.js';
import { test, until, type Session } from './support/index.js';
import { confirm, go, look, openWallet, PASSWORD, press } from './wallet.js';

const field = (page: Page, label: string) => page.getByLabel(label, { exact: true });

function trade({ network }: Session, key: string, ...words: string[]) {
  return network.cli(...words, '--chain', 'trade', '--key', key);
}

async function offer(session: Session, quantity: string, price: string): Promise<void> {
  await trade(session, 'bob', 'exchange', 'sell', quantity, 'TRD', '--for=TGAS', '--price', price);
}

async function cancelOrders(session: Session, key: string): Promise<void> {
  const owner = session.network.address(key);
  const { items } = await session.network.client('trade').call('exchange.orders', { owner });
  for (const { id } of items) await trade(session, key, 'exchange', 'cancel', String(id));
}

test('gateway: every reason to wait has a translation', async () => {
  const path = `${process.env.VT_TEST_SRC_DIR}/core/modules/custody/wait_words.c`;
  const entries = readFileSync(path, 'utf8').matchAll(/\[VT_WHY_\w+\] =\s+\{\s*"(\w+)"/g);
  assert.deepEqual(Object.keys(REASONS).sort(), [...entries].map(([, name]) => name).sort());
});

test('gateway: orders, a conversion and a payment in another asset', async (session) => {
  const { network, page } = session;
  const node = network.client('trade');
  await openWallet(session);
  await go(page, 'Exchange');
  await field(page, 'Chain').selectOption('trade');
  await go(page, 'Deposit');
  await page.getByText('This chain holds no outside assets').waitFor();

  // The first order creates the market. The keyboard alone can place it.
  await go(page, 'Markets');
  await page.getByText('Nobody is buying now.').waitFor();
  await field(page, 'Quantity (TRD)').focus();
  await page.keyboard.type('3');
  await page.keyboard.press('Tab');
  await page.keyboard.type('0.123456789\n');
  await page.getByText('at most 8 significant digits').waitFor();
  await field(page, 'Price (TGAS)').fill('0.4');
  await page.keyboard.press('Enter');
  await confirm(page, 'Buy 3 TRD for at most 0.4 TGAS each.');
  await page.getByRole('table', { name: 'Bids' }).getByText('0.4').waitFor();

  await offer(session, '2', '0.5');
  await offer(session, '20', '0.6');
  await page.getByRole('table', { name: 'Asks' }).getByText('0.6').waitFor();
  await field(page, 'Type').selectOption('market');
  await field(page, 'Quantity (TRD)').fill('1');
  await press(page, 'Review');
  await page.locator('.flows').getByText(/You receive\s*1 TRD from the market/).waitFor();
  await confirm(page, 'Buy 1 TRD for at most 0.505 TGAS each.');

  await go(page, 'Convert');
  await field(page, 'Pay with').selectOption('TGAS');
  await field(page, 'You get').fill('500');
  await page.getByText('Other accounts do not offer this much').waitFor();
  await field(page, 'You get').fill('2');
  await page.getByText('1.1055 TGAS').waitFor();
  await look(page, 'convert');
  await press(page, 'Review');
  await page.getByText('Cost now').waitFor();
  await look(page, 'convert-review');
  await confirm(page, 'Get 2 TRD. Spend at most 1.1055 TGAS.');

  const carol = network.address('carol');
  const before = Number(await node.balance(carol));
  await go(page, 'Send');
  await field(page, 'Recipient').fill(carol);
  await field(page, 'Amount').fill('5');
  await field(page, 'Pay with').selectOption('TGAS');
  await page.getByText('3.015 TGAS').waitFor();
  await look(page, 'pay-with');
  await press(page, 'Review');
  await confirm(page, 'Spend at most 3.015 TGAS.');
  await until('carol is paid', async () => Number(await node.balance(carol)) === before + 5);

  await go(page, 'Exchange');
  await go(page, 'Markets');
  await page.getByRole('img', { name: 'The last price is 0.6.' }).waitFor();
  const trades = page.getByRole('table', { name: 'Recent trades' }).locator('tbody tr');
  await until('four trades are listed', async () => (await trades.count()) === 4);
  assert.match(await trades.first().innerText(), /Buy\s+0\.6\s+5$/);
  await look(page, 'market');

  // The market's terms bind the form, and a cancelled rest is reported.
  await trade(session, 'alice', 'exchange', 'set', 'TRD', 'TGAS', '--tick=0.1', '--minimum=2');
  await page.locator('.figures div', { hasText: 'Price step' }).getByText('0.1').waitFor();
  await field(page, 'Quantity (TRD)').fill('15');
  await field(page, 'Price (TGAS)').fill('0.65');
  await press(page, 'Review');
  await page.getByText('must be a multiple of 0.1').waitFor();
  await field(page, 'Price (TGAS)').fill('0.6');
  await look(page, 'market-terms');
  await press(page, 'Review');
  const cut = page.getByRole('dialog').getByText('1 TRD, because that is too little');
  await cut.waitFor();
  await press(page, 'Sign and send');
  await page.getByRole('dialog').getByText('Final in block').waitFor();
  await cut.waitFor();
  await look(page, 'order-cut');
  await press(page, 'Done');
  await trade(session, 'alice', 'exchange', 'set', 'TRD', 'TGAS');

  await go(page, 'My orders');
  await page.getByText('0.4 TGAS').waitFor();
  await look(page, 'orders');
  await press(page, 'Cancel the order');
  await confirm(page, 'take back what it holds');
  await page.getByText('You have no open orders.').waitFor();
  await cancelOrders(session, 'bob');
});

test('gateway: a payment gets no price from the payer’s own orders', async (session) => {
  const { network, page } = session;
  await offer(session, '10', '0.5');
  await openWallet(session, 'bob');
  await go(page, 'Send');
  await field(page, 'Chain').or(field(page, 'From chain')).selectOption('trade');
  await field(page, 'Recipient').fill(network.address('carol'));
  await field(page, 'Amount').fill('4');
  await field(page, 'Pay with').selectOption('TGAS');
  await page.getByText('Other accounts do not offer this much').waitFor();
  await look(page, 'own-orders');
  await cancelOrders(session, 'bob');
});

test('gateway: an invoice is paid once, with another asset', async (session) => {
  const { network, page } = session;
  const reference = '订单 17 & <b>#1';
  await offer(session, '10', '0.5');
  await openWallet(session, 'erin');
  await go(page, 'Invoices');
  await field(page, 'Chain').selectOption('trade');
  await page.getByRole('option', { name: 'TRD' }).waitFor({ state: 'attached' });
  await field(page, 'Amount').fill('4');
  await field(page, 'Reference').fill(reference);
  await press(page, 'Review');
  await confirm(page, `Create the invoice ${reference} for 4 TRD.`);
  const link = await page.getByRole('dialog').locator('.hash').innerText();
  await look(page, 'invoice-link');
  await page.keyboard.press('Escape');

  const customer = await session.newPage();
  await openWallet({ network, page: customer });
  await customer.goto('about:blank');
  await customer.goto(link);
  await customer.getByText('The invoice opens as soon as your wallet does.').waitFor();
  await field(customer, 'Password').fill(PASSWORD);
  await customer.keyboard.press('Enter');
  await field(customer, 'Pay with').selectOption('TGAS');
  await customer.getByText('2.01 TGAS').waitFor();
  await look(customer, 'invoice');
  await press(customer, 'Review');
  await confirm(customer, `for the invoice ${reference}. Spend at most 2.01 TGAS.`);
  await customer.getByText('It cannot be paid again.').waitFor();
  await page.getByRole('row', { name: reference }).getByText('Paid').waitFor();

  // The command's link opens the same page, which follows the invoice's state.
  const made = await trade(session, 'erin', 'invoices', 'create', '1', 'TRD',
    '--reference', '50% + tax');
  await customer.goto(made.link as string);
  await field(customer, 'Password').fill(PASSWORD);
  await customer.keyboard.press('Enter');
  await customer.getByText('50% + tax').waitFor();
  await page.getByText('50% + tax').waitFor();
  await look(page, 'invoices');
  await press(page, 'Cancel the invoice');
  await confirm(page, 'Cancel the invoice 50% + tax.');
  await customer.getByText('The merchant has cancelled this invoice.').waitFor();
  for (const broken of [link.slice(0, -1), link.replace('trade', 'other'), link.slice(0, 80)]) {
    await go(customer, 'Overview');
    await customer.goto(broken);
    await customer.getByText('This link leads to no invoice').waitFor();
  }
  await cancelOrders(session, 'bob');
});
