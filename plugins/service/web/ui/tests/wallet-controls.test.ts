// SPDX-License-Identifier: Apache-2.0
// The wallet moves assets with controls between chains.
import assert from 'node:assert/strict';
import { parseAddress } from '@vtchain/client';
import { test, type Session } from './support/index.js';
import {
  completeMove, confirm, createSubchain, fundedKey, look, openWallet, press, refuses,
  reviewMove,
} from './wallet.js';

/** Opens the wallet of a holder with 100 of a new asset, which may go to the subchain `slow`. */
async function setUp(session: Session, symbol: string, controls: string) {
  const { network, page } = session;
  const key = `${symbol.toLowerCase()}-holder`;
  const holder = await fundedKey(network, key, '1');
  const issuer = (...words: string[]) =>
    network.cli('asset', ...words, `${network.address('alice')}/${symbol}`, '--key', 'alice');
  await createSubchain(network, 'slow');
  await network.cli('asset', 'register', symbol, '--controls', controls, '--key', 'alice');
  if (controls.includes('allowlist')) await issuer('allow', holder);
  await issuer('issue', holder, '100');
  await issuer('approve-chain', 'slow');
  await openWallet(session, key);
  const held = async (chain: string, address = holder) =>
    (await network.client(chain).call('account.get', { address })).balances
      .find((balance) => balance.symbol === symbol)!;
  const { asset } = await held('main');
  return {
    holder,
    issuer,
    held,
    only: (chain: string, ...words: string[]) => issuer(...words, '--chain', chain, '--this-chain'),
    review: (to = holder) => reviewMove(page, 'main', 'slow', asset, to),
    arrives: () => confirm(page, `Move 10 ${symbol}`, 'It has arrived'),
  };
}

test('wallet: a transfer brings the present controls of its asset along', async (session) => {
  const { network, page } = session;
  const { holder, only, held, review, arrives } = await setUp(session, 'BOND', 'freeze,clawback');
  const copy = async () => {
    const { asset } = await held('slow');
    return (await network.client('slow').call('bank.controls', { asset })).value!;
  };
  await review();
  await arrives();
  assert.deepEqual((await copy()).controls, ['freeze', 'clawback']);

  const officer = await fundedKey(network, 'bond-officer', '1');
  await network.cli('key', 'new', 'bond-officers-next', '--no-password');
  await network.cli('account', 'rotate', '--to', 'bond-officers-next', '--key', 'bond-officer');
  // A change that cannot be proven stops the next transfer, but not one that is under way.
  await review();
  await page.getByText('Move 10 BOND').waitFor();
  await only('main', 'assign', 'clawback', officer);
  await arrives();
  await review();
  await refuses(page, `${officer} has another key there than on main`);
  await only('main', 'assign', 'clawback', network.address('bob'));
  await review();
  await arrives();
  assert.deepEqual(parseAddress((await copy()).clawback_role!),
    parseAddress(network.address('bob')));

  await only('slow', 'freeze', holder, '--reason', 'Test');
  await review();
  await refuses(page, 'the recipient\'s account');
  await only('main', 'renounce', 'freeze');
  await review();
  await arrives();
  assert.deepEqual((await copy()).controls, ['clawback']);
  assert.deepEqual([(await held('main')).amount, (await held('slow')).amount], ['60', '40']);
});

test('wallet: nothing leaves that the destination’s controls would stop', async (session) => {
  const { network, page } = session;
  const { holder, issuer, only, held, review, arrives } =
    await setUp(session, 'NOTE', 'freeze,allowlist,pause');
  const alice = network.address('alice');
  await issuer('revoke-chain', 'slow');
  await review();
  await press(page, 'Sign and send');
  await page.getByText('has not approved the destination').first().waitFor();
  await page.keyboard.press('Escape');
  await issuer('approve-chain', 'slow');
  await review();
  await refuses(page, 'allowlist on slow is not set up yet');
  await review(alice);
  await arrives();
  await review();
  await page.getByText('Nothing was sent').waitFor();
  await look(page, 'controls-refuse');
  await refuses(page, 'controls on slow: the recipient is not');
  await issuer('allow', holder);
  for (const [stop, undo, reason] of [
    [['freeze', alice], ['unfreeze', alice], 'the recipient\'s account'],
    [['freeze', holder], ['unfreeze', holder], 'the paying account'],
    [['pause'], ['resume'], 'paused'],
  ] as const) {
    await only('slow', ...stop, '--reason', 'Test');
    await review(alice);
    await refuses(page, reason);
    await only('slow', ...undo);
  }
  assert.equal((await held('main')).amount, '90');

  // A pause that begins after the review holds the amount until it ends.
  await review();
  await page.getByText('Move 10 NOTE').waitFor();
  await only('slow', 'pause', '--reason', 'Test');
  await press(page, 'Sign and send');
  await page.getByText('slow has not paid the amount out: the issuer has paused').waitFor();
  await page.getByText('do not send it again').waitFor();
  await look(page, 'move-unfinished');
  await press(page, 'Done');
  await completeMove(page, 'the issuer has paused');
  await only('slow', 'resume');
  await completeMove(page, 'It has arrived on slow');

  const { asset } = await held('slow');
  await reviewMove(page, 'slow', 'main', asset, network.address('bob'));
  await refuses(page, 'controls on main: the recipient is not');
  await reviewMove(page, 'slow', 'main', asset, holder);
  await arrives();
  assert.equal((await held('main')).amount, '90');
  assert.equal((await held('slow', alice)).amount, '10');

  // The attested state still has the control that the issuer has renounced since.
  await review();
  await page.getByText('Move 10 NOTE').waitFor();
  await only('slow', 'pause', '--reason', 'Test');
  await confirm(page, 'Move 10 NOTE', 'the issuer has paused');
  await only('main', 'renounce', 'pause');
  await press(page, 'Complete');
  await confirm(page, 'Ask the validators', 'It has arrived on slow');
  assert.equal((await held('slow')).amount, '10');
});
