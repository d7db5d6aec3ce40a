// SPDX-License-Identifier: Apache-2.0
import { formatAddress, parseAddress, type Prefix } from './address.js';
import { concat, fromHex, toHex, utf8 } from './bytes.js';
import { InputError } from './errors.js';

/**
 * What a number means. It is the publisher's claim, and a chain checks only that it is an object.
 */
export type Unit =
  | { readonly kind: 'token' | 'sent' | 'basis_points' | 'time' }
  | {
    readonly kind: 'asset';
    readonly view?: string;
    readonly args?: readonly string[];
    readonly path: readonly string[];
  }
  | { readonly kind: 'duration'; readonly ms: number }
  | { readonly kind: 'count'; readonly en: string; readonly zh: string };

export interface Typed {
  readonly name: string;
  readonly type: string;
  readonly unit?: Unit;
}

/** What a method or an event may have. */
export interface Worded {
  /** By language. It is foreign text. */
  readonly sentence?: Readonly<Record<string, string>>;
  readonly customers?: boolean;
}

interface Declaration extends Worded {
  readonly name: string;
  /** Of an event: the field with the account that gets its sentence as a notice. */
  readonly notify?: string;
  readonly fields?: readonly Typed[];
  readonly values?: readonly string[];
}

export interface Method extends Worded {
  readonly name: string;
  readonly params?: readonly Typed[];
  readonly returns?: string;
  readonly view?: boolean;
}

/** A contract's interface. Declare it `as const`, and calls get their static types from it. */
export interface Interface {
  readonly name: string;
  readonly types?: readonly Declaration[];
  readonly storage?: readonly { readonly name: string; readonly key?: readonly string[] }[];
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

/** Digits follow a byte that gives their number, so that the bytes sort like the values. */
function encodeInteger(value: bigint): Uint8Array {
  const digits = [...String(value < 0n ? -value : value)].map(Number);
  return value < 0n
    ? concat(Uint8Array.of(128 - digits.length), utf8(digits.map((digit) => 9 - digit).join('')))
    : concat(Uint8Array.of(128 + digits.length), utf8(digits.join('')));
}

function encodeKeyPart(type: string, part: unknown, prefix: Prefix): Uint8Array {
  const text = part instanceof Uint8Array ? toHex(part) : String(part);
  if (['int32', 'int', 'amount'].includes(type)) {
    if (!/^-?\d{1,39}$/.test(text)) throw new InputError(`'${text}' is not of the type ${type}`);
    return encodeInteger(BigInt(text));
  }
  if (type === 'address') return utf8(formatAddress(parseAddress(text), prefix));
  const escape = (character: string) => character < ' '
    ? `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`
    : character.replace(/["\\]/, '\\$&');
  return utf8([...text].map(escape).join(''));
}

/** Encodes the key of an entry. Give assets in the form in which the contract returns them. */
export function encodeStorageKey(
  { name: contract, storage: all = [] }: Interface,
  storage: string,
  parts: readonly unknown[],
  prefix: Prefix,
): Uint8Array {
  const declared = all.find(({ name }) => name === storage);
  if (!declared) {
    const names = all.map(({ name }) => name).join(', ');
    throw new InputError(`${contract} has no storage '${storage}'; it has ${names}`);
  }
  const { key: types = [] } = declared;
  if (parts.length !== types.length) {
    throw new InputError(`a key of ${storage} has ${types.length} parts; give them all`);
  }
  const encoded = types.map((type, i) => encodeKeyPart(type, parts[i], prefix));
  return concat(...[utf8(storage), ...encoded].flatMap((part) => [part, Uint8Array.of(0)]));
}
