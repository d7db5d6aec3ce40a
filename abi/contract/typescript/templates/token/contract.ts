import { cell, chain, ContractError, event, map, remote } from 'vtchain';
import type { Address, Amount } from 'vtchain';

export class InsufficientBalance extends ContractError {}
export class InsufficientAllowance extends ContractError {}
export class NotOwner extends ContractError {}

interface Holder {
  owner: Address;
  balance: Amount;
}

interface OtherToken {
  transfer(to: Address, amount: Amount): void;
}

export default class Token {
  private supply = cell<Amount>();
  private balances = map<[Address], Amount>();
  private allowances = map<[owner: Address, spender: Address], Amount>();

  private Transfer = event<{ from: Address; to: Address; amount: Amount }>();
  private Approval = event<{ owner: Address; spender: Address; amount: Amount }>();

  private otherToken = remote<OtherToken>();

  init(supply: Amount = 1_000_000n): void {
    this.supply.set(supply);
    this.setBalance(chain.caller, supply);
  }

  /** @view */
  totalSupply(): Amount {
    return this.supply.get() ?? 0n;
  }

  /** @view */
  balanceOf(owner: Address): Amount {
    return this.balances.get(owner) ?? 0n;
  }

  /** @view */
  allowance(owner: Address, spender: Address): Amount {
    return this.allowances.get(owner, spender) ?? 0n;
  }

  /**
   * Lists one page of holders, in the order of their addresses.
   * @view
   */
  holders(after: Address | undefined, limit: number): Holder[] {
    const rows = this.balances.entries({ after, limit });
    return Array.from(rows, ([owner, balance]) => ({ owner, balance }));
  }

  transfer(to: Address, amount: Amount): void {
    this.move(chain.caller, to, amount);
  }

  approve(spender: Address, amount: Amount): void {
    this.allowances.set(chain.caller, spender, amount);
    this.Approval.emit({ owner: chain.caller, spender, amount });
  }

  transferFrom(from: Address, to: Address, amount: Amount): void {
    const allowed = this.allowance(from, chain.caller);
    if (allowed < amount) {
      throw new InsufficientAllowance(`the allowance is ${allowed}`);
    }
    this.allowances.set(from, chain.caller, allowed - amount);
    this.move(from, to, amount);
  }

  /** Passes on other tokens that were sent to this contract by mistake. */
  recover(token: Address, to: Address, amount: Amount): void {
    if (chain.caller !== chain.owner) {
      throw new NotOwner('only the owner can recover tokens');
    }
    this.otherToken.at(token).transfer(to, amount);
  }

  private move(from: Address, to: Address, amount: Amount): void {
    const balance = this.balanceOf(from);
    if (balance < amount) {
      throw new InsufficientBalance(`the balance is ${balance}`);
    }
    this.setBalance(from, balance - amount);
    this.setBalance(to, this.balanceOf(to) + amount);
    this.Transfer.emit({ from, to, amount });
  }

  private setBalance(owner: Address, balance: Amount): void {
    if (balance === 0n) {
      this.balances.delete(owner);
    } else {
      this.balances.set(owner, balance);
    }
  }
}
