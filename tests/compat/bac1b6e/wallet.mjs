// SPDX-License-Identifier: Apache-2.0
// wallet.mjs create|open CHROMIUM URL ADDRESS: creates a wallet and saves the browser's storage
// in wallet.json, or opens that wallet and pays 7 BVC to its contact, who has this address.
// On localhost the wallet also has a passkey, which pays 1 BVC each time.
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { chromium } from 'playwright-core';

const PASSWORD = 'a password für tests';
const WORDS = 'legal winner thank year wave sausage worth useful legal winner thank yellow';

const [command, executablePath, url, contact] = process.argv.slice(2);
const browser = await chromium.launch({
  executablePath,
  args: [
    '--disable-gpu',
    '--no-proxy-server',
    '--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1, EXCLUDE localhost',
  ],
});
const page = await browser.newPage({ locale: 'en-GB', reducedMotion: 'reduce' });
const dialog = page.getByRole('dialog');
const accountMenu = page.getByLabel('Account', { exact: true });
const press = (name) => page.getByRole('button', { name, exact: true }).click();
const go = (name) => page.getByRole('navigation').getByRole('link', { name }).click();

async function addAccount(type, name, fillIn) {
  await go('Accounts');
  await press('Add an account');
  await dialog.getByLabel('Type').selectOption(type);
  await dialog.getByLabel('Name').fill(name);
  await fillIn?.();
  await press('Add');
  await dialog.waitFor({ state: 'detached' });
}

async function listAccounts() {
  await accountMenu.waitFor();
  return accountMenu.evaluate((menu) => [...menu.options].map(({ text, value }) => [text, value]));
}

// The next account has the same address only if the recovery words have survived.
async function deriveAccount() {
  await addAccount('words', 'Derived');
  return listAccounts();
}

const hasPasskey = new URL(url).hostname === 'localhost';
const debug = await page.context().newCDPSession(page);
await debug.send('WebAuthn.enable');
const authenticator = await debug.send('WebAuthn.addVirtualAuthenticator', {
  options: {
    protocol: 'ctap2',
    transport: 'internal',
    hasResidentKey: true,
    hasUserVerification: true,
    isUserVerified: true,
  },
});

async function pay(account, recipient, amount, address = recipient) {
  await accountMenu.selectOption({ label: account });
  await go('Send');
  await page.getByText('Available:').waitFor();
  await page.getByLabel('Recipient').fill(recipient);
  await page.getByLabel('Amount').fill(amount);
  await page.keyboard.press('Enter');
  await dialog.getByText(address).first().waitFor();
  await press('Sign and send');
  await dialog.getByText('Final in block').waitFor();
  await press('Done');
}

async function createPasskey() {
  await addAccount('passkey', 'Phone');
  await go('Overview');
  await pay('Savings', /vt1\w{40}/.exec(await page.locator('.hero').innerText())[0], '10');
  await pay('Phone', 'Landlord', '1', contact);
}

async function create() {
  await page.getByText('Restore from recovery words').click();
  await page.getByLabel('New password').fill(PASSWORD);
  await page.getByLabel('Repeat the password').fill(PASSWORD);
  await page.getByLabel('Recovery words').fill(WORDS);
  await press('Restore the wallet');
  await go('Address book');
  await page.getByLabel('Name').fill('Landlord');
  await page.getByLabel('Address', { exact: true }).fill(contact);
  await press('Save');
  await addAccount('keyFile', 'Savings', () =>
    dialog.getByLabel('Choose a key file').setInputFiles('data/vtchain/keys/carol.key'),
  );
  await addAccount('multisig', 'Board', () =>
    dialog.getByLabel('Signers').fill(readFileSync('signers', 'utf8')),
  );
  await addAccount('watch', 'Token', () =>
    dialog.getByLabel('Address', { exact: true }).fill(readFileSync('contracts/c', 'utf8').trim()),
  );
  if (hasPasskey) await createPasskey();
  const { credentials } = await debug.send('WebAuthn.getCredentials', authenticator);
  const storage = await page.evaluate(() => ({ ...localStorage }));
  const accounts = await deriveAccount();
  writeFileSync('wallet.json', JSON.stringify({ storage, accounts, credentials }));
}

async function open() {
  const { storage, accounts, credentials = [] } = JSON.parse(readFileSync('wallet.json', 'utf8'));
  for (const credential of credentials) {
    await debug.send('WebAuthn.addCredential', { ...authenticator, credential });
  }
  await page.evaluate((entries) => void Object.assign(localStorage, entries), storage);
  await page.reload();
  await page.locator('input[type=password]').fill(PASSWORD);
  await page.keyboard.press('Enter');
  assert.deepEqual(await deriveAccount(), accounts);

  await pay('Savings', 'Landlord', '7', contact);
  if (hasPasskey) await pay('Phone', 'Landlord', '1', contact);
}

try {
  page.setDefaultTimeout(120_000);
  await page.goto(url);
  await { create, open }[command]();
} catch (error) {
  console.error(`The page shows: ${await page.innerText('body')}`);
  throw error;
} finally {
  await browser.close();
}
