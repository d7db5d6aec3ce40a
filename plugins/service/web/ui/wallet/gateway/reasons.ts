// SPDX-License-Identifier: Apache-2.0
// Why a deposit or a withdrawal waits, by the reason codes of `custody.waiting`.
import type { Pair } from '../../common/language.js';

export const REASONS: Record<string, Pair> = {
  no_address: ['It appears here as soon as enough of them agree.', '足够多的运营方确认后即会显示。'],
  vault_unproven: [
    'The vault’s operators have not all proven their keys.',
    '金库的运营方尚未全部证明其密钥。',
  ],
  asset_unchecked: [
    'The operators have not confirmed the terms of {symbol} yet.',
    '运营方尚未确认 {symbol} 的条款。',
  ],
  too_few_operators: [
    'Too few operators are at work. It goes on when they are back.',
    '在线的运营方不足，待其恢复后即会继续。',
  ],
  paused: ['{symbol} is paused until the governors resume it.', '{symbol} 已暂停，须等待治理者恢复。'],
  in_mempool: ['It has been sent, but is in no block yet.', '交易已发出，尚未被打包进区块。'],
  uncollected: [
    'It has arrived, and the operators are moving it into the vault.',
    '款项已到达，运营方正在将其归集到金库。',
  ],
  confirming: ['It is in a block, and waits for confirmations.', '交易已进入区块，正在等待确认。'],
  finality: [
    'It waits for the network’s finality and the operators’ reports.',
    '正在等待网络最终确认和运营方的报告。',
  ],
  reporting: ['It is confirmed, and waits for the operators’ reports.', '交易已确认，正在等待运营方报告。'],
  daily_limit: [
    'It exceeds what the daily limit of {daily} {symbol} leaves. A new day begins at 00:00 UTC, '
      + 'and the governors can raise the limit.',
    '金额超过了每日限额 {daily} {symbol} 的余量。限额于 UTC 00:00 重置，治理者也可以提高限额。',
  ],
  releasing: ['It was delayed, and can be credited now.', '这笔充值曾被延迟，现在可以入账。'],
  below_minimum: [
    'It is below the minimum of {minimum} {symbol}, so it is not credited by itself.',
    '金额低于最低金额 {minimum} {symbol}，不会自动入账。',
  ],
  unlisted_token: [
    'Its token is not an asset of this chain, so it is not credited.',
    '该代币不是此链的资产，因此不会入账。',
  ],
  no_account: [
    'It was paid to no account. The governors can give it to one.',
    '这笔款项不属于任何账户，治理者可以为其指派账户。',
  ],
  unclaimed: ['It can be credited now.', '这笔充值现在可以入账。'],
  approving: ['The operators have not started it yet.', '运营方尚未开始处理。'],
  fee_below_quote: [
    'Its fee limit does not pay the network’s present fee.',
    '手续费上限不足以支付当前的网络手续费。',
  ],
  awaiting_change: [
    'It needs funds that earlier payouts hold until they are final.',
    '所需资金正被较早的付款占用，须等待其最终确认。',
  ],
  merging: ['It needs many small coins, which are being merged.', '需要动用许多零钱，正在合并。'],
  too_many_coins: [
    'It needs more than 16 coins, so a governor must merge some.',
    '需要动用 16 个以上的未花费输出，须由治理者先行合并。',
  ],
  retired_vault: [
    'It needs funds of a retired vault, which must be swept first.',
    '所需资金在已停用的金库中，须先归集。',
  ],
  vault_short: ['The vault’s free funds do not cover it.', '金库的可用资金不足。'],
  signing: ['The operators are signing it.', '运营方正在签名。'],
  sending: ['It is signed, and the operators are sending it.', '签名已完成，运营方正在发送。'],
  fee_too_low: ['Miners pass it over at its fee limit.', '手续费上限过低，矿工未予打包。'],
  no_gas: ['An operator cannot pay the gas for it.', '运营方的燃料费不足。'],
  unpayable: ['An operator says that it can never be paid.', '运营方报告这笔款项无法支付。'],
  held: ['An operator cannot prove its outcome yet.', '运营方暂时无法证实其结果。'],
  undone: [
    'A reorganisation has removed it from the outside ledger, and it is not in a block again yet.',
    '区块重组使其从外部账本中消失，目前尚未重新进入区块。',
  ],
};
