// SPDX-License-Identifier: Apache-2.0
import { Client, loadKey } from '@vtchain/client/node';
import { SamplerClient, type Sample } from './sampler_client.js';

const [node, address, keyFile] = process.argv.slice(2) as [string, string, string];
const client = new Client({ nodes: [node] });
const key = await loadKey(keyFile);
const sampler = await SamplerClient.at(client, address);
const leaf = { weight: null, next: null, leaves: [] };
const sample: Sample = await sampler.echo({
  flag: true, small: -7, large: -(2n ** 63n), funds: 2n ** 128n - 1n, huge: -(10n ** 40n),
  price: '-12.50', text: 'a"\\\n%s é', data: Uint8Array.of(0, 255), holder: key.address,
  coin: 'BVC', class: 'ON_HOLD', no_limit: null, grid: [[2n ** 53n + 1n], []],
  states: ['open', null], tree: { weight: 1n, next: leaf, leaves: [leaf] },
}, { caller: key.address });

const kept = await sampler.keep(key, sample, { amount: '2', onSigned: () => console.log('signed') });
console.log(`result ${kept.result}`);
for (const { fields } of kept.events) console.log(`paid ${fields.paid}`);
for await (const { events } of sampler.events({ from: Number(kept.height) })) {
  if (events[0]?.fields.state === 'ON_HOLD') console.log('on hold');
  break;
}
await sampler.import(key, 1);
await client.send(key, [await sampler.importAction(2), await sampler.importAction(3)]);
if (await sampler.totalOf(null) === null) console.log(`total ${await sampler.totalOf(key.address)}`);

// @ts-expect-error: this method is not payable.
export const wrong = () => sampler.import(key, 1, { amount: '1' });
