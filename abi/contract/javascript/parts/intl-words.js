// SPDX-License-Identifier: Apache-2.0
//
// Intl.ListFormat, PluralRules and RelativeTimeFormat.
import { choice, define, localeOf, pluralOf, refuse, tagOf } from './intl.js';

define('ListFormat', class {
  #joints;
  #isSpanish;

  constructor(locales, options = {}) {
    const type = choice(options, 'type', ['conjunction', 'disjunction', 'unit']);
    this.#joints = localeOf('words', locales).lists[`${type} ${choice(options, 'style', ['long', 'short', 'narrow'])}`];
    this.#isSpanish = /^es/i.test(tagOf(locales));
  }

  format(items = []) {
    const list = [...items];
    const [pair, middle, end] = this.#joints;
    if (list.some((item) => typeof item !== 'string')) throw new TypeError('a list must have only strings');
    if (list.length < 2) return list.join();
    // Spanish changes "y" and "o" before such sounds.
    if (this.#isSpanish && /^(h?[io]|8|11)/i.test(list.at(-1))) refuse(`a Spanish list that ends in ${list.at(-1)}`);
    return list.length === 2 ? list.join(pair) : list.slice(0, -1).join(middle) + end + list.at(-1);
  }
});

// The whole and the fractional digits that a number shows by default.
const digitsOf = (value, rounding) =>
  Math.abs(value).toLocaleString('en-US', { useGrouping: false, ...rounding }).split('.');

define('PluralRules', class {
  #tag;
  #isOrdinal;

  constructor(locales, { type, ...other } = {}) {
    for (const name in other) choice(other, name, [undefined]);
    this.#tag = tagOf(locales);
    this.#isOrdinal = choice({ type }, 'type', ['cardinal', 'ordinal']) === 'ordinal';
    if (this.#isOrdinal && !/^en\b/i.test(this.#tag)) refuse(`ordinal numbers in ${this.#tag}`);
  }

  select(value) {
    if (!Number.isFinite(Number(value))) return 'other';
    const [whole, fraction = ''] = digitsOf(value);
    if (!this.#isOrdinal || whole.length > 15) return pluralOf(this.#tag, whole, fraction);
    return (!fraction && whole.at(-2) !== '1' && [null, 'one', 'two', 'few'][whole.at(-1)]) || 'other';
  }
});

define('RelativeTimeFormat', class {
  #tag;
  #units;
  #usesWords;

  constructor(locales, options = {}) {
    this.#tag = tagOf(locales);
    this.#units = localeOf('words', locales).times[choice(options, 'style', ['long', 'short'])];
    this.#usesWords = choice(options, 'numeric', ['always', 'auto']) === 'auto';
  }

  format(value, unit) {
    const name = choice({ unit: `${unit}`.replace(/s$/, '') }, 'unit', Object.keys(this.#units));
    // `near` has the words for -2 to 2.
    const [past, future, near] = this.#units[name];
    if (!Number.isFinite(value)) refuse(`the relative time ${value}`);
    // A value within half a percent of a whole one counts as that.
    const word = this.#usesWords && near[Math.sign(value) * Math.round(Math.abs(value) * 100) / 100 + 2];
    const patterns = value < 0 || Object.is(value, -0) ? past : future;
    const rounding = { roundingMode: 'halfEven' };
    const pattern = patterns[pluralOf(this.#tag, ...digitsOf(value, rounding))] ?? patterns.other;
    return word || pattern.replace('#', Math.abs(value).toLocaleString(this.#tag, rounding));
  }
});
