// A package with state, and with the caches that libraries usually have.
let lastId = 0;
let position = 0;
let table;

export const settings = { digits: 2 };
export const nextId = () => ++lastId;
export const square = (n) => (table ??= [0, 1, 4])[n];
export const invariant = (condition) => { if (!condition) throw new Error('no'); };

export function measure(text) {
  position = 0;
  while (position < text.length) position++;
  return position;
}

export class Store {
  #events = [];

  append(event) { this.#events.push(event); }
  get size() { return this.#events.length; }
}

export class Pattern {
  _cached = null;

  constructor(text) { this.text = text; }
  test(text) { return (this._cached ??= new RegExp(this.text)).test(text); }
}

export class Schema {
  '~standard' = { version: 1 };
  steps = [];

  parse(value) { return this.steps.push(value); }
}

// State that no export leads to.
const options = {};
const patterns = new Map();
const members = [];
let language = 'en';
let handler;
let warm = Number('2');
let primes;
const plugins = {};

export function config(given) {
  Object.assign(options, given);
  return options;
}

export function locale(name) {
  if (name) language = name;
  return language;
}

function install(code) { handler = code; }
export function onError(code) { install(code); }
export const enrol = (name) => members.push(name);

export const warmUp = () => warm-- <= 0;

let isChecked = false;
export function parse(value) {
  if (!isChecked) isChecked = true;
  return value;
}

function sieve() { primes = [2, 3]; }
export function prepare() { if (primes === undefined) sieve(); }

export function register(name) {
  if (plugins[name]) throw new Error(name);
  plugins[name] = true;
}

function compile(text) {
  if (!patterns.has(text)) patterns.set(text, new RegExp(text));
  return patterns.get(text);
}

export function check(text) {
  if (!compile(text).test(text)) handler(text);
}

export function makeTally() {
  let names = [];
  return { record(name) { names = [...names, name]; } };
}

const shared = new Store();
export const append = shared.append.bind(shared);

export class Rates {
  static #rate;
  static #standard;

  static set(rate) { this.#rate = rate; }
  static get() { return this.#rate; }
  static standard() { return (Rates.#standard ??= [5])[0]; }
}

export const limits = Object.defineProperty({}, 'most', { value: 1, writable: true });
