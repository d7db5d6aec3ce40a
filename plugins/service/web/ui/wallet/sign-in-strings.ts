// SPDX-License-Identifier: Apache-2.0
// Signing in, and other sites.
import type { Pair } from '../common/index.js';

export const signInStrings = {
  signIn: ['Sign in', '登录'],
  signInRequest: ['Sign in to this site?', '是否登录此网站？'],
  signInHelp: [
    'The site learns that this account is yours. Signing in is free, and the site cannot spend '
      + 'anything without asking you again.',
    '该网站将确认此账户属于您。登录不收取费用；未经您再次同意，该网站无法动用任何资产。',
  ],
  signInReads: [
    'For up to {time}, it can also see this account’s balances and history.',
    '在最长 {time} 内，该网站还可以查看此账户的余额和历史记录。',
  ],
  passkeySignIn: ['Sign in with your passkey', '使用通行密钥登录'],
  passkeySignInHelp: [
    'The node shows this account only to its owner. Signing in is free.',
    '节点只向账户所有者显示该账户。登录不收取费用。',
  ],
  signInRefused: [
    'The node did not accept this account’s key for signing in. If the key was replaced, add the '
      + 'new one under Accounts.',
    '节点未接受使用该账户的密钥登录。如果密钥已被更换，请在“账户管理”中添加新密钥。',
  ],
  cannotSignIn: [
    'The node shows an account only to its owner, and this wallet cannot sign for this one alone. '
      + 'Choose another account, or enter an access token with the key button above.',
    '节点只向所有者显示账户，而本钱包无法单独为该账户签名。请选择其他账户，或点击上方的钥匙按钮输入访问令牌。',
  ],
  needsStaff: [
    'This section needs staff rights, because it shows other people’s data.',
    '此栏目会显示他人的数据，因此需要员工权限。',
  ],
  welcomeFor: [
    'You need a wallet to go on to {host}. It takes a minute, and its keys stay in this browser.',
    '继续访问 {host} 需要一个钱包。创建只需一分钟，密钥仅保存在此浏览器中。',
  ],
  backTo: ['Back to {host}', '返回 {host}'],
  remember: [
    'Remember this site. It will still ask before every payment.',
    '记住此网站。每次付款仍会征求您的同意。',
  ],
  rememberedPage: ['You have asked the wallet to remember this site.', '您已让钱包记住此网站。'],
  sites: ['Remembered sites', '已记住的网站'],
  site: ['Site', '网站'],
  siteMay: ['Without asking, it may', '无需询问即可'],
  mayConnect: ['learn the address', '获知地址'],
  maySignIn: ['sign you in', '为您登录'],
  forgetSite: ['Forget', '移除'],
} satisfies Record<string, Pair>;
