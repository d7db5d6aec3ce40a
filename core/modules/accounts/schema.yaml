# SPDX-License-Identifier: Apache-2.0
help: >-
  An account keeps its address when its keys change. Its owner can replace the key, name guardians who recover the
  account after a delay, and add limited keys with a budget and an expiry. A key is given as its own address.
since: 3
uses: [bank, governance, staking, compound, subchains, moves, permissions]
hooks: [authorize, spend, identify]
node: [process]
limits: {VT_GUARDIANS_MAX: 16, VT_LIMITED_KEYS_MAX: 16, VT_BUDGETS_MAX: 8, VT_RECOVERY_DELAY_MIN_MS: 1000,
  VT_RECOVERY_DELAY_MAX_MS: 31536000000}

records:
  key_budget:
    help: What a limited key may spend of one asset.
    fields:
      asset: {type: hash, help: The id of the asset.}
      amount: {type: amount, format: asset_amount, value: "p->amount, p->asset", help: The amount.}
  guardian:
    help: A guardian of an account.
    fields:
      address: {type: address, help: The guardian's own account.}
      approves: {type: address, format: optional_address, help: The key that it wants to take over; all zero for none.}

transactions:
  key_offer:
    help: Offer the sender's account to a new key. Nothing changes until that key accepts.
    kind: 160
    says:
      key: ["offer/offered the account to the key {key}", "提议将账户交给密钥 {key}"]
      else: ["withdraw/withdrew the offer of the account to a new key", "撤回更换密钥的提议"]
    hooks: [needs]
    flags: [rehearsed, names_accounts]
    fields:
      key: {type: address, format: optional_address, help: The new key; all zero withdraws the offer.}
  key_accept:
    help: Take over the account, signed by the offered key, or by the key of a recovery whose delay has passed.
    kind: 161
    says: ["be/was taken over by the key {key}", "由密钥 {key} 接管"]
    hooks: [needs]
    flags: [rehearsed]
    fields:
      key: {type: address, help: The key that signs this transaction.}
  guardians_set:
    help: Replace the sender's guardians, which ends any recovery. With all fields zero, remove them.
    kind: 162
    says:
      guardians: ["name/named guardians, of whom {threshold} can recover the account", "设置监护人，其中 {threshold} 人即可找回账户"]
      else: ["remove/removed the account's guardians", "移除账户的监护人"]
    hooks: [needs]
    flags: [rehearsed, names_accounts]
    fields:
      threshold: {type: u8, help: How many must approve the same key.}
      delay_ms: {type: u64, help: How long the owner can object; one second to 365 days.}
      guardians: {type: list, of: address_item, count: count, length: u8, max: VT_GUARDIANS_MAX, ascending: true, help: Their accounts.}
  recovery_approve:
    help: Approve a new key for an account, as its guardian. It replaces the sender's earlier approval.
    kind: 163
    says:
      key: ["approve/approved the key {key} for the recovery of {account}", "批准用密钥 {key} 找回账户 {account}"]
      else: ["withdraw/withdrew an approval of the recovery of {account}", "撤回对找回账户 {account} 的批准"]
    flags: [rehearsed]
    fields:
      account: {type: address, history: address, help: The account.}
      key: {type: address, format: optional_address, help: The new key; all zero withdraws the approval.}
  recovery_cancel:
    help: Object to a recovery of the sender's account. The guardians' approvals are deleted.
    kind: 164
    says: ["object/objected to a recovery of the account", "反对找回账户"]
    hooks: [needs]
    flags: [rehearsed]
    fields:
      key: {type: address, format: optional_address, help: The key that they approved; all zero for any.}
  key_limit:
    help: Add a limited key to the sender's account, or replace its terms.
    kind: 165
    says: ["set/set the limits of the key {key}", "设置密钥 {key} 的限额"]
    flags: [rehearsed, names_accounts]
    fields:
      key: {type: address, help: The key.}
      expires_ms: {type: u64, max: INT64_MAX, help: The last block time at which it may sign.}
      budgets: {type: array, of: key_budget, count: count, length: u8, max: VT_BUDGETS_MAX, ascending: true, help: "What it may still spend, including fees; of other assets nothing."}
  key_revoke:
    help: End a limited key of the sender's account.
    kind: 166
    says: ["revoke/revoked the limited key {key}", "撤销受限密钥 {key}"]
    hooks: [needs]
    flags: [rehearsed]
    fields:
      key: {type: address, help: The key.}

state:
  account_keys:
    help: Who may sign for an account. Without an entry, only the key of its address may.
    ledger: asset
    tag: 230
    domain: VTC/accountkeys/1
    key: {account: address}
    fields:
      key: {type: address, help: The owner's key.}
      offered: {type: address, format: optional_address, help: The key that may accept the account; all zero for none.}
      threshold: {type: u8, help: How many guardians must approve the same key.}
      delay_ms: {type: u64, help: How long the owner can object.}
      guardians: {type: array, of: guardian, count: guardian_count, length: u8, max: VT_GUARDIANS_MAX, help: The guardians.}
      recovery_key: {type: address, format: optional_address, help: The key that enough guardians approve; all zero for none.}
      recovery_ms: {type: u64, help: The time from which that key may accept the account.}
      limited: {type: array, of: address_item, count: limited_count, length: u8, max: VT_LIMITED_KEYS_MAX, help: The limited keys.}
  limited_key:
    help: The terms of a limited key, with what is left of its budgets.
    ledger: asset
    tag: 231
    domain: VTC/limitedkey/1
    key: {account: address, signer: address}
    like: tx_key_limit

queries:
  get: {entry: account_keys, help: Look up who may sign for an account.}
  limited: {entry: limited_key, help: Look up the expiry and the remaining budgets of a limited key.}

api:
  own:
    account.keys accounts.get: check:keys
    accounts.limited: account
  methods:
    account.keys:
      help: Returns the key, the guardians and the limited keys of an account.
      compute: state
      params: address
      result:
        address: address The account.
        include: account_keys
        limited_keys[]:
          include: limited_key
        height: number The height of the state that was read.

commands:
  account keys:
    call: account.keys
    help: show who may sign for an account
    args:
      ACCOUNT: {type: account, field: address, complete: key, help: an address or the name of a key}
    print: vt_cli_print_account_keys
    example: alice
  account withdraw-offer:
    send: key_offer
    chain: several
    help: withdraw the offer of `account rotate` before the new key accepts it
    args: {}
    example: "--key alice"
  account recover:
    send: recovery_approve
    chain: several
    help: approve a new key for an account whose guardian you are
    details: >-
      The delay starts when enough guardians approve the same key. After it, that key runs `vtchain account accept`.
    args:
      ACCOUNT: {type: account, complete: key, help: the account whose key is lost}
      KEY: {read: vt_cli_read_recovery_key, none: none, complete: key, help: "name or address of the new key, or none to withdraw your approval"}
    example: alice spare --key bob
  account object:
    send: recovery_cancel
    chain: several
    help: stop a recovery of your account
    args: {}
    example: "--key alice"
  account revoke:
    send: key_revoke
    chain: several
    help: end a limited key
    args:
      KEY: {read: vt_cli_read_key, complete: key, help: name or address of the limited key}
    example: till --key alice

errors:
  not_signer: {code: 350, void: true, text: "this key may not sign for the account, or has been replaced; `vtchain account keys` shows which may"}
  key_expired: {code: 351, void: true, text: "this limited key has expired; the owner can renew it with `vtchain account limit`"}
  key_limited: {code: 352, void: true, text: "a limited key may only pay, trade and notarise; sign with the owner's key"}
  fee_over_budget: {code: 353, void: true, text: "the fee exceeds this limited key's budget of the gas asset; the owner can raise it with `vtchain account limit`"}
  over_budget: {code: 354, text: "the amount exceeds this limited key's budget; `vtchain account keys` shows what is left"}
  recovery_delay: {code: 355, void: true, text: "the owner can still object to this recovery; `vtchain account keys` shows when the delay ends"}
  no_key_offer: {code: 356, text: "the account is not on offer to this key; start with `vtchain account rotate`"}
  unfit_key: {code: 357, text: "give the address of a key other than the account's current one; a limited key cannot be its original one either"}
  key_holds_office: {code: 358, text: "governors, validators and candidates are known by their keys; give the office to another address first"}
  bad_guardians: {code: 359, text: "guardians are other accounts than this one, with a threshold from 1 to their number and a delay from one second to 365 days"}
  not_guardian: {code: 360, text: "the sender is no guardian of this account; `vtchain account keys` lists them"}
  no_recovery: {code: 361, text: no guardian has approved such a recovery}
  too_many_keys: {code: 362, text: "an account has at most 16 limited keys; end one with `vtchain account revoke`"}
  no_limited_key: {code: 363, text: "the account has no such limited key; `vtchain account keys` lists them"}
  bad_key_terms: {code: 364, text: "a limited key needs an expiry in the future, and at most one budget for each asset"}
