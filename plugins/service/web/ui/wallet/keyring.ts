// SPDX-License-Identifier: Apache-2.0
// Signs the wallet's accounts in. A customer sees only her own account, so each request carries
// the token of the account that it is about.
import {
  AccessError, Client, decodeTransaction, senderFor, senderOf, type AnySigner,
} from '@vtchain/client';
import { decodeSignIn, signIn } from '@vtchain/client/sign-in';
import { config } from '../common/config.js';
import {
  connectOptions, fetchWith, loadAccess, reloadAll, setKeyring, Store,
} from '../common/index.js';
import { canonical, currentAccount, keyAccounts, keysOf } from './accounts.js';
import { signHash } from './draft.js';
import { outbox } from './outbox.js';
import { contents, update, type SoleAccount } from './vault.js';

const LIFETIME_MAX_MS = 12 * 3_600_000;
/** The rest allows for nodes whose clocks differ. */
const LIFETIME_SHARE = 0.95;
/** After a refusal of its key, an account is not signed in again for so long. */
const REFUSAL_MS = 15_000;
/** The parameters that can name the account which a call is about, in order of precedence. */
const SUBJECTS = ['caller', 'sender', 'account', 'owner', 'address'];

interface Terms {
  /** Undefined if the node offers this wallet no sign-in. */
  audience?: string;
  /** All the audiences that the node accepts. */
  accepted: string[];
  /** The longest time for which a token is valid. */
  maxMs: number;
  /** How far the node's clock is ahead of this machine's, at most. */
  skewMs: number;
}

/** The accounts whose valid token the node has just refused. */
export const refusals = new Store<readonly string[]>([]);

/** The tokens of keys last until the wallet locks. Those of passkeys are in the vault. */
const tokens = new Map<string, Promise<string>>();
const replacements = new Map<string, number>();
const guests = new Map<string, AnySigner>();
let terms: Promise<Terms> | undefined;

async function askTerms(): Promise<Terms> {
  let skewMs = 0;
  const fetch = async (url: string, init: RequestInit) => {
    const askedMs = Date.now();
    const response = await fetchWith('', url, init);
    // The header is rounded down, and a token dated before a revocation would be void.
    skewMs = Date.parse(response.headers.get('Date') ?? '') + 1000 - askedMs || 0;
    return response;
  };
  const anonymous = new Client({ ...connectOptions('main'), fetch, timeoutMs: 0 });
  const access = await loadAccess(anonymous).catch((error: unknown) => {
    if (!(error instanceof AccessError)) throw error;
  });
  const accepted = access?.sign_in ?? [];
  // A node that names another site must not get a token that is valid there.
  const audience = [config.origin, location.origin].find((own) => accepted.includes(own!));
  const maxMs = Math.min(Number(access?.sign_in_max_ms || Infinity), LIFETIME_MAX_MS);
  return { audience, accepted, maxMs, skewMs };
}

export function loadTerms(): Promise<Terms> {
  return (terms ??= askTerms().catch((error: unknown) => {
    terms = undefined;
    throw error;
  }));
}

function signerFor(account: SoleAccount): AnySigner {
  const sender = senderFor(account.address, keysOf(account));
  return { sender, sign: (hash) => signHash(account, hash) };
}

async function makeToken(signer: AnySigner, audience: string): Promise<string> {
  const { maxMs, skewMs } = await loadTerms();
  const lifetimeMs = Math.floor(maxMs * LIFETIME_SHARE);
  return signIn(signer, audience, lifetimeMs, Date.now() + skewMs);
}

/** A passkey's token, or ''. Only its user can make a new one. */
export function storedToken(address: string): string {
  return contents.value?.tokens?.[address] ?? '';
}

function storeToken(address: string, token: string): void {
  update((old) => ({ tokens: { ...old.tokens, [address]: token } }));
}

/** Signs in to `audience`. A passkey then need not ask again for the wallet's own token. */
export async function signInTo(account: SoleAccount, audience: string): Promise<string> {
  const token = await makeToken(signerFor(account), audience);
  if (account.kind === 'passkey' && audience === (await loadTerms()).audience) {
    storeToken(account.address, token);
  }
  return token;
}

/** Lets a key that is not in the vault ask about its own account, until the wallet locks. */
export function admitGuest<S extends AnySigner>(signer: S): S {
  guests.set(senderOf(signer).address, signer);
  return signer;
}

async function tokenOf(address: string, audience: string): Promise<string> {
  if (refusals.value.includes(address)) return '';
  const own = contents.value && keyAccounts(contents.value).find((a) => a.address === address);
  const signer = own ? signerFor(own) : guests.get(address);
  if (!signer) return storedToken(address);
  if (!tokens.has(address)) tokens.set(address, makeToken(signer, audience).catch(() => ''));
  return tokens.get(address)!;
}

function subjectsOf(body: unknown): string[] {
  const isCall = typeof body === 'string' && body.startsWith('{');
  const { params = {} } = (isCall ? JSON.parse(body) : {}) as { params?: Record<string, string> };
  const raw = params.raw ?? outbox.value.find(({ id }) => id === params.id)?.raw;
  const finders = [
    () => decodeTransaction(raw!).sender,
    ...SUBJECTS.map((name) => () => canonical(params[name]!)),
  ];
  return finders.flatMap((find) => {
    try {
      return [find()];
    } catch {
      // The parameter is missing, or is no address.
      return [];
    }
  });
}

/** What is about none of the accounts goes with the chosen one, or with any that is signed in. */
async function tokenFor(body: unknown): Promise<string> {
  if (!contents.value) return '';
  const { audience } = await loadTerms();
  const wallet = contents.value;
  if (!audience || !wallet) return '';
  const all = [currentAccount(wallet), ...wallet.accounts].map(({ address }) => address);
  for (const address of [...subjectsOf(body), ...all]) {
    const token = await tokenOf(address, audience);
    if (token) return token;
  }
  return '';
}

/** A token that has expired or ended is replaced. If the new one fails too, the key is refused. */
async function forget(token: string): Promise<void> {
  const { address } = decodeSignIn(token);
  if (storedToken(address) === token) storeToken(address, '');
  else if ((await tokens.get(address)) !== token) return;
  tokens.delete(address);
  terms = undefined;
  if (performance.now() - (replacements.get(address) ?? -Infinity) < REFUSAL_MS) {
    refusals.set([...refusals.value, address]);
    setTimeout(() => refusals.set(refusals.value.filter((one) => one !== address)), REFUSAL_MS);
  }
  replacements.set(address, performance.now());
}

setKeyring({ tokenFor, forget });

let storedBefore = '';
contents.subscribe((wallet) => {
  if (!wallet) {
    for (const secrets of [tokens, replacements, guests]) secrets.clear();
    // This machine's clock may be set before the wallet is unlocked again.
    terms = undefined;
  }
  const stored = JSON.stringify(wallet?.tokens) ?? '';
  if (stored !== storedBefore) reloadAll();
  storedBefore = stored;
});
