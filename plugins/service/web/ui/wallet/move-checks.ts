// SPDX-License-Identifier: Apache-2.0
// Refuses a transfer between chains that would lose or strand its amount, as `move send` does.
import { InputError, type records } from '@vtchain/client';
import { client } from '../common/index.js';
import { canonical } from './accounts.js';
import { isDeadAddress, itemsOf, loadChains, unlessRefused, type Chain } from './chains.js';
import { loadExit } from './exits.js';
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
  const [newest] = itemsOf(await client(from.name).call('move.list', { id: to.id, count: 1 }));
  return newest ? Number(newest.number) + 1 : 0;
}

/** The second look tells a rollback from another transfer that has left and arrived meanwhile. */
async function isNumberUsed(from: Chain, to: Chain): Promise<boolean> {
  const number = await nextNumber(from, to);
  const { arrived } = await client(to.name).call('move.get', { id: from.id, number });
  return arrived && (await nextNumber(from, to)) === number;
}

async function replacedKey(chain: Chain, account: string): Promise<string | undefined> {
  const entry = await unlessRefused(client(chain.name).call('moves.key', { account }));
  return entry?.value ? canonical(entry.value.key) : undefined;
}

/** The destination would refuse the arrival, but only after the amount has left. */
async function hasOtherKey(from: Chain, to: Chain, account: string): Promise<boolean> {
  const needed = await replacedKey(from, account);
  if (needed === undefined) return false;
  return needed !== ((await replacedKey(to, account)) ?? canonical(account));
}

/** Throws in the page's language. A node that does not run the destination cannot check it. */
export async function checkMove(from: Chain, send: Send): Promise<void> {
  const to = (await loadChains()).find(({ id }) => id === send.chain);
  if (!to) return;
  await checkOpen(from, to, send.asset);
  if (await isDeadAddress(to, send.to)) throw new InputError(t('deadRecipient'));
  if (send.act === 'send' && (await hasOtherKey(from, to, send.to))) {
    throw new InputError(t('otherKey', { from: from.name, to: to.name }));
  }
  if (await unlessRefused(isNumberUsed(from, to))) {
    throw new InputError(t('numberUsed', { from: from.name, to: to.name }));
  }
}
