// Shows the records of description.json. If you change the contract's fields, change them there too.
import { card, contract, facts, form, h, newest, page, t, time, who } from './kit.js';

const { title, records, roles } = await (await fetch('description.json')).json();
const registry = contract('registry');

const nameOf = (item) => item.name ?? item;
const capital = ({ name }) => name[0].toUpperCase() + name.slice(1);
const translate = (text) => text?.[vtchain.language] ?? text;
const labelOf = (item) => translate(item.label) ?? nameOf(item);
const choices = (items) => items.map((item) => [nameOf(item), labelOf(item)]);

function optionsOf({ type, values }) {
  if (type === 'boolean') return [['false', t('No', '否')], ['true', t('Yes', '是')]];
  return type === 'choice' ? choices(values) : undefined;
}

function inputOf(field, value) {
  return { label: labelOf(field), type: field.type, optional: field.optional, options: optionsOf(field), value };
}

function fromInput({ type }, value) {
  return type === 'boolean' && value !== null ? value === 'true' : value;
}

function display(field, value) {
  if (value === null) return '–';
  if (field.type === 'address') return who(value);
  return optionsOf(field)?.find(([key]) => key === String(value))?.[1] ?? String(value);
}

function changeButton(record, field, id, value) {
  if ((field.change ?? record.change)?.length === 0) return null;
  const name = t(`Change: ${labelOf(field)}`, `修改：${labelOf(field)}`);
  const send = (typed) => registry.call(`set${capital(record)}${capital(field)}`, id, fromInput(field, typed));
  return Object.assign(form(name, [inputOf(field, value)], send, 'link', t('Change', '修改')), { ariaLabel: name });
}

async function show(record, id) {
  const { creator, time: ms, fields } = await registry.ask(`get${capital(record)}`, id);
  const rows = record.fields.map((field) => {
    const value = fields[field.name];
    return [labelOf(field), [display(field, value), changeButton(record, field, id, value)]];
  });
  return card(`#${id}`, null, facts(...rows), h('small', {}, time(ms), ' · ', who(creator)));
}

async function list(record) {
  const create = (...values) => registry.call(`create${capital(record)}`,
    Object.fromEntries(record.fields.map((field, i) => [field.name, fromInput(field, values[i])])));
  const add = form(t(`Add: ${labelOf(record)}`, `新增：${labelOf(record)}`),
    record.fields.map((field) => inputOf(field)), create, 'main');
  const count = await registry.ask(`count${capital(record)}`);
  return [
    h('header', {}, h('h2', {}, labelOf(record)), add),
    await newest(count, (id) => show(record, id), t('There are no entries yet.', '暂无记录。'), record.name),
  ];
}

function roleForm(label, method) {
  /** @type {import('./kit.js').Field[]} */
  const fields = [{ label: t('Account', '账户'), type: 'address' }, { label: t('Role', '角色'), options: choices(roles) }];
  return form(label, fields, (account, role) => registry.call(method, account, role));
}

page({
  heading: () => [
    translate(title) ?? vtchain.app.title,
    t('Every entry and every change is signed and kept on the chain.', '每条记录及其修改均经签名并保存在链上。'),
  ],
  actions: () => roles?.length > 0
    && [roleForm(t('Grant a role', '授予角色'), 'grantRole'), roleForm(t('Revoke a role', '撤销角色'), 'revokeRole')],
  body: () => Promise.all(records.map(list)),
  errors: () => ({ NotAllowed: t('This account lacks the role that this needs.', '该账户没有执行此操作所需的角色。') }),
});
