// SPDX-License-Identifier: Apache-2.0
// Every role of configs/apps/lending, on `vtchain dev --app lending`.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { readFileSync, renameSync, writeFileSync } from 'node:fs';
import { formatAddress, parseAddress } from '@vtchain/client';
import type { Frame, Locator, Page } from 'playwright-core';
import {
  appTests, checkAccessibility, screenshots, until, type Network, type Session,
} from './support/index.js';
import { approve, openWallet, press } from './wallet.js';

const test = appTests('lending');
const CHAIN = ['--chain', 'lending'];
const HOSTILE_NAME = '=1+1;@A1 <img src=x>';

const folder = (network: Network) => `${network.dir}/apps/lending`;

async function addressOf(network: Network, key: string): Promise<string> {
  const { address } = await network.cli<{ address: string }>('key', 'show', key);
  return formatAddress(parseAddress(address), 'vs');
}

function invoke<T>(network: Network, verb: string, contract: string, ...words: string[]) {
  const path = `${folder(network)}/app/contracts/${contract}`;
  return network.cli<{ result: T }>('contract', verb, path, ...words, ...CHAIN)
    .then(({ result }) => result);
}

async function holding(network: Network, key: string, symbol: string) {
  const { balances } = await network.cli<{ balances: Record<string, string>[] }>(
    'account', 'show', await addressOf(network, key), ...CHAIN);
  const found = balances.find((one) => one.symbol === symbol)!;
  return { id: found.asset!, cents: Math.round(100 * Number(found.amount)) };
}

/** One person at a computer of their own. */
class User {
  private constructor(readonly page: Page, readonly frame: Frame) {}

  static async open({ network, newPage }: Session, key: string): Promise<User> {
    const page = await newPage();
    await openWallet({ network, page }, key);
    await page.goto(`${network.urls.apps}#/lending/lending`);
    const frame = await until('the application runs', () => page.frames()[1]);
    const user = new User(page, frame);
    await frame.getByRole('region', { name: 'Lenders and their terms' }).waitFor();
    await user.sign(frame, 'Connect to begin');
    return user;
  }

  card(title: string | RegExp): Locator {
    return this.frame.locator('article', { has: this.frame.getByRole('heading', { name: title }) });
  }

  async sees(scope: Locator, text: RegExp): Promise<void> {
    await scope.filter({ hasText: text }).waitFor();
  }

  /** A key press is not lost when the page is drawn again. */
  async use(scope: Frame | Locator, name: string): Promise<void> {
    await scope.getByRole('button', { name, exact: true }).first().press('Enter');
  }

  async sign(scope: Frame | Locator, name: string): Promise<void> {
    await this.use(scope, name);
    await approve(this.page.context());
  }

  async fill(scope: Frame | Locator, name: string, fields: Record<string, string>) {
    await this.use(scope, name);
    const dialog = this.frame.getByRole('dialog', { name });
    for (const [label, value] of Object.entries(fields)) {
      const field = dialog.getByLabel(new RegExp(`^${label}`));
      const isChoice = await field.evaluate(({ tagName }) => tagName === 'SELECT');
      await (isChoice ? field.selectOption({ label: value }) : field.fill(value));
    }
    await this.use(dialog, 'Continue');
    return dialog;
  }

  async submit(scope: Frame | Locator, name: string, fields: Record<string, string> = {}) {
    const dialog = await this.fill(scope, name, fields);
    const review = await approve(this.page.context());
    await dialog.waitFor({ state: 'detached' });
    return review.replace(/\s+/g, ' ');
  }

  async isRefused(scope: Frame | Locator, name: string, fields: Record<string, string>,
    reason: RegExp) {
    const dialog = await this.fill(scope, name, fields);
    await this.sees(dialog.getByRole('alert'), reason);
    await this.use(dialog, 'Cancel');
  }

  async reads(scope: Locator, text: RegExp): Promise<void> {
    await this.sign(scope, 'Read the record');
    const dialog = this.frame.getByRole('dialog', { name: 'Credit record' });
    await this.sees(dialog, text);
    await this.use(dialog, 'Close');
  }

  async cannotRead(scope: Locator): Promise<void> {
    await this.frame.locator('body > output').evaluate((output) => output.replaceChildren());
    await this.use(scope, 'Read the record');
    await this.frame.getByText('has not let this account read the record').waitFor();
  }

  async look(name: string): Promise<void> {
    await checkAccessibility(this.frame as unknown as Page);
    const viewport = this.page.viewportSize()!;
    if (process.env.VT_SCREENSHOTS) await this.page.setViewportSize({ ...viewport, height: 2600 });
    await screenshots(this.page, `lending-${name}`);
    await this.page.setViewportSize(viewport);
  }
}

async function join(maria: User): Promise<void> {
  const record = maria.card('Your credit record');
  await maria.sign(record, 'Turn on reading of records');
  await maria.submit(record, 'Give consent');
  await maria.sees(record, /Monthly income≥ 20,000Time employed6 – 23 months/);
  await maria.sees(maria.card('Your score'), /Grade A770Limit150,000\.00 DCNY.*Time employed\+20/);
  await maria.reads(record, /María Pérez.*21000\.00/);
  await maria.isRefused(maria.frame, 'Ask for a loan', { Amount: '150000.01' },
    /exceeds your limit/);
  await maria.isRefused(maria.frame, 'Ask for a loan', { Amount: '100', Months: '61' },
    /^Ask for at least 1, over 1 to 60 months/);
  const review = await maria.submit(maria.frame, 'Ask for a loan', {
    Amount: '6000', Months: '6', Collateral: '10', 'Its asset': 'DGOLD', 'Its value': '5000',
  });
  assert.match(review, /Ask to borrow 6,000 \w+ over 6 months at up to 15 % a year\. After 3 days/);
  assert.match(review, /Pledge 10 DGOLD as collateral.* You pay 10 DGOLD/);
}

async function share(maria: User, pine: User): Promise<void> {
  const record = maria.card('Your credit record');
  await pine.cannotRead(pine.card(/^#5/));
  await maria.submit(record, 'Let somebody read it', { Lender: 'Pine Credit (invented)' });
  await maria.sees(record, /Can read it: Pine Credit/);
  await pine.reads(pine.card(/^#5/), /María Pérez.*SAMPLE-0003/);
  await maria.sign(record, 'Revoke');
  await record.getByText('Can read it').waitFor({ state: 'detached' });
  await pine.cannotRead(pine.card(/^#5/));
}

async function borrow(network: Network, maria: User, pine: User): Promise<void> {
  const yuan = await holding(network, 'maria', 'DCNY');
  const dollars = await holding(network, 'pine', 'DUSD');
  const bank = await holding(network, 'harbour', 'DCNY');
  await invoke(network, 'call', 'market', 'quote', '5', '1080', '100', '--value', '6000',
    '--asset', yuan.id, '--key', 'harbour');
  await pine.submit(pine.card(/^#5/), 'Quote', { Interest: '12', 'Fund it with': 'DUSD' });
  const loan = maria.card(/^#5/);
  await maria.sees(loan, /1Harbour.*1,031\.74250\.40.*14\.27 %.*2Pine.*1,035\.30211\.75.*12\.00 %/);
  await pine.sees(pine.card(/^#5/), /Your quoteMonthly1,035\.30/);
  assert.doesNotMatch(await pine.card(/^#5/).innerText(), /Harbour|14\.27/);
  assert.equal(await maria.frame.getByRole('link', { name: 'Auditor' }).count(), 0);
  await maria.look('borrower');
  await pine.look('lender');
  const quote = loan.getByRole('row', { name: /Pine/ });
  const viewport = maria.page.viewportSize()!;
  await maria.page.setViewportSize({ width: 360, height: 800 });
  await until('the name and Accept fit a phone together', () =>
    quote.evaluate((row) => innerWidth <= 360 && row.getBoundingClientRect().right <= innerWidth));
  await maria.sign(quote, 'Accept');
  await maria.page.setViewportSize(viewport);
  await maria.sees(loan, /Repaying.*To pay this month1,035\.30 DCNY/);
  await assert.rejects(invoke(network, 'call', 'market', 'accept', '5', '1500', '--key', 'maria'),
    /request 5 has been taken/);
  assert.equal((await holding(network, 'maria', 'DCNY')).cents, yuan.cents + 600_000);
  assert.deepEqual(await holding(network, 'harbour', 'DCNY'), bank);
  // The rate is 0.14, with a spread of 0.1 % in each of two markets.
  assert.equal(dollars.cents - (await holding(network, 'pine', 'DUSD')).cents, 84_169);
}

async function repay(network: Network, maria: User): Promise<void> {
  const loan = maria.card(/^#5/);
  const before = await holding(network, 'pine', 'DCNY');
  await maria.submit(loan, 'Pay', { Amount: '2060' });
  await maria.sees(loan, /this month0\.00 DCNYTo pay it off4,000\.00 DCNY/);
  const { id: yuan } = await holding(network, 'lina', 'DCNY');
  const help = () => invoke(network, 'query', 'market', 'repay', '5', '100', '--value', '1',
    '--asset', yuan, '--key', 'lina');
  await assert.rejects(help(), /have access/);
  await maria.submit(loan, 'Let somebody else pay', { Account: await addressOf(network, 'lina') });
  assert.equal(await help(), '100');
  await maria.look('loan');
  await maria.use(loan, 'Show the plan');
  await maria.sees(maria.frame.getByRole('dialog'), /2,060\.00.*784\.1640\.000\.00824\.16/);
  await maria.use(maria.frame.getByRole('dialog'), 'Close');
  // She keeps only what the rest of the debt costs.
  const dollars = await holding(network, 'maria', 'DUSD');
  const { cost } = await network.client('lending')
    .call('exchange.quote', { asset: yuan, units: '400000', pay_with: dollars.id });
  await network.cli('tx', 'send', await addressOf(network, 'lina'),
    (dollars.cents / 100 - Number(cost)).toFixed(2), dollars.id, '--key', 'maria', ...CHAIN);
  await maria.submit(loan, 'Pay it off', { 'Pay with': 'DUSD' });
  await maria.sees(loan, /Repaid/);
  await maria.sees(maria.card('Your score'), /790.*Loans repaid here\+20/);
  assert.equal((await holding(network, 'pine', 'DCNY')).cents, before.cents + 606_000);
  assert.equal((await holding(network, 'maria', 'DGOLD')).cents, 5000);
}

async function revoke(network: Network, pine: User): Promise<void> {
  const request = pine.card(/^#4/);
  await pine.submit(pine.frame, 'Publish terms', { Name: HOSTILE_NAME });
  await pine.sign(request, 'Withdraw the quote');
  // The page may lose the button once it learns of the revocation, but an open form stays.
  await pine.use(request, 'Quote');
  const dialog = pine.frame.getByRole('dialog', { name: 'Quote' });
  await dialog.getByLabel('Fund it with').selectOption({ label: 'DUSD' });
  await network.cli('tx', 'revoke', `${folder(network)}/certificates/member-5/node.crt`,
    '--key', 'alice', ...CHAIN);
  await pine.use(dialog, 'Continue');
  await pine.sees(dialog.getByRole('alert'), /no valid certificate/);
}

async function audit(auditor: User): Promise<void> {
  const { page, frame } = auditor;
  await auditor.sees(auditor.card('The whole market'),
    /Paid out44,000\.00.*Loans: 4\. Repaid: 2\. Defaults: 1\./);
  await auditor.sees(auditor.card('Funds held'), /DCNY15,000\.0015,000\.00Covered/);
  await auditor.sees(frame.getByRole('row', { name: /^#1 .*default/ }), /6,000\.00/);
  await auditor.look('auditor');
  await auditor.use(frame, '#5');
  await auditor.sees(frame.getByRole('dialog'), /<img src=x>/);
  await auditor.cannotRead(frame.getByRole('dialog'));
  await auditor.use(frame.getByRole('dialog'), 'Close');

  await auditor.use(frame, 'Save as CSV');
  const [download] = await Promise.all([page.waitForEvent('download'), press(page, 'Save')]);
  const text = readFileSync(await download.path(), 'utf8');
  assert.match(text, /^\ufefftime_utc,loan,kind,/);
  assert.match(text, /,5,payment,\w+,\w+,"'=1\+1;'@A1 <img src=x>",2000(\.00)?,60(\.00)?,0/);
  assert.match(text, /,1,late_fee,.*,1,default,.*,1,collateral,/s);
  await press(page, '中文');
  await auditor.sees(auditor.card('全平台概况'), /贷款 4 笔，结清 2 笔，违约 1 笔/);
}

/** serve.sh runs the provider's program. */
async function changeAndErase(network: Network, maria: User): Promise<void> {
  const record = maria.card('Your credit record');
  const fileOf = async () => (await invoke<{ file: string | null }>(
    network, 'query', 'records', 'status', 'bureau', 'maria')).file;
  const isErased = async (file: string) =>
    (await network.cli('file', 'show', file, ...CHAIN)).copies === 0;
  const first = (await fileOf())!;
  await assert.rejects(network.cli('file', 'get', first, 'stolen', '--key', 'harbour', ...CHAIN),
    /grant/);
  const search = spawnSync('grep', ['-rlF', '-e', 'SAMPLE-000', '-e', 'Pérez',
    ...network.nodes.map(({ name }) => `${network.dir}/${name}`)], { encoding: 'utf8' });
  assert.deepEqual([search.stdout, search.status === 0], ['', false]);

  const source = `${folder(network)}/people.csv`;
  writeFileSync(`${source}.new`, readFileSync(source, 'utf8').replace('21000.00', '7000.00'));
  renameSync(`${source}.new`, source);
  await maria.sees(record, /Monthly income4,000 – 7,999/);
  const second = (await fileOf())!;
  assert.deepEqual([await isErased(first), await isErased(second)], [true, false]);
  await maria.sign(record, 'Withdraw consent');
  await maria.sees(maria.card('Your score'), /needs a current record/);
  await until('the provider has erased the record', async () => (await fileOf()) === null);
  assert.ok(await isErased(second));
}

test('lending: a borrower, a lender and an auditor, from consent to erasure', async (session) => {
  const { network } = session;
  const [maria, pine] =
    await Promise.all([User.open(session, 'maria'), User.open(session, 'pine')]);
  await join(maria);
  await share(maria, pine);
  await borrow(network, maria, pine);
  await repay(network, maria);
  // The revocation ends the sign-in of pine's wallet, which learns of that by a refusal.
  assert.deepEqual(session.errors, []);
  session.allowErrors(/status of 401/);
  await revoke(network, pine);
  await pine.page.context().close();
  await audit(await User.open(session, 'auditor'));
  await changeAndErase(network, maria);
});

async function supervise(network: Network, alice: User, bob: User): Promise<void> {
  const members = alice.frame.getByRole('region', { name: 'Participants' });
  const notice = bob.page.getByText('The operator has suspended you');
  const wei = members.getByRole('row').filter({
    has: alice.frame.getByTitle(await addressOf(network, 'wei')),
  });
  await alice.use(wei, 'Revoke');
  await alice.page.getByRole('dialog').getByText('lending/lending').waitFor();
  await press(alice.page.getByRole('dialog'), 'Revoke all roles');
  assert.match(await approve(alice.page.context()), /lending\/lending/);
  await alice.sees(wei, /No valid certificate/);
  await alice.fill(members, 'Find an account', { Account: network.address('bob') });
  await alice.sees(members, /Show all/);
  await alice.sign(members, 'Suspend');
  await alice.sees(members, /BorrowerSuspended/);
  await notice.waitFor();
  await alice.sign(members, 'Reinstate');
  await alice.sees(members, /BorrowerActive/);
  await notice.waitFor({ state: 'detached' });
}

/** One approval covers all contracts of the application. */
async function pauseAll(network: Network, alice: User): Promise<void> {
  const { page, frame } = alice;
  const turn = async (act: string, count: number) => {
    await page.getByRole('link', { name: 'Details and contracts' }).click();
    await press(page, act);
    await press(page.getByRole('dialog'), act);
    await approve(page.context());
    await until(`${count} contracts are paused`, async () => {
      const status = await network.client('lending').call('app.status', { name: 'lending' });
      return (status.paused?.length ?? 0) === count;
    });
  };
  await turn('Pause', 3);
  await page.getByRole('link', { name: 'Application', exact: true }).first().click();
  await alice.isRefused(frame, 'Change the rules', {}, /^The contract is paused/);
  await turn('Resume', 0);
}

test('lending: the operator lists a provider, whose staff attests and erases', async (session) => {
  const { network } = session;
  for (const [key, role] of [['dave', 'provider'], ['bob', 'borrower']] as const) {
    await network.cli('certificates', 'enroll', key, `${role},customer`,
      '--key', 'alice', ...CHAIN);
    await network.cli('file', 'reader-key', 'publish', '--key', key, ...CHAIN);
  }
  const alice = await User.open(session, 'alice');
  await alice.submit(alice.frame, 'List a provider',
    { Account: network.address('dave'), Name: 'Town Bureau' });
  await alice.isRefused(alice.frame, 'Change the rules', { 'Late fee': '101' },
    /^The highest rate is below 1,000 %, and the late fee at most 100 %/);
  await alice.submit(alice.frame, 'Change the rules', { 'Late fee': '4.5' });
  await alice.sees(alice.card('Rules for new requests'), /Late fee4\.50 %/);
  await alice.look('operator');

  const [dave, bob] = await Promise.all([User.open(session, 'dave'), User.open(session, 'bob')]);
  await supervise(network, alice, bob);
  await pauseAll(network, alice);
  await alice.page.context().close();
  const record = bob.card('Your credit record');
  await bob.submit(record, 'Give consent', { Provider: 'Town Bureau' });
  await dave.fill(dave.frame, 'Attest the figures', {
    Name: 'Bob Example', 'Identity number': 'SAMPLE-0009', 'Monthly income': '8000',
    'Months employed': '23', 'Monthly debt': '2400', 'Missed payments': '3',
  });
  await approve(dave.page.context());
  await approve(dave.page.context());
  await bob.sees(record, /8,000 – 19,999.*6 – 23 months.*30 – 49 %.*2 – 3/);
  await bob.reads(record, /Bob Example.*SAMPLE-0009/);
  await dave.look('provider');
  const { file } =
    await invoke<{ file: string }>(network, 'query', 'records', 'status', 'dave', 'bob');
  await bob.sign(record, 'Withdraw consent');
  await dave.sign(dave.frame, 'Erase the record');
  await approve(dave.page.context());
  await dave.frame.getByText('Nobody has given you consent').waitFor();
  assert.equal((await network.cli('file', 'show', file, ...CHAIN)).copies, 0);
});
