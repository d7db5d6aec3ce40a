// SPDX-License-Identifier: Apache-2.0
import { formatAddress, parseAddress } from './address.js';
import { parseAmount } from './amount.js';
import { concat, fromHex, toHex } from './bytes.js';
import { CHUNK_BYTES, chunkList, fileId, rootOf, split } from './chunks.js';
import type { Connection } from './connection.js';
import { checkProof, FileError, InputError, RpcError, UnavailableError } from './errors.js';
import type { ApiHostedFile, Methods } from './generated/api.js';
import type { Action } from './transaction.js';
import { isDiagnostic } from './health.js';
import { sleep, Transport, type CallOptions, type ConnectOptions } from './transport.js';

/** A file is held in memory. `vtchain file` streams larger ones. */
export const FILE_BYTES_MAX = 64 << 20;
const DAY_MS = 86_400_000n;
const DAYS_MAX = 36_500;
const DEFAULT_COPIES = 3;
const PAGE_MAX = 200;
const POLL_MS = 200;
const UPLOAD_TIMEOUT_MS = 60_000;
const NOBODY = formatAddress(new Uint8Array(21));

export interface HostedFile {
  id: string;
  owner: string;
  /** The person whom a private file is about, and who chooses its readers. */
  subject: string | null;
  /** Of the stored bytes, which a private file has more of than its content. */
  size: number;
  isPrivate: boolean;
  isErased: boolean;
}

export interface StoreOptions extends CallOptions {
  /** The days of rent that the deposit should cover; 30 by default. */
  days?: number;
  /** Three by default, or as many as there are data nodes. */
  copies?: number;
}

/** A file that is ready to be stored. */
export interface Upload {
  id: string;
  bytes: Uint8Array;
  chunkList: Uint8Array[];
  /** What the owner must send first; empty if the chain lists the file and its rent is paid. */
  actions: Action[];
}

/** Stores and fetches hosted files. One of its nodes must be a data node that keeps them. */
export class FileClient {
  readonly chain: string;
  readonly #transport: Transport;

  constructor(options: ConnectOptions) {
    this.chain = options.chain ?? 'main';
    this.#transport = new Transport({ requestTimeoutMs: 30_000, ...options });
  }

  /** Calls any method of the API, like `Client.call`. */
  call<M extends keyof Methods>(method: M, params: Methods[M]['params'], options?: CallOptions) {
    return this.#transport.run((node) => node.call(method, params), options, isDiagnostic(method));
  }

  /** Looks a file up, also an erased one. Its owner and size are checked against the id. */
  async find(id: string, options?: CallOptions): Promise<HostedFile> {
    const { value: file } = await this.call('hosting.file', { id }, options);
    if (!file) throw new FileError('NoFile', `the chain ${this.chain} lists no file ${id}`);
    const { owner, subject, is_private: isPrivate } = file;
    const size = Number(file.size);
    checkProof(fileId(owner, fromHex(file.root), size) === id.toLowerCase(),
      'the node describes another file');
    return {
      id: id.toLowerCase(), owner, size, isPrivate,
      subject: parseAddress(subject).some(Boolean) ? subject : null,
      isErased: Number(file.copies) === 0,
    };
  }

  /** Returns the stored bytes, verified against the id. A private file needs a pass. */
  async download(file: HostedFile, options: CallOptions & { pass?: string } = {}) {
    const { id, owner, size } = checkKept(file);
    checkSize(size);
    const query = options.pass ? `?pass=${options.pass}` : '';
    return this.#transfer(async (node) => {
      const bytes = new Uint8Array(size);
      for (const [index, chunk] of split(bytes, CHUNK_BYTES).entries()) {
        chunk.set(await node.transfer(`${id}/${index}${query}`, chunk.length));
      }
      checkProof(fileId(owner, rootOf(chunkList(bytes)), size) === id,
        'the downloaded bytes do not match the id of the file');
      return bytes;
    }, options);
  }

  /** Hashes a file and works out its rent. Send the result's actions, and then `upload` it. */
  async prepare(
    bytes: Uint8Array,
    owner: string,
    options: StoreOptions & { isPrivate?: boolean; subject?: string } = {},
  ): Promise<Upload> {
    const { isPrivate = false, subject = NOBODY } = options;
    const size = checkSize(bytes.length);
    const list = chunkList(bytes);
    const root = rootOf(list);
    const id = fileId(owner, root, size);
    const { value: listed } = await this.call('hosting.file', { id }, options);
    const kept = Number(listed?.copies) > 0 ? listed! : undefined;
    const { copies, deposit, isPaid } = await this.#rent(list.length, kept, options);
    const payload = {
      root: toHex(root), size: BigInt(size), copies, deposit, is_private: isPrivate, subject,
    };
    const isListed = isPaid && (kept?.is_private || !isPrivate);
    const actions: Action[] = isListed ? [] : [{ kind: 'file_store', payload }];
    return { id, bytes, chunkList: list, actions };
  }

  /**
   * Sends the chunks that a data node lacks, and waits until a copy is proven. The other nodes
   * fetch theirs from that one. Repeating it resumes. `timeoutMs` is a minute by default.
   */
  async upload(upload: Upload, options: CallOptions = {}): Promise<void> {
    const { signal, timeoutMs = UPLOAD_TIMEOUT_MS } = options;
    let deadline = performance.now() + timeoutMs;
    let isSent = false;
    for (;;) {
      let failure = new UnavailableError('no data node has proven a copy yet; repeat the upload');
      try {
        if (!isSent) {
          await this.#transfer((node) => sendChunks(node, upload), options);
          isSent = true;
          deadline = performance.now() + timeoutMs;
        }
      } catch (error) {
        // A node may be a block behind, or others may hold all copies already.
        if (!(error instanceof UnavailableError)) throw error;
        failure = error;
      }
      const { value: file } = await this.call('hosting.file', { id: upload.id }, options);
      if (file?.holders.length) return;
      if (performance.now() >= deadline) throw failure;
      await sleep(isSent ? POLL_MS : 5 * POLL_MS, signal);
    }
  }

  async #rent(chunks: number, kept: ApiHostedFile | undefined, options: StoreOptions) {
    const { days = 30 } = options;
    if (!Number.isInteger(days) || days < 1 || days > DAYS_MAX) {
      throw new InputError(`days must be a whole number from 1 to ${DAYS_MAX}`);
    }
    const [status, nodes] = await Promise.all([
      this.call('chain.status', {}, options),
      this.call('hosting.nodes', { count: PAGE_MAX }, options),
    ]);
    // A development network has no data nodes before its first file.
    const certified = nodes.items.filter((node) => node.is_certified !== false).length;
    const available = Math.min(certified || Number(status.member_count), DEFAULT_COPIES);
    const copies = options.copies ?? Number(kept?.copies ?? available);
    const gas = (amount: string) => parseAmount(amount, Number(status.gas.decimals));
    const daily = gas(status.fees?.rent ?? '0') * BigInt(chunks * copies);
    let missing = daily * BigInt(days);
    if (kept) {
      const sinceMs = BigInt(Math.max(0, Date.now() - Number(kept.charged_ms)));
      missing += (BigInt(kept.daily_rent) * sinceMs) / DAY_MS - gas(kept.deposit);
    }
    // An upload that resumes does not pay for the minutes in between.
    const isPaid = Number(kept?.copies) === copies && missing <= daily / 24n;
    return { copies, deposit: missing > 0n ? missing : 0n, isPaid };
  }

  async #transfer<T>(task: (node: Connection) => Promise<T>, options: CallOptions): Promise<T> {
    try {
      return await this.#transport.run(task, options);
    } catch (cause) {
      throw cause instanceof RpcError ? new UnavailableError(cause.message, { cause }) : cause;
    }
  }
}

export function checkKept(file: HostedFile): HostedFile {
  if (file.isErased) throw new FileError('Erased', `the file ${file.id} was erased`);
  return file;
}

function checkSize(size: number): number {
  if (size > 0 && size <= FILE_BYTES_MAX) return size;
  throw new FileError('BadSize', `the file has ${size} bytes, but must have 1 byte to 64 MiB`);
}

async function sendChunks(node: Connection, { id, bytes, chunkList }: Upload): Promise<void> {
  const lacking = await node.transfer(id, Math.ceil(chunkList.length / 8), concat(...chunkList));
  for (const [index, chunk] of split(bytes, CHUNK_BYTES).entries()) {
    if ((lacking[index >> 3]! >> (index & 7)) & 1) await node.transfer(`${id}/${index}`, 0, chunk);
  }
}
