import { card, contract, facts, faint, form, h, newest, page, t, tag, who } from './kit.js';

const items = contract('collectible');

// The golden angle keeps the colours of neighbouring items apart.
function picture(id) {
  const hue = id * 137.5 + 80;
  const style = `background: linear-gradient(135deg, hsl(${hue} 70% 62%), hsl(${hue + 50} 70% 40%))`;
  return h('div', { className: 'picture', style });
}

async function show(id) {
  const { name, description, creator, owner } = await items.ask('get', id);
  const transfer = form(t('Transfer', '转让'), [{ label: t('New owner', '新所有者'), type: 'address' }],
    (to) => items.call('transfer', id, to));
  return card(name, tag(`#${id}`), picture(id), faint(description),
    facts([t('Creator', '创作者'), who(creator)], [t('Owner', '所有者'), who(owner)]),
    owner === vtchain.account && h('footer', {}, transfer));
}

page({
  heading: () => [
    vtchain.app.title,
    t('Each item is unique and has exactly one owner.', '每件藏品独一无二，且只有一位所有者。'),
  ],
  actions: () => form(t('Create an item', '创建藏品'), [
    { label: t('Name', '名称') },
    { label: t('Description', '简介'), optional: true },
  ], (name, description) => items.call('create', name, description ?? ''), 'main'),
  body: async () => newest(await items.ask('count'), show, t('There are no items yet.', '暂无藏品。')),
  errors: () => ({
    NotOwner: t('Only its owner can transfer an item.', '只有所有者可以转让藏品。'),
    BadText: t('A name has at most 80 characters.', '名称最多 80 个字符。'),
  }),
});
