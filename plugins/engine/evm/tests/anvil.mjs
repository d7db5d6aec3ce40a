// SPDX-License-Identifier: Apache-2.0
//
// An anvil of Osaka on a free loopback port, which mines only when told to.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readFileSync, readdirSync, realpathSync } from 'node:fs';
import { Agent, request } from 'node:http';
import { createInterface } from 'node:readline';
import { text } from 'node:stream/consumers';

export const CHAIN = 31337;

/** The processor time of a process, its threads and its children, on Linux. */
function cpuNs(pid) {
  return readdirSync(`/proc/${pid}/task`).reduce((sum, thread) => {
    const read = name => readFileSync(`/proc/${pid}/task/${thread}/${name}`, 'utf8').split(' ').filter(Boolean);
    try {
      return read('children').reduce((all, child) => all + cpuNs(child), sum + Number(read('schedstat')[0]));
    } catch (error) {
      if (error.code === 'ENOENT' || error.code === 'ESRCH') return sum; // A borrowed thread has ended.
      throw error;
    }
  }, 0);
}

export async function startAnvil() {
  const program = process.env.PATH.split(':').map(folder => `${folder}/anvil`).find(existsSync);
  const child = spawn(realpathSync(program), [
    '--host', '127.0.0.1', '--port', '0', '--hardfork', 'osaka', '--chain-id', String(CHAIN), '--no-mining',
    '--enable-tx-gas-limit', '--gas-limit', '1000000000', '--base-fee', '0', '--disable-min-priority-fee',
    '--prune-history', '2', '--transaction-block-keeper', '8',
  ], { stdio: ['ignore', 'pipe', 'inherit'] });
  process.on('exit', () => child.kill());
  for (const signal of ['SIGINT', 'SIGTERM']) {
    process.on(signal, () => process.exit(1));
  }
  const port = await new Promise((resolve, reject) => {
    child.on('exit', () => reject(new Error('anvil has ended before it listened')));
    createInterface(child.stdout).on('line', line => {
      if (line.startsWith('Listening on')) {
        resolve(line.split(':').pop());
      }
    });
  });
  const agent = new Agent({ keepAlive: true });
  const message = ([method, ...params], id) => ({ jsonrpc: '2.0', id, method, params });

  /** Each call is a method and its parameters. They run in any order. */
  async function attempt(...calls) {
    const sent =
      request({ host: '127.0.0.1', port, agent, method: 'POST', headers: { 'content-type': 'application/json' } });
    sent.end(JSON.stringify(calls.map(message)));
    const [response] = await once(sent, 'response');
    return JSON.parse(await text(response)).sort((a, b) => a.id - b.id);
  }

  async function ask(...calls) {
    return (await attempt(...calls)).map(({ id, result, error }) => {
      if (error) {
        throw new Error(`${calls[id][0]}: ${error.message}`);
      }
      return result;
    });
  }

  return { attempt, ask, cpuNs: () => cpuNs(child.pid) };
}
