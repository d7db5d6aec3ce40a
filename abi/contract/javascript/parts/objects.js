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
export function allParts(values) {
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

// Equal values give one text.
function textOf(value) {
  if (!isContainer(value)) return value == null ? '' : JSON.stringify(`${value.toJSON?.() ?? value}`);
  if (Array.isArray(value)) return `[${value.map((item) => `${textOf(item)};`)}]`;
  return `{${Object.keys(value).filter((key) => value[key] != null).sort().map((key) => key + textOf(value[key]))}}`;
}

// Gives each stored item the object that it is for certain, if any. An only change is one in place.
// Otherwise an item is known by its contents, and equal items only while all are in their places.
function matchItems(mine, stored) {
  if (!stored.some(isObject)) return mine;
  if (mine.length === stored.length && stored.filter((item, i) => !isEqual(mine[i], item)).length < 2) return mine;
  const [before, after] = [mine, stored].map((list) => Map.groupBy(list.keys(), (i) => textOf(list[i])));
  const items = [];
  for (const [text, to] of after) {
    const from = before.get(text) ?? [];
    if (from.length !== to.length || (to.length > 1 && `${from}` !== `${to}`)) continue;
    to.forEach((place, i) => { items[place] = mine[from[i]]; });
  }
  return items;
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
    const parts = Array.isArray(mine) ? matchItems(mine, stored) : mine;
    for (const key of Object.keys(stored)) mine[key] = merge(parts[key], stored[key], shared);
    if (Array.isArray(mine)) mine.length = stored.length;
  }
  return mine;
}
