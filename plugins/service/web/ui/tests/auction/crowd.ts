// SPDX-License-Identifier: Apache-2.0
// A crowd bids for one car while a node is killed and the consensus is switched.
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { Client, ContractError, Key, parseAddress, type Contract } from '@vtchain/client';
import { until, type Network, type Session } from '../support/index.js';
import {
  BID_GAS, CAR, CHAIN, enrol, inParallel, keyOf, openHouse, sendAll, terms, vinOf, workFolder,
  type Lot,
} from './house.js';

const BIDDERS = Number(process.env.AUCTION_BIDDERS ?? 40);
/** If set, the timer ends the auction after this long without a bid; else two buy it at once. */
const SECONDS = Number(process.env.AUCTION_SECONDS ?? 0);
const VIN = vinOf(1);
const FUNDS = 100_000n;
const BUY_NOW = 90_000n;
const BIDS_AT_ONCE = 8;
/** The chain counts the validators that are ready 80 blocks before a switch. */
const SWITCH_IN_BLOCKS = 150;

interface Attempt {
  key: Key;
  price: bigint;
  id?: string;
  refusal?: string;
}

/** The prices rise, but neighbours race each other, so that some bids come too late. */
function makeAttempts(): Attempt[] {
  return Array.from({ length: BIDDERS }, (_, i) => ({
    key: Key.generate(),
    price: !SECONDS && i >= BIDDERS - 2 ? BUY_NOW : BigInt(100 + 10 * i + (i % 7 === 0 ? 25 : 0)),
  }));
}

async function balanceOf(client: Client, address: string): Promise<bigint> {
  return (await client.units(await client.balance(address))).amount;
}

async function openAuction(network: Network, house: Contract, attempts: Attempt[]) {
  const [alice, bob] = await Promise.all([keyOf(network, 'alice'), keyOf(network, 'bob')]);
  const accounts = attempts.map(({ key }) => key.address);
  await enrol(house, alice, accounts, 'bidder');
  await sendAll(house.client, alice, await Promise.all(accounts.map((to) =>
    house.client.payment({ to, amount: String(FUNDS / 100n) }))));
  await house.call(alice, 'register', [VIN, bob.address, CAR]);
  const ending = SECONDS ? { seconds: SECONDS, extension: SECONDS } : { buyNow: BUY_NOW };
  return (await house.call(bob, 'open', [VIN, terms(ending)])).result as bigint;
}

async function bid(house: Contract, id: bigint, attempt: Attempt): Promise<void> {
  const amount = (Number(attempt.price) / 100).toFixed(2);
  const onSigned = (transaction: { id: string }) => void (attempt.id = transaction.id);
  await house.call(attempt.key, 'bid', [id], { amount, gasLimit: BID_GAS, onSigned })
    .catch((error) => {
      if (!(error instanceof ContractError)) throw error;
      attempt.refusal = error.reason;
    });
}

/** Spreads the bids so that they flow during the kill and the switch. Returns its height. */
async function bidThroughTrouble(network: Network, house: Contract, id: bigint, all: Attempt[]) {
  const status = () => house.client.call('chain.status', {});
  const part = (from: number, to: number) => all.slice(from * BIDDERS, to * BIDDERS);
  const bidAll = (some: Attempt[]) => inParallel(some, BIDS_AT_ONCE, (one) => bid(house, id, one));
  await bidAll(part(0, 0.1));
  await Promise.all([bidAll(part(0.1, 0.2)), sleep(50).then(() => network.kill('node2'))]);

  const first = Number((await status()).final_height);
  const last = first + SWITCH_IN_BLOCKS;
  await network.cli('chain', 'switch', CHAIN, '--to', 'raft', '--at', `${last}`, '--key', 'alice');
  const during = part(0.2, 0.8);
  await inParallel(during, BIDS_AT_ONCE, async (attempt, i) => {
    const height = first + (last - first) * (i + 1) / during.length;
    await until(`block ${height} is final`, async () =>
      Number((await status()).final_height) >= height);
    await bid(house, id, attempt);
  });
  await until('the chain runs Raft', async () => (await status()).engine.includes('raft'));
  await bidAll(part(0.8, 1));
  return last;
}

/** Applies the rules to the bids in chain order. Returns the accepted ones. */
async function replay(client: Client, attempts: Attempt[]) {
  const placed: (Attempt & { height: number; index: number })[] = [];
  await inParallel(attempts, 16, async (attempt) => {
    const { height, index } = await until('a bid is final', async () => {
      const found = await client.call('tx.get', { id: attempt.id! });
      return found.receipt && found;
    });
    placed.push({ ...attempt, height: Number(height), index: Number(index) });
  });
  let best = 0n;
  return placed.sort((a, b) => a.height - b.height || a.index - b.index).filter((attempt) => {
    const refusal = best === BUY_NOW ? 'Ended' : attempt.price <= best ? 'TooLow' : undefined;
    assert.equal(attempt.refusal, refusal);
    if (!refusal) best = attempt.price;
    return !refusal;
  });
}

/** Asks only the node that was killed. The proof then has to cross the switch. */
async function provenOwner(network: Network, house: Contract, height: unknown): Promise<string> {
  await network.restart();
  const { api } = network.nodes[1]!;
  const restarted = new Client({ nodes: [api], chain: CHAIN });
  // A node that catches up knows a block to be final before it has executed it.
  await until('node2 has caught up', async () =>
    Number((await restarted.call('chain.status', {})).executed_height) >= Number(height));
  writeFileSync('title.json', JSON.stringify(await network.cli(
    'contract', 'prove', house.address, 'titles', VIN, '--chain', CHAIN, '--node', api)));
  return (await verifyTitle(network, house, 'title.json')).value.owner;
}

export async function verifyTitle(network: Network, house: Contract, path: string) {
  const genesis = `${workFolder(network)}/${CHAIN}.genesis`;
  writeFileSync(genesis, await network.output('chain', 'genesis', CHAIN));
  return network.cli<{ key: string[]; value: { owner: string } }>(
    'contract', 'verify-proof', house.address, path, '--genesis', genesis);
}

export async function crowd({ network }: Session): Promise<void> {
  const house = await openHouse(network);
  const { client } = house;
  const attempts = makeAttempts();
  const id = await openAuction(network, house, attempts);
  const holdings = () => Promise.all([network.address('bob'), house.address].map((address) =>
    balanceOf(client, address)));
  const [seller, escrow] = await holdings();

  const switchHeight = await bidThroughTrouble(network, house, id, attempts);
  const accepted = await replay(client, attempts);
  await sleep(SECONDS * 1000);
  const { auction } = await until('the car is sold', async () => {
    const lot = await house.view('lot', [id]) as Lot;
    return lot.auction.state === 'finished' && lot;
  }) as Lot;
  const winner = accepted.at(-1)!;
  const later = accepted.filter(({ height }) => height > switchHeight).length;
  console.log(`  ${BIDDERS} bidders; ${accepted.length} bids accepted, ${later} after the switch`);
  assert.ok(later > 0 && later < accepted.length);
  assert.equal(auction.bids, accepted.length);
  assert.ok(attempts.every(({ price }) => price <= winner.price));

  assert.deepEqual(await holdings(), [seller! + winner.price, escrow]);
  await inParallel(attempts, 16, async ({ key }) => assert.equal(
    await balanceOf(client, key.address), key === winner.key ? FUNDS - winner.price : FUNDS));
  const { final_height } = await client.call('chain.status', {});
  assert.deepEqual(parseAddress(await provenOwner(network, house, final_height)),
    parseAddress(winner.key.address));
}
