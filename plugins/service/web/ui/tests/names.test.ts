// SPDX-License-Identifier: Apache-2.0
// Assets, accounts and chains have one name on every page, and the search finds them by it.
import assert from 'node:assert/strict';
import { formatAddress, Key, parseAddress, type ApiAssetGetResult } from '@vtchain/client';
import type { Page } from 'playwright-core';
import { falsify, open, pay, shows } from './explorer/helpers.js';
import { checkAccessibility, screenshots, test, until, type Network } from './support/index.js';
import { createSubchain } from './wallet.js';

function search(page: Page, network: Network, text: string): Promise<void> {
  return open(page, network, `main/search?q=${encodeURIComponent(text)}`);
}

async function leadsTo(page: Page, network: Network, text: string, view: string): Promise<void> {
  await search(page, network, text);
  await page.waitForURL(({ hash }) => hash === `#/${view}`);
}

async function issue(network: Network, key: string, symbol: string, to: string): Promise<string> {
  const name = `${network.address(key)}/${symbol}`;
  await network.cli('asset', 'register', symbol, '--decimals', '2', '--key', key);
  await network.cli('asset', 'issue', to, '850', name, '--key', key, '--wait', 'executed');
  return (await network.cli<{ id: string }>('asset', 'show', name)).id;
}

test('names: look-alike assets differ, and are found', async ({ page, network }) => {
  const shop = Key.generate().address;
  const real = await issue(network, 'carol', 'COIN', shop);
  assert.equal((await network.client().call('asset.get', { asset: real })).label, undefined);
  const fake = await issue(network, 'dave', 'C0IN', shop);
  const labels = [`COIN#${real.slice(0, 16)}`, `C0IN#${fake.slice(0, 16)}`] as const;
  const shown = await network.cli<ApiAssetGetResult>('asset', 'show', labels[0]);
  assert.deepEqual([shown.id, shown.symbol, shown.label], [real, 'COIN', labels[0]]);
  await network.indexed();

  await open(page, network, `main/account/${shop}`);
  await shows(page, 'Proven', ...labels.map((label) => `850 ${label}`));
  await screenshots(page, 'names-look-alikes');
  for (const text of [
    labels[1].toLowerCase(), fake.slice(0, 8), `${fake.slice(0, 8)}…${fake.slice(-6)}`,
    `C0IN (${fake.slice(0, 8)}…)`,
  ]) {
    await leadsTo(page, network, text, `main/asset/${fake}`);
  }
  await page.getByRole('heading', { name: `Asset ${labels[1]}` }).waitFor();
  await search(page, network, 'COIN@trade');
  await shows(page, 'Nothing was found');
});

test('names: references and outside ids are found', async ({ page, network }) => {
  const [bob, outside] = [network.address('bob'), 'e7'.repeat(32)];
  const paid = await pay(network, bob, '1', '--memo', 'Names-订单-7');
  const quoting = await pay(network, bob, '1', '--memo', `0x${outside}`);
  await pay(network, bob, '1', '--memo', paid);
  await pay(network, bob, '1', '--memo', '1');
  await network.indexed();
  await leadsTo(page, network, 'NAMES-订单-7', `main/tx/${paid}`);
  await leadsTo(page, network, outside, `main/tx/${quoting}`);
  await leadsTo(page, network, paid, `main/tx/${paid}`);
  await search(page, network, '1');
  await shows(page.getByRole('table'), 'Block', 'Payment');
  await checkAccessibility(page);
  await screenshots(page, 'names-search');
});

test('names: chains and accounts read the same everywhere', async ({ page, network }) => {
  const payee = Key.generate().address;
  const there = formatAddress(parseAddress(payee), 'vs');
  await createSubchain(network, 'named');
  await network.cli('move', 'send', payee, '2', '--to-chain', 'named', '--key', 'dave');
  await network.indexed();
  await open(page, network, `main/account/${network.address('dave')}`);
  await page.getByRole('link', { name: 'Escrow of the chain named' }).first().click();
  await shows(page, 'Escrow of the chain named', '2 BVC');
  const voucher = await until('the funds have arrived', () =>
    network.client('named').call('asset.get', { asset: 'BVC@main' }));
  await search(page, network, 'bvc@main');
  await until('the search has led to the voucher, or lists it', async () =>
    page.url().endsWith(voucher.id) || await page.locator(`a[href$="${voucher.id}"]`).count() > 0);

  await falsify<ApiAssetGetResult>(page, 'asset.get', (result) => {
    Object.assign(result, { issuer: payee, origin_name: undefined });
  });
  await open(page, network, 'named/trust');
  await open(page, network, `named/asset/${voucher.id}`);
  await page.getByRole('definition').getByRole('link', { name: there }).waitFor();
  await page.getByRole('definition').getByText('main', { exact: true }).waitFor();

  const hole = formatAddress(new Uint8Array(21));
  await search(page, network, '销毁地址');
  await page.locator(`a[href="#/main/account/${hole}"]`).click();
  await shows(page, 'Burn address', 'Nobody has its key');
  await screenshots(page, 'names-burn-address');
});

test('names: the root address welcomes whoever sees no chain', async ({ page, network }) => {
  await falsify<unknown[]>(page, 'chain.list', (result) => result.splice(0));
  await page.goto(new URL('/', network.urls.explorer).href);
  await shows(page, 'Welcome to VTChain', 'Sign in', 'Open the wallet');
  await checkAccessibility(page);
  await screenshots(page, 'names-entrance');
});
