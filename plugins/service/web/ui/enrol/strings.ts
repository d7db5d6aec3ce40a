// SPDX-License-Identifier: Apache-2.0
import { catalogue } from '../common/index.js';

export const t = catalogue({
  name: ['Enrolment', '入驻申请'],
  none: ['Not applied', '未申请'],
  waiting: ['Waiting', '待审核'],
  approved: ['Approved', '已批准'],
  declined: ['Declined', '已拒绝'],
  revoked: ['Revoked', '已吊销'],
  expired: ['Expired', '已过期'],
  suspended: ['Suspended', '已暂停'],
  contact: ['Contact', '联系方式'],
  reason: ['Reason', '原因'],
  appliedAs: ['Applied as', '申请身份'],
  unavailable: ['Enrolment is not set up here', '此处尚未开通入驻申请'],
  mustSet: [
    'The operator must set this in the node’s configuration:', '运营方须在节点配置中设置以下内容：',
  ],
  noService: ['The service does not answer. Try again.', '服务没有响应，请重试。'],
  tooMany: [
    'Too many requests have come from your network. Try again in {wait}.',
    '来自您所在网络的请求过多。请在 {wait} 后重试。',
  ],
  outdated: [
    'This request has been changed or withdrawn. Look at it again.',
    '该申请已被修改或撤回，请重新查看。',
  ],

  // The customer's side
  formTitle: ['Apply to join', '申请加入'],
  yourName: ['Your name', '您的姓名'],
  yourContact: ['Email address or phone number', '电子邮箱或电话号码'],
  applyAs: ['Apply as', '申请身份'],
  privacy: [
    'Only the registrars and staff of {brand} see your name and contact. They are not written to '
      + 'the chain, and the application does not get them. You can erase them at any time.',
    '只有 {brand} 的登记员和工作人员能看到您的姓名和联系方式。它们不会写入链上，应用也无法获取。您可以随时删除。',
  ],
  chooseRole: ['Choose at least one.', '请至少选择一项。'],
  apply: ['Apply', '提交申请'],
  waitingText: ['Your request to join is waiting for approval.', '您的加入申请正在等待审核。'],
  approvedText: [
    'Your request to join is approved. You can now use this application.',
    '您的加入申请已获批准，现在可以使用此应用。',
  ],
  declinedText: ['Your request to join was declined.', '您的加入申请被拒绝。'],
  revokedText: ['Your certificate was revoked.', '您的证书已被吊销。'],
  expiredText: ['Your certificate has expired.', '您的证书已过期。'],
  suspendedText: ['The operator has suspended you in this application.', '运营方已暂停您在此应用中的资格。'],
  details: ['Your request', '您的申请'],
  dismiss: ['Dismiss', '知道了'],
  withdraw: ['Withdraw and erase', '撤回并删除'],
  withdrawHelp: [
    'This withdraws your request, and erases your name and contact for ever. You keep any roles '
      + 'and public name that you have, and a member’s address stays on the registrars’ list.',
    '这将撤回您的申请，并永久删除您的姓名和联系方式。已获得的角色和公开名称不受影响，登记员的成员名单中会保留您的账户地址。',
  ],
  keep: ['Keep it', '保留'],
  eraseMine: ['Erase for ever', '永久删除'],
  replaces: ['This replaces your earlier request, but not your roles.', '这将替换原申请，已有角色不受影响。'],
  desk: ['For registrars: review requests', '登记员入口：审核申请'],
  noTerms: [
    'This application takes no requests to join: its app.ini has no [enrolment].',
    '此应用不接受加入申请：其 app.ini 中没有 [enrolment]。',
  ],
  sponsorRefuses: [
    'The application’s sponsor does not pay this fee: its budget or your allowance is used up, or '
      + 'the fee is above its limit. Nothing was sent. Try again to pay it yourself, or ask the '
      + 'operator.',
    '应用的代付方不支付这笔手续费：其预算或您的额度已用完，或手续费超出其上限。交易未发送。请重试并自行支付，或联系运营方。',
  ],
  noDeposit: [
    'Storing files needs a deposit of {amount} {symbol}, which no sponsor pays. You have '
      + '{balance} {symbol}. Add funds to your account, or ask the operator.',
    '存储文件需要 {amount} {symbol} 押金，代付方不支付押金。您现有 {balance} {symbol}。请为账户充值，或联系运营方。',
  ],
  noUseFee: [
    'This application charges a use fee of {amount} {symbol}, which no sponsor pays for you. You '
      + 'have {balance} {symbol}. Add funds to your account, or ask the operator.',
    '此应用收取 {amount} {symbol} 使用费，没有代付方为您支付。您现有 {balance} {symbol}。请为账户充值，或联系运营方。',
  ],

  // The registrar's side
  intro: [
    'People who have applied to the applications of this chain.', '申请加入此链上各应用的人。',
  ],
  chain: ['Chain', '链'],
  lists: ['Lists', '列表'],
  openList: ['To review', '待处理'],
  filedList: ['Members', '成员'],
  declinedList: ['Declined', '已拒绝'],
  search: ['Search by name, contact or account', '按姓名、联系方式或账户搜索'],
  openEmpty: ['No request is waiting for review.', '没有待处理的申请。'],
  filedEmpty: ['There are no members.', '暂无成员。'],
  declinedEmpty: ['No request has been declined.', '没有被拒绝的申请。'],
  noMatch: ['Nothing in this list matches the search.', '此列表中没有符合搜索条件的申请。'],
  first: ['First page', '第一页'],
  next: ['Next page', '下一页'],
  whoMay: [
    'The chain’s registrars sign in with their wallet to decide. Staff with the right to read can '
      + 'look, with their sign-in or access token.',
    '此链的登记员用钱包登录后可以审批。有读取权限的工作人员可凭登录或访问令牌查看。',
  ],
  notRegistrar: [
    'You are signed in as {account}, which is no registrar of this chain.',
    '您当前登录的账户 {account} 不是此链的登记员。',
  ],
  readOnly: ['Only a registrar can decide.', '只有登记员可以审批。'],
  application: ['Application', '应用'],
  account: ['Account', '账户'],
  hasRoles: ['Present roles', '现有角色'],
  sent: ['Sent', '提交时间'],
  willHave: ['After approval the account has these roles:', '批准后该账户将拥有以下角色：'],
  alias: ['Public name', '公开名称'],
  aliasHelp: [
    'It is written to the chain for ever. Use a real name only with the applicant’s consent.',
    '它将永久写入链上。只有征得申请人同意才可使用真实姓名。',
  ],
  aliasKept: ['This is the account’s present name; another replaces it.', '这是现有名称，填写其他名称将替换它。'],
  aliasUnknown: [
    'It replaces any name that the account has, so enter that again. It is on the chain for ever.',
    '它将替换该账户现有的名称，如需保留请重新填写。名称将永久写入链上。',
  ],
  approve: ['Approve', '批准'],
  decline: ['Decline', '拒绝'],
  reasonHelp: ['The applicant sees it.', '申请人可以看到。'],
  revoke: ['Revoke all roles', '吊销全部角色'],
  revokeHelp: [
    'The account loses these roles in every application of this chain, and its sign-ins end. It '
      + 'can send no transaction, not even a repayment, until it applies and is approved again.',
    '该账户将失去在此链所有应用中的上述角色，登录也将失效。重新申请并获批之前，它无法发送任何交易，包括还款。',
  ],
  anyAccount: ['Show and revoke this account’s roles', '查看并吊销该账户的角色'],
  noRoles: ['This account has no valid certificate.', '该账户没有有效证书。'],
  askedBy: ['Requested by the application', '发起请求的应用'],
  noMember: [
    'This account is not a member of this application. Revoke it on the registrar’s page.',
    '该账户不是此应用的成员。请在登记员页面吊销。',
  ],
  revokedIn: ['The roles were revoked in block {height}.', '角色已在区块 {height} 中吊销。'],
  erased: ['A member who has erased her name', '已删除姓名的成员'],
  erasedAt: ['Erased', '删除时间'],
  erase: ['Erase', '删除'],
  eraseHelp: [
    'This erases the request with its name and contact for ever. The account keeps its roles; to '
      + 'revoke them later, you must search for its address.',
    '这将永久删除该申请及其姓名和联系方式。账户的角色不受影响；日后如需吊销，须按地址搜索该账户。',
  ],
  'erase-similar': ['Erase all {count} from this network', '删除来自该网络的全部 {count} 条申请'],
  eraseSimilarHelp: [
    'This erases every request that came from the same network address and was never approved '
      + 'here. Their senders can apply again.',
    '这将删除来自同一网络地址且从未在此获批的全部申请。申请人可以重新申请。',
  ],
  notOffered: [
    'The application does not offer these roles, so this request cannot be approved.',
    '该应用不提供这些角色，因此无法批准此申请。',
  ],
  foreignOwner: [
    'The application’s publisher, {owner}, is no registrar. It has chosen these roles and any call '
      + 'that you will sign, so check both.',
    '该应用的发布者 {owner} 不是登记员。这些角色和您将签署的调用都由其指定，请仔细核对。',
  ],
  cannotTransact: [
    'The account will not be allowed to transact, which needs one of these roles: {roles}. Add one '
      + 'to grants in the application’s app.ini.',
    '该账户仍将无法发送交易，因为这需要以下角色之一：{roles}。请将其加入应用 app.ini 的 grants。',
  ],
  noOffer: ['The sponsor has no offer, so members pay their own fees.', '代付方尚未设置代付，成员须自付手续费。'],
  otherOffer: [
    'The sponsor pays only for the role {role}, which this approval does not give.',
    '代付方只为角色 {role} 支付，而此次批准不授予该角色。',
  ],
  extends: [
    'Approval also extends the account’s other roles, which would end on {end}: {roles}.',
    '批准后，该账户原定于 {end} 到期的其他角色也将一并延期：{roles}。',
  ],
  foreignCall: [
    'The manifest wants a call of {name}, which is no contract of this application. '
      + 'Nothing was sent; ask the publisher to correct it.',
    '清单要求调用 {name}，但它不是本应用的合约。未发送任何交易，请联系发布者更正。',
  ],
  wasRevoked: ['This account’s certificate was revoked.', '该账户的证书曾被吊销。'],
  rolesChanged: [
    'The account’s roles changed during your review, so nothing was sent. Look at it again.',
    '在您审核期间该账户的角色已变更，因此未发送任何交易。请重新查看。',
  ],
});
