// SPDX-License-Identifier: Apache-2.0
//
// search.cjs CHROMIUM SITE: uses the site's navigation and search from file://, offline.
const assert = require('node:assert/strict');
const { pathToFileURL } = require('node:url');
const { chromium } = require('playwright-core');

const [executablePath, folder] = process.argv.slice(2);
const site = pathToFileURL(folder).href;

async function check(page) {
  const query = page.getByRole('searchbox');
  await page.goto(`${site}/source/abi/client/go/index.html`);
  assert.deepEqual(await page.locator('summary').allTextContents(),
    ['Try', 'Build', 'Operate', 'Extend', 'Reference']);

  await query.fill('ROLLING upgrade');
  await query.press('Enter');
  await page.waitForURL(`${site}/upgrade.html#rolling-upgrade`);

  // This result is on the page that is already open.
  await query.fill('compatibility promises');
  await page.getByRole('link', { name: 'Upgrading › Compatibility promises' }).click();
  await page.getByRole('heading', { name: 'Compatibility promises' }).waitFor();

  for (const word of ['--valid-for', '[governors]', '创世文件', 'C++']) {
    await query.fill(word);
    await page.locator('mark', { hasText: word }).first().waitFor();
  }
  await query.fill('upgrade <nowhere>(\\');
  await page.getByText('No section contains').waitFor();
  await query.fill('');
  await page.getByRole('article').waitFor();
}

async function main() {
  const browser = await chromium.launch({
    executablePath,
    args: ['--disable-gpu', '--no-proxy-server', '--host-resolver-rules=MAP * ~NOTFOUND'],
  });
  try {
    const page = await browser.newPage();
    const errors = [];
    page.setDefaultTimeout(120_000);
    page.on('pageerror', (error) => errors.push(error));
    await check(page);
    assert.deepEqual(errors, []);
  } finally {
    await browser.close();
  }
}

main();
