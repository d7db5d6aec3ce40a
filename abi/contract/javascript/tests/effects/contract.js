// Each way in which a call could lose an effect.
import { cell, chain, map, remote } from 'vtchain';

let visits = 0; // fails: variable
const cache = new Map(); // fails: cache
const seeded = [{ balance: 0 }]; // fails: seeded
const RATES = { low: 1, high: 2 }; // fails: alias

class Tally { // fails: class
  #total = 0;

  raise() { return ++this.#total; }
}
const tally = new Tally(); // fails: tally

const next = (() => {
  let last = 0; // fails: closure
  return () => ++last;
})();
const makeCounter = (count) => ({ step: async () => count++, read: () => count }); // fails: factory
const counter = makeCounter(0);
const steps = [];
for (let step of [0]) steps.push(() => step++); // fails: loop
const square = (function () {
  const squares = [0, 1, 4]; // fails: squares
  return (n, change) => (change ? change(squares) : squares[n]);
})();
const ids = (function* () { yield 1; })(); // fails: generator
let { fee } = { fee: 1 }; // fails: pattern
const ACCOUNTS = new Map(Array.from({ length: 2000 }, (_, id) => [id, { funds: 0 }])); // fails: large
const { tick } = new (class { // fails: arrow
  ticks = 0;
  tick = () => this.ticks++;
})();
const append = Array.prototype.push.bind([1]); // fails: bound
const bump = (table, key) => table[key]++;
Tally.sum = 0; // fails: property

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
  static types = {
    Line: { count: 'int32' },
    Order: { paid: 'bool', lines: 'Line[]', tag: 'bytes?', extra: 'Line?' },
  };

  static methods = {
    init: '()', book: '(how: string) -> int', change: '(how: string)', peek: 'view () -> bool',
    remember: '(how: string) -> int32', walk: '(how: string) -> int32[]', drop: 'reentrant (key: int32)',
    sort: '(how: string) -> string', reuse: '(how: string)', digest: 'view (how: string) -> int32',
    hide: '(how: string) -> int32', rare: '() -> string', shuffle: 'view () -> string',
    confuse: 'view (how: string) -> string',
  };

  static made = 0; // fails: static
  #secret = 0; // fails: private
  limits = [1, 2]; // fails: limits
  list = []; // fails: list

  total = cell('int');
  orders = map('string', 'Order');
  archive = cell('Order[]');
  rows = map('int32', 'int32');
  self = remote({ drop: '(key: int32)' });

  init() {
    this.orders.set('a', { paid: false, lines: [{ count: 1 }], tag: Uint8Array.of(1) });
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

  change(how) {
    const order = this.orders.get('a'); // fails: read
    if (how === 'field') order.paid = true; // fails: field
    if (how === 'deep') order.lines[0].count++; // fails: deep
    if (how === 'bytes') order.tag[0] = 2;
    if (how === 'scan') for (const [, each] of this.orders) each.lines.pop(); // fails: scan
    if (how === 'index') this.orders['b'] = order; // fails: index
    if (how === 'copy') structuredClone(order).lines.pop();
    if (how === 'freeze') [order, order.lines].forEach(Object.freeze);
    if (how === 'undone') order.lines.push(order.lines.pop());
    if (!['stored', 'spread', 'moved', 'copied', 'deleted', 'again', 'added'].includes(how)) return;
    const extra = { count: 5 };
    order.extra = extra; // fails: added
    if (how === 'spread') this.orders.set('a', { ...order });
    else if (how === 'moved' || how === 'copied') this.archive.set([order]);
    else if (how === 'deleted') this.orders.delete('a');
    else this.orders.set('a', order);
    if (how === 'moved') this.init();
    if (how === 'again') order.paid = true; // fails: again
    if (how === 'added') extra.count++;
  }

  reuse(how) {
    const fresh = () => ({ paid: false, lines: [] });
    const order = how.startsWith('read') ? this.orders.get('a') : fresh();
    if (!how.startsWith('read')) this.orders.set('a', order); // fails: reused
    if (how.endsWith('move')) this.orders.set('b', order);
    if (/delete|move/.test(how)) this.orders.delete('a');
    if (how.endsWith('replace')) this.orders.set('a', fresh());
    order.lines.push({ count: 1 }); // fails: pushed
    if (how === 'store') this.orders.set('b', order);
    if (how === 'nest') this.archive.set([order]);
  }

  confuse(how) {
    const { total, rows } = this;
    if (how === 'compare') return `${total > 0n}`; // fails: compare
    if (how === 'keys') rows.keys();
    return how === 'nothing' ? `${rows.get(1)}` : `${rows[how]}`; // fails: missing
  }

  digest(how) {
    return chain[how]('').length;
  }

  peek() {
    visits++;
    return (this.orders.get('a').paid = true);
  }

  remember(how) {
    if (how === 'variable') visits += 1;
    if (how === 'cache') cache.set(how, 1);
    if (how === 'tally') tally.raise();
    if (how === 'static') ++Effects.made;
    if (how === 'private') this.#secret = 1;
    if (how === 'list') this.list.push(1);
    if (how === 'frozen') Object.assign(this, { note: 1 });
    for (const account of how === 'seeded' ? seeded : []) account.balance++;
    return RATES.high + visits + this.#secret;
  }

  hide(how) {
    const account = ACCOUNTS.get(7);
    if (how === 'closure') next();
    if (how === 'factory') counter.step();
    if (how === 'local') makeCounter(0).step();
    if (how === 'loop') steps[0]();
    if (how === 'squares') square(0, (list) => list.pop());
    if (how === 'generator') ids.next();
    if (how === 'arrow') tick();
    if (how === 'bound') append(2);
    if (how === 'pattern') fee = 9;
    if (how === 'property') Tally.sum += 5;
    if (how === 'added') Tally.extra = 5;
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
    return [Base.RIGHTS.delete, early.delete, new Early().first, Object.keys(table.row), sorted].join();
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
