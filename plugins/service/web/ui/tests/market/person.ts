// SPDX-License-Identifier: Apache-2.0
// Somebody with a phone, who knows only the addresses of a deployment's pages.
import assert from 'node:assert/strict';
import type { Browser, FrameLocator, Locator, Page } from 'playwright-core';
import { PATIENCE_MS, screenshots } from '../support/index.js';
import { approve, choosePassword, press } from '../wallet.js';

export interface Deployment {
  browser: Browser;
  site: string;
  wallet: string;
}

async function newPhone({ browser }: Deployment): Promise<Page> {
  // The certificates are from the test's own CA, and deployment.sh verifies them.
  const context = await browser.newContext({
    viewport: { width: 390, height: 800 }, locale: 'en-GB', reducedMotion: 'reduce',
    ignoreHTTPSErrors: true,
  });
  context.setDefaultTimeout(PATIENCE_MS);
  return context.newPage();
}

async function makeWallet(wallet: Page): Promise<void> {
  await wallet.getByText('Create a new wallet').click();
  await wallet.locator('.words li').first().waitFor();
  const words = await wallet.locator('.words li').allInnerTexts();
  await wallet.locator('button[type=submit]').click();
  await wallet.getByLabel('New password').waitFor();
  for (const label of await wallet.getByText(/^Word \d+$/).allInnerTexts()) {
    const word = words[Number(label.slice('Word '.length)) - 1]!;
    await wallet.getByLabel(label, { exact: true }).fill(/[a-z]+/.exec(word)![0]);
  }
  await choosePassword(wallet);
  await press(wallet, 'Create the wallet');
}

export class Person {
  readonly app: FrameLocator;

  private constructor(readonly page: Page, private readonly site: string) {
    this.app = page.frameLocator('iframe');
  }

  /** Opens an application, makes a wallet on the way, and signs in with it. */
  static async arrive(deployment: Deployment, application: string): Promise<Person> {
    const person = new Person(await newPhone(deployment), deployment.site);
    const { page } = person;
    await page.goto(`${deployment.site}/apps/#/market/${application}`);
    const [wallet] = await Promise.all(
      [page.waitForEvent('popup'), press(page, 'Sign in with your wallet')]);
    await makeWallet(wallet);
    await person.approve();
    return person;
  }

  static async withKey(deployment: Deployment, file: string, password: string): Promise<Person> {
    const person = new Person(await newPhone(deployment), deployment.site);
    const { page } = person;
    await page.goto(`${deployment.wallet}/wallet/`);
    await page.getByRole('button', { name: 'Start with a key file' }).click();
    await page.getByLabel('Choose a key file').setInputFiles(file);
    await page.getByLabel(/password of the (key )?file/i).fill(password);
    await choosePassword(page);
    await press(page, 'Create the wallet');
    await page.getByRole('navigation').waitFor();
    await page.goto(`${deployment.site}/enrol/#/market`);
    await press(page, 'Sign in with your wallet');
    await person.approve();
    return person;
  }

  approve(): Promise<string> {
    return approve(this.page.context());
  }

  /** A new page opens its own wallet window, which an old one must not be taken for. */
  private async visit(path: string): Promise<void> {
    const others = this.page.context().pages().filter((page) => page !== this.page);
    await Promise.all(others.map((page) => page.close()));
    await this.page.goto('about:blank');
    await this.page.goto(this.site + path);
  }

  open(application: string, view: string): Promise<void> {
    return this.visit(`/apps/#/market/${application}?view=/${view}`);
  }

  async address(): Promise<string> {
    await this.app.getByRole('navigation').waitFor();
    return this.page.frames()[1]!.evaluate<string>('vtchain.account');
  }

  async sees(text: RegExp): Promise<void> {
    await this.app.locator('main').filter({ hasText: text }).waitFor();
  }

  /** A key press is not lost when the page is drawn again. */
  use(name: string, scope: FrameLocator | Locator = this.app): Promise<void> {
    return scope.getByRole('button', { name, exact: true }).first().press('Enter');
  }

  async sign(name: string): Promise<string> {
    await this.use(name);
    return this.approve();
  }

  /** Fills in a form, approves this many requests, and returns the last review. */
  async submit(name: string, fields: Record<string, string> = {}, requests = 1): Promise<string> {
    await this.use(name);
    const dialog = this.app.getByRole('dialog', { name });
    for (const [label, value] of Object.entries(fields)) {
      const field = dialog.getByLabel(new RegExp(`^${label}`));
      const isFile = await field.getAttribute('type') === 'file';
      await (isFile ? field.setInputFiles(value) : field.fill(value));
    }
    await this.use('Continue', dialog);
    let review = '';
    for (let i = 0; i < requests; i++) review = await this.approve();
    await dialog.waitFor({ state: 'detached' });
    return review;
  }

  /** Applies for the role that the page proposes and any others, and has the registrar approve. */
  async join(registrar: Person, name: string, ...others: string[]): Promise<void> {
    await this.use('Apply');
    await this.page.getByLabel('Your name').fill(name);
    await this.page.getByLabel('Email address').fill('someone@example.org');
    for (const role of others) await this.page.getByRole('checkbox', { name: role }).check();
    await press(this.page, 'Apply');
    await this.page.getByRole('button', { name: 'Your request' }).waitFor();
    await registrar.visit('/enrol/#/market');
    await registrar.page.getByRole('heading', { name }).waitFor();
    await press(registrar.page, 'Approve');
    await registrar.approve();
    await registrar.page.getByText('No request is waiting for review').waitFor();
    await this.app.getByRole('button', { name: 'Apply', exact: true }).waitFor({ state: 'hidden' });
  }

  async look(name: string): Promise<void> {
    const overflow = await this.app.locator('html')
      .evaluate(({ scrollWidth, clientWidth }) => scrollWidth - clientWidth);
    assert.equal(overflow, 0, `${name} is wider than the phone`);
    await screenshots(this.page, `market-${name}`);
  }
}
