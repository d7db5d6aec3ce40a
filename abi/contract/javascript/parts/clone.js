// SPDX-License-Identifier: Apache-2.0
//
// structuredClone.
import { loader } from 'vtchain';

const ERRORS = { EvalError, RangeError, ReferenceError, SyntaxError, TypeError, URIError };

function refuse(what) {
  throw new globalThis.DOMException(`${what} could not be cloned.`, 'DataCloneError');
}

// Returns the copy, without the values that it contains.
function emptyCopy(value, copy) {
  if (Array.isArray(value)) return new Array(value.length);
  if (value instanceof Map) return new Map();
  if (value instanceof Set) return new Set();
  if (value instanceof Date) return new Date(value.getTime());
  if (value instanceof RegExp) return new RegExp(value.source, value.flags);
  if (value instanceof ArrayBuffer) return value.slice(0);
  if (ArrayBuffer.isView(value)) {
    const type = globalThis[value[Symbol.toStringTag]];
    return new type(copy(value.buffer), value.byteOffset, value.length ?? value.byteLength);
  }
  if (value instanceof Error) {
    const type = Object.hasOwn(ERRORS, value.name) ? ERRORS[value.name] : Error;
    const error = new type(value.message, 'cause' in value ? { cause: copy(value.cause) } : undefined);
    return Object.defineProperty(error, 'stack', { value: value.stack, writable: true, configurable: true });
  }
  if ([Boolean, Number, String, BigInt].some((type) => value instanceof type)) return Object(value.valueOf());
  if ([Promise, WeakMap, WeakSet, WeakRef, Iterator].some((type) => value instanceof type)) {
    refuse(`#<${value[Symbol.toStringTag]}>`);
  }
  return {};
}

globalThis.structuredClone = (root, options) => {
  if (options?.transfer?.length > 0) loader.refuse('structuredClone cannot transfer');
  const copies = new Map();
  const copy = (value) => {
    if (typeof value === 'function' || typeof value === 'symbol') refuse(value.toString());
    if (typeof value !== 'object' || value === null) return value;
    if (copies.has(value)) return copies.get(value);
    const result = emptyCopy(value, copy);
    copies.set(value, result);
    if (result instanceof Map) value.forEach((item, key) => result.set(copy(key), copy(item)));
    if (result instanceof Set) value.forEach((item) => result.add(copy(item)));
    if (Array.isArray(result) || result.constructor === Object) {
      for (const [key, item] of Object.entries(value)) {
        Object.defineProperty(result, key, { value: copy(item), writable: true, enumerable: true, configurable: true });
      }
    }
    return result;
  };
  return copy(root);
};
