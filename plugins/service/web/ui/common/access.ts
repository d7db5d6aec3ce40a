// SPDX-License-Identifier: Apache-2.0
// What the node allows this page, and which ways of signing in it offers.
import { rpcCodes, RpcError, type ApiAccessGetResult, type Client } from '@vtchain/client';
import { decodeSignIn } from '@vtchain/client/sign-in';
import { client, token } from './node.js';
import { useQuery, type Query } from './query.js';
import { Store } from './store.js';

export type Access = ApiAccessGetResult;

/** A node of release 0.2.0 has no sign-in, and whoever sees one of its chains may read it. */
const OLD_NODE: Access = {
  rights: ['read', 'submit', 'subscribe'], account: null, principal: null, expires_ms: null,
  audience: null, granted: false, sign_in: [], sign_in_max_ms: 0, oidc: null,
};

export function loadAccess(node: Client, signal?: AbortSignal): Promise<Access> {
  return node.call('access.get', {}, { signal }).catch((error: unknown) => {
    if (error instanceof RpcError && error.code === rpcCodes.method) return OLD_NODE;
    throw error;
  });
}

export function useAccess(chain = 'main'): Query<Access> {
  return useQuery((signal) => loadAccess(client(chain), signal), [chain]);
}

/** Whether the caller sees only what is public and what concerns its own account. */
export function isCustomer(access?: Access): boolean {
  return access !== undefined && access.rights.includes('own') && !access.rights.includes('read');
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
