// SPDX-License-Identifier: Apache-2.0
// Charts made of ordinary elements, so that they follow the page's width, theme and fonts.
import { h } from './kit.js';

/** With more columns than this, only some have a label. */
const LABELS_MAX = 6;

/** @param {string} side @param {number} share @param {number} series */
function bar(side, share, series) {
  const element = h('span', { className: `bar series-${series}` });
  element.style.setProperty(side, `${100 * share}%`);
  return element;
}

/** @param {bigint[]} values */
const sum = (values) => values.reduce((all, value) => all + value, 0n);

/**
 * Stacked columns, with one value of each point for each of the series.
 * @param {string} title
 * @param {string[]} series
 * @param {{ label: string, values: bigint[] }[]} points
 * @param {(value: bigint) => string} format
 */
export function columnChart(title, series, points, format) {
  const top = points.map(({ values }) => sum(values)).reduce((a, b) => (a > b ? a : b), 1n);
  const step = Math.ceil(points.length / LABELS_MAX);
  const columns = points.map(({ label, values }, index) => {
    const text = `${label}: ${values.map((n, i) => `${series[i]} ${format(n)}`).join(', ')}`;
    return h('div', { title: text, role: 'img', ariaLabel: text },
      values.map((value, i) => bar('height', Number(value) / Number(top), i)),
      index % step === 0 && h('small', {}, label));
  });
  return h('figure', {},
    h('figcaption', {}, h('strong', {}, title), series.map((name, i) =>
      h('small', {}, h('span', { className: `key series-${i}` }), name))),
    h('small', {}, format(top)),
    h('div', { className: 'columns' }, columns));
}

/**
 * One bar for each row; a negative value has another colour.
 * @param {{ label: string, value: number, text: string }[]} rows
 */
export function barChart(rows) {
  const top = Math.max(1, ...rows.map(({ value }) => Math.abs(value)));
  return h('div', { className: 'bars' }, rows.map(({ label, value, text }) => [
    h('span', { className: 'faint' }, label),
    h('span', {}, bar('width', Math.abs(value) / top, value < 0 ? 2 : 0)),
    h('span', {}, text),
  ]));
}
