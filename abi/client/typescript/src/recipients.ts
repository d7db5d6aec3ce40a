// SPDX-License-Identifier: Apache-2.0
// Keeps payments on a subchain from a key that was replaced on the parent chain, which the
// subchain's ledger cannot know.
import { parseAddress } from './address.js';
import { toHex } from './bytes.js';
import type { Connection } from './connection.js';
import { AccessError, InputError, RejectedError, RpcError } from './errors.js';
import { rpcCodes } from './generated/api.js';
import { kinds } from './generated/records.js';
import {
  decodeAction, decodeTransaction, type DecodedTransaction, type SignedTransaction,
} from './transaction.js';

type AnyAction = DecodedTransaction['action'];
/** Runs a question on a node. */
export type Ask = <T>(question: (node: Connection) => Promise<T>) => Promise<T>;

const WITHHELD: number[] = [rpcCodes.denied, rpcCodes.not_found, rpcCodes.method];

/** Every action that pays on its own chain calls the recipient `to`. */
function recipientsOf(action: AnyAction): string[] {
  if (typeof action.kind === 'number') return [];
  if (action.kind === 'compound') {
    return action.payload.actions
      .flatMap(({ kind, payload }) => recipientsOf(decodeAction(kind, payload)));
  }
  const { to } = action.payload as { to?: unknown };
  return kinds[action.kind].flags.includes('action') && typeof to === 'string' ? [to] : [];
}

function isSame(one: string, other: string): boolean {
  return toHex(parseAddress(one)) === toHex(parseAddress(other));
}

/**
 * Gives undefined if the node denies the question, does not run the chain or lacks the method. Any
 * other failure says nothing about the keys.
 */
async function unlessWithheld<T>(answer: Promise<T>): Promise<T | undefined> {
  try {
    return await answer;
  } catch (error) {
    const cause = error instanceof AccessError ? error.cause : error;
    if (cause instanceof RpcError && WITHHELD.includes(cause.code)) return undefined;
    throw error;
  }
}

/** Gives '' for a main chain, and undefined if the client may only submit. */
export async function askParent(node: Connection): Promise<string | undefined> {
  const status = await unlessWithheld(node.call('chain.status', {}));
  return status && (status.parent ?? '');
}

/** The node judges what this release cannot decode. */
function tryDecode({ raw }: SignedTransaction): DecodedTransaction | undefined {
  try {
    return decodeTransaction(raw);
  } catch (error) {
    if (error instanceof InputError) return undefined;
    throw error;
  }
}

/** In this order, an attempt that becomes final meanwhile is not missed. */
async function hasRequest(node: Connection, sender: string, id: string): Promise<boolean> {
  try {
    if ((await node.call('tx.waiting', { address: sender, id })).tx) return true;
  } catch (error) {
    // An older node or a light node cannot tell.
    if (!(error instanceof RpcError)) throw error;
  }
  return !!(await node.call('ledger.request', { sender, id })).value;
}

/** To reject what the node has already would invite a second payment. */
export async function isKnown(node: Connection, transaction: SignedTransaction): Promise<boolean> {
  const found = tryDecode(transaction);
  if (!found) return false;
  if (found.requestId && (await hasRequest(node, found.sender, found.requestId.id))) return true;
  return (await node.call('tx.get', { id: found.id })).where !== 'unknown';
}

/** Asks once for each recipient. A main chain has the parent ''. */
export class KeyCheck {
  readonly #faults = new Map<string, string>();
  #isReadable: boolean;

  constructor(private readonly ask: Ask, private readonly parent: string) {
    this.#isReadable = parent !== '';
  }

  /** A repeat of the request with the hash `id` must get the first outcome. */
  async refusal(
    sender: string,
    action: AnyAction,
    id?: string,
  ): Promise<RejectedError | undefined> {
    const fault = await this.#fault(sender, action);
    if (!fault || (id && (await this.ask((node) => hasRequest(node, sender, id))))) {
      return undefined;
    }
    const lead = id
      ? 'this attempt was not sent, but an earlier one may still run, so keep the request id'
      : 'nothing was sent';
    return new RejectedError(`${lead}: ${fault}`, 'other_key');
  }

  async refusalOfBatch(batch: SignedTransaction[]): Promise<RejectedError | undefined> {
    for (const [index, transaction] of batch.entries()) {
      if (!this.#isReadable) break;
      const found = tryDecode(transaction);
      const fault = found && (await this.#fault(found.sender, found.action));
      if (!fault || (await this.ask((node) => isKnown(node, transaction)))) continue;
      return new RejectedError(`transaction ${index + 1} of ${batch.length} stops the batch; an ` +
        `earlier call may have sent some of it, so do not sign it again: ${fault}`, 'other_key');
    }
    return undefined;
  }

  /** Describes the first recipient that must not be paid, or gives ''. */
  async #fault(sender: string, action: AnyAction): Promise<string> {
    for (const to of recipientsOf(action)) {
      // A contract has no key, and a conversion pays nobody else.
      if (!this.#isReadable || parseAddress(to)[0] === 0 || isSame(to, sender)) continue;
      const fault = this.#faults.get(to) ?? (await this.ask((node) => this.#compareKeys(node, to)));
      this.#faults.set(to, fault);
      if (fault) return fault;
    }
    return '';
  }

  async #compareKeys(node: Connection, account: string): Promise<string> {
    const there = await unlessWithheld(node.call('moves.key', { account }, this.parent));
    this.#isReadable = there !== undefined;
    if (!there?.value) return '';
    // A chain below rule version 3 denies the question, and has only original keys.
    const here = await unlessWithheld(node.call('moves.key', { account }));
    if (isSame(there.value.key, here?.value?.key ?? account)) return '';
    return `${account} has replaced its key on ${this.parent}, but another key, which may be ` +
      `lost or stolen, rules on ${node.chain}; have its owner run \`vtchain account rotate ` +
      `--chain ${node.chain} --key OLD --to NEW\`, or give otherKey: true if you trust that key`;
  }
}
