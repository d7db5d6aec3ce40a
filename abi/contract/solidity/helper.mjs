// SPDX-License-Identifier: Apache-2.0
//
// helper.mjs DIR: answers the requests of core/modules/evm/cli, each a line of JSON, with
// {"result"} or {"code", "message"}. It finds the npm package ox from DIR.
import { execFileSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { createRequire } from 'node:module';
import path from 'node:path';
import { createInterface } from 'node:readline';
import { pathToFileURL } from 'node:url';
import { gunzipSync } from 'node:zlib';
import { ArgumentError, Codec } from './codec.mjs';
import { compare, compilerOf } from './compare.mjs';
import { constructorOf, ERC20, interfaceOf, itemsOf, signatureOf } from './interface.mjs';
import { findModule } from './packages.mjs';

/** @typedef {import('./interface.mjs').Abi} Abi */

const DESCRIPTION_MAX = 8 << 20;
const SECP256K1 = 8;
/** The outcomes of abi/vt/vm.h. */
const [DONE, REVERTED] = [0, 1];
const FAILURES = new Map([[2, 'OutOfGas'], [4, 'InsufficientFunds']]);

class Refusal extends Error {
  constructor(/** @type {string} */ code, /** @type {string} */ message) {
    super(message);
    this.reason = code;
  }
}

/** @type {() => string | undefined} */
function findGlobalOx() {
  try {
    const root = execFileSync('npm', ['root', '--global'], { encoding: 'utf8', stdio: ['ignore', 'pipe', 'ignore'] });
    return [path.join(root.trim(), 'ox')].find(existsSync);
  } catch {
    return undefined;
  }
}

async function loadOx() {
  const home = findModule(process.argv[2], 'ox') ?? findGlobalOx();
  try {
    const { resolve } = createRequire(path.join(home ?? '', 'package.json'));
    return Object.fromEntries(await Promise.all(['AbiParameters', 'Address', 'Bech32m', 'Hash'].map(
      async (name) => [name, await import(pathToFileURL(resolve(`ox/${name}`)).href)])));
  } catch {
    throw new Refusal('missing_tool', `calls to Solidity need the npm package ox 1, ${home ? `and ${home} is not that`
      : 'which is missing'}. In the contract's folder, run: npm install ox. For all folders: npm install --global ox`);
  }
}

/** @type {ReturnType<typeof loadOx> | undefined} */
let loading;

/**
 * With `chain`, values are canonical JSON, which has the chain's addresses.
 * @param {{ prefix: string, accounts: string[] }} [chain]
 */
async function openCodec(chain) {
  const { AbiParameters, Address, Bech32m, Hash } = await (loading ??= loadOx());
  const hex = (/** @type {Uint8Array} */ bytes) => Buffer.from(bytes).toString('hex');
  const readAddress = (/** @type {string} */ text) => `0x${hex(Bech32m.decode(text).data.subarray(1))}`;
  const native = (/** @type {string} */ address) => {
    const owner = chain?.accounts.find((known) => readAddress(known) === address);
    const scheme = owner ? Bech32m.decode(owner).data[0] : /^0x0*$/.test(address) ? 0 : SECP256K1;
    return Bech32m.encode(chain?.prefix, Uint8Array.of(scheme, ...Buffer.from(address.slice(2), 'hex')));
  };
  return new Codec({
    encode: AbiParameters.encode,
    decode: AbiParameters.decode,
    keccak: (text) => hex(Hash.keccak256(new TextEncoder().encode(text))),
    readAddress,
    showAddress: (address) => (chain ? native(address.toLowerCase()) : Address.checksum(address)),
    bytesPrefix: chain ? '' : '0x',
  });
}

/** @type {(name: string, abi: Abi, origin: string, text: string) => object} */
const described = (name, abi, origin, text) => ({ origin, abi_text: text, abi, interface: interfaceOf(name, abi) });

/** @type {(request: { path?: string, text?: string, description?: string }) => object} */
function describe({ path: file, text = '', description }) {
  try {
    if (file !== undefined) {
      const json = JSON.parse(text);
      return described(json.contractName ?? path.parse(file).name, json.abi ?? json, 'file', `from ${file}`);
    }
    if (!description) return described('ERC20', ERC20, 'erc20', 'the chain has none, so ERC-20 is assumed');
    const bytes = gunzipSync(Buffer.from(description, 'hex'), { maxOutputLength: DESCRIPTION_MAX });
    const { name, abi, solcLongVersion } = JSON.parse(bytes.toString());
    return { ...described(name, abi, 'deployer', 'as its deployer states'), compiler: `solc ${solcLongVersion}` };
  } catch {
    throw new Refusal('bad_input', file !== undefined
      ? `${file}: is neither an ABI in JSON, nor an artifact with the member "abi"`
      : 'the ABI that the deployer has stored is damaged; give one with --abi FILE');
  }
}

/** @param {{ artifact: { abi: Abi, bytecode: string }, input: string, deploys: boolean, pays: boolean }} request */
async function encode({ artifact: { abi, bytecode }, input, deploys, pays }) {
  const [name, ...args] = JSON.parse(input);
  const item = deploys ? constructorOf(abi) : itemsOf(abi, 'function').get(name);
  if (!item) throw new Refusal('unknown_method', `${name} is the constructor, which runs only at deployment`);
  const shown = signatureOf({ name: 'constructor', ...item });
  if (pays && item.stateMutability !== 'payable') throw new Refusal('bad_payment', `${shown} is not payable`);
  const codec = await openCodec();
  try {
    return { data: (deploys ? bytecode : codec.selectorOf(item)) + codec.encodeArguments(item, args) };
  } catch (error) {
    throw error instanceof ArgumentError
      ? new Refusal('bad_arguments', `${error.message}; the method is ${shown}`) : error;
  }
}

/** @type {(value: unknown) => string} */
const canonical = (value) => JSON.stringify(value).replace(/\\(.)/g, (all, letter) =>
  ('bfnrt'.includes(letter) ? `\\u${JSON.parse(`"${all}"`).charCodeAt(0).toString(16).padStart(4, '0')}` : all));

/**
 * `abi` is the callee's, if that is Solidity. A test reads the canonical JSON in `output` and `data`.
 * @param {{ run: any, known: { address: string, abi?: Abi }[], is_test: boolean, abi?: Abi, method: string }} request
 */
async function decode({ run, known, is_test: isTest, abi, method }) {
  const prefix = run.contract.slice(0, 2);
  const codec = await openCodec(isTest ? { prefix, accounts: known.map(({ address }) => address) } : undefined);
  const { readAddress, showAddress } = codec.tools;
  const asJson = (/** @type {unknown} */ value) => Buffer.from(canonical(value)).toString('hex');
  const events = run.events.map((/** @type {any} */ event) => {
    const emitter = known.find(({ address }) => readAddress(address) === readAddress(event.contract));
    const log = event.fields ? undefined : codec.decodeLog(emitter?.abi ?? [], event.topics, event.data);
    return { ...event, ...log, ...log && isTest && { data: asJson([log.name, log.fields]) } };
  });
  if (!abi || run.error) return { ...run, events };
  const shown = { ...run, events, ...!isTest && { evm: showAddress(readAddress(run.contract)) } };
  if (run.outcome === REVERTED) {
    return { ...shown, error: codec.decodeError([abi, ...known.map((other) => other.abi ?? [])], run.output) };
  }
  if (run.outcome !== DONE) {
    return { ...shown, error: { name: FAILURES.get(run.outcome) ?? 'Trap', message: run.text } };
  }
  const item = itemsOf(abi, 'function').get(method) ?? { type: 'constructor' };
  const result = codec.decodeResult(item, run.output);
  return result === undefined ? shown : { ...shown, result, ...isTest && { output: asJson(result) } };
}

/** @param {{ artifact: any, code: string }} request */
function verify({ artifact: { runtime, solcLongVersion }, code }) {
  const found = compare(runtime, code);
  if (found) {
    const { match, immutables } = found;
    const text = immutables.length > 0 && { immutables_text: immutables.join(', ') };
    return { compiler: `solc ${solcLongVersion}`, match, immutables, ...text };
  }
  const named = compilerOf(code);
  throw new Refusal('mismatch', `the source gives other code than the contract runs: ${
    named && named !== solcLongVersion.split(/[+-]/)[0]
      ? `that names solc ${named}, and this is ${solcLongVersion}. In the folder, run: npm install solc@${named}`
      : 'the source differs, or the settings under [solidity] do'}`);
}

const operations = { describe, encode, decode, verify };

for await (const line of createInterface({ input: process.stdin })) {
  let answer;
  try {
    const request = JSON.parse(line);
    answer = { result: await operations[request.op](request) };
  } catch (error) {
    answer = { code: error.reason ?? 'failed', message: error.message.split('\n')[0] };
  }
  console.log(JSON.stringify(answer));
}
