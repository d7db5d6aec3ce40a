// SPDX-License-Identifier: Apache-2.0
//
// node --experimental-vm-modules random.mjs [CASES [SEED]]
//
// Evaluates random expressions with Node.js's own library and with the SDK's
// parts. Each must give the same or be refused. That needs a Node.js with the
// version of CLDR that locales.txt names, and the time zone UTC.
import fs from 'node:fs';
import { format } from 'node:util';
import vm from 'node:vm';

const read = (name) => fs.readFileSync(new URL(`../${name}`, import.meta.url), 'utf8');
const [heading, ...lines] = read('locales.txt').trim().split('\n');
if (!heading.includes(`CLDR ${process.versions.cldr}.`)) {
  console.log(`skipped: this Node.js has CLDR ${process.versions.cldr}`);
  process.exit(77);
}
const data = Object.fromEntries(lines.map((line) => /^(\S+ \S+) (.*)$/s.exec(line).slice(1)));
const keysOf = (name, part) => Object.keys(part ? JSON.parse(data[name])[part] : JSON.parse(data[name]));

async function loadParts() {
  const context = vm.createContext({ vt$: {}, Buffer });
  const sources = {
    'vtchain': `export const chain = { log: (text) => text };
      export const loader = { places: () => [], refuse() { globalThis.refused = true; throw new Error(); } };
      Uint8Array.prototype.toHex = function () { return Buffer.from(this).toString('hex'); };
      Uint8Array.fromHex = (text) => Uint8Array.from(Buffer.from(text, 'hex'));`,
    './locales.js': `export default {${Object.entries(data).map(([name, json]) => `"${name}": ${json}`)}};`,
  };
  const modules = {};
  const moduleOf = (name) =>
    (modules[name] ??= new vm.SourceTextModule(sources[name] ?? read(`parts/${name}`), { context }));
  sources.main = 'sorting dates encoding url intl-numbers intl-dates intl-order intl-words intl-segments'.split(' ')
    .map((name) => `import './${name}.js';`).join('');
  sources.main += "import { inspect } from './inspect.js'; globalThis.show = inspect;";
  await moduleOf('main').link(moduleOf);
  await moduleOf('main').evaluate();
  return context;
}

// ---- Expressions ----

let state = Number(process.argv[3] ?? 1);
const below = (limit) => Math.floor((state = (state * 48271) % 2147483647) / 2147483647 * limit);
const pick = (list) => list[below(list.length)];
const words = (text) => text.split(' ');
const some = (most, make) => Array.from({ length: below(most + 1) }, make);
const text = (most, pieces) => JSON.stringify(some(most, () => pick(pieces)).join(''));
const options = (odds, table, fixed = {}) => JSON.stringify({
  ...Object.fromEntries(Object.entries(table).filter(() => below(odds) === 0).map(([name, values]) =>
    [name, pick(values)])),
  ...fixed,
});
const LOCALES = Object.keys(data).filter((name) => /^words/.test(name)).map((name) => name.slice(6));
const locale = () => JSON.stringify(below(4) ? pick(LOCALES) : pick(LOCALES).slice(0, 2));
const exponent = () => (below(3) ? 0 : below(12) - 4);
const number = () => pick([
  `${below(4) ? '' : '-'}${below(10 ** below(9))}.${some(4, () => pick('0059941')).join('')}0e${exponent()}`,
  `${below(30) - 3}`,
  `${below(1e9)}${below(1e9)}1`.replace(/^0+/, '') + 'n',
  pick(words('-0 NaN -Infinity 999999 999.9995 1e6 1e21')),
]);
const month = () => pick([below(12), 2, 3, 9, 10]);
const time = () => `new Date(${Date.UTC(2021 + below(20), month(), below(32), below(24), below(60), below(60))})`;
const clock = () => [
  ['T', ' '], words('00: 09: 12: 13: 24: 25:'), words('00 30 60'), ['', ':00', ':07.5', ':00.1239', ':61'],
  ['', 'Z', '+05:30', '-0800', '+25:00', ' PM', ' am', ' GMT', ' EST', ' GMT+0100 (Central Time)'],
].map(pick).join('');
const address = () => `${JSON.stringify(pick(['', 'http://', 'HTTPS://A.b', 'https:', '//']))} +
  ${text(8, [...words("/ / a B . .. ? # & = + % %41 %e9 é : :80 :443 @ \\ ' { ^ | 1"), ' '])}`;
const urlChange = () => pick([
  '0', 'u.searchParams.set("a", "é *~")', 'u.searchParams.sort()',
  `u.${pick(words('pathname search hash'))} = ${text(4, words('/ a ? # .. é ='))}`,
]);
const OCTETS = [65, 0x80, 0xa0, 0xbf, 0xc2, 0xe0, 0xed, 0xf0, 0xf4, 0x90];
const NUMERIC = ['numeric', '2-digit'];
const CYCLES = { hour12: [true, false], hourCycle: ['h12', 'h23'] };
const ZONE = () => ({ timeZone: pick(keysOf('dates und', 'zones')) });
const LETTERS = [...'aaAeeEsSzZoOnNlLuy0019 -_.,$&’éÉèêäÄöÖåñÑłŁøØßæÆœçćźżðđüășяЯёйαςσΣ\u00a0张李王一\u0301'];

function value(depth) {
  const inner = () => value(depth - 1);
  const members = () => some(6, () => `${pick(words('a bb total "a-b" customerReference 1'))}: ${inner()}`);
  return pick([
    number, () => text(pick([3, 30]), words("a bcd é 张 ' \" \n \\ ` wxyz")),
    () => pick(words('null undefined true new(Date)(0)')),
    ...depth === 0 ? [] : [
      () => `[${some(8, inner)}]`, () => `[${some(120, () => below(10 ** below(5)))}]`, () => `{${members()}}`,
      () => `[${some(30, () => text(3, words('a bcd 张')))}]`,
      () => `Object.assign(new (class Order {})(), {${members()}})`,
      () => `new Map([${some(3, () => `[${inner()}, ${inner()}]`)}])`, () => `new Set([${some(9, inner)}])`,
    ],
  ])();
}

const KINDS = {
  number: () => `new Intl.NumberFormat(${locale()}, ${options(5, {
    currencyDisplay: words('narrowSymbol code name'), currencySign: ['accounting'], notation: ['compact'],
    minimumFractionDigits: [0, 1, 2, 4], maximumFractionDigits: [0, 1, 2, 5], minimumIntegerDigits: [2, 5],
    maximumSignificantDigits: [1, 3], minimumSignificantDigits: [1, 3], useGrouping: [true, false, 'min2'],
    signDisplay: words('always exceptZero negative never'), roundingMode: words('ceil floor trunc halfEven halfCeil'),
    trailingZeroDisplay: ['stripIfInteger'], unitDisplay: ['long', 'narrow'],
  }, {
    style: pick(words('decimal currency currency percent unit')), currency: pick(keysOf('numbers und', 'currencies')),
    unit: pick(keysOf('units en-US').filter((name) => name.endsWith(' long'))).slice(0, -5),
  })}).${pick(words('format format formatToParts'))}(${number()})`,
  date: () => `${time()}.toLocale${pick(['', 'Date', 'Time'])}String(${locale()}, ${options(pick([2, 4]), {
    weekday: ['short', 'long'], year: NUMERIC, month: [...NUMERIC, 'short', 'long'], day: NUMERIC, hour: NUMERIC,
    minute: NUMERIC, second: NUMERIC, timeZoneName: ['short'], ...CYCLES,
  }, ZONE())})`,
  style: () => `new Intl.DateTimeFormat(${locale()}, ${options(2, {
    dateStyle: words('full long medium short'), timeStyle: words('long medium short'), ...CYCLES,
  }, ZONE())}).${pick(words('format formatToParts'))}(${time()})`,
  parse: () => `Date.parse("${pick([
    `${pick(words('2024 0024 12 1999'))}-${pick(words('02 13 00 2'))}-${pick(words('30 01 32 7 2024'))}`,
    `${below(33)}${pick('/.')}${below(33)}${pick('/.')}${pick(words('2024 24 70 5'))}`,
    pick(words('2024 2024-05 20240115 never')),
    `${pick(['', 'Tue, '])}${pick([`${below(34)} Mar`, `March ${below(34)},`, `Sept. ${below(34)}`])} 2024`,
  ])}${pick(['', clock()])}")`,
  order: () => {
    const start = some(2, () => pick(LETTERS)).join('');
    const pieces = below(2) ? LETTERS : pick([[...'aAäÄáæÆe'], [...'sSßoøØœe'], [...'0019 -'], [...'dđðlłŁςσΣ']]);
    return `("${start}" + ${text(3, pieces)}).localeCompare("${start}" + ${text(3, pieces)}, ${locale()}, ${options(3, {
      sensitivity: words('base accent case'), numeric: [true], caseFirst: ['upper', 'lower'], ignorePunctuation: [true],
    })})`;
  },
  list: () =>
    `new Intl.ListFormat(${locale()}, ${options(2, { type: ['disjunction', 'unit'], style: ['short', 'narrow'] })})
    .format([${some(5, () => text(2, words('a i o 8 x')))}])`,
  plural: () => `new Intl.PluralRules(${locale()}, ${options(5, { type: ['ordinal'] })}).select(Number(${number()}))`,
  relative: () => `new Intl.RelativeTimeFormat(${locale()}, ${options(2, { numeric: ['auto'], style: ['short'] })})
    .format(${below(2) ? below(7) - 3 : `Number(${number()})`},
      "${pick(words('second hours day week month quarter years'))}")`,
  segments: () =>
    `[...new Intl.Segmenter().segment(${text(8, [...'a\r\n\u0301\u200d\u200b\u200c\ufe0f\u20e3👩🏽🚀🇩🇪한张'])})]`,
  url: () => `((u) => [u.href, u.origin, u.search, u.hash, ${urlChange()}, u.href, [...u.searchParams]])(
    new URL(${address()}, ${pick(['undefined', '"https://h/p/q?r#s"'])}))`,
  decode: () => `new TextDecoder().decode(Uint8Array.of(${some(6, () => pick(OCTETS))}))`,
  sort: () => `[${some(60, (_, i) => `[${below(9)}, ${i}]`)}].sort((a, b) => ${
    pick(['a[0] - b[0]', 'a[0] > b[0] ? 1 : -1', 'a[0] < b[0] ? -1 : 1', 'a[0] > b[0]'])})`,
  show: () => `show([${value(below(4))}])`,
};

// ---- The comparison ----

function outcome(evaluate, expression) {
  try {
    return JSON.stringify(evaluate(expression));
  } catch (error) {
    return error.name;
  }
}

const context = await loadParts();
globalThis.show = format;
let failures = 0;
for (const [kind, make] of Object.entries(KINDS)) {
  const counts = { same: 0, refused: 0, different: 0 };
  for (let i = 0; i < Number(process.argv[2] ?? 2000); i++) {
    const expression = make();
    context.refused = false;
    const ours = outcome((code) => vm.runInContext(code, context), expression);
    const theirs = context.refused ? ours : outcome(vm.runInThisContext, expression);
    const verdict = context.refused ? 'refused' : ours === theirs ? 'same' : 'different';
    if (++counts[verdict] <= 5 && verdict === 'different') console.log(`${expression}\n  ${theirs}\n  ${ours}`);
  }
  console.log(kind, counts);
  if (counts.different > 0 || counts.same === 0) failures++;
}
process.exit(failures > 0 ? 1 : 0);
