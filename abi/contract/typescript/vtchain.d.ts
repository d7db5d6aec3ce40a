// SPDX-License-Identifier: Apache-2.0
//
// The types of the SDK in ../javascript/vtchain.js.

declare module 'vtchain' {
  // The optional marks exist only for the build, which reads the type on the
  // chain from them. Any plain value fits.
  export type Int = bigint & { readonly vtchain$int?: never };
  export type Amount = bigint & { readonly vtchain$amount?: never };
  export type Decimal = string & { readonly vtchain$decimal?: never };
  export type Address = string & { readonly vtchain$address?: never };
  export type Asset = string & { readonly vtchain$asset?: never };

  /** The base of named errors. Those of the node and of callees have it too. */
  export class ContractError extends Error {
    constructor(message?: string);
  }

  interface Storage<Key extends unknown[], Value> {
    /** One key gives one object during a call. Changes to it are stored when the call succeeds. */
    get(...key: Key): Value | undefined;
    has(...key: Key): boolean;
    set(...keyAndValue: [...Key, Value]): this;
    /** Returns whether there was a value. */
    delete(...key: Key): boolean;
  }

  export interface Cell<Value> extends Storage<[], Value> {
    /** For `migrate`: this cell with the type of the previous version. */
    storedAs<Old>(type: string): Cell<Old>;
  }

  export interface Range<Key extends unknown[]> {
    /** The first parts of the key. */
    prefix?: Partial<Key>;
    /** A whole key. */
    after?: Key | KeyOf<Key>;
    limit?: number;
  }

  export interface Query {
    /** The name of an index. Without it, the parts are those of the key. */
    index?: string;
    /** The first parts. In these three, a single part needs no brackets. */
    prefix?: unknown;
    /** The parts that follow the prefix. `from` is included, and `to` is not. */
    from?: unknown;
    to?: unknown;
    reverse?: boolean;
    /** The `next` of the page before. */
    after?: string;
    limit?: number;
  }

  /** A key of a single part has no brackets. */
  type KeyOf<Key> = Key extends [infer Only] ? Only : Key;

  export interface StorageMap<Key extends unknown[], Value>
    extends Storage<Key, Value>, Iterable<[...Key, Value]> {
    /** Rows in key order, which are read as they are needed. */
    entries(range?: Range<Key>): IterableIterator<[...Key, Value]>;
    keys(range?: Range<Key>): IterableIterator<KeyOf<Key>>;
    values(range?: Range<Key>): IterableIterator<Value>;
    forEach(action: (value: Value, key: KeyOf<Key>, map: this) => void, self?: unknown): void;
    /** Declares an index on fields of the record, or without any on the value. */
    index(name: string, ...fields: (keyof Value & string)[]): StorageMap<Key, Value>;
    /** The same, but `set` throws `Duplicate` if another row has these fields. */
    unique(name: string, ...fields: (keyof Value & string)[]): StorageMap<Key, Value>;
    /** Rows between two bounds, in the order of the key or of an index. */
    range(query?: Query): IterableIterator<[...Key, Value]>;
    /** One page of them. `next` is absent once a page is not full. */
    page(query: Query & { limit: number }): { items: [...Key, Value][]; next?: string };
    /** For `migrate`: this map with the value type of the previous version. */
    storedAs<Old>(type: string): StorageMap<Key, Old>;
  }

  export interface Event<Fields> {
    emit(fields: Fields): void;
  }

  export interface CallOptions {
    amount?: bigint;
    asset?: string;
    /** With a limit, the caller can catch `OutOfGas` and `Trap`. */
    gas?: bigint | number;
  }

  export interface Remote<Methods> {
    at(address: string, options?: CallOptions): Methods;
  }

  export function cell<Value>(): Cell<Value>;
  export function map<Key extends unknown[], Value>(): StorageMap<Key, Value>;
  export function event<Fields extends object>(): Event<Fields>;
  export function remote<Methods extends object>(): Remote<Methods>;

  export const chain: {
    readonly caller: Address;
    readonly address: Address;
    readonly owner: Address | undefined;
    readonly height: Int;
    /** Of the block, in milliseconds. */
    readonly time: Int;
    readonly id: string;
    /** What came with the call. */
    readonly asset: Asset;
    readonly amount: Amount;
    /** The native assets. Compare `asset` with them to check a payment. */
    readonly token: Asset;
    readonly gasAsset: Asset;
    balance(address: string, asset?: string): Amount;
    transfer(to: string, amount: bigint, asset?: string): void;
    schedule(
      time: bigint, method: string, args: unknown[], gas: bigint | number,
    ): Int;
    cancel(timer: bigint): void;
    sha256(data: Uint8Array | string): Uint8Array;
    keccak256(data: Uint8Array | string): Uint8Array;
    sm3(data: Uint8Array | string): Uint8Array;
    /** Calls a contract without an interface, such as one in Solidity. */
    rawCall(address: string, input: Uint8Array, options?: CallOptions): Uint8Array;
    verify(
      scheme: string, publicKey: Uint8Array, digest: Uint8Array,
      signature: Uint8Array,
    ): Address | undefined;
    roles(address: string): string[];
    log(...values: unknown[]): void;
  };
}

interface Console {
  log(...values: unknown[]): void;
  debug(...values: unknown[]): void;
  info(...values: unknown[]): void;
  warn(...values: unknown[]): void;
  error(...values: unknown[]): void;
  assert(condition: unknown, ...values: unknown[]): void;
  dir(value: unknown, options?: { depth?: number | null }): void;
  group(...values: unknown[]): void;
  groupEnd(): void;
  table(data: unknown, columns?: readonly string[]): void;
}
declare var console: Console;
