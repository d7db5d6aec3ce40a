// SPDX-License-Identifier: Apache-2.0
// Loads what is known about the accounts of the EVM.
import type { Abi } from '@solidity/interface.mjs';
import {
  ethereumAddress, formatAddress, GAS, isAlias, parseAddress, TOKEN, UnavailableError, type Prefix,
} from '@vtchain/client';
import { client, stored, type Store } from '../common/index.js';
import { orNull } from './data.js';
import type { Description, Tools, Verified } from './solidity.entry.js';
import { t } from './strings.js';

/** Larger sources would fill the browser's storage, so they are kept without them. */
const KEPT_MAX = 300_000;
const NATIVE_ASSETS = new Map([['1000', TOKEN], ['1001', GAS]]);

export interface EvmContract {
  tools: Tools;
  address: string;
  /** An asset's contract has no stored code. */
  asset?: string;
  code?: string;
  claim?: Description;
  verified?: Verified;
  /** The best that there is, and where it comes from. */
  abi: Abi;
  origin: 'abiVerified' | 'abiClaimed' | 'abiStandard';
}

let loading: Promise<Tools> | undefined;

export function loadTools(): Promise<Tools> {
  return loading ??= new Promise((resolve, reject) => {
    const script = Object.assign(document.createElement('script'), { src: 'solidity.js' });
    script.onload = () => resolve(Reflect.get(globalThis, 'vtchainSolidity'));
    script.onerror = () => {
      loading = undefined;
      reject(new UnavailableError(t('noTools')));
    };
    document.head.append(script);
  });
}

export async function hasEvm(chain: string, signal: AbortSignal): Promise<boolean> {
  const { contracts } = await client(chain).call('chain.status', {}, { signal });
  return contracts?.engines.some(({ bytecode }) => bytecode === 'evm') ?? false;
}

/** The entry of an alias. The contracts of the two native assets exist before theirs. */
async function entryOf(chain: string, alias: string, signal: AbortSignal) {
  if (!isAlias(alias) || !(await hasEvm(chain, signal))) return null;
  const id = NATIVE_ASSETS.get(ethereumAddress(alias).replace(/^0x0*/, ''));
  if (id) return { role: 'token', id, scheme: 0 };
  return (await client(chain).call('evm.address', { alias }, { signal })).value;
}

/** The account that an alias stands for, and whether it is a contract. */
export async function resolve(chain: string, address: string, signal: AbortSignal) {
  const entry = await entryOf(chain, address, signal);
  if (entry?.role === 'contract' || entry?.role === 'token') return { address, isContract: true };
  const withScheme = (scheme: number) => formatAddress(
    Uint8Array.of(scheme, ...parseAddress(address).subarray(1)), address.slice(0, 2) as Prefix);
  if (entry?.role === 'linked') {
    return { address: withScheme(Number(entry.scheme)), isContract: false };
  }
  const params = { address: isAlias(address) ? withScheme(0) : address, count: 1 };
  const found = await orNull(client(chain).call('contract.get', params, { signal }));
  return { address: found ? params.address : address, isContract: found !== null };
}

const checks = new Map<string, Store<string>>();

function checkOf(tools: Tools, code: string): Store<string> {
  const key = `solidity.${tools.hashOf(code)}`;
  if (!checks.has(key)) checks.set(key, stored<string>(key, ''));
  return checks.get(key)!;
}

export function remember({ tools, code }: EvmContract, verified: Verified): void {
  const text = JSON.stringify(verified);
  try {
    checkOf(tools, code!)
      .set(text.length > KEPT_MAX ? JSON.stringify({ ...verified, input: undefined }) : text);
  } catch (error) {
    // If the storage is full, the result lasts as long as the page.
    if (!(error instanceof DOMException)) throw error;
  }
}

export async function loadContract(
  chain: string, address: string, signal: AbortSignal,
): Promise<EvmContract | null> {
  const entry = await entryOf(chain, address, signal);
  if (entry?.role !== 'contract' && entry?.role !== 'token') return null;
  const tools = await loadTools();
  const plain = { tools, address, abi: tools.ERC20, origin: 'abiStandard' } as const;
  if (entry.role === 'token') return { ...plain, asset: entry.id };
  const [bytecode, description] = await Promise.all([
    client(chain).call('evm.bytecode', { hash: entry.id! }, { signal }),
    client(chain).call('evm.description', { alias: address }, { signal }),
  ]);
  const code = bytecode.value?.code ?? '';
  const claim = tools.readDescription(description.value?.description ?? '');
  const verified = JSON.parse(checkOf(tools, code).value || 'null') as Verified | null;
  return verified ? { ...plain, code, claim, verified, abi: verified.abi, origin: 'abiVerified' }
    : { ...plain, code, ...claim && { claim, abi: claim.abi, origin: 'abiClaimed' } };
}
