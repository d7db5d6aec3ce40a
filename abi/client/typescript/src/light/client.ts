// SPDX-License-Identifier: Apache-2.0
import { toHex } from '../bytes.js';
import { GAS, TOKEN } from '../amount.js';
import type { Connection } from '../connection.js';
import { checkProof } from '../errors.js';
import { subscribe } from '../events.js';
import type { Methods } from '../generated/api.js';
import { lookups, type Keys, type Records } from '../generated/records.js';
import {
  asProof, decodeHeader, requireSuccess, verifyEntry,
  type Header, type ProvenSuccess, type ProvenTransaction,
} from '../proof.js';
import { Transport, type CallOptions, type ConnectOptions } from '../transport.js';
import type { Checkpoint } from './epoch.js';
import { Verifier, type Border } from './verifier.js';

export interface LightClientOptions extends Omit<ConnectOptions, 'chain'> {
  /** From `parseGenesis`, or the `checkpoint` of an earlier client. */
  checkpoint: Checkpoint;
  /** The ids of the governors' recovery blocks that you consent to follow. */
  recoveries?: readonly string[];
}

/** A value, and the final header that proves it for the state after `header.execHeight`. */
export interface Proven<T> {
  value: T;
  header: Header;
}

type Lookup = keyof typeof lookups;

/** Reads a chain through nodes that it does not trust, and passes over those that lie. */
export class LightClient {
  readonly #transport: Transport;
  readonly #verifier: Verifier;

  constructor(options: LightClientOptions) {
    this.#verifier = new Verifier(options.checkpoint, options.recoveries);
    this.#transport = new Transport({ ...options, chain: options.checkpoint.chain });
  }

  /** Store it to start from here next time. */
  get checkpoint(): Readonly<Checkpoint> {
    return this.#verifier.checkpoint;
  }

  /** Returns the final header at `height`, or else the newest that a node shows. */
  header(height?: number, options?: CallOptions): Promise<Header> {
    const floor = this.checkpoint.height;
    return this.#transport.run(async (node) => {
      if (height !== undefined) {
        const { final_height } = await node.call('chain.status', {});
        if (Number(final_height) < height) throw node.unavailable(`it has no block ${height} yet`);
      }
      const header = await this.#block(node, { height });
      if (height === undefined) return fresh(node, header, floor);
      checkProof(header.height === height, 'the node gave another block');
      return header;
    }, options);
  }

  /** Yields every final header from the height `from` on. */
  async *headers(from: number, signal?: AbortSignal): AsyncGenerator<Header, void> {
    const report = (error: unknown) => this.#transport.reportOutage(error);
    let height = from;
    // The events are not trusted; they only tell when to ask.
    for await (const { data } of subscribe(this.#transport, ['final'], { from, signal })) {
      while (height <= data.height) {
        const header = await this.header(height, { signal }).catch(report);
        if (!header) continue;
        height++;
        yield header;
      }
    }
  }

  /**
   * Proves that a transaction has succeeded, and waits for the next block, which has its receipt.
   * One that has failed is an ExecutionError.
   */
  async transaction(id: string, options?: CallOptions): Promise<ProvenSuccess> {
    return requireSuccess(await this.#prove(id, true, options));
  }

  /** Proves only that a transaction is in a final block, where it may have failed. */
  inclusion(id: string, options?: CallOptions): Promise<ProvenTransaction> {
    return this.#prove(id, false, options);
  }

  #prove(id: string, needsReceipt: boolean, options?: CallOptions): Promise<ProvenTransaction> {
    return this.#transport.run(async (node) => {
      const proof = await node.call('tx.proof', { id });
      const newest = proof.executed ?? proof.block;
      if (!newest) throw node.unavailable('the transaction is not final yet');
      if (needsReceipt && !proof.executed) throw node.unavailable('the receipt is not proven yet');
      const borders = await this.#borders(node, decodeHeader(newest.header).epoch);
      const proven = this.#verifier.inclusion({ ...proof, borders });
      checkProof(proven.id === id.toLowerCase(), 'the node proved another transaction');
      return proven;
    }, options);
  }

  /** Proves the nonce and the native balances of an account, in smallest units. */
  async account(address: string, options?: CallOptions): Promise<Proven<Records['account']>> {
    const params = { address, count: 1 };
    const { value, header } =
      await this.#entry('account', { address }, 'account.get', params, options);
    return { value: value ?? { nonce: 0n, token: 0n, gas: 0n }, header };
  }

  /** Proves a balance in smallest units. `asset` is an id. */
  async balance(address: string, asset = TOKEN, options?: CallOptions): Promise<Proven<bigint>> {
    if (asset === TOKEN || asset === GAS) {
      const { value, header } = await this.account(address, options);
      return { value: asset === TOKEN ? value.token : value.gas, header };
    }
    const key = { address, asset };
    const { value, header } = await this.#entry('holding', key, 'balance.get', key, options);
    return { value: value?.amount ?? 0n, header };
  }

  /** Proves the description of a registered asset. */
  asset(id: string, options?: CallOptions): Promise<Proven<Records['asset'] | null>> {
    return this.#entry('asset', { id }, 'asset.get', { asset: id }, options);
  }

  /** Proves the result of a module's look-up, such as 'notary.get'; null proves absence. */
  lookup<M extends Lookup>(method: M, key: Keys[(typeof lookups)[M]], options?: CallOptions) {
    const params = Object.entries(key as object).map(([name, part]: [string, unknown]) =>
      [name, part instanceof Uint8Array ? toHex(part)
        : typeof part === 'bigint' ? String(part) : part] as const);
    return this.#entry(lookups[method], key, method, Object.fromEntries(params), options);
  }

  #entry<N extends keyof Keys>(
    name: N,
    key: Keys[N],
    method: Lookup | 'account.get' | 'balance.get' | 'asset.get',
    params: object,
    options?: CallOptions,
  ): Promise<Proven<Records[N] | null>> {
    const { height: floor, prefix } = this.checkpoint;
    return this.#transport.run(async (node) => {
      const answer = await node.call(method, { ...params, proof: true });
      const { id } = decodeHeader(answer.header!);
      const header = fresh(node, await this.#block(node, { id }), floor);
      return { value: verifyEntry(name, key, answer.proof!, header.stateRoot, prefix), header };
    }, options);
  }

  async #block(node: Connection, which: Methods['block.get']['params']): Promise<Header> {
    const { header, proof } = await node.call('block.get', { ...which, count: 0 });
    const borders = await this.#borders(node, decodeHeader(header).epoch);
    return this.#verifier.header(header, proof, borders);
  }

  /** Fetches and follows the epoch changes up to `epoch`. Returns the last page of them. */
  async #borders(node: Connection, epoch: number): Promise<Border[]> {
    let borders: Border[] = [];
    for (let known = this.checkpoint.epochs.length; known <= epoch;) {
      const page = await node.call('chain.borders', { first: known });
      borders = asProof(() => [...borders.slice(-1), ...page]);
      const reached = this.#verifier.follow(borders).length;
      checkProof(reached > known, `nothing leads to epoch ${epoch}`);
      known = reached;
    }
    return borders;
  }
}

/** An old header is as valid as ever, so only the client's memory can tell that it is stale. */
function fresh(node: Connection, header: Header, floor: number): Header {
  if (header.height >= floor) return header;
  throw node.unavailable(`it is at block ${header.height}, but block ${floor} is final`);
}
