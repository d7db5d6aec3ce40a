// SPDX-License-Identifier: Apache-2.0
// Fills in the envelope of a transaction from the caller's options and one node's answers.
import { parseAmount } from './amount.js';
import { toHex } from './bytes.js';
import type { SendOptions } from './client.js';
import { gasEstimate } from './compound.js';
import type { Connection } from './connection.js';
import { AccessError, ExecutionError, InputError, RejectedError, RpcError } from './errors.js';
import type { ApiChainStatusResult, ApiTxSimulateResult } from './generated/api.js';
import { kinds } from './generated/records.js';
import { faultOf } from './health.js';
import type { Sender } from './key.js';
import {
  EXPIRY_MS, hashOfKey, keyedRequest, randomRequest, refuseStrayRequestId,
} from './requests.js';
import { saltedExpiry, saltedGas } from './salt.js';
import { encodePayload, type Action, type Envelope, type RequestEnvelope } from './transaction.js';
import type { Transport } from './transport.js';

const VALID_FOR_DEFAULT = 1000;
const PROPOSAL_MS_MAX = 86_400_000;
const CLOCK_MARGIN_MS = 60_000;
/** The limit for a random id, and the least that a chain may set for a key. */
const EXPIRY_ALWAYS_MS = 600_000;
/** A node further ahead could keep a transaction until the ledger has forgotten its key. */
const NODE_LEAD_MAX_MS = 7_200_000;
const UNIT_MS: Record<string, number> = { ms: 1, s: 1000, m: 60_000, h: 3_600_000, d: 86_400_000 };

/** Marks the options of a transaction whose key the ledger is known to have. */
export const IS_REPEAT = Symbol('the key has been used');

/** Names the client's method for `withGasLimit`, which is not part of the package's API. */
export const ESTIMATE = Symbol('estimates the gas');

export type Simulation = (node: Connection) => Promise<ApiTxSimulateResult>;

export type Plan = SendOptions & { [IS_REPEAT]?: boolean };

const OPTION_NAMES = Object.keys({
  fee: 0, gasLimit: 0, onSigned: 0, ordered: 0, requestExpiry: 0, requestId: 0,
  signal: 0, sponsor: 0, timeoutMs: 0, validFor: 0, wait: 0,
} satisfies Record<keyof SendOptions, 0>);

/** Other unknown members pass, because programs may keep their own data in the options. */
function refuseMisspeltOptions(options: object, known: readonly string[]): void {
  for (const [name, value] of Object.entries(options)) {
    if (value === undefined || known.includes(name)) continue;
    const plain = name.replace(/[_-]/g, '').toLowerCase().replace(/^timeout$/, 'timeoutms');
    const meant = known.find((one) => one.toLowerCase() === plain);
    if (meant) throw new InputError(`the option '${name}' would be ignored; write ${meant}`);
  }
}

export function usesNonce({ ordered, validFor }: SendOptions): boolean {
  return Boolean(ordered) || Boolean(validFor);
}

/** Refuses options that are misspelt or contradict each other, before anything is sent. */
export function checkSendOptions(options: SendOptions, moreNames: readonly string[] = []): void {
  if (typeof options !== 'object' || options === null || Array.isArray(options)) {
    throw new InputError('the options must be an object, as in ' +
      'client.transfer(key, payment, { requestId })');
  }
  refuseStrayRequestId(options, 'the options', 'requestId');
  refuseMisspeltOptions(options, [...OPTION_NAMES, ...moreNames]);
  const { requestId, requestExpiry = EXPIRY_MS } = options;
  if (!Number.isSafeInteger(requestExpiry) || requestExpiry <= 0) {
    throw new InputError('requestExpiry must be a positive whole number of milliseconds');
  }
  if (options.requestExpiry !== undefined && usesNonce(options)) {
    throw new InputError('ordered and validFor use a nonce, so leave out requestExpiry; ' +
      'validFor limits the blocks');
  }
  if (requestId === undefined) return;
  hashOfKey(requestId);
  if (usesNonce(options)) {
    throw new InputError('a request id replaces the nonce, so leave out ordered and validFor; ' +
      'requestExpiry limits the time');
  }
}

/**
 * Adds the gas limit that a simulation suggests. A repeat often fails its simulation because of
 * what the first attempt did. It runs nothing, so it goes ahead without gas.
 */
export function withGasLimit(
  transport: Transport,
  sender: string,
  simulate: Simulation,
  options: SendOptions,
): Promise<Plan> {
  return transport.run(async (node): Promise<Plan> => {
    try {
      return { ...options, gasLimit: gasEstimate(await simulate(node)) };
    } catch (error) {
      const isAnswer = [ExecutionError, RejectedError, RpcError].some((t) => error instanceof t);
      if (options.requestId === undefined || !isAnswer) throw error;
      // Another node may not have executed the first attempt yet.
      const id = hashOfKey(options.requestId);
      if (!(await node.call('ledger.request', { sender, id })).value) throw error;
      return { ...options, gasLimit: 0, [IS_REPEAT]: true };
    }
  }, options);
}

/** The chain would refuse such an expiry only after everyone has signed. */
async function checkExpiry(node: Connection, expiryMs: number, isKeyed: boolean): Promise<void> {
  if (expiryMs <= EXPIRY_ALWAYS_MS) return;
  if (!isKeyed) {
    throw new InputError('requestExpiry may be at most 10 minutes; for more, give a requestId');
  }
  const limitMs = await requestMemoryMs(node);
  if (expiryMs > limitMs) {
    throw new InputError(`requestExpiry may be at most ${limitMs}, which is chain.request_memory`);
  }
}

/** Signatures take time to collect, so a proposal lasts as long as the chain allows. */
export async function proposalExpiry(node: Pick<Connection, 'call'>): Promise<number> {
  return Math.min(await requestMemoryMs(node), PROPOSAL_MS_MAX) - CLOCK_MARGIN_MS;
}

async function requestMemoryMs(node: Pick<Connection, 'call'>): Promise<number> {
  const found = await node.call('chain.params', {}).catch((error) => {
    // A light node may not know the limit.
    if (!(error instanceof RpcError)) throw error;
  });
  const limit = found?.parameters.find(({ name }) => name === 'chain.request_memory')?.value ?? '';
  const [, count, unit] = /^(\d+)(ms|[smhd])$/.exec(limit) ?? [];
  return unit ? Number(count) * UNIT_MS[unit]! : Infinity;
}

/** The time of an idle chain stands still, and this machine's clock may be wrong. */
export function timeOf(node: Connection, status: ApiChainStatusResult): number {
  const nowMs = Math.max(node.now(), Number(status.final_time_ms));
  const leadMs = nowMs - Date.now();
  if (leadMs <= NODE_LEAD_MAX_MS) return nowMs;
  throw new AccessError(`${node.endpoint.url}: the node's time is ${Math.floor(leadMs / 60_000)} ` +
    "minutes ahead of this machine's, and an expiry allows for 120; correct this machine's " +
    'clock, or use another node');
}

export class Envelopes {
  constructor(private readonly transport: Transport, private chainId?: string) {}

  /** Returns an envelope with the next nonce according to one node. */
  withNonce(sender: Sender, action: Action, options: SendOptions): Promise<Envelope> {
    return this.transport.run(async (node) => {
      const [{ status, common }, account] = await Promise.all([
        this.#quote(node, sender, action, options),
        node.call('account.get', { address: sender.address, count: 1 }),
      ]);
      if (account.next_nonce === null) {
        throw node.unavailable(faultOf(status) ?? 'it has not caught up yet');
      }
      const validUntil =
        BigInt(status.final_height) + BigInt(options.validFor || VALID_FOR_DEFAULT);
      return { ...common, nonce: BigInt(account.next_nonce), validUntil };
    }, options);
  }

  /** Returns an envelope with the caller's key, or else with a random id. */
  withRequestId(sender: Sender, action: Action, options: SendOptions): Promise<RequestEnvelope> {
    const { requestId: key, requestExpiry = EXPIRY_MS } = options;
    return this.transport.run(async (node) => {
      const { status, common } = await this.#quote(node, sender, action, options);
      await checkExpiry(node, requestExpiry, key !== undefined);
      const nowMs = timeOf(node, status);
      const requestId = key === undefined ? randomRequest(nowMs + requestExpiry)
        : keyedRequest(key, nowMs + saltedExpiry(action, requestExpiry));
      return { ...common, requestId };
    }, options);
  }

  async #status(node: Connection): Promise<ApiChainStatusResult> {
    const status = await node.call('chain.status', {});
    this.chainId ??= status.chain_id;
    if (status.chain_id !== this.chainId) {
      throw new AccessError(
        `${node.endpoint.url} serves the chain ${status.chain_id}, not ${this.chainId}`);
    }
    return status;
  }

  async #quote(node: Connection, sender: Sender, action: Action, options: SendOptions) {
    let { gasLimit = 0 } = options;
    if (usesNonce(options) || options.requestId !== undefined) {
      gasLimit = saltedGas(action, Number(gasLimit), usesNonce(options));
    }
    const [status, price] = await Promise.all([
      this.#status(node),
      options.fee ?? node.call('tx.fee', {
        kind: kinds[action.kind].code,
        payload: toHex(encodePayload(action)),
        gas: gasLimit || undefined,
        signatures: sender.signatures > 1 ? sender.signatures : undefined,
      }),
    ]);
    const fee = typeof price === 'object'
      ? BigInt(price.units) : parseAmount(price, Number(status.gas.decimals));
    return { status, common: { chainId: status.chain_id, gasLimit: BigInt(gasLimit), fee } };
  }
}
