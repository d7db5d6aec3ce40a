// SPDX-License-Identifier: Apache-2.0
// The funds that modules keep for an account, as the wallet and the explorer show them.
import {
  formatAmount, parseAmount, rpcCodes, RpcError, type ApiHold,
} from '@vtchain/client';
import type { ComponentChildren } from 'preact';
import { AssetName } from './assets.js';
import { catalogue, glossary } from './language.js';
import { client } from './node.js';
import { Amount, formatNumber, Hash, Time, UserText } from './values.js';

/** Views ask again every few seconds, so they read only the first pages. */
const VIEW_PAGES_MAX = 4;

export const holdText = catalogue({
  holds: ['Held funds', '占用中的资金'],
  held: ['plus {amount} held', '另有 {amount} 占用中'],
  heldNow: ['Held now', '当前占用'],
  none: ['Nothing is held.', '没有被占用的资金。'],
  incomplete: ['There may be more than this list shows.', '实际占用的资金可能多于此处所列。'],
  unavailable: [
    'This node does not list held funds. That needs a full node.',
    '该节点不提供占用明细。此功能需要全节点。',
  ],
  fromBlock: ['From block {height}', '区块 {height} 起'],
  until: ['Deadline:', '截止时间：'],
});

const KINDS = {
  order: ['Order', '挂单'],
  stake: ['Stake', '质押'],
  unbonding: ['Unbonding stake', '解押中的质押'],
  rent: ['Deposit for rent', '租金押金'],
  prepaid_use: ['Prepaid use of an application', '预付的应用费用'],
  move: ['Transfer between chains', '跨链转账'],
  withdrawal: ['Withdrawal', '提现'],
  started_withdrawal: ['Started withdrawal', '已开始的提现'],
  deposit: ['Delayed deposit', '延迟入账的充值'],
  undelivered: ['Undelivered payment', '未送达的付款'],
} as const;
export const holdKindLabel = glossary(KINDS);
const exitLabel = glossary<keyof typeof KINDS>({
  order: ['The owner can cancel it at any time.', '所有者可随时撤单。'],
  stake: ['The owner can start unbonding it at any time.', '所有者可随时开始解押。'],
  unbonding: ['The owner can collect it when it has unbonded.', '解押完成后所有者即可取回。'],
  rent: [
    'Erasing the file returns it, less the rent that is due.', '删除文件后退回，扣除应付租金。',
  ],
  prepaid_use: [
    'Unused calls can be refunded, and unused time while the application does not run.',
    '未使用的调用次数可随时退款；未使用的时长在应用暂停或下线时退还。',
  ],
  move: [
    'Anybody can complete it, or have it refunded after its deadline or an exit.',
    '任何人都可以完成该转账，或在超时或子链关闭后发起退款。',
  ],
  withdrawal: [
    'The owner can cancel it until the operators start it.', '运营方开始处理前，所有者可以取消。',
  ],
  started_withdrawal: [
    'The operators are paying it. Only the governors can cancel it.',
    '运营方正在支付，只有治理者可以取消。',
  ],
  deposit: [
    'It can be credited once the asset is not paused and the daily limit has room.',
    '资产未暂停且每日限额有余量时即可入账。',
  ],
  undelivered: [
    'Its address cannot spend it. The governors can name another recipient.',
    '收款地址无法使用这笔款项，治理者可以另行指定收款人。',
  ],
});

export interface Holds {
  items: ApiHold[];
  isComplete: boolean;
  /** Of the first page. Later pages may come from newer states. */
  height: number;
}

/** Returns null on a light node. */
export async function loadHolds(
  chain: string,
  address: string,
  signal: AbortSignal,
  pagesMax = VIEW_PAGES_MAX,
): Promise<Holds | null> {
  const holds: Holds = { items: [], isComplete: false, height: 0 };
  let after: string | undefined;
  try {
    for (let pages = 0; pages < pagesMax && !holds.isComplete; pages++) {
      const page = await client(chain).call('account.holds', { address, after }, { signal });
      holds.items.push(...page.items);
      if (pages === 0) holds.height = Number(page.height);
      holds.isComplete = page.next === null;
      after = page.next ?? undefined;
    }
    return holds;
  } catch (error) {
    if (error instanceof RpcError && error.code === rpcCodes.elsewhere) return null;
    throw error;
  }
}

/** The sum in whole units, or undefined if nothing of the asset is held. */
export function heldOf(holds: Holds | null | undefined, asset: string): string | undefined {
  const own = holds?.items.filter((hold) => hold.asset === asset) ?? [];
  if (own.length === 0) return undefined;
  const decimals = Number(own[0]!.decimals);
  const units = own.reduce((sum, { amount }) => sum + parseAmount(amount, decimals), 0n);
  return formatAmount(units, decimals);
}

interface ListProps {
  chain: string;
  /** The button or link that ends a hold, for its owner. */
  release?: (hold: ApiHold) => ComponentChildren;
}

function HoldItem({ chain, hold, release }: ListProps & { hold: ApiHold }) {
  const { kind, id, to_chain: toChain, until_ms: ms, until_height: height } = hold;
  return (
    <li>
      <div class="row between">
        <b>
          {holdKindLabel(kind)} {id !== null && <Hash value={id} />}
          {toChain && <> → <UserText text={toChain} /></>}
        </b>
        <span><Amount value={hold.amount} /> <AssetName chain={chain} asset={hold.asset} /></span>
      </div>
      <p class="muted small">
        {Object.hasOwn(KINDS, kind) ? exitLabel(kind) : <UserText text={hold.exit} />}
        {ms !== undefined && <> {holdText('until')} <Time ms={ms} /></>}
        {height !== undefined && <> {holdText('fromBlock', { height: formatNumber(height) })}</>}
      </p>
      {release?.(hold)}
    </li>
  );
}

/** The content of a flush card. */
export function HoldList({ holds, ...shared }: ListProps & { holds: Holds | null }) {
  if (!holds) return <p class="empty">{holdText('unavailable')}</p>;
  const { items, isComplete } = holds;
  if (items.length === 0 && isComplete) return <p class="empty">{holdText('none')}</p>;
  return (
    <ul class="holds" aria-label={holdText('holds')}>
      {items.map((hold) => <HoldItem {...shared} hold={hold} />)}
      {!isComplete && <li class="muted small">{holdText('incomplete')}</li>}
    </ul>
  );
}
