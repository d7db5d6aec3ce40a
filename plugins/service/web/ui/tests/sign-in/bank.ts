// SPDX-License-Identifier: Apache-2.0
// Turns the tests' network into a bank's: listed chains, sign-in, a provider and a shop.
import { appendFileSync, readFileSync, writeFileSync } from 'node:fs';
import { Client } from '@vtchain/client';
import { Hosts } from '../support/hosts.js';
import { until, type Network } from '../support/index.js';
import { urlOf } from '../support/network.js';
import { CLIENT_ID, IdentityProvider, listen } from './provider.js';

export interface Bank {
  /** The origins of the explorer and of the shop. */
  site: string;
  shop: string;
  /** The URL of the node's API. */
  node: string;
  provider: IdentityProvider;
  /** The contract of the application `counter`. */
  counter: string;
  /** A client that may do everything. */
  staff(chain?: string): Client;
}

const SHOP_PAGE = '<!doctype html><html lang="en"><title>Shop</title>'
  + '<link rel="icon" href="data:,">'
  + '<button id="buy">Buy</button><script type="module" src="shop.js"></script>';

async function writeCounter(network: Network): Promise<void> {
  await network.cli('app', 'new', 'counter', '--template', 'counter');
  appendFileSync('counter/contracts/counter/contract.ini', '\n[customers]\nviews = get\n');
}

/** On the hosts, the deployment file says all that `open` otherwise does by hand. */
async function redeploy(hosts: Hosts, provider: IdentityProvider, shop: string): Promise<string> {
  const listed = { access: 'listed', sign_in: 'own' };
  await writeCounter(hosts);
  appendFileSync('counter/app.ini',
    '[enrolment]\nroles = member\nlabels = Member\nlabels_zh = 会员\n');
  await hosts.change({
    'chain.main': listed,
    'chain.trade': listed,
    pages: { outside_sites: shop },
    oidc: { issuer: provider.issuer, audience: CLIENT_ID },
    groups: { auditors: '*:read+subscribe' },
    'application.counter': { folder: 'counter' },
  });
  const { version } = await hosts.client().call('app.status', { name: 'counter' });
  return version!.contracts[0]!;
}

async function createChains(network: Network): Promise<string> {
  const schemes = async () => (await network.client().call('chain.params', {})).parameters
    .find(({ name }) => name === 'chain.signatures')!.value;
  await network.cli('chain', 'set', 'main', `chain.signatures=${await schemes()}, passkey`,
    '--at', '+100', '--key', 'alice');
  const alice = (await network.cli('key', 'address', 'alice', '--subchain')).address as string;
  writeFileSync('market.ini', `[chain]\nname = market\nparent = main\nrules = 4\nconsensus = pbft
genesis_time = ${Date.now()}\nblock_interval = 100ms\n[economy]\ntoken = TIN\ntoken_supply = 1000
[governors]\nalice = ${alice}\n[genesis]\n${alice} = 1000 TIN\n`);
  await network.cli('chain', 'create', 'market', '--genesis', 'market.ini', '--key', 'alice',
    '--validators', 'node1');
  await writeCounter(network);
  await network.cli('app', 'prepare', '--chain', 'main');
  const { contracts } = await network.cli<{ contracts: { counter: { address: string } } }>(
    'app', 'publish', 'counter', '--chain', 'main', '--key', 'alice');
  await until('the chain has passkeys', async () => (await schemes()).includes('passkey'));
  return contracts.counter.address;
}

async function open(network: Network): Promise<Bank> {
  const site = new URL(network.urls.explorer).origin;
  const node = urlOf(network.nodes[0]!.api);
  const ini = `${network.dir}/node1/node.ini`;
  const provider = await IdentityProvider.start(site);
  const shop = await listen(({ url }, response) => {
    response.setHeader('Content-Type', url === '/' ? 'text/html' : 'text/javascript');
    response.end(url === '/' ? SHOP_PAGE : readFileSync('shop.js'));
  });
  if (network instanceof Hosts) {
    const counter = await redeploy(network, provider, shop);
    return { site, shop, node, provider, counter, staff: (chain) => network.client(chain) };
  }
  const counter = await createChains(network);
  const { token } = await network.cli<{ token: string }>('access', 'token', 'tests',
    '--config', ini, '--rights', '*:all');
  await network.cli('access', 'group', 'auditors', '--config', ini, '--rights', '*:read+subscribe');
  await network.kill();
  writeFileSync(ini, readFileSync(ini, 'utf8').replace(/^sign_in.*\n/gm, '').replace('[api]\n',
    `[api]\nsign_in = ${site}, ${shop}\nsign_in_rights = main:own, market:own\nsign_in_max = 1h
anonymous = read, submit, subscribe
origins = ${shop}\noidc_issuer = ${provider.issuer}\noidc_audience = ${CLIENT_ID}\n`));
  // With `origins`, the node no longer trusts local callers.
  process.env.VTCHAIN_TOKEN = token;
  await network.restart();
  const staff = (chain = 'main') => new Client({ nodes: [node], chain, token });
  for (const { name } of await staff().call('chain.list', {})) {
    await network.cli('read-policy', 'set', name, '--access=listed', '--certificates=nobody',
      '--key', 'alice', '--wait', 'executed');
  }
  return { site, shop, node, provider, counter, staff };
}

let opened: Promise<Bank> | undefined;

export function bankOf(network: Network): Promise<Bank> {
  return (opened ??= open(network));
}

/** Makes the manual's example the shop's script, and returns the example. */
export function buildShop(values: Record<string, string>): string {
  const manual = readFileSync(`${process.env.VT_TEST_SRC_DIR}/docs/sign-in.md`, 'utf8');
  const example = /^## Outside sites$.*?^```js\n(.*?)\n```$/ms.exec(manual)![1]!;
  writeFileSync('shop.js',
    Object.entries(values).reduce((text, [from, to]) => text.replace(from, to), example));
  return example;
}
