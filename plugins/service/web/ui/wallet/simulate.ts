// SPDX-License-Identifier: Apache-2.0
import {
  compound,
  encodePayload,
  kinds,
  RpcError,
  toHex,
  type ApiTxSimulateResult,
  type DecodedTransaction,
} from '@vtchain/client';
import { utf8 } from '@vtchain/client/bytes';
import { isMetered } from '@vtchain/client/salt';
import { client } from '../common/index.js';
import type { Chain } from './chains.js';

export type Trial = ApiTxSimulateResult;

function run(chain: Chain, { action, sender: caller, gasLimit }: DecodedTransaction) {
  const node = client(chain.name);
  const gas = (isMetered({ action }) && Number(gasLimit)) || undefined;
  if (typeof action.kind === 'number') return undefined;
  if (action.kind === 'invoke') {
    const call = action.payload;
    return node.call('contract.simulate', {
      address: call.act === 'deploy' ? undefined : call.contract,
      package: call.act === 'call' ? undefined : call.code,
      input: toHex(typeof call.input === 'string' ? utf8(call.input) : call.input),
      asset: call.asset,
      units: String(call.amount),
      caller,
      gas,
    });
  }
  const known = action as Parameters<typeof encodePayload>[0];
  if (known.kind !== 'compound' && !kinds[known.kind].flags.includes('action')) return undefined;
  const payload = toHex(encodePayload(known.kind === 'compound' ? known : compound([known])));
  return node.call('tx.simulate', { caller, payload, gas });
}

/** Runs a transaction on the node without keeping its effects, if its kind and chain allow it. */
export async function simulate(chain: Chain, tx: DecodedTransaction): Promise<Trial | undefined> {
  try {
    return await run(chain, tx);
  } catch (error) {
    // Light nodes do not simulate, which must not stop a payment.
    if (error instanceof RpcError && (tx.gasLimit > 0n || !isMetered(tx))) return undefined;
    throw error;
  }
}
