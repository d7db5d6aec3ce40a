// SPDX-License-Identifier: Apache-2.0
//
// Walks the objects of a row for rows.js: to learn whether the contract still refers to
// any of them, and to update them in place.

export const isObject = (value) => typeof value === 'object' && value !== null;

// Bytes have toJSON, and so has an object that stands for a scalar, such as a library's decimal.
const isContainer = (value) => isObject(value) && !value.toJSON;

function partsOf(value) {
  if (isContainer(value)) return Object.entries(value).filter((pair) => isObject(pair[1]));
  // A DataView or a subarray refers only to the buffer.
  return value instanceof Uint8Array ? [['buffer', value.buffer]] : [];
}

// The interpreter counts references, so an object dies at the same moment on every node.
export const weaken = (value) => ({
  ref: new WeakRef(value),
  parts: partsOf(value).map(([key, part]) => [key, weaken(part)]),
  offset: value instanceof Uint8Array ? value.byteOffset : undefined,
});

export const isAlive = ({ ref, parts }) => Boolean(ref.deref()) || parts.some((pair) => isAlive(pair[1]));

// Puts the objects that are alive into a new copy of their row.
export function graft(copy, { ref, parts, offset }) {
  const alive = ref.deref();
  if (alive) return alive;
  if (offset !== undefined) {
    const buffer = parts[0][1].ref.deref();
    return buffer ? new Uint8Array(buffer, offset, copy.length) : copy;
  }
  for (const [key, part] of parts) copy[key] = graft(copy[key], part);
  return copy;
}

// Returns the values and the objects inside them, once for each place. A recursive
// closure would be a cycle of references, which keeps all of them alive.
function allParts(values) {
  const queue = [...values];
  for (const value of queue) for (const [, part] of partsOf(value)) queue.push(part);
  return queue;
}

// Returns the objects that occur in more than one place among the values.
export function sharedParts(values) {
  const seen = new Set();
  return new Set(allParts(values).filter((part) => seen.has(part) || !seen.add(part)));
}

// The contract may have stored 5 or null, where the node gives back 5n or undefined.
export function isEqual(mine, stored) {
  if (mine == null || stored == null) return mine == null && stored == null;
  if (!isContainer(stored)) return mine === stored || `${mine.toJSON?.() ?? mine}` === `${stored.toJSON?.() ?? stored}`;
  return (!Array.isArray(stored) || mine.length === stored.length) &&
    Object.keys(stored).every((key) => isEqual(mine[key], stored[key]));
}

// Storage keeps no identities, so a held object has a certain place only in these cases. Changing a
// shared object would also change a row that nobody has written.
function canFollow(mine, stored, shared) {
  if (stored == null || (shared.has(mine) && !Object.isFrozen(mine))) return false;
  return !Array.isArray(mine) || !mine.some(isObject) || mine.every((item, i) => isEqual(item, stored[i]));
}

// Returns `mine` with the contents of `stored`, or `stored` in place of a value that cannot change.
// Calls `refuse` for an object whose place is not certain.
export function merge(mine, stored, shared, refuse) {
  if (isEqual(mine, stored)) return mine;
  const isBytes = mine instanceof Uint8Array && mine.length === stored?.length;
  if (!isBytes && !isContainer(mine)) return stored;
  if (!canFollow(mine, stored, shared)) refuse();
  const target = Object.isFrozen(mine) ? stored : mine;
  if (isBytes) mine.set(stored);
  else for (const key of Object.keys(stored)) target[key] = merge(mine[key], stored[key], shared, refuse);
  if (Array.isArray(target)) target.length = stored.length;
  return target === mine || isEqual(mine, stored) ? mine : stored;
}
