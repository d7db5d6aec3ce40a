// SPDX-License-Identifier: Apache-2.0
// Compares the cost of a bid among few and among many open auctions. Each load has a chain of its
// own on one node, and the loads take turns.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { Client, Contract, type Key } from '@vtchain/client';
import { until, type Network, type Session } from '../support/index.js';
import {
  BID_GAS, CAR, CHAIN, enrol, inParallel, keyOf, sendAll, terms, vinOf, workFolder,
} from './house.js';

export const MANY = Number(process.env.AUCTION_OPEN ?? 0);
const FEW = 10;
const BIDS = 100;
const ROUNDS = 7;
const TARGET = 1.5;

interface Load {
  house: Contract;
  open: number;
  bids: number;
  microseconds: number[];
  gas: number;
}

function cpuMicroseconds(pid: number): number {
  const fields = readFileSync(`/proc/${pid}/stat`, 'utf8').split(') ')[1]!.split(' ');
  return (Number(fields[11]) + Number(fields[12])) * 10_000;
}

async function prepare(network: Network, open: number): Promise<Load> {
  const [chain, folder] = [`open-${open}`, workFolder(network)];
  const [alice, bob] = await Promise.all([keyOf(network, 'alice'), keyOf(network, 'bob')]);
  await network.cli('chain', 'create', chain, '--genesis', `${folder}/${CHAIN}.ini`,
    '--validators', 'node1', '--key', 'alice');
  const { contract } = await until(`${chain} has the contract`, () =>
    network.cli<{ contract: string }>(
      'contract', 'deploy', `${folder}/app/contracts/auction`, '--chain', chain, '--key', 'alice'));
  const house = await Contract.at(new Client({ nodes: [network.nodes[0]!.api], chain }), contract);
  await enrol(house, alice, [bob.address, network.address('dave')], 'seller,bidder');
  const forEachCar = (method: string, ...args: unknown[]) => Promise.all(
    Array.from({ length: open }, (_, i) => house.action(method, [vinOf(i), ...args])));
  await sendAll(house.client, alice, await forEachCar('register', bob.address, CAR));
  await sendAll(house.client, bob, await forEachCar('open', terms()));
  assert.equal((await house.view('listAuctions', ['open']) as bigint[])[0], BigInt(open));
  return { house, open, bids: 0, microseconds: [], gas: 0 };
}

/** The bids are spread evenly over the auctions. From the second round on, each refunds one. */
async function bidRound(load: Load, bidder: Key, pid: number): Promise<void> {
  const { house, open } = load;
  const before = cpuMicroseconds(pid);
  load.gas = 0;
  await inParallel([...Array(BIDS).keys()], 1, async (i) => {
    const options = { amount: String(++load.bids), gasLimit: BID_GAS };
    const { run } = await house.call(bidder, 'bid', [1 + Math.floor(i * open / BIDS)], options);
    load.gas += Number(run!.gas_used) / BIDS;
  });
  load.microseconds.push((cpuMicroseconds(pid) - before) / BIDS);
}

export async function benchmark({ network }: Session): Promise<void> {
  const loads = [await prepare(network, FEW), await prepare(network, MANY)];
  const dave = await keyOf(network, 'dave');
  for (let round = 0; round <= ROUNDS; round++) {
    for (const load of loads) await bidRound(load, dave, network.nodes[0]!.pid);
  }
  const [few, many] = loads.map(({ open, microseconds, gas }) => {
    const sorted = microseconds.slice(1).sort((a, b) => a - b).map(Math.round);
    console.log(`  ${open} open: ${Math.round(gas)} gas; µs for a bid: ${sorted.join(' ')}`);
    return sorted[ROUNDS >> 1]!;
  }) as [number, number];
  console.log(`  the medians' multiple is ${(many / few).toFixed(2)}; the target is ${TARGET}`);
  assert.ok(many / few <= TARGET);
}
