# SPDX-License-Identifier: Apache-2.0
help: >-
  An account can offer to pay the fees of others, so that a new user needs no funds. A `compound` transaction
  names its sponsor. The budget is an allowance: it stays in the sponsor's account until it is spent.
since: 2
uses: [bank, certificates, permissions]
hooks: [end_grants]
limits: {VT_SPONSOR_CONTRACTS_MAX: 16, VT_SPONSOR_ROLE_MAX: 64, VT_SPONSOR_ACCOUNTS_MAX: 64}

transactions:
  sponsor:
    help: Set the terms on which the sender pays the fees of the accounts that have a role. They replace earlier terms.
    kind: 38
    says:
      budget: ["offer/offered to pay up to {budget} of others' fees", "提供最多 {budget} 的手续费代付"]
      else: ["stop/stopped paying others' fees", "停止代付手续费"]
    hooks: [admit]
    fields:
      budget: &budget {type: amount, format: gas, help: What is left to spend; 0 ends the sponsorship.}
      fee_max: &fee_max {type: amount, format: gas, help: The highest fee of one transaction; 0 for no limit.}
      account_max: &account_max {type: amount, format: gas, help: The most that one account may ever get; 0 for no limit.}
      role: &role {type: text, length: u8, max: VT_SPONSOR_ROLE_MAX, check: vt_role_is_good, help: "The certified role of the senders that it pays for. Before rule version 4, an empty one stands for anybody."}
      contracts: &contracts {type: list, of: address_item, count: contract_count, length: u8, max: VT_SPONSOR_CONTRACTS_MAX, ascending: true, help: The contracts whose calls are paid; none for all actions.}
  sponsor_offer:
    help: The same for named accounts, besides those that have the role, or for anybody.
    since: 4
    kind: 220
    says:
      budget: ["offer/offered to pay up to {budget} of others' fees", "提供最多 {budget} 的手续费代付"]
      else: ["stop/stopped paying others' fees", "停止代付手续费"]
    valid: p->anybody == (p->role.len == 0 && p->account_count == 0)
    fields:
      budget: *budget
      fee_max: *fee_max
      account_max: *account_max
      role: *role
      contracts: *contracts
      accounts: &accounts {type: list, of: address_item, count: account_count, length: u8, max: VT_SPONSOR_ACCOUNTS_MAX, ascending: true, help: The accounts that it pays for.}
      anybody: {type: bool, help: Whether it pays for every sender. It then names neither a role nor accounts.}

state:
  sponsorship:
    help: The terms of a sponsor.
    tag: 54
    domain: VTC/sponsorship/1
    key: {sponsor: address}
    fields:
      budget: *budget
      fee_max: *fee_max
      account_max: *account_max
      role: {type: text, length: u8, max: VT_SPONSOR_ROLE_MAX, help: "The certified role of the senders that it pays for, or `*` for anybody."}
      contracts: *contracts
  sponsor_accounts:
    help: The accounts that a sponsor's offer names. They are apart from its terms, which every customer may read.
    since: 4
    tag: 242
    domain: VTC/sponsoraccounts/1
    key: {sponsor: address}
    fields:
      accounts: *accounts
  sponsored:
    help: What a sponsor has paid for one account.
    tag: 55
    domain: VTC/sponsored/1
    key: {sponsor: address, account: address}
    ordered: true
    default_zero: true
    fields:
      account: {type: address, help: The account.}
      transactions: {type: u64, help: The number of its transactions.}
      paid: {type: amount, format: gas, help: The sum of their fees.}

queries:
  get: {entry: sponsorship, help: Look up the terms of a sponsor and the rest of its budget.}
  accounts: {entry: sponsor_accounts, help: Look up the accounts that a sponsor has named.}
  list: {entry: sponsored, scan: [sponsor], help: List the accounts whose fees a sponsor has paid.}

commands:
  show: {query: get, help: show a sponsor's terms and the rest of its budget, example: $(vtchain key address alice)}
  accounts: {query: accounts, help: show the accounts that a sponsor has named, example: $(vtchain key address alice)}
  list: {query: list, help: list what a sponsor has paid for each account, example: $(vtchain key address alice)}

errors:
  no_sponsorship: {code: 109, void: true, text: "this account sponsors nobody; its owner can run `vtchain sponsor set`"}
  not_sponsored: {code: 110, void: true, text: "the sponsor does not pay for this sender or these actions; `vtchain sponsor show` has its terms"}
  sponsor_limit: {code: 111, void: true, text: "the fee exceeds the sponsor's limit for one transaction or one account; `vtchain sponsor show` has both"}
  sponsor_budget: {code: 112, void: true, text: "the sponsor's budget or balance does not cover the fee; pay it yourself, or ask the sponsor"}
  sponsor_names_nobody: {code: 430, text: "a sponsor must say whose fees it pays; give --role, --accounts or --anybody"}

api:
  own:
    sponsor.get: public
    sponsor.list sponsor.accounts: sponsor
