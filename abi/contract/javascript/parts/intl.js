// SPDX-License-Identifier: Apache-2.0
//
// What the parts of Intl share. They give exactly the results of Node.js for a
// subset of its locales and options, and end the call for all others.
import { loader } from 'vtchain';
// From "kind locale" to the data of locales.txt, for the locales that the source names.
import data from './locales.js';

export const refuse = (what) => loader.refuse(`Intl does not support ${what} in a contract`);

export function tagOf(locales) {
  const [first = 'en-US'] = [locales].flat();
  return `${first}`;
}

// Returns the data of a locale. A language alone means its first locale.
export function localeOf(kind, locales) {
  const tag = tagOf(locales);
  const key = `${kind} ${tag}`.toLowerCase();
  const name =
    Object.keys(data).find((each) => each.toLowerCase() === key || (tag.length === 2 && each.startsWith(key)));
  return data[name] ?? loader.refuse(
    `this contract has no data for the locale ${tag}. The source must name it in a string, and the SDK's ` +
    'README must list it.',
  );
}

// Returns an option. `values` are the supported ones, and the first is the default.
export function choice(options, name, values) {
  const value = options[name] === undefined ? values[0] : options[name];
  return values.includes(value) ? value : refuse(`${name}: ${value}`);
}

// The plural category of a number that shows these whole and fractional digits.
export function pluralOf(tag, whole, fraction = '') {
  const language = tag.slice(0, 3).replace('-', '').toLowerCase();
  if (whole.length > 15) refuse('the plural of a number with more than 15 digits');
  const [number, last] = [Number(whole), whole.slice(-2) % 100];
  const romance = (isOne) => (isOne ? 'one' : !fraction && number > 0 && /000000$/.test(whole) ? 'many' : 'other');
  const slavic = (isOne) =>
    (isOne ? 'one' : last % 10 >= 2 && last % 10 <= 4 && (last < 12 || last > 14) ? 'few' : 'many');
  if (['de', 'en', 'nl', 'sv'].includes(language)) return number === 1 && !fraction ? 'one' : 'other';
  if (['ja', 'ko', 'zh'].includes(language)) return 'other';
  if (language === 'es') return romance(number === 1 && !Number(fraction));
  if (language === 'it') return romance(number === 1 && !fraction);
  if (language === 'fr' || /^pt(-br)?$/i.test(tag)) return romance(number < 2);
  if (language !== 'pl' && language !== 'ru') refuse(`the plurals of ${tag}`);
  return fraction ? 'other' : slavic(language === 'pl' ? number === 1 : last % 10 === 1 && last !== 11);
}

export function define(name, members) {
  Object.defineProperty(members, 'name', { value: name });
  // These may be called without `new`.
  globalThis.Intl[name] = new Proxy(members, { apply: (type, _, args) => new type(...args) });
}

globalThis.Intl = {};
for (const name of ['DisplayNames', 'Locale', 'getCanonicalLocales', 'supportedValuesOf']) {
  globalThis.Intl[name] = function () { refuse(name); };
}

for (const change of ['Lower', 'Upper']) {
  String.prototype[`toLocale${change}Case`] = function (locales) {
    if (/^(az|el|lt|tr)\b/i.test(tagOf(locales))) refuse(`the letter case of ${tagOf(locales)}`);
    return this[`to${change}Case`]();
  };
}

Array.prototype.toLocaleString = function (locales, options) {
  return Array.from(this, (item) => item?.toLocaleString(locales, options) ?? '').join();
};
