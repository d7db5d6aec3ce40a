# SPDX-License-Identifier: Apache-2.0
help: >-
  Balances, transfers and user-defined assets. A token transfer burns floor(amount * burn_rate / 10^7),
  at most burn_max, of what the recipient would get; it goes to the black-hole address. The proposer
  of a block receives its fees and the emission:
  after s of N block intervals, floor(mintable * s / N) of the gas asset has been minted.
  The token's id is 32 zero bytes, the gas asset's is 01 and 31 zero bytes, and a registered asset's
  is H("VTC/asset/1", issuer, symbol).
hooks: [configure, prefetch, end_block, holds, list_holds, held_asset, invariants, check_rules]
limits: {VT_MEMO_MAX: 256, VT_ASSET_NAME_MAX: 32, VT_CONTROL_REASON_MAX: 128, VT_CONTROLS_ALL: 15}

params:
  fees:
    struct: fee
    since: "0.2"
    keys:
      transfer: &fee {type: u64, default: 0, range: 0..1000000000000000000, help: "Fee of a transfer, on top of fee_min, in smallest units of the gas asset."}
      asset: {<<: *fee, help: "Fee for registering an asset, in smallest units of the gas asset."}
      contract: {<<: *fee, help: "Fee for deploying or upgrading a contract, in smallest units of the gas asset."}
      application: {<<: *fee, help: "Fee for publishing a version of an application, in smallest units of the gas asset."}
      rent: {<<: *fee, range: 0..10000000000000, help: "Rent for one copy of one MiB for one day, in smallest units of the gas asset."}
      data_share: {type: u64, default: 50, range: 0..100, help: Percentage of these fees for the data nodes; proposers get the rest.}
      data_reward: {type: u64, default: 0, range: 0..100, help: Percentage of the emission for the data nodes.}
      period: {type: duration, default: 1d, range: 1s..30d, help: Time between two challenges and rewards of a data node.}
      warning: {type: duration, default: 7d, range: 0s..365d, help: Time before a file's deposit ends from which it has a warning.}
      grace: {type: duration, default: 7d, range: 0s..365d, help: Time after a file's deposit has ended until it is suspended.}

transactions:
  transfer:
    help: Send an amount of an asset to another account.
    kind: 1
    says: ["send/sent {amount} to {to}", "向 {to} 转账 {amount}"]
    charge: vt_bank_charge
    flags: [action, delegable, names_accounts]
    fields:
      to: {type: address, history: address, help: The recipient.}
      asset: {type: hash, history: asset, help: The id of the asset.}
      amount: {type: amount, format: asset_amount, value: "p->amount, p->asset", help: The amount; more than zero.}
      memo: {type: text, max: VT_MEMO_MAX, help: A public note.}
  asset_register:
    help: Register an asset with the sender as its issuer.
    kind: 2
    says: ["register/registered the asset {symbol}", "登记资产{symbol}"]
    charge: vt_bank_charge
    flags: [action]
    fields: &registration
      symbol: {type: text, min: 1, max: VT_SYMBOL_MAX, check: vt_symbol_is_good, help: One of A-Z and then A-Z or 0-9.}
      name: {type: text, min: 1, max: VT_ASSET_NAME_MAX, check: vt_utf8_is_plain, help: The display name in plain UTF-8.}
      decimals: {type: u8, max: 18, help: The number of decimal places.}
      supply_max: {type: amount, format: decimal, value: "p->supply_max, p->decimals", help: The supply limit; 0 for none.}
      asset: {type: derived, json: false, history: new_asset, value: p->symbol, help: The new asset.}
  asset_issue:
    help: Issue units of an asset that the sender registered.
    kind: 3
    says: ["issue/issued {amount} to {to}", "向 {to} 发行 {amount}"]
    flags: [action, names_accounts]
    fields:
      asset: {type: hash, history: asset, help: The id of the asset.}
      to: {type: address, history: address, help: The recipient.}
      amount: {type: amount, format: asset_amount, value: "p->amount, p->asset", help: The amount; more than zero.}
  asset_register_controlled:
    help: Register an asset with controls, which its issuer can give up later but never add.
    since: 3
    kind: 140
    says: ["register/registered the asset {symbol} with controls", "登记受管控的资产{symbol}"]
    charge: vt_bank_charge
    flags: [action]
    fields:
      <<: *registration
      controls: &controls {type: u8, min: 1, max: VT_CONTROLS_ALL, format: controls, help: "The sum of 1 for freeze, 2 for clawback, 4 for allowlist and 8 for pause."}
  asset_control:
    help: Freeze an account, change the allowlist or pause an asset, or undo that. The sender needs the role of that control.
    since: 3
    kind: 141
    says:
      act=freeze: ["freeze/froze the {asset} of {address}", "冻结 {address} 的 {asset}"]
      act=unfreeze: ["unfreeze/unfroze the {asset} of {address}", "解冻 {address} 的 {asset}"]
      act=allow: ["allow/allowed {address} to hold {asset}", "将 {address} 加入 {asset} 的许可名单"]
      act=disallow: ["take/took {address} off the allowlist of {asset}", "将 {address} 移出 {asset} 的许可名单"]
      act=pause: ["pause/paused {asset}", "暂停 {asset}"]
      act=resume: ["resume/resumed {asset}", "恢复 {asset}"]
    hooks: [admit]
    flags: [action]
    valid: p->reason.len > 0 || p->act == VT_DECISION_UNFREEZE || p->act == VT_DECISION_ALLOW || p->act == VT_DECISION_RESUME
    fields:
      act: {type: u8, enum: decision_kind, values: {freeze: 0, unfreeze: 1, allow: 2, disallow: 3, pause: 4, resume: 5}, help: What to do.}
      asset: &asset {type: hash, history: asset, help: The id of the asset.}
      address: {type: address, when: [freeze, unfreeze, allow, disallow], history: address, help: The account.}
      reason: {type: text, max: VT_CONTROL_REASON_MAX, check: vt_utf8_is_plain, help: "A public reason; required for freeze, disallow and pause."}
  asset_clawback:
    help: Move an amount from an account and its open orders to the issuer. The sender needs the role clawback.
    since: 3
    kind: 142
    says: ["claw/clawed back {amount} from {holder}", "从 {holder} 追回 {amount}"]
    hooks: [admit]
    flags: [action]
    fields:
      asset: *asset
      holder: {type: address, history: address, help: The account.}
      amount: &amount {type: amount, format: asset_amount, value: "p->amount, p->asset", help: The amount; more than zero.}
      reason: {type: text, min: 1, max: VT_CONTROL_REASON_MAX, check: vt_utf8_is_plain, help: A public reason.}
      paid_by: {type: address, format: optional_address, help: "To take an undelivered payment, the contract that made it; otherwise all zero."}
  asset_assign:
    help: Give the roles of some controls to an account, in place of those who have them. Only the issuer may.
    since: 3
    kind: 143
    says: ["give/gave control roles of {asset} to {to}", "将 {asset} 的管控角色指派给 {to}"]
    flags: [action, rehearsed, names_accounts]
    fields:
      asset: *asset
      controls: *controls
      to: {type: address, history: address, help: The account.}
  asset_renounce:
    help: Give up controls for good, which lifts all their restrictions. Only the issuer may.
    since: 3
    kind: 144
    says: ["give/gave up controls of {asset}", "放弃对 {asset} 的管控"]
    flags: [action, rehearsed]
    fields:
      asset: *asset
      controls: *controls
  asset_burn:
    help: Destroy an amount of the sender's balance, which lowers the supply.
    since: 3
    kind: 145
    says: ["burn/burned {amount}", "销毁 {amount}"]
    flags: [action]
    fields:
      asset: *asset
      amount: *amount
  asset_redeem:
    help: Return an amount to the issuer, where it is destroyed at once. The statements of both show the reference.
    since: 3
    kind: 146
    says: ["redeem/redeemed {amount}", "赎回 {amount}"]
    charge: vt_payment_charge
    flags: [action]
    fields:
      asset: *asset
      amount: *amount
      reference: {type: text, min: 1, max: VT_MEMO_MAX, help: "A public note for the issuer, such as the number of a payout order."}
  asset_offer:
    help: Offer the issuer's rights to another account, in place of an earlier offer.
    since: 3
    kind: 147
    says:
      to: ["offer/offered the issuer's rights of {asset} to {to}", "提议由 {to} 接任 {asset} 的发行方"]
      else: ["withdraw/withdrew the offer of the issuer's rights of {asset}", "撤回更换 {asset} 发行方的提议"]
    flags: [action, rehearsed, names_accounts]
    fields:
      asset: *asset
      to: {type: address, format: optional_address, history: address, help: The account; all zero withdraws the offer.}
  asset_accept:
    help: Accept the offer to become an asset's issuer.
    since: 3
    kind: 148
    says: ["become/became the issuer of {asset}", "接任 {asset} 的发行方"]
    flags: [action, rehearsed]
    fields:
      asset: *asset

state:
  holding:
    help: A balance of a registered asset. A zero balance has no entry.
    ledger: asset
    tag: 2
    domain: VTC/balance/1
    key: {address: address, asset: hash}
    default_zero: true
    fields:
      asset: {type: hash, help: The id of the asset.}
      amount: {type: amount, format: asset_amount, value: "p->amount, p->asset", help: The balance.}
  asset:
    help: A registered asset.
    ledger: asset
    tag: 3
    domain: VTC/assetentry/1
    key: {id: hash}
    fields:
      issuer: {type: address, format: optional_address, help: "The account that registered it. It is the issuer, unless `asset_controls` names another."}
      decimals: {type: u8, help: The number of decimal places.}
      supply: {type: amount, format: decimal, value: "p->supply, p->decimals", help: The amount in circulation.}
      supply_max: {type: amount, format: decimal, value: "p->supply_max, p->decimals", help: The supply limit; 0 for none.}
      symbol: {type: string, length: u8, max: VT_SYMBOL_MAX, help: The symbol.}
      name: {type: string, length: u8, min: 1, max: VT_ASSET_NAME_MAX, help: The display name.}
  undelivered:
    help: What a contract has paid to an address that cannot spend. The funds are in that address's balance.
    since: 3
    ledger: log
    tag: 146
    domain: VTC/undelivered/1
    key: {contract: address, paid_to: address, asset: hash}
    ordered: true
    fields:
      contract: {type: address, help: The contract.}
      paid_to: {type: address, help: The address.}
      asset: {type: hash, help: The id of the asset.}
      amount: {type: amount, format: asset_amount, value: "p->amount, p->asset", help: The sum that has not been awarded.}
  asset_controls:
    help: The controls and roles of an asset. It exists if the asset has had controls, or its ownership was offered.
    since: 3
    tag: 210
    domain: VTC/assetcontrols/1
    key: {asset: hash}
    fields:
      controls: {<<: *controls, min: 0}
      issuer: {type: address, help: The current issuer.}
      offered_to: {type: address, format: optional_address, help: The account that may accept the ownership.}
      freeze_role: {type: address, format: optional_address, help: Who may freeze; all zero for the issuer.}
      clawback_role: {type: address, format: optional_address, help: Who may claw back; all zero for the issuer.}
      allowlist_role: {type: address, format: optional_address, help: Who may change the allowlist; all zero for the issuer.}
      pause_role: {type: address, format: optional_address, help: Who may pause; all zero for the issuer.}
      is_paused: {type: bool, json: paused, help: Whether nobody can send the asset.}
      pause_reason: {type: string, length: u8, max: VT_CONTROL_REASON_MAX, help: The reason for the last pause or resumption.}
  relayed_asset: {help: The height from which a copy follows the decisions of the chain that it comes from., since: 4, tag: 215, domain: VTC/relayedasset/1, key: {asset: hash}, like: counter}
  asset_holder:
    help: What was last decided about an account or its Ethereum address. A decision has no effect once its control has been given up.
    since: 3
    tag: 211
    domain: VTC/assetholder/1
    key: {asset: hash, address: address}
    ignores_scheme: true
    ordered: true
    fields:
      address: {type: address, help: "The account, as the issuer has named it."}
      is_frozen: {type: bool, json: frozen, help: Whether it is frozen.}
      listing: {type: u8, enum: listing, values: {unlisted: 0, allowed: 1, removed: 2}, help: Its place on the allowlist.}
      freeze_reason: {type: string, length: u8, max: VT_CONTROL_REASON_MAX, help: The reason for the last freeze or its end.}
      listing_reason: {type: string, length: u8, max: VT_CONTROL_REASON_MAX, help: The reason for the last change of its listing.}

queries:
  controls: {entry: asset_controls, help: Look up the controls and roles of an asset.}
  holder: {entry: asset_holder, help: Look up whether an account was frozen or allowed.}
  holders: {entry: asset_holder, scan: [asset], help: List the accounts that were ever frozen or allowed.}

api:
  own:
    account.statement account.postings account.assets bank.holder: address
    account.anchor account.prove_postings: address proofs:always
    bank.controls: public
  params:
    from_ms: {type: integer, help: "the beginning of a period, in milliseconds since 1970"}
    to_ms: {type: integer, help: "the first millisecond after a period"}
    newest_first: {type: bool, help: true or false}
    page: {type: place, help: the value of `next` in the previous response}
    entry_count: {type: integer, wire: count, min: 1, max: 1000, default: 50, help: "the size of a page, 1 to 1000"}
    leaves: {type: integer, help: the value of `leaves` in the result of account.anchor}
  methods:
    account.statement:
      help: >-
        Lists the credits and debits of an account in one asset, by default the token, oldest first. Only an indexing
        node (coordinator) has them.
      params: address [asset] [from_ms] [to_ms] [newest_first] [page] [entry_count]
      compute: blocks
      result:
        address: address The account.
        asset: hash The asset id.
        symbol: symbol Its symbol.
        decimals: integer Its decimal places.
        opening closing: decimal The balance before the oldest and after the newest entry of this page.
        entries[]:
          height time_ms: number The block and its time.
          tx: hash|null The transaction that is the origin.
          include: posting
          counterparty: string The other party, as in `from` or `to`.
          balance: decimal The account's balance after this entry.
        next: string|null The value of `page` for the next page; null on the last.
        complete_from: number The first height whose postings this node has. Earlier ones are in the opening balance.
        complete_from_ms?: number The time from which they are complete, unless that is the first block.
        height: number The newest executed block.
    account.anchor:
      help: >-
        Proves an account's balance, the count of its postings, its asset and the posting tree, all against the newest
        header. The proof of a statement rests on these.
      params: address [asset]
      compute: loop
      result:
        height: number The height of the state that is proven.
        time_ms: number The time of the header. That state has all earlier postings.
        first_height leaves: number The first block in the posting tree, and the number of its leaves.
        since_ms: number The time from which the tree has all postings; 0 if the chain began with rule version 3, and 2^64 - 1 while an upgraded chain has no tree.
        key: hash The key of the posting tree.
        proof header: hex Its proof, and the header of the next block.
        balance_proof count_proof asset_proof: hex The proofs of the entries for the balance, the count and the asset; a native asset has no entry.
        origin_proof?: hex For an asset of another chain, the proofs of which chain issues it.
        symbol: symbol The symbol and the label as these proofs show them.
    account.prove_postings:
      help: >-
        Proves an account's postings in one asset and one block, beginning with the posting numbered `first`. Only an
        indexing node (coordinator) can.
      params: address height leaves [asset] [first] [page_size]
      compute: blocks
      result:
        height time_ms tx_count posting_count: number What the posting tree records of the block.
        root: hash The root of its postings.
        leaf: number Its position in the posting tree.
        path: hex The hashes from there to its peak.
        postings[]:
          number: number The position among the block's postings.
          tx: hash The transaction that is its origin, or zeros.
          bytes path: hex Its encoding, and the hashes from there to `root`.
    account.postings:
      help: >-
        Lists the postings of an account in all assets, oldest first, on any node that keeps the journal. It needs no
        index, but reads every block's postings, so a page may be short or empty although more follow. A `page` of
        `HEIGHT.0` begins at that block.
      params: address [page] [entry_count]
      compute: blocks
      result:
        entries[]:
          height time_ms: number The block and its time.
          tx: hash|null The transaction that is the origin.
          include: posting
          decimals: integer The decimal places of the asset.
        next: string|null The value of `page` for the next page; null after the newest executed block.
        complete_from: number The first height whose postings this node has.
    account.assets:
      help: >-
        Lists the token, the gas asset and the other assets in which an account has postings, in pages of 100. Only an
        indexing node (coordinator) has them.
      params: address [after_asset]
      compute: blocks
      result:
        assets[]:
          asset: hash The asset id.
          symbol: symbol Its symbol.
          decimals: integer Its decimal places.
        next: hash|null The value of `after` for the next page; null on the last.

commands:
  asset issue:
    send: asset_issue
    help: issue an amount of an asset you registered
    chain: several
    args:
      TO: {help: recipient's address}
      AMOUNT: {type: amount, help: "in whole units, such as 12.5"}
      ASSET: {type: asset, read: vt_cli_read_issued_asset, help: "id, or ISSUER/SYMBOL"}
    example: vt1qy9mws957qf3qegddpzvkfgwpjdm63t8hc0ug6lp 100 "$(vtchain key address alice)/GOLD" --key alice
  asset freeze:
    send: asset_control
    set: {act: freeze}
    help: stop an account from sending and receiving an asset
    details: Its open orders in the asset are cancelled. Needs the role freeze.
    args: &stop
      ADDRESS: &account {type: account, help: "the account's address, or the name of a key"}
      ASSET: &asset_name {type: asset, help: "id, or ISSUER/SYMBOL"}
      --reason: &reason {read: vt_cli_read_reason, help: "why, in up to 128 bytes that everybody can read; required"}
    example: 'bob "$(vtchain key address alice)/DEP" --reason "court order 17" --key alice'
  asset unfreeze:
    send: asset_control
    set: {act: unfreeze}
    help: end the freeze of an account
    args: &release
      ADDRESS: *account
      ASSET: *asset_name
      --reason: &note {help: "why, in up to 128 bytes that everybody can read"}
    example: 'bob "$(vtchain key address alice)/DEP" --key alice'
  asset allow:
    send: asset_control
    set: {act: allow}
    help: put an account on an asset's allowlist
    args: *release
    example: 'bob "$(vtchain key address alice)/DEP" --key alice'
  asset disallow:
    send: asset_control
    set: {act: disallow}
    help: remove an account from an asset's allowlist
    details: The account keeps its balance but cannot use it, and its open orders in the asset are cancelled.
    args: *stop
    example: 'bob "$(vtchain key address alice)/DEP" --reason "account closed" --key alice'
  asset pause:
    send: asset_control
    set: {act: pause}
    help: stop all payments and trades of an asset
    args: {ASSET: *asset_name, --reason: *reason}
    example: '"$(vtchain key address alice)/DEP" --reason "incident 4" --key alice'
  asset resume:
    send: asset_control
    set: {act: resume}
    help: end the pause of an asset
    args: {ASSET: *asset_name, --reason: *note}
    example: '"$(vtchain key address alice)/DEP" --key alice'
  asset clawback:
    send: asset_clawback
    help: move an amount from an account to the issuer
    details: If the balance is too small, the account's open orders are cancelled until it is enough. Needs the role clawback.
    args:
      ADDRESS: {<<: *account, field: holder}
      AMOUNT: &units {type: amount, help: "in whole units, such as 12.5"}
      ASSET: *asset_name
      --reason: *reason
      --paid-by: {type: account, field: paid_by, optional: true, value: CONTRACT, help: take what this contract has paid to an ADDRESS without a key or code}
    example: 'bob 10 "$(vtchain key address alice)/DEP" --reason "court order 17" --key alice'
  asset assign:
    send: asset_assign
    help: give the roles of an asset's controls to an account
    details: Each role has one account. To take a role back, the issuer assigns it to itself.
    args:
      CONTROLS: &control_names {read: vt_cli_read_controls, help: "some of freeze,clawback,allowlist,pause"}
      ADDRESS: {<<: *account, field: to}
      ASSET: *asset_name
    example: 'freeze,allowlist carol "$(vtchain key address alice)/DEP" --key alice'
  asset renounce:
    send: asset_renounce
    help: give up controls of an asset for good
    details: This lifts every freeze, pause or allowlist of those controls, and cannot be undone.
    args: {CONTROLS: *control_names, ASSET: *asset_name}
    example: 'clawback "$(vtchain key address alice)/DEP" --key alice'
  asset burn:
    send: asset_burn
    help: destroy an amount that you hold
    args: {AMOUNT: *units, ASSET: *asset_name}
    example: '5 "$(vtchain key address alice)/DEP" --key bob'
  asset redeem:
    send: asset_redeem
    help: return an amount to the issuer, which lowers the supply
    details: The issuer's statement shows the amount, the sender and the reference. The chain does not make the issuer pay.
    args:
      AMOUNT: *units
      ASSET: *asset_name
      --reference: {help: "a public note for the issuer; required", invalid: "give --reference with 1 to 256 bytes that tell the issuer what to pay"}
    example: '5 "$(vtchain key address alice)/DEP" --reference "payout 2041" --key bob'
  asset transfer-ownership:
    send: asset_offer
    help: offer an asset to a new issuer
    details: Nothing changes until that account runs `vtchain asset accept-ownership`. The asset keeps its id and its ISSUER/SYMBOL name.
    args:
      ASSET: *asset_name
      TO: {type: account, none: none, help: "the new issuer, or `none` to withdraw the offer"}
    example: '"$(vtchain key address alice)/DEP" carol --key alice'
  asset accept-ownership:
    send: asset_accept
    help: become the issuer of an asset that was offered to you
    args: {ASSET: *asset_name}
    example: '"$(vtchain key address alice)/DEP" --key carol'
  asset decisions:
    call: bank.holders
    help: list the accounts that were frozen or allowed, with the reasons
    details: A decision has no effect once its control has been given up; see `vtchain asset show`.
    args: {ASSET: *asset_name}
    rows: items
    columns: {ADDRESS: address, FROZEN: frozen, FREEZE REASON: freeze_reason, ALLOWLIST: listing, ALLOWLIST REASON: listing_reason}
    empty: no account was frozen or allowed
    example: '"$(vtchain key address alice)/DEP"'
  asset show:
    call: asset.get
    help: show an asset
    args:
      ASSET: {type: asset, help: "a label such as BVC or GLD@gold, an id, or ISSUER/SYMBOL"}
    print: vt_cli_print_asset
    example: BVC

errors:
  no_asset: {code: 12, text: asset does not exist}
  asset_exists: {code: 13, text: asset exists already}
  not_issuer: {code: 14, text: only the issuer may issue this asset}
  supply_max: {code: 15, text: asset's maximum supply would be exceeded}
  not_undelivered: {code: 243, text: "the contract has not paid this much to that address, or the address can spend it now; see `vtchain account holds`"}
  sender_frozen: {code: 320, text: "the issuer has frozen this asset in the paying account; `vtchain account show` has the reason"}
  recipient_frozen: {code: 321, text: "the issuer has frozen this asset in the recipient's account; ask the recipient for another way to pay"}
  sender_not_allowed: {code: 322, text: "the paying account is not on the asset's allowlist; ask the issuer for `vtchain asset allow`"}
  recipient_not_allowed: {code: 323, text: "the recipient is not on the asset's allowlist; ask the issuer for `vtchain asset allow`"}
  transfers_paused: {code: 324, text: "the issuer has paused this asset; `vtchain asset show` has the reason"}
  no_control: {code: 325, text: "the asset does not have this control, and controls cannot be added; see `vtchain asset show`"}
  not_controller: {code: 326, text: "the sender does not have the role of this control; see `vtchain asset show`"}
  not_asset_owner: {code: 327, text: "only the asset's issuer may do this; see `vtchain asset show`"}
  no_asset_offer: {code: 328, text: "the asset has not been offered to the sender; its issuer must first run `vtchain asset transfer-ownership`"}
  not_issuing_chain: {code: 344, text: "an asset's controls, roles and issuer are decided on the chain that issues it, and then hold everywhere; name that one with --chain"}
  not_burnable: {code: 329, text: "only an asset that an account has registered on this chain can be burned or redeemed here; move it to its own chain first"}
  stopped_as_other: {code: 332, text: "the account was stopped under another form of its address; name the one in `vtchain asset decisions`"}
  no_clawback_source: {code: 330, text: "a clawback cannot take from the issuer or from an escrow; name the holder's account or, for an undelivered payment, also the contract that paid"}
