// SPDX-License-Identifier: Apache-2.0
// The messages between the client and the sandbox of an application.

export const PROTOCOL = 'vtchain-app/1';

/** The file `web/app.json` of a bundle. */
export interface Index {
  name: string;
  version: string;
  title: string;
  chain: string;
  chain_id: string;
  contracts: Record<string, { address: string; package: string }>;
}

export interface Settings {
  account: string | null;
  language: 'en' | 'zh';
  theme: 'light' | 'dark';
}

/** The content of the folder `web`, by the paths inside it. */
export type Files = ReadonlyMap<string, Uint8Array>;

/** The only window message. It carries the port for all others. */
export interface Start {
  protocol: typeof PROTOCOL;
  app: Index;
  files: Files;
  settings: Settings;
}

export const FILE_METHODS = [
  'file', 'fileInfo', 'upload', 'erase',
  'readerKey', 'publishReaderKey', 'readers', 'grant', 'revoke',
] as const;

export type FileMethodName = (typeof FILE_METHODS)[number];

export const METHODS = [
  ...FILE_METHODS,
  'connect', 'ask', 'call', 'balance', 'format', 'proof', 'save',
  'asset', 'quote', 'proveStorage', 'transfer',
] as const;

export type MethodName = (typeof METHODS)[number];

export interface Request {
  id: number;
  method: MethodName;
  params: unknown[];
}

export interface Failure {
  reason: string;
  message: string;
}

export type Answer = { id: number } & ({ result: unknown } | { error: Failure });

export type Notification =
  | { type: 'change'; data: Settings }
  | { type: 'transaction'; data: { id: string | null; height: number } }
  | {
    type: 'event';
    data: {
      contract: string;
      name: string;
      fields: unknown;
      /** Null for a contract's timer. */
      transaction: string | null;
      height: number;
    };
  };
