// SPDX-License-Identifier: Apache-2.0
//
// Each mistake that the monitor looks for, beside a method that avoids it.
import { cell, chain, ContractError, event, map, remote } from 'vtchain';

export class Refused extends ContractError {}

export default class Vault {
  static methods = {
    init: '()',
    deposit: 'payable ()',
    note: '(key: string, value: int32)',
    withdraw: '(to: address)',
    forward: '(to: address)',
    withdrawChecked: '(to: address)',
    sumAll: '() -> int32',
    sumSome: '() -> int32',
    callThenWrite: 'reentrant (other: address)',
    writeThenCall: 'reentrant (other: address)',
    refuse: '()',
    refuseLater: '()',
    relay: '(other: address)',
  };

  calls = cell('int32');
  notes = map('string', 'int32');
  Noted = event({ key: 'string' });
  vault = remote({ deposit: 'payable ()', refuse: '()' });

  init() {
    this.calls.set(0);
  }

  deposit() {}

  note(key, value) {
    console.log('noting', key);
    this.notes.set(key, value);
    this.Noted.emit({ key });
  }

  withdraw(to) {
    chain.transfer(to, 5n);
  }

  forward(to) {
    this.vault.at(to, { amount: 5n }).deposit();
  }

  withdrawChecked(to) {
    if (chain.caller !== chain.owner) throw new Refused('not the owner');
    chain.transfer(to, 5n);
  }

  sumAll() {
    return [...this.notes].reduce((sum, [, value]) => sum + value, 0);
  }

  sumSome() {
    return [...this.notes.entries({ limit: 10 })]
      .reduce((sum, [, value]) => sum + value, 0);
  }

  callThenWrite(other) {
    this.vault.at(other).deposit();
    this.calls.set(this.calls.get() + 1);
  }

  writeThenCall(other) {
    this.calls.set(this.calls.get() + 1);
    this.vault.at(other).deposit();
  }

  refuse() {
    throw new Refused('not today');
  }

  refuseLater() {
    chain.schedule(chain.time, 'refuse', [], 5_000_000n);
  }

  relay(other) {
    this.vault.at(other).refuse();
  }
}
