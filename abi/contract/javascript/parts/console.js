// SPDX-License-Identifier: Apache-2.0
//
// The console of Node.js, which writes to chain.log.
import { chain } from 'vtchain';
import { inspect, widthOf } from './inspect.js';

let margin = '';

const isObject = (value) => typeof value === 'object' && value !== null;
const plain = (value) => (typeof value === 'string' ? value : inspect(value));
const numeric = (convert) => (value) =>
  inspect(typeof value === 'bigint' ? value : convert(typeof value === 'symbol' ? NaN : value));

const SPECIFIERS = {
  s: (value) => {
    if (!isObject(value)) return typeof value === 'function' ? String(value) : plain(value);
    return value.toString?.fileName === 'contract.js' ? String(value) : inspect(value, 0);
  },
  d: numeric(Number),
  i: numeric((value) => parseInt(value)),
  f: (value) => inspect(typeof value === 'symbol' ? NaN : parseFloat(value)),
  j: (value) => JSON.stringify(value),
  o: (value) => inspect(value, 4),
  O: (value) => inspect(value),
  c: () => '',
};

function format(values) {
  if (typeof values[0] !== 'string' || values.length < 2) return values.map(plain).join(' ');
  const rest = values.slice(1);
  const first = !values[0].includes('%') ? values[0] : values[0].replace(/%([%sdifjoOc])/g, (whole, letter) => {
    if (letter === '%') return letter;
    return rest.length > 0 ? SPECIFIERS[letter](rest.shift()) : whole;
  });
  return [first, ...rest.map(plain)].join(' ');
}

function log(...values) {
  const text = format(values);
  chain.log(margin ? margin + text.replaceAll('\n', `\n${margin}`) : text);
}

function cellOf(value) {
  const isLarge = isObject(value) && !Array.isArray(value) && Object.keys(value).length > 2;
  return inspect(value, isLarge ? -1 : 0).replace(/\n */g, ' ');
}

// Returns rows of [heading, cells].
function columnsOf(data, chosen) {
  if (data instanceof Map || data instanceof Set) {
    const values = [...data.values()].map(cellOf);
    const keys = data instanceof Map ? [['Key', [...data.keys()].map(cellOf)]] : [];
    return [['(iteration index)', values.map((_, i) => `${i}`)], ...keys, ['Values', values]];
  }
  const rows = Object.values(data);
  const names = chosen ?? Object.keys(Object.assign({}, ...rows.filter(isObject)));
  const columns = names.map((name) =>
    [name, rows.map((row) => (isObject(row) && Object.hasOwn(row, name) ? cellOf(row[name]) : ''))]);
  if (!chosen && !rows.every(isObject)) columns.push(['Values', rows.map((row) => (isObject(row) ? '' : cellOf(row)))]);
  return [['(index)', Object.keys(data)], ...columns];
}

function table(data, chosen) {
  if (!isObject(data)) return log(data);
  const columns = columnsOf(data, chosen).map(([heading, cells]) => [heading, ...cells]);
  const widths = columns.map((cells) => Math.max(...cells.map(widthOf)));
  const rule = ([left, middle, right]) => left + widths.map((width) => '─'.repeat(width + 2)).join(middle) + right;
  const [heading, ...rows] = columns[0].map((_, row) =>
    `│ ${columns.map((cells, i) => cells[row] + ' '.repeat(widths[i] - widthOf(cells[row]))).join(' │ ')} │`);
  return log([rule('┌┬┐'), heading, rule('├┼┤'), ...rows, rule('└┴┘')].join('\n'));
}

globalThis.console = {
  log, debug: log, info: log, warn: log, error: log, table,
  dir: (value, { depth = 2 } = {}) => log(inspect(value, depth ?? Infinity)),
  assert(isTrue, ...values) {
    if (!isTrue) log(values.length > 0 ? `Assertion failed: ${format(values)}` : 'Assertion failed');
  },
  group(...values) {
    if (values.length > 0) log(...values);
    margin += '  ';
  },
  groupEnd() {
    margin = margin.slice(2);
  },
};
