// SPDX-License-Identifier: Apache-2.0
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { cpSync, mkdirSync, readFileSync } from 'node:fs';
import { promisify } from 'node:util';
import { ethereumAddress } from '@vtchain/client';
import type { Page } from 'playwright-core';
import { marked, open, shows } from './explorer/helpers.js';
import { startIde } from './support/ide.js';
import { checkAccessibility, screenshots, test as anyTest, until } from './support/index.js';
import { confirm, go, openWallet, press, reviewPayment } from './wallet.js';

const test: typeof anyTest = process.env.VT_SOLIDITY ? anyTest : () => undefined;

const SOLJSON = `${process.env.VT_TEST_BUILD_DIR}/servers/ethereum/node_modules/solc/soljson.js`;
const STRANGER = '0x5aAeb6053F3E94C9b9A09f33669435E7Ef1BeAed';
/** The first test key of `vtchain dev --evm`. */
const KEY = '0xac0974bec39a17e36ba4a6b4d238ff944bacb478cbed5efcae784d7bf4f2ff80';
const KEY_ADDRESS = '0xf39Fd6e51aad88F6F4ce6aB8827279cffFb92266';

async function search(page: Page, text: string): Promise<void> {
  await page.getByRole('searchbox').fill(text);
  await page.keyboard.press('Enter');
}

function asFile(name: string, text: string) {
  return { name, mimeType: 'text/plain', buffer: Buffer.from(text) };
}

test('solidity: the explorer decodes calls and verifies source', async ({ page, network }) => {
  type Sent = { id: string; run: { evm: string } };
  cpSync(`${process.env.VT_TEST_SRC_DIR}/abi/contract/solidity/tests/store`, 'store',
    { recursive: true });
  await promisify(execFile)('chmod', ['-R', 'u+w', 'store']);
  const { run } = await network.cli<Sent>('contract', 'deploy', 'store', '5', '--key', 'alice');
  const item = JSON.stringify({ owner: STRANGER, price: 12, note: '<b>tea</b>', tag: '01020304' });
  const { id } =
    await network.cli<Sent>('contract', 'call', 'store', 'list', item, '--key', 'alice');

  const loaded: string[] = [];
  page.on('request', (request) => loaded.push(request.url()));
  await open(page, network, '');
  await shows(page, 'Latest transactions');
  assert.ok(!loaded.some((url) => url.endsWith('solidity.js')));
  await search(page, id);
  await shows(page, 'list((address,uint256,string,bytes4))', '<b>tea</b>', 'Listed', STRANGER,
    'nobody has checked it');
  await screenshots(page, 'solidity-call');

  // Ethereum's tools send one that reverts, and a transfer of the token.
  await network.cli('tx', 'send', KEY_ADDRESS, '100', '--key', 'alice');
  const cast = async (...words: string[]) => (await promisify(execFile)('cast', [
    'send', '--async', '--gas-limit', '200000', '--private-key', KEY,
    '--rpc-url', `http://${network.nodes[0]!.api}/rpc`, ...words])).stdout.trim();
  const show = async (hash: string) => {
    await network.cli('tx', 'wait', hash.slice(2)).catch(() => undefined);
    await search(page, hash);
  };
  await show(await cast(run.evm, 'divide(int256,int256)', '1', '0'));
  await shows(page, 'Panic: division by zero', 'divide(int256,int256)');
  await marked(page, 'Ethereum transaction', 'Proven');
  await checkAccessibility(page);
  await screenshots(page, 'solidity-revert');
  const token = `0x${'1000'.padStart(40, '0')}`;
  await show(await cast(token, 'transfer(address,uint256)', STRANGER, '77'));
  await shows(page, 'transfer(address,uint256)', 'Transfer', KEY_ADDRESS, 'sent 0.00000077 BVC to');

  // The list has the contracts that a native key and an Ethereum key have created, and no calls.
  await show(await cast('--create', '0x60015ff3'));
  await network.indexed();
  await open(page, network, 'main/contracts');
  await shows(page, 'Store');
  assert.equal(await page.locator('tbody tr').count(), 2);

  await search(page, ethereumAddress(network.address('alice')));
  await shows(page, network.address('alice'), 'Ethereum address');
  await search(page, run.evm);
  await shows(page, 'Contract Store');
  await page.getByText('OWNER', { exact: true }).click();
  await page.locator('details[open]').getByRole('button').click();
  await shows(page, ethereumAddress(network.address('alice')));
  await network.indexed();
  await page.getByRole('link', { name: 'Events' }).click();
  await shows(page, 'Listed', STRANGER);

  await page.getByRole('link', { name: 'Source' }).click();
  await shows(page, 'only the deployer’s claim', 'contract Store {');
  await checkAccessibility(page);
  await screenshots(page, 'solidity-claim');
  const changed = readFileSync('store/build/build-info.json', 'utf8').replace('a / b', 'b / a');
  await page.getByLabel('Compiler').setInputFiles(SOLJSON);
  await page.getByLabel('Source and settings').setInputFiles(asFile('other.json', changed));
  await press(page, 'Compile and compare');
  await shows(page, 'This source gives other code');
  await page.getByLabel('Source and settings').setInputFiles([]);
  await press(page, 'Compile and compare');
  await shows(page, 'Verified in this browser', 'No byte of the code differs', 'Immutable values');
  await page.reload();
  await shows(page, 'From the source that this browser verified');
  await screenshots(page, 'solidity-verified');
});

test('solidity: the wallet pays an Ethereum address', async ({ page, network }) => {
  const erin = ethereumAddress(network.address('erin'));
  await openWallet({ page, network }, 'bob');
  await go(page, 'Send');
  await reviewPayment(page, STRANGER.replace('0x5a', '0x5A'), '3');
  await page.getByText('not a valid address').waitFor();
  await reviewPayment(page, erin, '3');
  await page.getByRole('dialog').getByText(erin).first().waitFor();
  await screenshots(page, 'solidity-wallet');
  await confirm(page, '3 BVC to');
  const { amount } = await network.client().call('balance.get', { address: erin, asset: 'BVC' });
  assert.ok(Number(amount) > 2.9);
});

test('solidity: the IDE builds, tests, deploys and calls', async (session) => {
  const { page } = session;
  const see = (text: string) => page.getByText(text).first().waitFor();
  mkdirSync('projects');
  await page.goto(await startIde(session, 'projects'));
  await press(page, 'Write a contract');
  await page.getByLabel('Language').selectOption('solidity');
  await page.getByLabel('Folder').press('Enter');
  await see('contract Counter');
  await press(page, 'Test');
  await until('all tests pass', async () => await page.getByText('Passed').count() === 4);
  await press(page, 'Publish');
  await page.locator('summary', { hasText: 'add' }).click();
  await page.getByLabel('amount').fill('41');
  await page.locator('details[open]').getByRole('button').first().click();
  await see(ethereumAddress(session.network.address('alice')));
  await screenshots(page, 'solidity-ide');
  const deployed = () => session.network.cli('contract', 'show', 'projects/counter');
  const first = await deployed();
  await press(page, 'Publish as a new contract');
  await page.getByRole('dialog', { name: 'Publish a second contract?' })
    .getByRole('button', { name: 'Cancel' }).click();
  await see('Nothing was sent.');
  assert.equal((await deployed()).contract, first.contract);
  await page.locator('.cm-content').focus();
  await page.keyboard.press('Control+End');
  await page.keyboard.insertText('nonsense');
  await page.keyboard.press('Control+s');
  await see('counter/contract.sol:21');
});
