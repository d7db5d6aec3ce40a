// The cases of changed rows that random programs do not reach.
import { cell, chain, map, remote } from 'vtchain';

class Rush {
  count = 1;
}

const fresh = (number) => ({ paid: false, lines: [{ count: 1 }], number });

export default class Rows {
  static types = {
    Line: { count: 'int32', price: 'decimal?', asset: 'asset?' },
    Order: { paid: 'bool', lines: 'Line[]', number: 'string?', extra: 'Line?' },
    Tree: { children: 'Tree[]', size: 'int' },
  };

  static methods = {
    init: '()', change: '(how: string)', peek: 'view () -> bool', renumber: '(how: string) -> string?',
    spell: '(other: string) -> bool[]', lend: '(how: string) -> int32', back: 'reentrant (how: string)',
    grow: '() -> int', fill: '(count: int32)', sweep: '() -> int32', patch: '()', twins: '() -> int32[]',
    hold: '(counts: int32[], edit: string, how: string) -> int32[]', edit: 'reentrant (how: string)', like: '() -> string',
  };

  orders = map('string', 'Order').unique('byNumber', 'number');
  holdings = map('address', 'asset', 'int', 'bytes', 'Line');
  pairs = map('string', 'string', 'Line');
  tree = cell('Tree');
  pages = map('int32', 'string[]');
  blobs = map('int32', 'bytes');
  self = remote({ back: '(how: string)', edit: '(how: string)' });
  sizes = map('string', 'int32');

  init() {
    this.orders.set('a', fresh('1'));
    this.orders.set('b', fresh('2'));
    this.tree.set({ children: [{ children: [], size: 1n }], size: 1n });
  }

  async change(how) { // fails: method
    const order = this.orders.get('a');
    if (how === 'later') await null;
    order.paid = true;
    if (how === 'throws') throw new RangeError('no');
    if (how === 'stored') this.orders.set('a', order);
    if (how === 'typo') order.payed = true;
    if (how === 'type') order.lines[0].count = 'many';
    if (how === 'class') order.lines.push(new Rush());
    if (how === 'set') this.orders.set('c', { ...order, lines: [new Rush()] }); // fails: set
    if (how === 'nothing') this.orders.set('a', NaN); // fails: nothing
    if (how === 'parts') this.orders.set('c', fresh(), 1); // fails: parts
    if (how === 'index') this.orders['b'] = order; // fails: index
    if (how === 'array') order.lines.total = 1;
    if (how === 'bytes') this.blobs.set(1, new Uint8Array(1)).get(1).total = 1; // fails: bytes
    if (how === 'undone') order.paid = false;
  }

  peek() { // fails: view
    return (this.orders.get('a').paid = true);
  }

  renumber(how) {
    const [a, b] = [this.orders.get('a'), this.orders.get('b')];
    if (how === 'swap' || how === 'set') [a.number, b.number] = [b.number, a.number];
    if (how === 'set') this.orders.set('a', a);
    if (how === 'set') this.orders.set('b', b);
    if (how === 'copy') b.number = '1';
    if (how === 'copy') this.orders.set('a', fresh('2'));
    if (how === 'retry') {
      this.orders.set('c', fresh('4'));
      [a.number, b.number] = ['4', '3'];
      try {
        this.orders.set('a', a);
      } catch {
        a.number = '1';
      }
    }
    if (how === 'clash') b.number = a.number;
    if (how === 'free' || how === 'reuse') delete a.number;
    if (how === 'reuse') this.orders.set('c', fresh('1'));
    return [...this.orders.range({ index: 'byNumber', prefix: '1' })][0]?.[0];
  }

  spell(other) {
    const { caller, gasAsset } = chain;
    const line = { count: 1 };
    const tag = Uint8Array.of(171);
    this.holdings.set(caller, chain.token, 5n, tag, line);
    tag[0] = line.count = 2;
    this.holdings.set(caller, gasAsset, 5n, 'ab', line);
    this.pairs.set('a b', 'c', line);
    return [
      this.holdings.get(caller.toUpperCase(), null, 5, '0xAB'),
      this.holdings.get(other, '0'.repeat(64), '5', 'ab'),
      this.holdings.get(caller, '01'.padEnd(64, '0'), 5n, 'ab'),
      this.pairs.get('a', 'b c'),
    ].map((each) => each === line);
  }

  lend(how) {
    const extra = (this.orders.get('a').extra = { count: 2 });
    if (how === 'shared') this.orders.get('b').extra = extra;
    if (how === 'frozen') this.orders.set('a', Object.freeze({ ...this.orders.get('a') }));
    try {
      this.self.at(chain.address).back(how); // fails: lend
    } catch {
      extra.count++;
    }
    return extra.count++;
  }

  back(how) {
    const order = this.orders.get('a');
    if (order.extra) order.extra.count *= 10;
    if (how === 'clears') delete order.extra;
    if (how === 'throws') throw new RangeError('no');
  }

  // Holds the second line while a call back edits the list. The node spells its asset in another way.
  hold(counts, edit, how) {
    this.orders.get('a').lines = counts.map((count) => ({ count, price: '1.50', asset: '0'.repeat(64) }));
    let line = how === 'later' ? undefined : this.orders.get('a').lines[1];
    this.self.at(chain.address).edit(edit); // fails: call
    line ??= this.orders.get('a').lines[0];
    if (how === 'read') return [line.count];
    line.count = how === 'same' ? counts[1] : line.count + 50;
    return this.orders.get('a').lines.map(({ count }) => count);
  }

  edit(how) {
    const { lines } = this.orders.get('a');
    if (how.includes('raise')) lines[1].count += 10;
    if (how.includes('shift')) lines.shift();
    if (how.includes('pop')) lines.pop();
    if (how.includes('push')) lines.push({ count: 9 });
    if (how.includes('delete')) this.orders.delete('a');
    if (how === 'reverse') lines.reverse();
  }

  // Returns the first result that differs from that of a Map.
  like() {
    const use = (rows) => {
      const seen = [Object.is(rows.set('a', 1).set('b', 2).set('c', 3), rows), [...rows.keys()], [...rows.values()]];
      rows.forEach((value, key, all) => seen.push([key, value, Object.is(all, rows)]));
      for (const rest of [rows.entries(), rows.keys(), rows.values()]) {
        const [first] = rest;
        seen.push(first, [...rest], [...rest]);
      }
      for (const key of rows.keys()) seen.push(key, rows.set('d', 4).get('d'), rows.delete('c'));
      return seen.map((each) => JSON.stringify(each));
    };
    const wanted = use(new Map());
    return use(this.sizes).find((each, i) => each !== wanted[i]) ?? 'none';
  }

  // Only views of the bytes are left during the call.
  patch() {
    this.blobs.set(1, new Uint8Array(2));
    this.blobs.set(2, Uint8Array.of(1, 2, 3, 4).subarray(1));
    const view = new DataView(this.blobs.get(1).buffer);
    const tail = this.blobs.get(2).subarray(2);
    this.self.at(chain.address).back('plain');
    view.setUint16(0, 7);
    tail[0] = 9;
  }

  // Only storage refers to the shared objects during the call.
  twins() {
    this.pairs.set('x', '1', { count: 1 });
    this.pairs.set('x', '2', this.pairs.get('x', '1'));
    this.orders.set('c', { ...fresh('3'), lines: this.orders.get('b').lines });
    this.self.at(chain.address).back('plain');
    this.pairs.get('x', '1').count = 9;
    this.orders.get('b').lines[0].count = 8;
    return [this.pairs.get('x', '2').count, this.orders.get('c').lines[0].count];
  }

  grow() {
    return ++this.tree.get().children[0].size;
  }

  fill(count) {
    const page = ['x'.repeat(30_000)];
    for (let id = 0; id < count; id++) this.pages.set(id, page);
  }

  // Rows that nothing refers to are dropped on the way, and the others stay one object.
  sweep() {
    const first = this.pages.get(0);
    const { lines } = this.orders.get('a');
    let dropped;
    for (const [id, page] of this.pages) {
      if (id === 1) page.push('changed');
      if (id === 2) dropped = new WeakRef(page);
    }
    if (dropped.deref() || first !== this.pages.get(0)) throw new Error('the wrong rows are held');
    lines[0].count = 7;
    return this.pages.get(1).length;
  }
}
