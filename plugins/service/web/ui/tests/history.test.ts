// SPDX-License-Identifier: Apache-2.0
// The explorer, the wallet and the command line against the journal, for every kind of transaction.
// history.sh prepares the histories. Nothing here takes an expected value from an outcome.
import assert from 'node:assert/strict';
import { readdirSync, writeFileSync } from 'node:fs';
import type { ApiTxOutcomesResult } from '@vtchain/client';
import { kinds } from '@vtchain/client/generated/records';
import { falsify } from './explorer/helpers.js';
import {
  checkBrief, checkCommandList, checkCommandShow, checkDetails, checkStatement, checkWords,
} from './history/checks.js';
import {
  canonical, readJournal, serve, type Chain, type Site, type Tx,
} from './history/journal.js';
import { Reader, type Row } from './history/reader.js';
import {
  screenshots, test as anyTest, until, type Network, type Session,
} from './support/index.js';
import { openWallet } from './wallet.js';

const FOLDER = process.env.VT_HISTORY;
const test = FOLDER ? anyTest : () => undefined;
const PAGE = 25;
/** Only the ledger's timers send these, so no block has a success of them. */
const TIMER_KINDS = ['checkout_update', 'migration_step', 'period_end', 'wake'];
/** The wallet lists only the deciding one of the reports about one thing. */
const MERGED_KINDS = ['report_deposit', 'report_payout'];

const VIEWS = ['tx show', 'tx list', 'explorer list', 'explorer details', 'wallet'] as const;
const seen = Object.fromEntries(VIEWS.map((view) => [view, new Set<Tx>()])) as
  Record<(typeof VIEWS)[number], Set<Tx>>;
const opened = new Set<string>();

const pagesOf = <T>(all: T[]) => Array.from({ length: Math.ceil(all.length / PAGE) },
  (_, i) => all.slice(i * PAGE, (i + 1) * PAGE));

async function inCommands(network: Network, site: Site, chain: Chain): Promise<string[]> {
  const run = (...words: string[]) => network.output('tx', ...words, '--chain', chain.name,
    '--node', site.api, '--allow-stale', ...site.token ? ['--token-file', site.token.file] : []);
  const problems: string[] = [];
  for (const tx of chain.txs.values()) {
    problems.push(...checkCommandShow(chain, tx, await run('show', tx.id)));
    seen['tx show'].add(tx);
  }
  for (const sender of chain.senders) {
    for (let before: string[] | undefined = []; before;) {
      const words: string[] = ['list', sender, '--count', '200', ...before];
      // The table has no ids, so the same page in JSON tells which transaction each row is.
      const { txs, next } = JSON.parse(await run(...words, '--json')) as
        { txs: { tx: { id: string } }[]; next?: string };
      const rows = (await run(...words)).split(/^(?=\d{4}-)/m).slice(1);
      assert.equal(rows.length, txs.length);
      txs.forEach(({ tx: { id } }, i) => {
        problems.push(...checkCommandList(chain, chain.txs.get(id)!, rows[i]!));
        seen['tx list'].add(chain.txs.get(id)!);
      });
      before = next ? ['--before', next] : undefined;
    }
  }
  return problems;
}

async function inExplorerList(reader: Reader, site: Site, chain: Chain): Promise<void> {
  await reader.page.goto(`${site.urls.explorer}#/${chain.name}/transactions`);
  for (const [i, txs] of pagesOf([...chain.txs.values()].reverse()).entries()) {
    if (i > 0) await reader.press('.pager a:last-child');
    await reader.check(({ list, language }) => (list.length !== txs.length
      ? [`the explorer lists ${list.length} of ${txs.length} transactions`]
      : txs.flatMap((tx, at) => checkBrief(chain, tx, list[at]!, language))));
    for (const tx of txs) seen['explorer list'].add(tx);
  }
}

/** A page for each would take too long, so it opens the first of those that look alike. */
async function inExplorerDetails(reader: Reader, site: Site, chain: Chain): Promise<void> {
  for (const tx of chain.txs.values()) {
    const reasons = [...new Set(tx.payments.map(({ reason }) => reason))];
    const shape = [tx.kind, tx.act, tx.code === 'done', tx.isRefunded, ...reasons].join();
    if (opened.has(shape)) continue;
    opened.add(shape);
    await reader.page.goto(`${site.urls.explorer}#/${chain.name}/tx/${tx.id}`);
    await reader.check((view) => checkDetails(chain, tx, view));
    if (tx.isRefunded) await screenshots(reader.page, 'history-refunded');
    seen['explorer details'].add(tx);
  }
}

/** The wallet watches senders until their histories have shown every transaction. */
async function inWallet(reader: Reader, site: Site, chain: Chain): Promise<void> {
  const { page } = reader;
  const isDue = (tx: Tx) => !seen.wallet.has(tx) && !MERGED_KINDS.includes(tx.kind);
  const isNewKind = (tx: Tx) => tx.code === 'done'
    && ![...seen.wallet].some(({ kind, code }) => kind === tx.kind && code === 'done');
  for (const sender of chain.senders) {
    const sent = [...chain.txs.values()].filter((tx) => tx.sender === sender);
    const isOpen = () => sent.some((tx) => isDue(tx) || isNewKind(tx));
    if (!isOpen()) continue;
    await reader.watch(sender);
    await page.goto(`${site.urls.wallet}#/history?chain=${chain.name}`);
    await reader.check((view) => checkStatement(chain, canonical(sender), view));
    for (let last: Row[] = []; ; await reader.press('main > .row button:last-child')) {
      const first = last[0]?.id;
      const { hasOlder } = await reader.check(({ list, language }) => {
        if (list.length === 0 || list[0]!.id === first) return [`no new rows for ${sender}`];
        last = list;
        return list.flatMap((row) => checkBrief(chain, chain.txs.get(row.id)!, row, language));
      });
      for (const { id } of last) seen.wallet.add(chain.txs.get(id)!);
      if (!hasOlder || !isOpen()) break;
    }
    for (const tx of sent.filter(isDue)) reader.complain(`the wallet lacks ${tx.id}`);
  }
}

async function compare(session: Session, site: Site): Promise<void> {
  const { network, page } = session;
  const chains = await readJournal(site);
  const problems: string[] = [];
  const inPages = async () => {
    const explorer = await Reader.of(page, site);
    for (const chain of chains) {
      await inExplorerList(explorer, site, chain);
      await inExplorerDetails(explorer, site, chain);
    }
    await page.goto('about:blank');
    problems.push(...explorer.problems);
  };
  const inWalletPages = async () => {
    const tab = await session.newPage();
    const wallet = await Reader.of(tab, site);
    const keyFile = (name: string) => network.keyFile(name);
    await openWallet({ network: { urls: site.urls, keyFile } as Network, page: tab }, 'erin');
    wallet.names.set('erin', network.address('erin'));
    for (const chain of chains) await inWallet(wallet, site, chain);
    await tab.close();
    problems.push(...wallet.problems);
  };
  const inCommandLine = async () => {
    for (const chain of chains) {
      const found = await inCommands(network, site, chain);
      for (const problem of new Set(found)) console.log(`  ${problem}`);
      problems.push(...found);
    }
  };
  // Each of them mostly waits for its next answer.
  await Promise.all([inPages(), inWalletPages(), inCommandLine()]);
  assert.equal(problems.length, 0, 'a view differs from the journal; see above');
}

for (const name of FOLDER ? readdirSync(`${FOLDER}/histories`) : []) {
  test(`history: ${name}`, async (session) => {
    const site = await serve(FOLDER!, name, session.defer);
    await compare(session, site);
  });
}

const siteOf = ({ urls, nodes }: Network): Site => ({ urls, api: nodes[0]!.api });

// No simulation changes its rule version, but a new subchain with old rules does so by itself.
test('history: an upgrade', async (session) => {
  const { network } = session;
  const alice = (await network.cli('key', 'address', 'alice', '--subchain')).address as string;
  writeFileSync('old.ini', `[chain]\nname = old\nparent = main\nrules = 3\nconsensus = pbft
genesis_time = ${Date.now()}\nblock_interval = 50ms\n[economy]\ntoken = OLD\ntoken_supply = 1000
[governors]\nalice = ${alice}\n[genesis]\n${alice} = 1000 OLD\n`);
  await network.cli('chain', 'create', 'old', '--genesis', 'old.ini', '--key', 'alice',
    '--validators', 'node1');
  await until('the subchain has new rules', async () =>
    Number((await network.client('old').call('chain.status', {})).rules) > 3);
  await network.indexed('old');
  await compare(session, { ...siteOf(network), only: 'old' });
});

test('history: a wrong page is noticed', async ({ network, page }) => {
  const { id } = await network.cli<{ id: string }>(
    'tx', 'send', network.address('bob'), '12.5', '--key', 'alice');
  await network.indexed();
  const [chain] = await readJournal({ ...siteOf(network), only: 'main' });
  const reader = await Reader.of(page, siteOf(network));
  const [bob, carol] = [network.address('bob'), network.address('carol')];
  for (const [from, to, complaint] of [
    ['', '', /^$/],
    ['12.5 BVC', '1250000000 BVC', /amount/],
    [bob, carol, /party/],
    ['转账', 'transfer', /untranslated/],
    ['。', chain!.id, /chain id/],
  ] as const) {
    const undo = await falsify<ApiTxOutcomesResult>(page, 'tx.outcomes', (result) => {
      result.items = JSON.parse(JSON.stringify(result.items).replaceAll(from, to));
    });
    reader.problems.clear();
    await page.goto('about:blank');
    await page.goto(`${network.urls.explorer}#/main/transactions`);
    await reader.check(({ list, language }) => {
      const row = list.find((one) => one.id === id);
      return row ? checkBrief(chain!, chain!.txs.get(id)!, row, language) : ['no row'];
    });
    assert.match([...reader.problems].join('\n'), complaint);
    await undo();
  }
  assert.match(checkWords(chain!, '5 smallest units of 0a', 'en').join(), /smallest units/);
});

test('history: every view has shown every kind, failures and refunds', async () => {
  for (const view of VIEWS) {
    const txs = [...seen[view]];
    const done = new Set(txs.filter(({ code }) => code === 'done').map(({ kind }) => kind));
    const failed = txs.filter(({ code }) => code !== 'done');
    console.log(`  ${view}: ${txs.length} transactions, successes of ${done.size} kinds, `
      + `${failed.length} failures with ${new Set(failed.map(({ code }) => code)).size} codes`);
    assert.deepEqual(Object.keys(kinds).filter((kind) => !done.has(kind)).sort(), TIMER_KINDS);
    assert.ok(failed.length > 0 && txs.some(({ isRefunded }) => isRefunded));
    const reasons = txs.flatMap(({ payments }) => payments.map(({ reason }) => reason));
    assert.ok(reasons.includes('order_refund'));
  }
  assert.equal(seen['tx list'].size, seen['tx show'].size);
  assert.equal(seen['explorer list'].size, seen['tx show'].size);
});
