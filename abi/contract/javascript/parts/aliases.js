// SPDX-License-Identifier: Apache-2.0
//
// Refuses to test a cell or a map under any name, because it would always be true.
// aliases.awk has put these functions around the values that the source tests.
import { loader } from 'vtchain';

const Storage = Object.getPrototypeOf(loader.StorageMap);

// A constructor cannot read storage, so its test rightly asks whether it was given one.
let isLoaded = false;

function plain(value) {
  if (typeof value !== 'object' || !(value instanceof Storage) || !isLoaded) return value;
  throw new TypeError(`${value.name} is not a plain value. It is storage: use get() or has(). ` +
    'Object.is() tells whether a variable holds this storage, or undefined.');
}

const testsResult = { apply: (code, self, args) => plain(Reflect.apply(code, self, args)) };

Object.assign(globalThis.vt$, {
  plain,
  predicate(code) {
    if (code === Boolean) return (value) => Boolean(plain(value));
    return typeof code === 'function' ? new Proxy(code, testsResult) : code;
  },
});

loader.afterStart.push(() => { isLoaded = true; });
