// SPDX-License-Identifier: Apache-2.0
// Refuses a transfer between chains that would lose or strand its amount, as `move send` does.
import { InputError, parseAddress, PASSKEY_SCHEME, type records } from '@vtchain/client';
import { client, type AnyAction } from '../common/index.js';
import { canonical } from './accounts.js';
import { isDeadAddress, loadChainList, unlessRefused, type Chain } from './chains.js';
import { loadExit } from './exits.js';
import { checkControls } from './move-controls.js';
import { acceptsPasskeys } from './passkey.js';
import type { Doubt } from './recipients.js';
import { ownerKey, replacedKey } from './signers.js';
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

/** A key that was replaced on one chain, perhaps after a theft, may still rule on the other. */
async function checkKeys(from: Chain, to: Chain, sender: string, recipient: string): Promise<void> {
  const [here, there] = await Promise.all([ownerKey(from, recipient), ownerKey(to, recipient)]);
  const names = { from: from.name, to: to.name };
  if (here !== there && recipient === sender) throw new InputError(t('moveOwnKey', names));
  if (here !== there && (here !== recipient || (await replacedKey(from, recipient)))) {
    throw new InputError(t('moveRecipientKey', names));
  }
  if (parseAddress(there)[0] === PASSKEY_SCHEME && !(await acceptsPasskeys(to))) {
    throw new InputError(t('passkeyChain', { chain: to.name }));
  }
}

/**
 * Those who have replaced their key on the parent, while another one rules on the subchain. Keys
 * that the node withholds count as equal; any other failure is an error.
 */
export async function oldKeyRecipients(parent: Chain, subchain: Chain, recipients: string[]) {
  const answers = await Promise.all(recipients.map(async (recipient) => {
    const key = await replacedKey(parent, recipient);
    return key && key !== ((await unlessRefused(ownerKey(subchain, recipient))) ?? key);
  }));
  return recipients.filter((_, i) => answers[i]);
}

async function checkMove(from: Chain, sender: string, send: Send): Promise<Doubt[]> {
  const { chains, isComplete } = await loadChainList();
  const to = chains.find(({ id }) => id === send.chain);
  if (!to && !isComplete) throw new InputError(t('destinationUnavailable'));
  const recipient = canonical(send.to);
  if (!to) {
    if ((await ownerKey(from, recipient)) === recipient) return [];
    throw new InputError(t('moveUnknownKey', { from: from.name }));
  }
  await checkOpen(from, to, send.asset);
  await checkKeys(from, to, sender, recipient);
  if (await isDeadAddress(to, send.to)) throw new InputError(t('deadRecipient'));
  if (await unlessRefused(isNumberUsed(from, to))) {
    throw new InputError(t('numberUsed', { from: from.name, to: to.name }));
  }
  const route = { from, to, asset: send.asset };
  return (await unlessRefused(checkControls(route, { sender, recipient }))) ?? [];
}

/**
 * Throws in the page's language, and returns the warnings for the review. A node that does not run
 * the destination cannot check it.
 */
export async function checkMoves(
  chain: Chain, sender: string, actions: readonly AnyAction[],
): Promise<Doubt[]> {
  const doubts: Doubt[] = [];
  for (const action of actions) {
    // This includes `send_any_key`, with which a page could get past the ledger's own check.
    if (action.kind !== 'move' || !('to' in action.payload)) continue;
    doubts.push(...(await checkMove(chain, canonical(sender), action.payload)));
  }
  return doubts;
}
