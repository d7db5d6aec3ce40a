// SPDX-License-Identifier: Apache-2.0
//
// Shows a value in the layout of Node.js's console.
import { loader } from 'vtchain';

const LINE_WIDTH = 80;
const ITEMS_MAX = 100;
const ESCAPES = { '\b': '\\b', '\t': '\\t', '\n': '\\n', '\f': '\\f', '\r': '\\r', '\\': '\\\\', "'": "\\'" };
const WIDE = /[\u1100-\u115f\u2e80-\u303e\u3040-\ua4cf\uac00-\ud7a3\uf900-\ufaff\uff01-\uff60\p{Emoji_Presentation}]/gu;

// The number of columns in a terminal.
export const widthOf = (text) =>
  (/^[ -~]*$/.test(text) ? text.length : [...text.replace(/[\p{Mn}\p{Cf}]/gu, '').replace(WIDE, '..')].length);

const plural = (count, noun) => `${count} ${noun}${count === 1 ? '' : 's'}`;

function quoted(text) {
  const isFree = (mark) => !text.includes(mark) && (mark !== '`' || !text.includes('${'));
  const quote = ["'", '"', '`'].find(isFree) ?? "'";
  const escaped = text.replace(/[^ -~\xa0-\ud7ff\ue000-\u{10ffff}]|[\\']/gu, (character) => {
    if (character === "'" && quote !== "'") return character;
    const code = character.charCodeAt(0).toString(16).toUpperCase().padStart(2, '0');
    return ESCAPES[character] ?? `\\${code.length > 2 ? 'u' : 'x'}${code}`;
  });
  return quote + escaped + quote;
}

function showScalar(value, indent) {
  if (typeof value === 'bigint') return `${value}n`;
  if (typeof value !== 'string') return Object.is(value, -0) ? '-0' : String(value);
  const lines = value.length > Math.max(16, LINE_WIDTH - indent - 4) ? value.split(/(?<=\n)/) : [value];
  return lines.map(quoted).join(` +\n${' '.repeat(indent + 2)}`);
}

// Arranges many short items of a list in columns.
function inColumns(entries, list, indent) {
  const items = entries.slice(0, ITEMS_MAX);
  const widths = items.map(widthOf);
  const widest = Math.max(...widths) + 2;
  const total = widths.reduce((sum, width) => sum + width + 2, 0);
  if (widest * 3 + indent >= LINE_WIDTH || (total / widest <= 5 && widest > 8)) return entries;
  const cell = Math.max(widest - 3 - Math.sqrt(widest - total / entries.length), 1);
  const count = Math.min(
    Math.round(Math.sqrt(2.5 * cell * items.length) / cell), Math.floor((LINE_WIDTH - indent) / widest), 12,
  );
  if (count <= 1) return entries;
  const columns = Array.from({ length: count }, (_, column) =>
    Math.max(...widths.filter((_, i) => i % count === column)));
  const isNumeric = entries.every((_, i) => ['number', 'bigint'].includes(typeof list[i]));
  const rows = [];
  for (let first = 0; first < items.length; first += count) {
    rows.push(items.slice(first, first + count).map((item, column, row) => {
      const padding = ' '.repeat(columns[column] - widths[first + column]);
      if (column === row.length - 1) return isNumeric ? padding + item : item;
      return isNumeric ? `${padding}${item}, ` : `${item}, ${padding}`;
    }).join(''));
  }
  return rows.concat(entries.slice(ITEMS_MAX));
}

function listItems(list, show) {
  const items = [];
  let i = 0;
  while (i < list.length && items.length < ITEMS_MAX) {
    const start = i;
    while (i < list.length && !(i in list)) i++;
    items.push(i > start ? `<${plural(i - start, 'empty item')}>` : show(list[i++]));
  }
  return i < list.length ? [...items, `... ${plural(list.length - i, 'more item')}`] : items;
}

// Returns the whole text of an object that has no brackets of its own.
function textOf(value, name) {
  if (value instanceof Date) return Number.isNaN(value.getTime()) ? 'Invalid Date' : value.toISOString();
  if (value instanceof RegExp) return String(value);
  if (value instanceof Error) return `${value}\n    at ${loader.origin(value)}`;
  if (value instanceof Number || value instanceof Boolean) return `[${name}: ${value}]`;
  if (typeof value !== 'function') return undefined;
  if (!/^class\b/.test(Function.prototype.toString.call(value))) {
    return value.name ? `[${name}: ${value.name}]` : `[${name} (anonymous)]`;
  }
  const parent = Object.getPrototypeOf(value).name;
  return `[class ${value.name || '(anonymous)'}${parent ? ` extends ${parent}` : ''}]`;
}

// Returns what precedes the brackets, and a function that gives the items in them.
function contentsOf(value, name, show) {
  if (value instanceof Map) {
    return [`${name}(${value.size}) `, () => listItems([...value], ([key, item]) => `${show(key)} => ${show(item)}`)];
  }
  if (value instanceof Set) return [`${name}(${value.size}) `, () => listItems([...value], show)];
  if (value instanceof WeakMap || value instanceof WeakSet) return [`${name} `, () => ['<items unknown>']];
  if (isList(value)) return [name === 'Array' ? '' : `${name}(${value.length}) `, () => listItems(value, show)];
  if (value instanceof Promise && globalThis.vt$.stateOf) {
    const [state, result] = globalThis.vt$.stateOf(value);
    const mark = state === 'rejected' ? '<rejected> ' : '';
    return [`${name} `, () => [state === 'pending' ? '<pending>' : mark + show(result)]];
  }
  const tag = value[Symbol.toStringTag];
  if (typeof tag === 'string' && tag !== name) return [`${name} [${tag}] `];
  return [name === 'Object' ? '' : `${name} `];
}

const isList = (value) => Array.isArray(value) || (ArrayBuffer.isView(value) && 'length' in value);

function showProperty(object, key, show) {
  const { value, get, set } = Object.getOwnPropertyDescriptor(object, key);
  const text = get || set ? `[${[get && 'Getter', set && 'Setter'].filter(Boolean).join('/')}]` : show(value);
  if (typeof key === 'symbol') return `[${key.toString()}]: ${text}`;
  return `${/^[A-Za-z_]\w*$/.test(key) ? key : quoted(key)}: ${text}`;
}

class Inspector {
  ancestors = [];
  circular = [];
  // Of the object that was opened last. Only the innermost three levels may share a line.
  lastDepth = 0;

  constructor(depthMax) {
    this.depthMax = depthMax;
  }

  show(value) {
    const depth = this.ancestors.length;
    if (Object(value) !== value) return showScalar(value, 2 * depth);
    if (this.ancestors.includes(value)) {
      if (!this.circular.includes(value)) this.circular.push(value);
      return `[Circular *${this.circular.indexOf(value) + 1}]`;
    }
    const custom = value[Symbol.for('nodejs.util.inspect.custom')]?.(this.depthMax - depth, {}) ?? value;
    if (custom !== value) return typeof custom === 'string' ? custom : this.show(custom);
    const prototype = Object.getPrototypeOf(value);
    const name = prototype ? prototype.constructor?.name ?? 'Object' : '[Object: null prototype]';
    const keys = Reflect.ownKeys(value).filter((key) => Object.prototype.propertyIsEnumerable.call(value, key) &&
      !(isList(value) && /^\d+$/.test(key.toString())));
    const text = textOf(value, name);
    const [head, items] = text ? [`${text} `] : contentsOf(value, name, (item) => this.show(item));
    if (keys.length === 0 && (!items || (value.length ?? value.size) === 0)) {
      return text ?? head + (isList(value) ? '[]' : '{}');
    }
    if (depth > this.depthMax) return prototype ? `[${name}]` : name;
    this.lastDepth = depth;
    this.ancestors.push(value);
    const entries = [...items?.() ?? [], ...keys.map((key) => showProperty(value, key, (item) => this.show(item)))];
    this.ancestors.pop();
    const reference = this.circular.includes(value) ? `<ref *${this.circular.indexOf(value) + 1}> ` : '';
    return this.layOut(reference + head, entries, value, depth);
  }

  layOut(head, entries, value, depth) {
    const [open, close] = isList(value) ? '[]' : '{}';
    const rows = isList(value) && entries.length > 6 ? inColumns(entries, value, 2 * depth) : entries;
    const line = `${head}${open} ${entries.join(', ')} ${close}`;
    if (rows.length === entries.length && this.lastDepth - depth < 3 && !line.includes('\n') &&
        line.length + 2 * depth + 9 <= LINE_WIDTH) {
      return line;
    }
    const margin = `\n${'  '.repeat(depth)}`;
    return `${head}${open}${margin}  ${rows.join(`,${margin}  `)}${margin}${close}`;
  }
}

export const inspect = (value, depth = 2) => new Inspector(depth).show(value);
