// SPDX-License-Identifier: Apache-2.0
// A request or a loan, as every role sees it.
/** @import { Deal, Debt, Quote, Request } from './model.js' */
/** @import { Child } from './kit.js' */
import { barChart, columnChart } from './charts.js';
import { button, card, facts, faint, h, t, table, time } from './kit.js';
import { pair, popUp } from './parts.js';
import { partNames, total, values } from './statement.js';
import { states } from './texts.js';
import { date, digits, funds, money, party, percent } from './world.js';

/** @param {Deal} deal */
export function badge({ quotes, debt }) {
  const isOverdue = debt?.loan.state === 'ACTIVE' && debt.overdue > 0n;
  const state = isOverdue ? 'OVERDUE' : debt?.loan.state ?? (quotes ? 'OPEN' : 'CLOSED');
  return h('span', { className: `tag ${state}` }, states()[state]);
}

/** @param {Request} request */
function heading({ id, amount, months }) {
  const duration = t(months === 1 ? '1 month' : `${months} months`, `${months} 个月`);
  return `#${id} · ${money(amount)} · ${duration}`;
}

/** @param {Request} request @returns {[string, Child][]} */
function borrowerFacts({ borrower, points, grade, collateral }) {
  const pledge = collateral && t(`${funds(collateral.funds)}, valued at ${money(collateral.value)}`,
    `${funds(collateral.funds)}，作价 ${money(collateral.value)}`);
  return [
    [t('Borrower', '借款人'), party(borrower)],
    [t('Score at the request', '申请时评分'), `${points} (${grade})`],
    [t('Collateral', '抵押物'), pledge ?? t('None', '无')],
  ];
}

/** A lender is not told of the others' quotes, or of its place among them. @param {Quote} quote */
function ownQuote({ cost, funds: held }) {
  return [h('strong', {}, t('Your quote', '我的报价')), facts(
    [t('Monthly', '月供'), money(cost.monthly)], [t('Annual rate', '年化利率'), percent(cost.annualRate)],
    [t('Funds', '资金'), funds(held)])];
}

/** @param {Request} request @param {Quote[]} quotes @param {(quote: Quote) => Child} [action] */
function comparison(request, quotes, action) {
  const leader = quotes.find(({ cost }) => cost.annualRate <= request.maxRate);
  return [
    table([t('Order', '顺序'), t('Lender', '贷款人'), t('Monthly', '月供'), t('Total cost', '总成本'),
      t('Annual rate', '年化利率'), t('Funds', '资金'), ...(action ? [t('Choice', '操作')] : [])],
    quotes.map((quote, i) => [
      i + 1, party(quote.lender), digits(quote.cost.monthly), digits(quote.cost.total),
      percent(quote.cost.annualRate), funds(quote.funds), ...(action ? [action(quote)] : []),
    ])),
    faint(leader
      ? t(`At the closing time, quote ${quotes.indexOf(leader) + 1} is first in line: it is the `
        + 'earliest that meets the request.',
      `截止时将优先按第 ${quotes.indexOf(leader) + 1} 份报价放款：它是最早满足申请条件的报价。`)
      : t('No quote meets the highest annual rate yet.', '尚无报价满足最高年化利率。')),
  ];
}

/**
 * @param {Deal} deal @param {Child} actions
 * @param {{ action?: (quote: Quote) => Child, isPartial?: boolean }} [options] `action` makes a
 *   button beside a quote. With `isPartial`, only the user's own quote is shown.
 */
export function requestCard(deal, actions, { action, isPartial } = {}) {
  const { request } = deal;
  const own = isPartial && deal.quotes?.find(({ lender }) => lender === vtchain.account);
  const quotes = isPartial ? [] : deal.quotes ?? [];
  const bars = quotes.map(({ cost }, i) => ({
    label: t(`Quote ${i + 1}`, `报价 ${i + 1}`), value: Number(cost.total), text: money(cost.total),
  }));
  return card(heading(request), badge(deal),
    pair(facts(...borrowerFacts(request),
      [t('Highest annual rate', '最高年化利率'), percent(request.maxRate)],
      [t('Closes', '截止时间'), time(request.closes)]),
    own ? ownQuote(own)
      : quotes.length > 0 && [h('strong', {}, t('Total cost', '总成本')), barChart(bars)]),
    quotes.length > 0 && comparison(request, quotes, action),
    actions && h('footer', {}, actions));
}

/** @param {Request} request @param {Debt} debt */
function showPlan(request, { loan }) {
  const days = (/** @type {bigint} */ ms) => Math.round(Number(ms) / 86_400_000);
  const { lateFee, grace, defaultAfter } = request.rules;
  popUp(heading(request),
    faint(t(`What is unpaid ${days(grace)} days after its due date costs ${percent(lateFee)} more. `
      + `After ${days(defaultAfter)} days the loan is in default.`,
    `到期 ${days(grace)} 天后仍未还清的部分加收 ${percent(lateFee)}；逾期 ${days(defaultAfter)} 天即构成违约。`)),
    table([t('Due', '到期日'), t('Paid', '已还'), ...partNames(), t('Unpaid', '待还')],
      loan.plan.map(({ due, paid, unpaid, isLate }) => [
        date(due) + (isLate ? t(', late', '（逾期）') : ''),
        ...[paid, ...values(unpaid), total(unpaid)].map((value) => digits(value)),
      ])));
}

/** @param {Deal} deal @param {Debt} debt @param {Child} actions */
export function loanCard(deal, debt, actions) {
  const { request } = deal;
  const { quote, plan } = debt.loan;
  const next = plan.find(({ unpaid }) => total(unpaid) > 0n);
  /** @type {[string, Child][]} */
  const owed = next ? [
    [t('Next due date', '下一到期日'), date(next.due)],
    [t('Overdue', '逾期金额'), money(debt.overdue)],
    [t('To pay this month', '本期应还'), money(debt.payable)],
    [t('To pay it off', '结清金额'), money(debt.payoff)],
  ] : [];
  const points = plan.map(({ paid, unpaid }, i) =>
    ({ label: String(i + 1), values: [...values(unpaid), paid] }));
  return card(heading(request), badge(deal),
    pair(facts(...borrowerFacts(request), [t('Lender', '贷款人'), party(quote.lender)],
      [t('Annual rate', '年化利率'), percent(quote.cost.annualRate)], ...owed),
    next && columnChart(t('Instalments', '各期还款'),
      [...partNames(), t('Paid', '已还')], points, money)),
    h('footer', {}, actions, button(t('Show the plan', '查看还款计划'), () => showPlan(request, debt))));
}
