// SPDX-License-Identifier: Apache-2.0
// A real OpenID Connect provider on loopback. A user's name is also her only group.
import { generateKeyPairSync, randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { createServer, type RequestListener, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';

export const CLIENT_ID = 'vtchain-pages';

export async function listen(handler: RequestListener): Promise<string> {
  const server: Server = createServer(handler).listen(0, '127.0.0.1').unref();
  await once(server, 'listening');
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
}

export class IdentityProvider {
  issuer = '';
  /** The lifetime of the next ID tokens. */
  seconds = 3600;
  #handler!: RequestListener;

  private constructor(private readonly site: string) {}

  static async start(site: string): Promise<IdentityProvider> {
    const provider = new IdentityProvider(site);
    provider.issuer = await listen((request, response) => {
      // Its login page would fetch a font from the internet.
      response.setHeader('Content-Security-Policy', "default-src 'none'");
      provider.#handler(request, response);
    });
    await provider.useNewKey('RS256');
    return provider;
  }

  /** Withdraws the old key at once. */
  async useNewKey(alg: 'RS256' | 'ES256'): Promise<void> {
    const { default: Provider } = await import('oidc-provider');
    const { privateKey } = alg === 'RS256' ? generateKeyPairSync('rsa', { modulusLength: 2048 })
      : generateKeyPairSync('ec', { namedCurve: 'P-256' });
    this.#handler = new Provider(this.issuer, {
      jwks: { keys: [{ ...privateKey.export({ format: 'jwk' }), kid: randomUUID(), alg }] },
      clients: [{
        client_id: CLIENT_ID,
        token_endpoint_auth_method: 'none',
        id_token_signed_response_alg: alg,
        redirect_uris: [`${this.site}/sign-in/`],
      }],
      claims: { openid: ['sub'], groups: ['groups'] },
      conformIdTokenClaims: false,
      clientBasedCORS: (_: unknown, origin: string) => origin === this.site,
      findAccount: (_: unknown, sub: string) =>
        ({ accountId: sub, claims: () => ({ sub, groups: [sub] }) }),
      pkce: { required: () => true },
      ttl: {
        IdToken: () => this.seconds, AccessToken: 60, Grant: 600, Interaction: 600, Session: 600,
      },
    }).callback();
  }
}
