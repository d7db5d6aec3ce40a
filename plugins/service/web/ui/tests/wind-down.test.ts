// SPDX-License-Identifier: Apache-2.0
// Subchains that close, as a holder without gas sees them. This changes parameters of the main
// chain, so its name makes it the last test.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { formatAddress, Key, parseAmount, TOKEN } from '@vtchain/client';
import { ON_HOSTS, test, until, type Network } from './support/index.js';
import {
  addAccount, confirm, createSubchain, editAnswers, fundedKey, go, look, openWallet, press, refuses,
  reviewAttestation, reviewMove,
} from './wallet.js';

const HOUR_MS = 3_600_000;
const COIN = 10n ** 8n;

const exitOf = (network: Network, name: string) => network.client().call('exit.get', { name });

async function feeOf(network: Network): Promise<string> {
  const { parameters } = await network.client().call('chain.params', {});
  return parameters.find(({ name }) => name === 'chain.fee_min')!.value;
}

async function setFee(network: Network, fee: string, ...others: string[]): Promise<void> {
  await network.cli('chain', 'set', 'main', `chain.fee_min=${fee}`, ...others, '--key', 'alice');
  await until('the fee applies', async () => Number(await feeOf(network)) === Number(fee));
}

/** Sends whole tokens to another chain, and delivers nothing. */
async function abandon(network: Network, keyName: string, from: string, toChain: string,
  to: string, tokens: bigint, withinMs = HOUR_MS) {
  const key = await Key.parse(readFileSync(network.keyFile(keyName), 'utf8'));
  const { chain_id: chain } = await network.client(toChain).call('chain.status', {});
  const [amount, until_ms] = [tokens * COIN, BigInt(Date.now() + withinMs)];
  const payload = { act: 'send', chain, to, asset: TOKEN, amount, until_ms } as const;
  return network.client(from).send(key, { kind: 'move', payload });
}

test('wallet: checks, a free send and claims when subchains close', async (session) => {
  const { network, page } = session;
  const dialog = page.getByRole('dialog');
  // At phone width, a row's accessible name also has the titles of its columns.
  const row = (text: RegExp) => until(`a row reads ${text}`, async () =>
    (await dialog.getByRole('row').allInnerTexts())
      .some((shown) => text.test(shown.replace(/\s+/g, ' ').trim())));
  const holder = await fundedKey(network, 'holder', '100');
  const saver = await fundedKey(network, 'saver', '1');
  const owns = async (address: string) => parseAmount(await network.client().balance(address), 8);
  const move = (...words: string[]) => network.cli('move', 'send', ...words, '--key', 'alice');
  await createSubchain(network, 'slow');
  await createSubchain(network, 'gone', 3);
  await move(holder, '40', '--to-chain', 'slow');
  await move(saver, '20', '--to-chain', 'gone');
  await move(holder, '5', '--chain', 'gone', '--to-chain', 'main', '--asset', 'TIN');
  await network.cli('chain', 'archive', 'slow', '--key', 'alice');

  await openWallet(session, 'holder');
  await page.getByText('slow is closing').waitFor();
  await reviewMove(page, 'main', 'slow', 'BVC');
  await refuses(page, 'slow is closing and takes no more deposits');
  await reviewMove(page, 'main', 'gone', 'BVC', formatAddress(new Uint8Array(21).fill(7, 1)));
  await refuses(page, 'This address has no key and no contract');
  // After a rollback of the source, the destination has paid its next number.
  let restore = await editAnswers<object>(page, 'move.get', (got) => ({ ...got, arrived: true }));
  await reviewMove(page, 'main', 'gone', 'BVC');
  await refuses(page, 'gone has already paid a transfer with the next number');
  await restore();

  await until('a transfer leaves before its deadline', () =>
    abandon(network, 'holder', 'main', 'gone', holder, 3n, 3000));
  await reviewAttestation(page, 'Refund');
  await press(dialog, 'Sign and send');
  await dialog.getByText('The transfer did not reach gone').waitFor();
  assert.equal(await dialog.locator('.notice.good').count(), 0);
  await look(page, 'returned');
  await press(dialog, 'Done');

  // What came home from the closing subchain goes on once without gas.
  await reviewMove(page, 'slow', 'main', 'BVC@main');
  await confirm(page, 'Move 10 BVC@main', 'It has arrived on main');
  const usualFee = await feeOf(network);
  // On the hosts the holder has some gas, but less than this.
  await setFee(network, ON_HOSTS ? String(COIN) : '1', 'exits.wind_down=1s');
  try {
    await reviewMove(page, 'main', 'gone', 'BVC');
    await confirm(page, 'Move 10 BVC', 'It has arrived on gone');
    await reviewMove(page, 'main', 'gone', 'BVC');
    await refuses(page, 'This would fail');
  } finally {
    await setFee(network, usualFee);
  }

  await abandon(network, 'holder', 'main', 'gone', holder, 7n);
  const heir = await fundedKey(network, 'claimant', '1');
  await network.cli('key', 'new', 'heirs-next', '--no-password');
  await network.cli('account', 'rotate', '--to', 'heirs-next', '--key', 'claimant',
    '--chain', 'gone');
  await abandon(network, 'alice', 'gone', 'main', heir, 4n);
  const { height } = await abandon(network, 'alice', 'gone', 'main', holder, 2n);
  await until('the parent knows the withdrawal', async () =>
    Number((await exitOf(network, 'gone')).root_height) >= Number(height));
  await network.cli('chain', 'archive', 'gone', '--key', 'alice');
  await until('gone has closed', async () => (await exitOf(network, 'gone')).phase === 'closed');
  await go(page, 'Overview');
  await page.getByText('gone has closed').waitFor();
  await page.getByText('TIN@gone (not redeemable)').waitFor();
  await look(page, 'exits');
  const [holderHad, saverHad] = [await owns(holder), await owns(saver)];
  await press(page, 'Claim from gone');
  await row(/Balance 10 BVC Unclaimed/);
  await press(dialog, 'Claim');
  await dialog.getByText('These amounts have been paid on main').waitFor();
  await row(/Balance 10 BVC Paid$/);
  await row(/did not arrive 7 BVC Paid$/);
  await row(/Unfinished transfer.* 2 TIN@gone .* Paid$/);
  await look(page, 'claimed');
  assert.equal(await owns(holder), holderHad + 17n * COIN);
  await page.keyboard.press('Escape');
  await press(page, 'Claim from gone');
  await row(/Balance 10 BVC Paid earlier/);
  await page.keyboard.press('Escape');

  await go(page, 'Send');
  await page.getByLabel('Asset', { exact: true })
    .selectOption({ label: 'TIN@gone (not redeemable)' });
  await page.getByLabel('Recipient').fill(saver);
  await page.getByLabel('Amount').fill('7');
  await press(page, 'Review');
  await dialog.getByText('TIN@gone can no longer be redeemed').waitFor();
  await look(page, 'unredeemable');
  await confirm(page, 'Pay 7 TIN@gone (not redeemable)');

  // The claim of a recipient with another key here must not pay the sender.
  await addAccount(page, 'Watch an address', 'heir', (form) =>
    form.getByLabel('Address', { exact: true }).fill(heir));
  await go(page, 'Overview');
  await page.getByText('Closed subchains with unclaimed funds').waitFor();
  await press(page, 'Claim from gone');
  await row(/Unfinished transfer.* 4 .* Unclaimed/);
  await press(dialog, 'Claim');
  await row(/Not paid.*another key/);
  await page.keyboard.press('Escape');

  // A node that has dropped the subchain needs a file, here for an account that is only watched.
  await network.cli('exit', 'save', 'gone', saver, '--out', 'saver.exit');
  const saved = JSON.parse(readFileSync('saver.exit', 'utf8'));
  const { claims } = saved.accounts[0];
  restore = await editAnswers<{ chains: { name: string }[] }>(page, 'node.status',
    (node) => ({ ...node, chains: node.chains.filter(({ name }) => name !== 'gone') }));
  await addAccount(page, 'Watch an address', 'saver', (form) =>
    form.getByLabel('Address', { exact: true }).fill(saver));
  await go(page, 'Overview');
  await page.getByText('Closed subchains with unclaimed funds').waitFor();
  await look(page, 'other-exits');
  await press(page, 'Claim from gone');
  await dialog.getByText('This node does not have the last state of gone').waitFor();
  await look(page, 'claim-needs-file');
  const open = (content: unknown) => dialog.getByLabel('Open a proof file').setInputFiles(
    { name: 'saver.exit', mimeType: 'text/plain', buffer: Buffer.from(JSON.stringify(content)) });
  const changed = (change: object) =>
    ({ ...saved, accounts: [{ address: saver, claims: [{ ...claims[0], ...change }] }] });
  for (const [content, reason] of [
    [null, 'is damaged'],
    [{ ...saved, root: '0'.repeat(64) }, 'an earlier state'],
    [changed({ entry: 7 }), 'is damaged'],
    [{ ...saved, accounts: [] }, 'has no proofs for this account'],
  ] as const) {
    await open(content);
    await dialog.getByText(reason).waitFor();
  }
  await open(changed({ proof: '00' }));
  await press(dialog, 'Claim');
  await row(/Not paid/);
  await open(saved);
  await row(/Balance 20 BVC Unclaimed/);
  await press(dialog, 'Claim');
  await row(/Balance 20 BVC Paid$/);
  assert.equal(await owns(saver), saverHad + 20n * COIN);
  await restore();

  await network.indexed();
  await page.goto(`${network.urls.explorer}#/main/account/${saver}`);
  await page.getByRole('link', { name: '7 TIN@gone (not redeemable)' }).first().click();
  await page.getByText('TIN@gone can no longer be redeemed').waitFor();
  await look(page, 'explorer-unredeemable');
});
