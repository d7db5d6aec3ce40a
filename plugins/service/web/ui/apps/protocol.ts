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
  /** The manifest's section of that name; `termsOf` checks it. */
  enrolment?: unknown;
}

/** Where the user stands with an application that takes requests to join. */
export interface Standing {
  state: 'none' | 'waiting' | 'approved' | 'declined' | 'revoked' | 'expired';
  /** All that the account has. */
  roles: string[];
  requested: string[];
  reason: string | null;
}

export interface Settings {
  account: string | null;
  language: 'en' | 'zh';
  theme: 'light' | 'dark';
  /** False while events do not arrive. */
  live: boolean;
}

/** The content of the folder `web`, by the paths inside it. */
export type Files = ReadonlyMap<string, Uint8Array>;

/** The frame's only window message: it has loaded, and waits for Start. */
export interface Ready {
  protocol: typeof PROTOCOL;
  ready: true;
}

/** The client's only window message. It carries the port for all others. */
export interface Start {
  protocol: typeof PROTOCOL;
  app: Index;
  files: Files;
  settings: Settings;
  route: string;
}

/** The page has another route: its `location.hash`. With `isNew`, Back returns to the last. */
export interface Moved {
  route: string;
  isNew: boolean;
}

export const FILE_METHODS = [
  'file', 'fileInfo', 'upload', 'erase',
  'readerKey', 'publishReaderKey', 'readers', 'grant', 'revoke',
] as const;

export type FileMethodName = (typeof FILE_METHODS)[number];

export const METHODS = [
  ...FILE_METHODS,
  'connect', 'ask', 'call', 'balance', 'format', 'proof', 'save',
  'asset', 'quote', 'proveStorage', 'transfer', 'enrol', 'enrolment',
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
  | { type: 'route'; data: string }
  | { type: 'enrolment'; data: Standing }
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
      /** Of its block, in milliseconds. */
      time: number;
    };
  };
