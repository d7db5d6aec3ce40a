// SPDX-License-Identifier: Apache-2.0
// The tests of configs/apps/auction, which its tests/network.sh runs.
import assert from 'node:assert/strict';
import { parseAddress, toHex } from '@vtchain/client';
import type { Frame, Page } from 'playwright-core';
import { benchmark, MANY } from './auction/bench.js';
import { crowd, verifyTitle } from './auction/crowd.js';
import { CHAIN, keyOf, openHouse, terms, workFolder } from './auction/house.js';
import {
  appTests, checkAccessibility, screenshots, until, type Session,
} from './support/index.js';
import { approve, openWallet, press } from './wallet.js';

const test = appTests('auction');
const MARKUP = '<img src=x onerror=alert(1)>';
const VIN = 'L0SAMPLE100000005';
const SECOND_VIN = 'W0SAMPLE999999999';
const HERON = 'Heron 2.0 (invented · 虚构)';
const AS_REGISTRAR = ['--chain', CHAIN, '--key', 'alice'];

/** Somebody at a computer of their own, with the application open and the wallet connected. */
class User {
  private constructor(readonly page: Page, readonly frame: Frame) {}

  static async arrive({ network, newPage }: Session, key: string): Promise<User> {
    const height = process.env.VT_SCREENSHOTS ? 1500 : 800;
    const page = await newPage({ viewport: { width: 1280, height } });
    await openWallet({ network, page }, key);
    await page.goto(`${network.urls.apps}#/${CHAIN}/auction`);
    const user = new User(page, await until('the application runs', () => page.frames()[1]));
    await user.press('Connect');
    await user.approve();
    await page.getByRole('button', { name: 'Disconnect' }).waitFor();
    return user;
  }

  approve(): Promise<string> {
    return approve(this.page.context());
  }

  /** A key cannot miss a button that a redrawing has moved. */
  press(name: string): Promise<void> {
    return this.frame.getByRole('button', { name, exact: true }).last().press('Enter');
  }

  follow(name: string): Promise<void> {
    return this.frame.getByRole('link', { name, exact: true }).last().press('Enter');
  }

  async openTab(name: string): Promise<void> {
    await this.follow(name);
    await this.frame.locator('[aria-current]', { hasText: name }).waitFor();
  }

  async sees(pattern: RegExp, place = 'main'): Promise<void> {
    let text = '';
    await until(`the page shows ${pattern}`, async () =>
      pattern.test(text = await this.frame.innerText(place))).catch((error: Error) => {
      throw new Error(`${error.message}, but it shows: ${text}`);
    });
  }

  /** Opens a form, fills in its fields in order, and submits it. */
  async submit(button: string, ...values: (string | undefined)[]): Promise<void> {
    await this.press(button);
    const dialog = this.frame.locator('dialog[open]');
    for (const [i, value] of values.entries()) {
      const field = dialog.locator('input, select').nth(i);
      if (value === undefined) continue;
      const type = await field.evaluate((element: HTMLInputElement) => element.type);
      await (type === 'file' ? field.setInputFiles(value)
        : type === 'select-one' ? field.selectOption({ label: value }) : field.fill(value));
    }
    await dialog.locator('button.main').press('Enter');
  }

  async send(button: string, ...values: (string | undefined)[]): Promise<string> {
    await this.submit(button, ...values);
    const review = await this.approve();
    await this.frame.locator('dialog').waitFor({ state: 'detached' });
    return review;
  }

  async isRefused(reason: RegExp, button: string, ...values: string[]): Promise<void> {
    await this.submit(button, ...values);
    await this.sees(reason, 'dialog .error');
    await this.frame.locator('dialog').press('Escape');
  }

  async look(name: string): Promise<void> {
    await checkAccessibility(this.frame as unknown as Page);
    await screenshots(this.page, `auction-${name}`);
  }
}

/** The operator admits erin, and registers a car with a photograph to her. */
async function register({ network }: Session, alice: User): Promise<void> {
  const erin = network.address('erin');
  const issued = await network.output('ca', 'issue', 'erin', '--roles', 'ordinary', '--json',
    '--ca', `${workFolder(network)}/ca`, '--unencrypted-key');
  const id = /"id": *"(\w+)"/.exec(issued)![1]!;
  await network.cli('tx', 'certify', 'erin/node.crt', ...AS_REGISTRAR);
  await network.cli('certificates', 'grant', erin, id, '--roles', 'seller', ...AS_REGISTRAR);
  await alice.frame.locator('img.photo[src]').first().screenshot({ path: 'photo.png' });
  await alice.openTab('Operator');
  await alice.send('Admit a participant', erin, MARKUP);
  await alice.sees(/<img src=x.*\sseller\s+Active/);
  await alice.submit('Register a car', VIN.toLowerCase(), erin, 'Stork', '2023', '150',
    'photo.png');
  await alice.approve();
  assert.match(await alice.approve(), /register/);
  await alice.sees(new RegExp(`Stork\\s+${VIN}`));
  await alice.look('operator');
}

async function saveProof(session: Session, { page, frame }: User): Promise<void> {
  const saved = page.waitForEvent('download');
  await frame.getByRole('button', { name: 'Save the proof' }).press('Enter');
  await press(page, 'Save');
  await (await saved).saveAs('proof.json');
  const { network } = session;
  const { key, value } = await verifyTitle(network, await openHouse(network), 'proof.json');
  assert.deepEqual(key, [VIN]);
  assert.deepEqual(parseAddress(value.owner), parseAddress(network.address('carol')));
}

/** Only a program is fast enough to bid in so short an auction, and even it may be too late. */
async function holdShortAuction({ network }: Session): Promise<void> {
  const house = await openHouse(network);
  const [carol, dave] = await Promise.all([keyOf(network, 'carol'), keyOf(network, 'dave')]);
  await until('dave has bid in time', async () => {
    const { result } = await house.call(carol, 'open', [VIN, terms({ seconds: 5 })]);
    return house.call(dave, 'bid', [result], { amount: '777' });
  });
}

/** Erin submits a car. Dave buys it while the token burns, and sends only what that needs. */
async function submitAndSell({ network }: Session, alice: User, erin: User, dave: User) {
  const burn = async (rate: number, cost: string) => {
    await network.cli('chain', 'set', CHAIN, `economy.burn_rate=${rate}`, '--key', 'alice');
    await until(`1,000 arrive of ${cost}`, async () => cost === (await network.client(CHAIN)
      .call('exchange.quote', { asset: 'YUAN', units: '100000', pay_with: 'YUAN' })).cost);
  };
  const cents = async () =>
    Math.round(100 * Number(await network.client(CHAIN).balance(network.address('dave'))));
  await erin.openTab('Mine');
  await erin.send('Submit a car', SECOND_VIN, 'Swift', '2020', '900');
  await erin.sees(/Swift\s+Waits for the operator/);
  await alice.openTab('Operator');
  await alice.sees(/Swift\s+Waits for the operator/);
  await alice.look('submitted');
  await alice.press('Register');
  await alice.approve();
  await erin.sees(/^(?!.*Waits for).*Swift.*Sell at auction/s);
  await erin.send('Sell at auction', 'YUAN', '1000', undefined, '100', '1000');
  await burn(100_000, '1010.1');
  const before = await cents();
  await dave.openTab('Open');
  await dave.follow('Swift');
  await dave.send('Buy now');
  await dave.sees(/You have won this car/);
  assert.equal(before - await cents(), 101_010);
  await burn(0, '1000');
  await erin.page.getByRole('button', { name: /^Notices/ }).click();
  await erin.page.getByText(/Your car has been sold in auction \d+ for 1,000 YUAN/).waitFor();
  await erin.page.keyboard.press('Escape');
}

async function suspendAndRevoke(alice: User, erin: User): Promise<void> {
  const row = alice.frame.getByRole('row', { name: MARKUP });
  const notice = erin.page.getByText('The operator has suspended you');
  const act = (name: string) => row.getByRole('button', { name, exact: true }).press('Enter');
  await act('Suspend');
  await alice.approve();
  await row.getByText('Suspended').waitFor();
  await notice.waitFor();
  await erin.look('suspended');
  await act('Reinstate');
  await alice.approve();
  await notice.waitFor({ state: 'detached' });
  await erin.page.context().close();
  await act('Revoke');
  await press(alice.page.getByRole('dialog'), 'Revoke all roles');
  await alice.approve();
  await row.getByText('No valid certificate').waitFor();
}

test('auction: operator, seller and bidders take a car from registration to title', async (s) => {
  const { network } = s;
  const balance = (name: string) => network.client(CHAIN).balance(network.address(name));
  const alice = await User.arrive(s, 'alice');
  await alice.sees(/Heron 2\.0 \(invented.*13,000 YUAN.*Crane.*1 XETH/s);
  await alice.look('open');
  await register(s, alice);

  const erin = await User.arrive(s, 'erin');
  await erin.openTab('Mine');
  await erin.send('Sell at auction', 'YUAN', '1000', '1500', '100', '5000');
  await erin.sees(/Stork.*1,000 YUAN.*left.*You are the seller/s);
  await until('the photograph shows', () =>
    erin.frame.locator('img').evaluate((image: HTMLImageElement) => image.naturalWidth > 100));

  const [carol, dave] = [await User.arrive(s, 'carol'), await User.arrive(s, 'dave')];
  const funds = await balance('carol');
  await carol.follow('Stork');
  await carol.send('Place a bid');
  await carol.sees(/Your bid is the best/);
  await carol.page.getByRole('button', { name: '中文' }).click();
  await dave.follow('Stork');
  await dave.isRefused(/This bid is too low/, 'Place a bid', '1099.99');
  await erin.sees(/1 bid.*Carol.*1,000 YUAN/s);
  const asked: string[] = [];
  erin.page.on('request', (request) => {
    // The client asks for her standing by the clock, whatever is bid.
    const body = request.postData() ?? '';
    const isStanding = body.includes(Buffer.from('standing').toString('hex'));
    if (body.includes('contract.') && !isStanding) asked.push(body);
  });
  assert.match(await dave.send('Place a bid', '2000', 'XLTC'), /XLTC/);
  await carol.sees(/2,000 YUAN.*您的出价已被超过，款项已退回/s);
  await erin.sees(/2 bids.*reached.*Dave.*2,000 YUAN.*Carol.*1,000 YUAN/s);
  assert.deepEqual(asked, [], 'a viewer takes a bid from its event');
  assert.equal(await balance('carol'), funds);
  await carol.isRefused(/出价过低/, '出价', '2099');
  await dave.look('lot');

  const proceeds = Number(await balance('erin')) + 5000;
  await carol.send('一口价购买');
  await carol.sees(/已成交.*您已拍得此车/s);
  await erin.sees(/Sold at the buy-now price/);
  assert.equal(Number(await balance('erin')), proceeds);
  await carol.page.getByRole('button', { name: 'English' }).click();
  await carol.follow(VIN);
  await carol.sees(/Ownership history.*Carol.*5,000 YUAN.*<img src=x.*Registered/s);
  await saveProof(s, carol);
  await carol.look('car');

  await dave.openTab('Mine');
  await holdShortAuction(s);
  await dave.sees(/My cars.*Stork.*My auctions.*777 YUAN.*You have won this car/s);
  await dave.look('mine');
  await submitAndSell(s, alice, erin, dave);
  await dave.openTab('Mine');
  await suspendAndRevoke(alice, erin);

  // The revocation ends the sign-in of carol's wallet, which learns of that by a refusal.
  assert.deepEqual(s.errors, []);
  s.allowErrors(/status of 401/);
  const refused = new Set<string | undefined>();
  let isSignedInAgain = false;
  carol.page.context().on('response', (response) => {
    const { authorization } = response.request().headers();
    if (response.status() === 401) refused.add(authorization);
    else if (authorization && refused.size > 0) isSignedInAgain ||= !refused.has(authorization);
  });
  await network.cli('tx', 'revoke', `${workFolder(network)}/issued/carol/node.crt`,
    ...AS_REGISTRAR);
  await carol.openTab('Open');
  await carol.sees(/no valid certificate/);
  await carol.follow(HERON);
  await carol.isRefused(/expired or been revoked/, 'Place a bid');

  await alice.openTab('Open');
  await alice.follow(HERON);
  await alice.press('Cancel the auction');
  await alice.approve();
  await alice.sees(/Void.*Cancelled by the operator/s);
  await dave.sees(/Heron.*Your bid was refunded/s);
  const house = await openHouse(network);
  assert.equal(await house.client.balance(house.address), '0');
  await until('the wallet has asked again, and has signed in anew', () => isSignedInAgain);
  assert.equal(refused.size, 1, 'the node accepts the token that replaces the ended one');
});

test('auction: the SDK encodes storage keys as the node does', async ({ network }) => {
  const house = await openHouse(network);
  const entries: [string, unknown[]][] = [
    ['count', []],
    ['bids', [1n, -2]],
    ['byState', ['finished', -1n]],
    ['garages', [network.address('carol'), 'L0SAMPLE600000002']],
  ];
  for (const [storage, parts] of entries) {
    const entry = { address: house.address, key: toHex(house.storageKey(storage, parts)) };
    assert.ok((await house.client.call('contracts.entry', entry)).value, storage);
  }
  assert.equal(Buffer.from(house.storageKey('titles', ['"\\\n车'])).toString(),
    'titles\0\\"\\\\\\u000a车\0');
  assert.throws(() => house.storageKey('bids', [1n]), /has 2 parts/);
});

test('auction: a crowd bids while a node dies and the consensus is switched', crowd);

if (MANY > 0) test('auction: benchmark', benchmark);
