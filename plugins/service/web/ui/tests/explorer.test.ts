// SPDX-License-Identifier: Apache-2.0
import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import {
  Key, rpcCodes, toHex, type ApiAccountGetResult, type ApiAssetGetResult, type ApiBalanceGetResult,
  type ApiBlockGetResult, type ApiTxGetResult,
} from '@vtchain/client';
import type { Page } from 'playwright-core';
import { plainCell, textCell } from '../common/csv.js';
import { recordedTools, sourceFiles } from '../explorer/package.js';
import { fill, markup } from './explorer/content.js';
import { card, falsify, marked, open, pay, refuse, shows } from './explorer/helpers.js';
import {
  checkAccessibility, CONNECTION_ERRORS, screenshots, test, until,
} from './support/index.js';

async function search(page: Page, text: string): Promise<void> {
  await page.keyboard.press('/');
  await page.keyboard.insertText(text);
  await page.keyboard.press('Enter');
}

/** Presses Tab until the element with this text has the focus, and then Enter. */
async function tabTo(page: Page, text: string): Promise<void> {
  await until(`Tab reaches ${text}`, async () => {
    await page.keyboard.press('Tab');
    return (await page.evaluate(() => document.activeElement?.textContent)) === text;
  });
  await page.keyboard.press('Enter');
}

test('explorer: a payment is found, proven and exported by keyboard', async ({ page, network }) => {
  const payee = Key.generate().address;
  await open(page, network, '');
  await shows(page, 'Latest transactions');
  const id = await pay(network, payee, '1234.5', '--memo', '=SUM(1;+2) "rent"');
  await shows(card(page, 'Latest transactions'), '1,234.5');

  await search(page, id);
  await marked(page, 'Payment', 'Proven');
  await shows(page, '1,234.5 BVC', payee, 'the chain ID that the node reports');
  await tabTo(page, payee);
  await marked(page, 'Balances', 'Proven');
  await shows(card(page, 'Balances'), '1,234.487655 BVC');
  await shows(card(page, 'History'), 'Succeeded');

  const [download] =
    await Promise.all([page.waitForEvent('download'), tabTo(page, 'Download CSV')]);
  assert.ok(readFileSync(await download.path(), 'utf8').includes(`"'=SUM(1;'+2) ""rent"""`));

  // Without statements, a file would lack what contracts pay.
  await refuse(page, /^account\.(assets|statement)$/, rpcCodes.denied);
  await page.reload();
  await shows(page, 'role “coordinator”', 'Succeeded');
  assert.equal(await page.getByRole('button', { name: 'CSV' }).count(), 0);
});

test('explorer: a late proof appears without a new block', async ({ page, network }) => {
  const id = await pay(network, network.address('bob'), '1');
  const undo = await falsify<{ executed?: unknown }>(page, 'tx.proof', (result) => {
    delete result.executed;
  });
  await open(page, network, `main/tx/${id}`);
  await shows(card(page, 'Payment'), 'the next block will prove the receipt');
  await undo();
  await marked(page, 'Payment', 'Proven');
});

test('explorer: a request id is shown in place of the nonce', async ({ page, network }) => {
  const id = await pay(network, network.address('bob'), '1', '--request-id', 'order-1001');
  await open(page, network, `main/tx/${id}`);
  await marked(page, 'Payment', 'Proven');
  const tag = createHash('sha256').update('VTC/requestkey/1').digest();
  const hash = createHash('sha256').update(tag).update(tag).update('order-1001').digest('hex');
  await shows(card(page, 'Payment'), 'Request ID', hash, 'Expires');
  assert.equal(await card(page, 'Payment').getByText('Nonce').count(), 0);
});

test('explorer: a pinned chain id is the anchor', async ({ page, network }) => {
  await pay(network, network.address('bob'), '1');
  const { chain_id } = await network.client().call('chain.status', {});
  const pin = async (id: string) => {
    await open(page, network, 'main/trust');
    await page.getByLabel('Chain ID', { exact: true }).fill(id);
    await page.keyboard.press('Enter');
  };
  await pin('12ab');
  await shows(page, 'has 64 hexadecimal digits');
  await pin(chain_id.toUpperCase());
  await open(page, network, 'main/block/1');
  await page.reload();
  await shows(card(page, 'Header'), 'the chain ID that you pinned');
  await pin((await network.client('trade').call('chain.status', {})).chain_id);
  await open(page, network, 'main/block/1');
  await marked(page, 'Header', 'False');
  await shows(page, 'This is not the chain that you pinned');
});

test('explorer: a node that alters what it reports is caught', async ({ page, network }) => {
  const payee = Key.generate().address;
  const id = await pay(network, payee, '7');
  const units = (amount: bigint) => Buffer.from(BigUint64Array.of(amount).buffer).toString('hex');
  const { header } = await network.client().call('block.get', { height: 1 });
  const balance = { view: `account/${payee}`, title: 'Balances' };
  const payment = { view: `tx/${id}`, title: 'Payment' };
  const caught = async <T>(
    { view, title }: typeof balance, method: string, edit: (result: T) => void, reason: string,
  ) => {
    const undo = await falsify(page, method, edit);
    await page.goto('about:blank');
    await open(page, network, `main/${view}`);
    await marked(page, title, 'False');
    await shows(page.getByRole('alert'), 'Do not rely on this', reason);
    await undo();
  };
  await caught<ApiAccountGetResult>(balance, 'account.get', (result) => {
    result.balances[0]!.amount = '700';
  }, 'Balance: the node gives 700 BVC, but the proof shows 6.99993 BVC');
  await checkAccessibility(page);
  await screenshots(page, 'explorer-false');
  await caught<ApiAccountGetResult>(balance, 'account.get', (result) => {
    result.balances[0]!.amount = '700';
    result.proof = result.proof?.replace(units(699_993_000n), units(70_000_000_000n));
  }, 'the entry is not in the state');
  await caught<ApiAccountGetResult>(balance, 'account.get', (result) => {
    result.balances = [];
  }, 'leaves out a balance');
  await caught<ApiTxGetResult>(payment, 'tx.get', (result) => {
    result.receipt!.code = 'no_funds';
  }, 'Result: the node gives no_funds');
  await caught<ApiAssetGetResult>(payment, 'asset.get', (result) => {
    result.decimals = 6;
  }, 'Decimal places: the node gives 6');
  await caught<ApiBlockGetResult>({ view: 'block/2', title: 'Header' }, 'block.get', (result) => {
    if (result.height === 2) result.header = header;
  }, 'another block');
});

test('explorer: every view keeps markup as text and passes axe', async ({ page, network }) => {
  const made = await fill(network);
  const contract = `contract/${made.contract}`;
  const title = markup('title').slice(1);
  const views: [name: string, view: string, ...texts: string[]][] = [
    ['overview', 'overview', 'scratch', 'Several actions'],
    ['blocks', 'blocks', 'Proposer'],
    ['block', `block/${made.height}`, 'Proven', markup('memo'), 'sent 3 BVC to', 'Succeeded'],
    ['transactions', 'transactions', markup('memo'), 'failed to call'],
    ['payment', `tx/${made.paid}`, 'Proven', markup('memo')],
    ['compound', `tx/${made.compound}`, 'Proven', markup('note'), 't\\u202er', '12,345 MARK',
      'notarised the document', 'Supply of the asset'],
    ['call', `tx/${made.call}`, 'Proven', 'Noted', markup('value')],
    ['trace', `tx/${made.call}/trace`, 'emit', markup('key').slice(1)],
    ['failure', `tx/${made.failure}`, 'Proven', markup('error'), 'contract.js:'],
    ['account', `account/${made.payee}`, 'Proven', '12,345 MARK', markup('memo')],
    ['assets', 'assets', markup('asset'), '1,000,000,000'],
    ['asset', `asset/${made.asset}`, 'Proven', markup('asset'), made.payee, '100.00%'],
    ['contracts', 'contracts', 'Notes'],
    ['source', `${contract}/source`, 'The chain runs a memory image', markup('source')],
    ['storage', `${contract}/storage`, markup('key'), markup('value')],
    ['events', `${contract}/events`, 'Noted', markup('value')],
    ['applications', 'applications', title],
    ['application', 'application/marked/source', title, markup('source'), 'id=evil>.txt'],
    ['validators', 'validators', 'org4', 'Reachable'],
    ['certificates', 'validators/certificates', 'node4', 'days'],
    ['monitor', 'monitor', 'A call failed', markup('error'), 'Pause or resume the contract'],
    ['charts', 'charts', 'Throughput', 'tx/s'],
    ['trust', 'trust', 'Not pinned', 'node4'],
    ['search', `search?q=${encodeURIComponent(markup('query'))}`, markup('query'), 'Nothing was'],
    ['unknown', `account/${encodeURIComponent(markup('path'))}`, markup('path')],
  ];
  for (const [name, view, ...texts] of views) {
    await open(page, network, `main/${view}`);
    await shows(page, ...texts);
    assert.equal(await page.locator('#evil, main img, main b').count(), 0, name);
    // The monitor repeats the node's advice to its operator.
    if (name !== 'monitor') assert.doesNotMatch(await page.innerText('main'), /vtchain [a-z]/);
    await checkAccessibility(page);
    await screenshots(page, `explorer-${name}`);
  }

  await open(page, network, 'main/validators/certificates');
  await shows(page, 'node4');
  assert.equal(await page.getByRole('row', { name: 'node4' }).count(), 1);

  for (const [text, heading] of [
    ['marked', title], [made.document, /^Block \d/], [made.contract, 'Contract Notes'],
    [markup('asset'), 'Asset MARK'], [String(made.height), `Block ${made.height}`],
  ] as const) {
    await search(page, text);
    await page.getByRole('heading', { level: 1, name: heading }).waitFor();
  }

  await open(page, network, `main/${contract}`);
  await page.getByText('echo', { exact: true }).click();
  await page.getByLabel('query.limit').fill('9223372036854775808');
  await page.getByLabel('query.mood').selectOption('busy');
  await page.getByLabel('query.tags').fill('[123456789012345678901234567890]');
  await page.getByRole('button', { name: 'Read' }).click();
  await shows(page, 'to 9223372036854775807');
  await page.getByLabel('query.limit').fill('9223372036854775807');
  await page.keyboard.press('Enter');
  await shows(page.locator('.notice.good'), '9223372036854775807', 'busy', '1234567890'.repeat(3));
  await screenshots(page, 'explorer-contract');

  await page.getByRole('button', { name: 'Use the dark theme' }).click();
  await page.getByRole('button', { name: '中文' }).click();
  await checkAccessibility(page);
  await open(page, network, `main/tx/${made.failure}`);
  await shows(page, '交易失败：合约已回滚', '已验证', '未能调用合约');
  await checkAccessibility(page);

  await falsify<ApiBalanceGetResult>(page, 'balance.get', (result) => {
    result.amount = '1';
  });
  await open(page, network, `main/account/${made.payee}`);
  await shows(page.getByRole('alert'), '余额：节点给出 1 MARK，而证明显示为 12345 MARK');
  await falsify<{ bytes: string }>(page, 'contract.package', (result) => {
    result.bytes = result.bytes.replace(toHex(Buffer.from('calm')), toHex(Buffer.from('mean')));
  });
  await open(page, network, `main/${contract}/source`);
  await shows(page.getByRole('alert'), 'the package does not have the SHA-256');
});

test('explorer: a private chain needs a token', async ({ page, network, allowErrors }) => {
  allowErrors(/status of 401/);
  const options = ['--key', 'alice', '--wait', 'executed'];
  await network.cli('read-policy', 'set', 'scratch', '--access=listed', '--certificates=nobody',
    ...options);
  try {
    const { token } = await network.cli<{ token: string }>('access', 'token', 'explorer',
      '--config', `${network.dir}/node1/node.ini`, '--rights', 'scratch:read');
    await open(page, network, 'scratch/transactions');
    await shows(page, 'This chain is not available');
    await page.getByRole('button', { name: 'Enter a token' }).click();
    for (const [text, outcome] of [['wrong', 'refused access'], [token, 'Set read access']]) {
      await page.getByLabel('Access token').fill(text!);
      await page.keyboard.press('Enter');
      await shows(page, outcome!);
    }
    await page.getByRole('table').getByRole('link').first().click();
    await marked(page, 'Set read access', 'Proven');
  } finally {
    await network.cli('read-policy', 'set', 'scratch', '--access=open', ...options);
  }
});

test('explorer: the timeline and the proofs follow a switch', async ({ page, network }) => {
  const chain = 'explored';
  writeFileSync('explored.ini', readFileSync(`${network.dir}/chains/scratch.ini`, 'utf8')
    .replace(/^block_interval.*/m, 'block_interval = 10ms\nswitch_freeze = 16'));
  await network.cli('chain', 'create', chain, '--genesis', 'explored.ini', '--key', 'alice');
  const client = network.client(chain);
  await open(page, network, `${chain}/timeline`);
  await shows(page, 'The chain began with PBFT');
  // A switch for which the validators are not ready in time is cancelled.
  await until('the chain has switched', async () => {
    const { epoch, switch: pending } = await client.call('chain.status', {});
    if (epoch !== 0 || pending) return epoch === 1;
    await network.cli('chain', 'switch', chain, '--to', 'raft', '--options', 'window = 2',
      '--at', '+100', '--key', 'alice');
  });
  await shows(page, 'Consensus switched from PBFT to Raft', 'window = 2');
  await checkAccessibility(page);
  await screenshots(page, 'explorer-timeline');
  const { id } = await network.cli<{ id: string }>('tx', 'send', network.address('bob'), '1',
    '--chain', chain, '--key', 'alice');
  await open(page, network, 'main');
  await search(page, id);
  await marked(page, 'Payment', 'Proven');
});

test('explorer: it says when the nodes are away, and recovers', async (session) => {
  const { page, network } = session;
  session.allowErrors(CONNECTION_ERRORS);
  const payee = Key.generate().address;
  await pay(network, payee, '1');
  await open(page, network, `main/account/${payee}`);
  await shows(card(page, 'Balances'), '0.99999 BVC', 'Proven');
  await network.kill();
  const notice = page.getByRole('alert').filter({ hasText: 'The node is not responding' });
  await notice.waitFor();
  await shows(card(page, 'Balances'), '0.99999 BVC');
  await screenshots(page, 'explorer-away');
  await network.restart();
  await notice.waitFor({ state: 'detached' });
  await pay(network, payee, '2');
  await shows(card(page, 'Balances'), '2.99997 BVC', 'Proven');
});

test('explorer: cells, source files and size', async () => {
  const guarded = ['=1', ' +1', '＠a', '007', 'TRUE', 'Mar 3', '\t-1', '€5'];
  assert.deepEqual(guarded.filter((text) => !textCell(text).startsWith(`"'`)), []);
  assert.deepEqual(['房租', 'March', '', 'a\n=1'].map((text) => textCell(text)),
    ['"房租"', '"March"', '', `"a\n'=1"`]);
  assert.deepEqual(['0.00000001', '123456789.12345678', '=1'].map((text) => plainCell(text)),
    ['0.00000001', "'123456789.12345678", `"'=1"`]);

  // Whatever a damaged package is split into must join to the same bytes.
  const code = Buffer.from('3 a.js\n1\n2\n0 lib/b.py\n\n12 c\n4 d\nfake\nxyz\n');
  assert.deepEqual(sourceFiles(code)?.map(({ path }) => path), ['a.js', 'lib/b.py', 'c']);
  assert.deepEqual(recordedTools({ methods: [{ language: 'vtchain 1.0\n<b> 1\ngo 1.24' }] }),
    ['vtchain 1.0', 'go 1.24']);
  let seed = 27;
  const random = (limit: number) => (seed = (seed * 48_271) % 2_147_483_647) % limit;
  for (let round = 0; round < 5000; round++) {
    const damaged = Buffer.from(code.subarray(0, code.length - random(3)));
    damaged[random(damaged.length)] = Buffer.from('\n 19a/\0\xff', 'latin1')[random(8)]!;
    const joined = sourceFiles(damaged)?.flatMap(({ path, bytes }) =>
      [Buffer.from(`${bytes.length} ${path}\n`), bytes, Buffer.from('\n')]);
    if (joined) assert.deepEqual(Buffer.concat(joined), damaged);
  }

  const folder = `${process.env.VT_TEST_BUILD_DIR}/web-built/pages/explorer`;
  const size = readdirSync(folder).filter((file) => !/\.gz$|^(solidity|compiler)\./.test(file))
    .reduce((sum, file) => sum + gzipSync(readFileSync(`${folder}/${file}`)).length, 0);
  console.log(`  the explorer has ${size} bytes compressed`);
  assert.ok(size <= 200 * 1024);
});
