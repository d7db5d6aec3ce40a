// SPDX-License-Identifier: Apache-2.0
// Makes and finds the accounts in the vault.
import {
  formatAddress,
  fromHex,
  InputError,
  Key,
  MultisigAccount,
  parseAddress,
  PASSKEY_SCHEME,
  senderOf,
  senderOfKey,
  toHex,
  type Sender,
  type Signer,
} from '@vtchain/client';
import { keyFromWords } from '@vtchain/client/recovery';
import { client } from '../common/index.js';
import type { Passkey } from './passkey.js';
import { t } from './strings.js';
import {
  contents, update, type Account, type Contents, type KeyAccount, type SoleAccount,
} from './vault.js';

const ACCOUNTS_MAX = 100;
/** Restoring stops after so many unused accounts in a row. */
const GAP_MAX = 3;

/** Both prefixes name the same account, so addresses are compared in this form. */
export function canonical(address: string): string {
  return formatAddress(parseAddress(address));
}

/** The address of zeros stands for nobody. */
export function isSomebody(address: string): boolean {
  return parseAddress(address).some(Boolean);
}

export function currentAccount({ accounts, current }: Contents): Account {
  return accounts.find(({ address }) => address === current) ?? accounts[0]!;
}

export function keyAccounts({ accounts }: Contents): KeyAccount[] {
  return accounts.filter((account) => account.kind === 'key');
}

export function signsAlone(account: Account): account is SoleAccount {
  return account.kind === 'key' || account.kind === 'passkey';
}

/** The account's keys as a sender of their own. Its address differs if they have taken over. */
export function keysOf(account: Exclude<Account, { kind: 'watch' }>): Sender {
  if (account.kind === 'multisig') return new MultisigAccount(account.policy).sender;
  if (account.kind === 'key') return senderOf(signerOf(account));
  return senderOfKey(PASSKEY_SCHEME, fromHex(account.publicKey));
}

/** Whether the account's address cannot be derived from its keys, so that no backup has it. */
export function isLinked(account: Account): boolean {
  return account.kind !== 'watch' && keysOf(account).address !== account.address;
}

/** The entry that has the key with this address, and by preference that key's own account. */
export function holderOf({ accounts }: Contents, key: string): Account | undefined {
  const wanted = canonical(key);
  const holders = accounts.filter((one) => one.kind !== 'watch' && keysOf(one).address === wanted);
  return holders.find(({ address }) => address === wanted) ?? holders[0];
}

export function passkeyAccount(name: string, passkey: Passkey): Account {
  const { address } = senderOfKey(PASSKEY_SCHEME, fromHex(passkey.publicKey));
  return { kind: 'passkey', name, address, ...passkey };
}

export function nameOf({ accounts, contacts }: Contents, address: string): string | undefined {
  const wanted = canonical(address);
  return [...accounts, ...contacts].find((known) => known.address === wanted)?.name;
}

export async function keyAccount(name: string, key: Key, index?: number): Promise<KeyAccount> {
  const secret = /^secret = (\w+)$/m.exec(await key.export(null))![1]!;
  const { address, scheme } = key;
  return { kind: 'key', name, address, scheme, publicKey: toHex(key.publicKey), secret, index };
}

export function wordsAccount(words: string, index: number, name?: string): Promise<KeyAccount> {
  const key = keyFromWords(words, index);
  return keyAccount(name || t('accountNumber', { number: index + 1 }), key, index);
}

export function nextIndex(value: Contents): number {
  const taken = keyAccounts(value).map(({ index }) => index);
  let index = 0;
  while (taken.includes(index)) index++;
  return index;
}

/** A name for an account that the user has not named. No other entry has it. */
export function unusedName({ accounts, contacts }: Contents): string {
  for (let number = accounts.length + 1; ; number++) {
    const name = t('accountNumber', { number });
    if (![...accounts, ...contacts].some((known) => known.name === name)) return name;
  }
}

/** A key or a list of signers may replace an account that was only watched. */
export function addAccount(account: Account, { select = true } = {}): void {
  update(({ accounts, current }) => {
    const old = accounts.find(({ address }) => address === account.address);
    if (old && (old.kind !== 'watch' || account.kind === 'watch')) {
      throw new InputError(t('accountExists', { name: old.name }));
    }
    if (accounts.length >= ACCOUNTS_MAX) throw new InputError(t('full', { max: ACCOUNTS_MAX }));
    return {
      accounts: [...accounts.filter((other) => other !== old), account],
      current: select ? account.address : current,
    };
  });
}

async function isUsed(chain: string, address: string): Promise<boolean> {
  const { nonce, balances } = await client(chain).call('account.get', { address });
  if (Number(nonce) > 0 || balances.some(({ amount }) => Number(amount) > 0)) return true;
  // The nonce does not count request ids. Only an indexing node has the history.
  const history = await client(chain).call('tx.list', { address, count: 1 }).catch(() => undefined);
  return Boolean(history?.txs.length);
}

/** Adds the later accounts of the words that some chain knows. `admit` signs each one in. */
export async function discoverAccounts(words: string, admit: (key: Key) => void): Promise<void> {
  const chains = await client().call('chain.list', {});
  for (let index = 1, gap = 0; gap < GAP_MAX; index++, gap++) {
    const account = await wordsAccount(words, index);
    admit(new Key(fromHex(account.secret), account.scheme));
    const uses = await Promise.all(chains.map(({ name }) => isUsed(name, account.address)));
    if (uses.includes(true) && contents.value?.words === words) {
      addAccount(account, { select: false });
      gap = -1;
    }
  }
}

/** Reads the secret from the vault, and so fails once the wallet is locked. */
export function secretOf(address: string): Uint8Array {
  const account = contents.value && keyAccounts(contents.value).find((a) => a.address === address);
  if (!account) throw new InputError(t('locked'));
  return fromHex(account.secret);
}

/**
 * Signs as the key's own address. The signer holds no secret, so work that goes on in the
 * background keeps none alive.
 */
export function signerOf({ address, scheme, publicKey }: KeyAccount): Signer {
  const sign = (hash: Uint8Array) => new Key(secretOf(address), scheme).sign(hash);
  return { scheme, publicKey: fromHex(publicKey), sign };
}
