// SPDX-License-Identifier: Apache-2.0
// A contract with a parameter of every unit, which pays back a part of what it gets.
import { cell, chain, event } from 'vtchain';

export default class Desk {
  static types = {
    Terms: { currency: 'asset', limit: 'amount' },
  };

  static methods = {
    open: '(terms: Terms, rate: int32, wait: int, seats: int32, until: int?)',
    terms: 'view () -> Terms?',
    buy: 'payable (price: amount, note: string)',
    tip: '(amount: amount)',
  };

  stored = cell('Terms');
  Bought = event({ buyer: 'address', price: 'amount' });

  open(terms) {
    this.stored.set(terms);
  }

  terms() {
    return this.stored.get();
  }

  buy(price) {
    chain.transfer(chain.caller, chain.amount - price, chain.asset);
    this.Bought.emit({ buyer: chain.caller, price });
  }

  tip() {}
}
