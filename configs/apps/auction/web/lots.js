// The bidder's views: lists of auctions, and one auction.
import { bidsBelow } from './answers.js';
import {
  assetInfo, countdown, currencyOptions, empty, house, list, money, party,
} from './house.js';
import {
  button, facts, faint, figure, form, fundsFor, h, link, number, t, table, tag, time, toUnits,
  toWhole,
} from './kit.js';
import { gallery, photo } from './photos.js';
import { endingText, stateName } from './texts.js';

/** @import { Auction, Lot, Standing } from '../contracts/auction/model' */

/** What the auction means to the user, who has taken part in it if `isInvolved`.
 * @param {Auction} auction @param {boolean} isInvolved */
function position({ seller, state, best }, isInvolved) {
  const say = (/** @type {string} */ text, isBehind = false) =>
    h('p', { className: isBehind ? 'position behind' : 'position' }, text);
  if (seller === vtchain.account) return faint(t('You are the seller.', '您是卖方。'));
  if (best?.bidder !== vtchain.account) {
    return isInvolved && say(t('You were outbid and refunded.', '您的出价已被超过，款项已退回。'), true);
  }
  return {
    open: () => say(t('Your bid is the best.', '您的出价目前最高。')),
    finished: () => say(t('You have won this car.', '您已拍得此车。')),
    void: () => say(t('Your bid was refunded.', '您的出价已退回。'), true),
  }[state]();
}

/** @param {Auction} auction */
async function summary({ state, terms, best, bids, ends, ending }) {
  const count = t(bids === 1 ? '1 bid' : `${number(bids)} bids`, `${number(bids)} 次出价`);
  return [
    figure(await vtchain.format(best?.price ?? terms.start, terms.currency)),
    faint(best ? count : t('Starting price', '起拍价'), ' · ',
      state === 'open' ? countdown(ends) : ending && endingText(ending)),
  ];
}

/** @param {bigint} id @param {boolean} isInvolved */
async function lotCard(id, isInvolved) {
  const { auction, car } = await house.ask('lot', id);
  return h('article', {},
    link(`lot/${id}`, photo(car)),
    h('header', {}, h('h2', {}, link(`lot/${id}`, car.model)), tag(stateName(auction.state))),
    faint(`${car.year} · ${number(car.kilometres)} ${t('km', '公里')}`),
    await summary(auction),
    position(auction, isInvolved));
}

/** @param {string} key @param {(after?: bigint) => Promise<bigint[]>} read */
export async function lotList(key, read, isInvolved = false) {
  const { rows, more } = await list(key, (/** @type {bigint[]} */ ids) => read(ids.at(-1)));
  if (rows.length === 0) return empty(t('There are no auctions here.', '暂无拍卖。'));
  const cards = await Promise.all(rows.map((id) => lotCard(id, isInvolved)));
  return [h('div', { className: 'cards' }, cards), more];
}

/** @param {Lot} lot @param {bigint} price @param {string} asset */
async function sendBid({ id, auction: { terms } }, price, asset) {
  const funds = await fundsFor(price, terms.currency, asset);
  return vtchain.call('auction', 'bid', [id, price], { ...funds, check: true });
}

/** @param {Lot} lot */
async function bidButtons(lot) {
  const { currency: value, buyNow } = lot.auction.terms;
  const currency = await assetInfo(value);
  const { symbol } = currency;
  const others = (await currencyOptions()).filter(([id]) => id !== value);
  const payWith = {
    label: t('Pay with', '支付资产'),
    options: [[value, symbol], ...others],
    hint: t(`Another asset is converted at once. Escrow and any refund are in ${symbol}.`,
      `其他资产将立即兑换。托管款和退款均以 ${symbol} 结算。`),
  };
  const label = t(`Your bid in ${symbol}`, `您的出价（${symbol}）`);
  return [
    form(t('Place a bid', '出价'),
      [{ label, type: 'decimal', value: toWhole(lot.minimum, currency) }, payWith],
      (price, asset) => sendBid(lot, toUnits(price, currency), asset), 'main'),
    buyNow ? form(t('Buy now', '一口价购买'), [payWith], (asset) => sendBid(lot, buyNow, asset)) : null,
  ];
}

/** The contract decides who may act. This only hides what it would refuse.
 * @param {Lot} lot @param {Standing | undefined} me */
async function lotActions(lot, me) {
  const { id, auction: { state, seller, best, ends } } = lot;
  if (state !== 'open') return null;
  if (!me) return h('footer', {}, button(t('Connect to bid', '连接钱包后出价'), vtchain.connect, 'main'));
  const isSeller = me.account === seller;
  return h('footer', {},
    !isSeller && await bidButtons(lot),
    isSeller && !best && button(t('Withdraw', '撤回'), () => house.call('withdraw', id)),
    me.isOperator && button(t('Cancel the auction', '取消拍卖'), () => house.call('cancel', id)),
    Date.now() >= ends && button(t('Close it now', '立即结拍'), () => house.call('close', id)));
}

/** @param {Lot} lot */
async function lotFacts({ auction, car, sellerName, minimum }) {
  const { terms, state, best, vin } = auction;
  const amount = (/** @type {bigint} */ units) => money(units, terms.currency);
  const reached = best && best.price >= terms.reserve && t(' (reached)', '（已达到）');
  return facts(
    ...state === 'open' ? [[t('Next bid from', '最低出价'), await amount(minimum)]] : [],
    [t('Reserve', '保留价'), [await amount(terms.reserve), reached]],
    [t('Step', '加价幅度'), await amount(terms.step)],
    ...terms.buyNow ? [[t('Buy-now price', '一口价'), await amount(terms.buyNow)]] : [],
    [t('End', '结束时间'), time(auction.ends)],
    [t('Time after a late bid', '延时时长'), t(`${terms.extension} s`, `${terms.extension} 秒`)],
    [t('Seller', '卖方'), party(auction.seller, sellerName)],
    [t('Year', '年份'), car.year],
    [t('Kilometres', '里程（公里）'), number(car.kilometres)],
    [t('VIN and title', '车架号与产权'), link(`car/${vin}`, h('code', {}, vin))]);
}

/** @param {Lot} lot */
async function bidTable({ id, auction }) {
  let cursor = auction.bids + 1;
  const { rows, more } = await list(`bids/${id}`, async () => {
    const page = await bidsBelow(id, cursor);
    cursor -= page.length;
    return page;
  });
  const cells = await Promise.all(rows.map(async ({ bid, name }) =>
    [party(bid.bidder, name), await money(bid.price, auction.terms.currency), time(bid.time)]));
  return {
    isInvolved: rows.some(({ bid }) => bid.bidder === vtchain.account),
    content: rows.length === 0 ? empty(t('Nobody has bid yet.', '尚无人出价。'))
      : [table([t('Bidder', '竞买人'), t('Bid', '出价'), t('Time', '时间')], cells), more],
  };
}

/** @param {bigint} id @param {Standing | undefined} me */
export async function lotView(id, me) {
  const lot = await house.ask('lot', id);
  const { auction, car } = lot;
  const { isInvolved, content } = await bidTable(lot);
  return [
    h('div', { className: 'columns' }, gallery(car), h('article', {},
      h('header', {}, h('h2', {}, car.model), tag(stateName(auction.state))),
      await summary(auction),
      position(auction, isInvolved),
      await lotActions(lot, me),
      await lotFacts(lot))),
    h('h2', {}, t('Bids', '出价记录')),
    content,
  ];
}
