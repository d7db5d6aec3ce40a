// SPDX-License-Identifier: Apache-2.0
// What the wallet asks the node about chains and balances.
import {
  AccessError,
  formatAddress,
  fromHex,
  GAS,
  parseAddress,
  rpcCodes,
  RpcError,
  toHex,
  TOKEN,
  type ApiBalance,
  type ApiChainSummary,
  type Prefix,
} from '@vtchain/client';
import { taggedHash } from '@vtchain/client/bytes';
import { assetInfo, client, Store } from '../common/index.js';

export { clock, refresh } from '../common/index.js';

const BALANCE_PAGES_MAX = 16;
const SCHEME_MULTISIG = 3;
const SCHEME_MAX = 127;

export type Chain = ApiChainSummary;

/** The origin of the explorer and the application client, once it is known. */
export const pagesOrigin = new Store('');
/** Whether this is a development network, which pays test funds. */
export const hasFaucet = new Store(false);
void fetch('/config.json')
  .then(async (response) => {
    const config = (await response.json()) as { origin: string; faucet?: boolean };
    pagesOrigin.set(config.origin);
    hasFaucet.set(config.faucet === true);
  })
  .catch(() => undefined);

/** Whether the list that the views show lacks a chain that the node cannot open. */
export const lacksChain = new Store(false);

function mainFirst(chains: Chain[]): Chain[] {
  return chains.toSorted((a, b) => Number(a.parent !== '') - Number(b.parent !== ''));
}

export async function loadChainList(): Promise<{ chains: Chain[]; isComplete: boolean }> {
  const node = await client().call('node.status', {});
  return { chains: mainFirst(node.chains), isComplete: node.chains_complete !== false };
}

export async function loadChains(): Promise<Chain[]> {
  return mainFirst(await client().call('chain.list', {}));
}

export function prefixOf(chain: Chain): Prefix {
  return chain.parent === '' ? 'vt' : 'vs';
}

export function addressOn(chain: Chain, address: string): string {
  return formatAddress(parseAddress(address), prefixOf(chain));
}

/** The id that an asset gets when it moves away from the chain `source`. */
export function voucherOf(source: string, asset: string): string {
  return toHex(taggedHash('VTC/movedasset/1', fromHex(source), fromHex(asset)));
}

/** `amount` is what the account can spend. What the issuer has restricted is in `blocked`. */
export type Balance = ApiBalance & { blocked?: string };

/** The token and the gas asset, and then all other assets that the account holds, by label. */
export async function loadBalances(chain: string, address: string): Promise<Balance[]> {
  const balances: Balance[] = [];
  let after: string | undefined;
  for (let pages = 0; pages === 0 || (after && pages < BALANCE_PAGES_MAX); pages++) {
    const page = await client(chain).call('account.get', { address, after, count: 1000 });
    balances.push(...page.balances.map((balance) =>
      (balance.restriction ? { ...balance, amount: '0', blocked: balance.amount } : balance)));
    after = page.next ?? undefined;
  }
  // The node leaves out what is zero.
  const native = [TOKEN, GAS].map(async (asset) => {
    const held = balances.find((balance) => balance.asset === asset);
    return held ?? { asset, symbol: (await assetInfo(chain, asset)).symbol, amount: '0' };
  });
  const issued = balances.filter(({ asset }) => asset !== TOKEN && asset !== GAS);
  return [...(await Promise.all(native)), ...issued];
}

export async function loadParameters(chain: string): Promise<Record<string, string>> {
  const { parameters } = await client(chain).call('chain.params', {});
  return Object.fromEntries(parameters.map(({ name, value }) => [name, value]));
}

/** The signature schemes that a chain accepts, by name. */
export async function loadSchemes(chain: Chain): Promise<string[]> {
  return ((await loadParameters(chain.name))['chain.signatures'] ?? 'schnorr').split(/[\s,]+/);
}

/** Whether the chain refuses payments to it. */
export async function isDeadAddress(chain: Chain, address: string): Promise<boolean> {
  const bytes = parseAddress(address);
  const scheme = bytes[0]!;
  if (scheme > SCHEME_MAX) return true;
  if (scheme > SCHEME_MULTISIG) {
    return (await loadSchemes(chain)).every((name) => ['schnorr', 'ed25519'].includes(name));
  }
  if (scheme > 0) return false;
  if (!bytes.some(Boolean)) return true; // the burn address
  try {
    return (await client(chain.name).call('contract.get', { address })).status === 'retired';
  } catch (error) {
    // A node that cannot answer, such as a light node, must not stop a payment.
    if (error instanceof RpcError) return error.message.includes('no contract');
    throw error;
  }
}

/** The name of the application that a contract belongs to, if it does and the node says so. */
export async function applicationOf(chain: Chain, contract: string): Promise<string | undefined> {
  const answer = client(chain.name).call('applications.of_contract', { contract });
  const name = (await unlessRefused(answer))?.value?.name;
  return name ? `${chain.name}/${name}` : undefined;
}

/** Undefined if the node does not offer the method, or does not know what was asked for. */
export async function unlessRefused<T>(answer: Promise<T>): Promise<T | undefined> {
  try {
    return await answer;
  } catch (error) {
    const { method, denied, elsewhere, not_found } = rpcCodes;
    const refusals: number[] = [method, denied, elsewhere, not_found];
    // The client reports a denial as an AccessError, whose cause has the code.
    const cause = error instanceof AccessError ? error.cause : error;
    if (cause instanceof RpcError && refusals.includes(cause.code)) return undefined;
    throw error;
  }
}

/** Some lists of the API are an array or a page, depending on their parameters. */
export function itemsOf<T>(answer: T[] | { items: T[] }): T[] {
  return Array.isArray(answer) ? answer : answer.items;
}

/** The number of a page's oldest item, even if the caller may not see it. Undefined for 0. */
export function nextOf(answer: unknown[] | { next: number | string | null }): number | undefined {
  return Array.isArray(answer) || answer.next === null ? undefined : Number(answer.next);
}
