// A package with state, and with the caches that libraries usually have.
let lastId = 0;
let position = 0;
let table;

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
const patterns = new Map();
let language = 'en';
let warm = Number('2');

export function locale(name) {
  if (name) language = name;
  return language;
}

export const warmUp = () => warm-- <= 0;

function compile(text) {
  if (!patterns.has(text)) patterns.set(text, new RegExp(text));
  return patterns.get(text);
}

export function check(text) {
  if (!compile(text).test(text)) throw new Error(text);
}

export function makeTally() {
  let names = [];
  return { record(name) { names = [...names, name]; } };
}

export const limits = Object.defineProperty({}, 'most', { value: 1, writable: true });
