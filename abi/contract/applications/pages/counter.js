import { button, card, contract, figure, number, page, t } from './kit.js';

const counter = contract('counter');

page({
  heading: () => [
    vtchain.app.title,
    t('Everybody sees the same number, and anybody can raise it.', '所有人看到同一个数字，任何人都可以增加它。'),
  ],
  actions: () => button(t('Add one', '加一'), () => counter.call('add', 1), 'main'),
  body: async () => card(t('Count', '当前计数'), null, figure(number(await counter.ask('get')))),
});
