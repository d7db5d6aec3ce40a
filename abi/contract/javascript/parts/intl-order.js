// SPDX-License-Identifier: Apache-2.0
//
// Intl.Collator and localeCompare. Texts are compared by their letters, then by
// their accents, and then by their case.
import { choice, define, localeOf, refuse } from './intl.js';

const root = localeOf('order', 'und');
const LEVELS = { variant: [0, 1, 2], base: [0], accent: [0, 1], case: [0, 3] };
// Letters that count as others. U+036F stands for an accent that follows all real ones.
const EXPANSIONS = {
  ß: 's\u036fs', æ: 'a\u036fe', œ: 'o\u036fe', ð: 'd\u036f', ø: 'o\u0338', đ: 'd\u0335', ł: 'l\u0335',
};
const VARIANTS = { '\u00a0': ' ', 'ς': 'σ' };
// Each letter leaves room for those that a language sorts right after it.
const STEP = 8;
const weightOf = (letter) => (root.letters.indexOf(letter) + 1) * STEP;
const [FIRST_SYMBOL, ZERO, NINE] = ['`', '0', '9'].map(weightOf);
const HAN = 1e6;

// Chinese characters come last, in runs of code points. In Chinese they precede the letters.
function hanWeight(character, { han }) {
  if (han) return han.includes(character) ? NINE + (han.indexOf(character) + 1) / HAN : 0;
  for (let i = 0; i < root.runs.length; i += 2) {
    if (character >= root.runs[i] && character <= root.runs[i + 1]) return HAN * (i + 1) + character.charCodeAt(0);
  }
  return 0;
}

// Returns rows of [letter's weight, accent's weight, case's weight].
function elementsOf(character, locale) {
  const lower = character.toLowerCase();
  const rank = lower !== character ? 3 : character in VARIANTS ? 4 : 1;
  const letter = VARIANTS[lower] ?? lower;
  const lacking = () => refuse(`the character U+${character.codePointAt(0).toString(16)} in comparisons`);
  const tailored = locale.after?.find((letters) => letters.includes(letter));
  if (tailored) return [[weightOf(tailored[0]) + tailored.indexOf(letter), 1, rank]];
  // Russian puts its own script before the Latin one.
  const placed = (part) => (locale.isCyrillic && /[а-я]/.test(part) ? NINE + weightOf(part) / HAN : weightOf(part));
  if (root.letters.includes(letter)) return [[placed(letter), 1, rank]];
  if (/[\u4e00-\u9fa5]/.test(letter) && locale.han !== '') return [[hanWeight(letter, locale) || lacking(), 1, 1]];
  // A language with letters of its own may treat any other accent in its own way.
  if (locale.accented?.includes(letter) === false || character === 'ẞ') lacking();
  return Array.from(EXPANSIONS[letter] ?? letter.normalize('NFD'), (part, i) => {
    if (i > 0 && root.marks.includes(part)) return [0, 2 + root.marks.indexOf(part), 1];
    return root.letters.includes(part) ? [placed(part), 1, rank] : lacking();
  });
}

const known = new Map();

function compareLists(a, b) {
  let i = 0;
  while (i < a.length && a[i] === b[i]) i++;
  return Math.sign((a[i] ?? 0) - (b[i] ?? 0));
}

class Collator {
  #locale;
  #options;
  #keys = new Map();

  constructor(locales, options = {}) {
    this.#locale = localeOf('order', locales);
    choice(options, 'usage', ['sort']);
    choice(options, 'collation', [undefined]);
    this.#options = {
      levels: LEVELS[choice(options, 'sensitivity', Object.keys(LEVELS))],
      isUpperFirst: choice(options, 'caseFirst', ['false', 'lower', 'upper']) === 'upper',
      isNumeric: Boolean(options.numeric),
      skipsPunctuation: Boolean(options.ignorePunctuation),
    };
    if (!known.has(this.#locale)) known.set(this.#locale, new Map());
  }

  #elements(piece) {
    if (this.#options.isNumeric && /^\d/.test(piece)) {
      const digits = piece.replace(/^0+(?=\d)/, '');
      return [[ZERO, 1, 1], [digits.length, 0, 0], ...Array.from(digits, (digit) => [1 + Number(digit), 0, 0])];
    }
    const cache = known.get(this.#locale);
    if (!cache.has(piece)) cache.set(piece, elementsOf(piece, this.#locale));
    const rows = cache.get(piece);
    return this.#options.skipsPunctuation && rows[0][0] < FIRST_SYMBOL ? [] : rows;
  }

  // Returns the weights of all levels, with a zero after each level.
  #key(text) {
    if (this.#keys.has(text)) return this.#keys.get(text);
    const { levels, isNumeric, isUpperFirst } = this.#options;
    const pieces = text.normalize().match(isNumeric ? /\d+|[^]/gu : /[^]/gu) ?? [];
    const rows = pieces.flatMap((piece) => this.#elements(piece));
    const weights = (level) => rows.map((row) => {
      if (level < 2) return row[level];
      const rank = level === 2 ? row[2] : row[0] && row[2] && (row[2] === 3 ? 3 : 1);
      return isUpperFirst && rank === 3 ? 0.5 : rank;
    });
    const key = levels.flatMap((level) => [...weights(level).filter(Boolean), 0]);
    this.#keys.set(text, key);
    return key;
  }

  get compare() {
    return (a, b) => (`${a}` === `${b}` ? 0 : compareLists(this.#key(`${a}`), this.#key(`${b}`)));
  }

  resolvedOptions() { refuse('resolvedOptions of Collator'); }
}
define('Collator', Collator);

const comparers = new Map();
// Such texts, as addresses and ids often are, have the order of their code units.
const SIMPLE = /^[0-9a-z]*$/;

String.prototype.localeCompare = function (other, locales, options) {
  const [a, b] = [`${this}`, `${other}`];
  if (locales === undefined && options === undefined && SIMPLE.test(a + b)) return a < b ? -1 : Number(a > b);
  const id = JSON.stringify([locales, options]);
  if (!comparers.has(id)) comparers.set(id, new Collator(locales, options).compare);
  return comparers.get(id)(a, b);
};
