# SPDX-License-Identifier: Apache-2.0
help: >-
  Applications: named sets of contracts with a web bundle on the data nodes, and their use fees. Every version
  stays in the state. An application is suspended while its certificate is not valid, or its bundle is erased
  or unpaid beyond the grace period. Its contracts then accept only views, its exit methods, calls from one another and,
  from rule version 4, calls that bring no funds and pay their caller.
  A retired application has no contracts; they go on as plain contracts.
ledger: application
since: 2
uses: [bank, certificates, contracts, hosting, permissions, ownership]
hooks: [guard_call, paid_contracts, holds, list_holds, take_exit]
limits: {VT_APP_NAME_MAX: 32, VT_APP_TITLE_MAX: 200, VT_APP_CONTRACTS_MAX: 32, VT_APP_EXITS_MAX: 512, VT_APP_VERSIONS_PASSED: 20, VT_USE_COUNT_MAX: 1000000, VT_USE_PERIOD_MAX_MS: 315576000000}

transactions:
  app_publish:
    help: Publish an application, or a new version of one of the sender's. The sender must be bound to a valid certificate with the role `application`.
    kind: 48
    says: ["publish/published the application {name}", "发布应用{name}"]
    hooks: [needs]
    charge: vt_app_publish_charge
    flags: [action, pays_per_kib]
    fields:
      name: {type: text, length: u8, min: 1, max: VT_APP_NAME_MAX, check: vt_chain_name_is_good, help: "A lower-case letter, then also digits and hyphens."}
      label: {type: text, length: u8, min: 1, max: VT_APP_NAME_MAX, check: vt_member_name_is_good, help: "The publisher's name for this version, such as 1.2.0."}
      title: {type: text, length: u8, min: 1, max: VT_APP_TITLE_MAX, check: vt_utf8_is_plain, help: The display name.}
      bundle: {type: hash, help: The id of the sender's file with the manifest and the web interface.}
      source: {type: hash, help: The id of the sender's file with the source; all zero for none.}
      use_fee: {type: amount, format: gas, help: The price of one call or one period; 0 for none.}
      use_period_ms: {type: u64, max: VT_USE_PERIOD_MAX_MS, help: The period that one use fee buys; 0 if it buys one call.}
      provider_share: {type: u8, max: 100, help: The percentage of use fees for the data nodes that hold the bundle.}
      exit_methods: {type: text, length: u16, max: VT_APP_EXITS_MAX, check: vt_utf8_is_plain, help: "Methods that need no use fee and work during a suspension, separated by commas."}
      contracts: {type: list, of: address_item, count: contract_count, length: u8, max: VT_APP_CONTRACTS_MAX, ascending: true, help: The sender's contracts that belong to it.}
  app_select:
    help: Make an earlier or later version current, or retire the application. The code of its contracts does not change.
    kind: 49
    says:
      version: ["select/selected version {version} of the application {name}", "选用应用{name}的版本 {version}"]
      else: ["retire/retired the application {name}", "停用应用{name}"]
    hooks: [needs]
    flags: [action]
    fields:
      name: {type: text, length: u8, min: 1, max: VT_APP_NAME_MAX, check: vt_chain_name_is_good, help: The application.}
      version: {type: u32, help: "The number of the version, from 1; 0 retires the application."}
  app_pay:
    help: Buy calls or periods of an application. The transaction's fee includes `fee_max`, and what is not needed of it comes back.
    kind: 50
    says: ["prepay/prepaid the use of the application {name}, as a part of the fee", "随手续费预付应用{name}的使用费"]
    charge: vt_app_pay_charge
    flags: [action, spends_charge]
    fields:
      name: {type: text, length: u8, min: 1, max: VT_APP_NAME_MAX, check: vt_chain_name_is_good, help: The application.}
      count: {type: u32, min: 1, max: VT_USE_COUNT_MAX, help: The number of calls or periods.}
      fee_max: {type: amount, format: gas, help: The most that the sender will pay for all of them.}
  app_refund:
    help: >-
      Take back what the sender has paid, for itself or as a sponsor, for unused calls, and for unused time if the application is suspended, paused or retired.
      As a daily timer, it pays the publisher for the time that has passed, or else refunds the rest of the time.
    since: 4
    kind: 222
    says: ["reclaim/reclaimed the unused prepayment for an application{flows}", "取回未使用的应用预付款{flows}"]
    flags: [rehearsed]
    fields:
      id: {type: hash, json: hold, help: "The id of the hold. For the sender's own use it is the application's name, padded with zeros."}
  app_ownership:
    help: Offer an application to a new owner, withdraw the offer, or accept it. Its contracts and the files of its current and its newest VT_APP_VERSIONS_PASSED versions go with it, except retired contracts and the current bundles of other applications.
    since: 3
    kind: 134
    says:
      act=accept: ["take/took over the application {name}", "接管应用{name}"]
      to: ["offer/offered the application {name} to {to}", "提议将应用{name}转让给 {to}"]
      else: ["withdraw/withdrew the offer of the application {name}", "撤回应用{name}的转让提议"]
    flags: [rehearsed, names_accounts]
    fields:
      act: {type: u8, values: {offer: 1, accept: 2}, help: The step.}
      name: {type: text, length: u8, min: 1, max: VT_APP_NAME_MAX, check: vt_chain_name_is_good, help: The application.}
      to: {type: address, when: [offer], format: optional_address, history: address, help: The new owner; zeros withdraw the offer.}

state:
  application:
    help: An application.
    ledger: application
    tag: 5
    domain: VTC/application/1
    key: {name: text}
    ordered: true
    fields:
      name: {type: text, length: u8, min: 1, max: VT_APP_NAME_MAX, help: Its name.}
      owner: {type: address, help: "The account that published or accepted it, and gets its use fees."}
      current: {type: u32, help: The number of its current version; 0 if it is retired.}
      versions: {type: u32, help: The number of its versions.}
      certificate: {type: hash, help: The certificate with which its current version was published or selected. From rule version 3 the one to which its owner is bound counts instead.}
      earned: {type: amount, format: gas, help: "All use fees that it has earned, with the data nodes' share."}
  app_version: {help: "A version of an application, counted from 1.", ledger: application, tag: 6, domain: VTC/appversion/1, key: {version: u64, name: text}, like: tx_app_publish}
  app_contract:
    help: The application whose current version has this contract.
    ledger: application
    tag: 7
    domain: VTC/appcontract/1
    key: {contract: address}
    fields:
      name: {type: text, length: u8, min: 1, max: VT_APP_NAME_MAX, help: The application.}
  app_pass:
    help: What an account has bought of an application.
    ledger: application
    tag: 8
    domain: VTC/apppass/1
    key: {account: address, name: text}
    default_zero: true
    fields:
      calls: {type: u64, help: The calls that are left.}
      until_ms: {type: u64, help: The time until which calls are paid.}
  prepaid_use:
    help: What was paid for an account's pass, and the publisher has not earned yet. The account's own record covers the end of the pass, and its sponsor's the part before that.
    since: 4
    ledger: asset
    tag: 246
    domain: VTC/prepaiduse/1
    key: {payer: address, id: hash}
    ordered: true
    fields:
      payer: {type: address, help: "The account or its sponsor, to whom a refund goes."}
      account: {type: address, help: The account whose pass it covers.}
      name: {type: text, length: u8, min: 1, max: VT_APP_NAME_MAX, help: The application.}
      calls: {type: u64, help: The calls that it covers.}
      call_funds: {type: amount, format: gas, help: What they cost.}
      time_ms: {type: u64, help: The time that it covers.}
      time_funds: {type: amount, format: gas, help: What that costs.}
      timer_ms: {type: u64, help: When the time is next settled; 0 if there is none.}
      timer: {type: u64, help: The number of that timer.}
  pass_sponsor:
    help: The sponsor that has prepaid a part of an account's pass. A pass has one sponsor at a time.
    since: 4
    ledger: application
    tag: 247
    domain: VTC/passsponsor/1
    key: {account: address, name: text}
    fields:
      sponsor: {type: address, help: The sponsor.}
  bundle_user:
    help: An application in the index by current bundle.
    since: 3
    ledger: application
    tag: 203
    domain: VTC/bundleuser/1
    key: {bundle: hash, name: text}
    ordered: true
    fields:
      name: {type: text, length: u8, min: 1, max: VT_APP_NAME_MAX, help: The application.}
  bundle_indexing:
    help: How far the index by bundle covers the applications from before rule version 3. Each change of a version or an owner adds some of them.
    since: 3
    ledger: application
    tag: 204
    domain: VTC/bundleindexing/1
    default_zero: true
    fields:
      last: {type: text, length: u8, max: VT_APP_NAME_MAX, help: Every application up to this name is in the index.}
      is_complete: {type: bool, help: Whether all applications are.}

queries:
  get: {entry: application, help: Look up an application.}
  list: {entry: application, scan: [], help: List the applications by name.}
  version: {entry: app_version, help: Look up a version of an application.}
  of_contract: {entry: app_contract, help: Look up the application of a contract.}
  pass: {entry: app_pass, help: Look up what an account has bought of an application.}

api:
  own:
    app.status applications.list applications.of_contract: public
    applications.get applications.version: proofs:of_entries
    applications.pass: account
  methods:
    app.status:
      help: >-
        Returns an application with its current version and its state at the node's present time. For proofs, use
        `applications.get` and `applications.version`.
      compute: state
      params: name
      result:
        state: (active|rent_warning|rent_grace|rent_unpaid|erased|no_certificate|retired|unknown) It runs in the first three, and is suspended in the next three.
        application?: application The application, unless it is unknown.
        offered_to?: address The account that may accept its ownership.
        version?: app_version Its current version, unless it is retired.
        bundle?: hosted_file The bundle of that version.
        paused?: address[] The contracts of that version that are paused, if there are any. They answer only views.
        rent_due_ms? grace_end_ms?: integer When the bundle's deposit and its grace period end, if they ever do.
        height: number The height of the state that was read.

commands:
  app retire:
    send: app_select
    default_key: true
    help: withdraw an application
    details: >-
      Its contracts go on as plain contracts without a use fee, and its versions stay provable. `vtchain file erase`
      takes back the deposits of its files.
    args:
      NAME: {read: vt_cli_read_app, help: "the application, or @SUBCHAIN for the one that a subchain's UI template names"}
    example: shop --key alice
  app refund:
    send: app_refund
    help: take back what you have prepaid for an application
    details: Unused calls come back at any time, and unused time while the application is suspended, paused or retired.
    args:
      NAME: {field: id, read: vt_cli_read_prepaid_app, help: "the application, or the id that `account holds` shows, which a sponsor must give"}
    example: shop --key bob
  app transfer-ownership:
    send: app_ownership
    set: {act: offer}
    default_key: true
    help: offer an application to a new owner
    details: Nothing changes until that account runs `vtchain app accept-ownership`. A new offer replaces this one.
    args:
      NAME: &owned {read: vt_cli_read_app, help: "the application, or @SUBCHAIN for the one that a subchain's UI template names"}
      NEW_OWNER: {field: to, type: account, none: none, help: "an address or the name of a key, or `none` to withdraw the offer"}
    example: shop bob --key alice
  app accept-ownership:
    send: app_ownership
    set: {act: accept}
    help: become the owner of an application that was offered to you
    details: You need a publisher's certificate. The application's contracts, files and later use fees become yours.
    args: {NAME: *owned}
    example: shop --key bob

errors:
  no_app_certificate: {code: 123, text: "the sender is not bound to a valid certificate with the role `application`; a registrar binds one with `vtchain certificates grant`"}
  no_application: {code: 124, text: "there is no such application or version, or it is retired"}
  not_app_owner: {code: 125, text: another account owns the application of this name}
  foreign_contract: {code: 126, text: "a contract is not a package that the sender owns, or belongs to another application"}
  app_suspended: {code: 127, text: "the application is suspended: `vtchain app show` gives the reason"}
  use_fee_too_high: {code: 128, text: the use fee is above the most that the sender agreed to pay}
  nothing_to_refund: {code: 434, text: "the sender has no unused calls in this hold, and time is refunded only while the application is suspended, paused or retired; `vtchain account holds` lists what a sponsor has prepaid"}
  other_sponsor: {code: 457, text: "the sender still has calls or time of this application from another sponsor; use those up first, or pay without a sponsor"}
  exit_removed: {code: 129, text: "the application has an immutable contract, so a version must keep all exit methods and immutable contracts of the current one"}
  use_fee_raised: {code: 238, text: "the application has an immutable contract, so a version can neither raise the use fee nor shorten its period"}
  contract_elsewhere: {code: 314, text: "a third account owns one of the application's contracts; accept the ownership of that contract first"}
  bundle_elsewhere: {code: 316, text: "the application's bundle is private, is erased, is another account's or also serves another application, so it cannot change hands; the owner must first publish a version with a new public bundle"}
  bundles_not_indexed: {code: 317, text: "the chain has not yet indexed the bundles of all applications from before rule version 3; the owner repeats the offer, which indexes 500 more"}
