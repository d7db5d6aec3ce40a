// SPDX-License-Identifier: Apache-2.0
// The one reader of the numbers that people type. Its rules are those of the command line, in
// core/base/typed_number.c. It also runs in an application's frame, which has no storage, so the
// caller names the language of the errors.
import { InputError } from '@vtchain/client/errors';
import type { Language } from './language.js';

const TEXT_MAX = 250;
/** Groups have three digits, or four as in China, or two before the last three as in India. */
const WHOLE = [
  /^(\d+(_\d+)*)?$/,
  /^[1-9]\d{0,2}([,.' ])\d{3}(\1\d{3})*$/,
  /^[1-9]\d{0,3}([,.' ])\d{4}(\1\d{4})*$/,
  /^[1-9]\d?([,.' ])(\d\d\1)+\d{3}$/,
];

export interface NumberRules {
  language: Language;
  /** The most decimal places that are not zero. */
  decimals?: number;
  /** What may follow the number, such as 'YUAN' or '%'. */
  symbol?: string;
}

/** Unlike NFKC, this leaves 10² and ① alone, so that they cannot pass for other numbers. */
export function foldTyped(text: string): string {
  return text.replace(/[\uff01-\uff5e]/g, (wide) => wide.normalize('NFKC'))
    .replaceAll('。', '.').replaceAll('\u2212', '-').replace(/\p{Cf}/gu, '')
    .replace(/[^\S\t\r\n]/g, ' ').trim();
}

function refuse({ language }: NumberRules, english: string, chinese: string): never {
  throw new InputError(language === 'zh' ? chinese : english);
}

const isWhole = (text: string) => WHOLE.some((form) => form.test(text));

/** Returns the whole part and the fraction. A mark that occurs twice separates groups. */
function split(text: string, decimals: number): [string, string] {
  const [, whole = '', mark, fraction = ''] = /^(.*)([.,])(\d+)$/.exec(text) ?? [];
  const isGroup = !mark || whole.includes(mark)
    || (mark === ',' && decimals === 0 && isWhole(text));
  return isGroup ? [text, ''] : [whole, fraction];
}

/** Refuses a number whose only separator may group digits or mark decimals. */
function checkMark(text: string, whole: string, fraction: string, rules: NumberRules): void {
  const { decimals = Infinity } = rules;
  const isAmbiguous = /^[1-9]\d*,\d{3,4}$/.test(text)
    || (decimals < 3 && /^[1-9]\d{0,2}\.\d{3}$/.test(text));
  if (!fraction || !isAmbiguous) return;
  const [large, places] = [whole + fraction, fraction.replace(/0+$/, '')];
  if (places.length > decimals) {
    // Whoever types 100.005 has most likely miscounted the places, and must not be sent to 100005.
    if (text.includes('.')) return;
    refuse(rules, `Enter at most ${decimals} decimal places, or ${large} without a separator.`,
      `最多可输入 ${decimals} 位小数；如指 ${large}，请勿使用分隔符。`);
  }
  const small = whole + (places && `.${places}`);
  refuse(rules, `${text} could mean two numbers. Enter ${large} or ${small}.`,
    `${text} 有两种读法，请输入 ${large} 或 ${small}。`);
}

/**
 * Returns the plain spelling, such as '-13500.5'. It never rounds or guesses. Without
 * `decimals` it keeps a fraction's zeros, so that a second reading can still refuse '50.000'.
 */
export function readNumber(typed: string, rules: NumberRules): string {
  const { decimals = Infinity, symbol } = rules;
  const whole = foldTyped(typed);
  const hasSymbol = symbol && whole.toLowerCase().endsWith(symbol.toLowerCase())
    // A symbol such as 5G must not take the last digit of the number.
    && (!/^[\d.,]/.test(symbol) || whole.at(-symbol.length - 1) === ' ');
  const text = hasSymbol ? whole.slice(0, -symbol.length).trimEnd() : whole;
  const unsigned = text.replace(/^[+-]/, '');
  const [digits, fraction] = text.length <= TEXT_MAX ? split(unsigned, decimals) : ['', ''];
  if (digits + fraction === '' || !isWhole(digits)) {
    const example = decimals === 0 ? '1250' : '1250.5';
    refuse(rules, `Enter a number such as ${example}.`, `请输入数字，例如 ${example}。`);
  }
  checkMark(unsigned, digits, fraction, rules);
  if (/[1-9]/.test(fraction.slice(decimals))) {
    if (decimals === 0) refuse(rules, 'Enter a whole number.', '请输入整数。');
    refuse(rules, `Enter at most ${decimals} decimal places.`, `最多可输入 ${decimals} 位小数。`);
  }
  const kept = fraction.slice(0, decimals);
  const plain = BigInt(digits.replace(/\D/g, '')) + (kept && `.${kept}`);
  return text[0] === '-' && /[1-9]/.test(plain) ? `-${plain}` : plain;
}

/** Like `readNumber`, but in steps of the last decimal place: '12.5' is 1250 with two places. */
export function readScaled(typed: string, rules: NumberRules & { decimals: number }): bigint {
  const [whole, fraction = ''] = readNumber(typed, rules).split('.');
  return BigInt(whole + fraction.padEnd(rules.decimals, '0'));
}

/** An amount in smallest units. It may be zero. */
export function readUnits(typed: string, rules: NumberRules & { decimals: number }): bigint {
  const units = readScaled(typed, rules);
  if (units < 0n) refuse(rules, 'An amount cannot be negative.', '金额不能为负。');
  if (units >> 128n > 0n) refuse(rules, 'This amount is too large.', '金额过大。');
  return units;
}
