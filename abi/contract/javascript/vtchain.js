// SPDX-License-Identifier: Apache-2.0
//
// The SDK for JavaScript and TypeScript. The node checks every value against the
// interface. What not every contract needs is in parts/.

const [
  INPUT, RETURN, FAIL, GET, PUT, SCAN, CALLER, CONTEXT, BALANCE, TRANSFER,
  CALL, EMIT, SCHEDULE, CANCEL, HASH, VERIFY, ROLES, LOG, ASSETS,
] = Array(19).keys();
const MAIN_FILE = 'contract.js';
const NAME = /^[A-Za-z_]\w{0,47}$/;
const PAGE_ROWS = 64;
const MESSAGE_MAX = 1000;

const { BigInt, vtRequest, vtShortcut } = globalThis;
const { parse, stringify } = JSON;

// ---- The state of a call. Each call starts from the memory that loading has left. ----

export let running = false;
// A part sets these two when a call first needs them, so other calls pay nothing.
export let hasJobs;
let endings;
let caller;
let context;
let blockTime;
let payment;
// How much JSON the call has parsed.
export let received = 0;

// ---- Errors and their places ----

export class ContractError extends Error {
  constructor(message) {
    super(message);
    this.name = new.target.name;
    Error.captureStackTrace(this, new.target);
  }
}

const place = (line) => loader.place(line);
const placeOf = (code) => place(code.lineNumber);

// The innermost frame in the contract's own source.
const origin = (error) => error?.declaredAt ?? loader.places(error)
  .find((where) => !where.includes('node_modules/'));

function messageOf(error) {
  const text = String(error instanceof Error ? error.message : error);
  const advice = ['is read-only', 'extensible', 'could not delete property'].some((end) => text.endsWith(end))
    ? '. Only storage lasts beyond a call: declare a cell() or a map(), or change a copy.'
    : '';
  return text.slice(0, MESSAGE_MAX).toWellFormed() + advice;
}

// ---- Requests ----

BigInt.prototype.toJSON = function () { return `${this}`; };
Uint8Array.prototype.toJSON = function () { return this.toHex(); };

function readAnswer(answer) {
  if (answer === 'null') return undefined;
  received += answer.length;
  if (answer[0] !== '!') return parse(answer);
  const [name, message] = parse(answer.slice(1));
  throw Object.assign(new ContractError(message), { name });
}

function send(operation, text) {
  if (!running) {
    throw new Error('the chain can be used only inside a method');
  }
  return readAnswer(vtRequest(operation, text));
}

const request = (operation, ...parts) => send(operation, stringify(parts));

// A decoder turns parsed JSON into the value that a contract sees.
const same = (value) => value;

const general = (globalThis.vtGeneral = []);

// Returns a function that sends its arguments, after those in `first`, and
// decodes the answer. The engine does that at a fraction of the gas for
// integers and plain strings. For all else it calls `sendAny` or the second
// function here. The engine's quickjs_values.h has details.
function shortcut(operation, first, decode = same,
  sendAny = (...parts) => send(operation, stringify(first.concat(parts)))) {
  const decodeAny = (value) => (value === undefined ? value : decode(value));
  const answer = [same, BigInt].indexOf(decode) + 1;
  const index = general.length;
  const start = first.map((part) => `${stringify(part)},`).join('');
  general.push(
    decode === same ? sendAny : (...parts) => decodeAny(sendAny(...parts)),
    (text) => decodeAny(readAnswer(text)),
  );
  return vtShortcut(`${operation} ${answer} ${index} [${start}`);
}

// ---- Compiling. Code for one type takes a fraction of the gas of loops and JSON.stringify. ----

// A name in brackets would be looked up among all the names of the code.
const member = (name) => (NAME.test(name) ? `.${name}` : `[${stringify(name)}]`);

const jsonOf = (value) => (value === undefined ? 'null' : stringify(value) ?? 'null');
// The caller is the most common address, and needs no escapes.
const addressJson = (value) => (value === caller && value ? `"${value}"` : jsonOf(value));

// What stands between the quotation marks for an integer that is no BigInt.
function digitsOf(value) {
  const json = jsonOf(value);
  return (json[0] === '"' ? json : stringify(json)).slice(1, -1);
}

// Gives the value of an expression, in which the properties of `scope` are variables.
function compile(code, scope) {
  const all = { jsonOf, addressJson, digitsOf, ...scope };
  return new Function(...Object.keys(all), `return ${code};`)(...Object.values(all));
}

// The parts of a template that give the JSON of X.
/** @type {[RegExp, string][]} */
const JSON_CODE = [
  [/^(int|amount|bigint)$/, '"${typeof X === "bigint" ? X : digitsOf(X)}"'],
  [/^int32\??$/, '${typeof X === "number" && X % 1 === 0 ? X : jsonOf(X)}'],
  [/^bool\??$/, '${typeof X === "boolean" ? X : jsonOf(X)}'],
  [/^address\??$/, '${addressJson(X)}'],
  [/./, '${jsonOf(X)}'],
];
const jsonCode = (expression, type) =>
  JSON_CODE.find(([pattern]) => pattern.test(type))[1].replaceAll('X', () => expression);

// Compiles a function that sends `name` and its arguments, which should have these types.
function sender(operation, name, types) {
  const params = types.map((_, i) => `a${i}`);
  const items = params.map((param, i) => `,${jsonCode(param, types[i])}`).join('');
  return compile(`(${params}) => send(${operation}, \`[${stringify(name)}${items}]\`)`, { send });
}

// ---- Types ----

const decoders = new Map(Object.entries({
  bool: same, int32: same, int: BigInt, amount: BigInt, bigint: BigInt,
  decimal: same, string: same, bytes: (hex) => Uint8Array.fromHex(hex),
  address: same, asset: same,
}));

// From the name of a record to its fields, until it has a decoder.
const uncompiled = new Map();

function decoderOf(type) {
  if (typeof type !== 'string') {
    throw new TypeError("a type must be a string, such as 'amount'");
  }
  if (type.endsWith('?')) {
    const decode = decoderOf(type.slice(0, -1));
    return (value) => ((value ?? null) === null ? undefined : decode(value));
  }
  if (type.endsWith('[]')) {
    const decode = decoderOf(type.slice(0, -2));
    return decode === same ? same : (list) => list.map((item) => decode(item));
  }
  if (uncompiled.has(type)) compileDecoder(type);
  if (!decoders.has(type)) {
    throw new TypeError(
      `unknown type '${type}'. Use one of ${[...decoders.keys(), ...uncompiled.keys()].join(', ')}`,
    );
  }
  return decoders.get(type);
}

// The interpreter builds an object faster if one with the same first properties exists.
const examples = [];

function keepExamples(fields) {
  for (let count = 1; count <= fields.length; count++) {
    examples.push(Object.fromEntries(fields.slice(0, count).map(({ name }) => [name, 0])));
  }
}

const namedTypes = (fields) =>
  Object.entries(fields).map(([name, type]) => ({ name, type }));

// Compiles `(record) => { record.due = decode[1](record.due); return record; }`.
function compileDecoder(record) {
  const fields = uncompiled.get(record);
  uncompiled.delete(record);
  keepExamples(fields);
  // This serves a record that refers to itself.
  decoders.set(record, (value) => decoders.get(record)(value));
  const decode = fields.map(({ type }) => decoderOf(type.replace(/\?$/, '')));
  const steps = fields.map(({ name, type }, i) => {
    const field = `record${member(name)}`;
    const value = decode[i] === same ? field : `${decode[i] === BigInt ? 'BigInt' : `decode[${i}]`}(${field})`;
    if (type.endsWith('?')) return `${field} = ${field} == null ? undefined : ${value};`;
    return decode[i] === same ? '' : `${field} = ${value};`;
  });
  decoders.set(record, compile(`(record) => { ${steps.join('')} return record; }`, { decode, BigInt }));
}

function declareTypes(types) {
  const described = Object.entries(types).map(([name, shape]) =>
    (Array.isArray(shape) ? { name, values: shape } : { name, fields: namedTypes(shape) }));
  for (const { name, fields } of described) {
    if (fields) uncompiled.set(name, fields);
    else decoders.set(name, same);
  }
  for (const { name } of described) decoderOf(name);
  return described;
}

const SIGNATURE =
  /^((?:(?:view|payable|reentrant|internal)\s+)*)\((.*)\)\s*(?:->\s*(\S+))?$/s;

function parseSignature(name, signature) {
  const malformed = () => new SyntaxError(
    `the signature of ${name} must look like 'view (owner: address) -> amount'`,
  );
  const match = SIGNATURE.exec(String(signature).trim());
  if (!match) throw malformed();
  const [, flags, list, returns] = match;
  const params = list.split(',').filter((text) => text.trim()).map((text) => {
    const [param, type, extra] = text.split(':').map((part) => part.trim());
    if (!type || extra !== undefined) throw malformed();
    return { name: param, type };
  });
  const method = { name, params, returns };
  for (const flag of flags.match(/\w+/g) ?? []) method[flag] = true;
  return method;
}

// ---- The fields of a contract ----

// A field learns its name, and in TypeScript its types, after construction.
const unbound = new Set();

class Field {
  constructor(types) {
    this.types = types;
    this.created = new Error();
    unbound.add(this);
  }
}

function putEntry(name, entry) {
  const value = entry.at(-1);
  // JSON would turn these into null, which deletes.
  if ((value ?? null) === null || (typeof value === 'number' && !Number.isFinite(value))) {
    throw new TypeError(`${name} cannot hold ${value}. Use delete().`);
  }
  send(PUT, stringify([name].concat(entry)));
}

// The engine cannot send a boolean, so a shortcut would only add to the gas.
function flagSetter(name, types, putAny) {
  const params = types.map((_, i) => `a${i}`);
  return compile(`(${params}, extra) => extra !== undefined ? putAny(${params}, extra)
    : (typeof ${params.at(-1)} === 'boolean' ? put : putAny)(${params})`, { put: sender(PUT, name, types), putAny });
}

// What may outdate the rows that a scan has read ahead: [storage, key...] for a
// write, and [] for a call, which may come back to this contract.
const writes = [];

class Storage extends Field {
  indexes;

  bind(name, description) {
    const key = this.types.slice(0, -1);
    this.name = name;
    this.decodeKey = key.map(decoderOf);
    this.decode = decoderOf(this.types.at(-1));
    this.get = shortcut(GET, [name], this.decode);
    const putAny = (...entry) => putEntry(name, entry);
    this.set = this.put = this.types.at(-1) === 'bool'
      ? flagSetter(name, this.types, putAny)
      : shortcut(PUT, [name], same, putAny);
    this.home = this;
    this.peek = shortcut(GET, [name]);
    description.storage.push({
      name, key: key.length > 0 ? key : undefined, value: this.types.at(-1),
      indexes: this.indexes,
    });
    loader.holdRows?.(this, this.types.at(-1), description);
  }

  has(...key) {
    return this.peek(...key) !== undefined;
  }

  delete(...key) {
    request(PUT, this.name, ...key, null);
    writes.push([this.name, ...key]);
  }

  storedAs(type) {
    const decode = decoderOf(type);
    const get = shortcut(GET, [this.name], decode);
    const old = Object.assign(Object.create(this), { decode, get });
    loader.holdRows?.(old, type);
    return old;
  }
}

class StorageMap extends Storage {
  entries(options = {}) {
    const { prefix = [], after = null, limit = Infinity, index, from, to, reverse } = options;
    if ((index ?? from ?? to ?? null) !== null || reverse) throw new TypeError('use range() for these options');
    return this.scan(limit, true, (last, count) => request(
      SCAN, this.name, prefix, last?.slice(0, -1) ?? (after === null ? null : [after].flat()), count,
    ));
  }

  // This makes `set` cost more, so it waits for the first scan if it can.
  noteWrites() {
    const { name, put } = this;
    this.home.set = (...entry) => {
      put(...entry);
      writes.push([name, ...entry]);
    };
  }

  // `fetch(row, count)` gives the rows that follow a row. In key order, a write
  // to the current row cannot change those.
  * scan(limit, isKeyOrder, fetch) {
    const { name, decodeKey } = this;
    this.noteWrites();
    if (!isKeyOrder) this.updateIndexes();
    for (let left = Number(limit), count = PAGE_ROWS, last; left > 0; count *= 2) {
      const rows = fetch(last, Math.min(left, count, PAGE_ROWS));
      if (rows.length === 0) return;
      for (last of rows) {
        const key = decodeKey.map((decode, i) => decode(last[i]));
        const seen = writes.length;
        left--;
        yield this.row(key, last);
        if (!isKeyOrder) this.updateIndexes();
        if (writes.length > seen && writes.slice(seen).some(([storage = name, ...parts]) =>
          storage === name && !(isKeyOrder && key.every((part, i) => part === parts[i])))) {
          count = 0.5;
          break;
        }
      }
    }
  }

  // parts/rows.js replaces these two if the rows are objects.
  updateIndexes() {}

  row(key, parts) {
    return [...key, this.decode(parts[key.length])];
  }

  [Symbol.iterator]() {
    return this.entries();
  }
}

// Compiles `(values) => send(values.from, values.to)`.
const emitter = (send, fields) =>
  compile(`(values) => send(${fields.map(({ name }) => `values${member(name)}`)})`, { send });

class Event extends Field {
  bind(name, description) {
    const fields = namedTypes(this.types[0] ?? {});
    for (const { type } of fields) decoderOf(type);
    keepExamples(fields);
    const types = fields.map(({ type }) => type);
    // The engine sends these types itself.
    const isSimple = types.every((type) => /^(int32|int|amount|bigint|address|asset)$/.test(type));
    const sendAny = isSimple ? undefined : sender(EMIT, name, types);
    this.emit = emitter(shortcut(EMIT, [name], same, sendAny), fields);
    description.events.push({ name, fields });
  }
}

function call(address, input, amount, asset, gas) {
  loader.beforeCall?.();
  writes.push([]);
  const result = request(CALL, address, input, amount, asset, gas);
  loader.afterCall?.();
  return result;
}

class Remote extends Field {
  bind() {
    this.results = Object.entries(this.types[0]).map(([name, signature]) => {
      const { returns } = parseSignature(name, signature);
      return [name, returns ? decoderOf(returns) : () => undefined];
    });
  }

  at(address, { amount = 0n, asset = null, gas = null } = {}) {
    return Object.fromEntries(this.results.map(([name, decode]) => [
      name,
      (...args) => decode(call(address, [name, ...args], amount, asset, gas)),
    ]));
  }
}

export const cell = (type) => new Storage([type]);
export const map = (...types) => new StorageMap(types);
export const event = (fields) => new Event([fields]);
export const remote = (methods) => new Remote([methods]);

// ---- The chain ----

const askCaller = shortcut(CALLER, []);
const askRoles = shortcut(ROLES, []);
const sendTransfer = shortcut(TRANSFER, []);
const fromContext = (index) => (context ??= send(CONTEXT, '[]'))[index];

function show(value) {
  return typeof value === 'object' && !(value instanceof Error)
    ? stringify(value)
    : String(value);
}

export const chain = Object.freeze({
  get caller() { return (caller ??= askCaller()); },
  get address() { return fromContext(0); },
  get owner() { return fromContext(1) ?? undefined; },
  get height() { return BigInt(fromContext(2)); },
  get time() { return (blockTime ??= BigInt(fromContext(3))); },
  get id() { return fromContext(4); },
  get asset() { return fromContext(5); },
  get amount() { return (payment ??= BigInt(fromContext(6))); },
  get token() { return send(ASSETS, '[]')[0]; },
  get gasAsset() { return send(ASSETS, '[]')[1]; },
  balance: (address, asset) => BigInt(request(BALANCE, address, asset)),
  transfer: (to, amount, asset) => (asset ? sendTransfer(to, amount, asset) : request(TRANSFER, to, amount, asset)),
  schedule: (time, method, args, gas) =>
    BigInt(request(SCHEDULE, time, [method, ...args], gas)),
  cancel: (id) => request(CANCEL, id),
  sha256: (data) => loader.hash(HASH, 'sha256', data),
  keccak256: (data) => loader.hash(HASH, 'keccak256', data),
  sm3: (data) => loader.hash(HASH, 'sm3', data),
  rawCall(address, input, { amount = 0n, asset = null, gas = null } = {}) {
    return Uint8Array.fromHex(call(address, input, amount, asset, gas));
  },
  verify: (scheme, publicKey, digest, signature) =>
    request(VERIFY, scheme, publicKey, digest, signature),
  roles: (address) => askRoles(address),
  log(...values) {
    if (running) request(LOG, values.map(show).join(' ').toWellFormed());
  },
});

// ---- Globals. The sandbox's clock shows the time of the block. ----

Math.random = () => {
  throw new Error(
    'Math.random is not available, because all nodes must agree. ' +
    'Let the parties commit to secrets, and hash them when they are revealed.',
  );
};

// ---- Loading and running ----

// Gives errors in a declaration the place of that declaration.
function declare(where, action) {
  try {
    return action();
  } catch (error) {
    error.declaredAt ??= where();
    throw error;
  }
}

// The class and its ancestors, the oldest first.
function lineage(type) {
  return type.prototype ? [...lineage(Object.getPrototypeOf(type)), type] : [];
}

function publicMethods(classes) {
  return classes.flatMap(({ prototype }) =>
    Object.entries(Object.getOwnPropertyDescriptors(prototype))
      .filter(([name, { value }]) => typeof value === 'function' &&
        name !== 'constructor' && !name.startsWith('_'))
      .map(([name, { value }]) => [name, value]));
}

// Compiles `(input, a0, a1) => contract.pay(a0, decode1(a1))`. The arguments come
// one by one from the engine, or else in the input, which starts with the method's name.
function invoker(contract, name, decode) {
  const params = decode.map((_, i) => `a${i}`);
  const values = params.map((param, i) => (decode[i] === same ? param : `decode${i}(${param})`));
  const unpack = params.map((param, i) => `${param} = input[${i + 1}];`).join('');
  return compile(`(${['input', ...params]}) => { if (input) { ${unpack} } return contract${member(name)}(${values}); }`,
    { contract, ...Object.fromEntries(decode.map((each, i) => [`decode${i}`, each])) });
}

const returnInteger = shortcut(RETURN, []);
const returnAny = (result) => send(RETURN, stringify([result]));

function declareMethod(contract, name, signature) {
  const run = contract[name];
  if (signature === undefined) {
    throw new TypeError(
      `add ${name} to "static methods", or make it private: #${name}`,
    );
  }
  if (typeof run !== 'function') {
    throw new TypeError(`${name} is in "static methods", but is not a method`);
  }
  if (Symbol.toStringTag in run) {
    throw new TypeError(`${name} cannot be a generator. Return an array.`);
  }
  const described = parseSignature(name, signature);
  let finish = described.returns
    ? (decoderOf(described.returns) === BigInt ? returnInteger : returnAny)
    : undefined;
  // The node refuses a converter that returns nothing, and deletes the row for null.
  if (finish && described.internal && name.toLowerCase().startsWith('migrate')) {
    finish = (result) => result === undefined || returnAny(result);
  }
  const decode = described.params.map(({ type }) => decoderOf(type));
  const invoke = loader.wrappers.reduce((inner, wrap) => wrap(inner, described), invoker(contract, name, decode));
  return { run, described, invoke, finish };
}

function declareMethods(contract, classes, signatures, complete) {
  const names = new Set(Object.keys(signatures));
  if (!complete) for (const [name] of publicMethods(classes)) names.add(name);
  return new Map(names.values().map((name) => [name, declare(
    () => placeOf(contract[name]?.lineNumber ? contract[name] : classes.at(-1)),
    () => declareMethod(contract, name, signatures[name]),
  )]));
}

function declareFields(contract, types, description) {
  for (const [name, field] of Object.entries(contract)) {
    if (!unbound.delete(field)) continue;
    field.types = types[name] ?? field.types;
    declare(() => origin(field.created), () => field.bind(name, description));
    if (globalThis.vt$.keepsSet) field.noteWrites?.();
    // Otherwise `this.balances[owner] = 5n` would be lost.
    Object.seal(field);
  }
  for (const { created } of unbound) {
    const error = new TypeError(
      'a cell, map, event or remote must be a field of the contract, without #',
    );
    throw Object.assign(error, { declaredAt: origin(created) });
  }
}

function declareErrors(exports) {
  return Object.entries(exports)
    .filter(([, value]) => value?.prototype instanceof ContractError)
    .map(([name, type]) => {
      // A bundler may have renamed the class.
      Object.defineProperty(type, 'name', { value: name });
      return { name };
    });
}

function fail(error, method) {
  const kind = error instanceof Error && NAME.test(error.name)
    ? error.name
    : 'Error';
  request(FAIL, kind, messageOf(error), origin(error) ?? place(method?.run.lineNumber ?? 1));
}

// Returns vtCall. The engine passes the input if that is at most five plain strings.
function dispatcher(methods, description) {
  return (name, a, b, c, d) => {
    running = true;
    let input;
    name ??= (input = parse(vtRequest(INPUT, '[]')))[0];
    const method = methods.get(name);
    if (!method) {
      if (name === '$interface') request(RETURN, description);
      return; // a deployment without init, or an upgrade without migrate
    }
    try {
      let result = method.invoke(input, a, b, c, d);
      if (hasJobs || (typeof result === 'object' && typeof result?.then === 'function')) {
        result = loader.settle(result, name);
      }
      if (endings) for (let i = 0; i < endings.length; i++) endings[i](method.described);
      method.finish?.(result);
    } catch (error) {
      fail(error, method);
    }
  };
}

// `compiled` is what the TypeScript build has read from the types.
function start(exports, compiled) {
  const type = exports.default;
  if (!type?.prototype) {
    throw new TypeError('the contract must be a class: export default class');
  }
  const classes = lineage(type);
  const merged = (key) => compiled?.[key] ??
    Object.assign({}, ...classes.map((each) => each[key]));
  const description = {
    name: compiled?.name ?? type.name,
    language: compiled ? 'typescript' : 'javascript',
    types: declare(() => placeOf(type), () => declareTypes(merged('types'))),
    storage: [],
    events: [],
    errors: declareErrors(exports),
  };
  // Freezing turns a write that would be lost after the call into an error.
  const contract = Object.freeze(new type());
  declareFields(contract, compiled?.fields ?? {}, description);
  const methods =
    declareMethods(contract, classes, merged('methods'), Boolean(compiled));
  description.methods = methods.values().map(({ described }) =>
    ({ ...described, help: compiled?.help[described.name] })).toArray();
  globalThis.vtCall = dispatcher(methods, description);
  for (const action of loader.afterStart) action(contract);
}

globalThis.vtExplain = (error) => {
  const where = origin(error) ?? place(1);
  return `${where}: ${error?.name ?? 'Error'}: ${messageOf(error)}`;
};

// For the files that the build adds.
export const loader = {
  start, request, send, origin, compile, jsonCode, jsonOf, member, writes, StorageMap,
  // Each gives a function that runs a method on the input, from the one before it.
  wrappers: [],
  place: (line) => `${MAIN_FILE}:${line}`,
  places: (error) => String(error?.stack).split(`${MAIN_FILE}:`).slice(1)
    .map((frame) => place(parseInt(frame, 10))),
  settle(_, name) {
    throw new TypeError(`${name} returned a promise that cannot be awaited`);
  },
  afterStart: [],
  expectJobs() { hasJobs = true; },
  atEnd(action) { (endings ??= []).push(action); },
  // Ends the call, whatever handlers it has.
  fail,
  // For what Node.js would do and the SDK cannot. A handler must not hide that.
  refuse(message) {
    const error = Object.assign(new Error(message), { name: 'NotSupported' });
    if (running) fail(error);
    throw error;
  },
};
// What the build has put into the contract's source calls these functions.
globalThis.vt$ = { after: (_, value) => value };
