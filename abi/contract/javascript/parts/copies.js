// SPDX-License-Identifier: Apache-2.0
//
// Fails a call that changes an object which stands for a key, and does not store it.
// An object stands for a key from when it is read from it or stored in it, until the
// key is deleted or gets another object. Storing it elsewhere does not change the key
// that it was read from.
//
// Each record and list that was read is behind a proxy, which notes the first
// change. Bytes, and objects that the call has made, cannot be wrapped, so their
// JSON is compared at the end.
import { hasJobs, loader } from 'vtchain';

const { stringify } = JSON;

let isWatching = false;
// From a whole value to its copy, which is { value, storage, key, get, time } if it was
// read. Once it is stored, it has `writes`; and once it is changed, `suspects`.
const copies = new Map();
// From an object to { copy, at }, where `at` is an error with the place.
const changed = new Map();
// The same, and `json` is what the object was when it was last read or stored.
const unwrapped = new Map();
// The same for whole values that were stored without having been read.
const made = new Map();
// The entries of those changes that were stored under another key than their own.
const stored = [];
// The copy that the last write has put back under its own key.
let returned;
// From a storage and a key to the last write, which is { storage, key, get, time }.
const lastWrites = new Map();
let time = 0;

const isObject = (value) => typeof value === 'object' && value !== null;
const idOf = (storage, key) => `${storage.name}\0${key.join('\0')}`;

function suspect(list, object, entry) {
  list.set(object, entry);
  (entry.copy.suspects ??= new Set()).add(object);
}

// The handler of one proxy.
class Watcher {
  constructor(copy, target) {
    this.copy = copy;
    this.proxy = new Proxy(target, this);
  }

  note(value) {
    const { copy, proxy } = this;
    if (!changed.has(proxy)) suspect(changed, proxy, { copy, at: new Error() });
    if (isObject(value)) suspect(unwrapped, value, { copy, at: changed.get(proxy).at });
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

// ---- From a type to (value, copy) => watched value, or undefined for a scalar ----

const wrappers = new Map([['bytes', (bytes, copy) => {
  suspect(unwrapped, bytes, { copy, at: (copy.at ??= new Error()), json: stringify(bytes) });
  return bytes;
}]]);
let records;

function wrapperOf(type) {
  if (type.endsWith('?')) {
    const wrap = wrapperOf(type.slice(0, -1));
    return wrap && ((value, copy) => value && wrap(value, copy));
  }
  if (type.endsWith('[]')) {
    const wrap = wrapperOf(type.slice(0, -2));
    return (list, copy) => new Watcher(copy, wrap ? list.map((item) => wrap(item, copy)) : list).proxy;
  }
  const fields = records.find(({ name }) => name === type)?.fields;
  if (fields && !wrappers.has(type)) {
    const steps = [];
    wrappers.set(type, (record, copy) => {
      for (let i = 0; i < steps.length; i += 2) record[steps[i]] = steps[i + 1](record[steps[i]], copy);
      return new Watcher(copy, record).proxy;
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
  const change = changed.get(object);
  if (changed.delete(object) && change.copy !== returned) stored.push(change);
  const part = unwrapped.get(object);
  if (part) {
    const json = stringify(object);
    if (json !== part.json && part.copy !== returned) stored.push(part);
    part.json = json;
  }
  const whole = made.get(object);
  if (whole) whole.json = stringify(object);
}

function forEachPart(value, action) {
  if (value.toJSON) return;
  for (const part of Object.values(value)) {
    if (!isObject(part)) continue;
    action(part);
    forEachPart(part, action);
  }
}

function written(storage, get, key, value) {
  if (!isWatching) return;
  const write = { storage, key, get, time: ++time };
  lastWrites.set(idOf(storage, key), write);
  if (!isObject(value)) return;
  let copy = copies.get(value);
  // This only saves gas. Keys of several parts are left to checkOwnKey.
  returned = copy?.storage === storage && key.length < 2 && copy.key[0] === key[0] ? copy : undefined;
  copy?.suspects?.forEach(forgive);
  forgive(value);
  if (changed.size + unwrapped.size > 0) forEachPart(value, forgive);
  if (!copy) {
    copies.set(value, (copy = { value }));
    made.set(value, { copy, at: new Error(), json: stringify(value) });
  }
  (copy.writes ??= []).push(write);
}

function watchWrites(storage, get) {
  const { put, delete: remove } = storage;
  storage.set = storage.put = (...entry) => {
    put(...entry);
    written(storage, get, entry.slice(0, -1), entry.at(-1));
  };
  storage.delete = (...key) => {
    remove.apply(storage, key);
    written(storage, get, key);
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
    const copy = { storage, key, get, time };
    copies.set((copy.value = wrap(value, copy)), copy);
    return copy.value;
  };
  storage.get = (...key) => watched(key, get(...key));
  storage.row = (key, parts) => [...key, watched(key, storage.decode(parts[key.length]))];
  if (description) watchWrites(storage, get);
};

// Has nothing written the key since this read or write?
function isLatest(place) {
  const { storage, key } = place;
  // A migration has replaced an old object with a scalar, whose writes are not watched.
  if (!Object.hasOwn(storage.home, 'delete')) return isObject(storage.peek(...key));
  return (lastWrites.get(idOf(storage, key))?.time ?? 0) <= place.time;
}

function report({ storage, key }, at, problem) {
  const message = `the value of ${storage.name}${key.length > 0 ? stringify(key) : ''} is a copy, which was changed ` +
    `and ${problem}, or change a copy of it. "stored_values = copies" under [contract] in ` +
    'contract.ini turns this check off.';
  throw Object.assign(at, { name: 'UnstoredChange', message });
}

function checkOwnKey({ copy, at }) {
  if (!copy.storage || !isLatest(copy) || stringify(copy.get(...copy.key)) === stringify(copy.value)) return;
  report(copy, at, 'stored only under another key. Set or delete its own key');
}

function check({ copy, at }) {
  const places = [...(copy.storage ? [copy] : []), ...(copy.writes ?? [])].filter(isLatest);
  // The change may have been undone, or stored under another spelling of the key.
  if (places.length === 0 || places.some(({ get, key }) => stringify(get(...key)) === stringify(copy.value))) return;
  report(places.at(-1), at, 'not stored. Store it with set()');
}

function checkMade() {
  const altered = new Map();
  made.forEach((entry, value) => entry.json === stringify(value) || altered.set(value, entry));
  if (altered.size === 0) return;
  // A change is also stored if the object has since become part of another value.
  const intact = [...made.keys()].filter((value) => !altered.has(value));
  for (const value of intact) forEachPart(value, (part) => altered.delete(part));
  altered.forEach(check);
}

loader.checkCopies = () => {
  if (copies.size === 0) return;
  if (changed.size > 0) changed.forEach(check);
  if (unwrapped.size > 0) unwrapped.forEach((entry, object) => entry.json === stringify(object) || check(entry));
  if (made.size > 0) checkMade();
  if (stored.length > 0) stored.forEach(checkOwnKey);
};

loader.wrappers.push((invoke, { view }) => (view ? invoke : (input) => {
  isWatching = true;
  const result = invoke(input);
  // Otherwise promises.js checks, after the jobs.
  if (copies.size > 0 && !hasJobs) loader.checkCopies();
  return result;
}));
