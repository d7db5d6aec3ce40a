// SPDX-License-Identifier: Apache-2.0
// The wallet's keys, names and settings, as one encrypted entry of the browser's storage.
import { gcm } from '@noble/ciphers/aes.js';
import { scryptAsync } from '@noble/hashes/scrypt.js';
import { randomBytes } from '@noble/hashes/utils.js';
import { fromHex, InputError, toHex, type MultisigPolicy, type Scheme } from '@vtchain/client';
import { utf8 } from '@vtchain/client/bytes';
import { Store, useStore } from '../common/index.js';
import { rewriteStored } from '../common/store.js';
import type { Passkey } from './passkey.js';
import { t } from './strings.js';

const ENTRY = 'vtchain.wallet';
export const NOTICES = 'notices.';
const VERSION = 1;
const SCRYPT = { N: 2 ** 16, r: 8, p: 1, dkLen: 32 };

export interface Contact {
  name: string;
  /** The `vt1...` form. */
  address: string;
}

/** If the account's key was replaced, `address` is not the address of `publicKey`. */
export interface KeyAccount extends Contact {
  kind: 'key';
  scheme: Scheme;
  publicKey: string;
  secret: string;
  /** Its number in the derivation from the recovery words; an imported key has none. */
  index?: number;
}

export interface PasskeyAccount extends Contact, Passkey {
  kind: 'passkey';
}

/** An account for which this wallet signs alone. */
export type SoleAccount = KeyAccount | PasskeyAccount;

export type Account =
  | SoleAccount
  | (Contact & { kind: 'watch' })
  | (Contact & { kind: 'multisig'; policy: MultisigPolicy });

/** A site that gets this account without a question, once the wallet is unlocked. */
export interface Site {
  origin: string;
  address: string;
  maySignIn: boolean;
}

export interface Contents {
  words?: string;
  accounts: Account[];
  /** The address of the account on display. */
  current: string;
  contacts: Contact[];
  idleMinutes: number;
  /** Encrypts the outbox and the notices, which therefore outlast a change of the password. */
  outboxKey?: string;
  /** The sign-in tokens of passkeys, by account. */
  tokens?: Record<string, string>;
  sites?: Site[];
}

interface Sealed {
  version: number;
  salt: string;
  nonce: string;
  data: string;
}

interface Session {
  salt: string;
  key: Uint8Array;
}

export const hasWallet = new Store(localStorage.getItem(ENTRY) !== null);
/** Null while the wallet is locked. */
export const contents = new Store<Contents | null>(null);

const otherWindows = new BroadcastChannel(ENTRY);
let session: Session | undefined;
let lastActive = 0;

/** For the views that are only shown while the wallet is unlocked. */
export function useContents(): Contents {
  return useStore(contents)!;
}

function read(): Sealed {
  try {
    const sealed = JSON.parse(localStorage.getItem(ENTRY)!) as Sealed;
    if (sealed.version === VERSION) return sealed;
  } catch {
    // A damaged entry gets the same advice as one of another version.
  }
  throw new InputError(t('vaultDamaged'));
}

function decrypt({ key }: Session): Contents {
  const { nonce, data } = read();
  try {
    const plain = gcm(key, fromHex(nonce)).decrypt(fromHex(data));
    return JSON.parse(new TextDecoder().decode(plain)) as Contents;
  } catch {
    throw new InputError(t('wrongPassword'));
  }
}

function write({ salt, key }: Session, value: Contents): void {
  const nonce = randomBytes(12);
  const data = toHex(gcm(key, nonce).encrypt(utf8(JSON.stringify(value))));
  const sealed: Sealed = { version: VERSION, salt, nonce: toHex(nonce), data };
  localStorage.setItem(ENTRY, JSON.stringify(sealed));
}

async function stretch(password: string, salt = toHex(randomBytes(16))): Promise<Session> {
  // Input methods differ in how they encode the same characters.
  return { salt, key: await scryptAsync(utf8(password.normalize('NFKC')), fromHex(salt), SCRYPT) };
}

function begin(opened: Session): void {
  const value = decrypt(opened);
  session = opened;
  lastActive = Date.now();
  contents.set(value);
  hasWallet.set(true);
}

export async function create(password: string, value: Contents): Promise<void> {
  const opened = await stretch(password);
  if (localStorage.getItem(ENTRY) !== null) throw new InputError(t('vaultExists'));
  write(opened, value);
  begin(opened);
  // Otherwise a browser that is short of space may drop the storage.
  void navigator.storage?.persist();
}

export async function unlock(password: string): Promise<void> {
  begin(await stretch(password, read().salt));
}

/** Throws unless this is the wallet's password. */
export async function checkPassword(password: string): Promise<void> {
  decrypt(await stretch(password, read().salt));
}

export async function changePassword(old: string, password: string): Promise<void> {
  const [before, after] = [await stretch(old, read().salt), await stretch(password)];
  write(after, decrypt(before));
  begin(after);
}

/** Starts from what is stored, so that it never undoes the change of another window. */
export function update(change: (value: Contents) => Partial<Contents>): void {
  if (!session) throw new InputError(t('locked'));
  const old = decrypt(session);
  const value = { ...old, ...change(old) };
  write(session, value);
  contents.set(value);
}

/** The key for what the wallet stores outside of the vault. It is made at first use. */
export function storageKey(): string {
  if (!contents.value?.outboxKey) {
    update(({ outboxKey }) => ({ outboxKey: outboxKey ?? toHex(randomBytes(32)) }));
  }
  return contents.value!.outboxKey!;
}

function lockHere(): void {
  session?.key.fill(0);
  session = undefined;
  contents.set(null);
}

/** Locks every window of the wallet. */
export function lock(): void {
  lockHere();
  otherWindows.postMessage('lock');
}

export function erase(): void {
  localStorage.removeItem(ENTRY);
  hasWallet.set(false);
  lock();
  rewriteStored(NOTICES, () => undefined);
}

/** It compares times, because timers stand still while a computer sleeps. */
function lockIfIdle(): void {
  const limit = (contents.value?.idleMinutes ?? Infinity) * 60_000;
  if (Date.now() - lastActive >= limit) lockHere();
}

otherWindows.onmessage = lockHere;
setInterval(lockIfIdle, 1000);
for (const type of ['pointerdown', 'keydown', 'wheel']) {
  addEventListener(
    type,
    () => {
      lockIfIdle();
      lastActive = Date.now();
    },
    { capture: true, passive: true },
  );
}
addEventListener('storage', ({ key }) => {
  if (key !== ENTRY && key !== null) return;
  try {
    if (session) contents.set(decrypt(session));
  } catch {
    // Another window has changed the password or erased the wallet.
    lockHere();
  }
  hasWallet.set(localStorage.getItem(ENTRY) !== null);
});
