import { button, card, contract, facts, figure, form, h, number, page, t, who } from './kit.js';

const HOLDERS_SHOWN = 50;
const token = contract('token');

async function ownBalance() {
  if (!vtchain.account) return h('footer', {}, button(t('Show my balance', '查看我的余额'), vtchain.connect));
  return figure(number(await token.ask('balanceOf', vtchain.account)));
}

page({
  heading: () => [
    vtchain.app.title,
    t('A fixed supply of units that their holders can transfer.', '总量固定、可由持有人转让的通证。'),
  ],
  actions: () => form(t('Transfer', '转让'), [
    { label: t('Recipient', '接收方'), type: 'address' },
    { label: t('Amount', '数量'), type: 'integer' },
  ], (to, amount) => token.call('transfer', to, amount), 'main'),
  async body() {
    const holders = await token.ask('holders', null, HOLDERS_SHOWN);
    const title = holders.length < HOLDERS_SHOWN ? t('Holders', '持有人')
      : t(`The first ${HOLDERS_SHOWN} holders`, `前 ${HOLDERS_SHOWN} 位持有人`);
    return [
      h('div', { className: 'cards' },
        card(t('Your balance', '您的余额'), null, await ownBalance()),
        card(t('Total supply', '发行总量'), null, figure(number(await token.ask('totalSupply'))))),
      card(title, null, facts(...holders.map(({ owner, balance }) => [who(owner), number(balance)]))),
    ];
  },
  errors: () => ({ InsufficientBalance: t('Your balance is too low.', '您的余额不足。') }),
});
