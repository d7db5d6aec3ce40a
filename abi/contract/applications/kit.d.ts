// SPDX-License-Identifier: Apache-2.0
//
// The types of kit/kit.js and of the global `vtchain`. Copy this file beside kit.js, and an editor
// or `tsc --checkJs` checks a page.

export interface AssetInfo {
  id: string;
  symbol: string;
  /** What to show to people, such as `GLD@gold` for an asset of another chain. */
  label?: string;
  decimals: number;
}

export interface Receipt<Result = unknown> {
  id: string;
  height: number;
  result: Result;
  events: { name: string; fields: unknown }[];
}

interface Sponsored {
  sponsor?: string;
}

interface Sent {
  id: string;
  height: number;
}

export interface FileInfo {
  id: string;
  owner: string;
  subject: string | null;
  size: number;
  isPrivate: boolean;
  isErased: boolean;
}

export interface Standing {
  state: 'none' | 'waiting' | 'approved' | 'declined' | 'revoked' | 'expired';
  roles: string[];
  requested: string[];
  reason: string | null;
  isSuspended: boolean;
}

interface Notifications {
  enrolment: Standing;
  change: undefined;
  transaction: { id: string | null; height: number };
  event: {
    contract: string; name: string; fields: unknown; transaction: string | null; height: number;
  };
}

declare global {
  /** The manual's page application-client.md describes the members. */
  const vtchain: {
    app: {
      name: string; version: string; title: string; chain: string; chain_id: string;
      contracts: Record<string, { address: string; package: string }>;
    };
    language: 'en' | 'zh';
    theme: 'light' | 'dark';
    /** False while events do not arrive; `change` tells when it changes. */
    readonly live: boolean;
    /** The page's `location.hash`. Assigning to it is like following a link. */
    route: string;
    account: string | null;
    connect(): Promise<string>;
    enrol(roles?: string[]): Promise<Standing>;
    enrol(request: { revoke: string }): Promise<Sent | null>;
    enrolment(): Promise<Standing>;
    ask(contract: string, method: string, args?: unknown[]): Promise<unknown>;
    call(
      contract: string, method: string, args?: unknown[],
      options?: Sponsored & { amount?: string; asset?: string; check?: boolean },
    ): Promise<Receipt>;
    transfer(
      to: string, amount: string, options?: Sponsored & { asset?: string; memo?: string },
    ): Promise<Sent>;
    balance(address: string, asset?: string): Promise<bigint>;
    format(units: bigint, asset?: string): Promise<string>;
    parseAmount(text: string, asset: { decimals: number; symbol?: string }): bigint;
    parseNumber(text: string, decimals?: number): string;
    asset(asset?: string): Promise<AssetInfo>;
    quote(units: bigint, asset: string, payWith: string): Promise<bigint>;
    file(id: string): Promise<Uint8Array<ArrayBuffer>>;
    upload<Files extends Uint8Array | Uint8Array[]>(
      files: Files, options?: Sponsored & { days?: number; private?: boolean; subject?: string },
    ): Promise<Files extends Uint8Array ? string : string[]>;
    fileInfo(id: string): Promise<FileInfo>;
    erase(id: string, options?: Sponsored): Promise<Sent>;
    readerKey(address: string): Promise<string | null>;
    publishReaderKey(options?: Sponsored): Promise<Sent>;
    readers(id: string): Promise<string[]>;
    grant(id: string, reader: string, options?: Sponsored): Promise<Sent>;
    revoke(id: string, reader: string, options?: Sponsored): Promise<Sent>;
    proof(id: string): Promise<string>;
    proveStorage(contract: string, storage: string, key?: unknown[]): Promise<string>;
    save(name: string, data: string | Uint8Array): Promise<void>;
    on<Type extends keyof Notifications>(
      type: Type, listener: (data: Notifications[Type]) => unknown,
    ): () => void;
  };
}

/** What an element can hold. Values that are false or absent are left out. */
export type Child = Node | string | number | false | null | undefined | readonly Child[];

type Arguments<Method> = Method extends (...args: infer A) => unknown ? A : never;
type Result<Method> = Method extends (...args: never) => infer R ? R : never;

/** `Methods` can be the class of a contract in TypeScript. A page gets null for undefined. */
export interface Contract<Methods> {
  ask<M extends keyof Methods>(method: M, ...args: Arguments<Methods[M]>):
    Promise<Result<Methods[M]>>;
  call<M extends keyof Methods>(method: M, ...args: Arguments<Methods[M]>):
    Promise<Receipt<Result<Methods[M]>>>;
  pay<M extends keyof Methods>(amount: string, method: M, ...args: Arguments<Methods[M]>):
    Promise<Receipt<Result<Methods[M]>>>;
}

// eslint-disable-next-line @typescript-eslint/no-explicit-any -- The page declares no types.
type UntypedMethods = Record<string, (...args: any[]) => any>;

export interface Field {
  label: string;
  type?: 'text' | 'integer' | 'decimal' | 'address' | 'date' | 'file' | 'images' | 'lines';
  /** Pairs of a value and a label. */
  options?: readonly (readonly string[])[];
  optional?: boolean;
  value?: string | number | null;
  hint?: string;
}

type Values = { integer: bigint; file: File; images: File[]; lines: string[] };
type Value<F> =
  | (F extends { type: infer Type extends keyof Values } ? Values[Type] : string)
  | (F extends { optional: true } ? null : never);

export function t(english: string, chinese: string): string;
export function h<Tag extends keyof HTMLElementTagNameMap>(
  tag: Tag,
  properties: Partial<HTMLElementTagNameMap[Tag]> | { className?: string; style: string },
  ...children: Child[]
): HTMLElementTagNameMap[Tag];
export function faint(...children: Child[]): HTMLElement;
export function tag(text: string): HTMLElement;
export function figure(text: string): HTMLElement;
export function number(value: number | bigint): string;
export function short(text: string): HTMLElement;
export function who(address: string): Child;
export function time(ms: number | bigint): string;
export function facts(...pairs: (readonly Child[])[]): HTMLElement;
export function card(title: Child, badge: Child, ...children: Child[]): HTMLElement;
export function table(titles: Child[], rows: Child[][]): HTMLElement;
export function route(): string[];
export function link(path: string, ...children: Child[]): HTMLElement;
export function tabs(selected: string, ...pairs: string[][]): HTMLElement;
export function toUnits(text: string, asset: AssetInfo): bigint;
export function toWhole(units: bigint, asset: AssetInfo): string;
export function fundsFor(
  units: bigint, currency: string, asset?: string,
): Promise<{ amount: string; asset: string }>;
export function contract<Methods = UntypedMethods>(name: string): Contract<Methods>;
export function button(label: string, work: () => unknown, className?: string): HTMLElement;
export function form<const Fields extends readonly Field[]>(
  title: string,
  fields: Fields,
  send: (...values: { -readonly [K in keyof Fields]: Value<Fields[K]> }) => unknown,
  className?: string,
  label?: string,
): HTMLElement;
export function newest(
  count: number, show: (id: number) => Promise<Child>, empty: string, key?: string,
): Promise<Child>;
export function paged<Row>(
  key: string, size: number, read: (rows: Row[]) => Promise<Row[]>,
): Promise<{ rows: Row[]; more: Child }>;
export function refresh(): Promise<void>;
export function page(parts: {
  heading(): string[];
  actions?(): Child;
  body(): Promise<Child>;
  errors?(): Record<string, string>;
  forget?(): void;
}): void;
