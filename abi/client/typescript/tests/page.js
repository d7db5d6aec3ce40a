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
  const light = new LightClient({ nodes, checkpoint: parseGenesis(genesis, chainId) });
  return {
    isHeard: event.data.tx.id === id,
    code: (await light.transaction(id)).receipt.code,
    units: String((await light.balance(recipient.address)).value),
  };
}

const task = await (await fetch('/task')).json();
const result = await run(task).catch((error) => ({ error: error.stack }));
await fetch('/result', { method: 'POST', body: JSON.stringify(result) });
