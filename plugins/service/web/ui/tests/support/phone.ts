// SPDX-License-Identifier: Apache-2.0
// What spoils a page on a phone, or for a reader of Chinese.
import type { Frame } from 'playwright-core';

/** The names that the tests give to what they make, and the terms that Chinese keeps. */
const NAMES = `main trade vault slow gone counter anvil litecoin-regtest localhost
  English Gas Solidity Universal passkey vtchain`.split(/\s+/);

/** A quoted command, an application's title, and an account that got its name in English. */
const PHRASES = /“vtchain [^”]*”|A shared counter|Account 1/g;
const VERBATIM = '.hash, .mono, .words, code, pre, script, style, textarea';

/** Names what needs sideways scrolling, and the controls that are not whole on the screen. */
export function findCutOff(frame: Frame): Promise<string[]> {
  return frame.evaluate(() => {
    const faults: string[] = [];
    const root = document.documentElement;
    for (const box of [root, ...document.querySelectorAll('dialog[open], .card')]) {
      const excess = box.scrollWidth - box.clientWidth;
      if (excess > 1) faults.push(`${box.localName}.${box.className} overflows by ${excess}px`);
    }
    // The tabs scroll on purpose, and the link to the content shows only with the focus.
    for (const control of document.querySelectorAll('button:not(.skip), .button:not(.skip), '
      + 'select, textarea, input:not(.visually-hidden)')) {
      if (!control.checkVisibility()) continue;
      const { left, right } = control.getBoundingClientRect();
      const outer = (control.closest('dialog, .card') ?? root).getBoundingClientRect();
      const isSqueezed = control.matches('button, .button')
        && control.scrollWidth > control.clientWidth + 1;
      if (isSqueezed || left < outer.left - 1 || right > outer.right + 1) {
        faults.push(`this is cut off: ${control.outerHTML.slice(0, 160)}`);
      }
    }
    return faults;
  });
}

/**
 * Names the texts with an English word, apart from what users wrote and what is code. An error
 * keeps the language in which it arose, so it counts only `withErrors`.
 */
export async function findEnglish(frame: Frame, withErrors: boolean): Promise<string[]> {
  const exempt = withErrors ? '.user-text:not([role=alert] *)' : '.user-text, [role=alert]';
  const texts = await frame.evaluate((verbatim) => {
    return [...document.body.querySelectorAll('*')]
      .filter((element) => !element.closest(verbatim)
        && (element.closest('select') ?? element).checkVisibility())
      .flatMap((element) => [
        ...[...element.childNodes].map((node) => (node instanceof Text ? node.data : '')),
        ...['aria-label', 'placeholder', 'data-title', 'alt']
          .map((name) => element.getAttribute(name) ?? ''),
      ]);
  }, `${VERBATIM}, ${exempt}`);
  const accounts = await frame.locator('.masthead option').allTextContents();
  const names = new Set([...NAMES, ...accounts]);
  // Symbols are in capitals, and ids, files and host names have a digit or a dot inside.
  const isEnglish = (word: string) => /^[A-Za-z][a-z-]+$/.test(word) && !names.has(word);
  const wordsOf = (text: string) => text.replace(PHRASES, '').match(/\w+(?:[-.…:/]+\w+)*/g) ?? [];
  return texts.filter((text) => wordsOf(text).some(isEnglish))
    .map((text) => `this is not translated: ${text.trim().slice(0, 200)}`);
}
