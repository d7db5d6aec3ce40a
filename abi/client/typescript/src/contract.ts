// SPDX-License-Identifier: Apache-2.0
import { sha256 } from '@noble/hashes/sha2.js';
import { formatAddress, parseAddress } from './address.js';
import { fromHex, toHex, utf8 } from './bytes.js';
import { canonicalInput } from './canonical.js';
import type { Client, Outcome, SendOptions } from './client.js';
import { decodeRecord } from './codec.js';
import { checkSendOptions, ESTIMATE } from './envelopes.js';
import { ContractError, ExecutionError, InputError, RejectedError, RpcError } from './errors.js';
import type { EventOptions } from './events.js';
import { rpcCodes, type ApiRun } from './generated/api.js';
import type { TxInvoke } from './generated/records.js';
import {
  decodeFields, decodeValue, encodeInput, encodeStorageKey,
  type Arguments, type ContractEvent, type Interface, type Method, type MethodName, type Result,
} from './interface.js';
import { senderOf, type AnySigner } from './key.js';
import { deployedAddress, refuseStrayRequestId } from './requests.js';
import type { Action } from './transaction.js';

const PIECE_BYTES = 48 << 10;
const PIECE_BYTES_MIN = 256;
/** How often other uploads of the same file and sender may set ours back. */
const SETBACKS_MAX = 32;

export interface Funds {
  /** What to send with the call, in whole units. */
  amount?: string;
  asset?: string;
}

export interface InvokeOptions extends SendOptions, Funds {}

export interface DeployOptions extends InvokeOptions {
  /** The arguments of `init`. */
  args?: readonly unknown[];
  /** The interpreter that the package needs, unless the chain has it. */
  runtime?: Uint8Array;
}

/** A deployed contract with an interface. */
export class Contract<const I extends Interface = Interface> {
  constructor(readonly client: Client, readonly address: string, readonly description: I) {}

  /** Fetches the interface from the chain. */
  static async at(client: Client, address: string): Promise<Contract> {
    const found = await client.call('contract.get', { address, count: 1 });
    if (found.status === 'retired') {
      throw new InputError(`the contract ${address} is retired, so it has no interface; to learn ` +
        'the outcome of an earlier call, look its request id up with the method ledger.request');
    }
    if (!found.interface) throw new InputError(`the contract ${address} has no interface`);
    return new Contract(client, found.contract, found.interface as unknown as Interface);
  }

  /** Uploads a package from `vtchain contract build`, deploys it and runs `init`. */
  static async deploy(
    client: Client,
    signer: AnySigner,
    file: Uint8Array,
    options: DeployOptions = {},
  ): Promise<Contract> {
    checkSendOptions(options, ['amount', 'asset', 'args', 'runtime']);
    const { args = [], runtime, signal } = options;
    if (options.sponsor !== undefined) throw new InputError('a deployment cannot have a sponsor');
    const declared = decodeRecord('package', file).interface;
    if (typeof declared !== 'string' || !declared) {
      throw new InputError('the package has no interface');
    }
    const description = JSON.parse(declared) as Interface;
    const hasInit = description.methods?.some(({ name }) => name === 'init');
    const input = hasInit || args.length > 0
      ? await inputOf(client, description, 'init', args) : '';
    if (runtime) await upload(client, signer, runtime, signal);
    const code = await upload(client, signer, file, signal);
    const outcome = await invoke(client, signer, { act: 'deploy', code, input }, options);
    const address = outcome.repeated && !outcome.run
      ? deployedAddress(outcome.id) : runOf(outcome).contract;
    return new Contract(client, address, description);
  }

  /** Runs a view on a node, without a transaction. */
  async view<N extends MethodName<I>>(
    method: N,
    args: Arguments<I, N>,
    options: { caller?: string; signal?: AbortSignal } = {},
  ): Promise<Result<I, N>> {
    const declared = this.#method(method);
    const input = toHex(utf8(encodeInput(method, args)));
    const params = { address: this.address, input, caller: options.caller };
    const run = await this.client.call('contract.ask', params, options);
    if (run.error) throw new ContractError(run.error, failureCode(run));
    if (run.outcome !== 0) throw new ExecutionError(run.text, failureCode(run));
    return this.#result(declared, run) as Result<I, N>;
  }

  /** Returns the action of `call`, for `Client.send`. */
  async action<N extends MethodName<I>>(
    method: N,
    args: Arguments<I, N>,
    funds: Funds = {},
  ): Promise<Action> {
    refuseStrayRequestId(funds, 'an action');
    const { amount = '0', asset } = funds;
    this.#method(method);
    const input = await inputOf(this.client, this.description, method, args);
    const call = { act: 'call', contract: this.address, input } as const;
    return { kind: 'invoke', payload: { ...call, ...(await this.client.units(amount, asset)) } };
  }

  /** Runs a method in a transaction. Without `gasLimit` it simulates the call first. */
  async call<N extends MethodName<I>>(
    signer: AnySigner,
    method: N,
    args: Arguments<I, N>,
    options: InvokeOptions = {},
  ): Promise<Outcome & { result: Result<I, N>; events: ContractEvent<I>[] }> {
    this.#method(method);
    const input = await inputOf(this.client, this.description, method, args);
    const call = { act: 'call', contract: this.address, input } as const;
    return this.decodeOutcome(method, await invoke(this.client, signer, call, options));
  }

  /** Adds the result and the events to the outcome of a call. */
  decodeOutcome<N extends MethodName<I>>(
    method: N,
    outcome: Outcome,
  ): Outcome & { result: Result<I, N>; events: ContractEvent<I>[] } {
    const declared = this.#method(method);
    const run = declared.returns ? runOf(outcome) : outcome.run!;
    const result = this.#result(declared, run) as Result<I, N>;
    return { ...outcome, result, events: this.eventsOf(outcome.run) };
  }

  /**
   * Yields this contract's events, grouped by transaction, which is null for a timer. Pass an `id`
   * as `after` to resume.
   */
  async *events(options?: EventOptions) {
    for await (const { id, data } of this.client.events(['transaction', 'timer'], options)) {
      const events = this.eventsOf(data.run);
      const transaction = 'tx' in data ? data.tx.id : null;
      if (events.length > 0) yield { id, height: data.height, transaction, events };
    }
  }

  /** Decodes the events that this contract emitted in a run. */
  eventsOf(run: ApiRun | undefined): ContractEvent<I>[] {
    const own = formatAddress(parseAddress(this.address));
    return (run?.events ?? [])
      .filter(({ contract }) => formatAddress(parseAddress(contract)) === own)
      .map(({ data }) => {
        const [name, json] = parseJson(data) as [string, unknown];
        const fields = this.description.events?.find((event) => event.name === name)?.fields ?? [];
        return { name, fields: decodeFields(this.description, fields, json) } as ContractEvent<I>;
      });
  }

  /** Returns the `key` of a cell or of an entry of a map, for the look-up `contracts.entry`. */
  storageKey(storage: string, parts: readonly unknown[] = []): Uint8Array {
    const prefix = this.address.toLowerCase().startsWith('vs') ? 'vs' : 'vt';
    return encodeStorageKey(this.description, storage, parts, prefix);
  }

  #method(name: string): Method {
    const methods = this.description.methods ?? [];
    const method = methods.find((candidate) => candidate.name === name);
    if (method) return method;
    const names = methods.map((candidate) => candidate.name).join(', ');
    throw new InputError(`${this.description.name} has no method '${name}'; it has ${names}`);
  }

  #result({ returns }: Method, run: ApiRun): unknown {
    return returns ? decodeValue(this.description, returns, parseJson(run.output)) : null;
  }
}

function inputOf(client: Client, description: Interface, method: string, args: readonly unknown[]) {
  return canonicalInput(description, method, args, () => client.call('chain.status', {}));
}

/** A node that has pruned the block still knows the receipt of a repeat, but not its result. */
function runOf(outcome: Outcome): ApiRun {
  if (outcome.run) return outcome.run;
  throw new RpcError(`transaction ${outcome.id} has succeeded in block ${outcome.height}, but ` +
    'the node does not have its result; ask one that keeps this block', rpcCodes.pruned, outcome);
}

function parseJson(hex: string): unknown {
  return JSON.parse(new TextDecoder().decode(fromHex(hex)));
}

function failureCode({ outcome }: ApiRun) {
  return outcome === 1 ? 'run_reverted' : outcome === 2 ? 'run_no_gas' : 'run_failed';
}

async function invoke(
  client: Client,
  signer: AnySigner,
  call: { input: string } & ({ act: 'deploy'; code: string } | { act: 'call'; contract: string }),
  options: InvokeOptions,
): Promise<Outcome> {
  checkSendOptions(options, ['amount', 'asset']);
  const funds = await client.units(options.amount ?? '0', options.asset);
  const payload: TxInvoke = { ...call, ...funds };
  // With a sponsor it becomes a compound transaction, which `send` simulates.
  if (options.gasLimit === undefined && options.sponsor === undefined) {
    const caller = senderOf(signer).address;
    options = await client[ESTIMATE](caller, (node) => node.call('contract.simulate', {
      ...(call.act === 'call' ? { address: call.contract } : { package: call.code }),
      caller,
      input: toHex(utf8(call.input)),
      asset: payload.asset,
      units: String(payload.amount),
    }), options);
  }
  return client.send(signer, { kind: 'invoke', payload }, options);
}

/** Stores a package or a runtime on the chain, and returns its id. It resumes an upload. */
export async function upload(
  client: Client,
  signer: AnySigner,
  bytes: Uint8Array,
  signal?: AbortSignal,
): Promise<string> {
  const id = toHex(sha256(bytes));
  const sender = senderOf(signer).address;
  const uploadedBytes = async () => {
    // In this order, an upload that ends in between is not started again.
    const { value: begun } = await client.call('contracts.upload', { sender, id }, { signal });
    const { value: stored } = await client.call('contracts.file', { id }, { signal });
    return stored ? bytes.length : Number(begun?.received ?? 0);
  };
  let offset = await uploadedBytes();
  let setbacks = 0;
  let pieceBytes = PIECE_BYTES;
  while (offset < bytes.length) {
    const data = bytes.subarray(offset, offset + pieceBytes);
    try {
      const payload = { file: id, size: bytes.length, offset, data };
      await client.send(signer, { kind: 'upload', payload }, { signal });
      offset += data.length;
    } catch (error) {
      // Another program with this key has sent a piece.
      if (error instanceof ExecutionError && error.code === 'bad_piece') {
        const tried = offset;
        offset = await uploadedBytes();
        if (offset > tried || ++setbacks <= SETBACKS_MAX) continue;
        throw new RejectedError(
          'other uploads with this key keep restarting the file; try again', 'bad_piece');
      }
      // The chain may limit transactions to less than the usual size.
      const isTooLarge = error instanceof RejectedError && error.code === 'too_large';
      if (!isTooLarge || pieceBytes === PIECE_BYTES_MIN) throw error;
      pieceBytes = Math.max(pieceBytes >> 1, PIECE_BYTES_MIN);
    }
  }
  return id;
}
