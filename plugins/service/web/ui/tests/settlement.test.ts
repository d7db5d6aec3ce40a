// SPDX-License-Identifier: Apache-2.0
// The gateway against `vtchain dev --settlement`, with real litecoind and anvil.
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import type { Page } from 'playwright-core';
import { test, type Session } from './support/index.js';
import { confirm, go, look, openWallet, press } from './wallet.js';

/** The first of anvil's funded accounts, and an address that it has never seen. */
const FUNDED = '0xf39Fd6e51aad88F6F4ce6aB8827279cffFb92266';
const FRESH = '0x52908400098527886E0F7030069857D2E4169EE7';

const field = (page: Page, label: string) => page.getByLabel(label, { exact: true });
const fact = (page: Page, label: string) => page.locator(`dt:text-is("${label}") + dd`).innerText();

async function run(program: string, ...words: string[]): Promise<string> {
  return (await promisify(execFile)(program, words)).stdout.trim();
}

function outsideOf({ network }: Session) {
  const { litecoin_port, anvil } = network.settlement!;
  const options = ['-regtest', `-datadir=${network.dir}/settlement`, `-rpcport=${litecoin_port}`];
  return {
    litecoin: (...words: string[]) => run('litecoin-cli', ...options, ...words),
    cast: (...words: string[]) => run('cast', ...words, '--rpc-url', anvil),
  };
}

async function open(page: Page, tab: string, asset: string): Promise<void> {
  await go(page, 'Exchange');
  await go(page, tab);
  await field(page, 'Asset').selectOption(asset);
}

async function askForAddress(page: Page, asset: string): Promise<void> {
  await open(page, 'Deposit', asset);
  await press(page, 'Get a deposit address');
  await confirm(page, 'Ask the operators for a deposit address');
}

async function withdraw(page: Page, destination: string, amount: string): Promise<void> {
  await page.getByLabel('Address on').fill(destination);
  await field(page, 'Amount').fill(amount);
  await press(page, 'Review');
}

async function refusals(page: Page): Promise<void> {
  await withdraw(page, FRESH, '0.0500000000000000001');
  await page.getByText('This asset has 18 decimal places.').waitFor();
  await withdraw(page, FRESH, '0.0001');
  await page.getByText('The minimum is 0.001 ETH.').waitFor();
  await withdraw(page, FRESH.replace('E0F', 'e0F'), '0.05');
  await page.getByText('the outside address has a wrong checksum').waitFor();
  assert.ok(await page.getByRole('button', { name: 'Sign and send' }).isDisabled());
  await page.keyboard.press('Escape');
}

async function paymentAcrossLedgers(session: Session): Promise<void> {
  const { network, page: bob } = session;
  const { litecoin, cast } = outsideOf(session);
  await openWallet(session, 'bob');
  await askForAddress(bob, 'LTC · litecoin-regtest');
  await litecoin('sendtoaddress', await bob.locator('.destination .hash').innerText(), '10');
  const carol = await session.newPage();
  await openWallet({ network, page: carol }, 'carol');
  await bob.getByRole('row', { name: '10 LTC' }).getByText('Credited').waitFor();
  await look(bob, 'deposit');

  await go(bob, 'Send');
  await field(bob, 'Recipient').fill(network.address('carol'));
  await field(bob, 'Amount').fill('0.1');
  await field(bob, 'Asset').selectOption('ETH');
  await field(bob, 'Pay with').selectOption('LTC');
  await bob.getByText('LTC → BVC → ETH').waitFor();
  await press(bob, 'Review');
  await confirm(bob, 'Pay 0.1 ETH to');

  await open(carol, 'Withdraw', 'ETH · anvil');
  await refusals(carol);
  await withdraw(carol, FRESH, '0.05');
  await confirm(carol, 'Withdraw 0.05 ETH');
  await look(carol, 'withdraw');
  const home = await litecoin('getnewaddress');
  await open(bob, 'Withdraw', 'LTC · litecoin-regtest');
  await withdraw(bob, home, '1.5');
  await confirm(bob, 'Withdraw 1.5 LTC');

  // The vault accepts the call exactly as the page spells it.
  await askForAddress(carol, 'ETH · anvil');
  await carol.getByText('This is a contract call, not a plain transfer').waitFor();
  const call = [await fact(carol, 'Vault contract'), await fact(carol, 'Call data')];
  await cast('send', '--unlocked', '--from', FUNDED, '--value', '0.25ether', ...call);
  await carol.getByRole('row', { name: '0.25 ETH' }).getByText('Credited').waitFor();
  await look(carol, 'deposit-call');

  await go(carol, 'Withdraw');
  for (const page of [bob, carol]) await page.getByText('Paid', { exact: true }).waitFor();
  assert.equal(await cast('balance', FRESH), '50000000000000000');
  assert.equal(await litecoin('getreceivedbyaddress', home), '1.50000000');
  await look(bob, 'withdrawn');

  await go(bob, 'Reserves');
  await bob.getByText('Fully backed').nth(1).waitFor();
  await look(bob, 'reserves');
}

if (process.env.VT_SETTLEMENT) {
  test('settlement: deposit LTC, pay somebody in ETH, and withdraw both', paymentAcrossLedgers);
}
