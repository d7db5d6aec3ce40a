// SPDX-License-Identifier: Apache-2.0
import { cell, chain, ContractError, event } from 'vtchain';

export class TooMuch extends ContractError {}

export default class Probe {
  static types = {
    State: ['open', 'closed'],
    Sample: {
      flag: 'bool', small: 'int32', large: 'int', funds: 'amount', huge: 'bigint',
      price: 'decimal', text: 'string', data: 'bytes', holder: 'address', state: 'State',
      list: 'int[]', note: 'int?',
    },
  };

  static methods = {
    init: '(start: int)',
    add: 'payable (step: int) -> int',
    later: '() -> int',
    take: '(sample: Sample, assets: asset[], decimals: decimal[], last: int?) -> int',
    get: 'view () -> int',
    echo: 'view (sample: Sample) -> Sample',
  };

  total = cell('int');
  Added = event({ step: 'int', paid: 'amount' });

  init(start) {
    this.total.set(start);
  }

  add(step) {
    if (step > 100n) throw new TooMuch('a step is at most 100');
    this.total.set(this.get() + step);
    this.Added.emit({ step, paid: chain.amount });
    return this.get();
  }

  later() {
    return chain.schedule(chain.time + 1n, 'add', [0n], 5000000n);
  }

  take() {
    return 0n;
  }

  get() {
    return this.total.get();
  }

  echo(sample) {
    return sample;
  }
}
