// SPDX-License-Identifier: Apache-2.0
//
// node compare.mjs VTCHAIN FOLDER [NODE_MODULES]
//
// Do ordinary programs print the same in a contract as under Node.js? Each
// NAME.js or NAME.ts in FOLDER exports `main`, and NAME.out is what Node.js
// prints for it. NODE_MODULES supplies the project's own tools and packages.
import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';

const [vtchain, folder, packages] = process.argv.slice(2);
const project = fs.mkdtempSync(path.join(tmpdir(), 'compare-'));
const write = (name, text) => fs.writeFileSync(path.join(project, name), text);

// A program in JavaScript stays in one file, so that no bundler tidies it.
function writeContract(file) {
  const source = fs.readFileSync(path.join(folder, file), 'utf8');
  if (file.endsWith('.js')) {
    write('contract.js', `${source};export default class { static name = 'P'; static methods = { run: 'view ()' };
      run() { return main(); } }`);
  } else {
    write('program.ts', source);
    write('contract.ts', `import { main } from './program';
      export default class P {
        /** @view */
        run(): void { return main() as never; }
      }`);
  }
  const language = file.endsWith('.js') ? 'javascript' : 'typescript';
  write('contract.ini', `[contract]\nlanguage = ${language}\n`);
}

function judge(file) {
  writeContract(file);
  const { status, stdout } = spawnSync(vtchain, ['contract', 'test', project, '--json'], { encoding: 'utf8' });
  const report = JSON.parse(stdout);
  const steps = (report.error ?? report).tests?.[0].steps;
  if (status !== 0) {
    const reason = JSON.stringify(report, (key, value) => (key === 'logs' ? undefined : value));
    return [/(program\.ts|contract\.js):\d+/.test(reason) ? 'refused' : 'failed without a place', reason];
  }
  const got = (steps.at(-1).logs ?? []).map((line) => `${line}\n`).join('').split('\n');
  const wanted = fs.readFileSync(path.join(folder, file.replace(/..$/, 'out')), 'utf8').split('\n');
  const differences = [...Array(Math.max(got.length, wanted.length)).keys()].filter((i) => got[i] !== wanted[i])
    .slice(0, 8).map((i) => `\n  line ${i + 1}\n    Node.js   ${wanted[i]}\n    contract  ${got[i]}`);
  return differences.length > 0 ? ['silently different', differences.join('')] : ['same'];
}

write('run.test', 'deploy program\nask program run\n');
if (packages) fs.symlinkSync(path.resolve(packages), path.join(project, 'node_modules'));
const counts = { 'same': 0, 'refused': 0, 'silently different': 0 };
const files = fs.readdirSync(folder).filter((file) => /\.[jt]s$/.test(file));
for (const file of files) {
  const [verdict, detail] = judge(file);
  counts[verdict] = (counts[verdict] ?? 0) + 1;
  if (detail) console.log(`${file}: ${verdict}: ${detail}`);
}
fs.rmSync(project, { recursive: true });
console.log(Object.entries(counts).map(([verdict, count]) => `${count} ${verdict}`).join(', '));
process.exit(files.length > 0 && counts.same === files.length ? 0 : 1);
