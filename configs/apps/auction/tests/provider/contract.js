// SPDX-License-Identifier: Apache-2.0
// Gives the test chain a market, in which the token costs two of the gas asset.
import { chain, remote } from 'vtchain';

const EXCHANGE = 'vt1qqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqysfc409';

export default class Provider {
  static methods = { init: 'payable ()' };

  exchange = remote({ order: '() -> amount' });

  init() {
    this.exchange.at(EXCHANGE)
      .order(1, 'limit', 'sell', chain.token, chain.gasAsset, chain.amount, 2n * 10n ** 18n, 0, 0);
  }
}
