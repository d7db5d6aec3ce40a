// SPDX-License-Identifier: Apache-2.0
//
// What the two benchmarks share.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';

const TICK_US = 10_000;
const SOURCE = `import "@openzeppelin/contracts/token/ERC20/ERC20.sol";
contract Coin is ERC20("Coin", "COIN") {
    constructor(address[] memory holders) { for (uint i; i < holders.length; ++i) _mint(holders[i], 1e30); }
}`;

export function compileCoin() {
  const require = createRequire(import.meta.url);
  const settings = { optimizer: { enabled: true }, outputSelection: { coin: { Coin: ['abi', 'evm.bytecode'] } } };
  const input = JSON.stringify({ language: 'Solidity', sources: { coin: { content: SOURCE } }, settings });
  const read = (path) => ({ contents: readFileSync(require.resolve(path), 'utf8') });
  const { abi, evm } = JSON.parse(require('solc').compile(input, { import: read })).contracts.coin.Coin;
  return { abi, bytecode: `0x${evm.bytecode.object}` };
}

export function cpuUs(pid) {
  const fields = readFileSync(`/proc/${pid}/stat`, 'utf8').split(') ')[1].split(' ');
  return (Number(fields[11]) + Number(fields[12])) * TICK_US;
}

export async function send(url, transactions) {
  const method = 'eth_sendRawTransaction';
  const calls = transactions.map((raw, id) => ({ jsonrpc: '2.0', id, method, params: [raw] }));
  const headers = { 'Content-Type': 'application/json' };
  const answers = await (await fetch(url, { method: 'POST', headers, body: JSON.stringify(calls) })).json();
  assert.deepEqual(answers.filter((answer) => answer.error), []);
}
