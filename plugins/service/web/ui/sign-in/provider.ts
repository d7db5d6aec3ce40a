// SPDX-License-Identifier: Apache-2.0
// OpenID Connect's authorization code flow with PKCE, as a client without a secret.
import * as oauth from 'oauth4webapi';
import type { Access } from '../common/index.js';

export type Provider = NonNullable<Access['oidc']>;

/** What this tab keeps while the user is at the provider. */
export interface Attempt {
  state: string;
  nonce: string;
  verifier: string;
}

const REDIRECT_URI = `${location.origin}/sign-in/`;
const TIMEOUT_MS = 20_000;
/** Some providers refuse a scope that they do not know. */
const OPTIONAL_SCOPES = ['profile', 'groups'];

/** Like the node, it accepts a provider without TLS only on this machine. */
function optionsFor(issuer: string) {
  const isLocal = ['127.0.0.1', 'localhost', '[::1]'].includes(new URL(issuer).hostname);
  return { [oauth.allowInsecureRequests]: isLocal, signal: AbortSignal.timeout(TIMEOUT_MS) };
}

async function discover(issuer: string): Promise<oauth.AuthorizationServer> {
  const url = new URL(issuer);
  return oauth.processDiscoveryResponse(url, await oauth.discoveryRequest(url, optionsFor(issuer)));
}

export function newAttempt(): Attempt {
  return {
    state: oauth.generateRandomState(),
    nonce: oauth.generateRandomNonce(),
    verifier: oauth.generateRandomCodeVerifier(),
  };
}

/** With `asksAgain`, the provider asks who the user is even if it remembers one. */
export async function loginUrl(provider: Provider, attempt: Attempt, asksAgain: boolean) {
  const server = await discover(provider.issuer);
  const url = new URL(server.authorization_endpoint!);
  if (!['https:', new URL(provider.issuer).protocol].includes(url.protocol)) {
    throw new Error(`the provider's authorization endpoint ${url.href} is no https address`);
  }
  const scopes = OPTIONAL_SCOPES.filter((scope) => server.scopes_supported?.includes(scope));
  const parameters = {
    client_id: provider.client_id,
    redirect_uri: REDIRECT_URI,
    response_type: 'code',
    scope: ['openid', ...scopes].join(' '),
    state: attempt.state,
    nonce: attempt.nonce,
    code_challenge: await oauth.calculatePKCECodeChallenge(attempt.verifier),
    code_challenge_method: 'S256',
    ...(asksAgain && { prompt: 'login' }),
  };
  for (const [name, value] of Object.entries(parameters)) url.searchParams.set(name, value);
  return url;
}

/** Exchanges the code in the provider's answer for an ID token. The node checks its signature. */
export async function redeem(provider: Provider, attempt: Attempt, answer: URLSearchParams) {
  const server = await discover(provider.issuer);
  const client = { client_id: provider.client_id };
  const code = oauth.validateAuthResponse(server, client, answer, attempt.state);
  const response = await oauth.authorizationCodeGrantRequest(server, client, oauth.None(), code,
    REDIRECT_URI, attempt.verifier, optionsFor(provider.issuer));
  const tokens = await oauth.processAuthorizationCodeResponse(server, client, response,
    { expectedNonce: attempt.nonce, requireIdToken: true });
  return tokens.id_token!;
}
