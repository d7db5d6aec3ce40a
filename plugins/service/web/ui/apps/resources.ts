// SPDX-License-Identifier: Apache-2.0
// A frame without an origin can have no service worker, so each file of a bundle becomes a blob.
// Relative references do not work in a blob; scripts and style sheets get theirs rewritten.
import { parse } from 'es-module-lexer/minimal';
import type { Files } from './protocol.js';

/** The page believes that its files are here. No request for them leaves the frame. */
export const ROOT = new URL('.', location.href).href;
/** The global that gives a rewritten script its `import.meta`. */
export const META = '__vtchainImportMeta';

/** The lexer's marks; any other stands for `import()`. */
const STATIC_IMPORT = -1;
const IMPORT_META = -2;

type Edit = [from: number, to: number, replacement: string];

const TYPES = new Map(Object.entries({
  css: 'text/css',
  html: 'text/html',
  js: 'text/javascript',
  json: 'application/json',
  mjs: 'text/javascript',
  svg: 'image/svg+xml',
  wasm: 'application/wasm',
}));
const CSS_REFERENCE = /url\(\s*(["']?)([^"')]+?)\1\s*\)|@import\s*(["'])(.+?)\3/g;

/** Browsers recognise other pictures, fonts and media by their content. */
function typeOf(path: string): string {
  return TYPES.get(path.split('.').pop()!.toLowerCase()) ?? '';
}

export class Resources {
  readonly #blobs = new Map<string, string>();
  readonly #addresses = new Map<string, string>();

  constructor(private readonly files: Files) {}

  /** Returns the path of the file that a reference names, if the bundle has it. */
  find(reference: string, base = ROOT): string | undefined {
    try {
      const { origin, pathname } = new URL(reference, base);
      const root = new URL(ROOT);
      const folder = pathname.startsWith(root.pathname) ? root.pathname : '/';
      const path = decodeURIComponent(pathname.slice(folder.length));
      const isOwn = origin === root.origin && !reference.startsWith('#');
      return isOwn && this.files.has(path) ? path : undefined;
    } catch {
      return undefined;
    }
  }

  /** The one address under which the page knows a file. */
  address(path: string): string {
    return new URL(path.split('/').map(encodeURIComponent).join('/'), ROOT).href;
  }

  /** Turns a reference into the URL of a blob, and leaves any other as it is. */
  localize(reference: string, base?: string): string {
    const path = this.find(reference, base);
    return path === undefined ? reference : this.#blob(path) + new URL(reference, ROOT).hash;
  }

  /** The inverse of `localize`. */
  original(url: string): string {
    return this.#addresses.get(url) ?? url;
  }

  response(path: string): Response {
    const body = this.files.get(path) as Uint8Array<ArrayBuffer>;
    return new Response(body, { headers: { 'Content-Type': typeOf(path) } });
  }

  /** Modules name each other by address, because a cycle of blobs cannot be made. */
  importMap(): Record<string, string> {
    const paths = [...this.files.keys()].filter((path) => /\.(m?js|json|css)$/i.test(path));
    return Object.fromEntries(paths.map((path) => [this.address(path), this.#blob(path)]));
  }

  specifier(text: string, base: string): string {
    const path = /^(\.{0,2}\/|https?:)/.test(text) ? this.find(text, base) : undefined;
    return path === undefined ? text : this.address(path);
  }

  rewriteStyle(text: string, base = ROOT): string {
    return text.replace(CSS_REFERENCE, (all, _, url?: string, __?, imported?: string) => {
      const reference = url ?? imported!;
      if (this.find(reference, base) === undefined) return all;
      return `${url ? '' : '@import '}url("${this.localize(reference, base)}")`;
    });
  }

  rewriteScript(text: string, base = ROOT): string {
    const meta = `${META}(${JSON.stringify(base)})`;
    const edits = importsOf(text).flatMap(({ s: start, e: end, d: kind, n: name }): Edit[] => {
      if (kind === IMPORT_META) return [[start, end, meta]];
      if (kind !== STATIC_IMPORT) return [[start, start, `${meta}.resolve(`], [end, end, ')']];
      return [[start - 1, end + 1, JSON.stringify(this.specifier(name!, base))]];
    });
    let [done, position] = ['', 0];
    for (const [from, to, replacement] of edits.sort(([first], [second]) => first - second)) {
      done += text.slice(position, from) + replacement;
      position = to;
    }
    return done + text.slice(position);
  }

  #blob(path: string): string {
    if (!this.#blobs.has(path)) {
      // A style sheet that imports itself gets an empty one.
      this.#blobs.set(path, 'data:text/css,');
      const url = URL.createObjectURL(new Blob([this.#content(path)], { type: typeOf(path) }));
      this.#blobs.set(path, url);
      this.#addresses.set(url, this.address(path));
    }
    return this.#blobs.get(path)!;
  }

  #content(path: string): BlobPart {
    const bytes = this.files.get(path) as Uint8Array<ArrayBuffer>;
    const text = () => new TextDecoder().decode(bytes);
    switch (typeOf(path)) {
      case 'text/css': return this.rewriteStyle(text(), this.address(path));
      case 'text/javascript': return this.rewriteScript(text(), this.address(path));
      default: return bytes;
    }
  }
}

/** The browser reports a syntax error better than the lexer does. */
function importsOf(text: string) {
  try {
    return parse(text)[0];
  } catch {
    return [];
  }
}
