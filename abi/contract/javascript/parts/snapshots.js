// SPDX-License-Identifier: Apache-2.0
//
// Tells whether a record, a list or bytes have changed, and gives their JSON. The functions for
// a record are compiled from its type, because general ones take several times the gas.
import { loader } from 'vtchain';

/**
 * A snapshot is a tree of arrays and scalars, so it keeps no object of the contract alive.
 * @typedef {object} Shape
 * @property {(value: any, isOld?: boolean) => any} take `isOld` admits fields that the type lacks.
 * @property {(value: any, snapshot?: any) => string} toJson It leaves a wrong type for the node to refuse.
 * @property {(value: any, snapshot: any) => boolean} isSame
 * @property {(names: string[]) => Shape['isSame']} [only] Compares just these fields of a record.
 */

const { getPrototypeOf, keys, values: valuesOf } = Object;
const { stringify } = JSON;
const { jsonOf } = loader;
// An error deep inside a value must still lead to the contract's line.
Error.stackTraceLimit = 64;

// For a value that is no plain object or array, where the type asks for one.
function otherJson(value, wanted) {
  if (typeof value !== 'object' || value === null) return jsonOf(value);
  throw new TypeError(`an instance of ${value.constructor?.name} cannot be stored as ${wanted}. Storage ` +
    'keeps no class, so use a plain object for a record and a plain array for a list');
}

const hexOf = (bytes) => (bytes instanceof Uint8Array ? bytes.toHex() : bytes ?? undefined);

// Looking for a property of bytes would cost gas for each byte.
function takeBytes(bytes) {
  if (bytes instanceof Uint8Array) Reflect.preventExtensions(bytes);
  return hexOf(bytes);
}

/** @type {Map<string, Shape>} */
const shapes = new Map([['bytes', { take: takeBytes, toJson: jsonOf, isSame: (bytes, hex) => hexOf(bytes) === hex }]]);

// Counting the values finds an added property, without a string for each index.
/** @returns {Shape} */
function listShape(item) {
  const isList = (list) => Array.isArray(list) && getPrototypeOf(list) === Array.prototype;
  return {
    take: (list, isOld) => (item ? list?.map((each) => item.take(each, isOld)) : list?.slice()),
    toJson(list) {
      if (!isList(list)) return otherJson(list, 'a list');
      if (valuesOf(list).length > list.length) {
        throw new TypeError(`storage keeps only the items of an array, and not its property ${keys(list).at(-1)}. ` +
          'Declare a field of a record for it, or store [...array]');
      }
      return item ? `[${Array.from(list, (each) => item.toJson(each))}]` : stringify(list);
    },
    isSame(list, snapshot) {
      if (!snapshot) return list == null;
      let left = snapshot.length;
      if (!isList(list) || list.length !== left || valuesOf(list).length > left) return false;
      while (left-- > 0) if (item ? !item.isSame(list[left], snapshot[left]) : list[left] !== snapshot[left]) break;
      return left < 0;
    },
  };
}

// The node has accepted what the snapshot has, so an address, an asset or an enum there needs no escapes.
function memberCode(value, type, i, part) {
  if (part) return `\${parts[${i}].toJson(${value}, s?.[${i}])}`;
  const code = loader.jsonCode(value, type);
  return /^(bool|int32|int|amount|bigint|string)\??$/.test(type)
    ? code
    : `\${typeof ${value} === 'string' && ${value} === s?.[${i}] ? \`"\${${value}}"\` : \`${code}\`}`;
}

// The snapshot of a record has its fields, and then the number of its other properties.
function compileRecord(name, fields, parts) {
  const compile = (code) =>
    loader.compile(code, { parts, name, keys, getPrototypeOf, plain: Object.prototype, otherJson });
  const values = fields.map((field) => `v${loader.member(field.name)}`);
  const taken = values.map((value, i) => (parts[i] ? `parts[${i}].take(${value}, isOld)` : value));
  const tests = values.map((value, i) => (parts[i] ? `parts[${i}].isSame(${value}, s[${i}])` : `${value} === s[${i}]`));
  const members = fields.map((field, i) =>
    `${stringify(field.name)}:${memberCode(values[i], field.type, i, parts[i])}`);
  const optional = fields.filter(({ type }) => type.endsWith('?')).map((field) => stringify(field.name));
  const others = ['keys(v).length', fields.length - optional.length, ...optional.map((key) => `(${key} in v)`)]
    .join(' - ');
  const isPlain = 'v != null && (getPrototypeOf(v) ?? plain) === plain';
  const all = [isPlain, ...tests, `${others} === s[${fields.length}]`];
  return {
    take: compile(`(v, isOld) => v == null ? undefined : [${[...taken, `isOld ? ${others} : 0`]}]`),
    toJson: compile(`(v, s) => !(${isPlain}) ? otherJson(v, name) : ${others} ? jsonOf(v) : \`{${members}}\``),
    isSame: compile(`(v, s) => s ? ${all.join(' && ')} : v == null`),
    only: (names) =>
      compile(`(v, s) => ${['true', ...tests.filter((_, i) => names.includes(fields[i].name))].join(' && ')}`),
  };
}

/**
 * Returns undefined for a type whose values cannot change.
 * @param {string} type
 * @param {{ name: string, fields?: { name: string, type: string }[] }[]} declared
 * @returns {Shape | undefined}
 */
export function shapeOf(type, declared) {
  if (type.endsWith('?')) return shapeOf(type.slice(0, -1), declared);
  if (type.endsWith('[]')) return listShape(shapeOf(type.slice(0, -2), declared));
  const fields = declared.find(({ name }) => name === type)?.fields;
  if (fields && !shapes.has(type)) {
    // A record may refer to itself, so its shape exists before its functions do.
    const shape = /** @type {Shape} */ ({});
    shapes.set(type, shape);
    Object.assign(shape, compileRecord(type, fields, fields.map((field) => shapeOf(field.type, declared))));
  }
  return shapes.get(type);
}
