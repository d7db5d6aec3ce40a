// SPDX-License-Identifier: Apache-2.0
// The words of the review about calls, their money and their recipients.
import { catalogue } from '../common/index.js';

export const t = catalogue({
  applicationSays: ['In the words of the application {who}:', '应用 {who} 对此操作的说明：'],
  contractSays: ['In the words of the contract {who}:', '合约 {who} 对此操作的说明：'],
  comma: [', ', '、'],
  flows: ['The money that moves now, as the node simulated it', '本次实际发生的资金变动（节点模拟）'],
  firstFlows: [
    'The money that the first transaction moves, as the node simulated it',
    '第一笔交易实际发生的资金变动（节点模拟）',
  ],
  youPay: ['You pay', '您支付'],
  youReceive: ['You receive', '您收到'],
  others: ['Others', '其他变动'],
  nothingNow: ['Nothing', '无'],
  paidTo: ['{amount} to {to}', '{amount}，付给 {to}'],
  paidFrom: ['{amount} from {from}', '{amount}，来自 {from}'],
  paidBetween: ['{amount} from {from} to {to}', '{amount}，由 {from} 付给 {to}'],
  burned: ['{amount}, which is burned', '{amount}（销毁）'],
  theMarket: ['the market', '市场'],
  theChain: ['the chain', '链'],
  omitted: [
    '{count} more payments are not shown, and some may be yours.',
    '另有 {count} 笔变动未显示，其中可能涉及您的账户。',
  ],

  mayBeLost: ['You may not get this money back', '这笔款项可能无法取回'],
  dead: [
    'Nobody can spend from {recipient} on {chain}. It has no key and no running contract, as with '
      + 'the address of a market, an escrow or an outside asset’s issuer.',
    '在 {chain} 上无人能动用 {recipient} 的资产：该地址既没有密钥，也没有运行中的合约（例如市场、托管账户或外部资产发行方的地址）。',
  ],
  contract: [
    'The recipient {recipient} is a contract. A plain payment calls none of its methods, so it '
      + 'will not know who paid, and may have no way to pay back.',
    '收款方 {recipient} 是合约。普通转账不会调用其任何方法，合约无从得知付款人，也可能无法退款。',
  ],
  application: [
    'The recipient is a contract of the application {application}. A plain payment calls none of '
      + 'its methods, so it will not know who paid, and may have no way to pay back. Pay on the '
      + 'application’s page instead.',
    '收款方是应用 {application} 的合约。普通转账不会调用其任何方法，合约无从得知付款人，也可能无法退款。请改在该应用的页面中付款。',
  ],
  unlisted: [
    '{recipient} cannot sign on {chain} until its governors add that kind of key.',
    '在 {chain} 的治理方启用该类密钥之前，{recipient} 无法在该链上签名。',
  ],
  otherChain: [
    'An address that starts with vs1 is meant for a subchain, but this payment arrives on {chain}, '
      + 'where its owner may never look. Ask which chain they use.',
    '以 vs1 开头的地址用于子链，但这笔款项将在 {chain} 上到账，对方可能不会查看该链。请先确认对方使用哪条链。',
  ],
});
