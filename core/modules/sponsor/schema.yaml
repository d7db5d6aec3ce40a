# SPDX-License-Identifier: Apache-2.0
help: >-
  An account can offer to pay the fees of others, so that a new user needs no funds. A `compound` transaction
  names its sponsor. The budget is an allowance: it stays in the sponsor's account until it is spent.
since: 2
uses: [bank, certificates, permissions]
hooks: [end_grants]
limits: {VT_SPONSOR_CONTRACTS_MAX: 16, VT_SPONSOR_ROLE_MAX: 64}

transactions:
  sponsor:
    help: Set the terms on which the sender pays the fees of others. They replace earlier terms.
    kind: 38
    fields:
      budget: {type: amount, format: gas, help: What is left to spend; 0 ends the sponsorship.}
      fee_max: {type: amount, format: gas, help: The highest fee of one transaction; 0 for no limit.}
      account_max: {type: amount, format: gas, help: The most that one account may ever get; 0 for no limit.}
      role: {type: text, length: u8, max: VT_SPONSOR_ROLE_MAX, check: vt_role_is_good, help: A certified role that the sender must have; empty for anybody.}
      contracts: {type: list, of: address_item, count: contract_count, length: u8, max: VT_SPONSOR_CONTRACTS_MAX, ascending: true, help: The contracts whose calls are paid; none for all actions.}

state:
  sponsorship: {help: The terms of a sponsor., tag: 54, domain: VTC/sponsorship/1, key: {sponsor: address}, like: tx_sponsor}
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
  list: {entry: sponsored, scan: [sponsor], help: List the accounts whose fees a sponsor has paid.}

commands:
  set:
    send: sponsor
    help: offer to pay the fees of other accounts
    details: >-
      Senders ask for it with --sponsor. These terms replace earlier ones. Anybody can make new accounts, so only
      --role keeps strangers from spending the whole budget.
    args:
      BUDGET: {type: gas, help: in whole units of the gas asset; 0 ends the offer}
      --fee-max: {type: gas, value: AMOUNT, default: "0", help: highest fee of one transaction; 0 is no limit}
      --account-max: {type: gas, value: AMOUNT, default: "0", help: most that one account may ever get; 0 is no limit}
      --role: {value: NAME, invalid: "--role is one name of 1 to 64 characters in a-z, 0-9, _ and -", help: certified role that senders need}
      --contracts: {type: addresses, value: ADDRESSES, invalid: leave it out to pay for all actions, help: "pay only for calls of these contracts, at most 16"}
    example: 100 --fee-max 1 --account-max 5 --key alice
  show: {query: get, help: show a sponsor's terms and the rest of its budget, example: $(vtchain key address alice)}
  list: {query: list, help: list what a sponsor has paid for each account, example: $(vtchain key address alice)}

errors:
  no_sponsorship: {code: 109, void: true, text: "this account sponsors nobody; its owner can run `vtchain sponsor set`"}
  not_sponsored: {code: 110, void: true, text: "the sponsor does not pay for this sender or these actions; `vtchain sponsor show` has its terms"}
  sponsor_limit: {code: 111, void: true, text: "the fee exceeds the sponsor's limit for one transaction or one account; `vtchain sponsor show` has both"}
  sponsor_budget: {code: 112, void: true, text: "the sponsor's budget or balance does not cover the fee; pay it yourself, or ask the sponsor"}

api:
  own:
    sponsor.get: public
    sponsor.list: sponsor
