// SPDX-License-Identifier: Apache-2.0
//
// Gives one object for one key during a call, and stores what the call changes in it.
// This concerns the storages of records, lists and bytes.
//
// set() and delete() reach the node at once. Other changes are written when something
// could notice them: the end of the call, an index, or a call that may come back.
import { chain, loader, received } from 'vtchain';
import { graft, isAlive, isEqual, isObject, merge, sharedParts, weaken } from './objects.js';
import { shapeOf } from './snapshots.js';

/**
 * @typedef {object} Row
 * @property {string} id
 * @property {any} table What `tableOf` gives.
 * @property {unknown[]} key
 * @property {any} value The object that the contract has.
 * @property {any} snapshot Of the value as it is stored.
 * @property {boolean} isWritten The node may spell its decimals, assets or addresses in another way.
 * @property {boolean} isWatched The value is a proxy, which reports its changes.
 */

const { send } = loader;
const [GET, PUT] = [3, 4];
// After reading this much JSON, a call drops the rows that it no longer refers to.
const RELEASE_BYTES = 256 << 10;
// The same for the rows that each step through an index has to compare.
const RELEASE_SUSPECTS = 8;

/** @type {Map<string, Row>} In the order of their first use, which is also that of writing. */
const held = new Map();
let releaseAt = RELEASE_BYTES;
let isMigrating = false;
let hasEnding = false;
let isEnding = false;
let declaredTypes;

// ---- Keys. All spellings that the node accepts for one key give one text. ----

const integerOf = (key) => (typeof key === 'string' && /^-?\d+$/.test(key) ? BigInt(key) : key);
const hexOf = (key) => key?.toHex?.() ?? String(key).toLowerCase().replace(/^0x/, '');

function assetOf(key) {
  if (key?.length !== 64) return key ?? chain.token;
  return /^0+$/.test(key) ? chain.token : /^010+$/.test(key) ? chain.gasAsset : key.toLowerCase();
}

const SPELLINGS = new Map(Object.entries({
  int32: integerOf, int: integerOf, amount: integerOf, bytes: hexOf, asset: assetOf,
  // The prefix may be the other one, and the checksum depends on it.
  address: (key) => (key?.[0] === 'V' ? key.toLowerCase() : `${key}`).slice(3, -6),
  // Its length tells where a string ends.
  string: (key) => `${key?.length}:${key}`,
}));

// Compiles `(action) => (a0, a1, last, extra) => action(id, [a0, a1], last, extra)`,
// where `id` is the text of that key.
function keyReader(name, types) {
  const spell = types.map((type) => SPELLINGS.get(type) ?? String);
  const params = types.map((_, i) => `a${i}`);
  const id = `\`${name}${params.map((param, i) => ` \${spell[${i}](${param})}`).join('')}\``;
  // The contract may go on to change the bytes of a key.
  const key = params.map((param, i) => (types[i] === 'bytes' ? `${param}?.toHex?.() ?? ${param}` : param));
  return loader.compile(
    `(action) => (${[...params, 'last, extra']}) => action(${id}, [${key}], last, extra)`, { spell });
}

// Compiles `(key, rest) => request`, which gives the JSON of a request for that key.
function requestWriter(name, types) {
  const parts = types.map((type, i) => `,${loader.jsonCode(`key[${i}]`, type)}`).join('');
  return loader.compile(`(key, rest) => \`[${JSON.stringify(name)}${parts}\${rest}]\``);
}

function read(table, key) {
  const json = send(GET, table.requestOf(key, ''));
  return json === undefined ? json : table.decode(json);
}

// ---- Writing back ----

const isChanged = (row) => !row.table.shape.isSame(row.value, row.snapshot);

function write(table, key, value, snapshot) {
  send(PUT, table.requestOf(key, `,${table.shape.toJson(value, snapshot)}`));
  table.noteWrite?.(key);
}

const nameOf = ({ table, key }) => `${table.name}${key.length > 0 ? JSON.stringify(key) : ''}`;

// No handler of the contract may catch this, because the contract could not tell which rows were written.
function refuse(row, error) {
  const cure = error.name === 'ReadOnly' ? '. Change a copy, such as structuredClone(value) or list.toSorted().' : '';
  error.message = `${nameOf(row)} was changed and cannot be stored: ${error.message}${cure}`;
  if (isEnding) throw error;
  loader.fail(error);
}

// Returns false if a unique index is in the way and `mayWait` is set.
function save(row, mayWait) {
  try {
    // In a migration, the stored value may have another type.
    write(row.table, row.key, row.value, isMigrating ? undefined : row.snapshot);
    if (isEnding) return true;
    row.snapshot = row.table.shape.take(row.value);
    row.isWritten = true;
  } catch (error) {
    if (mayWait && error.name === 'Duplicate') return false;
    refuse(row, error);
  }
  return true;
}

// Rows may have exchanged their unique values, so one that clashes makes room and goes last.
// `meanwhile` runs while there is that room.
function saveIf(rows, isDue, meanwhile) {
  let waiting;
  rows.forEach((row) => {
    if (!isDue(row) || save(row, true)) return;
    loader.StorageMap.prototype.delete.apply(row.table.home, row.key);
    (waiting ??= []).push(row);
  });
  try {
    meanwhile?.();
  } finally {
    waiting?.forEach((row) => save(row, false));
  }
}

const saveAll = () => saveIf(held, isChanged);

function saveAtEnd() {
  isEnding = true;
  saveIf(held, isChanged);
}

// ---- Holding ----

function forget(id) {
  const row = held.get(id);
  row?.table.suspects?.delete(row);
  held.delete(id);
}

// A row of a map with indexes is a suspect while its indexed fields may differ from the stored ones.
function hold(table, id, key, value, snapshot, isWritten) {
  if (!hasEnding) loader.atEnd(saveAtEnd);
  hasEnding = true;
  const row = { id, table, key, value, snapshot, isWritten, isWatched: false };
  held.set(id, row);
  table.suspects?.add(row);
  return row;
}

// The handler of a proxy. An assignment also arrives at defineProperty.
class Watcher {
  constructor(row) {
    this.row = row;
  }

  defineProperty(target, name, property) {
    this.suspect();
    return Reflect.defineProperty(target, name, property);
  }

  deleteProperty(target, name) {
    this.suspect();
    return Reflect.deleteProperty(target, name);
  }

  suspect() {
    const { row } = this;
    if (held.get(row.id) === row) row.table.suspects.add(row);
  }
}

function holdRead(table, id, key, value) {
  if (value === undefined) return value;
  if (received > releaseAt) {
    releaseAt = received + RELEASE_BYTES;
    release(held);
  }
  const row = hold(table, id, key, value, table.shape.take(value, isMigrating), false);
  if (!table.canWatch) return value;
  table.suspects.delete(row);
  row.isWatched = true;
  return (row.value = new Proxy(value, new Watcher(row)));
}

function replaceValue(row, value) {
  if (value !== row.value) {
    row.isWatched = false;
    row.table.suspects?.add(row);
  }
  row.value = value;
  row.snapshot = row.table.shape.take(value, isMigrating);
}

// Drops the unchanged rows that the contract can no longer reach.
function release(rows) {
  const unchanged = [...rows.values()].filter((row) => !isChanged(row));
  // Storage would give a shared object back as two, so this set keeps it alive.
  const shared = sharedParts(unchanged.map((row) => row.value));
  const weakened = unchanged.map((row) => {
    const weak = weaken(row.value);
    row.value = undefined;
    return [row, weak];
  });
  for (const [row, weak] of weakened) {
    row.value = weak.ref.deref();
    if (!isAlive(weak)) forget(row.id);
    else if (!row.value) replaceValue(row, graft(read(row.table, row.key), weak));
  }
  shared.clear();
}

// Brings the indexes of a map up to date, but for the row `except`.
function saveMoved({ suspects }, except, meanwhile) {
  saveIf(suspects, (row) => {
    if (row === except) return false;
    if (row.isWatched) suspects.delete(row);
    return !row.table.hasSameIndexes(row.value, row.snapshot);
  }, meanwhile);
}

function updateIndexes(table) {
  const { suspects } = table;
  if (!suspects?.size) return;
  saveMoved(table);
  if (suspects.size < table.releaseAt) return;
  release(suspects);
  table.releaseAt = RELEASE_SUSPECTS + 2 * suspects.size;
}

function refuseStale(row) {
  const message = `a call back has deleted, moved or changed an object of ${nameOf(row)}, which this call still ` +
    "holds. Read the row only after the call, or store a list's items under their own keys.";
  loader.fail(Object.assign(new Error(message), { name: 'StaleRow' }));
}

// Gives the held rows the stored values. Before a call, that is just the node's spelling of what
// was written, which would otherwise look like the work of a call back.
function refresh(isAfterCall) {
  let shared;
  for (const row of held.values()) {
    if (!isAfterCall && !row.isWritten) continue;
    row.isWritten = false;
    const stored = read(row.table, row.key);
    if (isEqual(row.value, stored)) continue;
    if (stored === undefined) refuseStale(row);
    shared ??= sharedParts(Array.from(held.values(), ({ value }) => value));
    replaceValue(row, merge(row.value, stored, shared, () => isAfterCall && refuseStale(row)));
  }
}

// ---- The methods of a storage ----

function tableOf(storage, type, shape) {
  const { name, home, indexes, types, decode } = storage;
  const keyTypes = types.slice(0, -1);
  const table = {
    name, home, shape, decode, noteWrite: undefined,
    withKey: keyReader(name, keyTypes), requestOf: requestWriter(name, keyTypes),
  };
  if (!indexes) return table;
  const indexed = indexes.flatMap(({ fields }) => fields ?? []);
  const fields = declaredTypes.find((declared) => declared.name === type)?.fields;
  return Object.assign(table, {
    suspects: home.table?.suspects ?? new Set(),
    releaseAt: RELEASE_SUSPECTS,
    hasSameIndexes: shape.only?.(indexed) ?? shape.isSame,
    // Bytes change without a word to the proxy of their record.
    canWatch: fields?.every((field) => !field.type.startsWith('bytes') || !indexed.includes(field.name)),
  });
}

function holdReads(storage, table) {
  const { get, decode } = storage;
  // The node explains what is wrong with a key of too many parts.
  storage.get = table.withKey((id, key, extra) => (extra !== undefined
    ? get(...key, extra)
    : held.get(id)?.value ?? holdRead(table, id, key, read(table, key))));
  const valueOf = table.withKey((id, key, json) => held.get(id)?.value ?? holdRead(table, id, key, decode(json)));
  const key = storage.decodeKey.map((_, i) => `key[${i}],`).join('');
  storage.row = loader.compile(`(key, parts) => [${key} valueOf(${key} parts[key.length])]`, { valueOf });
}

function holdWrites(storage, table) {
  const remove = storage.delete.bind(storage);
  const forgetKey = table.withKey(forget);
  storage.set = table.withKey((id, key, value, extra) => {
    // That is bytes in hexadecimal, or else a mistake.
    if (!isObject(value) || extra !== undefined) {
      storage.put(...key, value, ...(extra === undefined ? [] : [extra]));
      table.noteWrite?.(key);
      forget(id);
      return;
    }
    try {
      write(table, key, value);
    } catch (error) {
      if (error.name !== 'Duplicate') throw error;
      // The other row may have given up its unique value already.
      saveMoved(table, held.get(id), () => write(table, key, value));
    }
    const snapshot = table.shape.take(value);
    const row = held.get(id);
    if (row?.value === value && row.table === table) {
      row.snapshot = snapshot;
      row.isWritten = true;
    } else {
      if (row) forget(id);
      hold(table, id, key, value, snapshot, true);
    }
  });
  storage.delete = (...key) => {
    remove(...key);
    forgetKey(...key);
  };
  storage.noteWrites = () => {
    table.noteWrite ??= (key) => loader.writes.push([table.name, ...key]);
  };
  storage.updateIndexes = () => updateIndexes(table);
}

// `description` is absent for what storedAs gives, which shares the rows of its storage.
loader.holdRows = (storage, type, description) => {
  declaredTypes ??= description.types;
  const shape = shapeOf(type, declaredTypes);
  if (!description && !(shape && storage.table)) {
    storage.row = loader.StorageMap.prototype.row;
  } else if (shape) {
    const table = tableOf(storage, type, shape);
    holdReads(storage, table);
    if (description) holdWrites(storage, (storage.table = table));
    else table.noteWrite = (key) => storage.table.noteWrite?.(key);
  }
};

// Only a reentrant method can see this contract's storage while it calls another.
loader.wrappers.push((invoke, { name, reentrant, view }) => {
  if (reentrant) {
    loader.beforeCall ??= saveAll;
    if (!view) {
      loader.beforeCall = () => {
        saveAll();
        release(held);
        refresh(false);
      };
      loader.afterCall = () => refresh(true);
    }
  }
  return name !== 'migrate' ? invoke : (...input) => {
    isMigrating = true;
    return invoke(...input);
  };
});
