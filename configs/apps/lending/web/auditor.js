// SPDX-License-Identifier: Apache-2.0
// The auditor and the operator see all requests and loans; a credit record needs a grant here too.
/** @import { Deal, Provider } from './model.js' */
import { badge, loanCard, requestCard } from './deal.js';
import { button, card, facts, faint, h, paged, short, t, table } from './kit.js';
import { totalsCard } from './lender.js';
import { popUp, section } from './parts.js';
import { readerKeyButton, recordButton } from './record.js';
import { statement } from './statement.js';
import {
  assetNamed, digits, loadDeal, market, marketAddress, party, percent, records, world,
} from './world.js';

const ROWS = 20;

function reconciliation() {
  return card(t('Funds held for others', '托管资金核对'), null,
    faint(t('Quotes and collateral in the books, against the balance on the chain.',
      '账面上的报价资金与抵押物，对比链上余额。')),
    table([t('Asset', '资产'), t('Books', '账面'), t('Balance', '余额'), t('Result', '结果')],
      world.overview.assets.map(({ asset: name, held, balance }) => {
        const asset = assetNamed(name);
        return [asset.symbol, digits(held, asset), digits(balance, asset), balance >= held
          ? t('Covered', '足额') : h('strong', { className: 'error' }, t('Short', '不足'))];
      })));
}

/** @param {Provider[]} providers */
function arrangement(providers) {
  const { setup, rules } = world.overview;
  return card(t('Who decides', '运营与规则'), null, facts(
    [t('Operator', '运营方'), short(setup.operator)],
    [t('Scoring contract', '评分合约'), short(setup.scoring)],
    [t('Providers', '征信机构'), providers.map(({ name }) => h('div', {}, name))],
    [t('Highest annual rate', '年化利率上限'), percent(rules.rateCap)],
    [t('Late fee', '滞纳金'), percent(rules.lateFee)]));
}

/** @param {Deal} deal */
function row(deal) {
  const { request, debt } = deal;
  const record = recordButton(deal);
  const inspect = () => popUp(t('Details', '详情'),
    debt ? loanCard(deal, debt, record) : requestCard(deal, record));
  return [
    button(`#${request.id}`, inspect, 'link'), party(request.borrower), badge(deal),
    digits(request.amount), debt ? percent(debt.loan.quote.cost.annualRate) : '–',
    debt ? digits(debt.principal) : '–', debt ? digits(debt.overdue) : '–',
  ];
}

/** @param {Deal[]} deals Those that are loaded already. */
function older(deals) {
  const first = Number(world.overview.requests) - deals.length;
  const length = Math.min(first, ROWS);
  return Promise.all(Array.from({ length }, (_, i) => loadDeal(BigInt(first - i))));
}

export async function auditorView() {
  const [account, providers, { rows: deals, more }] = await Promise.all([
    market.ask('account', marketAddress()), records.ask('providers'), paged('all', ROWS, older),
  ]);
  return [
    h('div', { className: 'pair' },
      totalsCard(t('The whole market', '全平台概况'), account.lent), arrangement(providers)),
    reconciliation(),
    section(t('All requests and loans', '全部申请与贷款'), await readerKeyButton(),
      table([t('Loan', '贷款'), t('Borrower', '借款人'), t('State', '状态'), t('Amount', '金额'),
        t('Annual rate', '年化利率'), t('Outstanding', '在贷余额'), t('Overdue', '逾期金额')],
      deals.map(row)), more),
    await statement(marketAddress(), account.lines),
  ];
}
