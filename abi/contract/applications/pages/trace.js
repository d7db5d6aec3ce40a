import { button, card, contract, facts, form, h, newest, page, refresh, t, tag, time, who } from './kit.js';

const STEPS_SHOWN = 5;
const trace = contract('trace');
const expanded = new Set();

function stepFields() {
  return [{ label: t('Place', '地点') }, { label: t('What happened', '事项') }];
}

async function showStep(id, number) {
  const { place, note, by, to, time: ms } = await trace.ask('step', id, number);
  return h('li', {}, h('p', {}, h('strong', {}, place), ' · ', note),
    h('small', {}, time(ms), ' · ', who(by), to && [' → ', who(to)]));
}

async function show(id) {
  const { product, producer, holder, steps } = await trace.ask('get', id);
  const length = expanded.has(id) ? steps : Math.min(steps, STEPS_SHOWN);
  const history = await Promise.all(Array.from({ length }, (_, i) => showStep(id, steps - i)));
  const add = form(t('Add a step', '添加环节'),
    [...stepFields(), { label: t('Hand over to', '交接给'), type: 'address', optional: true }],
    (...values) => trace.call('record', id, ...values));
  return card(product, tag(`#${id}`),
    facts([t('Producer', '生产者'), who(producer)], [t('Holder', '当前持有人'), who(holder)]),
    h('ol', {}, history),
    h('footer', {}, holder === vtchain.account && add,
      length < steps && button(t('All steps', '全部环节'), () => expanded.add(id) && refresh())));
}

page({
  heading: () => [
    vtchain.app.title,
    t('Whoever holds a batch records its next step. Nobody can change the past.', '每个环节由当前持有人记录，历史无法篡改。'),
  ],
  actions: () => form(t('Register a batch', '登记批次'), [{ label: t('Product', '产品') }, ...stepFields()],
    (...values) => trace.call('register', ...values), 'main'),
  body: async () => newest(await trace.ask('count'), show, t('There are no batches yet.', '暂无批次。')),
  errors: () => ({ NotHolder: t('Only its holder can add to a batch.', '只有当前持有人可以添加环节。') }),
});
