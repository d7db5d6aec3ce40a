import { button, card, contract, facts, figure, form, h, newest, page, t, tag, time, who } from './kit.js';

const escrow = contract('escrow');

function stateName(state) {
  return {
    funded: t('Held', '托管中'),
    disputed: t('In dispute', '争议中'),
    released: t('Paid out', '已放款'),
    refunded: t('Refunded', '已退款'),
  }[state];
}

// The contract decides who may act. This only hides what it would refuse.
function steps(id, { buyer, seller, arbiter, deadline, state }) {
  if (state === 'released' || state === 'refunded') return null;
  const me = vtchain.account;
  const isDeciding = state === 'disputed' && me === arbiter;
  const mayReclaim = state === 'funded' && me === buyer && Date.now() >= deadline;
  const step = (label, method) => button(label, () => escrow.call(method, id));
  return h('footer', {},
    !me && button(t('Connect to act', '连接钱包后操作'), vtchain.connect),
    (me === buyer || isDeciding) && step(t('Release', '放款'), 'release'),
    (me === seller || isDeciding || mayReclaim) && step(t('Refund', '退款'), 'refund'),
    (me === buyer || me === seller) && state === 'funded' && step(t('Dispute', '提出争议'), 'dispute'));
}

async function show(id) {
  const deal = await escrow.ask('get', id);
  return card(deal.subject, tag(stateName(deal.state)), figure(await vtchain.format(deal.amount)),
    facts(
      [t('Buyer', '买方'), who(deal.buyer)],
      [t('Seller', '卖方'), who(deal.seller)],
      [t('Arbiter', '仲裁人'), who(deal.arbiter)],
      [t('Deadline', '截止时间'), time(deal.deadline)]),
    steps(id, deal));
}

page({
  heading: () => [
    vtchain.app.title,
    t('The contract holds the money until the buyer is content or the arbiter decides.', '款项由合约托管，直至买方确认或仲裁人裁决。'),
  ],
  actions: () => form(t('Open a deal', '发起交易'), [
    { label: t('What you buy', '交易标的') },
    { label: t('Amount', '金额'), type: 'decimal' },
    { label: t('Seller', '卖方'), type: 'address' },
    { label: t('Arbiter', '仲裁人'), type: 'address' },
    { label: t('Days until you can take the money back', '多少天后可取回款项'), type: 'integer', value: 14 },
  ], (subject, amount, ...terms) => escrow.pay(amount, 'open', subject, ...terms), 'main'),
  body: async () => newest(await escrow.ask('count'), show, t('There are no deals yet.', '暂无交易。')),
  errors: () => ({
    BadDeal: t('A deal needs an amount, three different accounts and at least a day.', '交易须有金额、三个不同的账户，且期限至少一天。'),
    NotAllowed: t('This account may not do that now.', '该账户当前无权执行此操作。'),
    Settled: t('This deal is settled already.', '该交易已经结清。'),
  }),
});
