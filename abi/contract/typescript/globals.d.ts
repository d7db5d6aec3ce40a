// SPDX-License-Identifier: Apache-2.0
//
// The globals that contracts share with Node.js. They are apart from vtchain.d.ts, because they
// conflict with the types of the DOM in a project that also has a page.

interface TextEncoder {
  readonly encoding: string;
  encode(text?: string): Uint8Array;
}
declare var TextEncoder: new () => TextEncoder;

interface TextDecoder {
  readonly encoding: string;
  decode(data?: ArrayBufferView | ArrayBuffer): string;
}
declare var TextDecoder: new (label?: string, options?: { fatal?: boolean; ignoreBOM?: boolean }) => TextDecoder;

interface URLSearchParams {
  readonly size: number;
  append(name: string, value: string): void;
  delete(name: string, value?: string): void;
  get(name: string): string | null;
  getAll(name: string): string[];
  has(name: string, value?: string): boolean;
  set(name: string, value: string): void;
  sort(): void;
  forEach(action: (value: string, name: string, params: URLSearchParams) => void): void;
  entries(): IterableIterator<[string, string]>;
  keys(): IterableIterator<string>;
  values(): IterableIterator<string>;
  [Symbol.iterator](): IterableIterator<[string, string]>;
}
declare var URLSearchParams: new (init?: string | Record<string, string> | Iterable<string[]>) => URLSearchParams;

interface URL {
  readonly href: string;
  readonly origin: string;
  readonly protocol: string;
  readonly username: string;
  readonly password: string;
  readonly host: string;
  readonly hostname: string;
  readonly port: string;
  readonly searchParams: URLSearchParams;
  pathname: string;
  search: string;
  hash: string;
  toJSON(): string;
}
declare var URL: {
  new (url: string | URL, base?: string | URL): URL;
  canParse(url: string | URL, base?: string | URL): boolean;
  parse(url: string | URL, base?: string | URL): URL | null;
};

declare function atob(base64: string): string;
declare function btoa(octets: string): string;
declare function queueMicrotask(job: () => void): void;
declare function structuredClone<Value>(value: Value): Value;
