import { cell } from 'vtchain';

export default class Counter {
  // What others can call. An int is a BigInt.
  static methods = {
    add: '(n: int) -> int',
    get: 'view () -> int',
  };

  count = cell('int');

  add(n) {
    const count = this.get() + n;
    this.count.set(count);
    return count;
  }

  get() {
    return this.count.get() ?? 0n;
  }
}
