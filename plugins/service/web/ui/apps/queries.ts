// SPDX-License-Identifier: Apache-2.0
// What a page may ask the chain besides its contracts' views.
import {
  compound, ContractError, encodePayload, ExecutionError, InputError, parseAmount, RpcError, toHex,
  UnavailableError, type Action, type Client, type Contract, type ReceiptCode,
} from '@vtchain/client';
import { sleep } from '@vtchain/client/transport';
import type { Release } from './application.js';

const PROOF_TRIES = 120;
const PROOF_RETRY_MS = 250;

export async function describeAsset(client: Client, asset: string) {
  const { id, symbol, label, decimals } = await client.call('asset.get', { asset });
  return { id, symbol, label: label ?? symbol, decimals: Number(decimals) };
}

/** Returns what `units` of `asset` cost at the exchange now, in smallest units of `payWith`. */
export async function quote(client: Client, units: bigint, asset: string, payWith: string) {
  const [{ code, text, cost }, { decimals }] = await Promise.all([
    client.call('exchange.quote', { asset, units: String(units), pay_with: payWith }),
    describeAsset(client, payWith),
  ]);
  if (code !== 'done' || cost === undefined) throw new ExecutionError(text, code as ReceiptCode);
  return parseAmount(cost, decimals);
}

/** Throws the error with which a contract would refuse. The wallet explains all other failures. */
export async function checkCall(client: Client, caller: string, actions: Action[]): Promise<void> {
  try {
    const payload = toHex(encodePayload(compound(actions)));
    const { code, run } = await client.call('tx.simulate', { caller, payload });
    if (run?.error && code === 'run_reverted') throw new ContractError(run.error, code);
  } catch (error) {
    // A light node does not simulate.
    if (!(error instanceof RpcError)) throw error;
  }
}

/** Completes a proof with the epoch changes that lead to it from the genesis file. */
async function proofFile(
  client: Client,
  { chain, chainId }: Release,
  proof: { epoch?: unknown },
): Promise<string> {
  const epoch = Number(proof.epoch ?? 0);
  const borders: object[] = [];
  while (borders.length < epoch) {
    const page = await client.call('chain.borders', { first: borders.length + 1 });
    if (page.length === 0) break;
    borders.push(...page.slice(0, epoch - borders.length));
  }
  return JSON.stringify({ vtchain_proof: 1, chain, chain_id: chainId, ...proof, borders });
}

/** Writes the file that `vtchain tx show --proof` does. The next block proves the receipt. */
export async function proveTransaction(
  client: Client,
  release: Release,
  id: string,
  signal: AbortSignal,
): Promise<string> {
  for (let tries = 0; tries < PROOF_TRIES; tries++) {
    const proof = await client.call('tx.proof', { id }, { signal });
    if (proof.executed) return proofFile(client, release, proof);
    await sleep(PROOF_RETRY_MS, signal);
  }
  throw new UnavailableError('no final block proves the receipt yet; try again later');
}

/** Writes the file that `vtchain contract prove` does. */
export async function proveStorage(
  release: Release,
  contract: Contract,
  storage: string,
  parts: unknown[],
  signal: AbortSignal,
): Promise<string> {
  const { client, address } = contract;
  const entry = { address, key: toHex(contract.storageKey(storage, parts)) };
  const present = await client.call('contracts.entry', entry, { signal });
  if (!present.value) throw new InputError(`the storage ${storage} has no value under this key`);
  // A state is proven by the next block, so a fresh value has no proof at first.
  for (let tries = 0; tries < PROOF_TRIES; tries++) {
    const { height, value, key, proof } =
      await client.call('contracts.entry', { ...entry, proof: true }, { signal });
    if (value && (value.value === present.value.value || height >= present.height)) {
      const next = { height: Number(height) + 1, count: 0 };
      const { epoch, header, proof: seal } = await client.call('block.get', next, { signal });
      const file = { epoch, header, seal, key, proof, storage_key: entry.key };
      return proofFile(client, release, file);
    }
    await sleep(PROOF_RETRY_MS, signal);
  }
  throw new UnavailableError('no final block proves the value yet; try again later');
}
