import { cell, chain, ContractError, event, map, remote } from 'vtchain';

export class InsufficientBalance extends ContractError {}
export class InsufficientAllowance extends ContractError {}
export class NotOwner extends ContractError {}

export default class Token {
  static types = {
    Holder: { owner: 'address', balance: 'amount' },
  };

  // What others can call. An amount is a BigInt.
  static methods = {
    init: '(supply: amount?)',
    totalSupply: 'view () -> amount',
    balanceOf: 'view (owner: address) -> amount',
    allowance: 'view (owner: address, spender: address) -> amount',
    holders: 'view (after: address?, limit: int32) -> Holder[]',
    transfer: '(to: address, amount: amount)',
    approve: '(spender: address, amount: amount)',
    transferFrom: '(from: address, to: address, amount: amount)',
    recover: '(token: address, to: address, amount: amount)',
  };

  supply = cell('amount');
  balances = map('address', 'amount');
  allowances = map('address', 'address', 'amount');

  Transfer = event({ from: 'address', to: 'address', amount: 'amount' });
  Approval = event({ owner: 'address', spender: 'address', amount: 'amount' });

  otherToken = remote({ transfer: '(to: address, amount: amount)' });

  init(supply = 1_000_000n) {
    this.supply.set(supply);
    this.#setBalance(chain.caller, supply);
  }

  totalSupply() {
    return this.supply.get() ?? 0n;
  }

  balanceOf(owner) {
    return this.balances.get(owner) ?? 0n;
  }

  allowance(owner, spender) {
    return this.allowances.get(owner, spender) ?? 0n;
  }

  holders(after, limit) {
    const rows = this.balances.entries({ after, limit });
    return Array.from(rows, ([owner, balance]) => ({ owner, balance }));
  }

  transfer(to, amount) {
    this.#move(chain.caller, to, amount);
  }

  approve(spender, amount) {
    this.allowances.set(chain.caller, spender, amount);
    this.Approval.emit({ owner: chain.caller, spender, amount });
  }

  transferFrom(from, to, amount) {
    const allowed = this.allowance(from, chain.caller);
    if (allowed < amount) {
      throw new InsufficientAllowance(`the allowance is ${allowed}`);
    }
    this.allowances.set(from, chain.caller, allowed - amount);
    this.#move(from, to, amount);
  }

  // Passes on other tokens that were sent to this contract by mistake.
  recover(token, to, amount) {
    if (chain.caller !== chain.owner) {
      throw new NotOwner('only the owner can recover tokens');
    }
    this.otherToken.at(token).transfer(to, amount);
  }

  #move(from, to, amount) {
    const balance = this.balanceOf(from);
    if (balance < amount) {
      throw new InsufficientBalance(`the balance is ${balance}`);
    }
    this.#setBalance(from, balance - amount);
    this.#setBalance(to, this.balanceOf(to) + amount);
    this.Transfer.emit({ from, to, amount });
  }

  #setBalance(owner, balance) {
    if (balance === 0n) {
      this.balances.delete(owner);
    } else {
      this.balances.set(owner, balance);
    }
  }
}
