// SPDX-License-Identifier: Apache-2.0
//
// What the SDK adds to the interpreter or corrects in it.
const { log } = console;

function attempt(action) {
  try {
    return action();
  } catch (error) {
    return `${error.name}: ${error.message}`;
  }
}

class Account {
  owner = "O'Neil";
  get unseen() { return 0; }
}

function printing() {
  const ring = { name: 'ring', get size() { return 1; }, 'two words': [[[[]]], [[[1]]]] };
  ring.self = ring;
  log(ring, new Account(), Account, attempt, -0, 5n, Symbol('s'), Object.create(null), new Array(3));
  log(new Map([['a', { b: new Set([1, 'x\n']) }]]), Uint8Array.of(1, 2), new Date(0), /a/g, [undefined, null]);
  log(Array.from({ length: 103 }, (_, i) => i * i), 'the quick brown fox jumps over the lazy dog'.split(' '));
  log([{ id: 1, lines: [{ sku: 'a'.repeat(30), tags: {} }, { sku: 'b'.repeat(30), tags: { a: 1 } }] }]);
  log('%s has %d%% of %i, %j', 'Ann', '12.5', 7.9, { a: 1 }, 'rest');
  console.group('group');
  log({ a: { b: { c: { d: 1 } } } });
  console.groupEnd();
}

function numbers() {
  const money = (locale, currency, more) => new Intl.NumberFormat(locale, { style: 'currency', currency, ...more });
  log(money('en-US', 'USD').format(-1234.565), money('de-DE', 'EUR').format(1234.5), money('en-IN', 'INR').format(1e7));
  log(money('en-US', 'KWD', { currencySign: 'accounting' }).format(-2),
    money('zh-CN', 'JPY').format(12345678901234567n));
  log((1234567.8915).toLocaleString(), (0.256).toLocaleString('de', { style: 'percent', signDisplay: 'always' }));
  log([999_999, 1234, 15].map((n) => n.toLocaleString('en-US', { notation: 'compact' })), [1000, 2].toLocaleString());
  log((2.5).toLocaleString('pl', { style: 'unit', unit: 'liter', unitDisplay: 'long' }),
    new Intl.RelativeTimeFormat('de', { numeric: 'auto' }).format(-2, 'days'), new Intl.PluralRules('pl').select(22));
  log(attempt(() => money('en-US', 'dollar')), new Intl.ListFormat('en').format(['a', 'b', 'c']));
}

function dates() {
  const date = new Date('2024-03-10T07:05:09Z');
  log(`${date}`, date.toLocaleString(), date.toLocaleDateString('de-DE', { dateStyle: 'full' }));
  log([date - 600_000, date].map(new Intl.DateTimeFormat('en-US', {
    timeZone: 'America/New_York', month: 'short', day: 'numeric', hour: '2-digit', minute: '2-digit',
    timeZoneName: 'short',
  }).format), date.toLocaleString('zh-CN', { timeZone: 'Asia/Shanghai' }));
  log(['2023-02-30', '2024-13-01', '31/12/2024', '1/2/24 3:04 PM', 'Mar 5, 2024', 'soon', date.toUTCString()]
    .map((text) => new Date(text).toJSON()));
}

function texts() {
  const words = ['Zoe', 'émile', 'zoe', 'Émile', 'emile', 'a10', 'a9', '_x', 'Straße', 'Strasse', 'Öl', 'Oz'];
  log([...words].sort((a, b) => a.localeCompare(b)).join());
  log([...words].sort(new Intl.Collator('sv', { numeric: true, sensitivity: 'base' }).compare).join());
  log(['张', '李', 'a', '王'].sort((a, b) => a.localeCompare(b, 'zh')).join());
  log(['b1', 'a1', 'b2', 'a2'].sort((a, b) => (a[0] > b[0] ? 1 : -1)).join());
  log([1, 3, 2].sort((a, b) => (a > b ? -1 : 0)), [1, 3, 2].sort((a, b) => (a > b ? 1 : 0)));
  log(Object.assign(new Array(5), { 0: 1, 1: undefined, 3: 3, 4: 2 }).sort((a, b) => (a > b ? -1 : 0)));
  log(Array.from(new Intl.Segmenter().segment('e\u0301👩🏽‍🚀🇩🇪🇫🇷\r\n'), ({ index }) => index));
  log(new TextEncoder().encode('é😀\ud800').join(), new TextDecoder().decode(Uint8Array.of(0xe2, 0x82, 65, 0xc3, 0xa9)));
}

function links() {
  const url = new URL('../b c/./d?x=1+2&y=%C3%A9#top', 'HTTPS://Ann@Shop.example:443/a/z/');
  url.searchParams.set('x', 'a&b ü');
  log(url.href, url.origin, [...url.searchParams], attempt(() => new URL('nowhere')));
}

export function main() {
  links();
  printing();
  numbers();
  dates();
  texts();
  const shared = { when: new Date(5), tags: new Set(['a']) };
  const copy = structuredClone([shared, shared, new Account()]);
  log(copy, copy[0] === copy[1], copy[0] === shared, attempt(() => structuredClone(Symbol('s'))));
  log(JSON.stringify({ a: [5n] }, (_, value) => (typeof value === 'bigint' ? `${value}n` : value)));
  log([() => shared.none.x, () => BigInt('1.5'), () => 1n / 0n, () => new Date(NaN).toISOString()].map(attempt));
}
