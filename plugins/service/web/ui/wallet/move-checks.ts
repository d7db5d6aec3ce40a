// SPDX-License-Identifier: Apache-2.0
// Refuses a transfer between chains that would lose or strand its amount, as `move send` does.
import {
  InputError, parseAddress, PASSKEY_SCHEME, type ReceiptCode, type records,
} from '@vtchain/client';
import { client, type AnyAction } from '../common/index.js';
import { canonical } from './accounts.js';
import { isDeadAddress, loadBalances, loadChainList, unlessRefused, type Chain } from './chains.js';
import { loadExit } from './exits.js';
import { acceptsPasskeys } from './passkey.js';
import { ownerKey } from './signers.js';
import { t } from './strings.js';

type Send = Extract<records.TxMove, { to: string }>;

/** During a wind-down, a subchain's own assets may still go home, and everything may leave it. */
async function checkOpen(from: Chain, to: Chain, asset: string): Promise<void> {
  const isDeposit = from.parent === '';
  const [parent, subchain] = isDeposit ? [from, to] : [to, from];
  const exit = subchain.parent === parent.name ? await loadExit(parent, subchain.name) : undefined;
  const names = { chain: subchain.name, parent: parent.name };
  if (exit?.phase === 'closed' || exit?.phase === 'archived') {
    throw new InputError(t('moveClosed', names));
  }
  if (exit?.phase === 'closing' && isDeposit) {
    const { source_chain } = await client(from.name).call('asset.get', { asset });
    if (source_chain !== to.id) throw new InputError(t('moveClosing', names));
  }
}

async function nextNumber(from: Chain, to: Chain): Promise<number> {
  return Number((await client(from.name).call('move.get', { id: to.id, number: 0 })).next_outgoing);
}

/** The second look tells a rollback from another transfer that has left and arrived meanwhile. */
async function isNumberUsed(from: Chain, to: Chain): Promise<boolean> {
  const number = await nextNumber(from, to);
  const { arrived } = await client(to.name).call('move.get', { id: from.id, number });
  return arrived && (await nextNumber(from, to)) === number;
}

async function checkMove(from: Chain, send: Send): Promise<void> {
  const { chains, isComplete } = await loadChainList();
  const to = chains.find(({ id }) => id === send.chain);
  if (!to && !isComplete) throw new InputError(t('destinationUnavailable'));
  if (!to) return;
  await checkOpen(from, to, send.asset);
  const key = await ownerKey(to, canonical(send.to));
  if (parseAddress(key)[0] === PASSKEY_SCHEME && !(await acceptsPasskeys(to))) {
    throw new InputError(t('passkeyChain', { chain: to.name }));
  }
  if (await isDeadAddress(to, send.to)) throw new InputError(t('deadRecipient'));
  if (await unlessRefused(isNumberUsed(from, to))) {
    throw new InputError(t('numberUsed', { from: from.name, to: to.name }));
  }
}

const RESTRICTED = {
  paused: 'transfers_paused', frozen: 'sender_frozen', not_allowed: 'sender_not_allowed',
} as const;

/** Why the issuer's controls would stop a transfer between chains, which no node simulates. */
export async function controlRefusal(
  chain: Chain, sender: string, actions: readonly AnyAction[],
): Promise<ReceiptCode | undefined> {
  const node = client(chain.name);
  for (const action of actions) {
    if (action.kind !== 'move' || !('to' in action.payload)) continue;
    const { asset, chain: id } = action.payload;
    const held = (await loadBalances(chain.name, sender)).find((one) => one.asset === asset);
    if (held?.restriction) return RESTRICTED[held.restriction];
    if (!held?.controls?.length) continue;
    // An asset may always go back to where it came from.
    if ((await node.call('asset.get', { asset })).source_chain === id) continue;
    const { value } = await node.call('moves.destination', { asset, id });
    if (!value?.approved) return 'chain_not_approved';
  }
  return undefined;
}

/** Throws in the page's language. A node that does not run the destination cannot check it. */
export async function checkMoves(chain: Chain, actions: readonly AnyAction[]): Promise<void> {
  for (const action of actions) {
    if (action.kind === 'move' && 'to' in action.payload) await checkMove(chain, action.payload);
  }
}
