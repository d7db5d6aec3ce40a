// SPDX-License-Identifier: Apache-2.0
// Bundles src/NAME to pages/NAME. The script `build` runs it in the output folder.
import { cpSync, existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import { build } from 'esbuild';

const pages = ['sdk', ...readdirSync('src').filter((name) => existsSync(`src/${name}/main.tsx`))];
const wanted = process.argv.slice(2);
const unknown = wanted.find((name) => !pages.includes(name));
if (unknown) {
  console.error(`there is no page '${unknown}'; the pages are ${pages.join(', ')}`);
  process.exit(2);
}

const options = {
  bundle: true,
  minify: true,
  charset: 'utf8',
  target: 'es2022',
  tsconfig: 'src/tsconfig.json',
  logLevel: 'warning',
};

async function bundlePage(source, outdir) {
  const files = readdirSync(source);
  await build({
    ...options,
    entryPoints: files.filter((file) => /^main\.tsx$|\.entry\.tsx?$/.test(file))
      .map((file) => ({ in: `${source}/${file}`, out: file.split('.')[0] })),
    outdir,
    format: 'iife',
  });
  cpSync('src/common/icon.svg', `${outdir}/icon.svg`);
  for (const file of files.filter((file) => file.endsWith('.html'))) {
    cpSync(`${source}/${file}`, `${outdir}/${file}`);
  }
  if (files.includes('static')) cpSync(`${source}/static`, outdir, { recursive: true });
}

/** Outside sites import the client from this module. */
function bundleSdk(outdir) {
  const outfile = `${outdir}/client.js`;
  return build({ ...options, entryPoints: ['sdk/index.ts'], outfile, format: 'esm' });
}

async function bundle(name) {
  const outdir = `pages/${name}`;
  rmSync(outdir, { recursive: true, force: true });
  await (name === 'sdk' ? bundleSdk(outdir) : bundlePage(`src/${name}`, outdir));
  // The web service sends NAME.gz to browsers that accept it.
  for (const file of readdirSync(outdir).filter((file) => /\.(js|css|json)$/.test(file))) {
    const path = `${outdir}/${file}`;
    writeFileSync(`${path}.gz`, gzipSync(readFileSync(path), { level: 9 }));
  }
}

// esbuild has already printed its errors.
await Promise.all((wanted.length > 0 ? wanted : pages).map(bundle)).catch((error) => {
  if (!error.errors) console.error(error.message);
  process.exit(1);
});
