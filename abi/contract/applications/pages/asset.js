import { button, card, contract, facts, figure, h, page, short, t } from './kit.js';

const token = contract('asset');

/** @param {string} asset */
async function ownBalance(asset) {
  if (!vtchain.account) return h('footer', {}, button(t('Show my balance', '查看我的余额'), vtchain.connect));
  return figure(await vtchain.format(await vtchain.balance(vtchain.account, asset), asset));
}

page({
  heading: () => [
    vtchain.app.title,
    t('A token that you send from your wallet, and that you can trade.',
      '可在钱包中转账、也可交易的通证。'),
  ],
  async body() {
    const { id, symbol } = await vtchain.asset(await token.ask('asset'));
    return h('div', { className: 'cards' },
      card(t('Your balance', '您的余额'), null, await ownBalance(id)),
      card(t('Token', '通证'), null, facts([t('Symbol', '代号'), symbol], [t('Id', '编号'), short(id)])));
  },
});
