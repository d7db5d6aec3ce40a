// SPDX-License-Identifier: Apache-2.0
// Recovery words (BIP 39) and their accounts (SLIP-0010), as `vtchain key restore` has them.
import { secp256k1 } from '@noble/curves/secp256k1.js';
import { hmac } from '@noble/hashes/hmac.js';
import { sha512 } from '@noble/hashes/sha2.js';
import { generateMnemonic, mnemonicToSeedSync, validateMnemonic } from '@scure/bip39';
import { wordlist as english } from '@scure/bip39/wordlists/english.js';
import { wordlist as chinese } from '@scure/bip39/wordlists/simplified-chinese.js';
import { concat, uint, utf8 } from './bytes.js';
import { InputError } from './errors.js';
import { Key, type Scheme } from './key.js';

const lists = { english, chinese };
export type WordLanguage = keyof typeof lists;

/** 'VT' in ASCII. SLIP-0044 has not assigned a number to VTChain. */
const COIN_TYPE = 22100;
const HARDENED = 2 ** 31;
const INPUT_MAX = 4096;
const COUNTS = [12, 15, 18, 21, 24];
/** No two English words share their first four letters. */
const PREFIX_MIN = 4;
const INVISIBLE = /[\u00ad\u200b-\u200f\u202a-\u202e\u2060\u2066-\u2069\ufeff]/g;
/** A number, a Chinese character, or a run of letters of any alphabet. */
const TOKENS = /\d+|[\u3400-\u9fff]|[a-zA-Z\u00c0-\u1fff]+/g;

export type WordsProblem =
  | { kind: 'word'; position: number; word: string; nearest?: string }
  | { kind: 'count'; count: number }
  | { kind: 'checksum' };

function describe(problem: WordsProblem): string {
  if (problem.kind === 'count') {
    return `there are ${problem.count} words, but 12, 15, 18, 21 or 24 are needed`;
  }
  if (problem.kind === 'checksum') {
    return 'the words do not fit their checksum: one is wrong, or their order is';
  }
  const hint = problem.nearest ? `the nearest one is '${problem.nearest}'`
    : 'the list has simplified Chinese characters only';
  return `word ${problem.position}, '${problem.word}', is not a recovery word; ${hint}`;
}

export class WordsError extends InputError {
  override name = 'WordsError';

  constructor(readonly problem: WordsProblem) {
    super(describe(problem));
  }
}

/** Returns new words, with one space between them. */
export function generateWords(language: WordLanguage = 'english', count: 12 | 24 = 12): string {
  return generateMnemonic(lists[language], (count / 3) * 32);
}

/** The edit distance, except that two swapped letters are nearer than anything else. */
function distance(word: string, candidate: string): number {
  let row = Array.from({ length: candidate.length + 1 }, (_, i) => i);
  for (const letter of word) {
    const next = [row[0]! + 1];
    [...candidate].forEach((other, i) =>
      next.push(Math.min(row[i]! + Number(letter !== other), row[i + 1]! + 1, next[i]! + 1)));
    row = next;
  }
  const sorted = (text: string) => [...text].sort().join('');
  return row.at(-1) === 2 && sorted(word) === sorted(candidate) ? 0 : row.at(-1)!;
}

function lookUp(list: string[], word: string, position: number): string {
  const found = list.find((known) =>
    word.length < PREFIX_MIN ? known === word : known.startsWith(word));
  if (found) return found;
  const distances = list === english ? list.map((known) => distance(word, known)) : [];
  const nearest = list[distances.indexOf(Math.min(...distances))];
  throw new WordsError({ kind: 'word', position, word, nearest });
}

/** Words that were copied from a card with columns follow their numbers. */
function split(text: string): string[] {
  const tokens = text.replace(INVISIBLE, '')
    .replace(/[！-～]/g, (wide) => String.fromCharCode(wide.charCodeAt(0) - 0xfee0))
    .match(TOKENS) ?? [];
  const typed = tokens.flatMap((token, i) =>
    /\d/.test(token) ? [] : [{ word: token.toLowerCase(), number: Number(tokens[i - 1]) }]);
  const numbered = typed.map((_, i) => typed.find(({ number }) => number === i + 1));
  return (numbered.every(Boolean) ? numbered : typed).map((entry) => entry!.word);
}

/** Reads words as people type them, and returns their standard form or throws a WordsError. */
export function parseWords(text: string): string {
  if (text.length > INPUT_MAX) {
    throw new InputError(`recovery words are a text of at most ${INPUT_MAX} characters`);
  }
  const typed = split(text);
  const isChinese = 2 * typed.filter((word) => word >= '\u3400').length > typed.length;
  const list = isChinese ? chinese : english;
  // A wrong word comes first, because a split one also spoils the count.
  const words = typed.length > 24 ? typed : typed.map((word, i) => lookUp(list, word, i + 1));
  if (!COUNTS.includes(words.length)) throw new WordsError({ kind: 'count', count: words.length });
  if (!validateMnemonic(words.join(' '), list)) throw new WordsError({ kind: 'checksum' });
  return words.join(' ');
}

/** Follows a path whose steps are all hardened. */
export function deriveSecret(seed: Uint8Array, scheme: Scheme, path: number[]): Uint8Array {
  const { Fn } = secp256k1.Point;
  let node = hmac(sha512, utf8(scheme === 'schnorr' ? 'Bitcoin seed' : 'ed25519 seed'), seed);
  for (const step of path) {
    if (step < 0) throw new InputError(`${step} is not the number of an account`);
    const key = node.subarray(0, 32);
    const data = concat(Uint8Array.of(0), key, uint(HARDENED + step, 4).reverse());
    node = hmac(sha512, node.subarray(32), data);
    if (scheme === 'schnorr') {
      node.set(Fn.toBytes(Fn.add(Fn.fromBytes(key), Fn.fromBytes(node.subarray(0, 32)))));
    }
  }
  return node.slice(0, 32);
}

/** Returns the key m/44'/22100'/account'. */
export function keyFromWords(words: string, account = 0, scheme: Scheme = 'schnorr'): Key {
  const seed = mnemonicToSeedSync(parseWords(words));
  return new Key(deriveSecret(seed, scheme, [44, COIN_TYPE, account]), scheme);
}
