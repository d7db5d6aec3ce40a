import {
  button, card, contract, facts, figure, form, h, page, refresh, short, t, toUnits,
} from './kit.js';

// A transfer does not touch the contract, so no notification tells of one that arrives.
const REFRESH_MS = 5000;
const token = contract('asset');

const loadAsset = async () => vtchain.asset(await token.ask('asset'));

/** @param {string} asset */
async function ownBalance(asset) {
  if (!vtchain.account) return h('footer', {}, button(t('Show my balance', '查看我的余额'), vtchain.connect));
  return figure(await vtchain.format(await vtchain.balance(vtchain.account, asset), asset));
}

/**
 * @param {string} to
 * @param {string} amount
 * @param {string | null} memo
 */
async function transfer(to, amount, memo) {
  const asset = await loadAsset();
  if (toUnits(amount, asset) === 0n) throw new Error(t('Enter an amount above zero.', '金额须大于零。'));
  return vtchain.transfer(to, amount, { asset: asset.id, memo: memo ?? '' }).finally(refresh);
}

page({
  heading: () => [
    vtchain.app.title,
    t('A token that you can transfer on this page or in your wallet, and trade.',
      '可在此页面或钱包中转账、也可交易的通证。'),
  ],
  actions: () => form(t('Transfer', '转账'), [
    { label: t('Recipient', '收款方'), type: 'address' },
    { label: t('Amount', '金额'), type: 'decimal' },
    { label: t('Memo', '备注'), optional: true, hint: t('Everybody can read it.', '所有人可见。') },
  ], transfer, 'main'),
  async body() {
    const { id, symbol } = await loadAsset();
    return h('div', { className: 'cards' },
      card(t('Your balance', '您的余额'), null, await ownBalance(id)),
      card(t('Token', '通证'), null, facts([t('Symbol', '代号'), symbol], [t('Id', '编号'), short(id)])));
  },
});

if (typeof vtchain !== 'undefined') setInterval(refresh, REFRESH_MS);
