// SPDX-License-Identifier: Apache-2.0
import { auditorView } from './auditor.js';
import { borrowerView, lenderList } from './borrower.js';
import { button, faint, page, route, t, tabs } from './kit.js';
import { lenderView } from './lender.js';
import { empty } from './parts.js';
import { errors } from './texts.js';
import { loadWorld, world } from './world.js';

/** @param {string} role */
function view(role) {
  const me = vtchain.account;
  if (role === 'auditor') return auditorView();
  if (me) return role === 'lender' ? lenderView(me) : borrowerView(me);
  return [empty(button(t('Connect to begin', '连接钱包'), vtchain.connect, 'main')), lenderList()];
}

async function body() {
  await loadWorld();
  const roles = [
    ['borrower', t('Borrower', '借款人')], ['lender', t('Lender', '贷款人')],
    ['auditor', t('Auditor', '审计员')],
  ];
  const names = roles.map(([name]) => name);
  const role = [...route(), ...world.roles].find((name) => names.includes(name)) ?? 'borrower';
  const isUncertified = vtchain.account && role !== 'auditor' && !world.roles.includes(role);
  return [tabs(role, ...roles), isUncertified && faint(errors().NotCertified), await view(role)];
}

page({
  heading: () => [
    t('Lending marketplace', '借贷市场'),
    t('Lenders compete with quotes, and the earliest that meets your request is paid out.',
      '贷款人竞相报价，最早满足您条件的报价自动放款。'),
  ],
  body,
  errors,
});
