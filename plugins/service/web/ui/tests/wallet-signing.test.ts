// SPDX-License-Identifier: Apache-2.0
// The wallet together with other signers, other governors and other pages.
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import {
  decodeTransaction, encodePayload, kinds, toHex, TOKEN, type SignedTransaction,
} from '@vtchain/client';
import type { Page } from 'playwright-core';
import { test, until } from './support/index.js';
import {
  addAccount,
  approve,
  ask,
  confirm,
  decline,
  editAnswers,
  go,
  look,
  openWallet,
  press,
  save,
  setUpWallet,
  walletWindow,
} from './wallet.js';

const openFiles = (page: Page, ...files: string[]) =>
  page.getByLabel('Open files').setInputFiles(files);

test('wallet: multi-signature files go to the CLI and back', async (session) => {
  const { network, page } = session;
  const cli = network.cli.bind(network);
  const dave = network.address('dave');
  await openWallet(session);

  // The wallet asks and signs; the CLI signs and combines.
  const board = await cli(
    'key',
    'multisig',
    './board.account',
    'alice',
    'bob',
    'carol',
    '--threshold',
    '2',
  );
  await cli('tx', 'send', board.address as string, '50', '--key', 'alice');
  await network.giveGas(board.address as string);
  const { account } = JSON.parse(readFileSync('board.account', 'utf8')) as {
    account: { keys: string[] };
  };
  await addAccount(page, 'Set up a multi-signature account', 'Board', (dialog) =>
    dialog.getByLabel('Signers').fill([...account.keys].reverse().join('\n')),
  );
  await go(page, 'Send');
  await page.getByLabel('Recipient').fill(dave);
  await page.getByLabel('Amount').fill('20');
  await press(page, 'Review');
  await press(page, 'Collect signatures');
  await press(page, 'Sign');
  await save(page, 'Save the request', 'board.tx');
  await save(page, 'Save', 'alice.signature');
  await cli('tx', 'sign', 'board.tx', '--key', 'carol', '--out', 'carol.signature');
  const combined = await cli('tx', 'combine', 'board.tx', 'alice.signature', 'carol.signature');
  const { requestId } = decodeTransaction(combined.raw as string);
  const hoursLeft = (Number(requestId?.expiresMs) - (await network.client().time())) / 3_600_000;
  assert.ok(hoursLeft > 12 && hoursLeft < 24, `it expires in ${hoursLeft} hours`);

  // The wallet refuses a damaged signature, and combines the good one to the same transaction.
  const good = JSON.parse(readFileSync('carol.signature', 'utf8')) as { signature: string };
  writeFileSync('bad.signature', JSON.stringify({ ...good, signature: '00'.repeat(64) }));
  await openFiles(page, 'bad.signature');
  await page.getByText('bad.signature: Its signature is not valid').waitFor();
  await openFiles(page, 'carol.signature');
  await page.getByText('Signatures: 2 of 2').waitFor();
  await look(page, 'cosign');
  const submitted = page.waitForRequest((request) =>
    Boolean(request.postData()?.includes('tx.submit')),
  );
  await press(page, 'Send');
  assert.equal((await submitted).postDataJSON().params.raw, combined.raw);
  await page.getByText('Final in block').waitFor();
  assert.equal(await network.client().balance(board.address as string), '29.9995');

  // The CLI asks, and both sign as one in two rounds.
  const pair = await cli('key', 'multisig', './pair.account', 'alice', 'bob', '--all');
  await cli('tx', 'send', pair.address as string, '50', '--key', 'alice');
  await network.giveGas(pair.address as string);
  await cli('tx', 'send', dave, '7', '--key', './pair.account', '--unsigned', 'pair.tx');
  await cli('tx', 'sign', 'pair.tx', '--key', 'bob', '--out', 'bob.nonce');
  await openFiles(page, 'bob.nonce', 'pair.tx');
  await page.getByText('Pay 7 BVC').waitFor();
  await press(page, 'Start');
  const own = page.getByRole('row', { name: 'alice' });
  await save(page, 'Save', 'alice.nonce', own);
  await cli(
    'tx',
    'sign',
    'pair.tx',
    'alice.nonce',
    'bob.nonce',
    '--key',
    'bob',
    '--out',
    'bob.part',
  );
  await press(page, 'Sign');
  await own.getByText('Signed').waitFor();
  await save(page, 'Save', 'alice.part', own);
  await cli('tx', 'combine', 'pair.tx', 'alice.part', 'bob.part');
  await openFiles(page, 'bob.part');
  await press(page, 'Send');
  await page.getByText('Final in block').waitFor();
  assert.equal(await network.client().balance(pair.address as string), '42.9995');
});

test('wallet: governors approve a consensus switch and a parameter', async (session) => {
  const { network, page } = session;
  const [alice, bob] = await Promise.all(
    ['alice', 'bob'].map(
      async (name) => (await network.cli('key', 'address', name, '--subchain')).address as string,
    ),
  );
  writeFileSync(
    'council.ini',
    `[chain]\nname = council\nparent = main\nrules = 4\nconsensus = pbft
genesis_time = ${Date.now()}\n[economy]\ntoken = CNL\ntoken_supply = 1000
[governors]\nalice = ${alice}\nbob = ${bob}\n[genesis]\n${alice} = 1000 CNL\n`,
  );
  await network.cli(
    'chain',
    'create',
    'council',
    '--genesis',
    'council.ini',
    '--key',
    'alice',
    '--validators',
    'node1; node2; node3; node4',
  );
  const status = () => network.client('council').call('chain.status', {});
  await until('the subchain runs', status);
  const asBob = ['--at', '100000', '--key', 'bob'];
  const change = ['chain', 'switch', 'council', '--to', 'pbft', '--options', 'window = 8'];
  const propose = async (...words: string[]) =>
    assert.match((await network.pending<{ decision: string }>(...words)).decision, /1 of 2 votes/);
  await propose(...change, ...asBob);

  await openWallet(session);
  await go(page, 'Governance');
  await page.getByLabel('Chain', { exact: true }).selectOption('council');
  await page.getByText('1 of 2').waitFor();
  await look(page, 'governance');
  assert.deepEqual(await page.getByLabel('New consensus').locator('option').allInnerTexts(),
    ['Universal', 'Raft', 'DPoS', 'PoS', 'PoW', 'PBFT']);
  await press(page, 'Approve');
  const dialog = page.getByRole('dialog');
  await dialog.getByText(/consensus\.window\s*\d+ → 8/).waitFor();
  assert.match(await dialog.locator('pre').first().innerText(), /window = 8/);
  await confirm(page, 'Switch the consensus to PBFT after block 100,000.');
  assert.equal((await status()).switch?.phase, 'scheduled');

  await press(page, 'Withdraw');
  await confirm(page, 'Withdraw the pending change.');
  await network.cli('chain', 'switch', 'council', '--withdraw', '--key', 'bob');
  await page.getByText('Nothing awaits approval').waitFor();

  await page.getByLabel('Change', { exact: true }).selectOption('Change a parameter');
  const review = async (name: string, value: string, blocks = '100000') => {
    await page.getByLabel('Parameter', { exact: true }).selectOption(name);
    await page.getByLabel('New value').fill(value);
    await page.getByLabel('Blocks from now').fill(blocks);
    await press(page, 'Review');
  };
  const isRefused = async (reason: string) => {
    await dialog.getByText(reason).waitFor();
    assert.ok(await dialog.getByRole('button', { name: 'Sign and send' }).isDisabled());
    await press(dialog, 'Cancel');
  };
  await review('economy.burn_rate', '101');
  await page.getByText('Enter 0 % to 100 %').waitFor();
  const restore = await editAnswers<{ amendment: string }>(page, 'proposal.draft',
    (draft) => ({ ...draft, amendment: `${draft.amendment}[chain]\napprovals=1\n` }));
  await review('chain.tx_max', '32 KiB');
  await page.getByText('does not change just chain.tx_max').waitFor();
  await restore();
  await review('chain.tx_max', '1 KiB');
  await isRefused('at least 4096 bytes');
  await review('chain.tx_max', '32 KiB', '1');
  await isRefused('too near');

  await propose('chain', 'set', 'council', 'economy.burn_rate=50', ...asBob);
  await review('chain.fee_min', '0.00000005');
  await dialog.getByText('0 BVG → 0.00000005 BVG').waitFor();
  await dialog.getByText('it supersedes proposal 3.').waitFor();
  await look(page, 'proposal-review');
  await confirm(page, 'Change the chain’s rules');
  const rival = page.locator('.card', { hasText: '0.001 % → 0.0005 %' });
  await rival.getByText('it supersedes proposal 4.').waitFor();
  await look(page, 'rivals');
  const at = `--at=${(await status()).switch!.at}`;
  await network.cli('chain', 'set', 'council', 'chain.fee_min=5', at, '--key', 'bob');
  assert.equal((await status()).switch?.phase, 'scheduled');
  await rival.getByText('Superseded').waitFor();

  await propose('registrars', 'set', 'council', bob!, '--key', 'bob');
  await page.getByText('Proposal 5').waitFor();
  await page.getByText('In force now').waitFor();
  await press(page, 'Vote against');
  await confirm(page, 'Vote against proposal 5.');
  await page.getByRole('button', { name: 'Take back my vote' }).waitFor();
  await look(page, 'proposals');
  await press(page, 'Approve');
  await confirm(page, 'Set the registrars');
  await page.locator('.card', { hasText: 'Proposal 5' }).getByText('Took effect').waitFor();
  await network.cli('chain', 'archive', 'council', '--key', 'alice');
});

test('wallet: another page asks for an account and for signatures', async (session) => {
  const { network, page, context } = session;
  const { origin } = new URL(network.urls.wallet);
  await setUpWallet(session, 'bob');
  await page.goto(network.urls.explorer);

  const account = ask(page, origin, { method: 'account', application: '<b>Shop</b>' });
  const shown = await approve(context);
  assert.ok(shown.includes(`${new URL(page.url()).origin} asks`) && shown.includes('<b>Shop</b>'));
  assert.deepEqual((await account).result, { address: network.address('bob') });

  const payload = { to: network.address('dave'), asset: TOKEN, amount: 300_000_000n, memo: '' };
  const payment = {
    kind: kinds.transfer.code,
    payload: toHex(encodePayload({ kind: 'transfer', payload })),
  };
  const request = { method: 'sign', chain: 'main', transactions: [payment, payment] };
  for (const malformed of [
    null,
    { ...request, transactions: [] },
    { ...request, transactions: [{ ...payment, payload: 'xyz' }] },
    { ...request, transactions: Array(129).fill(payment) },
    { ...request, account: 'vt1nobody' },
  ]) {
    assert.equal((await ask(page, origin, malformed)).error, 'invalid');
  }

  const refused = ask(page, origin, {
    ...request,
    transactions: [{ kind: 999, payload: '00' }],
    chain: 'nowhere',
  });
  await walletWindow(context);
  assert.equal((await ask(page, origin, request)).error, 'busy');
  assert.match(await decline(context), /does not show the chain nowhere/);
  assert.equal((await refused).error, 'declined');

  const signed = ask(page, origin, { ...request, description: 'Pay nothing' });
  const wallet = await walletWindow(context);
  await wallet.getByText('simulation of the first').waitFor();
  await look(wallet, 'request');
  const review = await approve(context);
  assert.equal(review.match(/Pay 3 BVC to/g)?.length, 2);
  assert.doesNotMatch(review, /Pay nothing/);
  for (const transaction of (await signed).result as SignedTransaction[]) {
    assert.equal((await network.client().wait(transaction)).receipt.burned, '0.00003');
  }
});
