// SPDX-License-Identifier: Apache-2.0
//
// What Node.js and QuickJS have beyond the library of Debian's TypeScript.
/* eslint-disable @typescript-eslint/no-explicit-any -- These values have types only at run time. */
declare module 'node:*';
declare module 'vtchain' {
  export const cell: any, chain: any, event: any, map: any, remote: any;
  export class ContractError extends Error {}
}
declare var console: any, process: any, URL: any;
interface ImportMeta { url: string }

declare function vtRequest(operation: number, text: string): string;
declare function vtShortcut(name: string): (...parts: any[]) => any;
declare var vtGeneral: ((...parts: any[]) => any)[];
declare var vtCall: (...input: string[]) => void;
declare var vtExplain: (error: any) => string;
interface BigInt { toJSON(): string }
interface ErrorConstructor { captureStackTrace(error: Error, above: any): void }
interface IterableIterator<T> { map(change: (item: T) => any): any }
interface String { toWellFormed(): string }
interface Uint8Array { toHex(): string; toJSON(): string }
interface Uint8ArrayConstructor { fromHex(text: string): Uint8Array }
