// SPDX-License-Identifier: Apache-2.0
//
// bench-blocks.js URL PID [PATTERN]: the node's CPU time for a block's gas of ERC-20 transfers, and of each of the
// worst programs whose name matches. It fails if one takes more than five times as long.
import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import * as viem from 'viem';
import { privateKeyToAccount } from 'viem/accounts';
import { compileCoin, cpuUs, send } from './bench.js';
import { connect, done, until } from './common.js';
import { Programs, Random, op } from './programs.mjs';
import { digits } from './runner.mjs';
import { loop, worstPrograms } from './worst.mjs';

const TARGET = 5;
const BATCH = 50;
const HOLDERS = 300;
const CALLEES = 60; // They do not fit into the node's cache of 1 MiB.
const CODE_MAX = 24576;
const BN254_G2 = '198e9393920d483a7260bfb731fb5d25f1aa493335a9e71297e485b7aef312c2'
  + '1800deef121f1e76426a00665e5c4479674322d4f75edadd46debd5cd992f6ed'
  + '090689d0585ff075ec9e99ad690c3395bc4b313370b38ef355acdadcd122975b'
  + '12c85ea5db8c6deb4aab71808dcb408fe3d1e7690c43d37b4ce6cc0166fa7daa';
const BLS_G1 = '97f1d3a73197d7942695638c4fa9ac0fc3688c4f9774b905a14e3a3f171bac586c55e83ff97a1aeffb3af00adb22c6bb';

const [url, pid, pattern = ''] = process.argv.slice(2);
const client = await until(() => connect(url, 0).catch(() => null));
const blockGas = (await client.getBlock()).gasLimit;
const maxFeePerGas = 2n * await client.getGasPrice();
const random = new Random('blocks');
const nonces = new Map();
const words = (...numbers) => numbers.map((number) => digits(number, 32)).join('');
const times = (count, make) => Array.from({ length: Number(count) }, (_, i) => make(i));

async function sign(fields, sender = client.account) {
  if (!nonces.has(sender)) nonces.set(sender, await client.getTransactionCount(sender));
  const nonce = nonces.get(sender);
  nonces.set(sender, nonce + 1);
  return sender.signTransaction({ chainId: client.chain.id, maxFeePerGas, nonce, ...fields });
}

/** Runs pairs of a transaction and its sender. Returns their receipts, and the node's time until it is idle again. */
async function run(orders) {
  const raw = [];
  for (const order of orders) raw.push(await sign(...order));
  const fromBlock = await client.getBlockNumber({ cacheTime: 0 });
  const before = cpuUs(pid);
  for (let i = 0; i < raw.length; i += BATCH) await send(url, raw.slice(i, i + BATCH));
  const last = orders.at(-1)[1] ?? client.account;
  do await sleep(250);
  while (await client.getTransactionCount(last) < nonces.get(last));
  await sleep(500);
  const us = cpuUs(pid) - before;
  const receipts = [];
  for (let height = fromBlock + 1n; receipts.length < raw.length; height++) {
    const params = [viem.toHex(height)];
    receipts.push(...await until(() => client.request({ method: 'eth_getBlockReceipts', params })));
  }
  return { receipts, ns: 1000 * us / receipts.reduce((sum, { gasUsed }) => sum + Number(gasUsed), 0) };
}

async function succeed(orders) {
  const result = await run(orders);
  assert.deepEqual(result.receipts.filter(({ status }) => status !== '0x1'), []);
  return result;
}

async function deploy(codes) {
  const loader = op('SUB', op('CODESIZE'), 13) + op('DUP1') + op('CODECOPY', 0, 13, '') + op('RETURN', 0, '');
  const { receipts } = await succeed(codes.map((code) =>
    [{ data: `0x${loader.padEnd(26, '0')}${code}`, gas: BigInt(100_000 + 120 * code.length) }]));
  return receipts.map((receipt) => receipt.contractAddress);
}

/** Returns a function that measures a block's gas of transfers, each from one holder to another. */
async function prepareTransfers() {
  const holders = times(HOLDERS, (i) => privateKeyToAccount(viem.keccak256(viem.toHex(i))));
  const args = [holders.map((holder) => holder.address)];
  const to = (await done(client, client.deployContract({ ...compileCoin(), args }))).contractAddress;
  await succeed(args[0].map((holder) => [{ to: holder, gas: 21_000n, value: 2_000_000n * maxFeePerGas }]));
  const transfer = (i) => {
    const recipient = args[0][(i + 1 + random.below(HOLDERS - 1)) % HOLDERS];
    const data = viem.encodeFunctionData({ abi: viem.erc20Abi, functionName: 'transfer', args: [recipient, 1n] });
    return [{ to, data, gas: 40_000n }, holders[i % HOLDERS]];
  };
  return async () => (await succeed(times(blockGas / 34_500n, transfer))).ns;
}

/** The slowest inputs that precompile_bench.py finds in Osaka, for the slowest precompiles. */
async function worstPrecompiles() {
  const ask = async (address, input) =>
    (await client.call({ to: `0x${digits(address, 20)}`, data: `0x${input}` })).data;
  const point = async () => (await ask(7, words(1, 2, random.bits(250)))).slice(2);
  const repeat = (address, input, gas = op('GAS')) =>
    loop(op('STATICCALL', gas, address, 0, input.length / 2, 0, 0) + op('POP'), Programs.stored(input));
  const valid = async (address, input) => {
    assert.ok(await ask(address, input));
    return repeat(address, input);
  };
  const name = `01${viem.sha256(`0x${BLS_G1}`).slice(4)}`;
  return {
    'ecrecover': await valid(1, words(random.bits(256), 27, 1, random.bits(255))),
    'SHA-256 of nothing': await valid(2, ''),
    'bn254 addition': await valid(6, await point() + await point()),
    'bn254 pairing of 32 pairs': await valid(8, (await point() + BN254_G2).repeat(32)),
    'blake2f': await valid(9, digits(100_000, 4) + digits(0, 209)),
    'point evaluation, a false proof':
      repeat(10, name + words(random.bits(254), random.bits(254)) + BLS_G1 + BLS_G1, 50_000),
  };
}

/** Each callee jumps to its last byte, so that all its code has to be analysed. */
async function measureCallees() {
  const callee = () => op('JUMP', CODE_MAX - 1) + times(766, () => words(random.bits(256))).join('')
    .padEnd(2 * (CODE_MAX - 5), '0') + op('JUMPDEST');
  const callees = await deploy(times(CALLEES, callee));
  const [to] = await deploy([callees.map((address) => op('STATICCALL', 20, BigInt(address), 0, 0, 0, 0)).join('')]);
  const gas = BigInt(21_000 + 2640 * CALLEES);
  return (await succeed(times(blockGas / gas, () => [{ to, gas }]))).ns;
}

const measureTransfers = await prepareTransfers();
const [helper] = await deploy([op('STOP')]);
const isWanted = (name) => new RegExp(pattern).test(name);
const programs = Object.entries({ ...worstPrograms(helper), ...await worstPrecompiles() })
  .filter(([name]) => isWanted(name));
const addresses = await deploy(programs.map(([, code]) => code));
const ordinary = [await measureTransfers(), await measureTransfers()];
const results = {};
for (const [i, [name]] of programs.entries()) {
  // Osaka allows a transaction a little more than half a block.
  results[name] = (await run(times(2, () => [{ to: addresses[i], gas: blockGas / 2n }]))).ns;
}
if (isWanted('calls of uncached 24 KiB')) results['calls of uncached 24 KiB'] = await measureCallees();
ordinary.push(await measureTransfers(), await measureTransfers());

const unit = ordinary.reduce((sum, ns) => sum + ns) / ordinary.length;
const print = (name, ...cells) => console.log(name.padEnd(36) + cells.map((cell) => cell.padStart(10)).join(''));
print(`a block of ${blockGas} gas`, 'ms', 'ratio');
for (const [name, ns] of Object.entries({ 'ERC-20 transfers': unit, ...results }).sort((a, b) => b[1] - a[1])) {
  print(name, (ns * Number(blockGas) / 1e6).toFixed(0), (ns / unit).toFixed(1));
  if (ns > TARGET * unit) process.exitCode = 1;
}
