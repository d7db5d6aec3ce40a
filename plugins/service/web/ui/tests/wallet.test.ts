// SPDX-License-Identifier: Apache-2.0
// The wallet as its owner uses it. wallet-signing.test.ts has what involves other signers or pages.
import assert from 'node:assert/strict';
import { chmodSync, readFileSync, writeFileSync } from 'node:fs';
import { fromHex, Key, toHex, TOKEN } from '@vtchain/client';
import {
  deriveSecret,
  generateWords,
  keyFromWords,
  parseWords,
  WordsError,
} from '@vtchain/client/recovery';
import { encode } from 'uqr';
import { checkAccessibility, screenshots, test, until } from './support/index.js';
import {
  addAccount, choosePassword, confirm, go, look, openWallet, PASSWORD, press, save,
} from './wallet.js';

const LEGAL = 'legal winner thank year wave sausage worth useful legal winner thank yellow';
const MARKUP = '<img src=x onerror=alert(1)>';

test('wallet: the SDK and the CLI derive the same accounts', async ({ network }) => {
  // Test vector 1 of BIP 32 and of SLIP-0010.
  const seed = fromHex('000102030405060708090a0b0c0d0e0f');
  assert.equal(
    toHex(deriveSecret(seed, 'schnorr', [0])),
    'edb2e14f9ee77d26dd93b4ecede8d16ed408ce149b6cd80b0715a2d911a0afea',
  );
  assert.equal(
    toHex(deriveSecret(seed, 'ed25519', [0, 1, 2])),
    '92a5b23c0b8a99e37d07df3fb9966917f5d06e02ddbd909c7e184371463e9fc9',
  );

  const columns = (words: string) =>
    words
      .split(' ')
      .map((word, i) => `${i + 1}．${word}`)
      .sort()
      .join('　');
  const cases = [
    [
      LEGAL,
      '“Legal, WINNER;thank\tyear　ｗａｖｅ\nsaus wort usef lega winn than yell.”',
      0,
      'schnorr',
    ],
    ...(
      [
        ['english', 7, 'ed25519'],
        ['chinese', 2 ** 31 - 1, 'schnorr'],
      ] as const
    ).map(([language, account, scheme]) => {
      const words = generateWords(language, 24);
      return [words, columns(words), account, scheme] as const;
    }),
  ] as const;
  for (const [words, typed, account, scheme] of cases) {
    assert.equal(parseWords(typed), words);
    writeFileSync('words.txt', typed);
    const { address } = await network.cli(
      'key',
      'restore',
      `./words-${account}.key`,
      '--words-file',
      'words.txt',
      '--account',
      `${account}`,
      '--scheme',
      scheme,
      '--no-password',
    );
    assert.equal(address, keyFromWords(typed, account, scheme).address);
  }
  for (const [typed, problem] of [
    ['legal winner thank yaer', { kind: 'word', position: 4, word: 'yaer', nearest: 'year' }],
    ['的的這', { kind: 'word', position: 3, word: '這', nearest: undefined }],
    [`${LEGAL} zoo`, { kind: 'count', count: 13 }],
    ['的的的的的的的的的的在的', { kind: 'checksum' }],
  ] as const) {
    assert.throws(() => parseWords(typed), new WordsError(problem));
  }
});

test('wallet: create, pay, prove the payment, and restore', async ({ network, page, newPage }) => {
  await page.goto(network.urls.wallet);
  await look(page, 'welcome');
  await page.getByText('Create a new wallet').click();
  const words = await until('the words are shown', async () => {
    const shown = await page.getByRole('listitem').allInnerTexts();
    return shown.length === 12 ? shown : undefined;
  });
  await look(page, 'words');
  await press(page, 'I have written them down');
  await choosePassword(page);
  const labels = await page.getByText(/^Word \d+$/).allInnerTexts();
  for (const label of labels) await page.getByLabel(label, { exact: true }).fill('nonsense');
  await press(page, 'Create the wallet');
  await page.getByText(`${labels[0]} is different`).waitFor();
  for (const label of labels) {
    await page.getByLabel(label, { exact: true }).fill(words[Number(label.slice(5)) - 1]!);
  }
  await press(page, 'Create the wallet');

  const { address } = keyFromWords(words.join(' '));
  await page.locator('.hero').getByText('0 BVC').waitFor();
  await press(page, 'Get test funds');
  await press(page, 'Request them');
  await page.getByRole('dialog').getByText('999.99 BVC').waitFor();
  await page.getByRole('dialog').getByLabel('Chain').selectOption('trade');
  await press(page, 'Request them');
  await page.getByRole('dialog').getByText('TRD').waitFor();
  assert.equal(await network.client('trade').balance(address, 'TGAS'), '10');
  await look(page, 'test-funds');
  await page.getByRole('dialog').getByLabel('Chain').selectOption('main');
  await page.keyboard.press('Escape');
  await look(page, 'overview');

  await go(page, 'Receive');
  const squares = (await page.locator('.qr path').getAttribute('d'))!.split('z').length - 1;
  assert.equal(squares, encode(address, { ecc: 'M' }).data.flat().filter(Boolean).length);
  await look(page, 'receive');

  const second = keyFromWords(words.join(' '), 1).address;
  await go(page, 'Address book');
  await page.getByLabel('Address', { exact: true }).fill(` ${second.toUpperCase()} `);
  const own = await page.getByLabel('Account', { exact: true }).locator('option').textContent();
  for (const [name, refusal] of [
    [' \u200b', 'not blank'], [own!.toUpperCase(), 'One of your accounts has this name'],
  ] as const) {
    await page.getByLabel('Name').fill(name);
    await press(page, 'Save');
    await page.getByText(refusal).waitFor();
  }
  await page.getByLabel('Name').fill('Landlord');
  await press(page, 'Save');
  await look(page, 'contacts');

  // From here to the payment's end, only the keyboard is used.
  await go(page, 'Send');
  await page.getByText('Available: 999.99').waitFor();
  await page.getByLabel('Recipient').focus();
  for (const text of ['landlord', '１２０。５', '', 'Rent for March']) {
    await page.keyboard.insertText(text);
    await page.keyboard.press('Tab');
  }
  await look(page, 'send');
  await page.keyboard.press('Enter');
  const review = page.getByRole('dialog');
  await review.getByText('Pay 120.5 BVC to Landlord.').waitFor();
  assert.match(
    await review.innerText(),
    new RegExp(
      `${second}\\s+They receive\\s+120.498795 BVC\\s+Burned\\s+0.001205 BVC[^]*` +
        'Fee\\s+None\\s+Balance\\s+999.99 → 879.49 BVC\\s+The node’s simulation succeeded',
    ),
  );
  await review.getByText('would send 120.5 BVC to Landlord').waitFor();
  await look(page, 'review');
  await until('the keyboard reaches the button', async () => {
    await page.keyboard.press('Tab');
    return page.evaluate(() => document.activeElement?.textContent === 'Sign and send');
  });
  await page.keyboard.press('Enter');
  const proof = await review.getByRole('link').getAttribute('href');
  await review.getByText('sent 120.5 BVC to Landlord').waitFor();
  await look(page, 'sent');
  await page.keyboard.press('Enter');
  await review.waitFor({ state: 'detached' });
  assert.equal(await network.client().balance(second), '120.498795');

  await go(page, 'History');
  await page.getByRole('row', { name: /Rent for March.*Landlord.*−120\.498795/ }).waitFor();
  await look(page, 'history');
  await page.goto(proof!);
  await page.getByText('Rent for March').first().waitFor();
  await page.getByText('Proven', { exact: true }).first().waitFor();

  const other = await newPage();
  await other.goto(network.urls.wallet);
  await other.getByText('Restore from recovery words').click();
  await choosePassword(other);
  await other.getByLabel('Recovery words').fill('legal winner thank yaer');
  await press(other, 'Restore the wallet');
  await other.getByText('Word 4, “yaer”, is not a recovery word. Did you mean “year”?').waitFor();
  await other.getByLabel('Recovery words').fill(words.map((w, i) => `${i + 1}. ${w}`).join('\n'));
  await press(other, 'Restore the wallet');
  await other.locator('.hero').getByText('879.49').waitFor();
  await other.getByLabel('Account', { exact: true }).selectOption(second);
  await other.locator('.hero').getByText('120.498795').waitFor();
});

test('wallet: keys are encrypted, lock, and travel as key files', async (session) => {
  const { network, page, context } = session;
  const sent: string[] = [];
  context.on('request', (request) => sent.push(`${request.url()} ${request.postData()}`));
  await page.clock.install();
  await openWallet(session, 'dave');

  // A file as a Windows editor saves it, of a key with a password of its own.
  writeFileSync('key-password', 'another secret\n', { mode: 0o600 });
  const made = await network.cli('key', 'new', './savings.key', '--password-file', 'key-password');
  const text = `\ufeff${readFileSync('savings.key', 'utf8').replaceAll('\n', ' \r\n')}`;
  await addAccount(page, 'Import a key file', '', async (dialog) => {
    await dialog
      .getByLabel('Choose a key file')
      .setInputFiles({ name: 'savings.key', mimeType: '', buffer: Buffer.from(text, 'utf16le') });
    await press(dialog, 'Add');
    await dialog.getByText('The password does not open savings.key').waitFor();
    await dialog.getByLabel('Password of the key file').fill('another secret');
  });
  await press(page.getByRole('row', { name: 'savings' }), 'Manage');
  await page.getByText('Export the key').click();
  await page.getByLabel('Password').fill(PASSWORD);
  await look(page, 'account');
  await save(page, 'Save the key file', 'exported.key');
  chmodSync('exported.key', 0o600);
  writeFileSync('wallet-password', PASSWORD, { mode: 0o600 });
  await network.cli(
    'key',
    'password',
    './exported.key',
    '--password-file',
    'wallet-password',
    '--no-password',
  );
  assert.equal((await network.cli('key', 'address', './exported.key')).address, made.address);
  await page.keyboard.press('Escape');

  await addAccount(page, 'Watch an address', 'Bob', (dialog) =>
    dialog.getByLabel('Address', { exact: true }).fill(network.address('bob')),
  );
  await look(page, 'accounts');
  await go(page, 'Send');
  await page.getByText('cannot spend its funds').waitFor();

  const secret = /secret = (\w+)/.exec(readFileSync(network.keyFile('dave'), 'utf8'))![1]!;
  const stored = await page.evaluate(() =>
    JSON.stringify([{ ...localStorage }, { ...sessionStorage }]),
  );
  for (const hidden of [secret, toHex(Buffer.from(secret)), network.address('dave'), 'savings']) {
    assert.ok(!stored.includes(hidden));
  }
  assert.ok(sent.length > 0 && !sent.some((request) => request.includes(secret)));

  await page.clock.fastForward('05:01');
  await page.getByLabel('Password').fill('not the password');
  await look(page, 'locked');
  await press(page, 'Unlock');
  await page.getByText('The password is wrong.').waitFor();
  await page.getByLabel('Password').fill(PASSWORD);
  await press(page, 'Unlock');
  await press(page, 'Lock');
  await press(page, 'Forgot the password?');
  await page.getByLabel('I have my recovery words').check();
  await press(page, 'Erase the wallet');
  await page.getByText('Welcome to your wallet').waitFor();
  assert.equal(await page.evaluate(() => localStorage.getItem('vtchain.wallet')), null);
});

test('wallet: markup stays text, and mistakes stop a payment', async (session) => {
  const { network, page } = session;
  await network.cli('tx', 'send', network.address('carol'), '1', '--memo', MARKUP, '--key', 'bob');
  await openWallet(session, 'carol');
  await addAccount(page, 'Watch an address', MARKUP, (dialog) =>
    dialog.getByLabel('Address', { exact: true }).fill(network.address('bob')),
  );
  await page.getByLabel('Account', { exact: true }).selectOption({ label: 'carol' });
  await go(page, 'History');
  for (const [name, said] of [['Statement', ''], ['Transactions', 'sent 1 BVC to']]) {
    const table = page.getByRole('table', { name });
    await table.getByRole('row', { name: `${MARKUP} ${said || MARKUP}` }).waitFor();
  }

  await go(page, 'Send');
  await page.getByLabel('Memo').fill(MARKUP);
  for (const [to, amount, message] of [
    [`${network.address('bob').slice(0, -1)}b`, '1', 'not a valid address'],
    [MARKUP, '1,250', 'Enter 1250 or 1.25.'],
    [MARKUP, '0.000000001', 'at most 8 decimal places'],
    [MARKUP, '5 4', 'Enter a number such as'],
    [MARKUP, '0', 'Enter an amount above zero'],
    [MARKUP, '999,000,000', 'The balance does not cover'],
  ]) {
    await page.getByLabel('Recipient').fill(to!);
    await page.getByLabel('Amount').fill(amount!);
    await press(page, 'Review');
    await page.getByText(message!).waitFor();
  }
  await page.getByText(`Pay 999,000,000 BVC to ${MARKUP}.`).waitFor();
  assert.ok(await page.getByRole('button', { name: 'Sign and send' }).isDisabled());
  assert.equal(await page.locator('main img').count(), 0);
});

test('wallet: move to a subchain, stake and vote there', async (session) => {
  const { network, page } = session;
  const alice = (await network.cli('key', 'address', 'alice', '--subchain')).address as string;
  writeFileSync(
    'vault.ini',
    `[chain]\nname = vault\nparent = main\nrules = 4\nconsensus = pbft
genesis_time = ${Date.now()}\nblock_interval = 100ms\n[economy]\ntoken = GLD\ntoken_supply = 100000
[election]\nevery = 10000\n[governors]\nalice = ${alice}\n[genesis]\n${alice} = 100000 GLD\n`,
  );
  await network.cli(
    'chain',
    'create',
    'vault',
    '--genesis',
    'vault.ini',
    '--key',
    'alice',
    '--validators',
    'node1; node2; node3; node4',
  );
  const nodeKey = `${network.dir}/node4/node.key`;
  const node4 = (await network.cli('key', 'address', nodeKey)).address as string;
  await until('the subchain runs', () => network.client('vault').call('chain.status', {}));
  await network.cli('tx', 'send', node4, '2000', '--chain', 'vault', '--key', 'alice');
  await network.cli('stake', 'add', '1000', '--chain', 'vault', '--key', nodeKey);
  await network.cli('stake', 'register', 'node4', '--chain', 'vault', '--key', nodeKey);

  await openWallet(session);
  await go(page, 'Send');
  await page.getByLabel('To chain').selectOption('vault');
  await page.getByLabel('Recipient').fill('alice');
  await page.getByLabel('Amount').fill('25');
  await press(page, 'Review');
  await confirm(page, 'Move 25 BVC to alice on the chain vault.', 'It has arrived on vault');
  await page.getByRole('row', { name: /main → vault.*25 BVC.*Arrived/ }).waitFor();

  // The validators deliver a transfer that its sender has left alone.
  const { chain_id: chain } = await network.client('vault').call('chain.status', {});
  const key = await Key.parse(readFileSync(network.keyFile('alice'), 'utf8'));
  const until_ms = BigInt(Date.now() + 3_600_000);
  const payload = {
    act: 'send',
    chain,
    to: alice,
    asset: TOKEN,
    amount: 10n ** 8n,
    until_ms,
  } as const;
  await network.client().send(key, { kind: 'move', payload });
  await page.getByRole('row', { name: /main → vault.* 1 BVC.*Arrived/ }).waitFor();
  await screenshots(page, 'wallet-moves');
  await go(page, 'Overview');
  await page
    .getByRole('list', { name: 'Assets on vault' })
    .getByRole('link', { name: /^BVC@main.* 26$/ })
    .waitFor();
  await screenshots(page, 'wallet-foreign-asset');

  await go(page, 'Staking');
  await page.getByText('main does not elect its validators').waitFor();
  await page.getByLabel('Chain').selectOption('vault');
  await page.getByLabel('Amount').fill('500');
  await press(page, 'Review');
  await confirm(page, 'Lock 500 GLD as stake.');
  await press(page, 'Vote');
  await confirm(page, 'Give the votes of your whole stake');
  await page.getByLabel('Operation').selectOption('Withdraw stake');
  await page.getByLabel('Amount').fill('200');
  await press(page, 'Review');
  await confirm(page, 'Start withdrawing 200 GLD');
  await page.getByRole('row', { name: /node4.*1,300 GLD/ }).waitFor();
  await page.getByText(/^until block/).waitFor();
  await checkAccessibility(page);
  await screenshots(page, 'wallet-staking');
  await network.cli('chain', 'archive', 'vault', '--key', 'alice');
});

test('wallet: an equal payment gets no earlier receipt', async ({ network, page, newPage }) => {
  const { address } = Key.generate();
  const other = await newPage();
  // Both reviews are open before either is signed, so they differ only in their request ids.
  for (const device of [page, other]) {
    await openWallet({ network, page: device });
    await go(device, 'Send');
    await device.getByText('Available:').waitFor();
    await device.getByLabel('Recipient').fill(address);
    await device.getByLabel('Amount').fill('5');
    await device.keyboard.press('Enter');
    await device.getByRole('dialog').getByText('Pay 5 BVC').waitFor();
  }
  const review = (await page.getByRole('dialog').textContent())!;
  assert.match(review, /Request ID[0-9a-f]{64}Valid until/);
  assert.doesNotMatch(review, /Nonce|Gas limit/);
  await page.getByText('Technical details').click();
  await screenshots(page, 'wallet-request-id');
  for (const device of [page, other]) await confirm(device, 'Pay 5 BVC');
  assert.equal(await network.client().balance(address), '9.9999');
});
