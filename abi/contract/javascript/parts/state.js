// SPDX-License-Identifier: Apache-2.0
//
// Fails or warns a call that leaves a variable or a field changed, because the next
// call would not see that. state.awk has found the variables and the private fields.
import { chain, loader } from 'vtchain';
import isStrict from './strict.js';

// Comparing costs gas in every call. A larger table is compared only if the
// source visibly changes it.
const SMALL = 64;

// From a class to its rows of [name, line, isStatic, read].
const classFields = new Map();
let variables = [];
// From the names that the source changes, and those of public fields, to lines.
let changes;
let declarations;

Object.assign(globalThis.vt$, {
  fields: (type, rows) => classFields.set(type, rows),
  variables(rows, changed, declared) {
    [variables, changes, declarations] = [rows, new Map(changed), new Map(declared)];
  },
});

const isOwnClass = (type) => type?.fileName === 'contract.js' &&
  !loader.place(type.lineNumber).includes('node_modules/');

const privateFields = (object) => [...classFields]
  .flatMap(([type, rows]) => (object instanceof type ? rows.filter(([, , isStatic]) => !isStatic) : []));

// Returns a function that lists an object's contents, unless a package or the SDK owns it.
function listerOf(object) {
  if (object instanceof Map) return () => [...object.keys(), ...object.values()];
  if (object instanceof Set) return () => [...object];
  if (object instanceof Date) return () => [object.getTime()];
  if (ArrayBuffer.isView(object)) return () => Array.from(object);
  if (Array.isArray(object)) return () => object.slice();
  if (object === globalThis) {
    return () => Object.keys(object).filter((key) => key !== 'vtCall').map((key) => object[key]);
  }
  const type = Object.getPrototypeOf(object)?.constructor ?? Object;
  if (type !== Object && !isOwnClass(type)) return undefined;
  if (Object.values(Object.getOwnPropertyDescriptors(object)).some(({ get }) => get)) return undefined;
  const fields = privateFields(object);
  return fields.length === 0
    ? () => Object.values(object)
    : () => Object.values(object).concat(fields.map(([, , , read]) => read(object)));
}

// Returns rows of [list, contents] for all that a variable holds, or none if
// that is more than `limit` values.
function record(read, limit) {
  const rows = [[() => [read()], [read()]]];
  const seen = new Set();
  let size = 0;
  for (const [, contents] of rows) {
    size += contents.length;
    if (size > limit) return [];
    if (seen.has(globalThis)) break;
    for (const value of contents) {
      if (typeof value !== 'object' || value === null || seen.has(value)) continue;
      seen.add(value);
      const list = listerOf(value);
      if (list) rows.push([list, list()]);
    }
  }
  return rows;
}

function watch(name, line, read) {
  const isChanged = changes.has(name);
  const rows = record(read, isChanged ? Infinity : SMALL);
  // A filled list or table of scalars that the source never visibly changes is a constant.
  const isConstant = rows.length < 2 ||
    (rows.length === 2 && rows[1][1].length > 0 && !isOwnClass(read().constructor));
  return isChanged || !isConstant ? rows.map(([list, contents]) => ({ name, line, list, contents })) : [];
}

function watchAll(contract) {
  const fieldLine = (name) => declarations.get(name) ?? changes.get(name) ?? contract.constructor.lineNumber;
  return [
    ...variables,
    ...[...classFields].flatMap(([type, rows]) =>
      rows.filter(([, , isStatic]) => isStatic).map(([name, line, , read]) => [name, line, () => read(type)])),
    ...privateFields(contract).map(([name, line, , read]) => [name, line, () => read(contract)]),
    ...Object.entries(contract).filter(([, value]) => typeof value === 'object' && value && listerOf(value))
      .map(([name, value]) => [name, fieldLine(name), () => value]),
  ].flatMap(([name, line, read]) => watch(name, line, read));
}

function check({ name, line, list, contents }) {
  const now = list();
  let i = now.length === contents.length ? 0 : Infinity;
  while (i < now.length && (now[i] === contents[i] || Object.is(now[i], contents[i]))) i++;
  if (i === now.length) return;
  const message =
    `${name} was changed, but only storage lasts beyond a call. Declare a cell() or a map(), or use a local ` +
    'variable. "stored_values = copies" under [contract] in contract.ini turns this check off.';
  if (isStrict) throw Object.assign(new Error(message), { name: 'UnstoredChange', declaredAt: loader.place(line) });
  chain.log(`${loader.place(line)}: warning: ${message}`);
}

let watched;

loader.wrappers.push((invoke, { view }, contract) => {
  watched ??= watchAll(contract);
  return view || watched.length === 0 ? invoke : (...args) => {
    const result = invoke(...args);
    watched.forEach(check);
    return result;
  };
});
