// SPDX-License-Identifier: Apache-2.0
import { formatAddress } from './address.js';
import { ContractError, ExecutionError, InputError } from './errors.js';
import type { ApiTxSimulateResult } from './generated/api.js';
import { kinds } from './generated/records.js';
import { encodePayload, type Action } from './transaction.js';

const NO_SPONSOR = formatAddress(new Uint8Array(21));

/** Joins actions into one transaction. */
export function compound(list: readonly Action[], sponsor = NO_SPONSOR): Action {
  const actions = list.map((action, index) => {
    const payload = encodePayload(action);
    const { code, flags } = kinds[action.kind];
    if (!flags.includes('action') || (action.kind === 'invoke' && action.payload.act !== 'call')) {
      throw new InputError(
        `action ${index + 1} (${action.kind}) must be a transaction of its own, without a sponsor`);
    }
    return { kind: code, payload };
  });
  return { kind: 'compound', payload: { sponsor, actions } };
}

/** Returns the gas limit that a simulation suggests, or throws its failure. */
export function gasEstimate({ code, text, run, gas_estimate }: ApiTxSimulateResult): number {
  if (run?.error) throw new ContractError(run.error, code, undefined, text);
  if (code !== 'done') throw new ExecutionError(text, code);
  return Number(gas_estimate);
}
