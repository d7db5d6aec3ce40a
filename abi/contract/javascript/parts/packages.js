// SPDX-License-Identifier: Apache-2.0
//
// Notices changes to the objects that npm packages hold after loading. They cannot be frozen, because
// a package may change one and restore it. globals.awk has put vt$.changes() before the writes.
import { loader } from 'vtchain';
import { contentsOf, heldByPackages, isObject, isOpaque, isSameList, reportChange } from './globals.js';

// From an object to how this call compares it: 0 not at all, 1 for a warning, or 2 for an error.
const watched = new WeakMap();

globalThis.vt$.changes = (object, line, isOwn, isByMethod) => {
  const grade = isOwn || globalThis.vt$.command ? 2 : 1;
  if (!(watched.get(object) < grade)) return object;
  // Another class may have a method with such a name, and then its own writes count.
  if (isByMethod && ![Array, Map, Set].some((type) => object instanceof type)) return object;
  watched.set(object, grade);
  const before = contentsOf(object, false);
  reportChange('an object', () => isSameList(contentsOf(object, false), before), true, line, isOwn);
  return object;
};

loader.afterStart.push(() => {
  for (const object of heldByPackages) {
    try {
      // Typed arrays are scratch space, as in hash functions.
      if (!isObject(object) || isOpaque(object) || ArrayBuffer.isView(object)) continue;
      for (const value of contentsOf(object, true)) if (isObject(value)) heldByPackages.add(value);
      watched.set(object, 0);
    } catch {
      // A revoked proxy cannot be read or changed.
    }
  }
  heldByPackages.clear();
});
