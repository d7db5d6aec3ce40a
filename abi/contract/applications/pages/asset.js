import { button, card, contract, facts, figure, form, h, page, short, t } from './kit.js';

const token = contract('asset');

/** @param {string} asset */
async function ownBalance(asset) {
  if (!vtchain.account) return h('footer', {}, button(t('Show my balance', '查看我的余额'), vtchain.connect));
  return figure(await vtchain.format(await vtchain.balance(vtchain.account, asset), asset));
}

page({
  heading: () => [
    vtchain.app.title,
    t('A token that your wallet shows, and that you can trade or move to other chains.',
      '可在钱包中查看、可交易并可转往其他链的通证。'),
  ],
  actions: () => form(t('Transfer', '转让'), [
    { label: t('Recipient', '接收方'), type: 'address' },
    { label: t('Amount', '数量'), type: 'decimal' },
  ], async (to, amount) => {
    const asset = await token.ask('asset');
    return vtchain.call('asset', 'transfer', [to], { amount, asset, check: true });
  }, 'main'),
  async body() {
    const { id, symbol } = await vtchain.asset(await token.ask('asset'));
    return h('div', { className: 'cards' },
      card(t('Your balance', '您的余额'), null, await ownBalance(id)),
      card(t('Token', '通证'), null, facts([t('Symbol', '代号'), symbol], [t('Id', '编号'), short(id)])));
  },
});
