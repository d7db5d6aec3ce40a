// SPDX-License-Identifier: Apache-2.0
// The wallet's list of transfers between chains.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { Key, rpcCodes, TOKEN } from '@vtchain/client';
import { refuse } from './explorer/helpers.js';
import { test, until } from './support/index.js';
import {
  confirm, createSubchain, editAnswers, fundedKey, go, look, openWallet, PASSWORD, press,
  reviewAttestation, reviewMove,
} from './wallet.js';

test('moves: later transfers do not displace an unfinished one', async (session) => {
  const { network, page } = session;
  const to = await fundedKey(network, 'frequent', '300');
  await createSubchain(network, 'manual', 3);
  const { chain_id: chain } = await network.client('manual').call('chain.status', {});
  const key = await Key.parse(readFileSync(network.keyFile('frequent'), 'utf8'));
  // The list has room for ten recent and ten older ones.
  for (let coins = 1n; coins <= 21n; coins++) {
    const until_ms = BigInt(Date.now() + 3_600_000);
    const amount = coins * 10n ** 8n;
    const payload = { act: 'send', chain, to, asset: TOKEN, amount, until_ms } as const;
    await network.client().send(key, { kind: 'move', payload });
  }

  await openWallet(session, 'frequent');
  await go(page, 'Send');
  const rowOf = (coins: number) => page.getByRole('row', { name: new RegExp(` ${coins} BVC`) });
  const more = page.getByText('Older transfers may be missing');
  await more.waitFor();
  await look(page, 'many-moves');
  assert.equal(await page.getByText('Under way', { exact: true }).count(), 20);
  assert.equal(await rowOf(11).count(), 0);

  const restore = await editAnswers<object>(page, 'move.get',
    (got) => ({ ...got, vouched: false }));
  await press(rowOf(1), 'Complete');
  await page.getByRole('dialog').getByText('Ask the validators').waitFor();
  await restore();
  await confirm(page, 'Ask the validators', 'It has arrived on manual');
  await until('the transfer is paid', async () =>
    (await network.client('manual').balance(to, 'BVC@main')) === '1');
  await rowOf(11).waitFor();
  assert.equal(await more.count(), 0);

  // Without the destination's answer, the wallet claims neither a state nor an empty list.
  await refuse(page, /^move\.proof$/, rpcCodes.params, 'no proof today');
  await press(rowOf(2), 'Complete');
  await page.getByText('The transfer may not have arrived yet').waitFor();
  await page.keyboard.press('Escape');
  await refuse(page, /^move\.get$/, rpcCodes.denied);
  await page.getByText('The node refused access').waitFor();
});

test('moves: a transfer is not green before its end, and a refund says so', async (session) => {
  const { network, page } = session;
  const dialog = page.getByRole('dialog');
  const sender = await fundedKey(network, 'traveller', '50');
  const bob = network.address('bob');
  await createSubchain(network, 'manual', 3);
  await network.indexed();
  await openWallet(session, 'traveller');

  // No validator of this subchain delivers, so the wallet must go on after a reload.
  const restore = await editAnswers<object>(page, 'move.get',
    (got) => ({ ...got, vouched: false }));
  await reviewMove(page, 'main', 'manual', 'BVC', bob);
  await press(dialog, 'Sign and send');
  await dialog.getByText('Final in block').waitFor();
  await page.reload();
  await page.getByLabel('Password').fill(PASSWORD);
  await press(page, 'Unlock');
  const entry = page.locator('.outbox > li');
  await entry.getByText('It is on its way to manual.').waitFor();
  assert.equal(await entry.locator('.good').count(), 0);
  await look(page, 'move-under-way');
  await restore();
  await entry.locator('.good').getByText('Done').waitFor();
  await press(entry, 'Remove from the list');

  const { chain_id: chain } = await network.client('manual').call('chain.status', {});
  const key = await Key.parse(readFileSync(network.keyFile('traveller'), 'utf8'));
  await until('a transfer leaves before its deadline', () => {
    const [amount, until_ms] = [3n * 10n ** 8n, BigInt(Date.now() + 3000)];
    const payload = { act: 'send', chain, to: bob, asset: TOKEN, amount, until_ms } as const;
    return network.client().send(key, { kind: 'move', payload });
  });
  await go(page, 'Send');
  await reviewAttestation(page, 'Refund');
  await confirm(page, 'Ask the validators', 'The transfer did not reach manual');

  await page.goto(`${network.urls.explorer}#/main/account/${sender}`);
  const rows = page.getByRole('table', { name: 'Statement' }).getByRole('row');
  await rows.filter({ hasText: /Refund of a transfer between chains.*on the chain manual.*\+3/ })
    .waitFor();
  const sent = rows.filter({ hasText: '−3' });
  await sent.getByText('Refunded').waitFor();
  await rows.filter({ hasText: '−10' }).getByText('Done').waitFor();
  await look(page, 'move-statement');

  // Both transactions of the transfer tell the same story.
  await sent.getByRole('link', { name: 'Transfer between chains' }).click();
  const steps = page.getByRole('list', { name: 'Steps' }).getByRole('listitem');
  await steps.filter({ hasText: 'Refunded 3 BVC on main' }).getByRole('link', { name: /^main / })
    .click();
  await steps.filter({ hasText: /Refunded 3 BVC on main.*this transaction/ }).waitFor();
  await page.getByText('It timed out before it reached manual').waitFor();
  await page.getByRole('definition').getByText('Executed').waitFor();
  await look(page, 'move-refunded');
});
