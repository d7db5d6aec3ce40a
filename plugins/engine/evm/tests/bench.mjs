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

/** Code that repeats a statement until its gas is spent. */
function loop(statement, setup = '') {
  const start = op('PUSH2') + digits(setup.length / 2, 2);
  return setup + op('JUMPDEST') + statement.repeat(Math.ceil(400 / statement.length)) + op('JUMP', start);
}

/** Each result is the first operand of the next round, or is dropped. */
const chained = (name, first, second) => loop(op('DUP2') + op('SWAP1') + op(name), push(second) + push(first));
const dropped = (name, ...operands) => loop(op(`DUP${operands.length}`).repeat(operands.length) + op(name) + op('POP'),
  operands.map(push).reverse().join(''));

function worstPrograms() {
  const random = new Random('worst');
  const large = bits => random.bits(bits) | (1n << BigInt(bits - 1));
  const negative = number => 2n ** 256n - number;
  const fresh = op('GAS');
  const unpredictable = Array.from({ length: 12000 }, () =>
    op(random.pick(['PC', 'GAS', 'MSIZE', 'PUSH0', 'CALLER'])) + op('POP')).join('');
  const initcode = op('MSTORE', 49120, 0);
  return {
    'JUMPDEST': loop(op('JUMPDEST')),
    'unpredictable cheap opcodes': loop(unpredictable),
    'MUL': chained('MUL', large(256) | 1n, large(256) | 1n),
    'SAR': dropped('SAR', 77, large(256)),
    'DIV by 60 bits': dropped('DIV', large(256), large(60)),
    'DIV by 100 bits': dropped('DIV', large(256), large(100)),
    'SDIV by 100 bits': dropped('SDIV', negative(large(255)), negative(large(100))),
    'SMOD by 100 bits': dropped('SMOD', negative(large(255)), negative(large(100))),
    'ADDMOD by 100 bits': dropped('ADDMOD', large(256), large(256), large(100)),
    'MULMOD by 100 bits': dropped('MULMOD', large(256), large(256), large(100)),
    'MULMOD by 160 bits': dropped('MULMOD', large(256), large(256), large(160)),
    'MULMOD by 250 bits': dropped('MULMOD', large(256), large(256), large(250)),
    'EXP': dropped('EXP', large(256) | 1n, negative(1n)),
    'KECCAK256 of nothing': dropped('KECCAK256', 0, 0),
    'KECCAK256 of 8 KiB': dropped('KECCAK256', 0, 8192),
    'MCOPY of 1 MiB': loop(op('MCOPY', 1, 0, 2 ** 20)),
    'TSTORE of new slots': loop(op('TSTORE', fresh, 1)),
    'SLOAD of new slots': loop(op('SLOAD', fresh) + op('POP')),
    'SSTORE of one slot': loop(op('SSTORE', 0, fresh)),
    'SELFBALANCE': loop(op('SELFBALANCE') + op('POP')),
    'LOG0': loop(op('LOG0', 0, 0)),
    'CALL of a contract': loop(op('CALL', fresh, BigInt(HELPER), 0, 0, 0, 0, 0) + op('POP')),
    'CALL of itself': loop(op('CALL', fresh, op('ADDRESS'), 0, 0, 0, 0, 0) + op('POP')),
    'CREATE with 48 KiB': loop(op('CREATE', 0, 0, 49152) + op('POP'), initcode),
    'CREATE2 with 48 KiB': loop(op('CREATE2', 0, 0, 49152, fresh) + op('POP'), initcode),
  };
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
for (const [name, code] of Object.entries(worstPrograms())) {
  install(code);
  runner.setAccount(HELPER, { code: op('STOP') });
  report(name, await measure({ gas: GAS / 4 }));
}
report('STATICCALL of uncached 24 KiB', await measureColdCode());
process.exit(0);
