// SPDX-License-Identifier: Apache-2.0
// The wallet moves assets with controls between chains.
import assert from 'node:assert/strict';
import { test } from './support/index.js';
import { confirm, createSubchain, fundedKey, openWallet, press, reviewMove } from './wallet.js';

test('wallet: an asset with controls moves to an approved chain', async (session) => {
  const { network, page } = session;
  const holder = await fundedKey(network, 'note-holder', '1');
  const issuer = (...words: string[]) =>
    network.cli('asset', ...words, `${network.address('alice')}/NOTE`, '--key', 'alice');
  const held = async (chain: string) =>
    (await network.client(chain).call('account.get', { address: holder })).balances
      .find(({ symbol }) => symbol === 'NOTE')!;
  await createSubchain(network, 'slow');
  await network.cli(
    'asset', 'register', 'NOTE', '--controls', 'freeze,allowlist', '--key', 'alice');
  await issuer('allow', holder);
  await issuer('issue', holder, '100');
  await openWallet(session, 'note-holder');
  const { asset } = await held('main');

  await reviewMove(page, 'main', 'slow', asset, holder);
  await press(page, 'Sign and send');
  await page.getByText('has not approved the destination').first().waitFor();
  await page.keyboard.press('Escape');
  await issuer('approve-chain', 'slow');
  await reviewMove(page, 'main', 'slow', asset, holder);
  await confirm(page, 'Move 10 NOTE', 'It has arrived');
  assert.deepEqual([(await held('main')).amount, (await held('slow')).amount], ['90', '10']);
});
