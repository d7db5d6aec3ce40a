// SPDX-License-Identifier: Apache-2.0
//
// Finds the sections that contain every word of the query. It matches substrings, which works for
// Chinese and for names such as `--valid-for`. This is no module, because file:// cannot load one.
'use strict';

const MAX_RESULTS = 50;
const EXCERPT_LENGTH = 220;
const MESSAGES = {
  en: {
    none: 'No section contains all of these words.',
    found: (shown, total) => `Results: ${shown} of ${total}`,
    failed: 'The file search-index.js could not be loaded. Reinstall the manual.',
  },
  zh: {
    none: '没有找到包含全部关键词的内容。大部分页面只有英文版，可以试试英文关键词。',
    found: (shown, total) => `共 ${total} 条结果，显示 ${shown} 条`,
    failed: '无法加载 search-index.js，请重新安装手册。',
  },
};

/** @typedef {Record<'url' | 'anchor' | 'language' | 'title' | 'heading' | 'text', string>} Section */

const siteUrl = document.currentScript.src;
const pageLanguage = document.documentElement.lang;
const input = document.getElementById('site:query');
const results = document.querySelector('.results');
const [, summary, list] = results.children;
/** @type {Promise<Section[] | null> | undefined} */
let index;

/** @returns {Promise<Section[] | null>} */
function loadIndex() {
  return new Promise((resolve) => {
    const script = document.createElement('script');
    script.src = new URL('search-index.js', siteUrl).href;
    script.onerror = () => resolve(null);
    script.onload = () => resolve(window.manualSections.map(
      ([url, anchor, language, title, heading, text]) => ({ url, anchor, language, title, heading, text })));
    document.head.append(script);
  });
}

/**
 * Headings count most, and the manual's pages in the reader's language come before the others.
 * @param {Section} section
 * @param {RegExp[]} words
 * @returns {number} 0 if a word is missing
 */
function score(section, words) {
  let total = 0;
  for (const word of words) {
    const hits = (text) => Math.log2(1 + (text.match(word)?.length ?? 0));
    const points = 6 * hits(section.heading) + 2 * hits(section.title) + hits(section.text);
    if (points === 0) return 0;
    total += points;
  }
  if (section.url.startsWith('source/')) total *= 0.7;
  return section.language === pageLanguage ? total : total / 2;
}

/**
 * @param {string} tag
 * @param {...(Node | string)} children
 */
function element(tag, ...children) {
  const node = document.createElement(tag);
  node.append(...children);
  return node;
}

/**
 * @param {Section} section
 * @param {RegExp} anyWord captures its match
 */
function resultItem({ url, anchor, title, heading, text }, anyWord) {
  const link = element('a', heading === title ? title : `${title} › ${heading}`);
  link.href = new URL(`${url}#${anchor}`, siteUrl).href;
  const start = Math.max(0, text.search(anyWord) - EXCERPT_LENGTH / 4);
  const end = start + EXCERPT_LENGTH;
  const excerpt = text.slice(start, end).split(anyWord).map((part, i) => (i % 2 ? element('mark', part) : part));
  return element('li', link, element('small', url.replace(/(\/index)?\.html$/, '')),
    element('p', start > 0 ? '…' : '', ...excerpt, end < text.length ? '…' : ''));
}

/** @param {boolean} visible */
function showResults(visible) {
  results.hidden = !visible;
  document.querySelector('article').hidden = visible;
  document.body.classList.toggle('searching', visible);
}

async function search() {
  const sections = await (index ??= loadIndex());
  const patterns = input.value.normalize('NFKC').replace(/[\\^$.*+?()[\]{}|]/g, '\\$&').match(/[^\s"`,]+/g);
  showResults(patterns !== null);
  if (!patterns) return;
  const messages = MESSAGES[pageLanguage];
  if (!sections) {
    summary.textContent = messages.failed;
    return;
  }
  const words = patterns.map((pattern) => new RegExp(pattern, 'gi'));
  const anyWord = new RegExp(`(${patterns.join('|')})`, 'i');
  const matches = sections.map((section) => ({ section, points: score(section, words) }))
    .filter(({ points }) => points > 0)
    .sort((a, b) => b.points - a.points);
  list.replaceChildren(...matches.slice(0, MAX_RESULTS).map(({ section }) => resultItem(section, anyWord)));
  summary.textContent = matches.length ? messages.found(list.children.length, matches.length) : messages.none;
  window.scrollTo(0, 0);
}

input.addEventListener('input', search);
input.addEventListener('keydown', async (event) => {
  if (event.key !== 'Enter' || event.isComposing) return;
  await search();
  if (!results.hidden) list.querySelector('a')?.click();
});
// A result on this page loads no new document, so the article must reappear.
list.addEventListener('click', (event) => {
  if (event.target.closest('a')?.pathname === location.pathname) showResults(false);
});
document.addEventListener('keydown', (event) => {
  if (event.key === 'Escape') showResults(false);
  if (event.key === '/' && event.target !== input) {
    event.preventDefault();
    input.select();
  }
});
