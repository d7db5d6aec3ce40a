// SPDX-License-Identifier: Apache-2.0
//
// node make-locales.mjs >locales.txt
//
// Derives the data of parts/intl-*.js from what this Node.js prints. Each line
// has a kind, a locale and JSON. The locale "und" holds what all others share.
// New data changes the results of contracts that are built afterwards.

// The first locale of a language is the one that the language alone means.
const LOCALES = ('en-US en-GB en-AU en-CA en-IN de-DE de-CH es-ES es-MX fr-FR it-IT ja-JP ko-KR nl-NL pl-PL pt-BR ' +
  'ru-RU sv-SE zh-CN').split(' ');
const CURRENCIES = ('AED ARS AUD BHD BRL CAD CHF CLP CNY COP CZK DKK EGP EUR GBP HKD HUF IDR ILS INR ISK JOD JPY KES ' +
  'KRW KWD MXN MYR NGN NOK NZD OMR PHP PKR PLN QAR RON RUB SAR SEK SGD THB TND TRY TWD UAH USD VND ZAR').split(' ');
const UNITS = ('byte celsius centimeter day fahrenheit foot gallon gigabyte gram hectare hour inch kilobyte kilogram ' +
  'kilometer kilometer-per-hour liter megabyte meter mile mile-per-hour milliliter millimeter minute month ounce ' +
  'pound second week year').split(' ');
// [first year of the present rule, hours of standard time, rule of summer time]
const ZONES = {
  'UTC': [1583, 0],
  'America/Chicago': [2007, -6, 'us'], 'America/Denver': [2007, -7, 'us'], 'America/Los_Angeles': [2007, -8, 'us'],
  'America/New_York': [2007, -5, 'us'], 'America/Toronto': [2007, -5, 'us'], 'America/Sao_Paulo': [2020, -3],
  'Asia/Dubai': [1970, 4], 'Asia/Hong_Kong': [1980, 8], 'Asia/Kolkata': [1970, 5.5], 'Asia/Seoul': [1989, 9],
  'Asia/Shanghai': [1992, 8], 'Asia/Singapore': [1982, 8], 'Asia/Tokyo': [1970, 9],
  'Australia/Sydney': [2009, 10, 'au'], 'Europe/London': [1996, 0, 'eu'],
  ...Object.fromEntries('Amsterdam Berlin Madrid Paris Rome Stockholm Warsaw Zurich'.split(' ')
    .map((city) => [`Europe/${city}`, [1996, 1, 'eu']])),
};
// `after` has a letter and those that follow it. `accented` has all other letters with accents that are supported.
const ALPHABETS = {
  es: { after: ['nñ'], accented: 'áàâãäçéèêëíìîïóòôõöúùûüßæœøł' },
  pl: { after: ['aą', 'cć', 'eę', 'lł', 'nń', 'oó', 'sś', 'zźż'], accented: 'áàâäçéèêëíîïñôöúüß' },
  sv: { after: ['zåäö'], accented: 'áàçéèëíñóúß' },
  ru: { isCyrillic: true },
  ja: { han: '' },
  ko: { han: '' },
};

const range = (length, first = 0) => Array.from({ length }, (_, i) => first + i);
const characters = (first, last) => range(last - first + 1, first).map((code) => String.fromCharCode(code));
const print = (kind, locale, data) => console.log(kind, locale, JSON.stringify(data).replaceAll('`', '\\u0060'));
const partOf = (parts, wanted) => parts.find(({ type }) => type === wanted)?.value;

// Returns the index of a value in a list, to which it is added if it is new.
function pooled(list, value) {
  const index = list.findIndex((each) => JSON.stringify(each) === JSON.stringify(value));
  return index < 0 ? list.push(value) - 1 : index;
}

// ---- Numbers ----

function formOf(locale, options) {
  const format = new Intl.NumberFormat(locale, { ...options, minimumFractionDigits: 1 });
  const signed = new Intl.NumberFormat(locale, { ...options, signDisplay: 'always' });
  const marks = { currency: '¤', integer: '#', decimal: '', fraction: '' };
  const scale = options.style === 'percent' ? 100 : 1;
  const large = format.formatToParts(123456789 / scale);
  return {
    patterns: [format.formatToParts(1), format.formatToParts(-1), signed.formatToParts(1)]
      .map((parts) => parts.map(({ type, value }) => marks[type] ?? value).join('')),
    decimal: partOf(large, 'decimal'),
    group: partOf(large, 'group'),
    least: partOf(format.formatToParts(1000 / scale), 'group') ? 1 : 2,
    second: large.filter(({ type }) => type === 'integer').at(-2).value.length,
  };
}

function numbersOf(locale) {
  const pairs = [[formOf(locale, {}), formOf(locale, { style: 'percent' })]];
  const entryOf = (currency, currencyDisplay) => {
    const options = { style: 'currency', currency, currencyDisplay };
    const pair = ['standard', 'accounting'].map((currencySign) => formOf(locale, { ...options, currencySign }));
    return [partOf(new Intl.NumberFormat(locale, options).formatToParts(1), 'currency'), 2 * pooled(pairs, pair)];
  };
  const [, code] = entryOf('AAA', 'code');
  const symbols = Object.fromEntries(['symbol', 'narrowSymbol', 'code'].map((display) => [
    display,
    Object.fromEntries(CURRENCIES.map((currency) => [currency, entryOf(currency, display)])
      .filter(([currency, [symbol, form]]) => symbol !== currency || form !== code)),
  ]));
  const short = new Intl.NumberFormat(locale, { notation: 'compact', useGrouping: false });
  const compact = range(20).map((magnitude) => {
    const [, digits, unit] = /^(\d+)(.*)$/.exec(short.format(2 * 10 ** magnitude));
    return [magnitude + 1 - digits.length, unit];
  });
  return { forms: pairs.flat(), code, symbols, compact, nan: short.format(NaN), isPrefixed: locale === 'en-US' };
}

// ---- Words ----

// Returns the patterns by plural category, with # for the number. Absent ones are like `other`.
function byPlural(locale, partsOf) {
  const rules = new Intl.PluralRules(locale);
  const patterns = Object.fromEntries([1, 2, 5, 1e6, 2.5].map((number) => [
    rules.select(number),
    partsOf(number).map(({ type, value }) => (/integer|group|decimal|fraction/.test(type) ? '#' : value)).join('')
      .replace(/#+/, '#'),
  ]));
  return Object.fromEntries(Object.entries(patterns)
    .filter(([name, text]) => name === 'other' || text !== patterns.other));
}

function unitsOf(locale) {
  const patternsOf = (options) => {
    const format = new Intl.NumberFormat(locale, { ...options, minimumFractionDigits: 0, maximumFractionDigits: 1 });
    return byPlural(locale, (number) => format.formatToParts(number));
  };
  return Object.fromEntries([
    ...CURRENCIES.map((currency) => [currency, patternsOf({ style: 'currency', currency, currencyDisplay: 'name' })]),
    ...UNITS.flatMap((unit) => ['short', 'long', 'narrow']
      .map((unitDisplay) => [`${unit} ${unitDisplay}`, patternsOf({ style: 'unit', unit, unitDisplay })])),
  ]);
}

function wordsOf(locale) {
  const lists = combinations({ type: ['conjunction', 'disjunction', 'unit'], style: ['long', 'short', 'narrow'] })
    .map((options) => {
      const joints = (...items) => new Intl.ListFormat(locale, options).format(items).split('#').slice(1, -1);
      return [`${options.type} ${options.style}`, [...joints('#', '#'), ...joints('#', '#', '#')]];
    });
  const timesOf = (style) => {
    const [digits, words] =
      ['always', 'auto'].map((numeric) => new Intl.RelativeTimeFormat(locale, { style, numeric }));
    return Object.fromEntries('second minute hour day week month quarter year'.split(' ').map((unit) => [unit, [
      ...[-1, 1].map((sign) => byPlural(locale, (number) => digits.formatToParts(sign * number, unit))),
      range(5, -2).map((number) => words.format(number, unit).replace(digits.format(number, unit), '')),
    ]]));
  };
  return { lists: Object.fromEntries(lists), times: { long: timesOf('long'), short: timesOf('short') } };
}

// ---- Dates. parts/intl-dates.js counts the combinations in the same order. ----

const combinations = (table) => Object.entries(table).reduce(
  (all, [name, values]) => all.flatMap((options) => values.map((value) => ({ ...options, [name]: value }))), [{}],
);
const withCycles = (list) => list.flatMap((options) =>
  [{}, { hour12: true }, { hour12: false }, { hourCycle: 'h12' }, { hourCycle: 'h23' }]
    .map((cycle) => ({ ...options, ...cycle })));
const NUMERIC = [undefined, 'numeric', '2-digit'];
const STYLES = [undefined, 'full', 'long', 'medium', 'short'];
const DATES = combinations({
  weekday: [undefined, 'short', 'long'], year: NUMERIC, month: [...NUMERIC, 'short', 'long'], day: NUMERIC,
});
const TIMES = withCycles(
  combinations({ hour: NUMERIC, minute: NUMERIC, second: NUMERIC, timeZoneName: [undefined, 'short'] }),
);
const HOURS = range(24).map((hour) => Date.UTC(2023, 0, 1, hour));
const NAMED = {
  weekday: ['E', range(7).map((day) => Date.UTC(2023, 0, 1 + day))],
  month: ['M', range(12).map((month) => Date.UTC(2023, month))],
  hour: ['h', HOURS],
  dayPeriod: ['a', HOURS],
};
const COUNTED = { year: 'y', day: 'd', minute: 'm', second: 's' };

function patternOf(locale, options, names) {
  const format = new Intl.DateTimeFormat(locale, { ...options, timeZone: 'UTC' });
  return format.formatToParts(Date.UTC(2023, 0, 2, 3, 4, 5)).map(({ type, value }) => {
    if (type in COUNTED) return `{${COUNTED[type]}${value.length === 2 ? 2 : ''}}`;
    if (!(type in NAMED)) return type === 'timeZoneName' ? '{z}' : value;
    const [letter, samples] = NAMED[type];
    return `{${letter}${pooled(names, samples.map((time) => partOf(format.formatToParts(time), type)))}}`;
  }).join('');
}

function datesOf(locale) {
  const names = [];
  const patterns = [null];
  const pattern = (options) => patternOf(locale, options, names);
  const table = (list, make) => list.map((each) => String.fromCharCode(40 + pooled(patterns, make(each)))).join('');
  const clocks = [{ hour: 'numeric', minute: 'numeric' }, { hour: '2-digit', hour12: true, timeZoneName: 'short' }]
    .map((options) => [options, pattern(options)]);
  const joined = (date) => {
    if (!(date.month && date.day) && (date.year || date.month || date.day || !date.weekday)) return null;
    const [first, second] = clocks.map(([clock, text]) => pattern({ ...date, ...clock }).replace(text, '{T}'));
    return first === second && first.includes('{T}') ? first : null;
  };
  const zoneNames = (timeZone) => {
    const format = new Intl.DateTimeFormat(locale, { timeZone, hour: 'numeric', timeZoneName: 'short' });
    return (ZONES[timeZone][2] === 'au' ? [6, 0] : [0, 6])
      .map((month) => partOf(format.formatToParts(Date.UTC(2024, month)), 'timeZoneName'));
  };
  return {
    dates: table(DATES, pattern),
    joined: table(DATES, joined),
    times: table(TIMES, (time) => (time.hour && (time.minute || !time.second) ? pattern(time) : null)),
    styles: table(withCycles(combinations({ dateStyle: STYLES, timeStyle: STYLES })),
      (style) => (style.timeStyle === 'full' ? null : pattern(style))),
    zones: Object.fromEntries(Object.keys(ZONES).map((zone) => [zone, zoneNames(zone)])),
    names,
    patterns,
  };
}

// ---- The order of characters ----

function rootOrder() {
  const { compare } = new Intl.Collator('en');
  const letters = [
    ...'\t\n\r¡¢£¥§©«®°±·»¿×÷–—‘’“”•€₹þıй', ...characters(0x20, 0x7e), ...characters(0x3b1, 0x3c9),
    ...characters(0x430, 0x44f),
  ].filter((letter) => letter === letter.toLowerCase());
  const { compare: compareBase } = new Intl.Collator('en', { sensitivity: 'base' });
  const marks =
    [...characters(0x300, 0x304), ...characters(0x306, 0x30c), ...'\u031b\u0323\u0326\u0327\u0328\u0335\u0338'];
  const han = characters(0x4e00, 0x9fa5).sort(compare).map((character) => character.charCodeAt(0));
  const edges = han.flatMap((code, i) => [han[i - 1] !== code - 1, han[i + 1] !== code + 1].filter(Boolean).fill(code));
  return {
    letters: letters.filter((letter) => letter !== 'ς').sort(compare)
      .filter((letter, i, all) => i === 0 || compareBase(all[i - 1], letter) !== 0).join(''),
    marks: `${marks.sort((a, b) => compare(`x${a}`, `x${b}`)).join('')}\u036f`,
    runs: String.fromCharCode(...edges),
  };
}

// The 6,763 characters of GB 2312, by their pinyin.
function chineseOrder() {
  const bytes = range(72, 0xb0).flatMap((row) => range(94, 0xa1).flatMap((cell) => [row, cell]));
  const han = new TextDecoder('gb18030').decode(Uint8Array.from(bytes)).match(/[\u4e00-\u9fa5]/g);
  return { han: han.sort(new Intl.Collator('zh').compare).join(''), accented: '' };
}

console.log(`# Made by make-locales.mjs from CLDR ${process.versions.cldr}. ../runtimes.LICENSE has its license.`);
print('numbers', 'und', {
  currencies: Object.fromEntries(CURRENCIES.map((currency) => [
    currency, new Intl.NumberFormat('en', { style: 'currency', currency }).resolvedOptions().maximumFractionDigits,
  ])),
});
print('dates', 'und', { zones: ZONES });
print('order', 'und', rootOrder());
for (const locale of LOCALES) {
  print('numbers', locale, numbersOf(locale));
  print('units', locale, unitsOf(locale));
  print('words', locale, wordsOf(locale));
  print('dates', locale, datesOf(locale));
  print('order', locale, locale === 'zh-CN' ? chineseOrder() : ALPHABETS[locale.slice(0, 2)] ?? {});
}
