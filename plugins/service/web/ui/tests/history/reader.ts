// SPDX-License-Identifier: Apache-2.0
// Reads what a page shows, in both languages, with every party as its whole address.
import { setTimeout as sleep } from 'node:timers/promises';
import type { Page } from 'playwright-core';
import { PATIENCE_MS } from '../support/index.js';
import { canonical, type Site } from './journal.js';

/** A page that has loaded nothing for so many looks will not mend itself. */
const QUIET_LOOKS = 25;
const LOOK_MS = 20;

export type Language = 'en' | 'zh';

export interface Row {
  /** The transaction that it links to. */
  id: string;
  /** Each cell has a line for each of its blocks. */
  cells: string[];
  badge: string;
}

export interface View {
  language: Language;
  list: Row[];
  hasOlder: boolean;
  statement: Row[];
  payments: Row[];
  /** The rest is of the explorer's page of one transaction. */
  heading: string;
  sentence: string;
  /** That of the work which the transaction is a step of. */
  state: string;
  facts: Record<string, string>;
  /** All of it but what the sender or a contract wrote. */
  words: string;
}

interface Counted {
  loading: number;
}

/** It runs in the page, and counts the requests whose answers are not yet read. */
function countRequests(): void {
  const [page, plain] = [window as unknown as Counted, window.fetch];
  page.loading = 0;
  window.fetch = async (url, init) => {
    if (String(url).includes('/events')) return plain(url, init);
    page.loading++;
    try {
      const response = await plain(url, init);
      await response.clone().arrayBuffer();
      return response;
    } finally {
      page.loading--;
    }
  };
}

/** It runs in the page, and gives nothing while that is loading. */
async function readPage(names: Record<string, string>): Promise<View | undefined> {
  // An effect starts its requests only after the next frame.
  await new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
  const main = document.querySelector('main')?.cloneNode(true) as HTMLElement | undefined;
  if (!main || (window as unknown as Counted).loading > 0) return undefined;
  const all = (selector: string, scope: Element = main) => [...scope.querySelectorAll(selector)];
  // An id that follows its name is not bare.
  for (const one of all('[title] + .muted:has(> .hash.full), button.icon')) one.remove();
  for (const one of all('.party')) one.replaceWith(names[one.textContent] ?? one.textContent);
  for (const one of all('[title^=vt1], [title^=vs1], [title^="0x"]')) {
    one.replaceWith(one.getAttribute('title')!);
  }
  for (const one of all('div, p, li, dt, dd, td, th, h1, h2, a.button')) one.before('\n');
  const text = (one?: Element | null) =>
    (one?.textContent ?? '').replace(/ *\n\s*/g, '\n').trim();
  const rows = (...labels: string[]) => labels.flatMap((label) =>
    all(`table[aria-label="${label}"] tbody tr`).map((row) => ({
      id: row.querySelector('a[href*="/tx/"]')?.getAttribute('href')!.slice(-64) ?? '',
      cells: all('td', row).map(text),
      badge: text(row.querySelector('.badge')),
    })));
  const view = {
    language: document.documentElement.lang.slice(0, 2) as Language,
    list: rows('Transactions', '交易'),
    hasOlder: all(':scope > .row button:last-child:enabled').length > 0,
    statement: rows('Statement', '对账单'),
    payments: rows('Payments', '资金往来'),
    heading: text(main.querySelector('.hash.full')),
    sentence: text(main.querySelector('.card > p.inset')),
    state: text(main.querySelector('.card:has(ol.process) .badge')),
    facts: Object.fromEntries(all('.facts > div').reverse()
      .map((fact) => [text(fact.querySelector('dt')), text(fact.querySelector('dd'))])),
  };
  for (const one of all('.facts .user-text, td strong .user-text, code, pre, .hash')) {
    if (!one.closest('.amount, .hash')) one.remove();
    else if (one.matches('.hash')) one.replaceWith(` ${one.getAttribute('title') ?? text(one)} `);
  }
  return { ...view, words: text(main) };
}

export class Reader {
  readonly problems = new Set<string>();
  /** The addresses by the names that the wallet has for them. */
  readonly names = new Map<string, string>();
  #language: Language = 'en';

  private constructor(readonly page: Page) {}

  static async of(page: Page, { token }: Site): Promise<Reader> {
    if (token) {
      await page.addInitScript((text) =>
        location.host && localStorage.setItem('vtchain.token', text), token.text);
    }
    await page.addInitScript(countRequests);
    return new Reader(page);
  }

  /** It prints at once, because a later timeout would hide the complaint. */
  complain(problem: string): void {
    console.log(`  ${problem}`);
    this.problems.add(problem);
  }

  /** A click of Playwright's waits for several frames, which adds up over hundreds of pages. */
  async press(selector: string): Promise<void> {
    await this.page.locator(selector).dispatchEvent('click');
  }

  async #switchLanguage(): Promise<void> {
    this.#language = this.#language === 'en' ? 'zh' : 'en';
    await this.press(`button[lang=${this.#language}]`);
  }

  /** Chooses this account in the wallet, which first has to watch it. */
  async watch(address: string): Promise<void> {
    const { page, names } = this;
    let [name] = [...names].find(([, one]) => one === canonical(address)) ?? [];
    await page.goto(`${page.url().split('#')[0]}#/accounts`);
    if (!name) {
      name = `W${names.size}`;
      names.set(name, canonical(address));
      const dialog = page.locator('dialog');
      await this.press('main button:text-matches("^(Add an account|添加账户)$")');
      await dialog.locator('select').selectOption('watch', { force: true });
      await dialog.getByLabel(/^(Name|名称)$/).fill(name, { force: true });
      await dialog.getByLabel(/^(Address|地址)$/).fill(address, { force: true });
      await this.press('dialog button[type=submit]');
      await dialog.waitFor({ state: 'detached' });
    }
    await page.getByLabel(/^(Account|账户)$/).selectOption({ label: name }, { force: true });
  }

  /** Notes the complaints about the page in each language that remain once it has loaded. */
  async check(judge: (view: View) => string[]): Promise<View> {
    // The wallet locks itself unless somebody seems to be there.
    await this.page.keyboard.press('Shift');
    await this.#settle(judge);
    await this.#switchLanguage();
    return this.#settle(judge);
  }

  async #settle(judge: (view: View) => string[]): Promise<View> {
    const deadline = performance.now() + PATIENCE_MS;
    for (let quiet = 0, last = ''; performance.now() < deadline; await sleep(LOOK_MS)) {
      const read = await this.page.evaluate(readPage, Object.fromEntries(this.names));
      if (read?.language !== this.#language) continue;
      const json = JSON.stringify(read, (_, value: unknown) =>
        (typeof value === 'string' ? canonical(value) : value));
      const view = JSON.parse(json) as View;
      const problems = judge(view);
      [quiet, last] = [json === last ? quiet + 1 : 0, json];
      if (problems.length > 0 && quiet < QUIET_LOOKS) continue;
      const site = new URL(this.page.url()).pathname;
      for (const problem of problems) this.complain(`${site} ${view.language}: ${problem}`);
      return view;
    }
    throw new Error(`${this.page.url()} does not come to rest`);
  }
}
