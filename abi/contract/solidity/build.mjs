// SPDX-License-Identifier: Apache-2.0
//
// build.mjs DIR OUT: compiles DIR with solc. README.md lists the settings and the files.
import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import path from 'node:path';
import { gzipSync } from 'node:zlib';
import { OUTPUTS } from './compare.mjs';
import { interfaceOf } from './interface.mjs';
import { findModule, foldersIn } from './packages.mjs';

/** @typedef {Record<string, { content: string }>} Sources */

const [BAD_SOURCE, MISSING_TOOL] = [1, 3];
const CODE_MAX = 24576;
const OUTPUT_MAX = 256 << 20;
const [dir, out] = process.argv.slice(2).map((folder) => path.resolve(folder));

/** @type {(status: number, message: string) => never} */
function stop(status, message) {
  console.error(message);
  process.exit(status);
}

/**
 * Code must not depend on how an editor saves a file.
 * @type {(file: string, name: string) => string}
 */
function readText(file, name) {
  const bytes = readFileSync(file);
  const encoding = { fffe: 'utf-16le', feff: 'utf-16be' }[bytes.toString('hex', 0, 2)] ?? 'utf-8';
  try {
    return new TextDecoder(encoding, { fatal: true }).decode(bytes).replace(/\r\n?/g, '\n');
  } catch {
    return stop(BAD_SOURCE, `${name}:1: the file is not valid ${encoding}. Save it as UTF-8.`);
  }
}

// ---- contract.ini ----

const FLAG = /^(yes|no|true|false|on|off)$/;
/** @type {Record<string, [fallback: string, form: RegExp, meaning: string]>} */
const KEYS = {
  source: ['contract.sol', /^[^/].*\.sol$/, 'a file in this folder that ends in .sol'],
  contract: ['', /^[\w$]+$/, 'the name of a contract'],
  optimizer_runs: ['200', /^\d{1,9}$/, 'a whole number; 0 turns the optimizer off'],
  via_ir: ['no', FLAG, 'yes or no'],
  evm_version: ['', /^[a-zA-Z]+$/, 'a fork, such as cancun'],
  publish_source: ['no', FLAG, 'yes or no'],
};

/** @type {() => Record<string, string>} */
function readSettings() {
  const settings = Object.fromEntries(Object.entries(KEYS).map(([key, [fallback]]) => [key, fallback]));
  const file = path.join(dir, 'contract.ini');
  let section = '';
  for (const [i, raw] of (existsSync(file) ? readText(file, 'contract.ini') : '').split('\n').entries()) {
    const line = raw.replace(/^\s*#.*|(^|\s);.*/, '').trim();
    section = /^\[\s*(.*?)\s*\]$/.exec(line)?.[1] ?? section;
    const [, key, , value] = /^([^=:\s]+)\s*[=:]\s*(["']?)(.*)\2$/.exec(line) ?? [];
    if (section !== 'solidity' || !key) continue;
    if (!Object.hasOwn(KEYS, key)) {
      stop(BAD_SOURCE, `contract.ini:${i + 1}: unknown key '${key}'; [solidity] has ${Object.keys(KEYS).join(', ')}`);
    }
    if (!KEYS[key][1].test(value)) stop(BAD_SOURCE, `contract.ini:${i + 1}: ${key} is ${KEYS[key][2]}`);
    settings[key] = value;
  }
  return settings;
}

/** @type {(value: string) => boolean} */
const isOn = (value) => /^(yes|true|on)$/.test(value);

// ---- sources ----

/** Comments and strings come first, so that nothing in them counts as an import. */
const IMPORTS =
  /\/\/.*|\/\*[^]*?\*\/|"(?:\\.|[^"\\\n])*"|'(?:\\.|[^'\\\n])*'|(?<![\w$])import\b[^;"']*["']([^"'\n]+)["']/g;

/**
 * Adds a file and what it imports, under the names that solc gives them. These do not depend on
 * the folder, so the hash of the metadata does not either.
 * @type {(name: string, place: string, sources: Sources) => void}
 */
function collect(name, place, sources) {
  if (Object.hasOwn(sources, name)) return;
  const file = [path.resolve(dir, name), findModule(dir, name)]
    .find((found) => found && statSync(found, { throwIfNoEntry: false })?.isFile());
  if (!file) {
    const [, library] = /^(@[^/]+\/[^/]+)\//.exec(name) ?? [];
    stop(BAD_SOURCE, `${place}: there is no file ${name} in the folder or in node_modules${
      library ? `. Run: npm install ${library}` : ''}`);
  }
  const content = readText(file, name);
  sources[name] = { content };
  for (const { 1: imported, index } of content.matchAll(IMPORTS)) {
    if (!imported) continue;
    const line = `${name}:${content.slice(0, index).split('\n').length}`;
    const next = /^\.\.?\//.test(imported) ? path.posix.join(path.posix.dirname(name), imported) : imported;
    if (/^(\.\.)?\//.test(next)) {
      stop(BAD_SOURCE, `${line}: ${imported} is outside the contract's folder; move it there, or into a package`);
    }
    collect(next, line, sources);
  }
}

// ---- compiling ----

/**
 * A project's own compiler comes before the one on the PATH.
 * @type {() => { file: string, run: (input: string) => { version: string, output: string } }}
 */
function findCompiler() {
  const home = findModule(dir, 'solc');
  if (home) {
    return {
      file: path.join(home, 'soljson.js'),
      run(input) {
        const solc = createRequire(import.meta.url)(home);
        return { version: solc.version(), output: solc.compile(input) };
      },
    };
  }
  const file = foldersIn('PATH').map((folder) => path.resolve(folder, 'solc')).find(existsSync)
    ?? stop(MISSING_TOOL, `solc is neither on the PATH nor in node_modules. In ${dir}, run: npm install solc ox`);
  const call = (/** @type {string} */ option, input = '') =>
    execFileSync(file, [option], { input, encoding: 'utf8', maxBuffer: OUTPUT_MAX });
  return { file, run: (input) => ({ version: call('--version'), output: call('--standard-json', input) }) };
}

/**
 * Imports from outside the folder make every command build, so the last output is kept.
 * @type {(input: object) => { version: string, output: any }}
 */
function compile(input) {
  const { file, run } = findCompiler();
  const [text, cache] = [JSON.stringify(input), path.join(out, 'solc-output.json')];
  let key;
  try {
    const { size, ctimeMs } = statSync(file);
    key = createHash('sha256').update(`${file} ${size} ${ctimeMs} ${text}`).digest('hex');
    const kept = JSON.parse(readFileSync(cache, 'utf8'));
    if (kept.key === key) return kept;
  } catch {
    // There is none, or it is damaged.
  }
  try {
    const { version, output } = run(text);
    const [long] = /\d+\.\d+\.\d+\S*?\+commit\.[0-9a-f]+/.exec(version);
    const result = { key, version: long, output: JSON.parse(output) };
    writeFileSync(cache, JSON.stringify(result));
    return result;
  } catch (error) {
    return stop(MISSING_TOOL, `${file} does not work as solc: ${error.message.split('\n')[0]}`);
  }
}

/** @type {(findings: any[], sources: Sources) => void} */
function report(findings, sources) {
  for (const { severity, message, sourceLocation: { file, start } = {} } of findings) {
    const before = Buffer.from(sources[file]?.content ?? '').subarray(0, Math.max(start, 0));
    const place = file ? `${file}:${before.toString().split('\n').length}` : 'contract.ini:1';
    console.error(`${place}: ${severity === 'error' ? '' : 'warning: '}${message.replace(/\s*\n\s*/g, ' ')}`);
  }
  if (findings.some(({ severity }) => severity === 'error')) process.exit(BAD_SOURCE);
}

/** @type {(contracts: Record<string, any>, source: string, wanted: string) => string} */
function choose(contracts, source, wanted) {
  const all = Object.keys(contracts).filter((name) => contracts[name].evm.bytecode.object);
  // A library with only internal functions has code, but nothing to call.
  const callable = all.filter((name) => contracts[name].abi.some(({ type }) => !/^(error|event)$/.test(type)));
  const names = wanted ? all.filter((name) => name === wanted) : callable.length > 0 ? callable : all;
  if (names.length === 1) return names[0];
  return stop(BAD_SOURCE, all.length === 0 ? `${source}:1: the file has no contract that can be deployed`
    : `${source}:1: set \`contract\` under [solidity] in contract.ini to one of ${all.join(', ')}`);
}

function build() {
  const { source: typed, contract, optimizer_runs: runs, ...options } = readSettings();
  const source = path.posix.normalize(typed);
  /** @type {Sources} */
  const sources = Object.create(null);
  collect(source, 'contract.ini:1', sources);
  const settings = {
    optimizer: Number(runs) > 0 ? { enabled: true, runs: Number(runs) } : { enabled: false },
    ...isOn(options.via_ir) && { viaIR: true },
    ...options.evm_version && { evmVersion: options.evm_version },
  };
  const input = { language: 'Solidity', sources, settings };
  const outputSelection = { [source]: { '*': OUTPUTS } };
  const { version: solcLongVersion, output } = compile({ ...input, settings: { ...settings, outputSelection } });
  report(output.errors ?? [], sources);

  const name = choose(output.contracts?.[source] ?? {}, source, contract);
  const { abi, evm: { bytecode: { object: bytecode }, deployedBytecode: runtime } } = output.contracts[source][name];
  if (bytecode.includes('__$')) {
    stop(BAD_SOURCE, `${source}:1: ${name} needs a library that is deployed by itself; make its functions internal`);
  }
  if (runtime.object.length > 2 * CODE_MAX) {
    stop(BAD_SOURCE, `${source}:1: ${name} has ${runtime.object.length / 2} bytes of code; the limit is ${CODE_MAX}`);
  }
  const claim = { name, abi, solcLongVersion, ...isOn(options.publish_source) ? { input } : { settings } };
  const description = gzipSync(JSON.stringify(claim), { level: 9 }).toString('hex');
  const files = {
    code: { abi, bytecode, runtime, solcLongVersion, description },
    'interface.json': interfaceOf(name, abi),
    'abi.json': abi,
    'build-info.json': { solcLongVersion, input },
  };
  for (const [file, content] of Object.entries(files)) writeFileSync(path.join(out, file), JSON.stringify(content));
  writeFileSync(path.join(out, 'tools'), `solc ${solcLongVersion}\n`);
  // The compiler and the imports may be outside the folder.
  writeFileSync(path.join(out, 'sources'), '');
}

mkdirSync(out, { recursive: true });
build();
