// SPDX-License-Identifier: Apache-2.0
//
// Extends state.js to npm packages: to their objects that the contract holds or names,
// and to their counters. packages.awk has found those.
import { loader } from 'vtchain';
import { isOwn, note, privateFields, snapshotOf, snapshots } from './state.js';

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
  const fields = privateFields(object).filter(([key, , , read]) => !isEmptyCache(key, read(object)));
  const values = keys.every(isValue) ? () => Object.values(object) : undefined;
  const list = () => (values && Object.keys(object).length === keys.length
    ? values()
    : Object.keys(object).filter(isState).map((key) => object[key]));
  return fields.length === 0 ? list : () => list().concat(fields.map((field) => field[3](object)));
};

// Rows of the arguments of watchExports.
const exporters = [];
// Rows of { name, read, contents, isSeen }. This is undefined after loading.
let counters = [];

Object.assign(vt$, {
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
  for (const counter of counters) counter.contents = [counter.read()];
  counters = undefined;
});
