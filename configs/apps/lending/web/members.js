// SPDX-License-Identifier: Apache-2.0
// The operator suspends and reinstates those who take part, and has a registrar revoke them.
/** @import { Provider } from './model.js' */
import { button, form, h, paged, refresh, short, t, table } from './kit.js';
import { empty, section } from './parts.js';
import { roleNames } from './texts.js';
import { market, PAGE, party, world } from './world.js';

/** The market knows only those who have used it, so the operator can name any other account. */
let sought = '';

/** @param {string} account @param {Provider[]} providers */
async function row(account, providers) {
  const { roles, isSuspended } = await market.ask('member', account);
  const provider = providers.find(({ address }) => address === account);
  const status = isSuspended ? t('Suspended', '已暂停')
    : roles.length === 0 ? t('No valid certificate', '无有效证书') : t('Active', '正常');
  const toggle = () => market.call('suspend', account, !isSuspended);
  return [
    provider ? [`${provider.name} `, short(account)] : party(account),
    Object.entries(roleNames()).flatMap(([role, name]) => (roles.includes(role) ? name : []))
      .join(t(', ', '、')),
    status,
    h('footer', {},
      isSuspended ? button(t('Reinstate', '恢复'), toggle)
        : ['borrower', 'lender'].some((role) => roles.includes(role))
          && button(t('Suspend', '暂停'), toggle),
      roles.length > 0 && button(t('Revoke', '吊销'), () => vtchain.enrol({ revoke: account }))),
  ];
}

/** @param {'borrowers' | 'suspensions'} view */
const accounts = (view) =>
  paged(view, PAGE, (/** @type {string[]} */ known) => market.ask(view, known.at(-1) ?? null));

/** @param {Provider[]} providers */
export async function memberList(providers) {
  const [borrowers, suspended] =
    await Promise.all([accounts('borrowers'), accounts('suspensions')]);
  const all = new Set([
    ...world.lenders.map(({ lender }) => lender), ...providers.map(({ address }) => address),
    ...borrowers.rows, ...suspended.rows,
  ]);
  const rows = await Promise.all((sought ? [sought] : [...all]).map((one) => row(one, providers)));
  const show = (account = '') => {
    sought = account;
    return refresh();
  };
  const find = sought ? button(t('Show all', '显示全部'), () => show())
    : form(t('Find an account', '查找账户'), [{ label: t('Account', '账户'), type: 'address' }],
      (account) => market.ask('member', account).then(() => show(account)));
  return section(t('Participants', '参与者'), find, rows.length === 0
    ? empty(t('Nobody has used the market yet.', '尚无人使用本平台。'))
    : table([t('Account', '账户'), t('Roles', '角色'), t('Status', '状态'), t('Actions', '操作')], rows),
  !sought && (borrowers.more || suspended.more));
}
