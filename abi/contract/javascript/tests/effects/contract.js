// Each way in which a call could lose an effect, other than by changing a row.
import { cell, chain, map, remote } from 'vtchain';

let visits = 0;
const cache = new Map();
const seeded = [{ balance: 0 }];
const RATES = { low: 1, high: 2 };

class Tally {
  #total = 0;

  raise() { return ++this.#total; } // fails: tally
}
const tally = new Tally();

const next = (() => {
  let last = 0;
  return () => ++last; // fails: closure
})();
const makeCounter = (count) => ({ step: async () => count++, read: () => count }); // fails: factory
const counter = makeCounter(0);
const steps = [];
for (let step of [0]) steps.push(() => step++); // fails: loop
const square = (function () {
  const squares = [0, 1, 4];
  return (n, change) => (change ? change(squares) : squares[n]);
})();
const ids = (function* () { yield 1; })();
let { fee } = { fee: 1 };
const ACCOUNTS = new Map(Array.from({ length: 2000 }, (_, id) => [id, { funds: 0 }]));
const { tick } = new (class {
  ticks = 0;
  tick = () => this.ticks++; // fails: arrow
})();
const append = Array.prototype.push.bind([1]);
const bump = (table, key) => table[key]++; // fails: bump
const scratch = new Uint8Array(4);
const since = new Date(0);
const hints = new WeakMap();
Tally.sum = 0;

class Base {
  static RIGHTS = { delete: ['admin'] };
  delete = [1];

  constructor(f) { this.first = f(1); }
}
class Early extends Base {
  constructor() { super((x) => (x ? 1 : bump(this, 'first'))); }
}
const early = new Early();

export default class Effects {
  static methods = {
    init: '()', book: '(how: string) -> int', peek: 'view () -> int32',
    remember: '(how: string) -> int32', walk: '(how: string) -> int32[]', drop: 'reentrant (key: int32)',
    sort: '(how: string) -> string', digest: 'view (how: string) -> int32',
    hide: '(how: string) -> int32', rare: '() -> string', shuffle: 'view () -> string',
    confuse: 'view (how: string) -> string',
  };

  static made = 0;
  #secret = 0;
  #queue = [];
  limits = [1, 2];
  list = [];

  total = cell('int');
  rows = map('int32', 'int32');
  self = remote({ drop: '(key: int32)' });

  init() {
    for (const key of [1, 2, 3]) this.rows.set(key, key);
  }

  async #add(amount) {
    await null;
    if (amount < 0n) throw new RangeError('negative'); // fails: rejected
    this.total.set((this.total.get() ?? 0n) + amount);
  }

  async #stall() { // fails: stalled
    await new Promise(() => {});
  }

  async book(how) {
    await this.#add(1n);
    if (how === 'later') this.#add(10n);
    if (how === 'awaited') await this.#add(-1n);
    if (how === 'unhandled') this.#add(-1n);
    if (how === 'handled') this.#add(-1n).catch(() => this.#add(100n));
    if (how === 'stalled') this.#stall();
    return this.total.get();
  }

  confuse(how) {
    const { total, rows } = this;
    if (how === 'compare') return `${total > 0n}`; // fails: compare
    if (how === 'clear') rows.clear();
    return how === 'nothing' ? `${rows.get(1)}` : `${rows[how]}`; // fails: missing
  }

  digest(how) {
    return chain[how]('').length;
  }

  peek() {
    return ++visits;
  }

  remember(how) {
    if (how === 'variable') visits += 1; // fails: variable
    if (how === 'cache') cache.set(how, 1); // fails: cache
    if (how === 'tally') tally.raise();
    if (how === 'static') ++Effects.made; // fails: static
    if (how === 'private') this.#secret = 1; // fails: private
    if (how === 'list') this.list.push(1); // fails: list
    if (how === 'queue') this.#queue.push(1); // fails: queue
    if (how === 'swap') [visits, fee] = [fee, visits]; // fails: swap
    if (how === 'global') globalThis.total = 1; // fails: global
    if (how === 'bytes') scratch[0] = 1;
    if (how === 'date') since.setTime(1); // fails: date
    if (how === 'restored') [visits++, visits--, this.#secret++, this.#secret--, hints.set(this, 1)].pop();
    if (how === 'frozen') Object.assign(this, { note: 1 });
    for (const account of how === 'seeded' ? seeded : []) account.balance++; // fails: seeded
    return RATES.high + visits + this.#secret;
  }

  hide(how) {
    const account = ACCOUNTS.get(7);
    if (how === 'closure') next();
    if (how === 'factory') counter.step();
    if (how === 'local') makeCounter(0).step();
    if (how === 'loop') steps[0]();
    if (how === 'squares') square(0, (list) => list.pop()); // fails: squares
    if (how === 'generator') ids.next(); // fails: generator
    if (how === 'arrow') tick();
    if (how === 'bound') append(2); // fails: bound
    if (how === 'pattern') fee = 9; // fails: pattern
    if (how === 'property') Tally.sum += 5; // fails: property
    if (how === 'added') Tally.extra = 5; // fails: added
    if (how === 'alias') bump(RATES, 'low');
    if (how === 'large') bump(account, 'funds');
    if (how === 'limits') bump(this.limits, 0);
    if (how === 'delete') delete this.rows[1]; // fails: operator
    if (how === 'parentheses') delete (this.rows[1]); // fails: parentheses
    return square(2) + counter.read() + fee + account.funds;
  }

  rare() {
    const table = { row: { kept: 1, gone: 2 } };
    delete(table.row).gone;
    const sorted = Object.freeze([7]).sort((a, b) => a - b);
    const [low = table ? 1 : visits, [high] = [fee], { [fee]: none } = {}] = [];
    const pair = { const: 1, low, read: () => low + high };
    for ([fee = 1] of [[]]) table[fee] = none;
    [[visits] = [0], table[visits]] = [];
    sorted.forEach(() => ({ fee = pair.read() - 1 } = {}));
    return [Base.RIGHTS.delete, early.delete, new Early().first, Object.keys(table.row), sorted, fee].join();
  }

  shuffle() {
    let seed = 7;
    return [1, 2, 3, 4, 5].sort(() => (seed = seed * 48271 % 2147483647) / 2147483647 - 0.5).join();
  }

  walk(how) {
    const seen = [];
    const { set } = this.rows;
    if (how === 'bounded') this.rows.entries({ from: 0, to: 2 });
    for (const [key, value] of this.rows) {
      seen.push(value);
      if (how === 'taken' && key === 1) set(2, 20);
      if (how === 'own') this.rows.set(key, 0);
      if (how === 'ahead' && key < 4) this.rows.set(key + 1, 10 * value);
      if (how === 'delete') this.rows.delete(key + 1);
      if (how === 'call') this.self.at(chain.address).drop(key + 1);
    }
    return seen;
  }

  drop(key) {
    this.rows.delete(key);
  }

  sort(how) {
    try {
      return `${'a'.localeCompare('B', how)}`; // fails: locale
    } catch {
      return 'hidden';
    }
  }
}
