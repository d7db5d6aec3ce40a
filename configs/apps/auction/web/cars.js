// The owner's views: lists of cars, and one car with its title.
import { assetInfo, currencyOptions, empty, house, list, money, party } from './house.js';
import { button, facts, faint, form, h, link, number, t, table, time, toUnits } from './kit.js';
import { gallery, photo } from './photos.js';
import { carFields, carFrom } from './submissions.js';

/** @import { CarFile, NamedTitle, Standing } from '../contracts/auction/model' */

/** @param {string} vin */
async function sellButton(vin) {
  const fields = /** @type {const} */ ([
    { label: t('Currency', '计价资产'), options: await currencyOptions() },
    { label: t('Starting price', '起拍价'), type: 'decimal' },
    {
      label: t('Reserve', '保留价'), type: 'decimal', optional: true,
      hint: t('Below it, the car is not sold. Everybody sees it.', '低于此价不成交。保留价对所有人公开。'),
    },
    { label: t('Step', '加价幅度'), type: 'decimal' },
    { label: t('Buy-now price', '一口价'), type: 'decimal', optional: true },
    { label: t('Duration in minutes', '拍卖时长（分钟）'), type: 'integer', value: 1440 },
    { label: t('Seconds after a late bid', '临近结束时出价的延时（秒）'), type: 'integer', value: 120 },
  ]);
  return form(t('Sell at auction', '送拍'), fields, async (currency, ...values) => {
    const [start, reserve, step, buyNow, minutes, extension] = values;
    const asset = await assetInfo(currency);
    const receipt = await house.call('open', vin, {
      currency,
      start: toUnits(start, asset),
      reserve: toUnits(reserve ?? start, asset),
      step: toUnits(step, asset),
      buyNow: buyNow === null ? undefined : toUnits(buyNow, asset),
      seconds: Number(minutes) * 60,
      extension: Number(extension),
    });
    vtchain.route = `#/lot/${receipt.result}`;
    return receipt;
  }, 'main');
}

/** @param {CarFile} file */
function editButton({ vin, car }) {
  return form(t('Update the description', '更新车辆信息'), carFields(car),
    async (...values) => house.call('describe', vin, await carFrom(values, car.photos)));
}

/** @param {CarFile} file */
async function ownerActions({ vin, title, auction }) {
  return auction ? link(`lot/${auction}`, t(`On sale in auction ${auction}`, `正在第 ${auction} 号拍卖中`))
    : title.owner === vtchain.account && sellButton(vin);
}

/** @param {string} vin */
async function carCard(vin) {
  const file = await house.ask('car', vin);
  return h('article', {},
    link(`car/${vin}`, photo(file.car)),
    h('h2', {}, link(`car/${vin}`, file.car.model)),
    faint(h('code', {}, vin)),
    faint(party(file.title.owner, file.ownerName)),
    h('footer', {}, await ownerActions(file)));
}

/** @param {string} key @param {(after?: string) => Promise<string[]>} read */
export async function carList(key, read) {
  const { rows, more } = await list(key, (/** @type {string[]} */ vins) => read(vins.at(-1)));
  if (rows.length === 0) return empty(t('There are no cars here.', '暂无车辆。'));
  return [h('div', { className: 'cards' }, await Promise.all(rows.map(carCard))), more];
}

/** @param {string} vin */
async function historyTable(vin) {
  const { rows, more } = await list(`titles/${vin}`, (/** @type {NamedTitle[]} */ titles) =>
    house.ask('listTitles', vin, titles.at(-1)?.title.number));
  const cells = await Promise.all(rows.map(async ({ title: { owner, since, sale }, name }) => [
    party(owner, name),
    time(since),
    sale ? link(`lot/${sale.auction}`, await money(sale.price, sale.currency))
      : t('Registered', '初始登记'),
  ]));
  return [table([t('Owner', '车主'), t('Since', '取得时间'), t('Price', '成交价')], cells), more];
}

/** @param {string} vin */
function proofCard(vin) {
  const save = async () =>
    vtchain.save(`title-${vin}.json`, await vtchain.proveStorage('auction', 'titles', [vin]));
  return h('article', {},
    h('h2', {}, t('Proof of title', '产权证明')),
    faint(t(
      'It shows who owns this car today. A bank or a buyer can verify it without this site.',
      '证明此车当前的所有人。银行或买方无需依赖本站即可验证。')),
    h('footer', {}, button(t('Save the proof', '保存证明'), save)));
}

/** @param {string} vin @param {Standing | undefined} me */
export async function carView(vin, me) {
  const file = await house.ask('car', vin);
  const { car, title } = file;
  return [
    h('div', { className: 'columns' }, gallery(car), h('section', {},
      h('article', {},
        h('h2', {}, car.model),
        facts(
          [t('VIN', '车架号'), h('code', {}, vin)],
          [t('Year', '年份'), car.year],
          [t('Kilometres', '里程（公里）'), number(car.kilometres)],
          [t('Owner', '车主'), party(title.owner, file.ownerName)]),
        h('footer', {},
          await ownerActions(file), me?.isOperator && !file.auction && editButton(file))),
      proofCard(vin))),
    h('h2', {}, t('Ownership history', '产权变更记录')),
    await historyTable(vin),
  ];
}

export function searchButton() {
  return form(t('Find a VIN', '查询车架号'), [{ label: t('VIN', '车架号') }], async (typed) => {
    const { vin } = await house.ask('car', typed.toUpperCase());
    vtchain.route = `#/car/${vin}`;
  });
}
