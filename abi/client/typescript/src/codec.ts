// SPDX-License-Identifier: Apache-2.0
import { formatAddress, parseAddress, type Prefix } from './address.js';
import { concat, fromHex, Reader, taggedHash, toHex, uint, utf8 } from './bytes.js';
import { InputError } from './errors.js';
import { keyLayouts, layouts, type Keys, type Records } from './generated/records.js';
import type { Field, Layout } from './layout.js';

type Values = Record<string, unknown>;

const strictUtf8 = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true });

/** In the order of the schemas. */
export const recordNames = Object.keys(layouts) as (keyof Records)[];

/** Encodes a record. The node also applies the rules that the schema gives in C. */
export function encodeRecord<N extends keyof Records>(name: N, value: Records[N]): Uint8Array {
  return within(name, () => writeRecord(layouts[name], value));
}

/** Decodes a record. A text that is not UTF-8 stays a Uint8Array. */
export function decodeRecord<N extends keyof Records>(
  name: N,
  bytes: Uint8Array,
  prefix: Prefix = 'vt',
): Records[N] {
  return within(name, () => {
    const reader = new Reader(bytes);
    const value: unknown = readRecord(layouts[name], reader, prefix);
    const hasFlag = reader.left === 1 && bytes[bytes.length - 1] === 1;
    if (layouts[name].flagged && hasFlag) reader.bytes(1);
    reader.end();
    return value as Records[N];
  });
}

/** Returns the place of an entry in the tree of its ledger. */
export function entryKey<N extends keyof Keys>(name: N, key: Keys[N]): Uint8Array {
  const { domain, ordered, prefix, skip, parts } = keyLayouts[name];
  const encoded = parts.map((part) => {
    const width = hasLength(part) ? 0 : part.width;
    const value = (key as Values)[part.name];
    const bytes = within(part.name, () => writeField({ ...part, width }, value));
    return ordered && /^u\d/.test(part.type) ? bytes.reverse() : bytes;
  });
  if (skip) encoded.push(encoded.pop()!.subarray(skip));
  if (domain === null) return concat(...encoded);
  const place = taggedHash(domain, ...encoded);
  place.set(encoded.at(-1)?.subarray(0, prefix) ?? []);
  return place;
}

/** Names the place of an error. */
function within<T>(place: string, work: () => T): T {
  try {
    return work();
  } catch (error) {
    throw error instanceof InputError ? new InputError(`${place}: ${error.message}`) : error;
  }
}

function hasLength(field: Field): boolean {
  return ['bytes', 'text', 'string'].includes(field.type);
}

function elementOf(field: Field): Layout {
  return layouts[field.of as keyof Records];
}

function isPresent(field: Field, layout: Layout, values: Values): boolean {
  return field.when?.includes(values[layout.fields[0]!.name] as string) ?? true;
}

function checkBounds(field: Field, value: number | bigint, what: string): void {
  const { min = 0, max = Infinity } = field;
  if (value < min) throw new InputError(`the ${what} is ${value}, but at least ${min} is needed`);
  if (value > max) throw new InputError(`the ${what} is ${value}, but the limit is ${max}`);
}

/** Elements sort by their content, not by the length in front of it. */
function checkOrder(field: Field, elements: Uint8Array[]): void {
  if (!field.ascending) return;
  const first = elementOf(field).fields[0]!;
  const keys = elements.map((bytes) => toHex(bytes.subarray(hasLength(first) ? first.width : 0)));
  if (keys.some((key, i) => i > 0 && keys[i - 1]! >= key)) {
    throw new InputError('the elements must be sorted by their bytes, without repeats');
  }
}

function checkContent(field: Field, bytes: Uint8Array): void {
  checkBounds(field, bytes.length, 'length');
  if (field.type === 'string' && bytes.includes(0)) throw new InputError('it contains U+0000');
}

function writeRecord(layout: Layout, value: unknown): Uint8Array {
  if (typeof value !== 'object' || value === null) throw new InputError('expected an object');
  const values = value as Values;
  const fields = layout.fields.filter((field) => isPresent(field, layout, values));
  const parts = fields.map((f) => within(f.name, () => writeField(f, values[f.name])));
  const extra = Object.keys(values).find((key) => !fields.some(({ name }) => name === key));
  if (extra !== undefined) throw new InputError(`there is no field '${extra}'`);
  return concat(Uint8Array.from(layout.tag ? [layout.tag] : []), ...parts);
}

function writeElement(field: Field, value: unknown): Uint8Array {
  const layout = elementOf(field);
  return writeRecord(layout, layout.bare ? { [layout.fields[0]!.name]: value } : value);
}

function writeCount(field: Field, count: number): Uint8Array {
  return field.width === 0 ? new Uint8Array() : uint(count, field.width);
}

function writeField(field: Field, value: unknown): Uint8Array {
  if (value === undefined) throw new InputError('it is missing');
  switch (field.type) {
    case 'bool':
      if (typeof value !== 'boolean') throw new InputError('expected true or false');
      return Uint8Array.of(Number(value));
    case 'hash':
      return fromHex(value as string, 32);
    case 'address':
      return parseAddress(value as string);
    case 'fixed':
      if (value instanceof Uint8Array && value.length === field.width) return value;
      throw new InputError(`expected a Uint8Array of ${field.width} bytes`);
    case 'bytes':
    case 'text':
    case 'string':
      return writeBytes(field, value);
    case 'record':
      return writeElement(field, value);
    case 'list': {
      if (!Array.isArray(value)) throw new InputError('expected an array');
      checkBounds(field, value.length, 'count');
      const elements = value.map((item, i) => within(`${i}`, () => writeElement(field, item)));
      checkOrder(field, elements);
      return concat(writeCount(field, value.length), ...elements);
    }
    default:
      return writeInteger(field, value);
  }
}

function writeBytes(field: Field, value: unknown): Uint8Array {
  const isText = field.type !== 'bytes';
  const bytes = isText && typeof value === 'string' ? utf8(value) : value;
  if (!(bytes instanceof Uint8Array)) {
    throw new InputError(isText ? 'expected a string' : 'expected a Uint8Array');
  }
  checkContent(field, bytes);
  return concat(writeCount(field, bytes.length), bytes);
}

function writeInteger(field: Field, value: unknown): Uint8Array {
  const number = field.values ? field.values[value as string] : value;
  if (typeof number !== 'number' && typeof number !== 'bigint') {
    const expected = field.values ? `one of ${Object.keys(field.values).join(', ')}` : 'an integer';
    throw new InputError(`expected ${expected}`);
  }
  checkBounds(field, number, 'value');
  return uint(number, field.width);
}

function readRecord(layout: Layout, reader: Reader, prefix: Prefix): Values {
  if (layout.tag !== 0 && reader.number(1) !== layout.tag) {
    throw new InputError('it is another kind of entry');
  }
  const values: Values = {};
  for (const field of layout.fields) {
    if (isPresent(field, layout, values)) {
      values[field.name] = within(field.name, () => readField(field, reader, prefix));
    }
  }
  return values;
}

function readElement(field: Field, reader: Reader, prefix: Prefix): unknown {
  const layout = elementOf(field);
  const values = readRecord(layout, reader, prefix);
  return layout.bare ? Object.values(values)[0] : values;
}

function readField(field: Field, reader: Reader, prefix: Prefix): unknown {
  switch (field.type) {
    case 'hash':
      return reader.hash();
    case 'address':
      return formatAddress(reader.bytes(field.width), prefix);
    case 'fixed':
      return reader.bytes(field.width);
    case 'bytes':
    case 'text':
    case 'string':
      return readBytes(field, reader);
    case 'record':
      return readElement(field, reader, prefix);
    case 'list':
      return readList(field, reader, prefix);
    default:
      return readInteger(field, reader);
  }
}

function readBytes(field: Field, reader: Reader): Uint8Array | string {
  const bytes = reader.bytes(field.width === 0 ? reader.left : reader.number(field.width));
  checkContent(field, bytes);
  try {
    return field.type === 'bytes' ? bytes : strictUtf8.decode(bytes);
  } catch {
    return bytes;
  }
}

function readList(field: Field, reader: Reader, prefix: Prefix): unknown[] {
  const count = field.width === 0 ? undefined : reader.number(field.width);
  const values: unknown[] = [];
  const elements: Uint8Array[] = [];
  while (count === undefined ? reader.left > 0 : values.length < count) {
    const start = reader.offset;
    values.push(readElement(field, reader, prefix));
    elements.push(reader.source.subarray(start, reader.offset));
  }
  checkBounds(field, values.length, 'count');
  checkOrder(field, elements);
  return values;
}

function readInteger(field: Field, reader: Reader): unknown {
  const value = field.width < 8 ? reader.number(field.width) : reader.bigint(field.width);
  checkBounds(field, value, 'value');
  if (!field.values) return field.type === 'bool' ? value === 1 : value;
  const named = Object.entries(field.values).find(([, number]) => number === Number(value));
  if (!named) throw new InputError(`the value ${value} is not known`);
  return named[0];
}
