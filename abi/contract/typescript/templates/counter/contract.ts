import { cell, type Int } from 'vtchain';

export default class Counter {
  private count = cell<Int>();

  /** Adds to the count, and returns the new one. */
  add(n: Int): Int {
    const count = this.get() + n;
    this.count.set(count);
    return count;
  }

  /** @view */
  get(): Int {
    return this.count.get() ?? 0n;
  }
}
