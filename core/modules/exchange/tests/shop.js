// SPDX-License-Identifier: Apache-2.0
import { cell, chain, remote } from 'vtchain';

// A contract that trades with its own funds.
export default class Shop {
  static methods = {
    init: '(ledger: address)',
    fund: 'payable ()',
    payOut: '(to: address, amount: amount, limit: amount) -> string',
    bid: '(side: string)',
    withdraw: '()',
    forbidden: '()',
  };

  ledger = cell('address');
  actions = remote({
    pay: '(to: address, asset: asset, amount: amount, with: asset, limit: amount, memo: string) -> amount',
    order: '(id: int, type: string, side: string, base: asset, quote: asset, quantity: amount, price: amount, spread: int32, expires: int) -> amount',
    order_cancel: '(id: int)',
    transfer: '()',
  });

  init(ledger) {
    this.ledger.set(ledger);
  }

  fund() {}

  payOut(to, amount, limit) {
    try {
      return `spent ${this.#act().pay(to, chain.token, amount, chain.gasAsset, limit, '"发票"')}`;
    } catch (error) {
      return `${error.name}: ${error.message}`;
    }
  }

  bid(side) {
    this.#act().order(1n, 'limit', side, chain.token, chain.gasAsset, 10000n, 10n ** 17n, 0, 0n);
  }

  withdraw() {
    this.#act().order_cancel(1n);
  }

  forbidden() {
    this.#act().transfer();
  }

  #act() {
    return this.actions.at(this.ledger.get());
  }
}
