// SPDX-License-Identifier: Apache-2.0
import { aliasOf, InputError, parseAddress, type Interface } from '@vtchain/client';
import type { Typed, Unit } from '@vtchain/client/interface';
import { language } from './language.js';
import { foldTyped, readNumber, readScaled, readUnits } from './numbers.js';
import { t } from './strings.js';
import { countLabel, formatSpan, isMoney, unitOf, type Assets } from './wording.js';

/** A line of a form. A record's fields get a line each; a list is written as JSON. */
export interface Input {
  /** The parameter's name, then the names of fields. */
  path: string[];
  type: string;
  help?: string;
  unit?: Unit;
  /** The parameters or fields beside it. */
  siblings?: readonly Typed[];
}

export interface Parameter extends Typed {
  readonly help?: string;
}

const NESTING_MAX = 3;
const FIELDS_MAX = 16;
const RANGES = new Map([
  ['int32', [-(2n ** 31n), 2n ** 31n - 1n]],
  ['int', [-(2n ** 63n), 2n ** 63n - 1n]],
  ['amount', [0n, 2n ** 128n - 1n]],
]);
const SPANS: readonly [RegExp, bigint][] = [
  [/^(w|weeks?|周|个?星期)$/, 604_800_000n],
  [/^(d|days?|天|日)$/, 86_400_000n],
  [/^(h|hrs?|hours?|个?小时|时)$/, 3_600_000n],
  [/^(min|mins|minutes?|分钟?)$/, 60_000n],
  [/^(s|secs?|seconds?|秒钟?)$/, 1000n],
  [/^(ms|milliseconds?|毫秒)$/, 1n],
];
const SPAN_DECIMALS = 6;

export function declaration(description: Interface, type: string) {
  return description.types?.find(({ name }) => name === type);
}

export function inputsOf(
  description: Interface,
  params: readonly Parameter[],
  parent: string[] = [],
): Input[] {
  return params.flatMap((param) => {
    const { name, type, help } = param;
    const path = [...parent, name];
    const fields = declaration(description, type)?.fields ?? [];
    const isSpread = fields.length > 0 && fields.length <= FIELDS_MAX >> parent.length
      && path.length < NESTING_MAX;
    // A list is written in JSON, as the contract takes it.
    const unit = type.includes('[') ? undefined : unitOf(param);
    return isSpread ? inputsOf(description, fields, path)
      : [{ path, type, help, unit, siblings: params }];
  });
}

export function isJson(description: Interface, type: string): boolean {
  return type.endsWith('[]') || declaration(description, type)?.fields !== undefined;
}

function expect(condition: boolean, message: string): void {
  if (!condition) throw new InputError(message);
}

function checkRange(type: string, value: bigint): string | number {
  const [min = value, max = value] = RANGES.get(type) ?? [];
  expect(value >= min && value <= max, t('expectRange', { min, max }));
  return type === 'int32' ? Number(value) : String(value);
}

/** '3 days', '1 h 30 min' or '90分钟', in steps of `step` ms. A lone number counts such steps. */
function parseSpan(typed: string, step: bigint): bigint {
  const rules = { language: language.value, decimals: SPAN_DECIMALS };
  const text = foldTyped(typed).toLowerCase();
  const words = text.split(/ ?(\p{L}+) ?/u);
  // Nobody who types 3 means milliseconds.
  const isLone = words.length === 1 && (step > 1n || text === '0');
  expect(isLone || (words.length > 1 && words.at(-1) === ''), t('expectDuration'));
  let sum = isLone ? readUnits(text, rules) * step : 0n;
  for (let i = 1; i < words.length; i += 2) {
    const size = SPANS.find(([names]) => names.test(words[i]!))?.[1];
    expect(size !== undefined && words[i - 1] !== '', t('expectDuration'));
    sum += readUnits(words[i - 1]!, rules) * size!;
  }
  const scale = step * 10n ** BigInt(SPAN_DECIMALS);
  expect(sum % scale === 0n, t('expectSteps', { step: formatSpan(step) }));
  return sum / scale;
}

function parseInteger(text: string, unit?: Unit): bigint {
  const rules = { language: language.value, decimals: 0 };
  switch (unit?.kind) {
    case 'basis_points':
      return readScaled(text, { ...rules, decimals: 2, symbol: '%' });
    case 'duration':
      return parseSpan(text, BigInt(unit.ms));
    case 'time':
      expect(/^\d{4}-\d\d-\d\dT[\d:.]+$/.test(text) && !isNaN(Date.parse(text)), t('expectTime'));
      return BigInt(Date.parse(text));
    case 'count':
      return readScaled(text, { ...rules, symbol: countLabel(unit) });
    default:
      return readScaled(text, rules);
  }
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
function parseInput(description: Interface, type: string, typed: string, unit?: Unit): unknown {
  if (type.endsWith('?')) {
    return typed === '' ? null : parseInput(description, type.slice(0, -1), typed, unit);
  }
  if (type === 'string') return typed;
  const text = typed.trim();
  if (type.endsWith('[]')) return parseJson(text || '[]', '["a", "b"]');
  if (isJson(description, type)) return parseJson(text, '{"name": "value"}');
  if (type === 'bigint' || RANGES.has(type)) return checkRange(type, parseInteger(text, unit));
  switch (type) {
    case 'bool':
      return text === 'true';
    case 'asset':
      return text || null;
    case 'decimal':
      return readNumber(text, { language: language.value });
    case 'bytes':
      expect(/^(0x)?([0-9a-f]{2})*$/i.test(text), t('expectBytes'));
      return text.toLowerCase().replace(/^0x/, '');
    case 'address':
      try {
        parseAddress(aliasOf(text));
      } catch {
        throw new InputError(t('expectAddress'));
      }
      return aliasOf(text);
    default:
      expect(text !== '', t('expectValue'));
      return text;
  }
}

type Tree = Record<string, unknown>;

export interface Reading {
  args: unknown[];
  /** By the number of the line. */
  errors: Record<number, string>;
}

/** Builds the arguments of a call from the text of each line. */
export async function readInputs(
  description: Interface, inputs: readonly Input[], texts: readonly string[], assets: Assets,
): Promise<Reading> {
  // A field may be named __proto__.
  const newTree = () => Object.create(null) as Tree;
  const root = newTree();
  const errors: Reading['errors'] = {};
  const lines = inputs.map((input, i) => {
    const parent = input.path.slice(0, -1)
      .reduce((tree, name) => (tree[name] ??= newTree()) as Tree, root);
    parent[input.path.at(-1)!] = null;
    return { ...input, parent, i, isAmount: input.unit !== undefined && isMoney(input.unit) };
  });
  const read = async (line: (typeof lines)[number]) => {
    const { type, unit, siblings = [], parent, i, isAmount } = line;
    const text = texts[i]!;
    if (!isAmount || (text === '' && type.endsWith('?'))) {
      return parseInput(description, type, text, unit);
    }
    const asset = await assets.of(unit!, siblings, parent);
    if (!asset) throw new InputError(t('expectAsset'));
    const units = readUnits(text, { ...asset, language: language.value });
    return checkRange(type.replace(/\?$/, ''), units);
  };
  // The other lines name the assets of the amounts.
  for (const line of lines.toSorted((a, b) => Number(a.isAmount) - Number(b.isAmount))) {
    try {
      line.parent[line.path.at(-1)!] = await read(line);
    } catch (error) {
      if (!(error instanceof InputError)) throw error;
      errors[line.i] = error.message;
    }
  }
  return { args: Object.values(root), errors };
}
