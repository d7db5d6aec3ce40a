// SPDX-License-Identifier: Apache-2.0
//
// Intl.NumberFormat, and toLocaleString of numbers.
import { choice, define, localeOf, pluralOf, refuse, tagOf } from './intl.js';

const ROUNDINGS = ['halfExpand', 'ceil', 'floor', 'expand', 'trunc', 'halfCeil', 'halfFloor', 'halfTrunc', 'halfEven'];
const SIGNS = ['auto', 'always', 'exceptZero', 'negative', 'never'];
const PARTS = { '-': 'minusSign', '−': 'minusSign', '+': 'plusSign', '%': 'percentSign', '¤': 'currency' };

// A size is [digits, exponent], which means digits * 10 ** exponent.
const magnitudeOf = ([digits, exponent]) => (digits === 0n ? 0 : `${digits}`.length - 1 + exponent);

// A number counts as its shortest decimal form. Returns no size for NaN and infinity.
function read(value) {
  const isExact = typeof value === 'bigint' || (typeof value === 'string' && /^[-+]?\d+(\.\d*)?$/.test(value));
  const number = Number(value);
  const text = isExact ? `${value}` : number.toExponential();
  const [, whole, fraction = '', exponent = 0] = /(\d+)(?:\.(\d*))?(?:e(.*))?/.exec(text) ?? [];
  return {
    number,
    isNegative: text[0] === '-' || Object.is(number, -0),
    size: whole && [BigInt(whole + fraction), exponent - fraction.length],
  };
}

function round([digits, exponent], place, mode, isNegative) {
  if (exponent >= place) return [digits, exponent];
  const unit = 10n ** BigInt(place - exponent);
  const [kept, rest] = [digits / unit, digits % unit];
  const direction = mode.replace('half', '').toLowerCase();
  const isAway = { expand: true, ceil: !isNegative, floor: isNegative, even: kept % 2n === 1n }[direction];
  const isUp = mode.startsWith('half') ? 2n * rest > unit || (2n * rest === unit && isAway) : rest > 0n && isAway;
  return [isUp ? kept + 1n : kept, place];
}

function count(options, name, least, most) {
  if (options[name] === undefined) return undefined;
  if (!(options[name] >= least && options[name] <= most)) throw new RangeError(`${name} value is out of range.`);
  return Math.floor(options[name]);
}

// Returns the options that bound the digits. The compact notation may have none.
function digitsOf(options, least, most, isCompact) {
  const fewest = count(options, 'minimumSignificantDigits', 1, 21);
  const significant = count(options, 'maximumSignificantDigits', fewest ?? 1, 21);
  if (fewest || significant) {
    return { minimumSignificantDigits: fewest ?? 1, maximumSignificantDigits: significant ?? 21 };
  }
  const low = count(options, 'minimumFractionDigits', 0, 20);
  const high = count(options, 'maximumFractionDigits', 0, 20);
  if (low > high) throw new RangeError('maximumFractionDigits value is out of range.');
  if (isCompact && low === undefined && high === undefined) return {};
  return {
    minimumFractionDigits: low ?? Math.min(least, high ?? least),
    maximumFractionDigits: high ?? Math.max(most, low ?? most),
  };
}

function currencyOf(options, locale) {
  if (options.currency === undefined) throw new TypeError('Currency code is required with currency style.');
  if (!/^[a-z]{3}$/i.test(options.currency)) throw new RangeError(`Invalid currency code : ${options.currency}`);
  const currency = `${options.currency}`.toUpperCase();
  const { currencies } = localeOf('numbers', 'und');
  const currencyDisplay = choice(options, 'currencyDisplay', ['symbol', 'narrowSymbol', 'code', 'name']);
  const currencySign = choice(options, 'currencySign', ['standard', 'accounting']);
  if (!(currency in currencies)) refuse(`the currency ${currency}`);
  const [symbol, form] = locale.symbols[currencyDisplay]?.[currency] ?? [currency, locale.code];
  return {
    symbol,
    form: locale.forms[currencyDisplay === 'name' ? 0 : form + (currencySign === 'accounting' ? 1 : 0)],
    digits: currencies[currency],
    shown: { currency, currencyDisplay, currencySign },
  };
}

// Returns the patterns of a unit or of a currency's name by plural category, if the options ask for one.
function unitOf(locales, { style, unit, unitDisplay, currency, currencyDisplay }) {
  if (style !== 'unit' && currencyDisplay !== 'name') return undefined;
  return localeOf('units', locales)[currency ?? `${unit} ${unitDisplay}`] ?? refuse(`the unit ${unit}`);
}

function groupingOf(options, isCompact) {
  const value = choice(options, 'useGrouping', [undefined, true, false, 'auto', 'always', 'min2']);
  return value === true ? 'always' : value ?? (isCompact ? 'min2' : 'auto');
}

class NumberFormat {
  #locale;
  #symbol;
  #unit;
  // { patterns: [unsigned, minus, plus], decimal, group, least, second }
  #form;
  #options;

  constructor(locales, options = {}) {
    const locale = (this.#locale = localeOf('numbers', locales));
    const style = choice(options, 'style', ['decimal', 'currency', 'percent', 'unit']);
    const notation = choice(options, 'notation', style === 'decimal' || (style === 'currency' && locale.isPrefixed)
      ? ['standard', 'compact']
      : ['standard']);
    const isCompact = notation === 'compact';
    const currency = style === 'currency' ? currencyOf(options, locale) : undefined;
    if (isCompact || options.currencyDisplay === 'name') choice(options, 'currencySign', ['standard']);
    if (isCompact) choice(options, 'currencyDisplay', ['symbol', 'narrowSymbol', 'code']);
    const usual = isCompact ? undefined : currency?.digits;
    this.#symbol = currency?.symbol;
    this.#form = currency?.form ?? locale.forms[style === 'percent' ? 1 : 0];
    this.#options = {
      locale: tagOf(locales),
      numberingSystem: choice(options, 'numberingSystem', ['latn']),
      style,
      ...currency?.shown,
      ...style === 'unit' &&
        { unit: options.unit, unitDisplay: choice(options, 'unitDisplay', ['short', 'long', 'narrow']) },
      minimumIntegerDigits: count(options, 'minimumIntegerDigits', 1, 21) ?? 1,
      ...digitsOf(options, usual ?? 0, usual ?? (style === 'percent' ? 0 : 3), isCompact),
      useGrouping: groupingOf(options, isCompact),
      notation,
      ...isCompact && { compactDisplay: choice(options, 'compactDisplay', ['short']) },
      signDisplay: choice(options, 'signDisplay', SIGNS),
      roundingMode: choice(options, 'roundingMode', ROUNDINGS),
      roundingIncrement: choice(options, 'roundingIncrement', [1]),
      trailingZeroDisplay: choice(options, 'trailingZeroDisplay', ['auto', 'stripIfInteger']),
      roundingPriority: choice(options, 'roundingPriority', ['auto']),
    };
    this.#unit = unitOf(locales, this.#options);
  }

  #round(size, isNegative) {
    const { maximumSignificantDigits: significant, maximumFractionDigits: fraction, roundingMode } = this.#options;
    const magnitude = magnitudeOf(size);
    const place = significant ? magnitude + 1 - significant : -(fraction ?? Math.max(0, 1 - magnitude));
    return round(size, place, roundingMode, isNegative);
  }

  // Returns the rounded size and the text that stands for the dropped digits.
  #shorten(size, isNegative) {
    const units = this.#options.notation === 'compact' ? this.#locale.compact : [[0, '']];
    const unitAt = (magnitude) => units[Math.max(0, Math.min(magnitude, units.length - 1))];
    const scaled = ([shift]) => this.#round([size[0], size[1] - shift], isNegative);
    const first = unitAt(magnitudeOf(size));
    const unit = unitAt(magnitudeOf(scaled(first)) + first[0]);
    return [scaled(unit), unit[1]];
  }

  #digits(size) {
    const options = this.#options;
    const [digits, exponent] = size;
    const text = exponent >= 0 ? `${digits}${'0'.repeat(exponent)}` : `${digits}`.padStart(1 - exponent, '0');
    const point = text.length + Math.min(exponent, 0);
    const fraction = text.slice(point).replace(/0+$/, '');
    const least = options.minimumFractionDigits ?? (options.minimumSignificantDigits ?? 1) - 1 - magnitudeOf(size);
    return [
      text.slice(0, point).replace(/^0+/, '').padStart(options.minimumIntegerDigits, '0'),
      fraction || options.trailingZeroDisplay === 'auto' ? fraction.padEnd(least, '0') : '',
    ];
  }

  #numberParts(size, unit) {
    const { decimal, group, least, second } = this.#form;
    const { useGrouping } = this.#options;
    let [whole, fraction] = this.#digits(size);
    const parts = fraction ? [['decimal', decimal], ['fraction', fraction]] : [];
    if (useGrouping && whole.length >= 3 + { auto: least, always: 1, min2: 2 }[useGrouping]) {
      for (let width = 3; whole.length > width; width = second) {
        parts.unshift(['group', group], ['integer', whole.slice(-width)]);
        whole = whole.slice(0, -width);
      }
    }
    const name = unit.trim();
    return [['integer', whole], ...parts, ['literal', unit.replace(name, '')], ['compact', name]];
  }

  #parts(value) {
    const { number, isNegative, size } = read(value);
    const { style, signDisplay } = this.#options;
    const rounded = size && this.#shorten([size[0], size[1] + (style === 'percent' ? 2 : 0)], isNegative);
    const isZero = rounded ? rounded[0][0] === 0n : Number.isNaN(number);
    const isUnsigned = signDisplay === 'never' || (isZero && ['exceptZero', 'negative'].includes(signDisplay));
    const plus = ['always', 'exceptZero'].includes(signDisplay) ? 2 : 0;
    const pattern = this.#form.patterns[isUnsigned ? 0 : isNegative ? 1 : plus];
    if (!size && (this.#symbol || this.#unit)) refuse(`${number} with a currency or a unit`);
    const body = rounded ? this.#numberParts(...rounded) : [isZero ? ['nan', this.#locale.nan] : ['infinity', '∞']];
    const parts = pattern.split(/([-−+%¤#])/).flatMap((piece) =>
      (piece === '#' ? body : [[PARTS[piece] ?? 'literal', piece === '¤' ? this.#symbol : piece]]));
    if (!this.#unit) return parts;
    const category = pluralOf(this.#options.locale, ...this.#digits(rounded[0]));
    const [before, after] = (this.#unit[category] ?? this.#unit.other).split('#');
    return [['unit', before], ...parts, ['unit', after]];
  }

  get format() {
    return (value) => this.#parts(value).map((part) => part[1]).join('');
  }

  formatToParts(number) {
    if (this.#unit) refuse('formatToParts with a unit or the name of a currency');
    return this.#parts(number).filter((part) => part[1]).map(([type, value]) => ({ type, value }));
  }

  resolvedOptions() {
    if (this.#options.notation === 'compact') refuse('resolvedOptions for the compact notation');
    return { ...this.#options };
  }

  formatRange() { refuse('formatRange'); }
}
define('NumberFormat', NumberFormat);

Number.prototype.toLocaleString = BigInt.prototype.toLocaleString = function (locales, options) {
  return new NumberFormat(locales, options).format(this.valueOf());
};
