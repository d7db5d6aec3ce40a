// SPDX-License-Identifier: Apache-2.0
//
// Intl.DateTimeFormat, and toLocaleString of dates and its kin.
//
// A locale has a pattern for each combination of options. In a pattern, `{M3}`
// is the month in the locale's list of names number 3, and `{d2}` is the day
// with two digits. make-locales.mjs has the order of the combinations.
import { choice, define, localeOf, refuse } from './intl.js';

const HOUR = 3_600_000;
const NUMERIC = [undefined, 'numeric', '2-digit'];
const STYLES = [undefined, 'full', 'long', 'medium', 'short'];
const DATE_OPTIONS = {
  weekday: [undefined, 'short', 'long'], year: NUMERIC, month: [...NUMERIC, 'short', 'long'], day: NUMERIC,
};
const TIME_OPTIONS = { hour: NUMERIC, minute: NUMERIC, second: NUMERIC, timeZoneName: [undefined, 'short'] };
const FIELDS = {
  E: ['weekday', 'Day'], y: ['year', 'FullYear'], M: ['month', 'Month'], d: ['day', 'Date'], h: ['hour', 'Hours'],
  a: ['dayPeriod', 'Hours'], m: ['minute', 'Minutes'], s: ['second', 'Seconds'],
};

// When summer time starts and ends: [month, first day that can be the Sunday, hour of standard time or UTC].
const SUMMERS = { us: [[2, 8, 2], [10, 1, 1]], eu: [[2, 25, 1], [9, 25, 1]], au: [[9, 1, 2], [3, 1, 2]] };

// Returns the offset from UTC in hours, and whether it is summer time.
function offsetAt(time, name) {
  const [since, hours, rule] = localeOf('dates', 'und').zones[name];
  const year = new Date(time).getUTCFullYear();
  if (year < since) refuse(`the time zone ${name} before ${since}`);
  if (!rule) return [hours, false];
  const [start, end] = SUMMERS[rule].map(([month, day, hour]) => {
    const sunday = day + (7 - new Date(Date.UTC(year, month, day)).getUTCDay()) % 7;
    return Date.UTC(year, month, sunday, hour) - (rule === 'eu' ? 0 : hours * HOUR);
  });
  const isSummer = start < end ? time >= start && time < end : time >= start || time < end;
  return [hours + Number(isSummer), isSummer];
}

const indexOf = (options, table) => Object.entries(table)
  .reduce((index, [name, values]) => index * values.length + values.indexOf(choice(options, name, values)), 0);

function cycleOf(options) {
  if (options.hour12 !== undefined) return options.hour12 ? 1 : 2;
  const cycles = [undefined, 'h12', 'h23'];
  const index = cycles.indexOf(choice(options, 'hourCycle', cycles));
  return index && index + 2;
}

// A table holds one character for each pattern, counted from "(", which means none.
const lookUp = (locale, table, index) => locale.patterns[locale[table].charCodeAt(index) - 40];

function patternOf(locale, options) {
  const [date, time] = [indexOf(options, DATE_OPTIONS), indexOf(options, TIME_OPTIONS)];
  const style = indexOf(options, { dateStyle: STYLES, timeStyle: STYLES });
  if (style > 0) return date + time > 0 ? undefined : lookUp(locale, 'styles', style * 5 + cycleOf(options));
  if (time === 0) return lookUp(locale, 'dates', date);
  const clock = lookUp(locale, 'times', time * 5 + cycleOf(options));
  // A weekday and a time have patterns of their own, which only the usual clock shares.
  if (date > 0 && !options.month && (!options.minute || cycleOf(options) > 0)) return undefined;
  return date === 0 || !clock ? clock : lookUp(locale, 'joined', date)?.replace('{T}', clock);
}

function withDefaults(options, required, defaults) {
  const has = (names) => names.some((name) => options[name] !== undefined);
  const date = ['weekday', 'year', 'month', 'day'];
  const time = ['hour', 'minute', 'second'];
  const other = { date: 'timeStyle', time: 'dateStyle' }[required];
  if (has([other])) throw new TypeError(`Invalid option : ${other}`);
  if (has(['dateStyle', 'timeStyle', ...{ date, time, any: [...date, ...time] }[required]])) return options;
  const added = { date: date.slice(1), time, any: [...date.slice(1), ...time] }[defaults];
  return { ...options, ...Object.fromEntries(added.map((name) => [name, 'numeric'])) };
}

class Formatter {
  constructor(locales, options) {
    for (const name of ['era', 'dayPeriod', 'fractionalSecondDigits']) choice(options, name, [undefined]);
    choice(options, 'calendar', ['gregory']);
    choice(options, 'numberingSystem', ['latn']);
    this.locale = localeOf('dates', locales);
    this.zone = choice(options, 'timeZone', Object.keys(this.locale.zones));
    this.pattern = patternOf(this.locale, options) ?? refuse(`the options ${JSON.stringify(options)}`);
  }

  parts(value = Date.now()) {
    const time = new Date(Number(value)).getTime();
    if (Number.isNaN(time)) throw new RangeError('Invalid time value');
    const [hours, isSummer] = offsetAt(time, this.zone);
    const local = new Date(time + hours * HOUR);
    return this.pattern.split(/[{}]/).map((piece, i) => {
      if (i % 2 === 0) return { type: 'literal', value: piece };
      if (piece === 'z') return { type: 'timeZoneName', value: this.locale.zones[this.zone][Number(isSummer)] };
      const [type, getter] = FIELDS[piece[0]];
      const number = local[`getUTC${getter}`]();
      if ('EMha'.includes(piece[0])) return { type, value: this.locale.names[piece.slice(1)][number] };
      return { type, value: piece[1] ? `0${number}`.slice(-2) : `${number}` };
    }).filter((part) => part.value);
  }

  // Node.js prints a plain space where the parts have a narrow one.
  text(value) {
    return this.parts(value).map((part) => part.value).join('').replaceAll('\u202f', ' ');
  }
}

define('DateTimeFormat', class {
  #formatter;

  constructor(locales, options = {}) {
    this.#formatter = new Formatter(locales, withDefaults(options, 'any', 'date'));
  }

  get format() { return (value) => this.#formatter.text(value); }
  formatToParts(value) { return this.#formatter.parts(value); }
  formatRange() { refuse('formatRange'); }
  resolvedOptions() { refuse('resolvedOptions of DateTimeFormat'); }
});

for (const [name, fields] of [['', 'any'], ['Date', 'date'], ['Time', 'time']]) {
  Date.prototype[`toLocale${name}String`] = function (locales, options = {}) {
    if (Number.isNaN(this.getTime())) return 'Invalid Date';
    return new Formatter(locales, withDefaults(options, fields, fields)).text(this);
  };
}
