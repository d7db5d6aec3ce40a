// SPDX-License-Identifier: Apache-2.0
// The part of strings.ts about passkeys, replaced keys and guardians.
export const keyStrings = {
  // Passkeys
  passkeyDomain: [
    'A passkey works only on {host}, and recovery words do not restore it. Name guardians or ' +
      'a second key under Keys, or the account is lost with the passkey or the domain.',
    '通行密钥只能在 {host} 上使用，且无法用助记词恢复。请在“密钥”页指定监护人或第二把密钥，否则一旦丢失通行密钥或该域名，账户也将丢失。',
  ],
  passkeyGuardians: [
    'A recovery of this account needs guardians that are passkeys of {host} too, so the account ' +
      'is lost with the domain. Name enough guardians with other keys.',
    '恢复此账户所需的监护人同样是 {host} 的通行密钥，一旦失去该域名，账户也将丢失。请指定足够多使用其他密钥的监护人。',
  ],
  oldPasskeyHelp: [
    'Choose a passkey of {host}. The browser asks for it twice, and nothing is sent.',
    '请选择 {host} 的通行密钥。浏览器会请求两次，不会发送任何内容。',
  ],
  passkeyAddress: [
    'Passkeys need a domain name, and {host} is an IP address. The site’s operator can ' +
      'serve the wallet under a domain, or as localhost.',
    '通行密钥需要域名，而 {host} 是 IP 地址。网站运营方可改用域名或 localhost 提供钱包。',
  ],
  passkeyInsecure: ['Passkeys need a page that is served over HTTPS.', '通行密钥要求页面通过 HTTPS 提供。'],
  passkeyBrowser: ['This browser has no passkeys. Use another one.', '此浏览器不支持通行密钥，请换用其他浏览器。'],
  passkeyNoChain: [
    'No chain of this node accepts passkeys. Its governors can add passkey to chain.signatures.',
    '此节点上没有接受通行密钥的链。链的治理者可将 passkey 加入 chain.signatures。',
  ],
  passkeyChain: [
    'The chain {chain} does not accept passkeys. Its governors can add passkey to ' +
      'chain.signatures.',
    '链 {chain} 不接受通行密钥。其治理者可将 passkey 加入 chain.signatures。',
  ],
  passkeyRefused: [
    'The passkey did not answer. You may have cancelled, or this device may not have it. Try ' +
      'again.',
    '通行密钥没有响应。可能是您已取消，或此设备上没有该密钥。请重试。',
  ],
  passkeyFailed: ['The browser could not use a passkey: {reason}', '浏览器无法使用通行密钥：{reason}'],
  passkeyTooLong: [
    'The signature has more than the 1,024 bytes that a chain accepts. Use another browser or ' +
      'device.',
    '签名超过了链所接受的 1,024 字节。请换用其他浏览器或设备。',
  ],

  // The view Keys
  keys: ['Keys', '密钥'],
  keysHelp: [
    'A key that is replaced on the main chain is replaced on every chain.',
    '在主链上更换的密钥对所有链生效。',
  ],
  keysOnMain: [
    'Replace the key, name guardians and approve a recovery on {parent}. {chain} follows it.',
    '请在 {parent} 上更换密钥、指定监护人或批准恢复，{chain} 会随之更新。',
  ],
  openKeysOn: ['Open Keys on {parent}', '打开 {parent} 上的“密钥”页'],
  currentKey: ['Key', '当前密钥'],
  offeredTo: ['Offered to', '待接管的密钥'],
  limitedKeys: ['Limited keys', '受限密钥'],
  guardians: ['Guardians', '监护人'],
  noGuardians: ['None', '无'],
  guardiansHelp: [
    'One address or name on each line. A second key of your own can be one. An empty list ' +
      'removes them.',
    '每行一个地址或名称，也可以是您自己的第二把密钥。留空则移除所有监护人。',
  ],
  setGuardians: ['Prepare for a lost key', '防范密钥丢失'],
  reviewGuardians: ['Review the guardians', '核对监护人'],
  approvalsNeeded: ['Approvals needed', '所需批准数'],
  objectionTime: ['Time to object', '异议期'],
  badGuardianThreshold: [
    'The approvals must be a number from 1 to {count}.',
    '所需批准数须为 1 到 {count} 之间的整数。',
  ],
  replaceKey: ['Replace the key', '更换密钥'],
  newKey: ['New key', '新密钥'],
  newKeyHelp: [
    "The new key's own address, or its name in this wallet. The present key signs until the new " +
      'one accepts.',
    '新密钥自身的地址，或其在此钱包中的名称。在新密钥接受之前，仍由当前密钥签名。',
  ],
  reviewOffer: ['Review the offer', '核对移交'],
  withdrawOffer: ['Withdraw the offer', '撤回移交'],
  nameIsNoKey: [
    "This wallet has no key for {name}, and that account's original key may have been replaced. " +
      "Enter the new key's own address.",
    '此钱包没有 {name} 的密钥，且该账户最初的密钥可能已被更换。请输入新密钥自身的地址。',
  ],
  addressIsNoKey: [
    'This is the address of the account {name}. It would mean its original key, which this ' +
      "wallet does not have. Enter the new key's own address.",
    '这是账户 {name} 的地址，代表其最初的密钥，而此钱包没有该密钥。请输入新密钥自身的地址。',
  ],
  takeOver: ['Take over the account', '接管账户'],
  keyIsOffered: ["The account is on offer to this wallet's key.", '该账户正等待此钱包的密钥接管。'],
  keyIsRecovering: [
    "The guardians have approved this wallet's key. It can take over from this time on: {time}",
    '监护人已批准此钱包的密钥。可接管的起始时间：{time}',
  ],
  keyIsLimited: ["This wallet's key is a limited key of the account.", '此钱包的密钥是该账户的受限密钥。'],
  keyIsOther: [
    "This wallet's key cannot sign for the account on this chain, where the key above rules. If " +
      'that is your new key, use it for this account under Accounts.',
    '此钱包的密钥无法在该链上为此账户签名，账户在该链上由上方的密钥控制。如果那是您的新密钥，请在“账户管理”中将其用于此账户。',
  ],
  accountHasKey: [
    'The wallet has this account already, as “{name}”, with another key, and it holds one key ' +
      'for each account. With “{name}”, make the offer under Keys, and keep a ' +
      'copy of its key. Then remove “{name}” under Manage, and add the account here again.',
    '该账户已存在，名称为“{name}”，使用的是另一把密钥，而钱包只为每个账户保存一把密钥。' +
      '请先用“{name}”在“密钥”页发起移交，并备份其密钥；然后在“管理”中移除“{name}”，再回到此处添加。',
  ],
  otherAddressHelp: [
    'Leave it empty to find the account that this key has taken over.',
    '留空即可查找此密钥已接管的账户。',
  ],
  noAccountOfKey: [
    'The node knows no account that this key has taken over. Enter the address of the account.',
    '节点未找到此密钥已接管的账户。请输入该账户的地址。',
  ],
  accountHasThisKey: [
    'The wallet uses this key for that account already, as “{name}”. Choose it at the top of ' +
      'the page, or enter another address.',
    '钱包已将此密钥用于该账户，名称为“{name}”。请在页面顶部选择它，或输入其他地址。',
  ],

  // A recovery
  recoveryTitle: ['Guardians are recovering {name} on {chain}', '监护人正在 {chain} 上恢复账户 {name}'],
  recoveryAgreed: [
    'If you did not ask for this, object now. The key {key} can take over the account from ' +
      'this time on: {time}',
    '如果这不是您本人的请求，请立即提出异议。密钥 {key} 可接管账户的起始时间：{time}',
  ],
  recoveryBegun: [
    'If you did not ask for this, object now. Too few guardians have approved the key {key} ' +
      'so far.',
    '如果这不是您本人的请求，请立即提出异议。目前批准密钥 {key} 的监护人还不够。',
  ],
  object: ['Object', '提出异议'],
  recoveryUnknown: [
    'The node does not say whether guardians are recovering your accounts on {chain}. If this ' +
      'lasts, check with another node, so that you can object in time.',
    '节点未能告知 {chain} 上是否有监护人正在恢复您的账户。如持续出现，请通过其他节点查询，以便及时提出异议。',
  ],
  approveRecovery: ['Approve a recovery', '批准账户恢复'],
  lostAccount: ['Account to recover', '待恢复的账户'],
  lostAccountHelp: ['An account that has named you as a guardian.', '已将您指定为监护人的账户。'],
  approvedKey: ['Key to approve', '要批准的密钥'],
  approvedKeyHelp: [
    "The new key's own address. Leave it empty to withdraw your approval.",
    '新密钥自身的地址。留空则撤回您的批准。',
  ],
  reviewApproval: ['Review the approval', '核对批准'],
  notGuardian: [
    '{name} is no guardian of that account on {chain}. Choose the account and the chain that its ' +
      'owner has named.',
    '{name} 不是该账户在 {chain} 上的监护人。请选择其所有者指定的账户和链。',
  ],
  noApproval: [
    'You have approved no key for that account. Enter its new key.',
    '您尚未为该账户批准任何密钥。请输入其新密钥。',
  ],

  // An account whose address is not that of its key
  linkedTitle: ['Keep these addresses with your backup', '请将以下地址与备份一同保存'],
  linkedHelp: [
    'They are not in your recovery words, key files or passkeys. Without its address, the key ' +
      'cannot find such an account again.',
    '助记词、密钥文件和通行密钥均不包含这些地址。没有地址，仅凭密钥无法找回相应账户。',
  ],
  linkedSure: ['I have a copy of each address above', '我已保存上述每个地址'],

  // Transfers between chains
  otherPayer: [
    'This account cannot sign alone on {chain}, so {name} signs and pays any fee.',
    '此账户无法在 {chain} 上独立签名，因此由 {name} 签名并支付手续费（如有）。',
  ],
  noPayer: [
    'No account of this wallet can sign alone on {chain}. Add one with a key, and with gas if ' +
      'that chain has fees.',
    '此钱包中没有能在 {chain} 上独立签名的账户。请添加一个带密钥的账户；如该链收取手续费，账户还需持有 Gas 资产。',
  ],

  // The review
  sayOffer: ['Offer this account to another key.', '将此账户移交给另一把密钥。'],
  offerWarning: [
    'Whoever has that key can take the account and all its funds, and your key then stops ' +
      'working. Guardians and limited keys end with it, and must be named again.',
    '持有该密钥的人可以接管账户及其全部资金，届时您的密钥将失效。监护人和受限密钥也随之失效，需要重新指定。',
  ],
  sayNoOffer: ['Withdraw the offer of this account.', '撤回此账户的移交。'],
  sayTakeOver: ['Take over this account with a new key.', '用新密钥接管此账户。'],
  sayGuardians: [
    'Let {threshold} of these guardians give this account to a new key, unless you object ' +
      'within {delay}.',
    '允许以下监护人中的 {threshold} 位将此账户交给新密钥，除非您在 {delay} 内提出异议。',
  ],
  guardiansWarning: [
    'Any present guardian who is not listed here is removed, and a recovery under way ends.',
    '未列在此处的现有监护人将被移除，正在进行的账户找回也将终止。',
  ],
  sayNoGuardians: ['Remove all guardians of this account.', '移除此账户的所有监护人。'],
  sayApproval: ['As a guardian, approve a new key for an account.', '以监护人身份为某账户批准新密钥。'],
  approvalWarning: [
    'With enough approvals, whoever has that key can take the account and all its funds. Make ' +
      'sure that its owner has asked for this key.',
    '批准数足够后，持有该密钥的人即可接管账户及其全部资金。请务必确认该密钥由账户所有者本人提供。',
  ],
  sayNoApproval: ['Withdraw your approval of a recovery.', '撤回您对账户恢复的批准。'],
  sayObject: ['Stop the recovery of this account.', '终止对此账户的恢复。'],
  sayLimitedKey: ['Let another key spend from this account.', '允许另一把密钥使用此账户的资金。'],
  keyBudget: ['Budget', '额度'],
  keyExpiry: ['Until', '有效期至'],
} as const;
