import { card, contract, facts, form, newest, page, refresh, short, t, tag, time, who } from './kit.js';

const notary = contract('notary');
let checked;

async function hashOf(file) {
  return new Uint8Array(await crypto.subtle.digest('SHA-256', await file.arrayBuffer()));
}

function details({ hash, submitter, time: ms }) {
  const hex = Array.from(hash, (byte) => byte.toString(16).padStart(2, '0')).join('');
  return facts([t('Time', '时间'), time(ms)], [t('Submitted by', '提交人'), who(submitter)], ['SHA-256', short(hex)]);
}

async function show(id) {
  const entry = await notary.ask('get', id);
  return card(entry.note, tag(`#${id}`), details(entry));
}

async function check(file) {
  checked = { name: file.name, entry: await notary.ask('find', await hashOf(file)) };
  await refresh();
}

function verdict({ name, entry }) {
  const result = card(name, tag(entry ? t('Notarized', '已存证') : t('Not notarized', '未存证')), entry && details(entry));
  return Object.assign(result, { ariaLive: 'polite' });
}

page({
  heading: () => [
    vtchain.app.title,
    t('Only a fingerprint goes to the chain. The document stays with you.', '上链的只有文件指纹，文件本身始终留在您手中。'),
  ],
  actions() {
    const file = /** @type {const} */ ({ label: t('Document', '文件'), type: 'file' });
    return [
      form(t('Check a document', '核验文件'), [file], check),
      form(t('Notarize', '提交存证'), [file, { label: t('Public note', '公开备注') }],
        async (chosen, note) => notary.call('notarize', await hashOf(chosen), note), 'main'),
    ];
  },
  body: async () => [
    checked && verdict(checked),
    await newest(await notary.ask('count'), show, t('Nothing is notarized yet.', '暂无存证。')),
  ],
  errors: () => ({ AlreadyNotarized: t('This document is notarized already.', '该文件已经存证。') }),
});
