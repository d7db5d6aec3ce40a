// SPDX-License-Identifier: Apache-2.0
// The gateway against `vtchain dev --settlement`, with real litecoind and anvil.
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { formatAmount } from '@vtchain/client';
import type { Locator, Page } from 'playwright-core';
import { PATIENCE_MS, test, type Session } from './support/index.js';
import { newestProcess } from './support/process.js';
import { confirm, editAnswers, go, look, openWallet, press } from './wallet.js';

/** The first of anvil's funded accounts, and an address that it has never seen. */
const FUNDED = '0xf39Fd6e51aad88F6F4ce6aB8827279cffFb92266';
const FRESH = '0x52908400098527886E0F7030069857D2E4169EE7';

const field = (page: Page, label: string) => page.getByLabel(label, { exact: true });
const fact = (scope: Page | Locator, label: string) =>
  scope.locator(`dt:text-is("${label}") + dd`).innerText();
const entry = (page: Page, amount: string) =>
  page.locator('.payouts > li', { has: page.getByRole('heading', { name: amount, exact: true }) });
const credited = (page: Page, amount: string) =>
  page.getByRole('row', { name: amount }).getByText('Credited').waitFor();
const shownAddress = (page: Page) => page.locator('.destination .hash').innerText();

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

/** While `body` runs, anvil makes a block only for a transaction, so nothing becomes final. */
async function withoutConfirmations(session: Session, body: () => Promise<void>): Promise<void> {
  const { cast } = outsideOf(session);
  await cast('rpc', 'evm_setIntervalMining', '0');
  await cast('rpc', 'evm_setAutomine', 'true');
  try {
    await body();
  } finally {
    await cast('rpc', 'evm_setIntervalMining', '1');
  }
}

/** Expects that an entry is in a block of anvil, and names that transaction. */
async function showsConfirmations(session: Session, item: Locator): Promise<void> {
  await item.getByText('It is in a block, and waits for confirmations.').waitFor();
  assert.match(await fact(item, 'Confirmations'), /^[1-9] of \d+$/);
  const id = await fact(item, 'Transaction');
  assert.match(await outsideOf(session).cast('receipt', id, 'status'), /^(1|true)/);
}

async function refusals(page: Page): Promise<void> {
  await withdraw(page, FRESH, '0.0500000000000000001');
  await page.getByText('Enter at most 18 decimal places.').waitFor();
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
  await litecoin('sendtoaddress', await shownAddress(bob), '10');
  const carol = await session.newPage();
  await openWallet({ network, page: carol }, 'carol');
  await credited(bob, '10 LTC');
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
  await withoutConfirmations(session, async () => {
    await withdraw(carol, FRESH, '0.05');
    await confirm(carol, 'Withdraw 0.05 ETH');
    await showsConfirmations(session, entry(carol, '0.05 ETH'));
    await look(carol, 'withdraw');
  });
  const home = await litecoin('getnewaddress');
  await open(bob, 'Withdraw', 'LTC · litecoin-regtest');
  await withdraw(bob, home, '1.5');
  await confirm(bob, 'Withdraw 1.5 LTC');

  await askForAddress(carol, 'ETH · anvil');
  const plain = await shownAddress(carol);
  assert.equal(await carol.getByText(/memo/i).count(), 0);
  await withoutConfirmations(session, async () => {
    await cast('send', '--unlocked', '--from', FUNDED, '--value', '0.25ether', plain);
    await showsConfirmations(session, entry(carol, '0.25 ETH'));
    await look(carol, 'deposit-plain');
  });
  await credited(carol, '0.25 ETH');
  await carol.locator('.arrivals').waitFor({ state: 'detached' });
  await cast('send', '--unlocked', '--from', FUNDED, '--value', '0.0004ether', plain);
  await entry(carol, '0.0004 ETH').getByText('Send more to the same address').waitFor();

  await go(carol, 'Withdraw');
  for (const item of [entry(bob, '1.5 LTC'), entry(carol, '0.05 ETH')]) {
    await item.getByText('Paid', { exact: true }).waitFor();
  }
  assert.equal(await cast('balance', FRESH), '50000000000000000');
  assert.equal(await litecoin('getreceivedbyaddress', home), '1.50000000');
  await look(bob, 'withdrawn');
  for (const address of [network.address('bob'), network.address('carol')]) {
    assert.match(await newestProcess(network, address, 'report_deposit'),
      /^deposit done paid_in( confirmed){2,} credited$/);
    assert.equal(await newestProcess(network, address, 'withdraw'),
      'withdrawal done requested paid_out');
  }

  await go(bob, 'Reserves');
  await bob.getByText('Fully backed').nth(1).waitFor();
  await look(bob, 'reserves');
}

async function straysAndFees(session: Session): Promise<void> {
  const { network, page } = session;
  const { litecoin } = outsideOf(session);
  const [back, home] = [await litecoin('getnewaddress'), await litecoin('getnewaddress')];
  const setFee = (fee: string) => network.cli('settlement', 'asset', 'LTC', 'litecoin-regtest',
    '--decimals=8', '--min=0.001', `--withdrawal-fee=${fee}`, '--key=alice');
  await openWallet(session, 'dave');
  await askForAddress(page, 'LTC · litecoin-regtest');
  const address = await shownAddress(page);
  for (const amount of ['2', '0.0008', '0.0009']) await litecoin('sendtoaddress', address, amount);
  await credited(page, '2 LTC');

  await press(entry(page, '0.0008 LTC'), 'Credit it');
  await page.getByRole('dialog').getByText('0.0008 LTC').first().waitFor();
  await confirm(page, 'Credit deposit');
  await credited(page, '0.0008 LTC');
  await entry(page, '0.0009 LTC').getByText('below the minimum of 0.001 LTC').waitFor();
  await press(entry(page, '0.0009 LTC'), 'Return it');
  await page.getByLabel('Address on').fill(back);
  await page.getByLabel('Pay the fee from my balance').check();
  await look(page, 'stray');
  await press(page, 'Review');
  await page.getByRole('dialog').getByText('0.0009 LTC').nth(1).waitFor();
  await look(page, 'stray-review');
  await confirm(page, 'Return stray deposit');

  // An outdated quote stands for a rise of the fees after the request.
  await setFee('0.00000001');
  const restore = await editAnswers<object>(page, 'custody.quote',
    (quote) => ({ ...quote, fee_limit: '0.00000001' }));
  await go(page, 'Withdraw');
  for (const amount of ['0.3', '0.4']) {
    await withdraw(page, home, amount);
    await confirm(page, `Withdraw ${amount} LTC`);
    await entry(page, `${amount} LTC`).getByText('does not pay the network’s').waitFor();
  }
  await restore();
  await look(page, 'withdraw-stuck');
  await press(entry(page, '0.3 LTC'), 'Cancel the withdrawal');
  await confirm(page, 'Cancel withdrawal');
  await entry(page, '0.3 LTC').getByText('Cancelled').waitFor();
  await press(entry(page, '0.4 LTC'), 'Raise the fee limit');
  await confirm(page, 'Raise the fee limit of withdrawal');
  for (const amount of ['0.4 LTC', '0.0009 LTC']) {
    await entry(page, amount).getByText('Paid', { exact: true }).waitFor();
  }
  assert.equal(await litecoin('getreceivedbyaddress', back), '0.00090000');
  assert.equal(await litecoin('getreceivedbyaddress', home), '0.40000000');

  // The asset's own fee is still too low, so only the live quote gets this one paid.
  const { asset } = await network.client().call('custody.quote', { asset: 'LTC' });
  const balance = Number(await network.client().balance(network.address('dave'), asset));
  await page.getByText(`Available: ${balance} LTC`).waitFor();
  await page.getByLabel('Address on').fill(home);
  await press(page, 'Withdraw all');
  const most = await field(page, 'Amount').inputValue();
  await press(page, 'Review');
  const limit = await fact(page.getByRole('dialog'), 'Network fee, at most');
  assert.equal((Number(most) + parseFloat(limit)).toFixed(8), balance.toFixed(8));
  await confirm(page, `Withdraw ${most} LTC`);
  await entry(page, `${most} LTC`).getByText('Paid', { exact: true }).waitFor();
  await setFee('0.0005');
}

async function vaultCall(session: Session): Promise<void> {
  const { page } = session;
  const { cast } = outsideOf(session);
  await editAnswers<object>(page, 'custody.slot_address', (got) => ({ ...got, value: null }));
  await openWallet(session, 'bob');

  // The vault accepts the call exactly as the page spells it.
  await askForAddress(page, 'ETH · anvil');
  await page.getByText('This is a contract call, not a plain transfer').waitFor();
  const call = [await fact(page, 'Vault contract'), await fact(page, 'Call data')];
  await cast('send', '--unlocked', '--from', FUNDED, '--value', '0.25ether', ...call);
  await credited(page, '0.25 ETH');
  await look(page, 'deposit-call');

  await open(page, 'Withdraw', 'ETH · anvil');
  await page.getByLabel('Address on').fill(FRESH);
  await press(page, 'Withdraw all');
  await press(page, 'Review');
  await confirm(page, 'Withdraw 0.2497 ETH');
  await entry(page, '0.2497 ETH').getByText('Paid', { exact: true }).waitFor();
  await go(page, 'Reserves');
  await page.getByText('Fully backed').nth(1).waitFor();
}

async function checksAndSurplus(session: Session): Promise<void> {
  const { network, page } = session;
  const { cast } = outsideOf(session);
  const node = network.client();
  const govern = (...words: string[]) => network.cli('settlement', ...words, '--key=alice');
  const terms = ['--decimals=8', '--min=0.001', '--withdrawal-fee=0.0005'];
  const [vault] = (await node.call('custody.vaults', { network: 2 })).items;
  const contract = `0x${vault!.terms.locator}`;
  const found = BigInt(await cast('balance', contract)) + 3n * 10n ** 18n;
  await cast('rpc', 'anvil_setBalance', contract, `0x${found.toString(16)}`);

  // No contract has that address, and no operator runs for carol or dave.
  await govern('asset', 'TYPO', 'anvil', '--token', FRESH, ...terms);
  await govern('network', 'bitcoin-regtest');
  const identities = await Promise.all(['carol', 'dave'].map(async (key) =>
    (await network.output('settlement', 'key', 'bitcoin-regtest', '--key', key)).trim()));
  await govern('vault', 'bitcoin-regtest', '2', ...identities);
  await govern('asset', 'BTC', 'bitcoin-regtest', ...terms);

  await openWallet(session);
  await open(page, 'Deposit', 'BTC · bitcoin-regtest');
  await page.getByText('Vault 1 of bitcoin-regtest waits for its operators').waitFor();
  await field(page, 'Asset').selectOption('TYPO · anvil');
  await page.getByText('objects:').first().waitFor();
  assert.equal(await page.locator('.destination').count(), 0);
  await look(page, 'deposit-unchecked');
  await open(page, 'Withdraw', 'TYPO · anvil');
  await page.getByText('TYPO waits for the operators’ checks').waitFor();

  await go(page, 'Reserves');
  await page.getByText('Vault 1 of bitcoin-regtest waits for its operators').waitFor();
  await page.getByText('Not open yet').nth(1).waitFor();
  const card = page.locator('.card', { has: page.getByRole('heading', { name: 'ETH' }) });
  // The operators count once a minute.
  await card.getByText('Unexplained surplus').waitFor({ timeout: 60_000 + PATIENCE_MS });
  assert.equal(await fact(card, 'Unexplained surplus'), '3 ETH');
  assert.equal(await fact(card, 'In the vaults'), `${formatAmount(found, 18)} ETH`);
  await look(page, 'reserves-checks');
}

if (process.env.VT_SETTLEMENT) {
  test('settlement: deposit LTC, pay somebody in ETH, and withdraw both', paymentAcrossLedgers);
  test('settlement: strays, a fee limit that is too low, and withdraw all', straysAndFees);
  test('settlement: a vault without plain addresses takes a call', vaultCall);
  test('settlement: unchecked vaults and assets, and a surplus', checksAndSurplus);
}
