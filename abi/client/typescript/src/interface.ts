// SPDX-License-Identifier: Apache-2.0
import { fromHex, toHex } from './bytes.js';
import { InputError } from './errors.js';

interface Typed {
  readonly name: string;
  readonly type: string;
}

interface Declaration {
  readonly name: string;
  readonly fields?: readonly Typed[];
  readonly values?: readonly string[];
}

export interface Method {
  readonly name: string;
  readonly params?: readonly Typed[];
  readonly returns?: string;
  readonly view?: boolean;
}

/** A contract's interface. Declare it `as const`, and calls get their static types from it. */
export interface Interface {
  readonly name: string;
  readonly types?: readonly Declaration[];
  readonly methods?: readonly Method[];
  readonly events?: readonly Declaration[];
}

interface Scalars {
  bool: boolean;
  int32: number;
  int: bigint;
  amount: bigint;
  bigint: bigint;
  decimal: string;
  string: string;
  bytes: Uint8Array;
  address: string;
  asset: string;
}

type Item<List> = NonNullable<List> extends readonly (infer T)[] ? T : never;
type Named<List, N> = Extract<Item<List>, { name: N }>;

type Declared<I extends Interface, D> =
  D extends { values: readonly (infer V)[] } ? V
  : D extends { fields: readonly (infer F extends Typed)[] }
    ? { [P in F as P['name']]: Value<I, P['type']> }
  : Record<string, unknown>;

/** The JavaScript type of a type of the contract ABI. */
export type Value<I extends Interface, T> =
  T extends `${infer U}?` ? Value<I, U> | null
  : T extends `${infer U}[]` ? Value<I, U>[]
  : T extends keyof Scalars ? Scalars[T]
  : Declared<I, Named<I['types'], T>>;

type Tuple<I extends Interface, P extends readonly Typed[]> = {
  -readonly [K in keyof P]: Value<I, P[K]['type']>;
};

export type MethodName<I extends Interface> = (Item<I['methods']> & Method)['name'];

export type Arguments<I extends Interface, N> =
  string extends N ? unknown[]
  : Interface extends I ? unknown[]
  : Named<I['methods'], N> extends { params: infer P extends readonly Typed[] } ? Tuple<I, P>
  : [];

export type Result<I extends Interface, N> =
  Interface extends I ? unknown
  : Named<I['methods'], N> extends { returns: infer T } ? Value<I, T>
  : null;

type EventOf<I extends Interface, D> =
  D extends Declaration ? { name: D['name']; fields: Declared<I, D> } : never;

export type ContractEvent<I extends Interface> = EventOf<I, Item<I['events']>>;

/** Writes the input of a call. The node checks it against the interface. */
export function encodeInput(method: string, args: readonly unknown[]): string {
  return JSON.stringify([method, ...args], function (this: Record<string, unknown>, key, value) {
    // A Buffer has already been through its toJSON.
    const original = this[key];
    if (original instanceof Uint8Array) return toHex(original);
    if (typeof original === 'number' && !Number.isSafeInteger(original)) {
      throw new InputError(`${method}: ${original} is not exact; pass a bigint or a string`);
    }
    return typeof original === 'bigint' ? String(original) : (value as unknown);
  });
}

/** Converts canonical JSON to the values that `Value` describes. */
export function decodeValue(description: Interface, type: string, json: unknown): unknown {
  if (json === null) return null;
  if (type.endsWith('?')) return decodeValue(description, type.slice(0, -1), json);
  if (type.endsWith('[]')) {
    return (json as unknown[]).map((item) => decodeValue(description, type.slice(0, -2), item));
  }
  if (['int', 'amount', 'bigint'].includes(type)) return BigInt(json as string);
  if (type === 'bytes') return fromHex(json as string);
  const fields = description.types?.find(({ name }) => name === type)?.fields;
  return fields ? decodeFields(description, fields, json) : json;
}

/** Fields that another version of the contract added stay as they are. */
export function decodeFields(description: Interface, fields: readonly Typed[], json: unknown) {
  return Object.fromEntries(Object.entries(json as object).map(([key, value]) => {
    const type = fields.find(({ name }) => name === key)?.type ?? '';
    return [key, decodeValue(description, type, value)];
  }));
}
