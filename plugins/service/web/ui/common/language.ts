// SPDX-License-Identifier: Apache-2.0
import { stored } from './store.js';

export type Language = 'en' | 'zh';
export type Pair = readonly [english: string, chinese: string];

export const language = stored<Language>('language', /^zh/.test(navigator.language) ? 'zh' : 'en');

/** The tag for `Intl` and for the attribute `lang`. */
export function locale(): string {
  return language.value === 'zh' ? 'zh-CN' : 'en-GB';
}

export function pick([english, chinese]: Pair): string {
  return language.value === 'zh' ? chinese : english;
}

/** Returns the function that translates a key and fills in each `{name}`. */
export function catalogue<K extends string>(strings: Record<K, Pair>) {
  return (key: K, values: Record<string, string | number | bigint> = {}): string =>
    pick(strings[key]).replace(/\{(\w+)\}/g, (all, name: string) => String(values[name] ?? all));
}

/** Translates names that come from a node. A name that this release lacks is shown as it is. */
export function glossary<K extends string = string>(names: Record<K, Pair>) {
  return (name: string): string =>
    Object.hasOwn(names, name) ? pick(names[name as K]) : name.replaceAll('_', ' ');
}
