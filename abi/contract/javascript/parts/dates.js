// SPDX-License-Identifier: Apache-2.0
//
// Reads and prints dates as Node.js does in the time zone UTC. Beyond the ISO
// format, ECMAScript leaves that to each engine.
import { loader } from 'vtchain';

const NativeDate = globalThis.Date;
const { now } = NativeDate;
const MONTHS = ['jan', 'feb', 'mar', 'apr', 'may', 'jun', 'jul', 'aug', 'sep', 'oct', 'nov', 'dec'];
const ZONES = { est: -5, edt: -4, cst: -6, cdt: -5, mst: -7, mdt: -6, pst: -8, pdt: -7 };
const ISO =
  /^([+-]\d{6}|\d{4})(?:-(\d\d)(?:-(\d\d))?)?(?:T(\d\d):(\d\d)(?::(\d\d)(?:\.(\d+))?)?(Z|[+-]\d\d:?\d\d)?)?$/i;
const CLOCK = /,? +(\d\d?):(\d\d)(?::(\d\d)(?:\.(\d+))?)?(?: +([ap]m))?/;
const ZONE = / *(z|utc|gmt|[ecmp][sd]t)? *([+-]\d\d:?\d\d)?(?: \([\w ]*\))?$/;
const TIME = new RegExp(CLOCK.source + ZONE.source);

function minutesOf(offset = 'Z') {
  const size = offset.length > 1 ? offset.slice(1, 3) * 60 + Number(offset.slice(-2)) : 0;
  return offset[0] === '-' ? -size : size;
}

function timeOf([year, month, day], [hour = 0, minute = 0, second = 0, fraction = ''], offset) {
  const millisecond = Number(fraction.padEnd(3, '0').slice(0, 3));
  const time = ((hour * 60 + Number(minute)) * 60 + Number(second)) * 1000 + millisecond;
  if (month < 1 || month > 12 || day < 1 || day > 31 || minute > 59 || second > 59 || time > 86_400_000) return NaN;
  return new NativeDate(new NativeDate(0).setUTCFullYear(year, month - 1, day) + time - offset * 60_000).getTime();
}

const isDay = (number) => number >= 1 && number <= 31;

// Returns [year, month, day], or undefined for a form that is not known.
function dayOf(text) {
  const numeric = /^(\d{1,4})([-/.])(\d\d?)\2(\d{1,4})$/.exec(text);
  if (numeric) {
    const [first, , second, third] = numeric.slice(1).map(Number);
    return isDay(first) ? [third, first, second] : [first, second, third];
  }
  const named = /^(?:(\d\d?)[ -]([a-z]{3,9})\.?|([a-z]{3,9})\.? (\d\d?))(?:,? |-)(\d{4})$/
    .exec(text.replace(/^(mon|tue|wed|thu|fri|sat|sun)[a-z]*,? /, ''));
  const month = named && MONTHS.indexOf((named[2] ?? named[3]).slice(0, 3)) + 1;
  return month ? [Number(named[5]), month, Number(named[1] ?? named[4])] : undefined;
}

function parseInformal(given) {
  const text = given.trim().toLowerCase();
  if (/^(\D*|[1-9]\d{6,})$/.test(text)) return NaN;
  const time = TIME.exec(text);
  const day = dayOf(text.slice(0, time?.index));
  if (!day || /^0\d{3}/.test(text) || time?.[2] > 59 || time?.[3] > 59) {
    loader.refuse(`Date cannot read "${given}" as Node.js does. Use the form 2030-12-31T23:59:59Z.`);
  }
  if (day[0] < 100) day[0] += day[0] < 50 ? 2000 : 1900;
  const [, hour, minute, second, fraction, half, zone, offset] = time ?? [];
  if (half && hour > 12) return NaN;
  const clock = [half ? hour % 12 + (half === 'pm' ? 12 : 0) : hour, minute, second, fraction];
  return timeOf(day, clock, offset ? minutesOf(offset) : (ZONES[zone] ?? 0) * 60);
}

function parse(value) {
  const text = `${value}`;
  const iso = ISO.exec(text);
  if (!iso) return parseInformal(text);
  const [, year, month = 1, day = 1, hour, minute, second, fraction, offset] = iso;
  if (year < 100 && !(month >= 1 && month <= 12 && isDay(day))) return parseInformal(text);
  if (offset?.slice(1, 3) > 23 || offset?.slice(-2) > 59) return NaN;
  return timeOf([year, month, day], [hour, minute, second, fraction], minutesOf(offset));
}

function present() {
  const time = now();
  // No block has this time, so the code is being loaded. Packages may note it in passing.
  if (time === 0 && !loader.places(new Error())[0]?.includes('node_modules/')) {
    loader.refuse('there is no present time while the code is loaded. Read it inside a method.');
  }
  return time;
}

function argumentsOf(args) {
  if (args.length === 0) return [present()];
  return args.length === 1 && typeof args[0] === 'string' ? [parse(args[0])] : args;
}

Object.assign(NativeDate, { parse, now: present });
globalThis.Date = NativeDate.prototype.constructor = new Proxy(NativeDate, {
  construct: (type, args, target) => Reflect.construct(type, argumentsOf(args), target),
  apply: () => new NativeDate(present()).toString(),
});
for (const name of ['toString', 'toTimeString']) {
  const print = NativeDate.prototype[name];
  NativeDate.prototype[name] = function () {
    return print.call(this).replace(/GMT\+0000$/, '$& (Coordinated Universal Time)');
  };
}
