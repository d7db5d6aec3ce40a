// SPDX-License-Identifier: Apache-2.0
// What the node allows this page, and which ways of signing in it offers.
import type { ApiAccessGetResult, Client } from '@vtchain/client';
import { decodeSignIn } from '@vtchain/client/sign-in';
import { client, nodeFetch, token } from './node.js';
import { useQuery, type Query } from './query.js';
import { Store } from './store.js';

export type Access = ApiAccessGetResult;

export function loadAccess(node: Client, signal?: AbortSignal): Promise<Access> {
  return node.call('access.get', {}, { signal });
}

export function useAccess(chain = 'main'): Query<Access> {
  return useQuery((signal) => loadAccess(client(chain), signal), [chain]);
}

/** Whether the caller sees only what is public and what concerns its own account. */
export function isCustomer(access?: Access): boolean {
  return access !== undefined && access.rights.includes('own') && !access.rights.includes('read');
}

/** Whether the page signs in with a key that rules its account on none of the node's chains. */
export async function hasLostAccount(signal: AbortSignal): Promise<boolean> {
  // A client would name its chain, on which a sign-in may not count for other reasons.
  const body = JSON.stringify({ jsonrpc: '2.0', id: 1, method: 'access.get' });
  const headers = { 'Content-Type': 'application/json' };
  const { result } = await nodeFetch('/rpc', { method: 'POST', headers, body, signal })
    .then((response) => response.json() as Promise<{ result?: Access }>)
    // The page's other queries report a node that does not answer.
    .catch(() => ({ result: undefined }));
  return Boolean(result?.audience) && !result?.account;
}

function accountOf(text: string): string {
  try {
    return decodeSignIn(text).address;
  } catch {
    return '';
  }
}

/** The account with which the pages of this origin are signed in, or ''. */
export const signedIn = new Store(accountOf(token.value));
token.subscribe((text) => signedIn.set(accountOf(text)));
