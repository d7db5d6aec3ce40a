// SPDX-License-Identifier: Apache-2.0
// A small auction for the tests of links, live pages and notices.
import { appendFileSync, writeFileSync } from 'node:fs';
import type { Frame, Page } from 'playwright-core';
import { until, type Network } from './support/index.js';

const FOLDER = 'sale/contracts/counter';

const FILES = {
  [`${FOLDER}/contract.js`]: `import { event } from 'vtchain';
    export default class Sale {
      static methods = { bid: '(price: int, loser: address)', nudge: '()' };
      Bid = event({ price: 'int' });
      Outbid = event({ price: 'int', loser: 'address' });
      bid(price, loser) { this.Bid.emit({ price }); this.Outbid.emit({ price, loser }); }
      nudge() {}
    }`,
  [`${FOLDER}/wording.ini`]: `[event.Outbid]
en = Somebody has bid {price}, which is more than you.
zh = 有人出价 {price}，高于您的出价。
notify = loser
`,
  'sale/web/index.html': `<!doctype html><html><title>Sale</title><main><h1>Sale</h1>
    <a href="#/lot/1">One</a> <a href="#/lot/二?a=1&b=2%25">Two</a> <output></output></main>
    <script>
      const seen = [];
      const show = () => document.querySelector('output').value = 'at ' + vtchain.route;
      addEventListener('hashchange', show);
      show();
      vtchain.on('event', ({ name, fields }) => seen.push(name + fields.price));
      vtchain.on('transaction', () => seen.push('.'));
    </script>`,
};

let published: Promise<string> | undefined;

async function publish(network: Network): Promise<string> {
  await network.cli('app', 'prepare', '--chain', 'main');
  await network.cli('app', 'new', 'sale', '--title', 'A sale with a rather long title');
  for (const [path, text] of Object.entries(FILES)) writeFileSync(path, text);
  appendFileSync(`${FOLDER}/contract.ini`, '\n[customers]\nevents = Bid\n');
  const { contracts } = await network.cli<{ contracts: { counter: { address: string } } }>(
    'app', 'publish', 'sale', '--chain', 'main', '--key', 'alice');
  return contracts.counter.address;
}

export async function callSale(network: Network, ...words: string[]): Promise<void> {
  const contract = await (published ??= publish(network));
  await network.cli('contract', 'call', contract, ...words, '--key', 'alice');
}

export function bid(network: Network, price: number, loser = 'erin'): Promise<void> {
  return callSale(network, 'bid', String(price), network.address(loser));
}

export function frameOf(page: Page): Promise<Frame> {
  return until('the page runs', async () => {
    const frame = page.frames()[1];
    return (await frame?.evaluate('typeof seen')) === 'object' ? frame : undefined;
  });
}

export async function openSale(network: Network, page: Page): Promise<Frame> {
  await (published ??= publish(network));
  await page.goto(`${network.urls.apps}#/main/sale`);
  return frameOf(page);
}

/** Waits until the page has got exactly these events; a dot is a `transaction`. */
export async function sees(frame: Frame, events: string): Promise<void> {
  await until(`the page has seen ${events}`, async () => {
    const seen = await frame.evaluate<string>('seen.join(" ")');
    if (seen !== events) throw new Error(`it has seen ${seen}`);
    return true;
  });
}
