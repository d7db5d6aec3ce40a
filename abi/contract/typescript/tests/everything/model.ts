import { cell, ContractError } from 'vtchain';
import type { Address, Amount, Asset, Decimal, Int } from 'vtchain';

export class Refused extends ContractError {}

export enum State {
  Open = 'open',
  Closed = 'closed',
}

type Tree = { weight: Int; children: Tree[] };

export interface Sample {
  flag: boolean;
  small: number;
  large: Int;
  funds: Amount;
  huge: bigint;
  price: Decimal;
  text: string;
  data: Uint8Array;
  holderAddress: Address;
  coin: Asset;
  state: State;
  tree: Tree;
  note?: Int;
}

export class Base {
  protected count = cell<Int>();

  /** @reentrant */
  bump(by = 1): Int {
    const count = (this.count.get() ?? 0n) + BigInt(by);
    this.count.set(count);
    return count;
  }
}
