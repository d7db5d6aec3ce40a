// SPDX-License-Identifier: Apache-2.0
// The operator's forms: participants, providers, assets, rules and the scorecard.
/** @import { Provider } from './model.js' */
import { button, card, facts, faint, form, h, short, t, table } from './kit.js';
import { memberList } from './members.js';
import { empty, section } from './parts.js';
import {
  assetOptions, basisPoints, DAY_MS, market, marketAddress, percent, records, world,
} from './world.js';

/** @param {Provider[]} providers */
function providerList(providers) {
  const add = form(t('List a provider', '登记征信机构'), [
    {
      label: t('Account', '账户'), type: 'address',
      hint: t('Approve its application as a provider first.', '请先批准其征信机构申请。'),
    },
    { label: t('Name', '名称') },
  ], (account, name) => records.call('listProvider', account, name), 'main');
  return section(t('Providers', '征信机构'), add, providers.length === 0
    ? empty(t('Nobody can borrow until a provider is listed.', '登记征信机构后才能借款。'))
    : table([t('Name', '名称'), t('Account', '账户'), t('Actions', '操作')],
      providers.map(({ address, name }) => [name, short(address),
        button(t('Remove', '移除'), () => records.call('removeProvider', address))])));
}

function assetCard() {
  const field = /** @type {const} */ ({ label: t('The asset’s id', '资产编号') });
  const accept = form(t('Accept an asset', '添加资产'), [field],
    async (text) => market.call('acceptAsset', (await vtchain.asset(text)).id));
  const choose = form(t('Choose the currency', '设置计价资产'), [field], async (text) => {
    const { id, decimals } = await vtchain.asset(text);
    return market.call('setCurrency', id, decimals);
  });
  const pay = form(t('Pay a lender', '向贷款人付款'), [
    { label: t('Account', '账户'), type: 'address' },
    { label: t('Amount', '金额'), type: 'decimal' },
    { label: t('Asset', '资产'), options: assetOptions() },
  ], (to, amount, asset) => vtchain.transfer(to, amount, { asset }));
  return card(t('Assets', '资产'), null,
    facts([t('Currency', '计价资产'), world.currency.symbol],
      [t('Accepted', '接受的资产'), world.assets.map(({ symbol }) => symbol).join(', ')]),
    h('footer', {}, accept, world.overview.requests === 0n && choose, pay));
}

function rulesCard() {
  const { rules, setup } = world.overview;
  const labels = {
    cap: t('Highest annual rate', '年化利率上限'),
    fee: t('Late fee', '滞纳金'),
    grace: t('Days until the late fee', '滞纳金宽限天数'),
    end: t('Days until a default', '构成违约的逾期天数'),
  };
  const [grace, end] = [Number(rules.grace / DAY_MS), Number(rules.defaultAfter / DAY_MS)];
  const change = form(t('Change the rules', '修改规则'), [
    { label: `${labels.cap} (%)`, type: 'decimal', value: rules.rateCap / 100 },
    { label: `${labels.fee} (%)`, type: 'decimal', value: rules.lateFee / 100 },
    { label: labels.grace, type: 'integer', value: grace },
    { label: labels.end, type: 'integer', value: end },
  ], (cap, fee, graceDays, endDays) => market.call('setRules', {
    rateCap: Number(basisPoints(cap)), lateFee: Number(basisPoints(fee)), month: rules.month,
    grace: graceDays * DAY_MS, defaultAfter: endDays * DAY_MS,
  }));
  const replace = form(t('Replace the scorecard', '更换评分合约'),
    [{ label: t('Scoring contract', '评分合约'), type: 'address' }],
    (address) => market.call('setScoring', address));
  return card(t('Rules for new requests', '新申请适用的规则'), null,
    facts([labels.cap, percent(rules.rateCap)], [labels.fee, percent(rules.lateFee)],
      [labels.grace, grace], [labels.end, end],
      [t('Scoring contract', '评分合约'), short(setup.scoring)]),
    h('footer', {}, change, replace));
}

function connectCard() {
  return card(t('The market cannot read the records', '平台尚无法读取信用记录'), null,
    faint(t('Until they know this market, nobody can request a loan.',
      '记录合约尚未绑定本平台。绑定之前，无法申请借款。')),
    h('footer', {}, button(t('Let only this market read them', '仅允许本平台读取'),
      () => records.call('setMarket', marketAddress()), 'main')));
}

export async function operatorView() {
  const [providers, reader] = await Promise.all([records.ask('providers'), records.ask('reader')]);
  return [
    reader !== marketAddress() && connectCard(),
    h('div', { className: 'pair' }, assetCard(), rulesCard()),
    providerList(providers),
    await memberList(providers),
  ];
}
