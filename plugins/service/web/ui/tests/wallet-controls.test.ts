// SPDX-License-Identifier: Apache-2.0
// The wallet moves assets with controls between chains.
import assert from 'node:assert/strict';
import { test } from './support/index.js';
import {
  confirm, createSubchain, fundedKey, look, openWallet, refuses, reviewMove,
} from './wallet.js';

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
  await refuses(page, 'has not approved the destination');
  await issuer('approve-chain', 'slow');
  await reviewMove(page, 'main', 'slow', asset, holder);

  // The open review follows what the issuer does.
  const dialog = page.getByRole('dialog');
  await dialog.getByText('Move 10 NOTE').waitFor();
  await issuer('freeze', '--reason', 'Court order 3', holder);
  await dialog.getByText('the issuer has frozen this asset').waitFor();
  assert.ok(await dialog.getByRole('button', { name: 'Sign and send' }).isDisabled());
  assert.doesNotMatch(await dialog.innerText(), /vtchain/);
  await page.getByText('Available: 0', { exact: true }).waitFor();
  await page.getByText('Frozen Court order 3').waitFor();
  await look(page, 'frozen-review');
  await issuer('unfreeze', holder);
  await confirm(page, 'Move 10 NOTE', 'It has arrived');
  assert.deepEqual([(await held('main')).amount, (await held('slow')).amount], ['90', '10']);
});
