// SPDX-License-Identifier: Apache-2.0
// A borrower's credit record: consent, bands, grants, and reading it.
/** @import { Consent, Deal, Provider } from './model.js' */
import { button, card, facts, faint, form, h, t } from './kit.js';
import { popUp } from './parts.js';
import { bands, columns, reasons } from './texts.js';
import { date, market, party, records, world } from './world.js';

/** @param {Uint8Array} bytes */
export const hex = (bytes) =>
  Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0')).join('');

/** @param {string} id */
export const fileId = (id) => Uint8Array.from(id.match(/../g) ?? [], (pair) => parseInt(pair, 16));

/** @param {Uint8Array | null} file */
async function read(file) {
  if (!file) throw new Error(t('There is no record.', '暂无信用记录。'));
  const bytes = await vtchain.file(hex(file));
  const { record } = JSON.parse(new TextDecoder().decode(bytes));
  const labels = new Map(Object.entries(columns()));
  popUp(t('Credit record', '信用记录'),
    facts(...Object.entries(record).map(([key, value]) => [labels.get(key) ?? key, `${value}`])));
}

/** @param {() => Promise<Uint8Array | null>} findFile */
export const readButton = (findFile) =>
  button(t('Read the record', '查阅信用记录'), async () => read(await findFile()));

/** Reads the record of a request's borrower. @param {Deal} deal */
export const recordButton = ({ request }) => readButton(() => market.ask('recordOf', request.id));

/** Until an account has published a reader key, nobody can encrypt a record for it. */
export async function readerKeyButton() {
  return vtchain.account && !(await vtchain.readerKey(vtchain.account))
    && button(t('Turn on reading of records', '开通记录查阅'), () => vtchain.publishReaderKey());
}

/** @param {Provider[]} providers */
async function invitation(providers) {
  const options = providers.map(({ address, name }) => [address, name]);
  const give = form(t('Give consent', '同意授权'), [{ label: t('Provider', '征信机构'), options }],
    (provider) => records.call('consent', provider), 'main');
  return [
    faint(t('With your consent, a provider stores your record encrypted, and you choose who reads '
      + 'it. Four bands of income, employment, debts and missed payments stay on the chain for '
      + 'ever, without your name. The operator and auditors see them, and lenders your score.',
    '经您同意，征信机构将加密保存您的记录，由您决定谁可查阅。收入、在职时长、负债和逾期次数的四个区间将永久记录在链上，但不含您的姓名。运营方和审计员可查看区间，贷款人可查看评分。')),
    options.length === 0 ? faint(t('The operator has listed no provider yet.', '运营方尚未登记征信机构。'))
      : h('footer', {}, (await readerKeyButton()) || give),
  ];
}

/** @param {string} me @param {string} provider @param {string} file */
async function sharing(me, provider, file) {
  const readers = (await vtchain.readers(file).catch(() => []))
    .filter((reader) => reader !== me && reader !== provider);
  const options = world.lenders.map(({ lender, name }) => [lender, name]);
  const grant = form(t('Let somebody read it', '授权查阅'), [
    { label: t('Lender', '贷款人'), options, optional: true },
    { label: t('Or another account', '或其他账户'), type: 'address', optional: true },
  ], (lender, other) => {
    if (!lender === !other) throw new Error(t('Fill in one of the two.', '请填写其中一项。'));
    return vtchain.grant(file, String(lender ?? other));
  });
  return {
    list: readers.map((reader) => h('p', {}, t('Can read it: ', '可查阅：'), party(reader),
      button(t('Revoke', '撤销授权'), () => vtchain.revoke(file, reader), 'link'))),
    buttons: [readButton(async () => fileId(file)), grant],
  };
}

/** @param {string} me @param {Consent} consent @param {Provider[]} providers */
async function details(me, { provider, attestation }, providers) {
  const name = providers.find(({ address }) => address === provider)?.name;
  const withdraw = button(t('Withdraw consent', '撤回同意'), () => records.call('withdrawConsent'));
  const source = [t('Provider', '征信机构'), name ?? t('No longer listed', '已被移出名单')];
  if (!attestation) {
    return [facts(source), faint(t('The provider has not sent your record yet.', '征信机构尚未提交您的记录。')),
      h('footer', {}, withdraw)];
  }
  const { list, buttons } = await sharing(me, provider, hex(attestation.file));
  return [
    facts(source, [t('Valid until', '有效期至'), date(attestation.expires)],
      ...bands().map(([key, texts]) => [reasons()[key], texts[attestation.figures[key]]])),
    h('small', {}, t('These bands are on the chain. Your name and the exact figures are not.',
      '以上区间记录在链上；您的姓名和具体数字不上链。')),
    list, h('footer', {}, buttons, withdraw),
  ];
}

/** @param {string} me */
export async function recordCard(me) {
  const [consent, providers] =
    await Promise.all([records.ask('consentOf', me), records.ask('providers')]);
  return card(t('Your credit record', '我的信用记录'), null,
    await (consent ? details(me, consent, providers) : invitation(providers)));
}
