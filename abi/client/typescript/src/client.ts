// SPDX-License-Identifier: Apache-2.0
import { addressOf } from './address.js';
import { parseAmount, TOKEN } from './amount.js';
import { deliverMany } from './batch.js';
import { toHex } from './bytes.js';
import { compound } from './compound.js';
import { deliver } from './delivery.js';
import {
  AccessError, ContractError, ExecutionError, OutcomeUnknownError, type VTChainError,
} from './errors.js';
import { subscribe, type ChainEvent, type EventOptions, type EventType } from './events.js';
import type { ApiReceipt, ApiRun, ApiStage, ApiTxSubmitResult, Methods } from './generated/api.js';
import { kinds } from './generated/records.js';
import { useOf } from './health.js';
import { schemeCodes, type Signer } from './key.js';
import { Nonces } from './nonces.js';
import { salted, saltedEstimate } from './salt.js';
import {
  encodePayload, signTransaction, type Action, type Envelope, type SignedTransaction,
} from './transaction.js';
import { Transport, type CallOptions, type ConnectOptions } from './transport.js';

export interface ClientOptions extends ConnectOptions {
  /** If given, the client signs only for the chain with this id. */
  chainId?: string;
}

export interface WaitOptions extends CallOptions {
  /** 'final' by default. 'executed' also waits for the block that proves the receipt. */
  wait?: 'final' | 'executed';
}

export interface SendOptions extends WaitOptions {
  /** In whole units of the gas asset; the chain's minimum by default. */
  fee?: string;
  /** A contract call or a compound transaction is simulated to find the default. */
  gasLimit?: number;
  /** The address of an account that has offered to pay the fee. */
  sponsor?: string;
  /** The transaction expires after this many blocks; by default it never does. */
  validFor?: number;
  /** Runs before any node sees the transaction. Store it here to survive a crash. */
  onSigned?: (transaction: SignedTransaction) => void | Promise<void>;
}

export interface Payment {
  to: string;
  /** In whole units, such as '12.5'. */
  amount: string;
  /** An id, or the symbol of the token or the gas asset; the token by default. */
  asset?: string;
  memo?: string;
}

/** A transaction that is final and has succeeded. */
export interface Outcome {
  id: string;
  height: number;
  index: number;
  receipt: ApiReceipt;
  run?: ApiRun;
}

/** A client of one chain. It believes its nodes; a LightClient verifies their answers. */
export class Client {
  readonly #transport: Transport;
  readonly #nonces = new Map<string, Nonces>();
  readonly #assets = new Map<string, Promise<{ id: string; decimals: number }>>();
  #chainId?: string;

  constructor(options: ClientOptions) {
    this.#transport = new Transport(options);
    this.#chainId = options.chainId?.toLowerCase();
  }

  /** Calls any method of the API, with retries and failover. */
  call<M extends keyof Methods>(
    method: M,
    params: Methods[M]['params'],
    options?: CallOptions,
  ): Promise<Methods[M]['result']> {
    return this.#transport.run((node) => node.call(method, params), options, useOf(method));
  }

  /** Returns a balance in whole units. */
  async balance(address: string, asset = TOKEN): Promise<string> {
    return (await this.call('balance.get', { address, asset })).amount;
  }

  /** Resolves an asset, and converts an amount of it from whole to smallest units. */
  async units(amount: string, asset = TOKEN): Promise<{ asset: string; amount: bigint }> {
    let known = this.#assets.get(asset);
    if (!known) {
      known = this.call('asset.get', { asset })
        .then(({ id, decimals }) => ({ id, decimals: Number(decimals) }));
      this.#assets.set(asset, known);
      known.catch(() => this.#assets.delete(asset));
    }
    const { id, decimals } = await known;
    return { asset: id, amount: parseAmount(amount, decimals) };
  }

  /** Returns the action of `transfer`, for `send`. */
  async payment({ to, amount, asset, memo = '' }: Payment): Promise<Action> {
    return { kind: 'transfer', payload: { to, ...(await this.units(amount, asset)), memo } };
  }

  async transfer(signer: Signer, payment: Payment, options?: SendOptions): Promise<Outcome> {
    return this.send(signer, await this.payment(payment), options);
  }

  /**
   * Signs a transaction of any kind, exactly once, and waits until it is final. A list of
   * actions becomes one transaction, in which all succeed or none does.
   */
  async send(
    signer: Signer,
    what: Action | readonly Action[],
    options: SendOptions = {},
  ): Promise<Outcome> {
    const sender = addressOf(schemeCodes[signer.scheme], signer.publicKey);
    const { sponsor } = options;
    const isPlain = 'kind' in what && sponsor === undefined;
    const action = isPlain ? what : compound([what].flat(), sponsor);
    if (action.kind === 'compound' && options.gasLimit === undefined) {
      const params = { caller: sender, payload: toHex(encodePayload(action)) };
      const trial = await this.call('tx.simulate', params, options);
      options = { ...options, gasLimit: saltedEstimate(trial, options.validFor) };
    }
    const nonces = this.#nonces.get(sender) ?? new Nonces();
    this.#nonces.set(sender, nonces);
    const { nonce, transaction } = await nonces.inTurn(async () => {
      const envelope = await this.#prepare(sender, action, options);
      const nonce = nonces.reserve(envelope.nonce);
      try {
        const transaction = await signTransaction(signer, action, { ...envelope, nonce });
        await options.onSigned?.(transaction);
        await this.submit(transaction, 'received', options);
        return { nonce, transaction };
      } catch (error) {
        nonces.release(nonce, false);
        throw error;
      }
    });
    try {
      const outcome = await this.wait(transaction, options);
      nonces.release(nonce, true);
      return outcome;
    } catch (error) {
      nonces.release(nonce, error instanceof ExecutionError);
      throw error;
    }
  }

  /** Submits a transaction that no node has seen yet, and returns at `stage`. */
  submit(
    transaction: SignedTransaction,
    stage: ApiStage = 'received',
    options: CallOptions = {},
  ): Promise<ApiTxSubmitResult> {
    return deliver(this.#transport, transaction, stage, false, options);
  }

  /**
   * Submits transactions that no node has seen yet, in binary batches. Returns, in their order,
   * undefined for each that a node has received, and otherwise the error of `submit`. Nothing more
   * is sent after one that is no rejection, or after an abort.
   */
  submitMany(
    transactions: Iterable<SignedTransaction>,
    options: CallOptions = {},
  ): Promise<(VTChainError | undefined)[]> {
    return deliverMany(this.#transport, transactions, options);
  }

  /** Settles a transaction that may have been sent before. Repeating this is always safe. */
  async wait(transaction: SignedTransaction, options: WaitOptions = {}): Promise<Outcome> {
    const { wait = 'final' } = options;
    let result = await deliver(this.#transport, transaction, wait, true, options);
    // A light node reports a receipt only when the next block has proven it.
    if (!result.receipt) {
      result = await deliver(this.#transport, transaction, 'executed', true, options);
    }
    const { id, height, index, receipt, run } = result;
    if (!receipt) throw new OutcomeUnknownError(transaction, 'the node gave no receipt');
    if (run?.error) throw new ContractError(run.error, receipt.code, receipt);
    if (receipt.code !== 'done') throw new ExecutionError(receipt.text, receipt.code, receipt);
    return { id, height: Number(height), index: Number(index), receipt, run };
  }

  /** Yields each event once and in order, across reconnections and failovers. */
  events<T extends EventType>(
    types: readonly T[],
    options: EventOptions = {},
  ): AsyncGenerator<ChainEvent<T>, never> {
    return subscribe(this.#transport, types, options);
  }

  /** Returns the envelope, with the next nonce according to one node. */
  #prepare(address: string, action: Action, options: SendOptions): Promise<Envelope> {
    const { fee, gasLimit = 0, validFor } = options;
    const payload = toHex(encodePayload(action));
    const priced = { kind: kinds[action.kind].code, payload, gas: gasLimit || undefined };
    return this.#transport.run(async (node) => {
      const [status, account, price] = await Promise.all([
        node.call('chain.status', {}),
        node.call('account.get', { address, count: 1 }),
        fee ?? node.call('tx.fee', priced),
      ]);
      this.#chainId ??= status.chain_id;
      if (status.chain_id !== this.#chainId) {
        throw new AccessError(
          `${node.endpoint.url} serves the chain ${status.chain_id}, not ${this.#chainId}`);
      }
      if (account.next_nonce === null) throw node.unavailable('it has not caught up yet');
      const envelope = {
        chainId: status.chain_id,
        nonce: BigInt(account.next_nonce),
        validUntil: validFor ? BigInt(status.final_height) + BigInt(validFor) : 0n,
        gasLimit: BigInt(gasLimit),
        fee: typeof price === 'object'
          ? BigInt(price.units)
          : parseAmount(price, Number(status.gas.decimals)),
      };
      return salted(envelope, action);
    }, options);
  }
}
