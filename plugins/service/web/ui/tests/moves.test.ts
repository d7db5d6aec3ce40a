// SPDX-License-Identifier: Apache-2.0
// The wallet's list of transfers between chains.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { Key, rpcCodes, TOKEN } from '@vtchain/client';
import { refuse } from './explorer/helpers.js';
import { test } from './support/index.js';
import {
  confirm, createSubchain, editAnswers, fundedKey, go, look, openWallet, press,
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
  assert.equal(await network.client('manual').balance(to, 'BVC@main'), '1');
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
