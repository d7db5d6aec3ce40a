// SPDX-License-Identifier: Apache-2.0
//
// Fails a call that changes a value from storage and does not store it.
//
// Each record and list of such a value is behind a proxy, which notes the first
// change. Bytes, and objects that the call has put into the value, cannot be
// wrapped, so their JSON is compared at the end.
import { loader } from 'vtchain';

const { stringify } = JSON;

let isWatching = false;
// From an object to { read, at }, where `at` is an error with the place.
const changed = new Map();
// The same, and `json` is what the object was when it was last read or stored.
const unwrapped = new Map();
// From a storage and a key to those of their objects that are in these two maps.
const suspects = new Map();

const isObject = (value) => typeof value === 'object' && value !== null;
const idOf = (storage, key) => `${storage.name}\0${key.join('\0')}`;

function suspect(list, object, entry) {
  const id = idOf(entry.read.storage, entry.read.key);
  list.set(object, entry);
  if (!suspects.get(id)?.add(object)) suspects.set(id, new Set([object]));
}

// The handler of one proxy.
class Watcher {
  constructor(read, target) {
    this.read = read;
    this.proxy = new Proxy(target, this);
  }

  note(value) {
    const { read, proxy } = this;
    if (!changed.has(proxy)) suspect(changed, proxy, { read, at: new Error() });
    if (isObject(value)) suspect(unwrapped, value, { read, at: changed.get(proxy).at });
  }

  set(target, name, value, receiver) {
    if (receiver !== this.proxy) return Reflect.set(target, name, value, receiver);
    if (target[name] !== value) this.note(value);
    return Reflect.set(target, name, value);
  }

  defineProperty(target, name, property) {
    if ('value' in property && target[name] !== property.value) this.note(property.value);
    return Reflect.defineProperty(target, name, property);
  }

  deleteProperty(target, name) {
    if (target[name] !== undefined) this.note();
    return Reflect.deleteProperty(target, name);
  }
}

// ---- From a type to (value, read) => watched value, or undefined for a scalar ----

const wrappers = new Map([['bytes', (bytes, read) => {
  suspect(unwrapped, bytes, { read, at: (read.at ??= new Error()), json: stringify(bytes) });
  return bytes;
}]]);
let records;

function wrapperOf(type) {
  if (type.endsWith('?')) {
    const wrap = wrapperOf(type.slice(0, -1));
    return wrap && ((value, read) => value && wrap(value, read));
  }
  if (type.endsWith('[]')) {
    const wrap = wrapperOf(type.slice(0, -2));
    return (list, read) => new Watcher(read, wrap ? list.map((item) => wrap(item, read)) : list).proxy;
  }
  const fields = records.find(({ name }) => name === type)?.fields;
  if (fields && !wrappers.has(type)) {
    const steps = [];
    wrappers.set(type, (record, read) => {
      for (let i = 0; i < steps.length; i += 2) record[steps[i]] = steps[i + 1](record[steps[i]], read);
      return new Watcher(read, record).proxy;
    });
    for (const field of fields) {
      const wrap = wrapperOf(field.type);
      if (wrap) steps.push(field.name, wrap);
    }
  }
  return wrappers.get(type);
}

// ---- Reads and writes ----

function forgive(object) {
  changed.delete(object);
  const entry = unwrapped.get(object);
  if (entry) entry.json = stringify(object);
}

function forgiveAll(value) {
  forgive(value);
  if (value instanceof Uint8Array) return;
  for (const part of Object.values(value)) if (isObject(part)) forgiveAll(part);
}

function written(storage, key, value) {
  if (suspects.size === 0) return;
  const own = suspects.get(idOf(storage, key));
  own?.forEach(forgive);
  if (isObject(value) && (changed.size > 0 || (unwrapped.size > 0 && suspects.size > (own ? 1 : 0)))) {
    forgiveAll(value);
  }
}

function watchWrites(storage) {
  const { put, delete: remove } = storage;
  storage.set = storage.put = (...entry) => {
    put(...entry);
    written(storage, entry.slice(0, -1), entry.at(-1));
  };
  storage.delete = (...key) => {
    remove.apply(storage, key);
    written(storage, key);
  };
}

// `description` is absent for what storedAs gives, which writes through its storage.
loader.watch = (storage, type, description) => {
  records ??= description.types;
  const wrap = wrapperOf(type);
  if (description && !wrap) return;
  const { get } = storage;
  const watched = (key, value) => {
    if (!isWatching || !wrap || value === undefined) return value;
    const read = { storage, key, get };
    return (read.value = wrap(value, read));
  };
  storage.get = (...key) => watched(key, get(...key));
  storage.row = (key, parts) => [...key, watched(key, storage.decode(parts[key.length]))];
  if (description) watchWrites(storage);
};

function check({ read: { storage, key, value, get }, at }) {
  // A migration has replaced an old object with a scalar, whose writes are not watched.
  if (storage !== storage.home && !Object.hasOwn(storage.home, 'delete') && !isObject(storage.peek(...key))) return;
  // The change may have been undone, or stored under another spelling of the key.
  if (stringify(value) === stringify(get(...key))) return;
  const name = `${storage.name}${key.length > 0 ? stringify(key) : ''}`;
  throw Object.assign(at, {
    name: 'UnstoredChange',
    message: `the value of ${name} is a copy, which was changed and not stored. Store it with set(), or ` +
      'change a copy of it. "stored_values = copies" under [contract] in contract.ini turns this check off.',
  });
}

loader.wrappers.push((invoke, { view }) => (view ? invoke : (...args) => {
  isWatching = true;
  const result = invoke(...args);
  if (suspects.size > 0) {
    changed.forEach(check);
    unwrapped.forEach((entry, object) => entry.json === stringify(object) || check(entry));
  }
  return result;
}));
