// SPDX-License-Identifier: Apache-2.0
import assert from 'node:assert/strict';
import axe from 'axe-core';
import type { Page } from 'playwright-core';
import { ON_HOSTS } from './network.js';
import { findCutOff, findEnglish } from './phone.js';

export const WIDTHS = { wide: 1280, phone: 390 };

/** They fail the test at its end, so that one run names those of all its pages. */
export const faultsOfLooks = new Set<string>();

/** Fails if axe finds anything serious or critical in the page as it is now. */
export async function checkAccessibility(page: Page): Promise<void> {
  // The debugger's evaluation is exempt from the content security policy.
  if (!(await page.evaluate('"axe" in window'))) await page.evaluate(`${axe.source};0`);
  const { violations } = await page.evaluate<axe.AxeResults>(
    'axe.run({ iframes: false, preload: false, resultTypes: ["violations"] })');
  const findings = violations
    .filter(({ impact }) => impact === 'serious' || impact === 'critical')
    .flatMap(({ id, nodes }) => nodes.map((node) => `${id}: ${node.html} ${node.failureSummary}`));
  assert.deepEqual(findings, [], `axe objects to ${page.url()}:\n${findings.join('\n')}`);
}

/** Presses one of the frame's switches, also behind a modal dialog. */
async function toggle(page: Page, selector: string): Promise<void> {
  await page.locator(`.switches > ${selector}`).last().dispatchEvent('click');
  // An application's frame draws itself again only after it has asked the chain.
  await page.waitForTimeout(page.frames().length > 1 ? 700 : 50);
}

/** On the hosts, checks the page at phone width in both languages. Otherwise it does nothing. */
export async function checkOnPhone(page: Page, name: string, folder?: string): Promise<void> {
  if (!ON_HOSTS) return;
  // The wallet's window opens with a size of its own.
  await page.setViewportSize({ width: WIDTHS.phone, height: 800 });
  // A dialog lies over the visible part of the page.
  const fullPage = await page.locator('dialog[open]').count() === 0;
  const languageOf = () => page.evaluate(() => document.documentElement.lang.slice(0, 2));
  for (let round = 0; round < 2; round++) {
    const language = await languageOf();
    for (const frame of page.frames()) {
      const faults = await findCutOff(frame);
      if (language === 'zh') faults.push(...await findEnglish(frame, round === 0));
      for (const fault of faults) faultsOfLooks.add(`${name} (${language}): ${fault}`);
    }
    const path = `${folder}/${name}-${language}.png`;
    if (folder) await page.screenshot({ path, fullPage, caret: 'initial' });
    await toggle(page, 'button[lang]');
    assert.notEqual(await languageOf(), language, `${name} does not change its language`);
  }
}

/**
 * If VT_SCREENSHOTS names a folder, saves the page there as NAME-WIDTH-THEME-LANGUAGE.png: wide
 * and at phone width, light and dark, in both languages. On the hosts it always checks the page,
 * and the pictures are NAME-LANGUAGE.png.
 */
export async function screenshots(page: Page, name: string): Promise<void> {
  const folder = process.env.VT_SCREENSHOTS;
  if (ON_HOSTS) return checkOnPhone(page, name, folder);
  if (!folder) return;
  const viewport = page.viewportSize()!;
  for (const [label, width] of Object.entries(WIDTHS)) {
    await page.setViewportSize({ ...viewport, width });
    for (const next of ['button', 'button[lang]', 'button', 'button[lang]']) {
      const look = await page.evaluate(() =>
        `${document.documentElement.dataset.theme}-${document.documentElement.lang.slice(0, 2)}`);
      const path = `${folder}/${name}-${label}-${look}.png`;
      await page.screenshot({ path, fullPage: true, caret: 'initial' });
      await toggle(page, next);
    }
  }
  await page.setViewportSize(viewport);
}
