# SPDX-License-Identifier: Apache-2.0
help: >-
  Which certified roles may transact, deploy, register assets and create chains. A transaction without permission
  cannot be in a block. Governors, registrars and validators may always transact, and a valid transaction whose fee
  the ledger waives needs no permission. The governors can have the funds of an account returned that may not transact.
since: 3
uses: [bank, governance, anchors, certificates, subchains, moves]
hooks: [configure, screen]
limits: {VT_RETURN_HOLDS_MAX: 32, VT_RETURN_LIFETIME_MS: 7776000000}

params:
  permissions:
    struct: permission
    since: "0.3"
    keys:
      transact: &roles {type: text, default: anybody, range: 1..256, help: "Certified roles that may send transactions, separated by commas, or anybody."}
      deploy: {<<: *roles, help: "Certified roles that may deploy and upgrade contracts and applications, or anybody."}
      register_assets: {<<: *roles, help: "Certified roles that may register assets, or anybody."}
      create_chains: {<<: *roles, help: "Certified roles that may register subchains, or anybody."}
    derived:
      restricted: The bits of enum vt_permission that not everybody has.

records:
  hold_name:
    help: A hold, as `account.holds` lists it.
    fields:
      kind: {type: text, length: u8, min: 1, max: 32, check: vt_utf8_is_plain, help: Its kind.}
      number: {type: u64, help: Its id if that is a number; otherwise 0.}
      hash: {type: hash, help: Its id if that is a hash; otherwise zeros.}

transactions:
  funds_return:
    help: >-
      Name the recipient of the funds of an account that may not transact. The decision applies when enough governors
      have sent the same payload, replaces an earlier one, and lasts for 90 days.
    kind: 131
    says:
      to: ["vote/voted to return the funds of {account} to {to}", "投票赞成将 {account} 的资金退还给 {to}"]
      else: ["vote/voted to end the return of the funds of {account}", "投票赞成终止退还 {account} 的资金"]
    summary: "return the funds of {account} to {to}: {reason}"
    hooks: [admit]
    fields:
      account: {type: address, history: address, help: The account.}
      to: {type: address, format: optional_address, history: address, help: The recipient; zeros cancel the decision.}
      reason: {type: text, max: VT_MEMO_MAX, check: vt_utf8_is_plain, help: A public note for the statements of both.}
  return_step:
    help: >-
      Carry out a part of such a decision, as a governor or as its recipient. `release` takes the exits of holds, which
      leads their funds back to the account, and skips those that have none now. `pay` sends a balance on.
    kind: 132
    says:
      act=release: ["release/released holds of {account}", "释放 {account} 被占用的资金"]
      act=pay: ["return/returned funds of {account}{flows}", "退还 {account} 的资金{flows}"]
    flags: [rehearsed]
    fields:
      act: {type: u8, enum: return_act, values: {release: 1, pay: 2}, help: The step.}
      account: {type: address, history: address, help: The account.}
      holds: {type: list, of: hold_name, when: [release], count: hold_count, length: u8, min: 1, max: VT_RETURN_HOLDS_MAX, help: The holds.}
      asset: {type: hash, when: [pay], history: asset, help: The id of the asset.}
      amount: {type: amount, when: [pay], format: asset_amount, value: "p->amount, p->asset", help: The amount; more than zero.}

state:
  return_order:
    help: The governors' decision to return the funds of an account.
    tag: 200
    domain: VTC/returnorder/1
    key: {account: address}
    fields:
      to: {type: address, help: The recipient.}
      until_ms: {type: u64, help: The Unix time in milliseconds at which the decision ends.}
      reason: {type: text, max: VT_MEMO_MAX, help: The governors' note.}

api:
  own:
    permissions.get: check:permissions
  methods:
    permissions.get:
      help: Returns which certified roles may do what, and with `address` what one account may do at the node's present time.
      compute: state
      params: "[address]"
      result:
        permissions[]:
          name: (transact|deploy|register_assets|create_chains) The key in `[permissions]`.
          roles: string The roles that have it, separated by commas, or `anybody`.
          granted?: bool Whether the account may do this.
        account?:
          address: address The account.
          status: (none|valid|expired|revoked) The state of its certificate.
          certificate?: hash The id of that certificate.
          roles?: string The roles that it has while the certificate is valid.
          not_after_ms?: number The expiry of the certificate.
          publisher?: bool Whether the certificate also serves to publish applications.
          revoked_on_main?: bool True on a subchain if the main chain has revoked the account, whatever its certificate here.
          exempt_as?: (governor|registrar|validator|contract) Why it may transact without a role.
          return?: return_order The governors' decision to return its funds, while that lasts.
        height: number The height of the state that was read.

commands:
  show:
    call: permissions.get
    print: vt_cli_print_permissions
    help: show which roles may do what, and what one account may do
    details: The governors change the policy with `vtchain chain set CHAIN permissions.transact=ROLES`.
    args:
      ACCOUNT: {field: address, type: account, optional: true, help: an address or the name of a key}
    example: bob
  return:
    send: funds_return
    help: name the recipient of the funds of an account that may not transact
    details: This is a decision of the governors. `vtchain permissions collect` then moves the funds.
    args:
      ACCOUNT: &account {type: account, help: the account that may not transact}
      RECIPIENT: {field: to, type: account, read: vt_cli_read_return_recipient, help: an address or the name of a key}
      --reason: {help: a public note for the statements of both}
    example: vt1qy9mws957qf3qegddpzvkfgwpjdm63t8hc0ug6lp bob --reason 'Account closed' --key alice
  cancel-return:
    send: funds_return
    help: end the decision to return an account's funds
    details: This is a decision of the governors. What was collected stays with the recipient.
    args: {ACCOUNT: *account}
    example: vt1qy9mws957qf3qegddpzvkfgwpjdm63t8hc0ug6lp --key alice
  pay-out:
    send: return_step
    set: {act: pay}
    help: return one amount, as the governors have decided
    details: Sign as a governor or as the recipient. Unlike `vtchain permissions collect`, this is a single transaction.
    args:
      ACCOUNT: *account
      AMOUNT: {type: amount, help: "in whole units, such as 12.5"}
      ASSET: {type: asset, help: "a label such as BVC, an id, or ISSUER/SYMBOL"}
    example: vt1qy9mws957qf3qegddpzvkfgwpjdm63t8hc0ug6lp 5 BVC --key alice

errors:
  may_not_transact: {code: 300, void: true, text: "this account is revoked, or lacks a valid certificate with a role that may transact on this chain; see `vtchain permissions show ACCOUNT`, and ask a registrar"}
  may_not_deploy: {code: 301, void: true, text: "the sender has no role that may deploy or upgrade contracts and applications; see `vtchain permissions show ACCOUNT`"}
  may_not_register: {code: 302, void: true, text: "the sender has no role that may register assets; see `vtchain permissions show ACCOUNT`"}
  may_not_create_chain: {code: 303, void: true, text: "the sender has no role that may create chains; see `vtchain permissions show ACCOUNT`"}
  sponsor_not_permitted: {code: 304, void: true, text: "the sponsor may not transact on this chain, so it pays for nobody; pay the fee yourself"}
  still_permitted: {code: 305, text: "the account may transact, so only it can move its funds; see `vtchain permissions show ACCOUNT`"}
  no_return: {code: 306, text: "no decision to return this account's funds is in force; the governors can run `vtchain permissions return`"}
  not_collector: {code: 307, text: only a governor or the recipient may carry out the return of funds}
  return_to_itself: {code: 308, text: the funds would stay where they are; name another recipient}
