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

// Returns the objects that occur in more than one place among the values. A recursive
// closure would be a cycle of references, which keeps all of them alive.
export function sharedParts(values) {
  const [seen, shared, queue] = [new Set(), new Set(), [...values]];
  for (const value of queue) {
    (seen.has(value) ? shared : seen).add(value);
    for (const [, part] of partsOf(value)) queue.push(part);
  }
  return shared;
}

// The contract may have stored 5 or null, where the node gives back 5n or undefined.
export function isEqual(mine, stored) {
  if (mine == null || stored == null) return mine == null && stored == null;
  if (!isContainer(stored)) return mine === stored || `${mine.toJSON?.() ?? mine}` === `${stored.toJSON?.() ?? stored}`;
  return (!Array.isArray(stored) || mine.length === stored.length) &&
    Object.keys(stored).every((key) => isEqual(mine[key], stored[key]));
}

// Returns `mine` with the contents of `stored`, or else `stored`. A shared object
// stays as it is, because changing it would also change a row that nobody has written.
export function merge(mine, stored, shared) {
  if (isEqual(mine, stored)) return mine;
  if (!isObject(mine) || !isObject(stored) || shared.has(mine)) return stored;
  if (mine instanceof Uint8Array) {
    if (mine.length !== stored.length) return stored;
    mine.set(stored);
  } else {
    if (Object.isFrozen(mine)) return stored;
    for (const key of Object.keys(stored)) mine[key] = merge(mine[key], stored[key], shared);
    if (Array.isArray(mine)) mine.length = stored.length;
  }
  return mine;
}
