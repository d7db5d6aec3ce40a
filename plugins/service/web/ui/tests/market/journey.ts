// SPDX-License-Identifier: Apache-2.0
// journey SITE WALLET KEY-FILE PASSWORD-FILE: tests/operations/market.sh runs this on a fresh
// deployment. Everybody has only the right own, and nobody runs a command.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { chromium } from 'playwright-core';
import { until } from '../support/index.js';
import { Person, type Deployment } from './person.js';

const [site = '', wallet = '', keyFile = '', passwordFile = ''] = process.argv.slice(2);

/** One firm lends, attests records and sells cars, so that the test needs fewer browsers. */
async function openForBusiness(operator: Person, firm: Person): Promise<void> {
  await firm.open('lending', 'lender');
  await firm.join(operator, 'Harbour Finance', 'Provider');
  const account = await firm.address();
  await firm.submit('Publish terms',
    { Name: 'Harbour Finance', 'Up to': '50,000', Interest: '12' });
  await firm.sign('Turn on reading of records');
  await operator.open('lending', 'operator');
  await operator.submit('List a provider', { Account: account, Name: 'Harbour Records' });
  await operator.submit('Pay a lender', { Account: account, Amount: '100,000' });
  await operator.look('operator');

  await firm.open('auction', 'mine');
  await firm.join(operator, 'Harbour Motors', 'Seller');
  await operator.open('auction', 'operator');
  await operator.page.screenshot({ path: 'photo.png' });
  await operator.submit('Register a car', {
    VIN: 'L0SAMPLE400000001', Owner: account, Make: 'Heron', Year: '2022', Kilometres: '41,000',
    Photographs: 'photo.png',
  }, 2);
  await firm.submit('Sell at auction', { Starting: '400', Step: '100', 'Buy-now': '9,500' });
  await firm.sees(/You are the seller/);
}

async function borrow(operator: Person, firm: Person, lina: Person): Promise<void> {
  await lina.join(operator, 'Li Na');
  await lina.sign('Turn on reading of records');
  await lina.submit('Give consent');
  await firm.open('lending', 'provider');
  await firm.submit('Attest the figures', {
    Name: 'Li Na', Identity: 'SAMPLE-0001', 'Monthly income': '12,500', 'Months employed': '72',
    'Monthly debt': '900', Missed: '0',
  }, 2);
  await firm.look('provider');
  await lina.sees(/Grade A/);
  assert.match(await lina.submit('Ask for a loan', { Amount: '10,000' }), /10,000.*15/s);
  await firm.open('lending', 'lender');
  await firm.submit('Quote');
  await lina.sign('Accept');
  await lina.sees(/Repaying.*To pay this month888\.49 YUAN/);
  await lina.look('loan');
}

async function win(operator: Person, firm: Person, lina: Person): Promise<void> {
  await firm.open('auction', 'lot/1');
  await lina.open('auction', 'lot/1');
  await lina.join(operator, 'Li Na');
  await until('the photograph shows', () =>
    lina.app.locator('img').evaluate((image: HTMLImageElement) => image.naturalWidth > 100));
  await lina.submit('Place a bid');
  await firm.sees(/400 YUAN1 bid/);
  await lina.look('lot');
  await lina.submit('Buy now');
  await lina.sees(/9,500 YUAN.*You have won this car/);
  await firm.sees(/Sold at the buy-now price/);
  await operator.open('lending', 'auditor');
  await operator.sees(/Paid out10,000\.00 YUAN/);
}

const browser = await chromium.launch({
  executablePath: process.env.VT_CHROMIUM, args: ['--disable-gpu', '--no-proxy-server'],
});
try {
  const deployment: Deployment = { browser, site, wallet };
  const password = readFileSync(passwordFile, 'utf8').trim();
  const operator = await Person.withKey(deployment, keyFile, password);
  const firm = await Person.arrive(deployment, 'lending');
  await openForBusiness(operator, firm);
  console.log('ok: a firm has joined, and offers loans and a car');
  const lina = await Person.arrive(deployment, 'lending');
  await borrow(operator, firm, lina);
  console.log('ok: a new person has enrolled and borrowed');
  await win(operator, firm, lina);
  console.log('ok: she has won the car');
} catch (error) {
  const frames = browser.contexts().flatMap((one) => one.pages()).flatMap((one) => one.frames());
  for (const frame of frames) {
    const text = await frame.innerText('body', { timeout: 2000 }).catch(() => '');
    console.log(`  ${frame.url()} shows: ${text.replace(/\s+/g, ' ').slice(0, 1500)}`);
  }
  throw error;
} finally {
  await browser.close();
}
