// SPDX-License-Identifier: Apache-2.0
import { auditorView } from './auditor.js';
import { borrowerView, lenderList } from './borrower.js';
import { button, faint, h, page, route, t, tabs } from './kit.js';
import { lenderView } from './lender.js';
import { operatorView } from './operator.js';
import { empty } from './parts.js';
import { providerView } from './provider.js';
import { errors, roleNames } from './texts.js';
import { loadWorld, world } from './world.js';

/** @param {string} role */
function view(role) {
  const me = vtchain.account;
  if (!me) {
    return [empty(button(t('Connect to begin', '连接钱包'), vtchain.connect, 'main')), lenderList()];
  }
  if (role === 'operator') return operatorView();
  if (role === 'auditor') return auditorView();
  if (role === 'provider') return providerView(me);
  return role === 'lender' ? lenderView(me) : borrowerView(me);
}

/** The client shows how an application stands. @param {string} role */
function invitation(role) {
  return h('footer', {}, faint(t('You need approval for this role.', '该角色须先申请并获得批准。')),
    button(t('Apply', '申请加入'), () => vtchain.enrol([role]), 'main'));
}

async function body() {
  await loadWorld();
  const isOperator = vtchain.account === world.overview.setup.operator;
  const held = isOperator ? ['operator', 'auditor', ...world.roles]
    : world.roles.filter((name) => name !== 'operator');
  const roles = [
    ...Object.entries(roleNames()).filter(([name]) => name !== 'auditor' || held.includes(name)),
    ...isOperator ? [['operator', t('Operator', '运营')]] : [],
  ];
  const names = roles.map(([name]) => name);
  const role = [...route(), ...held].find((name) => names.includes(name)) ?? 'borrower';
  const isUncertified = vtchain.account && !held.includes(role);
  return [tabs(role, ...roles), isUncertified && invitation(role), await view(role)];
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
