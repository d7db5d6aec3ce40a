// SPDX-License-Identifier: Apache-2.0
// An account's balances in the token contracts of applications. They are no assets of the bank, so
// the wallet only repeats what each contract says, and leaves payments to the application.
import { RpcError, type ApiAppStatusResult, type Interface } from '@vtchain/client';
import { StateBadge } from '../apps/parts.js';
import { Amount, client, href, useQuery, UserText, useStore } from '../common/index.js';
import { loadSource } from '../common/wording.js';
import { clock, pagesOrigin } from './chains.js';
import { t } from './strings.js';

const APPLICATIONS_MAX = 50;

interface Token {
  application: string;
  title: string;
  address: string;
}

/** By chain, application and version. A version keeps its contracts. */
const known = new Map<string, Token[]>();

function isToken({ methods = [] }: Interface): boolean {
  return methods.some(({ name }) => name === 'transfer')
    && methods.some(({ name, view, params, returns }) => name === 'balanceOf' && view
      && params?.length === 1 && params[0]!.type === 'address' && returns === 'amount');
}

async function tokensOf(chain: string, application: string, number: number): Promise<Token[]> {
  const key = JSON.stringify([chain, application, number]);
  if (!known.has(key)) {
    const asked = { name: application, version: number };
    const { value: version } = await client(chain).call('applications.version', asked);
    const tokens: Token[] = [];
    for (const address of version?.contracts ?? []) {
      const source = await loadSource(chain, address);
      if (source && isToken(source.description)) {
        tokens.push({ application, title: version?.title ?? application, address });
      }
    }
    known.set(key, tokens);
  }
  return known.get(key)!;
}

/** A node without applications, or a view that is not for customers, leaves nothing to show. */
function unlessRefused(error: unknown): undefined {
  if (error instanceof RpcError || (error as Error).cause instanceof RpcError) return undefined;
  throw error;
}

async function loadTokens(chain: string, owner: string, signal: AbortSignal) {
  const node = client(chain);
  const list = await node.call('applications.list', { count: APPLICATIONS_MAX }, { signal })
    .catch(unlessRefused);
  const held: (Token & { amount: string; status: ApiAppStatusResult })[] = [];
  for (const { name = '', current, versions } of list?.items ?? []) {
    // The contracts of a retired application still hold their tokens.
    for (const token of await tokensOf(chain, name, Number(current) || Number(versions))) {
      const ask = { address: token.address, method: 'balanceOf', args: [owner], caller: owner };
      const run = await node.call('contract.ask', ask, { signal }).catch(unlessRefused);
      const amount = String(run?.result);
      if (!/^[1-9]\d*$/.test(amount)) continue;
      held.push({ ...token, amount, status: await node.call('app.status', { name }, { signal }) });
    }
  }
  return held;
}

export function AppTokens({ chain, owner }: { chain: string; owner: string }) {
  const origin = useStore(pagesOrigin);
  // This runs a contract for each token, so it follows the clock slowly.
  const { data: tokens = [] } = useQuery((signal) => loadTokens(chain, owner, signal),
    [chain, owner], useStore(clock) >> 3);
  if (tokens.length === 0) return null;
  return (
    <>
      <h3 class="holds-title">{t('appTokens')}</h3>
      <ul class="holdings" aria-label={t('appTokens')}>
        {tokens.map(({ application, title, address, amount, status }) => (
          <li key={address}>
            <a href={origin ? `${origin}/apps/${href([chain, application])}` : undefined}
              target="_blank" rel="noopener">
              <span class="coin" aria-hidden="true">{application.slice(0, 1).toUpperCase()}</span>
              <span>
                <b><UserText text={title} /></b>{' '}
                {(status.state !== 'active' || status.paused) && <StateBadge {...status} />}
                <span class="muted small">{t('keptBy', { application })}</span>
              </span>
              <span class="sums"><Amount value={amount} /></span>
            </a>
          </li>
        ))}
      </ul>
    </>
  );
}
