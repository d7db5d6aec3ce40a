// The frame of the application, and its routes. The kit draws it again after each transaction and
// each timer of the contract.
import { forget } from './answers.js';
import { carList, carView, searchButton } from './cars.js';
import { empty, house } from './house.js';
import { button, h, page, route, t, tabs } from './kit.js';
import { lotList, lotView } from './lots.js';
import { operatorView } from './operator.js';
import { ownSubmissions, submitButton } from './submissions.js';
import { errorTexts, stateName } from './texts.js';

/** @import { Child } from './kit.js' */
/** @import { Standing } from '../contracts/auction/model' */

const STATES = /** @type {const} */ (['open', 'finished', 'void']);

/** @param {Standing | undefined} me */
async function myView(me) {
  if (!me) return empty(t('Connect the wallet to see your cars and bids.', '连接钱包后可查看您的车辆和出价。'));
  const { account } = me;
  const [submitted, cars, lots] = await Promise.all([
    ownSubmissions(account),
    carList(`cars/${account}`, (after) => house.ask('listCarsOf', account, after)),
    lotList(`lots/${account}`, (after) => house.ask('listAuctionsOf', account, after), true),
  ]);
  const action = me.name && me.roles.includes('seller') ? !me.isSuspended && submitButton()
    : button(t('Apply to sell', '申请成为卖方'), () => vtchain.enrol(['seller']));
  return [
    h('header', {}, h('h2', {}, t('My cars', '我的车辆')), action), submitted, cars,
    h('h2', {}, t('My auctions', '我的拍卖')), lots,
  ];
}

/** Says why the user cannot take part. The client tells of a suspension. @param {Standing} me */
function obstacle({ name, roles, isSuspended, isOperator }) {
  const text = name ? roles.length === 0 && errorTexts().NotCertified
    : t('To bid or sell, apply to the operator.', '出价或送拍前，请先向运营方申请。');
  return !isOperator && text && h('p', { className: 'notice' }, text, ' ',
    !isSuspended && button(t('Apply', '申请加入'), () => vtchain.enrol(['bidder']), 'main'));
}

/** @param {string} view @param {string} id @param {Standing | undefined} me
 * @returns {Promise<Child>} */
function content(view, id, me) {
  if (view === 'lot' && /^\d{1,18}$/.test(id)) return lotView(BigInt(id), me);
  if (view === 'car') return carView(id, me);
  if (view === 'mine') return myView(me);
  if (view === 'operator' && me?.isOperator) return operatorView();
  const state = STATES.find((name) => name === view) ?? 'open';
  return lotList(state, (after) => house.ask('listAuctions', state, after));
}

async function body() {
  const [view = '', id = ''] = route();
  const me = vtchain.account ? await house.ask('standing', vtchain.account) : undefined;
  return [
    tabs(view || 'open',
      ...STATES.map((state) => [state, stateName(state)]),
      ['mine', t('Mine', '我的')],
      ...me?.isOperator ? [['operator', t('Operator', '运营')]] : []),
    me && obstacle(me),
    await content(view, id, me),
  ];
}

page({
  heading: () => [
    t('Car auction', '汽车拍卖'),
    t('Bids are held in escrow. Title and money change hands in one step.',
      '出价款项由合约托管，产权与车款同步交割。'),
  ],
  actions: () => [
    searchButton(),
    !vtchain.account && button(t('Connect', '连接钱包'), vtchain.connect, 'main'),
  ],
  body,
  errors: errorTexts,
  forget,
});
