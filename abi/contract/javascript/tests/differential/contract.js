// Runs a seeded random program on stored collections and on a Map, and fails if they differ.
import { chain, ContractError, map, remote } from 'vtchain';

export class Differs extends ContractError {}

const KEYS = 5;
const STEPS = 30;

// The methods of a stored map, on a Map.
class Memory {
  rows = new Map();

  get(key) { return this.rows.get(key); }
  has(key) { return this.rows.has(key); }
  set(key, row) { this.rows.set(key, row); }
  delete(key) { this.rows.delete(key); }

  // A loop visits each row at most once, where it is when the loop gets there.
  * range({ index }) {
    const place = ([key, row]) => (index ? row.rank * KEYS : 0) + key;
    const visited = new Set();
    for (let cursor = -1; ;) {
      const [next] = [...this.rows].filter((row) => place(row) > cursor && !visited.has(row[0]))
        .sort((a, b) => place(a) - place(b));
      if (!next) return;
      cursor = place(next);
      visited.add(next[0]);
      yield next;
    }
  }

  // Storage keeps no object under two keys beyond a call.
  endCall() {
    for (const [key, row] of this.rows) {
      this.rows.set(key, {
        ...row, tag: row.tag.slice(), lines: row.lines.map((line) => ({ ...line, marks: [...line.marks] })),
      });
    }
  }
}

function visit(rows, key, how) {
  const row = rows.get(key);
  if (!row) return;
  row.rank = (row.rank + how) % 4;
  if (how === 0) row.note = row.note ? undefined : 'visited';
  if (how === 1) row.lines.push({ count: 1n, marks: [] });
  if (how === 2) row.tag[0]++;
}

class Program {
  trace = [];
  // The objects that the program has kept in variables.
  rows = [];
  lines = [];
  hasAlias = false;

  constructor(maps, callBack, seed, round) {
    Object.assign(this, { maps, callBack, state: seed * 7919 + round * 104729 });
  }

  random(bound) {
    this.state = (this.state * 48271) % 2147483647;
    return (this.state >> 4) % bound;
  }

  pick(list) { return list[this.random(list.length || 1)]; }
  note(...values) { this.trace.push(JSON.stringify(values)); }
  line() { return { count: BigInt(this.random(50)), marks: [this.random(9)] }; }
  row() { return { rank: this.random(4), tag: Uint8Array.of(0), lines: [this.line()], note: undefined }; }

  change(row) {
    if (!row) return;
    this.pick([
      () => { row.rank = this.random(4); },
      () => { row.rank = this.random(4); },
      () => { row.tag[0]++; },
      () => { row.note = `"${this.random(9)}"\n`; },
      () => { delete row.note; },
      () => row.lines.push(this.line()),
      () => row.lines.shift(),
      () => row.lines.reverse(),
      () => this.pick(row.lines)?.marks.push(this.random(9)),
      () => this.lines.push(...row.lines.slice(0, 1)),
    ])();
  }

  scan(rows, index) {
    for (const [key, row] of rows.range({ index })) {
      this.note(key, row, this.rows.indexOf(row));
      this.pick([
        () => this.change(row),
        () => this.change(this.pick(this.rows)),
        () => this.change(rows.get(this.random(KEYS))),
        () => this.rows.push(row),
        () => rows.delete(this.random(2 * KEYS)),
        () => rows.set(this.random(KEYS), this.row()),
      ])();
    }
  }

  alias(action) {
    if (this.random(2)) return;
    this.hasAlias = true;
    action(this.pick(this.rows) ?? this.row());
  }

  step() {
    const which = this.random(2);
    const rows = this.maps[which];
    const key = this.random(KEYS);
    this.pick([
      () => rows.set(key, this.row()),
      () => rows.set(key, this.rows[this.rows.push(this.row()) - 1]),
      () => this.rows.push(rows.get(key)),
      () => this.lines.push(rows.get(key)?.lines[0]),
      () => this.note(rows.get(key), rows.has(key), this.rows.indexOf(rows.get(key))),
      () => this.change(rows.get(key)),
      () => this.change(this.pick(this.rows)),
      () => this.pick(this.lines)?.marks.push(key),
      () => rows.has(key) && rows.set(key, rows.get(key)),
      () => rows.delete(key),
      () => this.alias((row) => rows.set(key, row)),
      () => this.alias((row) => row.lines.push(this.pick(this.lines) ?? this.line())),
      () => this.scan(rows),
      () => this.scan(this.maps[1], 'byRank'),
      () => this.hasAlias || this.callBack(which, key, this.random(4)),
    ])();
  }

  run() {
    for (const rows of this.maps) this.note(...rows.range({}));
    for (let i = 0; i < STEPS; i++) this.step();
    this.note(this.rows, this.lines);
    return this.trace;
  }
}

export default class Differential {
  static types = {
    Line: { count: 'int', marks: 'int32[]' },
    Row: { rank: 'int32', tag: 'bytes', lines: 'Line[]', note: 'string?' },
  };

  static methods = {
    run: '(seed: int32, round: int32)',
    visit: 'reentrant (which: int32, key: int32, how: int32)',
  };

  plain = map('int32', 'Row');
  ranked = map('int32', 'Row').index('byRank', 'rank');
  self = remote({ visit: '(which: int32, key: int32, how: int32)' });

  // Each round is a call. The Map has to repeat the earlier ones.
  run(seed, round) {
    const memory = [new Memory(), new Memory()];
    let expected;
    for (let each = 0; each <= round; each++) {
      expected = new Program(memory, (which, key, how) => visit(memory[which], key, how), seed, each).run();
      for (const rows of memory) rows.endCall();
    }
    const found = new Program([this.plain, this.ranked], this.self.at(chain.address).visit, seed, round).run();
    const at = expected.findIndex((text, i) => text !== found[i]);
    if (at >= 0) throw new Differs(`note ${at} is ${found[at]}, and in memory ${expected[at]}`);
  }

  visit(which, key, how) {
    visit(which ? this.ranked : this.plain, key, how);
  }
}
