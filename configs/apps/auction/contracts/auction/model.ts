// What the contract stores and returns. Times are in milliseconds, amounts in smallest units.
import type { Address, Amount, Asset, Int } from 'vtchain';

export type Role = 'operator' | 'seller' | 'bidder';

export interface Participant {
  /** A public trading name. Personal data does not belong on the chain. */
  name: string;
  isSuspended: boolean;
}

export interface Standing {
  account: Address;
  /** Absent until the operator admits the account. */
  name?: string;
  isSuspended: boolean;
  isOperator: boolean;
  /** From the account's certificate; empty once that has expired or is revoked. */
  roles: string[];
}

export interface Car {
  model: string;
  year: number;
  kilometres: number;
  /** The ids of hosted files. */
  photos: Uint8Array[];
}

/** A car that its seller has asked the operator to register. */
export interface Submission {
  owner: Address;
  vin: string;
  car: Car;
  ownerName?: string;
}

export interface Sale {
  auction: Int;
  price: Amount;
  currency: Asset;
}

/** The entry that a proof of title shows. */
export interface Title {
  owner: Address;
  since: Int;
  /** Counts the car's owners from 1. */
  number: number;
  /** Absent for the first owner. */
  sale?: Sale;
}

export interface CarFile {
  vin: string;
  car: Car;
  title: Title;
  ownerName?: string;
  /** The auction in which it is on sale now. */
  auction?: Int;
}

export interface Terms {
  currency: Asset;
  /** The lowest first bid. */
  start: Amount;
  /** Below it, the car is not sold. */
  reserve: Amount;
  step: Amount;
  buyNow?: Amount;
  seconds: number;
  /** A bid leaves at least this many seconds for the next one. */
  extension: number;
}

export interface Bid {
  bidder: Address;
  price: Amount;
  time: Int;
}

export type State = 'open' | 'finished' | 'void';

export type Ending =
  | 'time' | 'buy_now' | 'no_bids' | 'below_reserve' | 'withdrawn' | 'cancelled' | 'ineligible';

export interface Auction {
  vin: string;
  seller: Address;
  terms: Terms;
  state: State;
  opened: Int;
  /** Once it is over, the time at which it ended. */
  ends: Int;
  timer: Int;
  bids: number;
  /** While the auction is open, the contract holds exactly this bid for it. */
  best?: Bid;
  ending?: Ending;
}

export interface Lot {
  id: Int;
  auction: Auction;
  car: Car;
  sellerName?: string;
  /** The lowest bid that it takes now. */
  minimum: Amount;
}

export interface NamedBid {
  bid: Bid;
  name?: string;
}

export interface NamedTitle {
  title: Title;
  name?: string;
}
