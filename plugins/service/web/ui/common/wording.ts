// SPDX-License-Identifier: Apache-2.0
// Applies the sentences and units of a contract's interface. Anybody can publish an interface, and
// the chain checks only its shape, so nothing here trusts it.
import {
  formatAmount, RpcError, TOKEN, VTChainError, type ApiValue, type Interface,
} from '@vtchain/client';
import type { Typed, Unit, Worded } from '@vtchain/client/interface';
import { assetInfo, labelOf, type AssetInfo } from './assets.js';
import { language, locale } from './language.js';
import { client } from './node.js';
import { t } from './strings.js';
import { formatNumber, formatTime } from './values.js';

/** The placeholder for the amount that is sent with a call. */
export const SENT = '$sent';
export const DURATIONS = [
  ['day', 86_400_000n], ['hour', 3_600_000n], ['minute', 60_000n], ['second', 1000n],
  ['millisecond', 1n],
] as const;

const SENTENCE_MAX = 600;
const LABEL_MAX = 48;
const DEPTH_MAX = 8;
/** Of the views and assets that one call or event may make the page ask for. */
const LOOKUPS_MAX = 16;
/** What could hide text, break a line or change its direction. */
const TRICKS = /[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]/gu;

/** A contract on a chain. */
export interface Source {
  chain: string;
  /** Undefined before it is deployed. */
  address?: string;
  description: Interface;
  /** Who asks the views that name assets. */
  caller?: string;
}

type Values = Readonly<Record<string, unknown>>;
export type KnownAsset = AssetInfo & { id: string };

/** A value with what is needed to show it in any language. */
export type Shown =
  | { kind: 'amount'; units: bigint; asset?: KnownAsset }
  | { kind: 'number'; value: bigint; unit: Unit }
  | { kind: 'asset'; asset: KnownAsset }
  | { kind: 'list'; items: Shown[] }
  | { kind: 'record'; fields: Map<string, Shown> }
  | { kind: 'plain'; type: string; value: unknown };

/** The publisher's words, or a value. */
export type Piece = string | Shown;

export interface Call {
  method: string;
  args: readonly unknown[];
  /** What is sent with it. */
  asset?: string;
  units?: bigint;
}

const isRecord = (value: unknown): value is Values =>
  typeof value === 'object' && value !== null && !Array.isArray(value);
const isNames = (list: unknown): list is string[] =>
  Array.isArray(list) && list.every((name) => typeof name === 'string');
const isPlain = (text: unknown, max: number): text is string =>
  typeof text === 'string' && text.trim() !== '' && text.length <= max && text.search(TRICKS) < 0;
const own = (values: unknown, name: string): unknown =>
  (isRecord(values) && Object.hasOwn(values, name) ? values[name] : undefined);

/** The unit of a parameter or a field, unless it is malformed or of a later release. */
export function unitOf({ unit, type }: Typed): Unit | undefined {
  if (!/^(int32|int|amount|bigint)\b/.test(type)) return undefined;
  switch (unit?.kind) {
    case 'token': case 'sent': case 'basis_points': case 'time':
      return unit;
    case 'asset':
      return isNames(unit.path) && isNames(unit.args ?? []) ? unit : undefined;
    case 'duration':
      return DURATIONS.some(([, ms]) => Number(ms) === unit.ms) ? unit : undefined;
    case 'count':
      return isPlain(unit.en, LABEL_MAX) && isPlain(unit.zh, LABEL_MAX) ? unit : undefined;
    default:
      return undefined;
  }
}

export const isMoney = ({ kind }: Unit): boolean => ['token', 'sent', 'asset'].includes(kind);

/** Finds the assets of one call or event, and asks for each only once. */
export class Assets {
  readonly #answers = new Map<string, Promise<unknown>>();

  constructor(private readonly source: Source, private readonly sent = TOKEN) {}

  /** By its id or native name, as the contract ABI has it. Undefined if it cannot be found. */
  named(name: unknown): Promise<KnownAsset | undefined> {
    const { chain } = this.source;
    const asset = name ?? TOKEN;
    if (typeof asset !== 'string') return Promise.resolve(undefined);
    return this.#once(asset, async () => {
      const id = /^[0-9a-f]{64}$/i.test(asset) ? asset.toLowerCase()
        : (await client(chain).call('asset.get', { asset })).id;
      return { ...(await assetInfo(chain, id)), id };
    });
  }

  /** `values` are those of the `members` beside the parameter or field that has the unit. */
  async of(unit: Unit, members: readonly Typed[], values: Values): Promise<KnownAsset | undefined> {
    if (unit.kind !== 'asset') return this.named(unit.kind === 'sent' ? this.sent : TOKEN);
    const start = unit.view === undefined ? values
      : await this.#ask(unit.view, (unit.args ?? []).map((name) => own(values, name)));
    const name = unit.path.reduce(own, start);
    if (typeof name === 'string') return this.named(name);
    // A missing asset is the token. Only the contract knows what replaces an optional one.
    const isToken = unit.view === undefined && this.#isRequired(members, unit.path);
    return isToken ? this.named(name) : undefined;
  }

  #isRequired(members: readonly Typed[], [first, ...rest]: readonly string[]): boolean {
    const type = members.find(({ name }) => name === first)?.type;
    const fields = this.source.description.types?.find(({ name }) => name === type)?.fields;
    return rest.length === 0 ? type === 'asset' : this.#isRequired(fields ?? [], rest);
  }

  #ask(method: string, args: unknown[]): Promise<unknown> {
    const { chain, address, caller } = this.source;
    return this.#once(JSON.stringify([method, args]), async () => address && (await client(chain)
      .call('contract.ask', { address, method, args: args as ApiValue[], caller })).result);
  }

  #once<T>(key: string, load: () => Promise<T>): Promise<T | undefined> {
    if (!this.#answers.has(key) && this.#answers.size < LOOKUPS_MAX) {
      // Such an amount is shown in smallest units, and says so.
      this.#answers.set(key, load().catch((error: unknown) => {
        if (!(error instanceof VTChainError)) throw error;
      }));
    }
    return Promise.resolve(this.#answers.get(key) as Promise<T> | undefined);
  }
}

/** Gives each of `values` its unit. Those that `members` does not declare stay plain. */
async function showFields(
  description: Interface, assets: Assets, members: readonly Typed[], values: Values, depth = 0,
): Promise<Map<string, Shown>> {
  const show = async (type: string, unit: Unit | undefined, value: unknown): Promise<Shown> => {
    const base = type.replace(/\?$/, '');
    const fields = description.types?.find(({ name }) => name === base)?.fields;
    if (base.endsWith('[]') && Array.isArray(value)) {
      const items = await Promise.all(value.map((item) => show(base.slice(0, -2), unit, item)));
      return { kind: 'list', items };
    }
    if (fields && isRecord(value) && depth < DEPTH_MAX) {
      const shown = await showFields(description, assets, fields, value, depth + 1);
      return { kind: 'record', fields: shown };
    }
    const asset = base === 'asset' && (value || type === base) && await assets.named(value);
    if (asset) return { kind: 'asset', asset };
    if (!unit || typeof value === 'object' || !/^-?\d{1,200}$/.test(String(value))) {
      return { kind: 'plain', type: base, value };
    }
    const number = BigInt(value as string);
    return !isMoney(unit) ? { kind: 'number', value: number, unit }
      : { kind: 'amount', units: number, asset: await assets.of(unit, members, values) };
  };
  const names = new Set([...members.map(({ name }) => name), ...Object.keys(values)]);
  return new Map(await Promise.all([...names].map(async (name) => {
    const member = members.find((one) => one.name === name) ?? { name, type: '' };
    return [name, await show(member.type, unitOf(member), own(values, name))] as const;
  })));
}

/** A call or an event with its values, ready to be shown. */
export class Wording {
  constructor(
    private readonly declared: Worded,
    /** The parameters or the fields. */
    readonly values: Map<string, Shown>,
    /** Of a call: the sentence must then name every value, and any amount that is sent. */
    private readonly call?: { sent: Shown; sends: boolean },
  ) {}

  /** The sentence in the page's language. Undefined if there is none that can be trusted. */
  pieces(): Piece[] | undefined {
    const text = own(this.declared.sentence, language.value);
    if (!isPlain(text, SENTENCE_MAX)) return undefined;
    const placeholder = /\{([^{}]*)\}/;
    const paths = text.split(placeholder).filter((_, i) => i % 2 === 1);
    const covers = (values: Map<string, Shown>, prefix: string): boolean =>
      [...values].every(([name, shown]) => paths.includes(prefix + name)
        || (shown.kind === 'record' && covers(shown.fields, `${prefix}${name}.`)));
    const isWhole = !this.call
      || (covers(this.values, '') && (!this.call.sends || paths.includes(SENT)));
    if (!isWhole || !paths.every((path) => this.#find(path))) return undefined;
    // Words in brackets go with their values.
    return text.split(/\[([^[\]]*)\]/).flatMap((clause, n) => {
      const pieces = clause.split(placeholder)
        .map((part, i) => (i % 2 === 1 ? this.#find(part)! : part));
      const isEmpty = pieces.every((piece) => typeof piece === 'string' || this.#isAbsent(piece));
      return n % 2 === 1 && isEmpty ? [] : pieces;
    });
  }

  text(): string | undefined {
    return this.pieces()?.map((piece) => (typeof piece === 'string' ? piece : textOf(piece)))
      .join('');
  }

  #isAbsent(shown: Shown): boolean {
    if (shown === this.call?.sent) return !this.call.sends;
    return shown.kind === 'list' ? shown.items.length === 0
      : shown.kind === 'plain' && (shown.value ?? null) === null;
  }

  #find(path: string): Shown | undefined {
    return path === SENT ? this.call?.sent : path.split('.').reduce<Shown | undefined>(
      (shown, name) => (shown?.kind === 'record' ? shown.fields.get(name) : undefined),
      { kind: 'record', fields: this.values });
  }
}

/** Undefined if the interface has no such method, or fewer parameters than the call. */
export async function wordCall(source: Source, call: Call): Promise<Wording | undefined> {
  const method = source.description.methods?.find(({ name }) => name === call.method);
  const params = method?.params ?? [];
  if (!method || call.args.length > params.length) return undefined;
  const { asset = TOKEN, units = 0n } = call;
  const assets = new Assets(source, asset);
  const sent: Shown = { kind: 'amount', units, asset: await assets.named(asset) };
  const values = Object.fromEntries(params.map(({ name }, i) => [name, call.args[i] ?? null]));
  const shown = await showFields(source.description, assets, params, values);
  return new Wording(method, shown, { sent, sends: units > 0n });
}

/** `fields` is JSON, as in a run or in the event stream. */
export async function wordEvent(
  source: Source, { name, fields }: { name?: string; fields?: unknown },
): Promise<Wording | undefined> {
  const event = source.description.events?.find((one) => one.name === name);
  if (!event || !isRecord(fields)) return undefined;
  const members = event.fields ?? [];
  const shown = await showFields(source.description, new Assets(source), members, fields);
  return new Wording(event, shown);
}

/** The publisher's sentence as text, in the page's language and with units applied. */
export async function describeCall(source: Source, call: Call): Promise<string | undefined> {
  return (await wordCall(source, call))?.text();
}

export async function describeEvent(
  source: Source, event: { name?: string; fields?: unknown },
): Promise<string | undefined> {
  return (await wordEvent(source, event))?.text();
}

/** Undefined if the contract has no interface, or if the node will not show it. */
export async function loadSource(
  chain: string, address: string, caller?: string,
): Promise<Source | undefined> {
  try {
    const found = await client(chain).call('contract.get', { address, count: 1 });
    const description = found.interface as Interface | undefined;
    return description && { chain, address, description, caller };
  } catch (error) {
    if (error instanceof RpcError || (error as Error).cause instanceof RpcError) return undefined;
    throw error;
  }
}

/** Exact, unlike `formatDuration`: '1 day 12 hours'. */
export function formatSpan(ms: bigint): string {
  if (ms < 0n) return `-${formatSpan(-ms)}`;
  const spell = (unit: string, count: bigint) =>
    count.toLocaleString(locale(), { style: 'unit', unit, unitDisplay: 'long' });
  const parts = DURATIONS.flatMap(([unit, size], i) => {
    const count = (i === 0 ? ms : ms % DURATIONS[i - 1]![1]) / size;
    return count > 0n ? [spell(unit, count)] : [];
  });
  return parts.join(language.value === 'zh' ? '' : ' ') || spell('second', 0n);
}

/** The label of a count; 'seat(s)' follows the number. */
export function countLabel(unit: Unit & { kind: 'count' }, count = 0n): string {
  return unit[language.value].replace(/\((e?s)\)/g, count === 1n ? '' : '$1');
}

function formatInUnit(value: bigint, unit: Unit): string {
  switch (unit.kind) {
    case 'basis_points':
      return `${formatNumber(formatAmount(value, 2))}${language.value === 'zh' ? '' : '\u00a0'}%`;
    case 'duration':
      return formatSpan(value * BigInt(unit.ms));
    case 'count':
      return `${formatNumber(value)} ${countLabel(unit, value)}`;
    default:
      return formatTime(value);
  }
}

/** One line of text, in which nothing can hide or reorder what follows. */
export function textOf(shown: Shown): string {
  const escape = (found: string) => `\\u${found.codePointAt(0)!.toString(16).padStart(4, '0')}`;
  const comma = language.value === 'zh' ? '、' : ', ';
  switch (shown.kind) {
    case 'amount': {
      const { units, asset } = shown;
      return !asset ? t('unknownUnits', { units: formatNumber(units) })
        : `${formatNumber(formatAmount(units, asset.decimals))} ${labelOf(asset)}`;
    }
    case 'number':
      return formatInUnit(shown.value, shown.unit);
    case 'asset':
      return labelOf(shown.asset);
    case 'list':
      return shown.items.map(textOf).join(comma) || t('none');
    case 'record': {
      const fields = [...shown.fields].map(([name, field]) => `${name}: ${textOf(field)}`);
      return `(${fields.join(comma)})`.replace(TRICKS, escape);
    }
    default: {
      const { type, value } = shown;
      if (value === null || value === undefined) return t('none');
      if (typeof value === 'boolean') return t(value ? 'yes' : 'no');
      const text = typeof value === 'object' ? JSON.stringify(value) : String(value);
      return (type === 'string' ? `“${text}”` : text).replace(TRICKS, escape);
    }
  }
}
