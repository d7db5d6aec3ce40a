// SPDX-License-Identifier: Apache-2.0
/** @import { Deal, Terms, Totals } from './model.js' */
import { barChart } from './charts.js';
import { loanCard, requestCard } from './deal.js';
import { button, card, facts, faint, form, h, t } from './kit.js';
import { empty, section, shelved } from './parts.js';
import { readerKeyButton, recordButton } from './record.js';
import { statement } from './statement.js';
import {
  assetOptions, basisPoints, callWithFunds, market, marketAddress, money, percent, termsOf, units,
  whole, world,
} from './world.js';

/** @param {Terms} [terms] */
const priceFields = (terms) => /** @type {const} */ ([
  { label: t('Interest a year in %', '年利率（%）'), type: 'decimal', value: terms && terms.rate / 100 },
  { label: t('Fee in %', '手续费（%）'), type: 'decimal', value: terms ? terms.feeRate / 100 : 0 },
]);

/** @param {Terms} [terms] */
async function termsCard(terms) {
  const publish = form(t('Publish terms', '发布条款'), [
    { label: t('Name of your firm', '机构名称'), value: terms?.name },
    { label: t('Up to', '最高金额'), type: 'decimal', value: terms && whole(terms.maxAmount) },
    { label: t('Most months', '最长期数'), type: 'integer', value: terms?.maxMonths ?? 24 },
    { label: t('Least score', '最低评分'), type: 'integer', value: terms?.minPoints ?? 550 },
    ...priceFields(terms),
  ], (name, most, months, points, rate, fee) => market.call('publishTerms',
    name, units(most), months, points, basisPoints(rate), basisPoints(fee)), terms ? '' : 'main');
  return card(t('Your terms', '我的条款'), null,
    terms ? facts([t('Name', '名称'), terms.name], [t('Up to', '最高金额'), money(terms.maxAmount)],
      [t('Most months', '最长期数'), terms.maxMonths], [t('Least score', '最低评分'), terms.minPoints],
      [t('Interest a year', '年利率'), percent(terms.rate)],
      [t('Fee', '手续费'), percent(terms.feeRate)])
      : faint(t('Publish terms before you quote.', '报价前请先发布条款。')),
    h('footer', {}, publish, await readerKeyButton(),
      terms && button(t('Withdraw them', '撤回条款'), () => market.call('withdrawTerms'))));
}

/** @param {string} title @param {Totals} totals */
export function totalsCard(title, { loans, repaid, late, defaults, paidOut, paidBack }) {
  /** @type {[string, bigint][]} */
  const sums = [
    [t('Paid out', '累计放款'), paidOut],
    [t('Principal repaid', '已收本金'), paidBack.principal],
    [t('Outstanding', '在贷余额'), paidOut - paidBack.principal],
    [t('Interest received', '已收利息'), paidBack.interest],
    [t('Fees received', '已收费用'), paidBack.fees],
  ];
  return card(title, null,
    barChart(sums.map(([label, sum]) => ({ label, value: Number(sum), text: money(sum) }))),
    faint(t(`Loans: ${loans}. Repaid: ${repaid}. Defaults: ${defaults}. Late instalments: ${late}.`,
      `贷款 ${loans} 笔，结清 ${repaid} 笔，违约 ${defaults} 笔，逾期 ${late} 期。`)));
}

/** @param {Deal} deal @param {string} me */
function quoting({ request, quotes }, me) {
  const { id, amount, months, points } = request;
  const terms = termsOf(me);
  if (quotes?.some(({ lender }) => lender === me)) {
    return button(t('Withdraw the quote', '撤回报价'), () => market.call('withdrawQuote', id));
  }
  if (!terms || amount > terms.maxAmount || months > terms.maxMonths || points < terms.minPoints) {
    return faint(t('This is outside your terms.', '该申请不符合您的条款。'));
  }
  return form(t('Quote', '报价'),
    [...priceFields(terms), { label: t('Fund it with', '放款资产'), options: assetOptions() }],
    (rate, fee, asset) =>
      callWithFunds(amount, asset, 'quote', [id, basisPoints(rate), basisPoints(fee)]), 'main');
}

/** @param {string} me */
export async function lenderView(me) {
  const [account, terms, open, lent] = await Promise.all([
    market.ask('account', me), termsCard(termsOf(me)),
    // Without a certificate, a lender still finds the quotes that hold its funds.
    world.roles.includes('lender') ? shelved('OPEN', marketAddress()) : shelved('QUOTED', me),
    shelved('LENT', me),
  ]);
  return [
    h('div', { className: 'pair' }, terms, totalsCard(t('Your portfolio', '我的贷款组合'), account.lent)),
    section(t('Open requests', '征集中的申请'), null,
      open.rows.length === 0 && empty(t('Nobody asks for a loan now.', '当前没有贷款申请。')),
      open.rows.map((deal) =>
        requestCard(deal, [quoting(deal, me), recordButton(deal)], { isPartial: true })),
      open.more),
    section(t('Your loans', '我发放的贷款'), null,
      lent.rows.length === 0 && empty(t('You have not lent yet.', '您尚未放款。')),
      lent.rows.map((deal) => deal.debt && loanCard(deal, deal.debt, recordButton(deal))),
      lent.more),
    await statement(me, account.lines),
  ];
}
