# SPDX-License-Identifier: Apache-2.0
help: >-
  Balances, transfers and user-defined assets. A token transfer burns floor(amount * burn_rate / 10^7),
  at most burn_max, of what the recipient would get; it goes to the black-hole address. The proposer
  of a block receives its fees and the emission:
  after s of N block intervals, floor(mintable * s / N) of the gas asset has been minted.
  The token's id is 32 zero bytes, the gas asset's is 01 and 31 zero bytes, and a registered asset's
  is H("VTC/asset/1", issuer, symbol).
hooks: [configure, prefetch, end_block, holds, list_holds, held_asset, invariants, check_rules]
limits: {VT_MEMO_MAX: 256, VT_ASSET_NAME_MAX: 32}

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
    charge: vt_bank_charge
    flags: [action]
    fields:
      to: {type: address, history: address, help: The recipient.}
      asset: {type: hash, history: asset, help: The id of the asset.}
      amount: {type: amount, format: asset_amount, value: "p->amount, p->asset", help: The amount; more than zero.}
      memo: {type: text, max: VT_MEMO_MAX, help: A public note.}
  asset_register:
    help: Register an asset with the sender as its issuer.
    kind: 2
    charge: vt_bank_charge
    flags: [action]
    fields:
      symbol: {type: text, min: 1, max: VT_SYMBOL_MAX, check: vt_symbol_is_good, help: One of A-Z and then A-Z or 0-9.}
      name: {type: text, min: 1, max: VT_ASSET_NAME_MAX, check: vt_utf8_is_plain, help: The display name in plain UTF-8.}
      decimals: {type: u8, max: 18, help: The number of decimal places.}
      supply_max: {type: amount, format: decimal, value: "p->supply_max, p->decimals", help: The supply limit; 0 for none.}
      asset: {type: derived, json: false, history: new_asset, value: p->symbol, help: The new asset.}
  asset_issue:
    help: Issue units of an asset that the sender registered.
    kind: 3
    flags: [action]
    fields:
      asset: {type: hash, history: asset, help: The id of the asset.}
      to: {type: address, history: address, help: The recipient.}
      amount: {type: amount, format: asset_amount, value: "p->amount, p->asset", help: The amount; more than zero.}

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
      issuer: {type: address, format: optional_address, help: The account that may issue it.}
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

api:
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
        symbol: symbol The symbol and the label as that entry alone shows them.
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
  asset show:
    call: asset.get
    help: show an asset
    args:
      ASSET: {type: asset, help: "a label such as BVC or GLD@gold, an id, or ISSUER/SYMBOL"}
    fields: {symbol: symbol, name: name, id: id, decimals: decimals, supply: supply, supply limit: supply_max,
      issuer: issuer, from chain: origin_name, id of that chain: origin_chain}
    example: BVC

errors:
  no_asset: {code: 12, text: asset does not exist}
  asset_exists: {code: 13, text: asset exists already}
  not_issuer: {code: 14, text: only the issuer may issue this asset}
  supply_max: {code: 15, text: asset's maximum supply would be exceeded}
  not_undelivered: {code: 243, text: "the contract has not paid this much to that address, or the address can spend it now; see `vtchain account holds`"}
