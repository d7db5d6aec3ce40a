// SPDX-License-Identifier: Apache-2.0
//
// Extends state.js to npm packages: to their objects that the contract holds or names,
// to their counters, and to the variables that the called functions may change.
// packages.awk and effects.awk have found those.
import { loader } from 'vtchain';
import { hiddenKeys, isOwn, note, privateFields, snapshotOf, snapshots } from './state.js';

const { vt$ } = globalThis;
// An object with more functions is a library's interface, as lodash's is. Listing
// its keys would cost more than most calls, so only its known settings are compared.
const FUNCTIONS_MAX = 16;

const isFromPackage = (code) => code?.fileName === 'contract.js' && !isOwn(code);
const classOf = (object) => Object.getPrototypeOf(object)?.constructor ?? Object;

// A library may fill an empty property such as `_cached` at its first use.
const isEmptyCache = (key, value) => (value ?? null) === null && /cache|memo/i.test(key);

// The getters of a bundle's namespace give exports, which are reached one by one.
function watchExports(object, properties, name, line) {
  for (const [key, { get, value }] of Object.entries(properties)) {
    const isExport = get && !get.name.startsWith('get ') && !get.prototype;
    if (isExport || (key === 'default' && value)) watchValue(name, line, object[key]);
  }
}

function watchValue(name, line, value) {
  if (Object(value) === value && !snapshots.has(value)) snapshotOf(name, line, () => value);
}

vt$.isPackaged = (object) => object !== null && isFromPackage(classOf(object));

// From a class to the readers of its private static fields.
vt$.statics = new WeakMap();
// Rows of [WeakMap, isLazy], which may hold private fields. This is undefined after loading.
let sideTables = [];

// The readers of what Object.keys() omits.
function hiddenReaders(object, properties) {
  const fields = privateFields(object).filter(([key, , , read]) => !isEmptyCache(key, read(object)));
  const tables = typeof object === 'function' || vt$.isPackaged(object) ? sideTables : [];
  return [
    ...tables.filter(([table, isLazy]) => table.has(object) && !(isLazy && !table.get(object)))
      .map(([table]) => () => table.get(object)),
    ...fields.map(([, , , read]) => read),
    ...hiddenKeys(properties).map((key) => () => object[key]),
    ...(vt$.statics.get(object) ?? []),
  ];
}

// Returns a function that lists the contents, like listerOf in state.js.
vt$.packageLister = (object, name, line) => {
  // The namespace of a CommonJS package inherits from Function if the package is one.
  const isKnown = typeof object === 'function'
    ? isFromPackage(object)
    : [Object, Function].includes(classOf(object)) || vt$.isPackaged(object);
  // A Standard Schema, as of zod or Valibot, keeps its meaning but has many caches.
  if (!isKnown || '~standard' in object) return undefined;
  const properties = Object.getOwnPropertyDescriptors(object);
  if (typeof object === 'object' && !vt$.isPackaged(object)) exporters.push([object, properties, name, line]);
  const keys = Object.keys(object);
  const isValue = (key) => 'value' in properties[key] && !isEmptyCache(key, properties[key].value);
  const settings = keys.filter((key) => isValue(key) && typeof object[key] !== 'function');
  if (keys.length - settings.length > FUNCTIONS_MAX) return () => settings.map((key) => object[key]);
  // A new function is a method that was bound or compiled at its first use.
  const isState = (key) => (Object.hasOwn(properties, key)
    ? isValue(key)
    : typeof object[key] !== 'function' && !isEmptyCache(key));
  const hidden = hiddenReaders(object, properties);
  const values = keys.every(isValue) ? () => Object.values(object) : undefined;
  const list = () => (values && Object.keys(object).length === keys.length
    ? values()
    : Object.keys(object).filter(isState).map((key) => object[key]));
  return hidden.length === 0 ? list : () => list().concat(hidden.map((read) => read(object)));
};

// Rows of the arguments of watchExports.
const exporters = [];
// Rows of { name, read, contents, isSeen }. This is undefined after loading.
let counters = [];
// The arguments of vt$.variable(), which is removed after loading.
const variables = [];
// From the line of a function to its rows of { name, snapshot, grade, notedGrade }.
const effects = Object.create(null);
// The grades of effects.awk.
const WARNS = 1;
const FAILS = 2;

function hasChanged(variable) {
  const all = new Set([variable]);
  for (const { list, contents, parts } of all) {
    const now = list?.() ?? contents;
    if (now.length !== contents.length || now.some((value, i) => !Object.is(value, contents[i]))) return true;
    for (const part of parts) all.add(part);
  }
  return false;
}

function noteEffect(effect, line, grade) {
  if (grade <= effect.notedGrade) return;
  effect.notedGrade = grade;
  note({
    name: `the variable ${effect.name} of a package`,
    cure: 'Configure a package outside of methods, and keep state in a cell() or a map(). ' +
      'If this call only fills a cache, make it once outside of methods, or write void before it.',
    onlyWarns: grade === WARNS,
    line,
    list: () => [hasChanged(effect.snapshot)],
    contents: [false],
    parts: [],
  });
}

function watchVariable(name, line, read, callers) {
  try {
    read();
  } catch {
    return; // The function has returned before this declaration.
  }
  const snapshot = snapshotOf(name, line, read);
  for (const [caller, grade] of callers) (effects[caller] ??= []).push({ name, snapshot, grade, notedGrade: 0 });
}

function noteEffects(code, line, isDiscarded) {
  if (typeof code !== 'function' || !(isFromPackage(code) || code.lineNumber < 0)) return;
  for (const effect of effects[code.lineNumber]) noteEffect(effect, line, isDiscarded ? FAILS : effect.grade);
}

Object.assign(vt$, {
  variable: (...row) => variables.push(row),
  sideTable(table, isLazy) {
    sideTables?.push([table, isLazy]);
    return table;
  },
  // A bound function has no line, so it gets a negative one.
  numbered: (value, code) => Object.defineProperty(code, 'lineNumber', { value }),
  // The source is about to call `value`, or its method `key`.
  calls(value, line, isDiscarded, key) {
    const code = key ? value?.[key] : value;
    if (effects[code?.lineNumber]) noteEffects(code, line, isDiscarded);
    return value;
  },
  // Unlike the contract's own functions, those of a package are also compared if reached.
  reach(value) {
    const snapshot = snapshots.get(value);
    if (snapshot) note(snapshot);
    return value;
  },
  counter(name, read) {
    return counters?.[counters.push({ name, read, contents: undefined, isSeen: false }) - 1];
  },
  count(counter, value) {
    if (counter && !counters && !counter.isSeen) {
      const { name, read, contents } = counter;
      counter.isSeen = true;
      note({ name: `the counter ${name} of a package`, at: new Error(), list: () => [read()], contents, parts: [] });
    }
    return value;
  },
  // A variable that is set before it counts, such as the position of a parser, is no state.
  reset(counter, value) {
    if (counter && !counters) counter.isSeen = true;
    return value;
  },
});

loader.afterStart.push(() => {
  while (exporters.length > 0) watchExports(...exporters.pop());
  vt$.variable = undefined;
  for (const row of variables.splice(0)) watchVariable(...row);
  for (const counter of counters) counter.contents = [counter.read()];
  counters = sideTables = undefined;
});
