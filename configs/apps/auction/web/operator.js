// The operator's view: participants, currencies and the register of cars.
import { carList } from './cars.js';
import { assetInfo, empty, house, list } from './house.js';
import { button, faint, form, h, short, t, table } from './kit.js';
import { allSubmissions, carFields, carFrom } from './submissions.js';
import { roleName } from './texts.js';

/** @import { Child } from './kit.js' */
/** @import { Standing } from '../contracts/auction/model' */

/** @param {string} title @param {Child} action */
function heading(title, action) {
  return h('header', {}, h('h2', {}, title), action);
}

/** @param {string} [owner] */
function registerButton(owner, className = '') {
  return form(t('Register a car', '登记车辆'), [
    { label: t('VIN', '车架号') },
    { label: t('Owner’s account', '车主账户'), type: 'address', value: owner },
    ...carFields(),
  ], async (vin, account, ...values) =>
    house.call('register', vin.toUpperCase(), account, await carFrom(values)), className);
}

/** @param {Standing} standing */
function participantRow({ account, name, roles, isSuspended }) {
  const status = roles.length === 0 ? t('No valid certificate', '无有效证书')
    : isSuspended ? t('Suspended', '已暂停') : t('Active', '正常');
  const toggle = () => house.call('suspend', account, !isSuspended);
  return [
    name, short(account), roles.map(roleName).join(t(', ', '、')), status,
    h('footer', {},
      button(isSuspended ? t('Reinstate', '恢复') : t('Suspend', '暂停'), toggle),
      roles.length > 0 && button(t('Revoke', '吊销'), () => vtchain.enrol({ revoke: account })),
      roles.includes('seller') && registerButton(account)),
  ];
}

async function participants() {
  const { rows, more } = await list('participants', (/** @type {string[]} */ accounts) =>
    house.ask('listParticipants', accounts.at(-1)));
  const standings = await Promise.all(rows.map((account) => house.ask('standing', account)));
  const titles = [
    t('Name', '名称'), t('Account', '账户'), t('Certified roles', '证书角色'), t('Status', '状态'),
    t('Actions', '操作'),
  ];
  return [
    heading(t('Participants', '参与者'), form(t('Admit a participant', '准入参与者'), [
      { label: t('Account', '账户'), type: 'address' },
      {
        label: t('Trading name', '商号'),
        hint: t('It is public for good, and replaces any earlier one.', '商号将永久公开，并替换原有商号。'),
      },
    ], (account, name) => house.call('admit', account, name), 'main')),
    faint(t(
      'Approving an application admits its account. Here you can rename it, or admit one that '
        + 'is certified already.',
      '批准申请即准入该账户。此处可修改商号，或准入已持有证书的账户。')),
    rows.length === 0 ? empty(t('Nobody is admitted yet.', '尚无参与者。'))
      : table(titles, standings.map(participantRow)),
    more,
  ];
}

async function currencies() {
  const rows = await Promise.all((await house.ask('listCurrencies')).map(async (currency) => {
    const { id, symbol } = await assetInfo(currency);
    const remove = () => house.call('accept', currency, false);
    return [symbol, short(id), button(t('Remove', '移除'), remove)];
  }));
  return [
    heading(t('Currencies', '计价资产'), form(t('Accept an asset', '添加资产'),
      [{ label: t('The asset’s id', '资产编号') }],
      async (asset) => house.call('accept', (await assetInfo(asset)).id, true))),
    table([t('Symbol', '符号'), t('Id', '编号'), t('Actions', '操作')], rows),
  ];
}

export function operatorView() {
  return Promise.all([
    participants(),
    currencies(),
    heading(t('Cars', '车辆'), registerButton(undefined, 'main')),
    allSubmissions(),
    carList('cars', (after) => house.ask('listCars', after)),
  ]);
}
