// SPDX-License-Identifier: Apache-2.0
// The parts of the IDE that need no browser.
import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { toDescription } from '../ide/description.js';
import { nextVersion, parseManifest } from '../ide/manifest.js';
import { problemsOf } from '../ide/problems.js';
import { declarationsOf, offered, sdkFiles } from '../ide/sdk.js';
import { decode, encode } from '../ide/text.js';
import { stateAt, type Step } from '../ide/trace.js';
import { test } from './support/index.js';

const SDKS = `${process.env.VT_TEST_SRC_DIR}/abi/contract`;

/** Completion finds the declarations of every SDK. */
function checkCompletion(): void {
  // A name that stands alone, and members of a receiver; then an internal name.
  const expected: Record<string, [string, string, string[], string]> = {
    javascript: ['cell', 'chain', ['caller', 'transfer', 'schedule'], 'constructor'],
    typescript: ['StorageMap', 'balances', ['get', 'set', 'entries'], 'warn'],
    python: ['payable', 'chain', ['caller', 'transfer', 'verify'], '_request'],
    go: ['NewError', 'vt', ['Caller', 'Transfer', 'Cell'], 'nativeAssets'],
    java: ['Payable', 'Chain', ['caller', 'transfer'], 'context'],
    csharp: ['Payable', 'Chain', ['Caller', 'Transfer'], 'NativeAssets'],
    c: ['VT_METHOD', 'vt', ['vt_caller', 'vt_transfer', 'vt_amount'], 'vt_transfer_at'],
    rust: ['ensure', 'count', ['get', 'set', 'scan'], 'native_assets'],
  };
  const paths = readdirSync(SDKS, { recursive: true }) as string[];
  const languages = paths.flatMap((path) => /^(\w+)\/build$/.exec(path)?.[1] ?? []);
  // Solidity has a build, but no library of ours to declare.
  assert.deepEqual(languages.sort(), [...Object.keys(expected), 'solidity'].sort());
  for (const [language, [alone, receiver, members, internal]] of Object.entries(expected)) {
    const all = sdkFiles(language, paths)
      .flatMap((path) => declarationsOf(language, readFileSync(`${SDKS}/${path}`, 'utf8')));
    const names = (of?: string) => offered(all, of).map(({ name }) => name);
    assert.ok(names().includes(alone), `${language}: ${alone}`);
    assert.deepEqual(members.filter((name) => !names(receiver).includes(name)), [], language);
    assert.ok(!all.some(({ name }) => name === internal), `${language}: ${internal}`);
    assert.ok(all.some(({ help }) => help), `${language}: help`);
  }
}

/** Errors are placed at their line in every language. */
function checkPlaces(): void {
  const messages: [string, string, string][] = [
    ['contract.js', 'a b: the virtual machine rejects the code: contract.js:7: ', 'SyntaxError: x'],
    ['contract.py', 'a b: the virtual machine rejects the code: contract.py:7: ', 'SyntaxError: x'],
    ['contract.ts', 'contract.ts:7: ', "Cannot find name 'missing'."],
    ['contract.go', './contract.go:7:17: ', 'undefined: missing'],
    ['shop/Shop.java', 'shop/Shop.java:7: error: ', 'cannot find symbol'],
    ['Counter.cs', 'Counter.cs:7: ', "error CS0103: The name `missing' does not exist"],
    ['contract.c', 'contract.c:7: error: ', "use of undeclared identifier 'missing'"],
    ['src/lib.rs', 'src/lib.rs:7: ', 'error[E0425]: cannot find value `missing` in this scope'],
    ['counter.test', 'a b/counter.test:7: ', "unknown step 'frob'"],
  ];
  const paths = ['other/contract.js', ...messages.map(([file]) => `a b/${file}`)];
  for (const [file, before, message] of messages) {
    assert.deepEqual(problemsOf({ message: '', output: [before + message, '   ^'] }, 'a b', paths),
      [{ place: { path: `a b/${file}`, line: 7 }, message }]);
  }
  const unplaced = { message: 'mycontract.js:7: no such file here' };
  assert.deepEqual(problemsOf(unplaced, 'a b', paths), [unplaced]);
}

/** A file that is opened and saved keeps every byte. */
function checkEncodings(): void {
  const pieces = ['61', '0a', '0d0a', '0d', 'e4b8ad', 'efbbbf', 'fffe', 'feff', '6100', 'd6d0cec4',
    'e9', '80', '00d8', 'f09f9880', '81308130'];
  let seed = 27;
  const random = (below: number) => (seed = seed * 48271 % 0x7fffffff) % below;
  const seen = new Set<string>();
  for (let round = 0; round < 3000; round++) {
    const hex = Array.from({ length: random(6) }, () => pieces[random(pieces.length)]).join('');
    const decoded = decode(Buffer.from(hex, 'hex'));
    if (!decoded) assert.match(hex, /^(..)*(00|fffe|feff|d6|e9|8[01])/, 'the rest is UTF-8');
    else assert.equal(Buffer.from(encode(decoded.text, decoded.format)).toString('hex'), hex);
    seen.add(decoded?.format.encoding ?? 'binary');
  }
  assert.equal(seen.size, 4);
  assert.equal(decode(Buffer.from('fffe2d4e0d000a00', 'hex'))!.text, '中\n');
  assert.equal(decode(Buffer.from('d6d0cec40d0a', 'hex')), undefined);
  assert.equal(decode(Buffer.from('a\r\nb\n'))!.text, 'a\r\nb\n');
}

/** A failed inner call is undone, and the outer one is not. */
function checkUndoing(): void {
  const steps = [
    { step: 'call', contract: 'a' }, { step: 'put', request: ['n', 1], old: 0 },
    { step: 'call', contract: 'b' }, { step: 'put', request: ['m', 'k', 2] },
    { step: 'end', outcome: 3 }, { step: 'put', request: ['n', 5], old: 1 },
    { step: 'end', outcome: 0 },
  ] as Step[];
  const summary = (at: number) => {
    const { calls, changes } = stateAt(steps, at);
    const stack = calls.map(({ contract }) => contract).join('');
    return [stack, ...changes.map((change) => Object.values(change).join())];
  };
  assert.deepEqual([3, 4, 6].map(summary),
    [['ab', 'a,n,0,1', 'b,m["k"],,2'], ['a', 'a,n,0,1'], ['', 'a,n,0,5']]);
}

/** Manifests and labels. */
function checkLabels(): void {
  const manifest = parseManifest(
    '[application]\nname = shop ; note\nweb = "./web/"\n# version = 1\n[contract.a]\npath=c/a\n');
  assert.deepEqual(manifest,
    { name: 'shop', version: '', title: '', web: 'web', contracts: new Map([['a', 'c/a']]) });
  assert.deepEqual(['1.0.9', 'beta'].map(nextVersion), ['1.0.10', 'beta.1']);
  const { roles } = toDescription('',
    { roles: 'Café owner，登记员、Owner, 2nd, role2', records: [] });
  assert.deepEqual(roles.map(({ name }) => name),
    ['cafeOwner', 'role2', 'role3', 'role4', 'role5']);
}

// One test for all, because each test opens a browser profile.
test('ide: completion, places of errors, encodings, traces and labels', async () => {
  checkCompletion();
  checkPlaces();
  checkEncodings();
  checkUndoing();
  checkLabels();
});
