// SPDX-License-Identifier: Apache-2.0
//
// Fails or warns a call that leaves a variable or a field changed, because the next
// call would not see that. state.awk has found the variables and the private fields.
// After loading, they and their objects get snapshots. A call compares what it has
// reached, which reach.awk makes the source report.
import { chain, loader } from 'vtchain';

const SMALL = 64;

// From a class to its rows of [name, line, isStatic, read].
const classFields = new Map();
// From the WeakMap in which the bundler keeps a private field to the objects that have it.
const loweredFields = new Map();
let variables = [];
// From the names that the source changes, and those of public fields, to lines.
let changes;
let declarations;

// From an object to { name, line, list, contents, parts }, where `parts` are snapshots.
export const snapshots = new Map();
// The snapshots that this call compares, together with their parts.
const due = new Set();
let isDue;

export function note(snapshot) {
  if (!isDue) loader.atEnd((isDue = checkAll));
  due.add(snapshot);
}

// The variables of the module, or those that closures share with one run of a function.
class Scope {
  rows = [];
  byName = new Map();

  add(name, line, read, when) {
    if (vt$.scope) this.rows.push([name, line, read, when]);
  }

  use(name) {
    const found = this.byName.get(name);
    while (found?.length) note(found.pop());
  }
}

// Most scopes end with their function, and then need no snapshot.
let scopes = [];
let scopesMax = SMALL;

function addScope() {
  if (scopes.length > scopesMax) {
    scopes = scopes.filter((each) => each.deref());
    scopesMax = SMALL + 2 * scopes.length;
  }
  const scope = new Scope();
  scopes.push(new WeakRef(scope));
  return scope;
}

function reach(value) {
  const snapshot = typeof value === 'object' && snapshots.get(value);
  if (snapshot) isDue ? due.add(snapshot) : note(snapshot);
  return value;
}

const vt$ = Object.assign(globalThis.vt$, {
  fields: (type, rows) => classFields.set(type, rows),
  variables(rows, changed, declared) {
    [variables, changes, declarations] = [rows, new Map(changed), new Map(declared)];
  },
  module: new Scope(),
  // This is removed after loading.
  scope: addScope,
  reach,
  reachThis(read) {
    try {
      reach(read());
    } catch (error) {
      // An arrow can run before super() has returned.
      if (!(error instanceof ReferenceError)) throw error;
    }
  },
  // The built-in get(), has() and their kin change nothing.
  lookup: (value) => (snapshots.get(value)?.isCollection ? value : reach(value)),
  // A bound function does not report when it uses its arguments.
  bound(line, ...args) {
    vt$.module.add('an argument of bind()', line, () => args, 'always');
    return args;
  },
  lowered(field, object) {
    if (vt$.scope && !loweredFields.get(field)?.push(object)) loweredFields.set(field, [object]);
    return field;
  },
  deletable(object) {
    if (!(object instanceof Object.getPrototypeOf(loader.StorageMap))) return object;
    throw new TypeError(`the operator delete does not change storage. Use ${object.name}.delete().`);
  },
});

export const isOwn = (code) => code?.fileName === 'contract.js' &&
  !loader.place(code.lineNumber).includes('node_modules/');

export const privateFields = (object) => [...classFields]
  .flatMap(([type, rows]) => (object instanceof type ? rows.filter(([, , isStatic]) => !isStatic) : []));

// An iterator hides its position, so this counts its steps.
function stepLister(iterator) {
  const { next } = iterator;
  let steps = 0;
  Reflect.defineProperty(iterator, 'next', {
    value(...args) {
      steps++;
      return next.apply(this, args);
    },
    writable: true,
    configurable: true,
  });
  return () => [steps];
}

// Declared static fields are variables of their own.
function functionLister(code) {
  const known = ['methods', 'types', ...(classFields.get(code) ?? []).map(([name]) => name)];
  return () => Object.keys(code).filter((key) => !known.includes(key)).map((key) => code[key]);
}

// The keys of the settings that Object.keys() omits. An empty hidden property is nearly always a cache.
export const hiddenKeys = (properties) => Reflect.ownKeys(properties).filter((key) => {
  const { enumerable, writable, value } = properties[key];
  return (!enumerable || typeof key === 'symbol') && writable && key !== 'prototype' &&
    (value ?? null) !== null && typeof value !== 'function' && !/cache|memo/i.test(String(key));
});

function objectLister(object) {
  const properties = Object.getOwnPropertyDescriptors(object);
  const getters = Object.entries(properties).filter(([, { get }]) => get);
  // Other getters are how a bundle exports the contents of a package.
  if (!getters.every(([, { get }]) => isOwn(get) && get.name.startsWith('get '))) return undefined;
  const fields = privateFields(object);
  const hidden = hiddenKeys(properties);
  if (getters.length + fields.length + hidden.length === 0) return () => Object.values(object);
  return () => Object.keys(object).concat(hidden).map((key) => Object.getOwnPropertyDescriptor(object, key)?.value)
    .concat(fields.map(([, , , read]) => read(object)));
}

// Returns a function that lists an object's contents, unless a package or the SDK owns it.
function listerOf(object) {
  if (object instanceof Map) return () => [...object.keys(), ...object.values()];
  if (object instanceof Set) return () => [...object];
  if (object instanceof WeakMap && loweredFields.has(object)) {
    return () => loweredFields.get(object).map((owner) => object.get(owner));
  }
  if (object instanceof Date) return () => [object.getTime()];
  if (object instanceof DataView) return listerOf(new Uint8Array(object.buffer));
  if (ArrayBuffer.isView(object)) return () => Array.from(object);
  if (Array.isArray(object)) return () => object.slice();
  if (object instanceof Iterator) return stepLister(object);
  if (object === globalThis) {
    return () => Object.keys(object).filter((key) => key !== 'vtCall').map((key) => object[key]);
  }
  const type = Object.getPrototypeOf(object)?.constructor ?? Object;
  return type === Object || isOwn(type) ? objectLister(object) : undefined;
}

const isCollection = (object) => !isOwn(object.constructor) &&
  (Array.isArray(object) || object instanceof Map || object instanceof Set || ArrayBuffer.isView(object));

// Returns the snapshot of a variable, and takes those of all that it holds.
export function snapshotOf(name, line, read) {
  const take = (list) => ({ name, line, list, contents: list(), parts: [], isCollection: false });
  const queue = [take(() => [read()])];
  if (typeof read() === 'function' && isOwn(read())) {
    queue[0].parts.push(take(functionLister(read())));
    queue.push(queue[0].parts[0]);
  }
  for (const { contents, parts } of queue) {
    for (const value of contents) {
      const isObject = typeof value === 'object';
      if (isObject ? !value : typeof value !== 'function' || contents !== queue[0].contents) continue;
      const list = !snapshots.has(value) &&
        ((isObject && listerOf(value)) || vt$.packageLister?.(value, name, line));
      if (list) {
        const snapshot = take(list);
        snapshot.isCollection = isCollection(value);
        // A frozen array or object cannot change, but its parts can.
        if (isFixed(value)) snapshot.list = undefined;
        snapshots.set(value, snapshot);
        if (value !== globalThis) queue.push(snapshot);
      }
      if (snapshots.has(value)) parts.push(snapshots.get(value));
    }
  }
  return queue[0];
}

const isFixed = (object) => (Array.isArray(object) || object.constructor === Object) && Object.isFrozen(object);

// A small table is always compared, if the top level may have given it to a package.
// That excludes a filled one of scalars, which is nearly always a constant.
function isSmallTable(variable) {
  const all = new Set([variable]);
  let size = 0;
  for (const { contents, parts } of all) {
    size += contents.length;
    if (size > SMALL) return false;
    for (const part of parts) all.add(part);
  }
  const [value] = variable.contents;
  return typeof value === 'object' && !vt$.isPackaged?.(value) &&
    (all.size > 2 || (all.size === 2 && (size === 1 || isOwn(value.constructor))));
}

function watch(scope, [name, line, read, when]) {
  try {
    read();
  } catch {
    return; // The function has returned before this declaration.
  }
  const variable = snapshotOf(name, line, read);
  if (!scope.byName.get(name)?.push(variable)) scope.byName.set(name, [variable]);
  if (when === 'always' || (when === 'if small' && isSmallTable(variable))) note(variable);
}

function watchAll(contract) {
  const fieldLine = (name) => declarations.get(name) ?? changes.get(name) ?? contract.constructor.lineNumber;
  const rows = [
    ...[...classFields].flatMap(([type, fields]) =>
      fields.filter(([, , isStatic]) => isStatic).map(([name, line, , read]) => [name, line, () => read(type)])),
    ...privateFields(contract).map(([name, line, , read]) => [name, line, () => read(contract)]),
    ...Object.entries(contract).filter(([, value]) =>
      typeof value === 'object' && value && (listerOf(value) || vt$.isPackaged?.(value)))
      .map(([name, value]) => [name, fieldLine(name), () => value]),
  ];
  // The fields of the contract are variables of their own.
  snapshots.set(contract, { contents: [], parts: [] });
  for (const row of variables) watch(vt$.module, row);
  for (const row of rows) watch(vt$.module, [...row, changes.has(row[0]) ? 'always' : 'if small']);
  for (const scope of [vt$.module, ...scopes.map((each) => each.deref())]) {
    for (const row of scope?.rows.splice(0) ?? []) watch(scope, row);
  }
  vt$.scope = scopes = undefined;
}

function check(snapshot) {
  const { list, contents, parts } = snapshot;
  for (let k = 0; k < parts.length; k++) due.add(parts[k]);
  if (!list) return;
  const now = list();
  let i = now.length === contents.length ? 0 : Infinity;
  while (i < now.length && (now[i] === contents[i] || Object.is(now[i], contents[i]))) i++;
  if (i === now.length) return;
  const { name, cure = 'Declare a cell() or a map(), or use a local variable.', onlyWarns } = snapshot;
  const place = snapshot.at ? loader.origin(snapshot.at) : loader.place(snapshot.line);
  const message = `${name} was changed, but only storage lasts beyond a call. ${cure} ` +
    '"stored_values = copies" under [contract] in contract.ini turns this check off.';
  if (!onlyWarns) throw Object.assign(new Error(message), { name: 'UnstoredChange', declaredAt: place });
  chain.log(`${place}: warning: ${message}`);
}

const checkAll = () => due.forEach(check);

loader.afterStart.push(watchAll);
