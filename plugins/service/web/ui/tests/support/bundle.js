// SPDX-License-Identifier: Apache-2.0
// bundle.js OUT [NAME...]: makes one program of the tests with these names, or of all.
import { readdirSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { build } from 'esbuild';

const [outfile, ...wanted] = process.argv.slice(2);
const folder = fileURLToPath(new URL('..', import.meta.url));
const files = readdirSync(folder).filter((file) => /\.test\.[jt]sx?$/.test(file)).sort();
const nameOf = (file) => file.split('.')[0];
const unknown = wanted.find((name) => !files.map(nameOf).includes(name));
if (unknown) {
  console.error(`there is no test '${unknown}'; the tests are ${files.map(nameOf).join(', ')}`);
  process.exit(2);
}

const contents = [
  "import { runTests } from './support/runner.js';",
  ...files.filter((file) => wanted.length === 0 || wanted.includes(nameOf(file)))
    .map((file) => `import './${file}';`),
  'process.exit(await runTests());',
].join('\n');

// esbuild has already printed its errors.
await build({
  stdin: { contents, resolveDir: folder },
  outfile,
  bundle: true,
  platform: 'node',
  format: 'esm',
  sourcemap: 'inline',
  external: ['playwright-core', 'axe-core', 'oidc-provider'],
  loader: { '.css': 'empty' },
  tsconfig: `${folder}/../tsconfig.json`,
  logLevel: 'warning',
}).catch(() => process.exit(1));
