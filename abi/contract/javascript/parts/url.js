// SPDX-License-Identifier: Apache-2.0
//
// URLSearchParams, and URL for the schemes of the web with a host name in ASCII.
import { loader } from 'vtchain';

const PORTS = { 'http:': '80', 'https:': '443', 'ws:': '80', 'wss:': '443', 'ftp:': '21' };
// What each part of a URL escapes.
const IN_HASH = /[^!-~]|["<>`]/gu;
const IN_QUERY = /[^!-~]|["#<>']/gu;
const IN_PATH = /[^!-~]|["#<>?^`{}]/gu;
const IN_USER = /[^!-~]|["#<>?`{}/:;=@[\\\]^|]/gu;
const IN_FORM = /[^\w*. -]/gu;

const { TextDecoder, TextEncoder } = globalThis;
const textOf = (value) => `${value}`.toWellFormed();
const escaped = (text, special) => text.replace(special, (character) =>
  new TextEncoder().encode(character).toHex().toUpperCase().replace(/../g, '%$&'));
const toForm = (text) => escaped(text, IN_FORM).replaceAll(' ', '+');
const fromForm = (text) => text.replaceAll('+', ' ').replace(/(%[\da-f]{2})+/gi, (run) =>
  new TextDecoder('utf-8', { ignoreBOM: true }).decode(Uint8Array.fromHex(run.replaceAll('%', ''))));

const pairsOf = (query) => query.replace(/^\?/, '').split('&').filter(Boolean)
  .map((pair) => /^([^=]*)=?(.*)$/s.exec(pair).slice(1).map(fromForm));

// link(params, query, onChange) makes parameters follow a URL.
let link;

class URLSearchParams {
  #pairs;
  #onChange;

  constructor(init = '') {
    this.#pairs = Object(init) !== init
      ? pairsOf(textOf(init))
      : Array.from(init[Symbol.iterator] ? init : Object.entries(init), (pair) => Array.from(pair, textOf));
    if (this.#pairs.some((pair) => pair.length !== 2)) {
      throw new TypeError('Each query pair must be an iterable [name, value] tuple');
    }
  }

  static {
    link = (params, query, onChange) => {
      params.#pairs = pairsOf(query);
      params.#onChange = onChange;
      return params;
    };
  }

  #change(pairs) {
    this.#pairs = pairs;
    this.#onChange?.(this.toString());
  }

  #matcher(name, value) {
    return (pair) => pair[0] === textOf(name) && (value === undefined || pair[1] === textOf(value));
  }

  get size() { return this.#pairs.length; }
  get(name) { return this.getAll(name)[0] ?? null; }
  getAll(name) { return this.#pairs.filter(this.#matcher(name)).map((pair) => pair[1]); }
  has(name, value) { return this.#pairs.some(this.#matcher(name, value)); }
  append(name, value) { this.#change([...this.#pairs, [textOf(name), textOf(value)]]); }
  delete(name, value) { this.#change(this.#pairs.filter((pair) => !this.#matcher(name, value)(pair))); }
  sort() { this.#change(this.#pairs.sort(([a], [b]) => (a < b ? -1 : Number(a > b)))); }

  set(name, value) {
    const first = this.#pairs.findIndex(this.#matcher(name));
    const others = this.#pairs.filter((pair) => !this.#matcher(name)(pair));
    this.#change(others.toSpliced(first < 0 ? others.length : first, 0, [textOf(name), textOf(value)]));
  }

  * entries() { for (let i = 0; i < this.#pairs.length; i++) yield [...this.#pairs[i]]; }
  * keys() { for (const [name] of this) yield name; }
  * values() { for (const [, value] of this) yield value; }
  [Symbol.iterator]() { return this.entries(); }
  forEach(action, self) { for (const [name, value] of this) action.call(self, value, name, this); }
  toString() { return this.#pairs.map((pair) => pair.map(toForm).join('=')).join('&'); }
}

const refuse = (text) => loader.refuse(`URL supports only http, ws and ftp with a host in ASCII, not ${text}`);

function pathOf(text) {
  const kept = [];
  const segments = text.replace(/^[/\\]/, '').split(/[/\\]/);
  segments.forEach((segment, i) => {
    const dots = segment.replace(/%2e/gi, '.');
    if (dots === '..') kept.pop();
    if (dots !== '.' && dots !== '..') kept.push(escaped(segment, IN_PATH));
    else if (i === segments.length - 1) kept.push('');
  });
  return `/${kept.join('/')}`;
}

// Returns undefined for an authority that is not valid.
function serverOf(authority, protocol) {
  const [, username = '', password = '', host] = /^(?:([^:]*)(?::(.*))?@)?([^@]*)$/s.exec(authority);
  const [, hostname, port = ''] = /^([^:]*)(?::(.*))?$/s.exec(host.toLowerCase());
  const isAddress = /^((25[0-5]|2[0-4]\d|1\d\d|[1-9]?\d)(\.|$)){4}$/.test(hostname) && !hostname.endsWith('.');
  const isNumeric = /(^|\.)(\d+|0x[\da-f]*)\.?$/.test(hostname);
  if (/[^ -~]|[%[]|(^|\.)xn--/.test(hostname) || (isNumeric && !isAddress)) refuse(host);
  if (!/^[^ <>\]^|]+$/.test(hostname) || !/^\d*$/.test(port) || port > 65535) return undefined;
  return {
    protocol, username: escaped(username, IN_USER), password: escaped(password, IN_USER), hostname,
    port: port === '' || Number(port) === Number(PORTS[protocol]) ? '' : `${Number(port)}`,
  };
}

// `search` and `hash` keep their first character even if nothing follows it.
function parse(given, base) {
  const text = textOf(given).replace(/^[^!-\uffff]+|[^!-\uffff]+$|[\t\n\r]/g, '');
  const [, scheme, rest, search = '', hash = ''] = /^([a-z][a-z\d+.-]*:)?([^?#]*)(\?[^#]*)?(#.*)?$/is.exec(text);
  const protocol = scheme?.toLowerCase() ?? base?.protocol;
  if (!protocol) return undefined;
  if (!Object.hasOwn(PORTS, protocol)) refuse(text);
  const tail = { search: escaped(search, IN_QUERY), hash: escaped(hash, IN_HASH) };
  if (protocol !== base?.protocol || /^[/\\]{2}/.test(rest)) {
    const [, authority, path] = /^[/\\]*([^/\\]*)(.*)$/s.exec(rest);
    const server = serverOf(authority, protocol);
    return server && { ...server, pathname: pathOf(path), ...tail };
  }
  if (rest === '') return { ...base, search: tail.search || base.search, hash: tail.hash };
  const path = /^[/\\]/.test(rest) ? rest : base.pathname.replace(/[^/]*$/, '') + rest;
  return { ...base, pathname: pathOf(path), ...tail };
}

const marked = (mark, text, special) => text && mark + escaped(text[0] === mark ? text.slice(1) : text, special);

class URL {
  #parts;
  #params;

  constructor(text, base) {
    const parent = base === undefined ? undefined : parse(base);
    this.#parts = (parent || base === undefined) && parse(text, parent);
    if (!this.#parts) throw Object.assign(new TypeError('Invalid URL'), { code: 'ERR_INVALID_URL', input: `${text}` });
  }

  static parse(text, base) {
    try {
      return new URL(text, base);
    } catch {
      return null;
    }
  }

  static canParse(text, base) { return URL.parse(text, base) !== null; }

  #linkParams(params) {
    return link(params, this.#parts.search, (query) => { this.#parts.search = query && `?${query}`; });
  }

  // The other parts have no setter, so an assignment throws.
  get protocol() { return this.#parts.protocol; }
  get username() { return this.#parts.username; }
  get password() { return this.#parts.password; }
  get hostname() { return this.#parts.hostname; }
  get port() { return this.#parts.port; }
  get host() { return this.hostname + (this.port && `:${this.port}`); }
  get origin() { return `${this.protocol}//${this.host}`; }
  get pathname() { return this.#parts.pathname; }
  set pathname(text) { this.#parts.pathname = pathOf(textOf(text).replace(/[\t\n\r]/g, '')); }
  get hash() { return this.#parts.hash.replace(/^#$/, ''); }
  set hash(text) { this.#parts.hash = marked('#', textOf(text).replace(/[\t\n\r]/g, ''), IN_HASH); }
  get search() { return this.#parts.search.replace(/^\?$/, ''); }
  get searchParams() { return (this.#params ??= this.#linkParams(new URLSearchParams())); }

  set search(text) {
    this.#parts.search = marked('?', textOf(text).replace(/[\t\n\r]/g, ''), IN_QUERY);
    if (this.#params) this.#linkParams(this.#params);
  }

  get href() {
    const { username, password, pathname, search, hash } = this.#parts;
    const user = username + (password && `:${password}`);
    return `${this.protocol}//${user && `${user}@`}${this.host}${pathname}${search}${hash}`;
  }

  toString() { return this.href; }
  toJSON() { return this.href; }
}

Object.assign(globalThis, { URL, URLSearchParams });
