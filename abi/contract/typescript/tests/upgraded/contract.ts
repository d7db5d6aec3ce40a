import { cell, type Int } from 'vtchain';

export default class Upgraded {
  private count = cell<{ total: Int }>();

  migrate(): void {
    const old = this.count.storedAs<Int>('int').get() ?? 0n;
    this.count.set({ total: old + 1n });
  }
}
