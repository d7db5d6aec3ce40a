import { cell, chain, ContractError, event, map, remote } from 'vtchain';

export class Refused extends ContractError {}

class Base {
  static methods = { bump: 'reentrant (by: int32?) -> int' };

  count = cell('int');

  bump(by = 1) {
    this.count.set((this.count.get() ?? 0n) + BigInt(by));
    return this.count.get();
  }
}

export default class Everything extends Base {
  static types = {
    State: ['open', 'closed'],
    Tree: { weight: 'int', children: 'Tree[]' },
    Sample: {
      flag: 'bool', small: 'int32', large: 'int', funds: 'amount', huge: 'bigint',
      price: 'decimal', text: 'string', data: 'bytes', holderAddress: 'address',
      coin: 'asset', state: 'State', tree: 'Tree', note: 'int?',
    },
  };

  static methods = {
    keep: '(key: string, sample: Sample)',
    advance: 'view (key: string) -> Sample?',
    drop: '(key: string) -> bool',
    fill: '(state: State, rows: int32)',
    sum: 'view (state: State, after: int?, limit: int32?) -> int',
    deposit: 'payable () -> amount',
    withdraw: '(to: address, amount: amount, asset: asset?) -> amount',
    forward: 'payable (to: address) -> amount',
    relay: '(to: address, method: string) -> string',
    people: 'view () -> address[]',
    clock: 'view () -> int[]',
    later: '(delay: int, cancel: bool)',
    tick: 'internal (by: int32)',
    digests: 'view (text: string) -> bytes[]',
    signed: 'view (key: bytes, message: bytes, signature: bytes) -> bool',
    nativeAssets: 'view () -> asset[]',
    roles: 'view (of: address) -> string[]',
    misbehave: '(how: string) -> int',
  };

  samples = map('string', 'Sample');
  rows = map('State', 'int', 'int');
  grants = map('address', 'address', 'amount');
  Kept = event({ key: 'string', state: 'State' });
  peer = remote({
    deposit: '() -> amount',
    misbehave: '(how: string) -> int',
  });

  keep(key, sample) {
    this.samples.set(key, sample);
    this.Kept.emit({ key, state: sample.state });
    console.log('kept', sample.large);
  }

  // Calculates with each field, which shows that it has the right type.
  advance(key) {
    const sample = structuredClone(this.samples.get(key));
    if (sample === undefined) return undefined;
    sample.tree.children[0].weight += 1n;
    return {
      ...sample,
      flag: !sample.flag,
      small: sample.small + 1,
      large: sample.large + 1n,
      funds: sample.funds + 1n,
      huge: sample.huge + 1n,
      text: `${sample.text}!`,
      data: Uint8Array.of(...sample.data, 1),
      state: sample.state === 'open' ? 'closed' : 'open',
      note: sample.note === undefined ? undefined : sample.note + 1n,
    };
  }

  drop(key) {
    const existed = this.samples.has(key);
    this.samples.delete(key);
    return existed;
  }

  fill(state, rows) {
    for (let i = 1; i <= rows; i++) this.rows.set(state, BigInt(i), BigInt(i));
  }

  sum(state, after, limit) {
    const last = after === undefined ? undefined : [state, after];
    let total = 0n;
    for (const [, key, value] of
      this.rows.entries({ prefix: [state], after: last, limit })) {
      total += key + value;
    }
    return total;
  }

  deposit() {
    return chain.amount;
  }

  withdraw(to, amount, asset) {
    chain.transfer(to, amount, asset);
    return chain.balance(chain.address, asset);
  }

  forward(to) {
    const { amount, asset } = chain;
    return this.peer.at(to, { amount, asset }).deposit() + 1n;
  }

  relay(to, method) {
    try {
      return `${this.peer.at(to, { gas: 5_000_000 }).misbehave(method)}`;
    } catch (error) {
      return error.name;
    }
  }

  people() {
    return [chain.caller, chain.address, chain.owner];
  }

  clock() {
    return [chain.time, Date.now(), chain.height > 0n ? chain.id.length : 0];
  }

  later(delay, cancel) {
    const timer = chain.schedule(chain.time + delay, 'tick', [10], 300_000_000);
    if (cancel) chain.cancel(timer);
  }

  tick(by) {
    this.bump(by);
  }

  digests(text) {
    return [chain.sha256(text), chain.keccak256(new Uint8Array())];
  }

  signed(key, message, signature) {
    return chain.verify('schnorr', key, message, signature) !== undefined;
  }

  nativeAssets() {
    return [chain.token, chain.gasAsset];
  }

  roles(of) {
    return chain.roles(of);
  }

  misbehave(how) {
    this.bump();
    if (how === 'refuse') throw new Refused('not "today": é');
    if (how === 'recurse') return this.#recurse();
    if (how === 'random') return Math.random();
    if (how === 'forget') this.note = 1;
    if (how === 'nothing') this.count.set(undefined);
    if (how === 'inject') this.grants.get(`${chain.caller}","${chain.caller}`);
    if (how === 'fraction') return 0.5;
    while (how === 'spin') {
      try {
        for (;;);
      } catch {
        this.bump();
      }
    }
    return 7n;
  }

  #recurse() {
    return this.#recurse() + 1n;
  }
}
