// SPDX-License-Identifier: Apache-2.0
//
// bench.mjs RUNNER TOOLS: measures processor time, by the method in ../README.md.
// TOOLS is the folder that has node_modules/solc.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { resolve } from 'node:path';
import { CHAIN, startAnvil } from './anvil.mjs';
import { Random, op, push } from './programs.mjs';
import { Runner, digits, hex } from './runner.mjs';
import { loop, worstPrograms } from './worst.mjs';

const GAS = 16000000;
const SECRET = 1;
const ROUNDS = 5;
const KERNELS = { sieve: 20000, sort: 300, fibonacci: 21, hashes: 20000, field: 50000, roots: 2000 };
const [TARGET, HELPER, HOLDER] = ['aa', 'bb', 'cc'].map(byte => `0x${byte.repeat(20)}`);

const runner = new Runner(process.argv[2]);
const transaction = fields => runner.transaction(SECRET, { chain: CHAIN, gas: GAS, to: TARGET, ...fields });
const print = (name, ...cells) =>
  console.log(name.padEnd(36) + cells.map(cell => (cell.toFixed?.(2) ?? cell).padStart(12)).join(''));

function compile() {
  const solc = createRequire(resolve(process.argv[3], 'package.json'))('solc');
  const content = readFileSync(new URL('Workloads.sol', import.meta.url), 'utf8');
  const settings = { optimizer: { enabled: true },
    outputSelection: { all: { '*': ['evm.deployedBytecode.object', 'evm.methodIdentifiers'] } } };
  const { contracts, errors } =
    JSON.parse(solc.compile(JSON.stringify({ language: 'Solidity', sources: { all: { content } }, settings })));
  assert.ok(contracts, JSON.stringify(errors));
  return Object.values(contracts.all).map(({ evm }) => ({
    code: evm.deployedBytecode.object,
    data: (method, ...args) => hex(evm.methodIdentifiers[method] + args.map(arg => digits(arg, 32)).join('')),
  }));
}

function install(code) {
  runner.ask('reset', 1, 0);
  runner.ask('block', CHAIN, 1, 1, GAS, 0, 0, 0, 1);
  runner.setAccount(TARGET, { code, balance: GAS });
}

/** The fastest round, since other work on the machine only ever adds time. */
async function fastest(measure) {
  const results = [];
  while (results.length < ROUNDS) {
    results.push(await measure());
  }
  return results.reduce((best, result) => (result.ns < best.ns ? result : best));
}

async function measure(fields, repeats = 1) {
  const raw = await transaction(fields);
  const result = await fastest(() => runner.ask('measure', raw, repeats));
  assert.ok(!result.invalid, result.invalid);
  return { ...result, ns: result.ns / repeats };
}

async function compareWithAnvil(kernels) {
  const anvil = await startAnvil();
  const call = data => fastest(async () => {
    const start = anvil.cpuNs();
    const [output] = await anvil.ask(['eth_call', { to: TARGET, gas: hex(GAS), data }, 'latest']);
    await anvil.ask(['eth_chainId']); // The kernel counts a thread's time once that thread sleeps.
    return { output, ns: anvil.cpuNs() - start };
  });
  install(kernels.code);
  await anvil.ask(['anvil_setCode', TARGET, hex(kernels.code)]);
  const overhead = (await call(kernels.data('fibonacci(uint256)', 0))).ns;
  print('computation', 'Mgas', 'ms', 'anvil ms', 'ratio');
  for (const [name, size] of Object.entries(KERNELS)) {
    const data = kernels.data(`${name}(uint256)`, size);
    const ours = await measure({ data });
    const theirs = await call(data);
    assert.equal(ours.output, theirs.output);
    print(name, ours.gas / 1e6, ours.ns / 1e6, (theirs.ns - overhead) / 1e6, ours.ns / (theirs.ns - overhead));
  }
}

/** Returns the nanoseconds for each unit of gas. */
async function measureTransfer(token) {
  install(token.code);
  const { sender } =
    await runner.ask('run', await transaction({ data: token.data('mint(address,uint256)', HOLDER, 9) }));
  runner.ask('run', await transaction({ nonce: 1, data: token.data('mint(address,uint256)', sender, 9) }));
  const { ns, gas, outcome } =
    await measure({ nonce: 2, data: token.data('transfer(address,uint256)', HOLDER, 1) }, 500);
  assert.equal(outcome, 0);
  return ns / gas;
}

/** Each call finds 24 KiB of code that is not in the cache. */
async function measureColdCode() {
  const count = 1000;
  const first = 0x10000;
  const filler = Array.from({ length: 767 }, (_, i) => digits(new Random(i).bits(256), 32)).join('');
  install(loop(op('STATICCALL', 0, op('DUP5'), 0, 0, 0, 0) + op('POP') + op('ADD', 1), push(first)));
  for (let i = 0; i < count; i++) {
    runner.setAccount(hex(first + i), { code: digits(i, 32) + filler });
  }
  return runner.ask('measure', await transaction({ gas: count * 2600 }), 1);
}

const [kernels, token] = compile();
await compareWithAnvil(kernels);
const ordinary = await measureTransfer(token);
const report = (name, { ns, gas }) => print(name, ns / gas, ns / gas / ordinary);
print('\nworkload', 'ns/gas', 'ratio');
print('signed ERC-20 transfer', ordinary, 1);
for (const [name, code] of Object.entries(worstPrograms(HELPER))) {
  install(code);
  runner.setAccount(HELPER, { code: op('STOP') });
  report(name, await measure({ gas: GAS / 4 }));
}
report('STATICCALL of uncached 24 KiB', await measureColdCode());
process.exit(0);
