// SPDX-License-Identifier: Apache-2.0
import { Client, type ClientOptions, type Fetch } from '@vtchain/client';
import { rewriteStored, Store, stored } from './store.js';

const PROBE_MS = 1000;
const PROBE_TIMEOUT_MS = 5000;
/** What a proxy answers for a node that it cannot reach. */
const GATEWAY_ERRORS = [502, 503, 504];

const UNAUTHORIZED = 401;
/** Enough to replace a session's token, and then a keyring's twice. */
const ATTEMPTS_MAX = 4;

/** A page's own source of tokens, for the time in which the origin has no session. */
export interface Keyring {
  /** Returns the token for a request with this body, or ''. */
  tokenFor(body: unknown): Promise<string> | string;
  /** The node has refused this token. */
  forget?(token: string): Promise<void>;
}

/** The bearer token of the session that all tabs of the origin share; '' for none. */
export const token = stored<string>('token', '');
type Ending = 'expired' | 'revoked' | 'signedOut';
/** How the last session ended. */
export const ending = stored<'' | Ending>('ending', '');
export const isAway = new Store(false);
/** Changes whenever earlier answers may be wrong: the node is back, or the token is new. */
export const session = new Store(0);

const clients = new Map<string, Client>();
let isProbing = false;
let keyring: Keyring | undefined;

token.subscribe(() => {
  clients.clear();
  reloadAll();
});
isAway.subscribe((away) => away || reloadAll());

export function reloadAll(): void {
  session.set(session.value + 1);
}

export function setKeyring(own: Keyring): void {
  keyring = own;
}

export function beginSession(bearer: string): void {
  ending.set('');
  token.set(bearer);
}

export function endSession(how: Ending): void {
  ending.set(how);
  token.set('');
  // The next user of this browser must not find the notices of inbox.ts.
  if (how === 'signedOut') {
    rewriteStored('inbox.', (text) => JSON.stringify({ ...JSON.parse(text) as object, notes: [] }));
  }
}

async function answers(): Promise<boolean> {
  const body = JSON.stringify({ jsonrpc: '2.0', id: 1, method: 'chain.list' });
  const headers = { 'Content-Type': 'application/json' };
  const signal = AbortSignal.timeout(PROBE_TIMEOUT_MS);
  const response = await fetch('/rpc', { method: 'POST', headers, body, signal }).catch(() => null);
  return response !== null && !GATEWAY_ERRORS.includes(response.status);
}

/** One failed request proves little, so a second one decides whether the node is away. */
export async function checkNode(): Promise<void> {
  if (isProbing) return;
  isProbing = true;
  while (!(await answers())) {
    isAway.set(true);
    await new Promise((resolve) => setTimeout(resolve, PROBE_MS));
  }
  isProbing = false;
  isAway.set(false);
}

/** `fetch` for the page's own origin, with this token. It notices when the node is away. */
export async function fetchWith(bearer: string, url: string, init: RequestInit): Promise<Response> {
  // The SDK would follow a pruned answer, but the service has asked the archives already.
  if (new URL(url, location.href).origin !== location.origin) {
    throw new TypeError('a page contacts only its own origin');
  }
  try {
    const headers = new Headers(init.headers);
    // A client that is still in use may be older than the session.
    if (bearer) headers.set('Authorization', `Bearer ${bearer}`);
    else headers.delete('Authorization');
    const response = await fetch(url, { ...init, headers });
    if (GATEWAY_ERRORS.includes(response.status)) void checkNode();
    return response;
  } catch (error) {
    if (!init.signal?.aborted) void checkNode();
    throw error;
  }
}

/** `fetchWith` the present token. If the node refuses that, it asks again without it. */
export const nodeFetch: Fetch = async (url, init) => {
  for (let attempt = 1; ; attempt++) {
    const shared = token.value;
    const bearer = shared || ((await keyring?.tokenFor(init.body)) ?? '');
    const response = await fetchWith(bearer, url, init);
    if (response.status !== UNAUTHORIZED || !bearer || attempt === ATTEMPTS_MAX) return response;
    const isRevoked = /certificate was revoked/.test(await response.text().catch(() => ''));
    if (!shared) await keyring?.forget?.(bearer);
    else if (shared === token.value) endSession(isRevoked ? 'revoked' : 'expired');
  }
};

/** The options for a `Client` or a `LightClient` that talks to the page's own node. */
export function connectOptions(chain: string): ClientOptions {
  return {
    nodes: [location.origin], chain, token: token.value || undefined, fetch: nodeFetch,
    // A page has no other node, must show a chain that has stopped, and reports outages itself.
    allowStale: true, onOutage: () => undefined,
  };
}

/** Returns the shared client of a chain. Do not keep it: a new token makes a new client. */
export function client(chain = 'main'): Client {
  if (!clients.has(chain)) clients.set(chain, new Client(connectOptions(chain)));
  return clients.get(chain)!;
}
