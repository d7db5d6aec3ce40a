// The contract's names, in the user's language.
import { t } from './kit.js';

/** @import { Ending, State } from '../contracts/auction/model' */
/** @typedef {keyof typeof import('../contracts/auction/errors')} ErrorName */

/** @param {State} state */
export function stateName(state) {
  return { open: t('Open', '进行中'), finished: t('Finished', '已成交'), void: t('Void', '已作废') }[state];
}

/** @param {Ending} ending */
export function endingText(ending) {
  return {
    time: t('Sold to the best bidder', '最高出价者拍得'),
    buy_now: t('Sold at the buy-now price', '以一口价成交'),
    no_bids: t('Nobody bid', '无人出价'),
    below_reserve: t('The reserve was not reached', '未达到保留价'),
    withdrawn: t('Withdrawn by the seller', '卖方已撤回'),
    cancelled: t('Cancelled by the operator', '运营方已取消'),
    ineligible: t('The seller or the best bidder was no longer eligible', '卖方或最高出价者已失去资格'),
  }[ending];
}

/** @param {string} role */
export function roleName(role) {
  const names = new Map([
    ['seller', t('seller', '卖方')], ['bidder', t('bidder', '竞买人')],
    ['operator', t('operator', '运营方')],
  ]);
  return names.get(role) ?? role;
}

/** The type makes sure that no error of the contract lacks its text.
 * @returns {Record<ErrorName | 'no_liquidity', string>} */
export function errorTexts() {
  const noExchange = t('The exchange cannot convert this much now. Pay with another asset.',
    '兑换市场目前无法兑换该金额，请改用其他资产支付。');
  return {
    NotOperator: t('Only the operator may do this.', '只有运营方可以执行此操作。'),
    NotCertified: t(
      'The account has no valid certificate for this. It may have expired or been revoked.',
      '该账户没有相应的有效证书，证书可能已过期或被吊销。'),
    NotAdmitted: t('The operator has not admitted this account.', '运营方尚未准入该账户。'),
    Suspended: t('The operator has suspended this account.', '该账户已被运营方暂停。'),
    BadText: t('A name or a reason is one line of at most 60 characters.',
      '名称或原因须为一行，且不超过 60 个字符。'),
    BadVin: t(
      'Check the VIN: it has 17 characters, no I, O or Q, and the ninth must match the others.',
      '请核对车架号：共 17 位，不含 I、O、Q，且第 9 位校验码须正确。'),
    BadCar: t('Check the year. The kilometres cannot go down.', '请核对年份。里程数不得减少。'),
    CarExists: t('This VIN is registered already.', '该车架号已登记。'),
    NoCar: t('No car with this VIN is registered.', '该车架号未登记。'),
    NoSubmission: t('This submission has been decided or taken back.', '该提交已被处理或撤回。'),
    TooManySubmissions: t('24 of your cars wait for the operator already.', '您已有 24 辆车在等待登记。'),
    NotOwner: t('This is not your car.', '此车不属于您。'),
    OnSale: t('This car is on sale already.', '此车已在拍卖中。'),
    BadCurrency: t('This asset cannot be a currency here.', '该资产不能用作计价资产。'),
    BadTerms: t(
      'Start and step must be above zero, and start ≤ reserve ≤ buy-now price. '
        + 'The limits are 90 days, and 3,600 seconds after a late bid.',
      '起拍价和加价幅度须大于零，且起拍价 ≤ 保留价 ≤ 一口价。拍卖最长 90 天，延时最长 3600 秒。'),
    NoAuction: t('There is no such auction.', '该拍卖不存在。'),
    Ended: t('This auction has ended.', '该拍卖已结束。'),
    StillOpen: t('This auction has not ended yet.', '该拍卖尚未结束。'),
    HasBids: t('There is a bid, so only the operator can cancel it.', '已有出价，只有运营方可以取消。'),
    OwnCar: t('You cannot bid for your own car.', '不能竞拍自己的车辆。'),
    TooLow: t('This bid is too low. Somebody may have bid just before you.',
      '出价过低，可能有人刚刚出价。'),
    NotCovered: t('The rate has moved, and your payment no longer covers the bid. Try again.',
      '汇率已变动，所付金额不足以支付出价，请重试。'),
    NoExchange: noExchange,
    no_liquidity: noExchange,
  };
}
