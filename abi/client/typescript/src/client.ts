// SPDX-License-Identifier: Apache-2.0
import { assetParameter, parseAmount, TOKEN } from './amount.js';
import { deliverMany } from './batch.js';
import { toHex } from './bytes.js';
import { compound } from './compound.js';
import { deliver } from './delivery.js';
import {
  checkSendOptions, Envelopes, ESTIMATE, IS_REPEAT, proposalExpiry, timeOf, usesNonce, withGasLimit,
  type Plan, type Simulation,
} from './envelopes.js';
import {
  ContractError, ExecutionError, OutcomeUnknownError, RejectedError, UnavailableError, VTChainError,
} from './errors.js';
import { subscribe, type ChainEvent, type EventOptions, type EventType } from './events.js';
import type { ApiReceipt, ApiRun, ApiStage, ApiTxSubmitResult, Methods } from './generated/api.js';
import { isDiagnostic } from './health.js';
import { senderOf, type AnySigner, type Sender } from './key.js';
import type { MultisigAccount } from './multisig.js';
import { Nonces } from './nonces.js';
import { Proposal } from './proposal.js';
import { randomKey, refuseStrayRequestId } from './requests.js';
import { loadStatement, type Statement, type StatementOptions } from './statement.js';
import {
  encodePayload, signTransaction, type Action, type SignedTransaction,
} from './transaction.js';
import { sleep, Transport, type CallOptions, type ConnectOptions } from './transport.js';

const RESIGN_PAUSE_FIRST_MS = 100;
const RESIGN_PAUSE_MAX_MS = 2000;
const MIGRATION_POLL_MS = 250;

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
  /**
   * Your name for this order, in 1 to 256 bytes. While the ledger remembers it, sending it again
   * runs nothing and gives the first outcome. The default is a random id.
   */
  requestId?: string;
  /** How many milliseconds a transaction with a request id may wait; 300,000 by default. */
  requestExpiry?: number;
  /** Uses the account's next nonce, and fails if another writer has that first. */
  ordered?: boolean;
  /** How many blocks a transaction with a nonce may wait; 1,000 by default. Implies `ordered`. */
  validFor?: number;
  /**
   * Runs before any node sees the transaction. Store it here to survive a crash. It runs again only
   * if an attempt with `requestId` expires and another one is signed.
   */
  onSigned?: (transaction: SignedTransaction) => void | Promise<void>;
}

export interface Payment {
  to: string;
  /** In whole units, such as '12.5'. */
  amount: string;
  /** An id, ISSUER/SYMBOL, or the symbol of the token or the gas asset; the token by default. */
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
  /** True if an earlier transaction with this `requestId` ran. The rest then describes that one. */
  repeated?: boolean;
}

/** A client of one chain. It believes its nodes; a LightClient verifies their answers. */
export class Client {
  /** The chain's name. */
  readonly chain: string;
  readonly #transport: Transport;
  readonly #nonces = new Map<string, Nonces>();
  readonly #assets = new Map<string, Promise<{ id: string; decimals: number }>>();
  readonly #envelopes: Envelopes;

  constructor(options: ClientOptions) {
    this.chain = options.chain ?? 'main';
    this.#transport = new Transport(options);
    this.#envelopes = new Envelopes(this.#transport, options.chainId?.toLowerCase());
  }

  /** Calls any method of the API, with retries and failover. */
  call<M extends keyof Methods>(
    method: M,
    params: Methods[M]['params'],
    options?: CallOptions,
  ): Promise<Methods[M]['result']> {
    return this.#transport.run((node) => node.call(method, params), options, isDiagnostic(method));
  }

  /** Returns a balance in whole units. */
  async balance(address: string, asset = TOKEN): Promise<string> {
    return (await this.call('balance.get', { address, asset: assetParameter(asset) })).amount;
  }

  /** Returns an account's credits and debits in one asset, from a node that is a coordinator. */
  statement(address: string, options: StatementOptions = {}): Promise<Statement> {
    return loadStatement(this.#transport, address, options);
  }

  /**
   * Returns a node's time in Unix milliseconds, from which to count a request id's expiry.
   * One that is more than two hours ahead of this machine's is an AccessError.
   */
  time(options?: CallOptions): Promise<number> {
    return this.#transport.run(
      async (node) => timeOf(node, await node.call('chain.status', {})), options);
  }

  /** Resolves an asset, and converts an amount of it from whole to smallest units. */
  async units(amount: string, asset = TOKEN): Promise<{ asset: string; amount: bigint }> {
    let known = this.#assets.get(asset);
    if (!known) {
      known = this.call('asset.get', { asset: assetParameter(asset) })
        .then(({ id, decimals }) => ({ id, decimals: Number(decimals) }));
      this.#assets.set(asset, known);
      known.catch(() => this.#assets.delete(asset));
    }
    const { id, decimals } = await known;
    return { asset: id, amount: parseAmount(amount, decimals) };
  }

  /** Returns the action of `transfer`, for `send`. */
  async payment(payment: Payment): Promise<Action> {
    refuseStrayRequestId(payment, 'the payment');
    const { to, amount, asset, memo = '' } = payment;
    return { kind: 'transfer', payload: { to, ...(await this.units(amount, asset)), memo } };
  }

  async transfer(signer: AnySigner, payment: Payment, options?: SendOptions): Promise<Outcome> {
    return this.send(signer, await this.payment(payment), options);
  }

  /**
   * Signs a transaction of any kind, which runs at most once, and waits until it is final. A list
   * of actions becomes one transaction, in which all succeed or none does.
   */
  async send(
    signer: AnySigner,
    what: Action | readonly Action[],
    options: SendOptions = {},
  ): Promise<Outcome> {
    const { action, plan } = await this.#plan(senderOf(signer), what, options);
    return usesNonce(plan)
      ? this.#sendWithNonce(signer, action, plan) : this.#sendWithRequestId(signer, action, plan);
  }

  /**
   * Returns a transaction for the members to sign. By default it expires after about a day. With
   * your own `requestId` the default is 5 minutes, because a retry must expire before the ledger
   * forgets the first attempt.
   */
  async propose(
    account: MultisigAccount,
    what: Action | readonly Action[],
    options: Omit<SendOptions, 'wait' | 'onSigned'> = {},
  ): Promise<Proposal> {
    const { action, plan } = await this.#plan(account.sender, what, options);
    const isKeyed = plan.requestId !== undefined;
    const envelope = usesNonce(plan)
      ? await this.#envelopes.withNonce(account.sender, action, plan)
      : await this.#envelopes.withRequestId(account.sender, action, isKeyed ? plan : {
        ...plan,
        // Only a key may outlast ten minutes, so the random id is given as one.
        requestId: randomKey(),
        requestExpiry: plan.requestExpiry ?? await this.#transport.run(proposalExpiry, plan),
      });
    return Proposal.create(account, action, envelope);
  }

  /**
   * Submits a transaction that no node has seen yet, and returns at `stage`. From 'final' on, one
   * that has failed throws as in `wait`.
   */
  async submit(
    transaction: SignedTransaction,
    stage: ApiStage = 'received',
    options: CallOptions = {},
  ): Promise<ApiTxSubmitResult> {
    const result = await deliver(this.#transport, transaction, stage, false, options);
    if ((stage === 'final' || stage === 'executed') && result.receipt?.code !== 'done') {
      await this.wait(transaction, options);
    }
    return result;
  }

  /**
   * Submits transactions that no node has seen yet, in binary batches. Returns, in their order,
   * undefined for each that a node has received, and otherwise the error of `submit`. Nothing more
   * is sent after one that is no rejection, or after an abort.
   */
  async submitMany(
    transactions: Iterable<SignedTransaction>,
    options: CallOptions = {},
  ): Promise<(VTChainError | undefined)[]> {
    return await deliverMany(this.#transport, transactions, options);
  }

  /**
   * Submits a transaction that may have been sent before, and waits for its outcome. These bytes
   * run at most once. Until they expire, that may be after a rejection.
   */
  async wait(transaction: SignedTransaction, options: WaitOptions = {}): Promise<Outcome> {
    const { wait = 'final' } = options;
    let result = await deliver(this.#transport, transaction, wait, true, options);
    // A light node reports a receipt only when the next block has proven it.
    if (!result.receipt) {
      result = await deliver(this.#transport, transaction, 'executed', true, options);
    }
    const { id, height, index, receipt, run } = result;
    if (!receipt) throw new OutcomeUnknownError(transaction, 'the node gave no receipt');
    if (run?.error) throw new ContractError(run.error, receipt.code, receipt, receipt.text);
    if (receipt.code !== 'done') throw new ExecutionError(receipt.text, receipt.code, receipt);
    const repeated = result.repeated === true;
    return { id, height: Number(height), index: Number(index), receipt, run, repeated };
  }

  /**
   * Waits for the migration that an upgrade has begun, and returns how many rows it has skipped.
   * The timeout begins again whenever it advances.
   */
  async waitForMigration(contract: string, options: CallOptions = {}): Promise<bigint> {
    for (let rows, deadline = 0; ; await sleep(MIGRATION_POLL_MS, options.signal)) {
      const found = await this.call('contract.get', { address: contract, count: 1 }, options);
      const { migration } = found;
      if (!migration) return BigInt(found.skipped_rows ?? 0);
      if (migration.error) throw new ContractError(migration.error, 'migrating');
      if (migration.rows !== rows) {
        rows = migration.rows;
        deadline = this.#transport.deadline(options);
      } else if (performance.now() >= deadline) {
        throw new UnavailableError(`the migration of ${contract} does not advance; ` +
          "check the chain's status, and wait again");
      }
    }
  }

  /** Yields each event once and in order, across reconnections and failovers. */
  events<T extends EventType>(
    types: readonly T[],
    options: EventOptions = {},
  ): AsyncGenerator<ChainEvent<T>, never> {
    return subscribe(this.#transport, types, options);
  }

  /** Joins the actions, and finds the gas limit of a compound transaction. */
  async #plan(sender: Sender, what: Action | readonly Action[], options: Plan) {
    checkSendOptions(options);
    for (const one of [what].flat()) {
      refuseStrayRequestId(one, 'an action');
      refuseStrayRequestId(one.payload, 'a payload');
    }
    const { sponsor } = options;
    const isPlain = 'kind' in what && sponsor === undefined;
    const action = isPlain ? what : compound([what].flat(), sponsor);
    const payload = toHex(encodePayload(action));
    if (action.kind !== 'compound' || options.gasLimit !== undefined) {
      return { action, plan: options };
    }
    const caller = sender.address;
    const simulate: Simulation = (node) => node.call('tx.simulate', { caller, payload });
    return { action, plan: await this[ESTIMATE](caller, simulate, options) };
  }

  [ESTIMATE](sender: string, simulate: Simulation, options: SendOptions): Promise<Plan> {
    return withGasLimit(this.#transport, sender, simulate, options);
  }

  /** Only a caller's key makes it safe to sign again after an attempt has expired. */
  async #sendWithRequestId(signer: AnySigner, action: Action, plan: Plan): Promise<Outcome> {
    const deadline = this.#transport.deadline(plan);
    for (let pause = RESIGN_PAUSE_FIRST_MS; ; pause = Math.min(2 * pause, RESIGN_PAUSE_MAX_MS)) {
      const envelope = await this.#envelopes.withRequestId(senderOf(signer), action, plan);
      const transaction = await signTransaction(signer, action, envelope);
      await plan.onSigned?.(transaction);
      try {
        // A node that is behind may refuse a known repeat, which must not count as a rejection.
        const first = !plan[IS_REPEAT] && (await this.submit(transaction, 'received', plan));
        const outcome = await this.wait(transaction, plan);
        const isTwin = first && first.repeated && first.id === outcome.id;
        return isTwin ? { ...outcome, repeated: true } : outcome;
      } catch (error) {
        const maySignAgain = plan.requestId !== undefined && performance.now() < deadline;
        const hasExpired = error instanceof RejectedError && error.code === 'request_expired';
        if (!hasExpired || !maySignAgain) throw error;
      }
      // Each expired attempt makes an idle chain produce a block.
      await sleep(pause, plan.signal);
    }
  }

  async #sendWithNonce(signer: AnySigner, action: Action, options: SendOptions): Promise<Outcome> {
    const sender = senderOf(signer);
    const nonces = this.#nonces.get(sender.address) ?? new Nonces();
    this.#nonces.set(sender.address, nonces);
    const deadline = this.#transport.deadline(options);
    const { nonce, transaction } = await nonces.inTurn(deadline, async () => {
      const envelope = await this.#envelopes.withNonce(sender, action, options);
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
}
