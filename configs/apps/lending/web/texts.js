// SPDX-License-Identifier: Apache-2.0
// Words for the contracts' codes. Each function is called while rendering.
import { t } from './kit.js';

/** @returns {Record<string, string>} */
export const states = () => ({
  OPEN: t('Taking quotes', '征集报价中'),
  CLOSED: t('Closed without a loan', '未成交'),
  ACTIVE: t('Repaying', '还款中'),
  OVERDUE: t('Overdue', '已逾期'),
  REPAID: t('Repaid', '已结清'),
  DEFAULTED: t('In default', '已违约'),
  RECOVERED: t('Settled after default', '违约后结清'),
});

/** @returns {Record<import('./model.js').Kind, string>} */
export const kinds = () => ({
  PAYOUT: t('Payout', '放款'),
  PAYMENT: t('Payment', '还款'),
  LATE_FEE: t('Late fee charged', '计收滞纳金'),
  DEFAULT: t('Default', '违约'),
  COLLATERAL: t('Collateral taken', '抵押物抵债'),
  REPAID: t('Repaid in full', '结清'),
});

/** @returns {Record<string, string>} */
export const roleNames = () => ({
  borrower: t('Borrower', '借款人'),
  lender: t('Lender', '贷款人'),
  provider: t('Provider', '征信机构'),
  auditor: t('Auditor', '审计员'),
});

/** @returns {Record<string, string>} */
export const reasons = () => ({
  base: t('Starting points', '基础分'),
  income: t('Monthly income', '月收入'),
  employment: t('Time employed', '在职时长'),
  debt: t('Other debts, of income', '其他负债占收入'),
  missed: t('Missed payments elsewhere', '他处逾期次数'),
  repaid: t('Loans repaid here', '本平台已结清贷款'),
  late: t('Late instalments here', '本平台逾期期数'),
  defaults: t('Defaults here', '本平台违约'),
});

/**
 * What each band means. provider.js and provider/people.py have the same bounds.
 * @returns {[keyof import('./model.js').Figures, string[]][]}
 */
export const bands = () => [
  ['income', ['< 4,000', '4,000 – 7,999', '8,000 – 19,999', '≥ 20,000']],
  ['employment', ['< 6', '6 – 23', '24 – 59', '≥ 60'].map((n) => t(`${n} months`, `${n} 个月`))],
  ['debt', ['< 10 %', '10 – 29 %', '30 – 49 %', '≥ 50 %']],
  ['missed', ['0', '1', '2 – 3', '≥ 4']],
];

export const columns = () => ({
  account: t('Account', '账户'),
  name: t('Name', '姓名'),
  id_number: t('Identity number', '证件号码'),
  employer: t('Employer', '工作单位'),
  monthly_income: t('Monthly income', '月收入'),
  months_employed: t('Months employed', '在职月数'),
  monthly_debt: t('Monthly debt payments', '月还款额'),
  missed_payments: t('Missed payments', '逾期次数'),
});

/** @returns {Record<string, string>} */
export const errors = () => ({
  NotCertified: t('This account has no valid certificate for that.', '该账户没有相应的有效证书。'),
  NotAllowed: t('This account may not do that now.', '该账户当前无权执行此操作。'),
  AccountSuspended: t('The operator has suspended this account.', '该账户已被运营方暂停。'),
  NoRecord: t('No provider attests a current credit record of yours.', '尚无机构为您出具有效的信用记录。'),
  OverLimit: t('That exceeds your limit, or the highest annual rate of this market.',
    '超出可用额度，或超过本平台的年化利率上限。'),
  NotOpen: t('This request has been taken, cancelled or closed.', '该申请已成交、已撤销或已截止。'),
  NoMatch: t('No quote at or below this annual rate can be paid out now.',
    '当前没有不高于该年化利率且可放款的报价。'),
  OutsideTerms: t('This quote is outside your published terms.', '该报价超出您已发布的条款。'),
  Underfunded: t('The funds do not suffice for this payment.', '资金不足以完成这笔支付。'),
  NothingOwed: t('Nothing is owed on this loan.', '该贷款已无欠款。'),
  NoGrant: t('The borrower has not let this account read the record.', '借款人未授权该账户查阅此记录。'),
  NoReaderKey: t('That account must first turn on reading of records.', '该账户须先开通记录查阅。'),
  Erased: t('This record has been erased.', '该记录已被删除。'),
  declined: t('You declined this in the wallet.', '您已在钱包中拒绝。'),
});

/** What each method takes, for when it refuses its input. @returns {Record<string, string>} */
export const limits = () => ({
  request: t('Ask for at least 1, over 1 to 60 months, and take quotes for 1 to 30 days. '
    + 'Collateral needs an amount and, unless it is in the loan’s currency, a value.',
  '借款金额至少为 1，期数为 1 至 60 个月，征集报价 1 至 30 天。抵押物须填写数量；若非借款币种，还须填写作价。'),
  repay: t('Pay more than 0.', '还款金额须大于 0。'),
  publishTerms: t('A name has at most 60 characters. Interest is below 1,000 %, and the fee at '
    + 'most 100 %.', '名称至多 60 个字符，年利率须低于 1,000%，手续费至多 100%。'),
  setRules: t('The highest rate is below 1,000 %, and the late fee at most 100 %. The late fee '
    + 'comes after a day or more, and the default later, within 365 days.',
  '年化利率上限须低于 1,000%，滞纳金至多 100%。宽限至少 1 天；违约天数须大于宽限天数，且不超过 365 天。'),
  setCurrency: t('The currency is fixed once there is a request, and a market has at most 16 '
    + 'assets.', '已有申请后不能更改计价资产，且平台最多接受 16 种资产。'),
  acceptAsset: t('The market accepts at most 16 assets.', '平台最多接受 16 种资产。'),
  listProvider: t('A name has at most 60 characters, and there can be 32 providers.',
    '名称至多 60 个字符，最多可登记 32 家征信机构。'),
  other: t('The market does not take these values. Check them.', '平台不接受这些数值，请核对后重试。'),
});
