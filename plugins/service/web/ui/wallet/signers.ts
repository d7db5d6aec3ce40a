// SPDX-License-Identifier: Apache-2.0
// Which key may sign for an account.
import {
  AccessError, GAS, Key, kinds, parseAddress, parseAmount, type ApiAccountKeys,
  SECP256K1_SCHEME, type DecodedTransaction, type ReceiptCode, type Scheme, type Signer,
} from '@vtchain/client';
import { assetInfo, client, type AnyAction } from '../common/index.js';
import { canonical, keyAccounts, keysOf, signerOf } from './accounts.js';
import { loadSchemes, type Chain } from './chains.js';
import { admitGuest } from './keyring.js';
import { contents, type SoleAccount } from './vault.js';

export async function loadKeys(chain: Chain, account: string): Promise<ApiAccountKeys> {
  const node = client(chain.name);
  // A light node answers only the first question, and a signed-in guardian only the second.
  const entry = await node.call('accounts.get', { account }).catch(async (error: unknown) => {
    if (!(error instanceof AccessError)) throw error;
    return { value: await node.call('account.keys', { address: account }) };
  });
  return entry.value ?? {
    key: account, offered: null, threshold: 0, delay_ms: 0, guardians: [], recovery_key: null,
    recovery_ms: 0, limited: [],
  };
}

/** The address of the key that owns the account, in its canonical form. */
export async function ownerKey(chain: Chain, account: string): Promise<string> {
  const published = async () => (await client(chain.name).call('moves.key', { account })).value;
  const keys = await loadKeys(chain, account).catch((error: unknown) => {
    if (!(error instanceof AccessError)) throw error;
    // Of another's keys, a signed-in account learns only which one has replaced the first.
    return published();
  });
  // A Solidity contract has no keys, and publishes the burn address.
  const mayBeContract = keys?.key === account && parseAddress(account)[0] === SECP256K1_SCHEME;
  return canonical((mayBeContract ? await published() : keys)?.key ?? account);
}

/** Whether the chain has the scheme of this entry's key, and the key owns `address` there. */
export async function maySign(chain: Chain, account: SoleAccount, address = account.address) {
  const [schemes, owner] = await Promise.all([loadSchemes(chain), ownerKey(chain, address)]);
  const scheme = account.kind === 'key' ? account.scheme : 'passkey';
  return schemes.includes(scheme) && owner === keysOf(account).address;
}

const spareKeys: Partial<Record<Scheme, Key>> = {};

/**
 * Signs a free transaction that anybody may send, and that pays only its rightful recipient. Unless
 * `address` has a key here that the chain accepts, a key without funds does it. A passkey would ask
 * its user at every attempt, and another account's key would tie the two accounts together.
 */
export async function courierFor(chain: Chain, address: string): Promise<Signer> {
  const own = contents.value && keyAccounts(contents.value).find((a) => a.address === address);
  if (own && (await maySign(chain, own, keysOf(own).address))) return signerOf(own);
  const scheme = (await loadSchemes(chain)).includes('schnorr') ? 'schnorr' : 'ed25519';
  return admitGuest((spareKeys[scheme] ??= Key.generate(scheme)));
}

function isDelegable({ kind }: AnyAction): boolean {
  return typeof kind !== 'number' && (kinds[kind].flags as readonly string[]).includes('delegable');
}

/** What the transactions of one review do. The fee is the part that the sender pays. */
interface Spending {
  actions: readonly AnyAction[];
  fee: bigint;
  /** All that leaves the account, by asset and with the fee. What comes back does not count. */
  outflows: ReadonlyMap<string, bigint>;
}

/** Why the chain would refuse the signing key. A simulation knows only the account. */
export async function signerRefusal(
  chain: Chain,
  { sender: account, signer = account }: DecodedTransaction,
  { actions, fee, outflows }: Spending,
): Promise<ReceiptCode | undefined> {
  if (actions[0]?.kind === 'key_accept') return undefined;
  if ((await ownerKey(chain, account)) === canonical(signer)) return undefined;
  const node = client(chain.name);
  const { value: terms } = await node.call('accounts.limited', { account, signer });
  if (!terms) return 'not_signer';
  if ((await node.time()) > Number(terms.expires_ms)) return 'key_expired';
  if (!actions.every(isDelegable)) return 'key_limited';
  const exceeds = async (asset: string, units: bigint) => {
    const { amount, units: left = 0 } = terms.budgets.find((one) => one.asset === asset) ?? {};
    if (amount === undefined) return units > BigInt(left);
    return units > parseAmount(amount, (await assetInfo(chain.name, asset)).decimals);
  };
  if (await exceeds(GAS, fee)) return 'fee_over_budget';
  for (const [asset, units] of outflows) {
    if (await exceeds(asset, units)) return 'over_budget';
  }
  return undefined;
}
