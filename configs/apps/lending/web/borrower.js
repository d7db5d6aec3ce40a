// SPDX-License-Identifier: Apache-2.0
/** @import { Deal, Debt, Quote, Standing } from './model.js' */
import { barChart } from './charts.js';
import { loanCard, requestCard } from './deal.js';
import { button, card, facts, faint, figure, form, h, t, table, tag } from './kit.js';
import { empty, section, shelved } from './parts.js';
import { recordCard } from './record.js';
import { statement } from './statement.js';
import { reasons } from './texts.js';
import {
  assetOptions, basisPoints, call, callWithFunds, DAY_MS, market, money, party, percent, units,
  whole, world,
} from './world.js';

/** @param {Standing} standing */
function scoreCard({ score, available }) {
  const title = t('Your score', '我的评分');
  if (!score) return card(title, null, faint(t('A score needs a current record.', '评分需要有效的信用记录。')));
  const labels = new Map(Object.entries(reasons()));
  return card(title, tag(t(`Grade ${score.grade}`, `${score.grade} 级`)),
    figure(String(score.points)),
    facts([t('Limit', '授信额度'), money(score.limit)], [t('Available', '可用额度'), money(available)]),
    barChart(score.reasons.map(({ code, points, text }) => ({
      label: labels.get(code) ?? text, value: points, text: `${points > 0 ? '+' : ''}${points}`,
    }))));
}

function requestForm() {
  const { symbol } = world.currency;
  return form(t('Ask for a loan', '申请贷款'), [
    { label: t(`Amount in ${symbol}`, `金额（${symbol}）`), type: 'decimal' },
    { label: t('Months', '期数（月）'), type: 'integer', value: 12 },
    { label: t('Highest annual rate in %', '最高年化利率（%）'), type: 'decimal', value: 15 },
    { label: t('Days until it closes', '征集报价天数'), type: 'integer', value: 3 },
    { label: t('Collateral', '抵押物数量'), type: 'decimal', optional: true },
    { label: t('Its asset', '抵押物资产'), options: assetOptions() },
    { label: t(`Its value in ${symbol}`, `抵押物作价（${symbol}）`), type: 'decimal', optional: true },
  ], (amount, months, rate, days, pledge, asset, value) => call('market', 'request',
    [units(amount), months, basisPoints(rate), days * DAY_MS, value && units(value)],
    pledge ? { amount: pledge, asset } : {}), 'main');
}

function payerForm() {
  return form(t('Let somebody else pay', '授权他人代还'), [
    {
      label: t('Account', '账户'), type: 'address',
      hint: t('It can pay all your loans, and so learn what you owe.',
        '该账户可代还您的所有借款，并因此得知欠款金额。'),
    },
    {
      label: t('Permission', '授权'),
      options: [['give', t('Give it', '授予')], ['end', t('End it', '撤销')]],
    },
  ], (payer, choice) => market.call('allowPayer', payer, choice === 'give'));
}

/** @param {bigint} id @param {Debt} debt */
function paymentForms(id, { payable, payoff }) {
  /** @param {string} title @param {bigint} proposed */
  const payment = (title, proposed, className = '') => form(title, [
    { label: t('Amount', '金额'), type: 'decimal', value: proposed > 0n ? whole(proposed) : null },
    { label: t('Pay with', '支付资产'), options: assetOptions() },
  ], (text, asset) => callWithFunds(units(text), asset, 'repay', [id, units(text)]), className);
  return payoff > 0n && [
    payment(t('Pay', '还款'), payable, 'main'), payment(t('Pay it off', '全部结清'), payoff),
    payerForm(),
  ];
}

/** @param {Deal} deal */
function show(deal) {
  const { id } = deal.request;
  if (deal.debt) return loanCard(deal, deal.debt, paymentForms(id, deal.debt));
  const cancel = button(t('Cancel the request', '撤销申请'), () => market.call('cancel', id));
  const quotes = deal.quotes ?? [];
  // Accepting a rate gives the loan to the earliest quote that meets it.
  const action = (/** @type {Quote} */ quote) =>
    quote === quotes.find(({ cost }) => cost.annualRate <= quote.cost.annualRate)
      ? button(t('Accept', '接受'), () => market.call('accept', id, quote.cost.annualRate))
      : t('An earlier one is as cheap', '已有更早且不更贵的报价');
  return requestCard(deal, deal.quotes && cancel, { action });
}

export function lenderList() {
  return section(t('Lenders and their terms', '贷款人及其条款'), null, world.lenders.length === 0
    ? empty(t('No lender has published terms yet.', '尚无贷款人发布条款。'))
    : table([t('Lender', '贷款人'), t('Up to', '最高金额'), t('Months', '最长期数'),
      t('Least score', '最低评分'), t('Interest a year', '年利率'), t('Fee', '手续费')],
    world.lenders.map((terms) => [party(terms.lender), money(terms.maxAmount), terms.maxMonths,
      terms.minPoints, percent(terms.rate), percent(terms.feeRate)])));
}

/** @param {string} me */
export async function borrowerView(me) {
  const [standing, account, record, { rows: deals, more }] = await Promise.all([
    market.ask('standing', me), market.ask('account', me), recordCard(me), shelved('BORROWED', me),
  ]);
  return [
    h('div', { className: 'pair' }, scoreCard(standing), record),
    section(t('Your requests and loans', '我的申请与贷款'), standing.available > 0n && requestForm(),
      deals.length === 0 ? empty(t('You have not asked for a loan yet.', '您尚未申请贷款。'))
        : deals.map(show), more),
    lenderList(),
    await statement(me, account.lines),
  ];
}
