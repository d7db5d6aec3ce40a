// SPDX-License-Identifier: Apache-2.0
//
// spec.mjs RUNNER FOLDER: runs the state tests, transaction tests and RLP tests
// of ethereum/tests that are below a folder, and counts their cases. EVM_FORKS
// names the sections to run, and EVM_LEAVE_OUT is a pattern of files to skip.
import { readFileSync, readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { Runner, UNCAPPED, hex, rlp } from './runner.mjs';

// The arguments of `reset`, and the divisor of the blob base fee. The plugin has
// no Prague, so such cases fail where Osaka differs in more than its gas cap.
const FORKS = {
  Cancun: { machine: [0, 0], blobFraction: 3338477n },
  Prague: { machine: [1, UNCAPPED], blobFraction: 5007716n },
  Osaka: { machine: [1, 0], blobFraction: 5007716n },
};

const [program, folder] = process.argv.slice(2);
const forks = (process.env.EVM_FORKS || 'Cancun Osaka').split(' ');
const leftOut = new RegExp(process.env.EVM_LEAVE_OUT || '^$');
const runner = new Runner(program);
const counts = new Map();

/** `problem` is undefined for a pass. */
function count(kind, name, problem, skipped = false) {
  if (!counts.has(kind)) {
    counts.set(kind, { passed: 0, failed: 0, skipped: 0 });
  }
  counts.get(kind)[skipped ? 'skipped' : problem ? 'failed' : 'passed']++;
  if (problem) {
    console.log(`FAIL ${name}: ${problem}`);
  }
}

/** The fake exponential of EIP-4844. */
function blobBaseFee(excess, fraction) {
  let sum = 0n;
  for (let i = 1n, term = fraction; term > 0n; i++) {
    sum += term;
    term = (term * excess) / (fraction * i);
  }
  return sum / fraction;
}

function load({ env, pre, config }, { machine, blobFraction }) {
  runner.ask('reset', ...machine);
  runner.ask(
    'block', config?.chainid ?? 1, env.currentNumber, env.currentTimestamp, env.currentGasLimit,
    env.currentCoinbase, env.currentRandom ?? 0, env.currentBaseFee ?? 0,
    blobBaseFee(BigInt(env.currentExcessBlobGas ?? 0), blobFraction),
  );
  for (const [address, account] of Object.entries(pre)) {
    runner.setAccount(address, account);
  }
}

function stateProblem(expected, { invalid, logs }, root) {
  if (Boolean(invalid) !== Boolean(expected.expectException)) {
    return invalid ? `refused: ${invalid}` : `accepted despite ${expected.expectException}`;
  }
  if (root !== expected.hash) {
    return `the state root is ${root}, not ${expected.hash}`;
  }
  return logs === expected.logs ? undefined : 'the logs differ';
}

async function stateCase(name, test, fork, expected) {
  const kind = `${fork} state tests`;
  if (!expected.txbytes || expected.txbytes.startsWith('0x03') || leftOut.test(name)) {
    return count(kind, name, undefined, true);
  }
  load(test, FORKS[fork]);
  const [result, { root }] = await Promise.all([runner.ask('run', expected.txbytes), runner.ask('root')]);
  count(kind, `${name} ${fork} ${JSON.stringify(expected.indexes)}`, stateProblem(expected, result, root));
}

async function transactionCase(name, test, fork) {
  const { exception, sender, hash, intrinsicGas } = test.result[fork];
  const kind = `${fork} transaction tests`;
  if (test.txbytes.startsWith('0x03') && !exception) {
    return count(kind, name, undefined, true);
  }
  runner.ask('reset', ...FORKS[fork].machine);
  runner.ask('block', 1, 0, 0, 0, 0, 0, 0, 0);
  const got = await runner.ask('check', test.txbytes);
  const isRight = exception ? got.invalid : got.sender === sender && got.hash === hash &&
    got.gas === Number(intrinsicGas);
  count(kind, name, isRight ? undefined : `expected ${exception ?? sender}, got ${JSON.stringify(got)}`);
}

/** An item in the notation of the RLP tests, in which # marks a large number. */
function itemOf(value) {
  if (typeof value !== 'string') {
    return Array.isArray(value) ? value.map(itemOf) : value;
  }
  return value.startsWith('#') ? BigInt(value.slice(1)) : Buffer.from(value, 'latin1').toString('hex');
}

async function rlpCase(name, test) {
  const { encoded } = await runner.ask('rlp', test.out);
  const written = test.in === 'VALID' ? test.out.toLowerCase() : rlp(itemOf(test.in));
  const expected = test.in === 'INVALID' ? undefined : hex(written);
  count('RLP tests', name, encoded === expected ? undefined : `expected ${expected}, got ${encoded}`);
}

function casesOf(name, test) {
  if (test.post && test.env) {
    return forks.flatMap(fork => (test.post[fork] ?? []).map(expected => stateCase(name, test, fork, expected)));
  }
  if (test.result && test.txbytes) {
    return forks.filter(fork => test.result[fork]).map(fork => transactionCase(name, test, fork));
  }
  return test.in !== undefined && typeof test.out === 'string' ? [rlpCase(name, test)] : [];
}

function filesBelow(path) {
  if (!statSync(path).isDirectory()) {
    return path.endsWith('.json') ? [path] : [];
  }
  return readdirSync(path).sort().flatMap(name => filesBelow(join(path, name)));
}

for (const file of filesBelow(folder)) {
  runner.subject = file;
  for (const [name, test] of Object.entries(JSON.parse(readFileSync(file, 'utf8')))) {
    await Promise.all(casesOf(`${file}: ${name}`, test ?? {}));
  }
}
runner.close();
for (const [kind, { passed, failed, skipped }] of counts) {
  console.log(`${kind}: ${passed} passed, ${failed} failed, ${skipped} skipped`);
}
if (counts.size === 0) {
  console.error(`${folder} has no tests for ${forks.join(' or ')}`);
}
process.exitCode = counts.size === 0 || [...counts.values()].some(({ failed }) => failed > 0) ? 1 : 0;
