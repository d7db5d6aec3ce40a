// SPDX-License-Identifier: Apache-2.0
// The auction's contract, as programs use it.
import { randomBytes } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { Contract, Key, type Action, type Client } from '@vtchain/client';
import type { Network } from '../support/index.js';

export const CHAIN = 'cars';
export const CAR = { model: 'Sample', year: 2020, kilometres: 0, photos: [] };
/** Enough for a bid that also sells the car, and has to load the contract. */
export const BID_GAS = 250_000_000;
const ACTIONS_AT_ONCE = 32;
const YEAR_MS = 365 * 86_400_000;

export interface Lot {
  auction: { state: string; bids: number; best: { bidder: string; price: bigint } | null };
}

/** The folder in which dev.sh has worked. */
export function workFolder(network: Network): string {
  return `${network.dir}/apps/auction`;
}

export function keyOf(network: Network, name: string): Promise<Key> {
  return Key.parse(readFileSync(network.keyFile(name), 'utf8'));
}

export async function openHouse(network: Network): Promise<Contract> {
  const folder = `${workFolder(network)}/app/contracts/auction`;
  const { contract } = await network.cli<{ contract: string }>(
    'contract', 'show', folder, '--chain', CHAIN);
  return Contract.at(network.client(CHAIN), contract);
}

/** A VIN that needs no check digit. */
export function vinOf(number: number): string {
  return `W0SAMPLE${String(number).padStart(9, '0')}`;
}

/** Prices are in smallest units. */
export function terms(changes: object = {}) {
  return {
    currency: 'YUAN', start: 100n, reserve: 100n, step: 1n, seconds: 86_400, extension: 0,
    ...changes,
  };
}

/** Does the work for each item in order, with at most `width` of them under way. */
export async function inParallel<T>(
  items: readonly T[],
  width: number,
  work: (item: T, index: number) => Promise<unknown>,
): Promise<void> {
  const queue = items.entries();
  await Promise.all(Array.from({ length: width }, async () => {
    for (const [index, item] of queue) await work(item, index);
  }));
}

/** Sends many actions in few transactions. A gas limit saves simulating each of them. */
export async function sendAll(client: Client, key: Key, actions: Action[]): Promise<void> {
  const batches = Array.from({ length: Math.ceil(actions.length / ACTIONS_AT_ONCE) }, (_, i) =>
    actions.slice(i * ACTIONS_AT_ONCE, (i + 1) * ACTIONS_AT_ONCE));
  await inParallel(batches, 2, (batch) => client.send(key, batch, { gasLimit: 400_000_000 }));
}

/** Gives each account a certificate of its own with these roles, and admits it. */
export async function enrol(house: Contract, operator: Key, accounts: string[], roles: string) {
  const { client } = house;
  const not_after_ms = BigInt(Date.now() + YEAR_MS);
  await inParallel(accounts, 32, async (account) => {
    const id = randomBytes(32).toString('hex');
    await client.send(operator, {
      kind: 'certificate',
      payload: { state: 'good', reason: 'unspecified', id, not_after_ms, roles: 0, name: 'sample' },
    });
    const payload = { account, certificate: id, roles };
    await client.send(operator, { kind: 'participant', payload });
  });
  await sendAll(client, operator, await Promise.all(accounts.map((account, i) =>
    house.action('admit', [account, `Sample ${i}`]))));
}
