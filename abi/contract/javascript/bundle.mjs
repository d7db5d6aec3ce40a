// SPDX-License-Identifier: Apache-2.0
//
// node bundle.mjs ESBUILD ENTRY FOLDER
//
// Bundles ENTRY into FOLDER/contract.js, and writes FOLDER/lines.js, which
// tells the SDK where each line of the bundle came from. Appends the versions of
// esbuild and of the bundled packages to FOLDER/tools. The build of TypeScript
// leaves the project's options in FOLDER/tsconfig.json.
import { spawnSync } from 'node:child_process';
import { appendFileSync, existsSync, readFileSync, realpathSync, writeFileSync } from 'node:fs';
import { isBuiltin, SourceMap } from 'node:module';
import path from 'node:path';

const [esbuild, entry, given] = process.argv.slice(2);
const folder = realpathSync(given);
const output = path.join(folder, 'contract.js');
const version = spawnSync(esbuild, ['--version'], { encoding: 'utf8' }).stdout?.trim();

function adviceFor(message) {
  const [, name] = /^Could not resolve "((?:@[\w.-]+\/)?\w[\w.:-]*)/.exec(message) ?? [];
  if (name) {
    return isBuiltin(name) ? ". Node.js's own modules are not available." : `. Run: npm install ${name}`;
  }
  // The compiler has accepted the syntax of TypeScript already.
  return entry.endsWith('.ts') && /^(Expected|Unexpected) /.test(message)
    ? `. esbuild ${version} is too old for this syntax. Run: npm install --save-dev esbuild`
    : '';
}

function reportErrors(text) {
  const errors = [...text.matchAll(/\[ERROR\] (.*)\n\n +(.+?):(\d+):\d+:/g)];
  for (const [, message, file, line] of errors) {
    console.error(`${file}:${line}: ${message}${adviceFor(message)}`);
  }
  if (errors.length === 0) console.error(`${entry}:1: ${text}`);
}

function bundle() {
  // Without this, a tsconfig.json in any parent folder would change the code.
  const settings = path.join(folder, 'tsconfig.json');
  if (!existsSync(settings)) {
    writeFileSync(settings, '{"compilerOptions":{"useDefineForClassFields":true}}');
  }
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
function lineTable(map) {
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

function packagesOf(sources) {
  const lines = sources.flatMap((source) => {
    const [home, name] = /^.*node_modules\/((?:@[^/]+\/)?[^/]+)/.exec(source) ?? [];
    const manifest = path.resolve(folder, home ?? '.', 'package.json');
    return home && existsSync(manifest)
      ? [`${name} ${JSON.parse(readFileSync(manifest, 'utf8')).version}\n`]
      : [];
  });
  return [...new Set(lines)].sort().join('');
}

bundle();
const origins = JSON.parse(readFileSync(`${output}.map`, 'utf8'));
appendFileSync(path.join(folder, 'tools'), `esbuild ${version}\n${packagesOf(origins.sources)}`);
// JSON in a string loads with much less gas than the same array as code.
const table = JSON.stringify(JSON.stringify(lineTable(new SourceMap(origins))));
writeFileSync(
  path.join(folder, 'lines.js'),
  `export default JSON.parse(${table});\n`,
);
