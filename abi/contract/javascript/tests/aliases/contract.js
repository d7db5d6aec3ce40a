// Each way to test a storage under another name.
import { cell, map } from 'vtchain';

const demand = (condition) => { if (!condition) throw new Error('no'); }; // fails: parameter

class Ledger {
  constructor(rows) {
    if (!rows) throw new Error('a ledger needs its rows');
    this.rows = rows;
  }

  balance(key) { return this.rows.get(key) ?? 0; }
}

export default class Aliases {
  static methods = { test: 'view (how: string) -> int32', rare: 'view () -> string' };

  approved = cell('bool');
  rows = map('int32', 'int32');
  ledger = new Ledger(this.rows);

  async test(how) {
    let ok = this.approved;
    const { rows } = this;
    const all = { ok };
    const pick = async () => ok;
    if (how === 'if') if (ok) return 1; // fails: if
    if (how === 'parameter') demand(this.approved);
    if (how === 'equal') return ok === true ? 1 : 2; // fails: equal
    if (how === 'property') return all.ok ? 1 : 2; // fails: property
    if (how === 'computed') while (how && this[['approved'][0]]) return 1; // fails: computed
    if (how === 'default') return ok ?? 1; // fails: default
    if (how === 'assign') ok ||= 1; // fails: assign
    if (how === 'for') for (let i = 0; ok; i++) return i; // fails: for
    if (how === 'switch') switch (ok) { default: } // fails: switch
    if (how === 'await') return await pick() ? 1 : 2; // fails: await
    if (how === 'every') [ok].every((each) => each); // fails: every
    if (how === 'filter') [ok].filter(Boolean); // fails: filter
    if (how === 'keys') return Object.keys(rows).length; // fails: keys
    if (how === 'in') return 1 in rows ? 1 : 2; // fails: in
    return ok.get() || !Object.is(ok, this.approved) ? 1 : this.ledger.balance(1);
  }

  // The guards must keep the meaning of all other code.
  rare() {
    const seen = [];
    const item = { size: 2, twice() { return this?.size * 2; } };
    let [a = item ? 1 : 2, b] = [];
    b ??= () => 3;
    if (a) (a -= 1) || seen.push(b.name);
    for (const key in item) if (item[key]?.call && item.twice() === 4) seen.push(key);
    for (const each of a ? [] : [5]) seen.push(each);
    switch (a++) { case item.none: break; default: seen.push(typeof missing === 'undefined'); }
    if (delete item.size && new Set([a]).has(1) && [a].at(0)) seen.push(!item?.size?.x);
    return(seen)&&seen.filter((each, i) => i >= 0).join();
  }
}
