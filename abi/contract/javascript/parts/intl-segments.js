// SPDX-License-Identifier: Apache-2.0
//
// Intl.Segmenter, for the characters that a reader sees (Unicode's grapheme clusters).
import { choice, define, refuse } from './intl.js';

const EXTEND = '[\\p{Grapheme_Extend}\\p{Emoji_Modifier}]';
const CLUSTER = new RegExp(
  `\\r\\n|(?!${EXTEND}|\\u200d)[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]|` +
  `(?:\\p{Regional_Indicator}{2}|\\p{Extended_Pictographic}(?:${EXTEND}*\\u200d\\p{Extended_Pictographic})*|[^])` +
  `(?:${EXTEND}|\\u200d)*`,
  'gu',
);
// The scripts of South and Southeast Asia, Korean jamo and some Arabic signs have further rules.
const COMPLEX = /[\u0600-\u0605\u06dd\u070f\u0890-\u1cff\ua800-\uabff\ud7b0-\ud7ff]|[\u{11000}-\u{1d3ff}]/u;

define('Segmenter', class {
  constructor(_, options = {}) {
    choice(options, 'granularity', ['grapheme']);
  }

  segment(text) {
    const input = `${text}`;
    if (COMPLEX.test(input)) refuse(`the segments around U+${COMPLEX.exec(input)[0].codePointAt(0).toString(16)}`);
    const all = () => Array.from(input.matchAll(CLUSTER), ({ 0: segment, index }) => ({ segment, index, input }));
    return {
      [Symbol.iterator]: () => all().values(),
      containing: (at = 0) => all().find(({ segment, index }) => at >= index && at < index + segment.length),
    };
  }
});
