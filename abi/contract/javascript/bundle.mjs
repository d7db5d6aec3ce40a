// SPDX-License-Identifier: Apache-2.0
//
// node bundle.mjs ESBUILD ENTRY FOLDER
//
// Bundles ENTRY into FOLDER/contract.js, and writes FOLDER/lines.js, which
// tells the SDK where each line of the bundle came from.
import { spawnSync } from 'node:child_process';
import { readFileSync, realpathSync, writeFileSync } from 'node:fs';
import { SourceMap } from 'node:module';
import path from 'node:path';

const [esbuild, entry, given] = process.argv.slice(2);
const folder = realpathSync(given);
const output = path.join(folder, 'contract.js');

function reportErrors(text) {
  const errors = [...text.matchAll(/\[ERROR\] (.*)\n\n +(.+?):(\d+):\d+:/g)];
  for (const [, message, file, line] of errors) {
    const advice = message.startsWith('Could not resolve')
      ? ". Install it with npm; Node.js's own modules are not available."
      : '';
    console.error(`${file}:${line}: ${message}${advice}`);
  }
  if (errors.length === 0) console.error(`${entry}:1: ${text}`);
}

function bundle() {
  // Without this, a tsconfig.json in any parent folder would change the code.
  const settings = path.join(folder, 'tsconfig.json');
  writeFileSync(settings, '{"compilerOptions":{"useDefineForClassFields":true}}');
  const result = spawnSync(esbuild, [
    entry, '--bundle', '--format=esm', '--target=es2022', '--external:vtchain',
    '--platform=neutral', '--main-fields=module,main', '--preserve-symlinks',
    '--define:process.env.NODE_ENV="production"', '--legal-comments=eof',
    '--sourcemap=external', '--sources-content=false', '--log-level=error',
    '--color=false', `--tsconfig=${settings}`, `--outfile=${output}`,
  ], { encoding: 'utf8' });
  if (result.status !== 0) {
    reportErrors(result.stderr ?? String(result.error));
    process.exit(1);
  }
}

// Rows of [first line in the bundle, source file, line in it]. A row covers the
// lines that follow it, for as long as both files advance together.
function lineTable() {
  const map = new SourceMap(JSON.parse(readFileSync(`${output}.map`, 'utf8')));
  const rows = [];
  readFileSync(output, 'utf8').split('\n').forEach((text, index) => {
    const found = map.findEntry(index, text.length);
    // Blank lines and closing brackets are never the place of an error.
    if (found.generatedLine !== index || !/\w/.test(text)) return;
    const start = map.findEntry(index, text.search(/\S/));
    const { originalSource, originalLine } =
      start.generatedLine === index ? start : found;
    const file = path.relative('.', path.resolve(folder, originalSource));
    const [first, lastFile, line] = rows.at(-1) ?? [];
    if (file !== lastFile || originalLine - line !== index - first) {
      rows.push([index + 1, file, originalLine + 1]);
    }
  });
  return rows;
}

bundle();
// JSON in a string loads with much less gas than the same array as code.
const table = JSON.stringify(JSON.stringify(lineTable()));
writeFileSync(
  path.join(folder, 'lines.js'),
  `import { loader } from 'vtchain';\nloader.setLines(JSON.parse(${table}));\n`,
);
