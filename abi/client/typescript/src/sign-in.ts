// SPDX-License-Identifier: Apache-2.0
// A sign-in token is a signed envelope for a chain id that no chain has. So whatever can sign a
// transaction can sign in, and no token can be executed.
import { formatAddress, parseAddress } from './address.js';
import { taggedHash, toHex, utf8 } from './bytes.js';
import { Client, type ClientOptions } from './client.js';
import { Connection, parseEndpoint, type Fetch } from './connection.js';
import { AccessError, InputError } from './errors.js';
import { senderOf, type AnySigner } from './key.js';
import { randomRequest } from './requests.js';
import { decodeTransaction, encodeUnsigned, withSignature } from './transaction.js';

export const SIGN_IN_PREFIX = 'vts_';
const HOUR_MS = 3_600_000;
const SIGN_OUT_MS = 60_000;

/** What a sign-in token says. */
export interface SignInClaims {
  /** The account, in the `vt1...` form. */
  address: string;
  audience: string;
  expiresMs: number;
}

function chainIdOf(audience: string): string {
  return toHex(taggedHash('VTC/sign-in/1', utf8(audience)));
}

/**
 * Returns a bearer token for the signer's account, without asking a node. `audience` is an origin
 * that the node lists in `[api] sign_in`. The lifetime counts from `nowMs`.
 */
export async function signIn(
  signer: AnySigner,
  audience: string,
  lifetimeMs = HOUR_MS,
  nowMs = Date.now(),
): Promise<string> {
  if (!/^https?:\/\/[a-z0-9.:_[\]-]+$/.test(audience)) {
    throw new InputError('the audience must be an origin in lower case and without a path, such ' +
      'as https://apps.example');
  }
  if (!Number.isSafeInteger(lifetimeMs) || lifetimeMs <= 0) {
    throw new InputError('the lifetime must be a positive whole number of milliseconds');
  }
  const requestId = randomRequest(nowMs + lifetimeMs);
  // The gas limit holds the time of issue, by which a node ends a sign-in.
  const gasLimit = BigInt(Math.floor(nowMs));
  const envelope = { chainId: chainIdOf(audience), requestId, gasLimit, fee: 0n };
  const body = encodeUnsigned(senderOf(signer), 0, utf8(audience), envelope);
  return SIGN_IN_PREFIX + withSignature(body, await signer.sign(taggedHash('VTC/tx/1', body)));
}

/**
 * Ends a sign-in, and the earlier ones of its key and site, on each of these nodes. It throws if
 * one of them may still accept the token; calling it again is safe.
 */
export async function signOut(
  token: string,
  options: { nodes: readonly string[]; fetch?: Fetch },
): Promise<void> {
  const send = options.fetch ?? ((url, init) => fetch(url, init));
  const outcomes = await Promise.allSettled(options.nodes.map(async (url) =>
    new Connection(parseEndpoint({ url, token }), 'main', SIGN_OUT_MS, send)
      .call('access.sign_out', {})));
  for (const outcome of outcomes) {
    if (outcome.status === 'fulfilled') continue;
    const error = outcome.reason as Error;
    // A node that refuses the token has nothing to end.
    if (!(error instanceof AccessError && error.message.includes('HTTP 401'))) throw error;
  }
}

/** Decodes a token. It does not verify the signature. */
export function decodeSignIn(token: string): SignInClaims {
  if (token.startsWith(SIGN_IN_PREFIX)) {
    const { sender, chainId, requestId, action } =
      decodeTransaction(token.slice(SIGN_IN_PREFIX.length));
    const audience = action.kind === 0 ? new TextDecoder().decode(action.payload) : '';
    if (requestId && audience && chainId === chainIdOf(audience)) {
      return { address: sender, audience, expiresMs: Number(requestId.expiresMs) };
    }
  }
  throw new InputError('this is not a sign-in token');
}

/**
 * For a site's server: returns what a token says if it is for this audience, and a node confirms
 * that its key rules the account on the chain. Otherwise it throws an AccessError. The node must
 * list the audience in `[api] sign_in`.
 */
export async function verifySignIn(
  token: string,
  audience: string,
  options: Omit<ClientOptions, 'token' | 'nodes'> & { nodes: readonly string[] },
): Promise<SignInClaims> {
  let claims;
  try {
    claims = decodeSignIn(token);
  } catch (cause) {
    throw new AccessError('this is not a sign-in token', { cause });
  }
  // A node accepts the tokens of all its audiences, so one site could use a token at another.
  if (claims.audience !== audience) throw new AccessError(`the sign-in is not for ${audience}`);
  const client = new Client({ ...options, token });
  const { account } = await client.call('access.get', {});
  if (account && formatAddress(parseAddress(account)) === claims.address) return claims;
  throw new AccessError(`the key of the sign-in does not rule its account on ${client.chain}, or ` +
    '[api] sign_in_rights lacks that chain');
}
