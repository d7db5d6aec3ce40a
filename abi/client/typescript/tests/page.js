// SPDX-License-Identifier: Apache-2.0
// Runs in the browser: it pays, hears of the payment, and proves it.
import { Client, Key, LightClient, parseGenesis } from '@vtchain/client';

async function run({ nodes, genesis, chainId, keyFile }) {
  const client = new Client({ nodes, chain: 'trade' });
  const [key, recipient] = [await Key.parse(keyFile), Key.generate('ed25519')];
  const payment = { to: recipient.address, amount: '2.5' };
  const { id, height } = await client.transfer(key, payment, { wait: 'executed' });
  const events = client.events(['transaction'], { after: String(height - 1) });
  const { value: event } = await events.next();
  await events.return();
  // The network fails once.
  const sent = [];
  const failingOnce = async (url, init) => {
    const last = init.headers['Last-Event-ID'];
    if (last && sent.push(last) === 1) throw new TypeError('Failed to fetch');
    return fetch(url, init);
  };
  const { id: block } = await client.call('block.get', { height: height - 1 });
  const resumed = new Client({ nodes, chain: 'trade', fetch: failingOnce })
    .events(['transaction'], { after: `${height - 1}@${block}` });
  const { value: again } = await resumed.next();
  await resumed.return();
  const light = new LightClient({ nodes, checkpoint: parseGenesis(genesis, chainId) });
  return {
    isHeard: event.data.tx.id === id,
    isResumed: again.data.tx.id === id,
    namesBlock: sent.map((last) => last.endsWith(block)),
    code: (await light.transaction(id)).receipt.code,
    units: String((await light.balance(recipient.address)).value),
  };
}

const task = await (await fetch('/task')).json();
const result = await run(task).catch((error) => ({ error: error.stack }));
await fetch('/result', { method: 'POST', body: JSON.stringify(result) });
