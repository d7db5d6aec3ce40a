// SPDX-License-Identifier: Apache-2.0
// Reads what people type and the files that they choose. Errors are in the page's language.
import { aliasOf, InputError, Key } from '@vtchain/client';
import { parseWords, WordsError } from '@vtchain/client/recovery';
import { language } from '../common/language.js';
import { readUnits } from '../common/numbers.js';
import { canonical, holderOf, keysOf } from './accounts.js';
import { t } from './strings.js';
import { contents, type Contact } from './vault.js';

const FILE_MAX = 4 << 20;
const PASSWORD_MIN = 8;

/** Replaces full-width characters, and drops spaces and invisible characters. */
export function fold(text: string): string {
  return text.normalize('NFKC').replace(/[\s\p{Cf}]/gu, '');
}

/** Names are the same if only their case, width or spaces differ. */
export function isSameName(first: string, second: string): boolean {
  return fold(first).toLowerCase() === fold(second).toLowerCase();
}

export function readAddress(text: string): string {
  try {
    return canonical(aliasOf(fold(text)).toLowerCase());
  } catch {
    throw new InputError(t('badAddress'));
  }
}

/** An address comes first, so that no name can stand for another one's address. */
export function canBeName(text: string): boolean {
  return /[^\p{Default_Ignorable_Code_Point}\p{Cc}]/u.test(fold(text))
    && !/^(v[ts]1|0x)\w{40}$/i.test(fold(text));
}

function findNamed(text: string): Contact | undefined {
  if (!canBeName(text)) return undefined;
  const { accounts, contacts } = contents.value!;
  const named = [...contacts, ...accounts].filter(({ name }) => isSameName(name, text));
  if (new Set(named.map(({ address }) => address)).size > 1) throw new InputError(t('sameName'));
  return named.at(-1);
}

export function readRecipient(text: string): string {
  return findNamed(text)?.address ?? readAddress(text);
}

/**
 * Returns the own address of a key. As a key, an account's address means its original key, which
 * may have been replaced, so a name counts only if the wallet has the key behind it.
 */
export function readKey(text: string): string {
  const wallet = contents.value!;
  const named = findNamed(text);
  if (named) {
    const account = wallet.accounts.find((one) => one === named);
    if (account && account.kind !== 'watch') return keysOf(account).address;
    throw new InputError(t('nameIsNoKey', { name: named.name }));
  }
  const key = readAddress(text);
  const linked = wallet.accounts.find(({ kind, address }) => kind !== 'watch' && address === key);
  if (linked && !holderOf(wallet, key)) {
    throw new InputError(t('addressIsNoKey', { name: linked.name }));
  }
  return key;
}

export function readAmount(text: string, decimals: number): bigint {
  const units = readUnits(text, { decimals, language: language.value });
  if (units === 0n) throw new InputError(t('badAmount'));
  return units;
}

export function readWords(text: string): string {
  try {
    return parseWords(text);
  } catch (error) {
    if (!(error instanceof WordsError)) throw error;
    const { problem } = error;
    if (problem.kind === 'checksum') throw new InputError(t('wordsChecksum'));
    if (problem.kind === 'count') throw new InputError(t('wordsCount', problem));
    const { position, word, nearest = '' } = problem;
    throw new InputError(t(nearest ? 'wrongWord' : 'wrongCharacter', { position, word, nearest }));
  }
}

export function readNewPassword(password: string, again: string): string {
  if (password.length < PASSWORD_MIN) throw new InputError(t('passwordHelp'));
  if (password !== again) throw new InputError(t('passwordsDiffer'));
  return password;
}

/** Takes UTF-8 and, as Windows tools write it, UTF-16 with a byte-order mark. */
export async function readText(file: File | undefined): Promise<string> {
  if (!file) throw new InputError(t('chooseFile'));
  if (file.size > FILE_MAX) throw new InputError(t('fileTooLarge', { name: file.name }));
  const bytes = new Uint8Array(await file.arrayBuffer());
  const encoding = bytes[0] === 0xff ? 'utf-16le' : bytes[0] === 0xfe ? 'utf-16be' : 'utf-8';
  try {
    return new TextDecoder(encoding, { fatal: true }).decode(bytes);
  } catch {
    throw new InputError(t('fileNotText', { name: file.name }));
  }
}

export async function readKeyFile(file: File | undefined, password: string): Promise<Key> {
  const lines = (await readText(file))
    .split(/[\r\n]/)
    .map((line) => line.trim())
    .filter(Boolean);
  try {
    return await Key.parse(lines.join('\n'), password);
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    const isEncrypted = lines.some((line) => line.startsWith('salt = '));
    throw new InputError(t(isEncrypted ? 'keyFilePassword' : 'notKeyFile', { name: file!.name }));
  }
}

/** The name of a file without its ending. */
export function stemOf(file: File): string {
  return file.name.replace(/\.[^.]*$/, '').slice(0, 60) || file.name;
}
