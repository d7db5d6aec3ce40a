// SPDX-License-Identifier: Apache-2.0
//
// Each call starts from the memory that loading has left, so a change to it would be
// lost. This file freezes the contract's own objects after loading. What cannot be
// frozen is compared at the end of a call, and globals.awk makes the source say when.
import { chain, loader, running } from 'vtchain';

const CURE = 'Only storage lasts beyond a call: declare a cell() or a map(), or use a local variable.';
const MUTATORS = new Map([
  [Map, /^(set|delete|clear|getOrInsert)/], [Set, /^(add|delete|clear)$/], [Date, /^set/], [Iterator, /^next$/],
]);

// The objects that closures and classes have reported while loading. Most are dead by its end.
let kept = [];
let keptMax = 64;
// What the variables of packages hold after loading, for packages.js.
export const heldByPackages = new Set();
// From an object to the functions that list its private fields.
const privateFields = new WeakMap();
// From a frozen object to the names of its private fields that this call has assigned to.
const lasting = new WeakMap();

export const isObject = (value) => Object(value) === value;
const isFromSource = (code) => code?.fileName === 'contract.js';
const isFromPackage = (code) => isFromSource(code) && loader.place(code.lineNumber).includes('node_modules/');
const classOf = (object) => Object.getPrototypeOf(object)?.constructor ?? Object;
export const isSameList = (one, other) =>
  one.length === other.length && one.every((value, i) => Object.is(value, other[i]));
const hexOf = (buffer) => new Uint8Array(buffer).toHex();

// ---- Comparing ----

const unstored = (name, declaredAt) =>
  Object.assign(new Error(`${name} was changed. ${CURE}`), { name: 'UnstoredChange', declaredAt });

// A view stores nothing in any case.
function compareAtEnd(read, before, onChange) {
  loader.atEnd(({ view }) => view || Object.is(read(), before) || onChange());
}

function watch(name, line, read) {
  compareAtEnd(read, read(), () => { throw unstored(name, loader.place(line)); });
}

// A package's change is a fault if it is all that the contract has called the package for. On the way
// to a result, it may be scratch.
export function reportChange(name, read, before, line, isOwn, mayBeScratch) {
  const faultAt = isOwn ? line : !mayBeScratch && vt$.command;
  compareAtEnd(read, before, () => {
    if (faultAt) throw unstored(`${name} of a package`, loader.place(faultAt));
    chain.log(`${loader.place(line)}: warning: ${name} of this package was changed, and the next ` +
      'call will not see that. Configure a package outside of methods.');
  });
}

// A package may replace a function with a faster one. Scratch variables start empty, so one that
// has a value after loading is state, whether or not the contract uses a result.
function watchInPackage(name, line, read, role) {
  const before = read();
  if (typeof before === 'function') return;
  if (role === 'counter' || (role !== 'cache' && before != null)) {
    const error = unstored(`the ${role === 'counter' ? role : 'variable'} ${name} of a package`);
    compareAtEnd(read, before, () => { throw error; });
  } else {
    reportChange(`the variable ${name}`, read, before, line, false, role !== 'setting');
  }
}

// The keys and values that an object holds. A package's caches and lazily bound methods are left out.
export function contentsOf(object, skipsCaches) {
  if (ArrayBuffer.isView(object)) return [object.buffer];
  if (object instanceof ArrayBuffer) return [hexOf(object)];
  if (object instanceof Date) return [object.getTime()];
  const items = object instanceof Map ? [...object].flat() : object instanceof Set ? [...object] : [];
  for (const key of Object.keys(object)) {
    const { value } = Object.getOwnPropertyDescriptor(object, key);
    if (!skipsCaches || (typeof value !== 'function' && !/cache|memo/i.test(key))) items.push(value);
  }
  return items.concat(...(privateFields.get(object) ?? []).map((read) => read(object)));
}

// A Standard Schema, as of zod or Valibot, keeps its meaning but has many caches.
export const isOpaque = (object) =>
  object === globalThis || '~standard' in object || object[Symbol.toStringTag] === 'Module';

function deepContentsOf(root) {
  const all = [];
  const objects = new Set([root]);
  for (const object of objects) {
    for (const value of contentsOf(object, true)) {
      all.push(value);
      if (typeof value === 'object' && value && !isOpaque(value)) objects.add(value);
    }
  }
  return all;
}

// A package may change its object and restore it, so this compares the object if a call uses its methods.
function watchInstance(object) {
  const before = deepContentsOf(object);
  const base = Object.getPrototypeOf(object);
  const name = `an instance of ${classOf(object).name}`;
  Reflect.setPrototypeOf(object, new Proxy(Object.create(base), {
    get(_, key, receiver) {
      if (running) {
        Reflect.setPrototypeOf(object, base);
        compareAtEnd(() => isSameList(deepContentsOf(object), before), true, () => { throw unstored(name); });
      }
      return Reflect.get(base, key, receiver);
    },
  }));
}

// ---- Freezing ----

function refuseChange() {
  throw new TypeError(`this ${classOf(this).name || 'iterator'} was made outside of methods and is frozen. ${CURE}`);
}

function freeze(object) {
  for (const [type, pattern] of MUTATORS) {
    if (!(object instanceof type)) continue;
    for (const key of ['next', ...Object.getOwnPropertyNames(type.prototype)]) {
      if (pattern.test(key)) Reflect.defineProperty(object, key, { value: refuseChange });
    }
  }
  Object.freeze(object);
}

const extendsPackage = (type) => Boolean(type) && (isFromPackage(type) || extendsPackage(Object.getPrototypeOf(type)));

function isOwn(object) {
  if (typeof object === 'function') return isFromSource(object) && !isFromPackage(object);
  // Freezing a prototype would forbid objects to override its properties.
  if (Object.getOwnPropertyDescriptor(object, 'constructor')?.value?.prototype === object) return false;
  const type = classOf(object);
  return type === Object || type === Array || isFromSource(type) ||
    MUTATORS.keys().some((each) => object instanceof each);
}

function protect(roots) {
  const objects = new Set(roots);
  for (const object of objects) {
    if (!isObject(object) || isOpaque(object)) continue;
    if (ArrayBuffer.isView(object)) {
      objects.add(object.buffer);
    } else if (object instanceof ArrayBuffer) {
      compareAtEnd(() => hexOf(object), hexOf(object), () => { throw unstored('a global typed array'); });
    } else if (typeof object === 'object' && extendsPackage(classOf(object))) {
      watchInstance(object);
    } else if (isOwn(object)) {
      for (const value of contentsOf(object, false)) if (isObject(value)) objects.add(value);
      lasting.set(object, []);
      if (typeof object !== 'function' || !extendsPackage(object)) freeze(object);
    }
  }
}

// ---- What the source calls. `scope`, `keep` and `fields` exist only while it is loaded. ----

const vt$ = Object.assign(globalThis.vt$, {
  // A scope has the names of its variables that this call has assigned to.
  scope: () => Object.create(null),
  module: Object.create(null),
  // The line of the running statement, if that calls a package and discards the result.
  command: 0,
  keep(isOwnCode, ...values) {
    if (kept.length > keptMax) {
      kept = kept.filter(([ref]) => ref.deref());
      keptMax = 64 + 2 * kept.length;
    }
    for (const value of values) if (isObject(value)) kept.push([new WeakRef(value), isOwnCode]);
  },
  // The arguments of bind() last as long as its result.
  bound(...values) {
    vt$.keep?.(1, ...values);
    return values;
  },
  fields(object, read, isOwnClass) {
    privateFields.set(object, [...(privateFields.get(object) ?? []), read]);
    if (isOwnClass) vt$.keep(1, object);
  },
  assigns(scope, name, line, read, role) {
    if (!running) return;
    scope[name] = true;
    if (role === 'own') watch(name, line, read);
    else if (role !== 'scratch') watchInPackage(name, line, read, role);
  },
  // A package may fill a variable that it has found empty.
  foundEmpty(scope, name) {
    if (running && scope) scope[name] = true;
  },
  assignsField(object, name, line, read) {
    const assigned = lasting.get(object);
    if (assigned && !assigned.includes(name)) {
      assigned.push(name);
      watch(name, line, () => read(object));
    }
    return object;
  },
});

loader.afterStart.push((contract) => {
  const [own, foreign] = vt$.variables();
  for (const [ref, isOwnCode] of kept) (isOwnCode ? own : foreign).push(ref.deref());
  for (const value of foreign) heldByPackages.add(value);
  protect([contract, ...own]);
  kept = vt$.scope = vt$.keep = vt$.fields = vt$.variables = undefined;
});
