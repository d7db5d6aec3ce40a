// SPDX-License-Identifier: Apache-2.0
import assert from 'node:assert/strict';
import type { Network } from './network.js';

/**
 * The type, the state and the steps of the work that an account's newest transaction of a kind
 * belongs to. The transactions of its steps must give the same answer.
 */
export async function newestProcess(network: Network, address: string, kind: string) {
  const node = network.client();
  const { txs } = await node.call('tx.list', { address });
  const { id } = txs.find(({ tx }) => tx.kind === kind)!.tx;
  const { process } = await node.call('tx.process', { id });
  for (const { tx } of process!.steps) {
    const other = tx ? (await node.call('tx.process', { id: tx })).process! : process!;
    // The report of a batch belongs to several withdrawals.
    if (other.title.en.startsWith('Joint payout')) assert.equal(other.state, process!.state);
    else assert.deepEqual(other, process);
  }
  const steps = process!.steps.map(({ step, tx, outside }) => (tx || outside ? step : `${step}?`));
  return [process!.type, process!.state, ...steps].join(' ');
}
