// SPDX-License-Identifier: Apache-2.0
// What the wallet says about a payment whose outcome it does not learn at once.
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import {
  compound, decodeTransaction, encodePayload, Key, kinds, MultisigAccount, Proposal, rpcCodes,
  toHex, TOKEN, type SignedTransaction,
} from '@vtchain/client';
import { randomSalt } from '@vtchain/client/salt';
import type { BrowserContext, Page } from 'playwright-core';
import { CONNECTION_ERRORS, test, until, type Session } from './support/index.js';
import {
  addAccount, approve, ask, fundedKey, go, look, openWallet, PASSWORD, press,
} from './wallet.js';

type Result = Record<string, unknown>;

/** Stands between all tabs and the node. */
class Wire {
  /** The bytes of every `tx.submit` that a page has attempted. */
  readonly submitted: string[] = [];
  /** The requests of these methods are lost. */
  dropped = /^$/;
  /** These methods reach the node, but their answers are lost. */
  unanswered = /^$/;
  edits: Record<string, (result: Result) => void> = {};
  /** The chain's time and the node's clock seem to be so far behind. */
  lagMs = 0;
  /** The node seems to refuse every transaction with this code. */
  refusal?: string;
  #rounds = 0;

  static async of({ context, allowErrors }: Session): Promise<Wire> {
    const wire = new Wire();
    allowErrors(CONNECTION_ERRORS);
    await wire.#attach(context);
    return wire;
  }

  #attach(context: BrowserContext) {
    return context.route('**/rpc', async (route) => {
      const { method, params } = route.request().postDataJSON();
      if (method === 'tx.submit') this.submitted.push(params.raw);
      if (method === 'tx.get') this.#rounds++;
      const [edit, isUnanswered] = [this.edits[method], this.unanswered.test(method)];
      if (this.dropped.test(method)) return route.abort();
      if (method === 'tx.submit' && this.refusal) {
        const code = this.refusal;
        const error = { code: rpcCodes.refused, message: code, data: { code } };
        return route.fulfill({ json: { error } });
      }
      const isStatus = method === 'chain.status';
      if (!edit && !isUnanswered && !isStatus) return route.fallback();
      try {
        const json = await (await route.fetch()).json();
        if (json.result && isStatus) json.result.final_time_ms -= this.lagMs;
        if (json.result) edit?.(json.result);
        const headers = { Date: new Date(Date.now() - this.lagMs).toUTCString() };
        await (isUnanswered ? route.abort() : route.fulfill({ json, headers }));
      } catch {
        // The tab has been closed or reloaded meanwhile.
      }
    });
  }

  /** Waits until the wallet has begun and finished a check of its one pending transaction. */
  async checked(): Promise<void> {
    const wanted = this.#rounds + 2;
    await until('the wallet has checked again', () => this.#rounds >= wanted);
  }
}

async function unlock(page: Page): Promise<void> {
  await page.getByLabel('Password').fill(PASSWORD);
  await press(page, 'Unlock');
  await page.getByRole('button', { name: 'Lock', exact: true }).waitFor();
}

async function reload(page: Page): Promise<void> {
  await page.reload();
  await unlock(page);
}

async function review(page: Page, to: string, amount: string): Promise<void> {
  await go(page, 'Send');
  await page.getByText('Available:').waitFor();
  await page.getByLabel('Recipient').fill(to);
  await page.getByLabel('Amount').fill(amount);
  await press(page, 'Review');
  await page.getByRole('dialog').getByText('simulation succeeded').waitFor();
}

/** Opens the wallet with a multi-signature account, whose requests from files may have nonces. */
async function openMultisig(session: Session, name: string) {
  const { network, page } = session;
  await fundedKey(network, name, '1');
  const key = await Key.parse(readFileSync(network.keyFile(name), 'utf8'));
  const keys = [key.publicKey, Key.generate().publicKey].map((one) => toHex(one)).sort();
  const account = new MultisigAccount({ scheme: key.scheme, keys, threshold: 1, all: false });
  await network.cli('tx', 'send', account.address, '100', '--key', 'alice');
  await openWallet(session, name);
  await addAccount(page, 'Set up a multi-signature account', 'Shared', async (dialog) => {
    await dialog.getByLabel('Signers').fill(keys.join('\n'));
    await dialog.getByLabel('Signatures needed').fill('1');
  });
  const node = network.client();
  const propose = async (to: string, amount: string, noncesAhead = 0) => {
    const action = await node.payment({ to, amount });
    const { nonce } = await node.call('account.get', { address: account.address });
    const { chain_id: chainId } = await node.call('chain.status', {});
    const fee = BigInt((await node.call('tx.fee', { kind: kinds.transfer.code, signatures: 2,
      payload: toHex(encodePayload(action)) })).units);
    return Proposal.create(account, action, { chainId, fee, validUntil: 0n,
      nonce: BigInt(nonce) + BigInt(noncesAhead), gasLimit: BigInt(randomSalt()) });
  };
  return {
    async openRequest(to: string, amount: string, noncesAhead = 0) {
      writeFileSync('request.tx', (await propose(to, amount, noncesAhead)).export());
      await go(page, 'Multi-signature');
      await page.getByLabel('Open files').setInputFiles('request.tx');
      await page.getByText('Signatures: 0 of 1').waitFor();
    },
    async payElsewhere(amount: string) {
      const proposal = await propose(network.address('bob'), amount);
      await proposal.sign(key);
      await node.wait(proposal.signed());
    },
  };
}

async function signAndSend(page: Page): Promise<void> {
  const isRequest = await page.getByRole('button', { name: 'Save the request' }).count() > 0;
  for (const step of isRequest ? ['Sign', 'Send'] : ['Sign and send']) await press(page, step);
}

/** Signs the open review, and leaves the payment pending with no attempt under way. */
async function signAndReload(page: Page, wire: Wire): Promise<void> {
  const count = wire.submitted.length;
  await signAndSend(page);
  await until('the wallet sends', () => wire.submitted.length > count);
  await reload(page);
}

function listed(page: Page, amount: string, state: string) {
  // Once a block has it, the node's account of it takes the place of what was signed.
  const verb = { Final: 'sent', Failed: 'failed to send' }[state] ?? 'Pay';
  return page.getByRole('list', { name: 'Your latest transactions' }).getByRole('listitem')
    .filter({ hasText: `${verb} ${amount} BVC`, has: page.getByText(state, { exact: true }) });
}

/** The keys and values of the outbox, with each byte as a character. */
function storedOutbox(page: Page): Promise<string[]> {
  return page.evaluate(async () => {
    const result = <T>(request: IDBRequest<T>) =>
      new Promise<T>((resolve) => (request.onsuccess = () => resolve(request.result)));
    if ((await indexedDB.databases()).length === 0) return [];
    const database = await result(indexedDB.open('vtchain.outbox'));
    const table = database.transaction('transactions').objectStore('transactions');
    const [keys, values] = await Promise.all([result(table.getAllKeys()), result(table.getAll())]);
    database.close();
    return values.map(({ data }, i) => String(keys[i]) + String.fromCharCode(...data));
  });
}

test('wallet: a pending payment survives reloads and outages, in every tab', async (session) => {
  const { network, page, context } = session;
  const payee = Key.generate().address;
  await fundedKey(network, 'tenant', '2000');
  await openWallet(session, 'tenant');
  const other = await context.newPage();
  await other.goto(network.urls.wallet);
  await unlock(other);
  const wire = await Wire.of(session);

  // The node goes away between the review and the signature.
  await review(page, payee, '777');
  wire.dropped = /./;
  await press(page, 'Sign and send');
  await page.getByRole('dialog').getByText('do not pay again').waitFor();
  await look(page, 'sending');
  await listed(other, '777', 'Pending').waitFor();
  await reload(page);
  await page.getByText('The node is not responding').waitFor();
  await listed(page, '777', 'Pending').waitFor();
  const raw = wire.submitted[0]!;
  assert.equal(decodeTransaction(raw).requestId?.isKeyed, false);
  const [stored] = await storedOutbox(page);
  for (const hidden of [raw, decodeTransaction(raw).id, 'pending']) {
    assert.ok(!stored!.includes(hidden));
  }

  // Now a node takes it, but too few validators are left to make a block.
  await network.kill('node3', 'node4');
  await until('the pages are served', async () => (await fetch(network.urls.wallet)).ok);
  wire.dropped = /^$/;
  const stalled = network.client('main', { allowStale: true });
  await until('the node has the payment', async () =>
    (await stalled.call('tx.get', { id: decodeTransaction(raw).id })).where === 'waiting');
  await go(page, 'Overview');
  await page.locator('.hero').getByText('1,999.98').waitFor();
  await page.getByText(/^Balances on main.* may be out of date/).waitFor();
  await look(page, 'pending');
  await review(other, payee, '778');
  assert.equal(await other.getByRole('dialog').locator('.notice.warning').count(), 0);
  await press(other, 'Cancel');
  await review(other, payee, '777');
  await other.getByRole('dialog').getByText('An equal transaction is still pending').waitFor();
  await other.getByRole('button', { name: 'Send a second one' }).waitFor();
  await look(other, 'equal');

  await network.restart();
  await listed(page, '777', 'Final').waitFor();
  await other.getByRole('dialog').getByText('An equal transaction has just gone through').waitFor();
  await other.getByRole('dialog').getByText(/1,222\.98.*445\.98/).first().waitFor();
  await other.getByRole('button', { name: 'Send a second one' }).waitFor();
  await look(other, 'equal-final');
  await press(other, 'Cancel');
  await press(listed(other, '777', 'Final'), 'Remove from the list');
  await page.getByText('Your latest transactions').waitFor({ state: 'detached' });
  assert.equal(await network.client().balance(payee), '776.99223');
  assert.deepEqual([...new Set(wire.submitted)], [raw]);

  await press(page, 'Lock');
  await press(page, 'Forgot the password?');
  await page.getByLabel('I have my recovery words').check();
  await press(page, 'Erase the wallet');
  await until('the outbox is erased', async () => (await storedOutbox(page)).length === 0);
});

test('wallet: a request id is called expired only when that is certain', async (session) => {
  const { network, page } = session;
  const payee = Key.generate().address;
  await openWallet(session, 'bob');
  const wire = await Wire.of(session);

  // The payment is made, but every answer about it is lost.
  wire.unanswered = /^tx\.(submit|get)$/;
  await review(page, payee, '1');
  await signAndReload(page, wire);
  await until('it is made', async () => (await network.client().balance(payee)) === '0.99999');
  await wire.checked();
  await listed(page, '1', 'Pending').waitFor();
  wire.unanswered = /^$/;
  await listed(page, '1', 'Final').waitFor();

  // The expiry counts from the node's clock, which seems an hour behind.
  wire.dropped = /^tx\.submit$/;
  wire.lagMs = 3_600_000;
  await review(page, payee, '2');
  await signAndReload(page, wire);
  wire.lagMs = 0;
  wire.dropped = /^$/;
  await listed(page, '2', 'Expired').waitFor();

  // A light node cannot tell whether a forgotten request ran, but one with every block can.
  wire.refusal = 'request_forgotten';
  wire.edits['node.status'] = (status) => (status.roles = ['ordinary']);
  await review(page, payee, '3');
  await signAndReload(page, wire);
  await listed(page, '3', 'Pending').getByText('request_forgotten').waitFor();
  wire.edits = {};
  await listed(page, '3', 'Expired').waitFor();
  assert.equal(await network.client().balance(payee), '0.99999');

  // Nothing is offered for signing if the node is far ahead.
  wire.lagMs = -3 * 3_600_000;
  await go(page, 'Send');
  await page.getByText('Available:').waitFor();
  await page.getByLabel('Recipient').fill(payee);
  await page.getByLabel('Amount').fill('4');
  await press(page, 'Review');
  await page.getByText("minutes ahead of this machine's").waitFor();
});

test('wallet: the outcome of a nonce is reported only when it is certain', async (session) => {
  const { network, page } = session;
  const payee = Key.generate().address;
  const { openRequest, payElsewhere } = await openMultisig(session, 'payer');
  const wire = await Wire.of(session);

  // The payment is made, but every answer about it is lost.
  wire.unanswered = /^tx\.(submit|get)$/;
  await openRequest(payee, '1');
  await signAndReload(page, wire);
  await until('it is made', async () => (await network.client().balance(payee)) === '0.99999');
  await wire.checked();
  await listed(page, '1', 'Pending').waitFor();
  wire.unanswered = /^$/;
  await listed(page, '1', 'Final').waitFor();

  // Another device takes the nonce. A node without the old blocks cannot know that.
  wire.dropped = /^tx\.submit$/;
  await openRequest(payee, '2');
  await signAndReload(page, wire);
  await openRequest(payee, '2');
  await page.getByText('Only one of the two').waitFor();
  await press(page, 'Close');
  await payElsewhere('1');
  wire.edits['chain.status'] = (status) => (status.first_height = 1_000_000);
  wire.dropped = /^$/;
  await listed(page, '2', 'Pending').getByText('this is a replay').waitFor();
  // Nor can a light node, which claims to have them all.
  wire.edits['node.status'] = (status) => (status.roles = ['ordinary']);
  delete wire.edits['chain.status'];
  await wire.checked();
  await listed(page, '2', 'Pending').waitFor();
  wire.edits = {};
  await listed(page, '2', 'Replaced').waitFor();

  // These two follow a payment of another device that takes their funds.
  await openRequest(payee, '60', 1);
  await signAndSend(page);
  await until('the node has it', async () => {
    const { id } = decodeTransaction(wire.submitted.at(-1)!);
    return (await network.client().call('tx.get', { id })).where === 'waiting';
  });
  await go(page, 'Overview');
  await payElsewhere('50');
  await listed(page, '60', 'Failed').getByText('has paid its fee').waitFor();
  await openRequest(payee, '40', 1);
  await payElsewhere('20');
  await signAndSend(page);
  await page.locator('.notice', { hasText: 'Rejected' }).getByText('not enough funds').waitFor();
  await reload(page);
  await listed(page, '40', 'Rejected').waitFor();
  await look(page, 'outcomes');
  assert.equal(await network.client().balance(payee), '0.99999');
});

test('wallet: nothing is sent unstored, or unasked after an hour', async (session) => {
  const { network, page } = session;
  const payee = Key.generate().address;
  await page.clock.install();
  const { openRequest } = await openMultisig(session, 'sleeper');
  const wire = await Wire.of(session);
  await openRequest(payee, '4');
  // The review does not pass the salt off as a gas limit.
  await page.getByText('Pay 4 BVC').waitFor();
  assert.doesNotMatch((await page.getByRole('main').textContent())!, /Gas limit/);
  await page.evaluate(() => {
    const { put } = IDBObjectStore.prototype;
    IDBObjectStore.prototype.put = () => {
      IDBObjectStore.prototype.put = put;
      throw new DOMException('the disk is full', 'QuotaExceededError');
    };
  });
  await signAndSend(page);
  await page.getByText('could not store the transaction, so nothing was sent').waitFor();
  assert.equal(wire.submitted.length, 0);

  wire.dropped = /^tx\.submit$/;
  await press(page, 'Send');
  await until('the wallet sends', () => wire.submitted.length > 0);
  await reload(page);
  await page.clock.fastForward('01:00:01');
  await unlock(page);
  await wire.checked();
  wire.dropped = /^$/;
  const attempts = wire.submitted.length;
  await wire.checked();
  assert.equal(wire.submitted.length, attempts);
  await look(page, 'old');
  await press(listed(page, '4', 'Pending'), 'Send it again');
  await listed(page, '4', 'Final').waitFor();
  assert.equal(new Set(wire.submitted).size, 1);
  assert.equal(await network.client().balance(payee), '3.99996');
});

test('wallet: what another page got is pending, but only that page sends it', async (session) => {
  const { network, page, context } = session;
  await openWallet(session, 'bob');
  const wire = await Wire.of(session);
  const shop = await context.newPage();
  await shop.goto(network.urls.explorer);
  const payload = { to: Key.generate().address, asset: TOKEN, amount: 600_000_000n, memo: '' };
  const bytes = encodePayload({ kind: 'transfer', payload });
  const transactions = [{ kind: kinds.transfer.code, payload: toHex(bytes) }];
  const request = { method: 'sign', chain: 'main', transactions };
  const { origin } = new URL(network.urls.wallet);
  const first = ask(shop, origin, request);
  assert.doesNotMatch(await approve(context), /pending/);
  await listed(page, '6', 'Pending').getByText(new URL(shop.url()).origin).waitFor();
  const second = ask(shop, origin, request);
  assert.match(await approve(context), /An equal transaction is still pending/);
  for (const { result } of await Promise.all([first, second])) {
    const [signed] = result as SignedTransaction[];
    assert.ok(decodeTransaction(signed!.raw).requestId);
    await network.client().wait(signed!);
  }
  await page.getByText('Your latest transactions').waitFor({ state: 'detached' });
  assert.equal(wire.submitted.length, 0);

  // A list has nonces, and expires also if it uses gas. The wallet is told of a height that
  // leaves it one block.
  const metered = encodePayload(compound([{ kind: 'transfer', payload }]));
  const pair = [...transactions, { kind: kinds.compound.code, payload: toHex(metered) }];
  wire.edits['account.get'] = (account) => (account.height = Number(account.height) - 9999);
  const list = ask(shop, origin, { ...request, transactions: pair });
  assert.match(await approve(context), /Pay 6 BVC/);
  await list;
  wire.edits = {};
  await network.cli('tx', 'send', network.address('bob'), '1', '--key', 'alice');
  await listed(page, '6', 'Expired').nth(1).waitFor();

  // What the page never sends expires. The node's clock seems an hour behind at the signing.
  wire.lagMs = 3_600_000;
  const kept = ask(shop, origin, request);
  await approve(context);
  await kept;
  wire.lagMs = 0;
  await listed(page, '6', 'Expired').nth(2).getByText('No block included it').waitFor();
});
