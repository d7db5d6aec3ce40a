// SPDX-License-Identifier: Apache-2.0
// Buys tokens on the exchange, at once or from a timer.
import { chain, remote } from 'vtchain';

const LEDGER = 'vt1qqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqysfc409';

export default class Trader {
  static methods = {
    buy: 'payable (units: amount) -> amount',
    buyLater: '(ms: int, units: amount)',
  };

  ledger = remote({
    pay: '(to: address, get: asset, units: amount, give: asset, limit: amount, memo: string) -> amount',
  });

  buy(units) {
    return this.ledger
      .at(LEDGER)
      .pay(chain.address, chain.token, units, chain.gasAsset, 3n * units, '');
  }

  buyLater(ms, units) {
    chain.schedule(chain.time + ms, 'buy', [units], 200000000n);
  }
}
