// SPDX-License-Identifier: Apache-2.0
// Amounts as people type them, and calls and recipients as the wallet shows them.
import assert from 'node:assert/strict';
import { cpSync } from 'node:fs';
import { formatAddress, parseAddress, parseAmount, type Interface } from '@vtchain/client';
import type { Page } from 'playwright-core';
import { readNumber, readUnits } from '../common/numbers.js';
import { test, type Network } from './support/index.js';
import {
  approve, decline, editAnswers, go, look, openWallet, press, reviewPayment, setUpWallet,
  walletWindow,
} from './wallet.js';

let deployed: Promise<{ desk: string; yuan: string }> | undefined;

function deploy(network: Network) {
  return (deployed ??= (async () => {
    cpSync(`${process.env.VT_TEST_SRC_DIR}/tests/contracts/desk`, 'desk', { recursive: true });
    await network.cli('asset', 'register', 'DESK', '--decimals', '2', '--key', 'alice');
    const { id } = await network.cli('asset', 'show', `${network.address('alice')}/DESK`);
    const { contract } = await network.cli('contract', 'deploy', 'desk', '--key', 'alice');
    return { desk: contract as string, yuan: id as string };
  })());
}

/** Fills in the generated form of a method, and sends it. */
async function submit(page: Page, method: string, texts: string[]) {
  const form = page.locator('details', { has: page.getByText(method, { exact: true }) });
  if ((await form.getAttribute('open')) === null) await form.locator('summary').click();
  for (const [i, text] of texts.entries()) await form.locator('input').nth(i).fill(text);
  await form.locator('input').first().press('Enter');
  return form;
}

const flat = (text: string) => text.replace(/\s+/g, ' ');

test('wording: one reader takes what people type, and guesses nothing', async () => {
  const rules = { language: 'en', decimals: 2, symbol: 'YUAN' } as const;
  for (const typed of ['13500.5', '13,500.50', ' 13500.500 ', '１３，５００。５', '13 500.5',
    '13\u202f500.5', '\u200e13500.5', '13,500.5 yuan', '+13500.5']) {
    assert.equal(readUnits(typed, rules), 1_350_050n, typed);
  }
  for (const typed of ['', '.', '12 50', '1,250', '1.250', '1,2345', '1, 250', '1\t250',
    '1e3', '10²', '①', '0x10', '-1', '1.001', '5 BVC', '1.2.3', '9'.repeat(40)]) {
    assert.throws(() => readUnits(typed, rules), /Enter|amount/, typed);
  }
  assert.throws(() => readUnits('100.005', rules), { message: 'Enter at most 2 decimal places.' });
  assert.throws(() => readUnits('15G', { ...rules, symbol: '5G' }));
  assert.equal(readNumber('−.50', { language: 'en' }), '-0.50');
  assert.throws(() => readNumber('1.5', { language: 'zh', decimals: 0 }), /请输入整数/);
});

test('wording: the pages and the command line judge amounts alike', async ({ network }) => {
  const texts = ['1.000', '1.250', '50.000', '1,250', '1,2500', '1234,567', '1234.500', '0.250',
    '0,500', '12,50', '1.250,5', '1,250.50', '1.250.000', '12,50,000', "1'250", '1_250', '1 250,5',
    '12 50', '1,25,0', '5.', '.5', '１，２５０', '1e3'];
  await Promise.all(Object.entries({ bob: 0, carol: 2, dave: 8 }).map(async ([key, decimals]) => {
    const owner = network.address(key);
    await network.cli('asset', 'register', 'TYPED', '--decimals', String(decimals), '--key', key);
    const { id } = await network.cli<{ id: string }>('asset', 'show', `${owner}/TYPED`);
    const balance = async () => parseAmount(await network.client().balance(owner, id), decimals);
    for (const text of texts) {
      const before = await balance();
      const issued = await network.cli('asset', 'issue', owner, text, id, '--key', key)
        .then(async () => await balance() - before, () => 'refused');
      const read = await Promise.resolve({ language: 'en', decimals } as const)
        .then((rules) => readUnits(text, rules)).catch(() => 'refused');
      assert.equal(read, issued, `${text} with ${decimals} decimals`);
    }
  }));
  // An application's form reads a number first, and learns its asset later.
  const first = readNumber('50.000', { language: 'en' });
  assert.throws(() => readUnits(first, { language: 'en', decimals: 2 }), /Enter 50000 or 50\./);
});

test('wording: forms take units, and reviews show sentence and money', async (session) => {
  const { page, network, context } = session;
  const [{ desk, yuan }] = await Promise.all([deploy(network), setUpWallet(session, 'bob')]);
  await page.goto(`${network.urls.apps}#/main/${desk}`);

  const form = await submit(page, 'open', [yuan, '5,300.001', '15.255', '3', '2']);
  await form.getByText('Enter a duration such as').waitFor();
  assert.equal(await form.getByText('at most 2 decimal places').count(), 2);
  await submit(page, 'open', [yuan, '5300', '15 %', '3 days 12小时', '1', '2031-01-15T09:30']);
  await approve(context);
  await walletWindow(context).then((wallet) => wallet.locator('.claim').waitFor());
  const opening = flat(await decline(context));
  assert.match(opening, /In the words of the contract vt1/);
  assert.ok(opening.includes('Lend 5,300 DESK in DESK at 15 % after 3 days 12 hours for 1 seat, '
    + 'until 2031-01-15 09:30:00.'), opening);
  assert.match(opening, /You pay Nothing You receive Nothing/);
  // Anybody can register another DESK, and no payment shows which one this is.
  assert.match(opening, new RegExp(`terms.currency DESK ${yuan.slice(0, 4)}`));
  await submit(page, 'open', ['', '1', '0', '0', '2', '']);
  assert.match(flat(await approve(context)), /1 BVC in BVC at 0 % after 0 seconds for 2 seats\. /);
  await form.getByText(/Confirmed in block/).waitFor();

  const before = Number(await network.client().balance(network.address('bob')));
  await submit(page, 'buy', ['１２．５', 'a pen\u202e', '20']);
  const wallet = await walletWindow(context);
  await wallet.locator('.flows').waitFor();
  await look(wallet, 'worded');
  const buying = flat(await approve(context));
  assert.ok(buying.includes('Buy “a pen\\u202e” for 12.5 BVC, and send 20 BVC.'), buying);
  assert.match(buying, /You pay 19\.9998 BVC to vt1.* You receive 7\.49972501 BVC from vt1/);
  await page.getByText(/Confirmed in block/).nth(1).waitFor();
  const after = await network.client().balance(network.address('bob'));
  assert.ok(before - Number(after) < 12.6);
  assert.ok(buying.replaceAll(',', '').includes(`${after} BVC`), buying);

  await submit(page, 'tip', ['1,000.25']);
  await wallet.getByText('1,000.25 BVC').waitFor();
  await decline(context);

  // An absent asset is the token, unless it is optional.
  for (const [type, amount] of [['asset', '0.00000002 BVC'], ['asset?', '2 smallest units']]) {
    const undo = await editAnswers(wallet, 'contract.get', (answer: { interface: Interface }) => {
      const { params } = answer.interface.methods!.find(({ name }) => name === 'open')!;
      Object.assign(params![3]!, { unit: { kind: 'asset', path: ['until'] } });
      Object.assign(params![4]!, { type });
      return answer;
    });
    await submit(page, 'open', ['BVC', '1', '0', '0', '2', '']);
    await wallet.locator('.claim').waitFor();
    assert.match(flat(await decline(context)), new RegExp(`seconds for ${amount}`));
    await undo();
  }

  // Only a build checks a sentence, and a publisher need not use one.
  const all = '{note} {price} {$sent}';
  for (const en of ['{price} {$sent}', '{note} {price}', `Buy\n${all}`, `\u202e${all}`,
    `${all} {constructor}`]) {
    const undo = await editAnswers(wallet, 'contract.get', (answer: { interface: Interface }) => {
      const buy = answer.interface.methods!.find(({ name }) => name === 'buy')!;
      Object.assign(buy, { sentence: { en } });
      return answer;
    });
    await submit(page, 'buy', ['12.5', 'a pen', '20']);
    await wallet.locator('.flows').waitFor();
    assert.equal(await wallet.locator('.claim').count(), 0, en);
    assert.match(flat(await decline(context)), /price 12\.5 BVC note a pen/);
    await undo();
  }
});

test('wording: a recipient that cannot give the money back is named', async (session) => {
  const { page, network } = session;
  const [{ desk }] = await Promise.all([deploy(network), openWallet(session, 'bob')]);
  const dave = network.address('dave');
  const dialog = page.getByRole('dialog');
  await go(page, 'Send');
  // The form refuses the burn address.
  await reviewPayment(page, formatAddress(new Uint8Array(21)), '9');
  await page.getByRole('alert').waitFor();
  assert.equal(await dialog.count(), 0);
  for (const [to, warning] of [
    [desk, 'is a contract. A plain payment'],
    [formatAddress(parseAddress(dave), 'vs'), 'is meant for a subchain'],
    [dave, undefined],
  ]) {
    await reviewPayment(page, to!, '9');
    await dialog.getByText('They receive').waitFor();
    assert.equal(await dialog.getByText(warning ?? 'You may not get').count(), warning ? 1 : 0);
    if (to === desk) await look(page, 'contract-recipient');
    await press(dialog, 'Cancel');
  }
  // The issuer of outside assets has no key.
  await reviewPayment(page, formatAddress(Uint8Array.of(...new Uint8Array(20), 2)), '9');
  await page.getByRole('alert').waitFor();
  assert.equal(await dialog.count(), 0);
});
