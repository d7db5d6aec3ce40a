// SPDX-License-Identifier: Apache-2.0
import type { ApiAppStatusResult } from '@vtchain/client';
import { catalogue, glossary } from '../common/language.js';

export type State = ApiAppStatusResult['state'];

export const t = catalogue({
  name: ['Applications', '应用'],
  all: ['All applications', '全部应用'],
  hidden: ['The chain {chain} is private, or is not on this node.', '链 {chain} 为私有链，或不在本节点上。'],
  intro: [
    'Each one is verified against its chain and runs in a sandbox. Only your wallet can sign.',
    '每个应用都经链上验证，并在沙箱中运行。只有您的钱包可以签名。',
  ],
  search: ['Filter by name, or enter a contract’s address', '按名称筛选，或输入合约地址'],
  openContract: ['Open this contract', '打开该合约'],
  onChain: ['Chain {chain}', '链 {chain}'],
  none: ['No application has been published yet.', '尚未发布任何应用。'],
  noMatch: ['No application in this list matches.', '列表中没有匹配的应用。'],
  more: ['Show more', '显示更多'],

  publisher: ['Publisher', '发布者'],
  price: ['Price', '价格'],
  state: ['State', '状态'],
  free: ['Free', '免费'],
  perCall: ['per call', '/ 次'],
  perPeriod: ['for {period}', '/ {period}'],
  version: ['Version', '版本'],
  chainId: ['Chain ID', '链标识'],
  bundle: ['Bundle', '应用包'],
  exitMethods: ['Methods that always work', '始终可用的方法'],
  views: ['Views of the application', '应用视图'],
  page: ['Application', '应用'],
  about: ['Details and contracts', '详情与合约'],
  details: ['Details', '详情'],
  contract: ['Contract', '合约'],
  frame: ['The application {name}', '应用 {name}'],
  verified: ['Verified', '已验证'],
  provenAt: ['Proven by block', '证明区块'],
  unpinned: [
    'The chain ID is the node’s claim. Compare it with one that you trust, and pin it in the '
      + 'explorer.',
    '链标识来自节点的声明。请与可信来源核对，并在区块浏览器中将其固定。',
  ],

  connect: ['Connect the wallet', '连接钱包'],
  disconnect: ['Disconnect', '断开连接'],
  sign: ['Sign in the wallet', '在钱包中签名'],
  confirmed: ['Confirmed in block {height}', '已在区块 {height} 中确认'],
  newVersion: ['The publisher has changed the version.', '发布者已更换版本。'],
  reload: ['Load it', '加载该版本'],
  formsOnly: [
    'Its page does not run. You can still read its contracts and use the methods that always work.',
    '应用页面不会运行。您仍可查询其合约，并使用始终可用的方法。',
  ],
  retired: [
    'Its owner no longer looks after it, but its contracts still work, without a use fee. Open its '
      + 'page to finish what you have begun, or to take your funds out.',
    '所有者已不再维护该应用，但其合约仍可使用，且不收使用费。您可以打开它的页面，办完未了事项或取回资金。',
  ],
  chooseVersion: ['Version to use', '要使用的版本'],
  openVersion: ['Open the page of version {number}', '打开第 {number} 版的页面'],
  paused: ['Paused', '已暂停'],
  pausedHelp: [
    'Its owner or the chain’s governors have paused a contract of this application. You can look, '
      + 'but calls to that contract fail, and its funds stay where they are until it is resumed.',
    '该应用的合约已被所有者或链的治理者暂停。您仍可查看，但对该合约的调用会失败，其中的资金在恢复之前保持不动。',
  ],
  contractPaused: ['This contract is paused, and answers only questions.', '该合约已暂停，仅可查询。'],
  delayed: [
    'Updates that concern only you are delayed. They catch up by themselves.',
    '仅与您有关的更新有所延迟，稍后会自动补上。',
  ],
  saveTitle: ['Save a file?', '保存文件？'],
  saveText: ['The application offers a file of {size} bytes:', '应用提供了一个 {size} 字节的文件：'],
  save: ['Save', '保存'],

  noApplication: ['The chain {chain} has no application {name}.', '链 {chain} 上没有应用 {name}。'],
  noProof: ['The node has no proof of the current version yet.', '节点尚无当前版本的证明。'],
  uploadLimit: ['An upload may have 16 files and 16 MiB in all.', '一次最多上传 16 个文件，合计不超过 16 MiB。'],
  tooLarge: ['The limit is 64 MiB and 10,000 files.', '上限为 64 MiB 和 10,000 个文件。'],
  badBundle: ['The bundle cannot be unpacked: {cause}', '无法解开应用包：{cause}'],
  twice: ['it has {name} twice', '{name} 出现了两次'],
  wrongIndex: [
    'The bundle does not name the chain and the contracts of this version.',
    '应用包所列的链或合约与该版本不符。',
  ],
});

export const stateLabel = glossary<State>({
  active: ['Active', '运行中'],
  rent_warning: ['Rent due soon', '租金即将到期'],
  rent_grace: ['Rent overdue', '租金已逾期'],
  rent_unpaid: ['Suspended: rent unpaid', '已暂停：租金未付'],
  erased: ['Suspended: files erased', '已暂停：文件已删除'],
  no_certificate: ['Suspended: no certificate', '已暂停：证书无效'],
  retired: ['Retired', '已下线'],
  unknown: ['Unknown', '未知'],
});
