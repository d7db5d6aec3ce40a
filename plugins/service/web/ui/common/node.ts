// SPDX-License-Identifier: Apache-2.0
import { Client, type ClientOptions, type Fetch } from '@vtchain/client';
import { Store, stored } from './store.js';

const PROBE_MS = 1000;
const PROBE_TIMEOUT_MS = 5000;
/** What a proxy answers for a node that it cannot reach. */
const GATEWAY_ERRORS = [502, 503, 504];

/** The bearer token for private chains; '' for none. */
export const token = stored<string>('token', '', 'sessionStorage');
export const isAway = new Store(false);
/** Changes whenever earlier answers may be wrong: the node is back, or the token is new. */
export const session = new Store(0);

const clients = new Map<string, Client>();
let isProbing = false;

token.subscribe(() => {
  clients.clear();
  session.set(session.value + 1);
});
isAway.subscribe((away) => away || session.set(session.value + 1));

async function answers(): Promise<boolean> {
  const body = JSON.stringify({ jsonrpc: '2.0', id: 1, method: 'chain.list' });
  const headers = { 'Content-Type': 'application/json', ...authorization() };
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

function authorization(): Record<string, string> {
  return token.value ? { Authorization: `Bearer ${token.value}` } : {};
}

/** `fetch` for the page's own origin. It adds the token and notices when the node is away. */
export const nodeFetch: Fetch = async (url, init) => {
  // The SDK would follow a pruned answer, but the service has asked the archives already.
  if (new URL(url, location.href).origin !== location.origin) {
    throw new TypeError('a page contacts only its own origin');
  }
  try {
    const headers = { ...authorization(), ...(init.headers as Record<string, string>) };
    const response = await fetch(url, { ...init, headers });
    if (GATEWAY_ERRORS.includes(response.status)) void checkNode();
    return response;
  } catch (error) {
    if (!init.signal?.aborted) void checkNode();
    throw error;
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
