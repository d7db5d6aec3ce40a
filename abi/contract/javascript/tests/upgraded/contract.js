import { cell } from 'vtchain';

export default class Upgraded {
  static types = { Count: { total: 'int' } };
  static methods = { migrate: '()' };

  count = cell('Count');

  migrate() {
    this.count.set({ total: this.count.storedAs('int').get() + 1n });
  }
}
