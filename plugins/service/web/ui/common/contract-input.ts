// SPDX-License-Identifier: Apache-2.0
import { InputError, parseAddress, type Interface } from '@vtchain/client';
import { t } from './strings.js';

/** A line of a form. A record's fields get a line each; a list is written as JSON. */
export interface Input {
  /** The parameter's name, then the names of fields. */
  path: string[];
  type: string;
  help?: string;
}

export interface Parameter {
  readonly name: string;
  readonly type: string;
  readonly help?: string;
}

const NESTING_MAX = 3;
const FIELDS_MAX = 16;
const RANGES = new Map([
  ['int32', [-(2n ** 31n), 2n ** 31n - 1n]],
  ['int', [-(2n ** 63n), 2n ** 63n - 1n]],
  ['amount', [0n, 2n ** 128n - 1n]],
]);

export function declaration(description: Interface, type: string) {
  return description.types?.find(({ name }) => name === type);
}

export function inputsOf(
  description: Interface,
  params: readonly Parameter[],
  parent: string[] = [],
): Input[] {
  return params.flatMap(({ name, type, help }) => {
    const path = [...parent, name];
    const fields = declaration(description, type)?.fields ?? [];
    const isSpread = fields.length > 0 && fields.length <= FIELDS_MAX >> parent.length
      && path.length < NESTING_MAX;
    return isSpread ? inputsOf(description, fields, path) : [{ path, type, help }];
  });
}

export function isJson(description: Interface, type: string): boolean {
  return type.endsWith('[]') || declaration(description, type)?.fields !== undefined;
}

function expect(condition: boolean, message: string): void {
  if (!condition) throw new InputError(message);
}

function parseInteger(type: string, text: string): string | number {
  expect(/^-?\d{1,200}$/.test(text), t('expectInteger'));
  const value = BigInt(text);
  const [min = value, max = value] = RANGES.get(type) ?? [];
  expect(value >= min && value <= max, t('expectRange', { min, max }));
  return type === 'int32' ? Number(value) : String(value);
}

/** Keeps every digit: numbers become strings, which the contract ABI accepts for all of them. */
function parseJson(text: string, example: string): unknown {
  const tokens = /"(?:[^"\\]|\\.)*"|(-?\d[\d.eE+-]*)/g;
  try {
    JSON.parse(text);
    const value: unknown = JSON.parse(text.replace(tokens, (all, n) => (n ? `"${all}"` : all)));
    if (text[0] === example[0]) return value;
  } catch {
    // The same advice helps with bad syntax and with a value of another shape.
  }
  throw new InputError(t('expectJson', { example }));
}

/** Converts what the user typed to a JSON value of the contract ABI, or throws an InputError. */
export function parseInput(description: Interface, type: string, typed: string): unknown {
  if (type.endsWith('?')) {
    return typed === '' ? null : parseInput(description, type.slice(0, -1), typed);
  }
  if (type === 'string') return typed;
  const text = typed.trim();
  if (type.endsWith('[]')) return parseJson(text || '[]', '["a", "b"]');
  if (isJson(description, type)) return parseJson(text, '{"name": "value"}');
  if (type === 'bigint' || RANGES.has(type)) return parseInteger(type, text);
  switch (type) {
    case 'bool':
      return text === 'true';
    case 'asset':
      return text || null;
    case 'decimal':
      expect(/^-?\d+(\.\d+)?$/.test(text), t('expectDecimal'));
      return text;
    case 'bytes':
      expect(/^(0x)?([0-9a-f]{2})*$/i.test(text), t('expectBytes'));
      return text.toLowerCase().replace(/^0x/, '');
    case 'address':
      try {
        parseAddress(text);
      } catch {
        throw new InputError(t('expectAddress'));
      }
      return text;
    default:
      expect(text !== '', t('expectValue'));
      return text;
  }
}

/** Builds the arguments of a call from the value of each line. */
export function assemble(inputs: readonly Input[], values: readonly unknown[]): unknown[] {
  type Tree = Record<string, unknown>;
  // A field may be named __proto__.
  const newTree = () => Object.create(null) as Tree;
  const root = newTree();
  inputs.forEach(({ path }, index) => {
    const parent = path.slice(0, -1)
      .reduce((tree, name) => (tree[name] ??= newTree()) as Tree, root);
    parent[path.at(-1)!] = values[index];
  });
  return Object.values(root);
}
