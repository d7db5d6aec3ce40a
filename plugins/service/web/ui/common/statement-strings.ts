// SPDX-License-Identifier: Apache-2.0
import { catalogue, glossary } from './language.js';

export const t = catalogue({
  statement: ['Statement', '对账单'],
  account: ['Account', '账户'],
  chain: ['Chain', '链'],
  asset: ['Asset', '资产'],
  firstDay: ['First day', '起始日期'],
  lastDay: ['Last day', '截止日期'],
  zone: ['Time zone', '时区'],
  asOf: ['As of block', '截至区块'],
  noLimit: ['No limit', '不限'],
  opening: ['Opening balance', '期初余额'],
  closing: ['Closing balance', '期末余额'],
  time: ['Time', '时间'],
  reason: ['Reason and reference', '摘要与附言'],
  counterparty: ['Counterparty', '对方'],
  onChain: ['on the chain {chain}', '位于 {chain} 链'],
  otherChain: ['Another chain', '其他链'],
  moveNumber: ['Transfer {number}', '转账编号 {number}'],
  amount: ['Amount', '金额'],
  balance: ['Balance', '余额'],
  noEntries: ['No credits or debits in this period', '该期间没有收支记录'],
  newer: ['Newer', '较新'],
  older: ['Older', '较早'],
  download: ['Download CSV', '下载 CSV'],
  print: ['Print', '打印'],
  incomplete: [
    'This node has entries only from block {height} on. Earlier ones are in the opening balance.',
    '该节点仅保存区块 {height} 起的明细，更早的收支已计入期初余额。',
  ],
  unavailable: ['This node provides no statements', '该节点不提供对账单'],
  notKept: [
    'Statements need a node with the role “coordinator”. Ask the operator of this page for one.',
    '对账单需要具有“coordinator”角色的节点，请联系本页面的运营方。',
  ],
  badDay: ['“{day}” is not a date. Choose the day again.', '“{day}”不是有效日期，请重新选择。'],
  badPeriod: ['The last day must not be before the first.', '截止日期不能早于起始日期。'],
  tooLong: [
    'The period has more than {max} entries. Choose a shorter one.',
    '该期间的明细超过 {max} 条。请缩短期间。',
  ],
  noHolds: [
    'Held funds are missing or incomplete. Try again later.',
    '占用中的资金未显示或不完整，请稍后再试。',
  ],
  newerHolds: [
    'The balance has changed since it was read. Do not add the held funds to it.',
    '余额在读取后已有变动，请勿将其与占用中的资金相加。',
  ],
  badSum: [
    'The node’s entries do not add up to its closing balance. Try again, or use another node.',
    '节点给出的明细与期末余额不符。请重试，或改用其他节点。',
  ],
});

export const reasonLabel = glossary({
  genesis: ['Initial balance', '创世余额'],
  transfer: ['Transfer', '转账'],
  burn: ['Burned', '销毁'],
  fee: ['Fee', '手续费'],
  fee_refund: ['Refund of a fee', '手续费退还'],
  emission: ['Emission', '增发'],
  reward: ['Reward', '奖励'],
  issue: ['Issue', '发行'],
  redeem: ['Redemption', '赎回'],
  contract: ['Contract payment', '合约收付'],
  timer_fee: ['Fee of a timer', '定时器费用'],
  order: ['Order', '挂单'],
  order_refund: ['Refund of an order', '挂单退回'],
  trade: ['Trade', '成交'],
  payment: ['Payment', '付款'],
  invoice: ['Invoice', '账单付款'],
  stake: ['Stake', '质押'],
  unstake: ['Return of stake', '质押退回'],
  slash: ['Penalty', '罚没'],
  move: ['Transfer between chains', '跨链转账'],
  move_refund: ['Refund of a transfer between chains', '跨链转账退款'],
  move_exit: ['Payout from a closed chain', '已关闭链的退出款'],
  deposit: ['Deposit', '充值'],
  withdrawal: ['Withdrawal', '提现'],
  rent: ['Rent', '租金'],
  clawback: ['Clawback by the issuer', '发行方追回'],
  return: ['Return by the governors', '治理者退还'],
  use_fee: ['Fee of an application', '应用使用费'],
});

/** The ledger's own accounts. */
export const partyLabel = glossary({
  supply: ['Supply of the asset', '资产发行账户'],
  fees: ['Fee pool', '手续费池'],
  escrow: ['Escrow', '托管账户'],
});
