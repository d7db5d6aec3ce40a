// SPDX-License-Identifier: Apache-2.0
import { catalogue } from '../common/index.js';

export const t = catalogue({
  name: ['Checkout', '收银台'],
  order: ['Order', '订单'],
  merchant: ['Merchant’s account', '商户账户'],
  missing: ['There is no such order', '没有该订单'],
  missingHelp: [
    'Check that the link is complete, or ask the shop for a new one.',
    '请检查链接是否完整，或向商户索取新链接。',
  ],
  back: ['Return to {host}', '返回 {host}'],

  underpaid: ['A part is still missing', '尚未付清'],
  underpaidHelp: [
    'Send the rest before the time runs out. You may use any of the assets below.',
    '请在倒计时结束前补足余款，可使用下列任一资产。',
  ],
  confirming: ['Payment seen', '已检测到付款'],
  confirmingHelp: [
    'It is waiting for confirmations. Do not pay again. You may close this page.',
    '正在等待区块确认，请勿重复付款。您可以关闭本页面。',
  ],
  paid: ['Paid', '已支付'],
  paidHelp: ['The shop has received your payment. Thank you.', '商户已收到您的付款，谢谢。'],
  overpaid: ['Paid, with more than was due', '已支付，金额超出应付'],
  overpaidHelp: ['Ask the shop to refund the excess.', '请联系商户退还多付的部分。'],
  paid_late: ['Paid after the deadline', '付款已超时'],
  paid_lateHelp: [
    'The shop has your payment, and can accept or refund it. Please contact the shop.',
    '商户已收到付款，可选择接受或退款。请联系商户。',
  ],
  paid_short: ['Expired, and paid only in part', '已过期，仅支付了部分金额'],
  paid_shortHelp: [
    'Do not send more. The shop can accept or refund what you paid. Please contact the shop.',
    '请勿继续付款。商户可接受或退还已付金额，请联系商户。',
  ],
  expired: ['Expired', '已过期'],
  expiredHelp: [
    'Do not pay now; ask the shop for a new link. A payment that is on its way will appear here.',
    '请勿再付款，请向商户索取新链接。已发出的付款会显示在本页面。',
  ],
  refunding: ['Being refunded', '退款中'],
  refundingHelp: ['The shop is paying your money back.', '商户正在退还您的付款。'],
  refunded: ['Refunded', '已退款'],
  refundedHelp: ['The shop has paid your money back.', '商户已退还您的付款。'],

  payWith: ['Pay with', '支付方式'],
  timeLeft: ['Time left', '剩余时间'],
  amount: ['Amount', '金额'],
  address: ['Address', '地址'],
  token: ['Token contract', '代币合约'],
  qrCode: ['QR code of the payment', '付款二维码'],
  openWallet: ['Open in a wallet', '用钱包打开'],
  network: [
    'Send only {symbol} on the network {network}. This amount must arrive, so add any fee on top.',
    '请仅通过 {network} 网络发送 {symbol}。到账金额须与上述金额一致，手续费请另行支付。',
  ],
  minimum: [
    'A payment below {minimum} {symbol} does not count.', '低于 {minimum} {symbol} 的付款不予计入。',
  ],
  minimumInSum: [
    'A payment below {minimum} {symbol} counts only once the address holds that much.',
    '低于 {minimum} {symbol} 的付款，须待该地址的余额达到此金额后才会计入。',
  ],
  raised: [
    'Only {missing} {symbol} is missing, but the smallest payment is {minimum} {symbol}.',
    '仅差 {missing} {symbol}，但最低付款金额为 {minimum} {symbol}。',
  ],
  preparing: ['Preparing the address…', '正在生成地址…'],
  unavailable: ['{symbol} cannot be paid now', '暂时无法使用 {symbol} 付款'],
  unavailableHelp: ['Choose another asset, or contact the shop.', '请选择其他资产，或联系商户。'],

  payments: ['Your payments', '您的付款'],
  unknownToken: ['An asset that the shop does not accept', '商户不接受的资产'],
  ownTransaction: ['Your transaction', '您的交易'],
  collection: ['Moved into the shop’s vault by the transaction', '转入商户金库的归集交易'],
  late: ['Late', '超时'],
  confirmations: ['{count} of {depth} confirmations', '已确认 {count}/{depth}'],
  finalising: ['Becoming final', '等待最终确认'],
  payment_seen: ['Seen, not confirmed yet', '已检测到，尚未确认'],
  payment_credited: ['Received', '已到账'],
  payment_undone: ['Undone by its network', '已被所在网络撤销'],
  payment_stray: ['Does not count', '不予计入'],
  strayHelp: [
    'It is too small, or of another asset. The shop can return it if it covers the fee.',
    '金额过小或资产不符。若足以支付手续费，商户可将其退回。',
  ],
  unacceptedHelp: [
    'This order cannot be paid in {symbol}. Ask the shop to refund it.',
    '该订单不接受 {symbol}，请联系商户退款。',
  ],

  refunds: ['Refunds', '退款'],
  refund_offered: ['Waiting for your address', '等待您填写地址'],
  refund_sending: ['On its way', '退款途中'],
  refund_paid: ['Sent', '已退回'],
  refund_failed: ['Failed', '退款失败'],
  refund_cancelled: ['Cancelled', '已取消'],
  offeredHelp: [
    'Open the refund link that the shop has sent you.', '请打开商户发给您的退款链接。',
  ],
  endedHelp: ['Nothing was sent. Please contact the shop.', '款项未退回，请联系商户。'],
  claim: ['Claim your refund of {amount} {symbol}', '领取退款 {amount} {symbol}'],
  claimAddress: ['Your address on {network}', '您在 {network} 网络上的地址'],
  claimHelp: [
    'Use an address of your own. It cannot be changed afterwards.',
    '请填写您本人的地址，提交后无法更改。',
  ],
  claimSend: ['Send the refund there', '退款到该地址'],
  claimRefused: ['The refund was not sent', '退款未发出'],
  claimNoFunds: [
    'The shop cannot pay it at the moment. Try again later, or contact the shop.',
    '商户当前余额不足，请稍后重试或联系商户。',
  ],
  claimPaused: [
    'Payments in this asset are paused. Try again later, or contact the shop.',
    '该资产已暂停收付，请稍后重试或联系商户。',
  ],
  claimOwnAddress: [
    'This is the address that you paid to. Enter a receiving address of your own wallet.',
    '这是您付款时使用的商户收款地址，请填写您本人钱包的收款地址。',
  ],
  claimInvalid: ['This refund link is no longer valid', '该退款链接已失效'],
  claimInvalidHelp: ['Ask the shop for a new one.', '请向商户索取新链接。'],
});
