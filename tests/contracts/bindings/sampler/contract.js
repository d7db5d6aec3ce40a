// SPDX-License-Identifier: Apache-2.0
import { cell, chain, event } from 'vtchain';

export default class Sampler {
  static types = {
    Sample: {
      flag: 'bool', small: 'int32', large: 'int', funds: 'amount', huge: 'bigint',
      price: 'decimal', text: 'string', data: 'bytes', holder: 'address', coin: 'asset',
      class: 'State', no_limit: 'amount?', grid: 'int[][]', states: 'State?[]', tree: 'Branch',
    },
    Branch: { weight: 'int?', next: 'Branch?', leaves: 'Branch[]' },
    State: ['open', 'ON_HOLD'],
  };

  static methods = {
    echo: 'view (sample: Sample) -> Sample',
    keep: 'payable (sample: Sample) -> int',
    kept: 'view () -> Sample',
    import: '(for: int32)',
    totalOf: 'view (holder: address?) -> int32?',
  };

  sample = cell('Sample');
  total = cell('int32');
  Newer = event({});
  Kept = event({ paid: 'amount', state: 'State' });

  echo(sample) {
    return sample;
  }

  keep(sample) {
    this.sample.set(sample);
    this.total.set(0);
    this.Newer.emit({});
    this.Kept.emit({ paid: chain.amount, state: sample.class });
    return sample.large;
  }

  kept() {
    return this.sample.get();
  }

  import(step) {
    this.total.set(this.total.get() + step);
  }

  totalOf(holder) {
    return holder === undefined ? undefined : this.total.get();
  }
}
