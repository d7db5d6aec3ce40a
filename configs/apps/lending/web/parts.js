// SPDX-License-Identifier: Apache-2.0
// Pieces that several views show.
/** @import { Child } from './kit.js' */
/** @import { Deal, Shelf } from './model.js' */
import { button, h, paged, t } from './kit.js';
import { loadDeal, market } from './world.js';

const STEP = 6;

/** @param {string} title @param {Child} actions @param {...Child} children */
export function section(title, actions, ...children) {
  return h('section', { ariaLabel: title }, h('header', {}, h('h2', {}, title), actions), children);
}

/** @param {Child} left @param {Child} right */
export const pair = (left, right) =>
  h('div', { className: 'pair' }, h('div', {}, left), h('div', {}, right));

/** @param {...Child} children */
export const empty = (...children) => h('p', { className: 'empty' }, children);

/** Shows something to read, outside the page. @param {string} title @param {...Child} children */
export function popUp(title, ...children) {
  const dialog = h('dialog', { ariaLabel: title, className: 'wide' });
  dialog.append(section(title, button(t('Close', '关闭'), () => dialog.close()), children));
  dialog.onclose = () => dialog.remove();
  document.body.append(dialog);
  dialog.showModal();
}

/**
 * The newest deals on a shelf, and a button for more.
 * @param {Shelf} shelf @param {string} account
 */
export function shelved(shelf, account) {
  return paged(shelf, STEP, async (/** @type {Deal[]} */ deals) => {
    const ids = await market.ask('ids', shelf, account, deals.at(-1)?.request.id ?? null);
    return Promise.all(ids.slice(0, STEP).map(loadDeal));
  });
}
