// SPDX-License-Identifier: Apache-2.0
// Keeps payments on a subchain from a key that was replaced on the parent chain, which the
// subchain's ledger cannot know.
import { parseAddress } from './address.js';
import { toHex } from './bytes.js';
import type { Connection } from './connection.js';
import { AccessError, InputError, RejectedError, VTChainError } from './errors.js';
import { kinds } from './generated/records.js';
import {
  decodeAction, decodeTransaction, type DecodedTransaction, type SignedTransaction,
} from './transaction.js';

type AnyAction = DecodedTransaction['action'];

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

/** Asks one node of a subchain, once for each recipient. */
export class KeyCheck {
  readonly #verdicts = new Map<string, boolean>();
  #isReadable = true;

  constructor(private readonly node: Connection, private readonly parent: string) {}

  /** A repeat of the request with the hash `id` must get the first outcome. */
  async refusal(
    sender: string,
    action: AnyAction,
    id?: string,
  ): Promise<RejectedError | undefined> {
    const { node, parent } = this;
    for (const to of recipientsOf(action)) {
      if (!(await this.#isExposed(sender, to))) continue;
      if (id && (await node.call('ledger.request', { sender, id })).value) break;
      return new RejectedError(`nothing was sent, because ${to} has replaced its key on ` +
        `${parent}, but its original key, which may be lost or stolen, still rules on ` +
        `${node.chain}; have its owner run \`vtchain account rotate --chain ${node.chain} ` +
        '--key ORIGINAL --to NEW`, or give otherKey: true if you trust that key', 'other_key');
    }
    return undefined;
  }

  /** To reject what the node has already would invite a second payment. */
  async refusalOfSigned({ raw }: SignedTransaction): Promise<RejectedError | undefined> {
    let found;
    try {
      found = decodeTransaction(raw);
    } catch (error) {
      if (error instanceof InputError) return undefined;
      throw error;
    }
    const { id, sender, action, requestId } = found;
    const refusal = await this.refusal(sender, action, requestId?.id);
    return refusal && (await this.node.call('tx.get', { id })).where === 'unknown'
      ? refusal : undefined;
  }

  async #isExposed(sender: string, to: string): Promise<boolean> {
    // A contract has no key, and a conversion pays nobody else.
    if (!this.#isReadable || parseAddress(to)[0] === 0 || isSame(to, sender)) return false;
    const verdict = this.#verdicts.get(to) ??
      ((await this.#isReplaced(to)) && (await this.#originalRules(to)));
    this.#verdicts.set(to, verdict);
    return verdict;
  }

  async #isReplaced(account: string): Promise<boolean> {
    try {
      const { value } = await this.node.call('moves.key', { account }, this.parent);
      return !!value && !isSame(value.key, account);
    } catch (error) {
      if (!(error instanceof VTChainError)) throw error;
      // A parent that cannot be read must not get in the way of a payment.
      this.#isReadable = false;
      return false;
    }
  }

  async #originalRules(account: string): Promise<boolean> {
    try {
      const { value } = await this.node.call('accounts.get', { account });
      return !value || isSame(value.key, account);
    } catch (error) {
      // A chain below rule version 3 denies the question, and has only original keys.
      if (error instanceof AccessError) return true;
      throw error;
    }
  }
}
