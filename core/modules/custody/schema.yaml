# SPDX-License-Identifier: Apache-2.0
help: >-
  Assets of outside ledgers, held in vaults of k of n operators. A fact about an outside ledger counts when k of
  the newest vault's operators have reported the same bytes. The issuer of every such asset is the address of 20
  zero bytes and a two, which has no key. Its supply and its waiting deposits always add up to what the vaults hold.
since: 2
uses: [bank, governance]
hooks: [holds, list_holds, invariants, check_rules, take_exit]
node: [monitor]
limits:
  VT_NETWORKS_MAX: 32
  VT_VAULTS_MAX: 64
  VT_OPERATORS_MAX: 15
  VT_OUTSIDE_KEY_MAX: 96
  VT_OUTSIDE_ID_MAX: 64
  VT_OUTSIDE_TEXT_MAX: 127
  VT_PAYOUT_COINS_MAX: 16
  VT_PAYOUT_SIGNATURE_MAX: 2048
  VT_SLOTS_MAX: 1000000
  VT_PAYOUTS_MAX: 1000

records:
  outside_network:
    help: An outside ledger.
    fields:
      name: {type: string, length: u8, min: 1, max: 32, check: vt_outside_text_is_good, help: Its name on this chain.}
      adapter: {type: string, length: u8, min: 1, max: 32, check: vt_outside_text_is_good, help: The plugin that operators use.}
      identity: {type: string, length: u8, min: 1, max: 64, check: vt_outside_text_is_good, help: Its CAIP-2 id.}
      model: {type: u8, enum: model, values: {coins: 1, accounts: 2}, help: Whether it has unspent outputs or balances.}
      addresses: {type: u8, enum: address_format, values: {any: 1, bitcoin: 2, ethereum: 3}, help: The form of its addresses.}
      prefix: {type: string, length: u8, max: 8, check: vt_outside_text_is_good, help: The prefix of its Bech32 addresses.}
      versions: {type: bytes, length: u8, max: 4, help: The first bytes of its Base58Check addresses.}
      depth: {type: u32, min: 1, max: 100000, help: The confirmations that make a transaction final.}
  vault_operator:
    help: An operator of a vault.
    fields:
      account: {type: address, help: Its account on this chain.}
      key: {type: bytes, length: u8, min: 1, max: VT_OUTSIDE_KEY_MAX, help: Its public key on the outside ledger.}
  operator_progress:
    help: How far an operator has read an outside ledger.
    fields:
      account: {type: address, help: The operator.}
      height: {type: u64, help: The last block whose events it has reported.}
      block: {type: hash, help: The id of that block; zero if unknown.}
      tip: {type: u64, help: The newest block that it had seen.}
      time_ms: {type: u64, help: When it said so; 0 if it never did.}
  operator_audit:
    help: An operator's last count of the vaults.
    fields:
      account: {type: address, help: The operator.}
      decimals: {type: u8, json: false, help: The asset's decimal places.}
      missing: {type: amount, format: decimal, value: "p->missing, p->decimals", help: What it did not find.}
      time_ms: {type: u64, help: When it said so.}
  operator_vote:
    help: What an operator says about one subject.
    fields:
      account: {type: address, help: The operator.}
      digest: {type: hash, help: The hash of its report.}
  operator_rate:
    help: The fee rate at which an operator would pay.
    fields:
      account: {type: address, help: The operator.}
      rate: {type: u64, help: The rate in the adapter's unit.}
  operator_signature:
    help: An operator's signature of a payout.
    fields:
      account: {type: address, help: The operator.}
      signature: {type: bytes, length: u16, min: 1, max: VT_PAYOUT_SIGNATURE_MAX, help: The signature.}
  outside_coin:
    help: An unspent output of a vault.
    fields:
      id: {type: bytes, length: u8, min: 1, max: VT_OUTSIDE_ID_MAX, help: The adapter's name for it.}
      slot: {type: u32, help: The slot that holds it.}
      units: {type: u64, help: Its amount in smallest units.}
  payout:
    help: A withdrawal, or a sweep into the newest vault.
    fields:
      owner: {type: address, help: The account that asked for it.}
      number: {type: u64, help: Its number on this chain.}
      state: {type: u8, enum: payout_state, values: {waiting: 1, started: 2, paid: 3, failed: 4, cancelled: 5}, help: How far it is.}
      network: {type: u32, help: The number of the network.}
      asset: {type: hash, help: The id of the asset.}
      symbol: {type: string, length: u8, max: VT_SYMBOL_MAX, help: Its symbol.}
      decimals: {type: u8, help: Its decimal places.}
      amount: {type: amount, format: decimal, value: "p->amount, p->decimals", help: What the recipient gets.}
      fee_max: {type: amount, format: decimal, value: "p->fee_max, p->decimals", help: What is locked for the fee.}
      fee: {type: amount, format: decimal, value: "p->fee, p->decimals", help: What the owner paid in the end.}
      to: {type: string, length: u8, max: VT_OUTSIDE_TEXT_MAX, help: The outside address; empty for a sweep.}
      reference: {type: string, length: u8, max: VT_OUTSIDE_TEXT_MAX, help: "The outside transaction, once it is final."}
      vault: {type: u32, help: The vault that pays.}
      to_vault: {type: u32, help: The vault that a sweep fills; 0 for a withdrawal.}
      rate: {type: u64, help: "The agreed fee rate, in the adapter's unit."}
      attempt: {type: u32, help: It grows whenever the outside transaction changes.}
      requested_ms: {type: u64, help: When it was asked for.}
      changed_ms: {type: u64, help: When its state or attempt last changed.}
      coins: {type: array, of: outside_coin, count: coin_count, length: u8, max: VT_PAYOUT_COINS_MAX, help: What every attempt spends.}
      rates: {type: array, of: operator_rate, count: rate_count, length: u8, max: VT_OPERATORS_MAX, help: The operators' approvals.}
      signatures: {type: array, of: operator_signature, count: signature_count, length: u8, max: VT_OPERATORS_MAX, help: Those of this attempt.}
  deposit:
    help: A deposit that is final on its outside ledger.
    fields:
      account: {type: address, help: The account that it is for.}
      number: {type: u64, help: Its number on this chain.}
      state: {type: u8, enum: deposit_state, values: {delayed: 1, credited: 2}, help: A pause or the daily limit delays it.}
      asset: {type: hash, help: The id of the asset.}
      symbol: {type: string, length: u8, max: VT_SYMBOL_MAX, help: Its symbol.}
      decimals: {type: u8, help: Its decimal places.}
      amount: {type: amount, format: decimal, value: "p->amount, p->decimals", help: The amount.}
      reference: {type: string, length: u8, max: VT_OUTSIDE_TEXT_MAX, help: The outside transaction.}
      time_ms: {type: u64, help: When enough operators had reported it.}

transactions:
  custody_network:
    help: Approve an outside ledger, as a governor. Only the depth of an existing one can change.
    kind: 57
    summary: "set the outside ledger {network}, read from block {from_block}"
    flags: [rehearsed]
    fields:
      network: {type: record, of: outside_network, help: The ledger.}
      from_block: {type: u64, help: The outside block after which operators start to read.}
  custody_vault:
    help: Approve a network's next vault, as a governor. Its operators take over.
    kind: 58
    summary: "give network {network} a vault for which {threshold} of these operators sign: {operators}"
    flags: [rehearsed]
    valid: p->threshold <= p->operator_count
    fields:
      network: {type: u32, help: The number of the network.}
      threshold: {type: u8, min: 2, max: VT_OPERATORS_MAX, help: How many operators must agree.}
      locator: {type: bytes, length: u8, max: VT_OUTSIDE_ID_MAX, help: "The vault's contract, if it has one."}
      operators: {type: array, of: vault_operator, count: operator_count, length: u8, max: VT_OPERATORS_MAX, help: The operators.}
  custody_asset:
    help: Approve an outside asset, as a governor. Only the fee and the limits of an existing one can change.
    kind: 59
    summary: "set outside asset {symbol} of network {network}, with the minimum {amount_min}, the withdrawal fee {withdrawal_fee} and the daily limit {daily_max}"
    flags: [rehearsed]
    fields:
      network: {type: u32, help: The number of the network.}
      symbol: {type: text, length: u8, min: 1, max: VT_SYMBOL_MAX, check: vt_symbol_is_good, help: Its symbol.}
      token: {type: string, length: u8, max: VT_OUTSIDE_TEXT_MAX, check: vt_outside_text_is_good, help: Its contract; empty for the network's coin.}
      decimals: {type: u8, max: 18, help: Its decimal places on the outside ledger.}
      amount_min: {type: amount, format: decimal, value: "p->amount_min, p->decimals", help: The smallest deposit or withdrawal.}
      withdrawal_fee: {type: amount, format: decimal, value: "p->withdrawal_fee, p->decimals", help: What a withdrawal locks at least for its fee.}
      daily_max: {type: amount, format: decimal, value: "p->daily_max, p->decimals", help: "The most that comes in, and that goes out, in a day (UTC); 0 for no limit."}
  custody_pause:
    help: Pause an outside asset's deposits and withdrawals. It takes one governor, or k operators. From rule version 3, a governor's pause is a proposal for 7 days after a resume.
    kind: 60
    summary: "pause outside asset {asset} again"
    flags: [rehearsed]
    fields:
      asset: {type: hash, history: asset, help: The id of the asset.}
      cause: {type: u8, enum: pause_cause, values: {by_hand: 1, reorganisation: 2, shortfall: 3}, help: Why.}
  custody_resume:
    help: Approve the end of a pause, as a governor.
    kind: 61
    summary: "resume outside asset {asset}, and read {rescan} blocks again"
    flags: [rehearsed]
    fields:
      asset: {type: hash, history: asset, help: The id of the asset.}
      rescan: {type: u32, help: How many outside blocks the operators read again.}
  custody_cover:
    help: Make good a loss of a paused asset, as a governor. It burns that much of the sender's balance.
    kind: 62
    flags: [rehearsed]
    fields:
      asset: {type: hash, history: asset, help: The id of the asset.}
      vault: {type: u32, help: The vault that lacks it.}
      amount: {type: amount, format: asset_amount, value: "p->amount, p->asset", help: The loss.}
      coin: {type: bytes, length: u8, max: VT_OUTSIDE_ID_MAX, help: "The lost coin, which has that amount; empty with accounts."}
  deposit_open:
    help: Ask the operators for an account's deposit address.
    kind: 63
    flags: [action, rehearsed]
    fields:
      network: {type: u32, help: The number of the network.}
      account: {type: address, history: address, help: The account that deposits go to.}
  withdraw:
    help: Lock an amount and its fee, to be paid on the outside ledger.
    kind: 64
    flags: [action, rehearsed]
    fields:
      asset: {type: hash, history: asset, help: The id of the asset.}
      amount: {type: amount, format: asset_amount, value: "p->amount, p->asset", help: What the recipient gets.}
      fee_max: {type: amount, format: asset_amount, value: "p->fee_max, p->asset", help: The most that the fee may be.}
      destination: {type: string, length: u8, min: 1, max: VT_OUTSIDE_TEXT_MAX, check: vt_outside_text_is_good, help: The outside address.}
  withdraw_cancel:
    help: Cancel a withdrawal that has not started, as its owner or a governor.
    kind: 65
    summary: "abandon payout {number} of {owner}"
    flags: [action, rehearsed]
    fields:
      owner: {type: address, history: address, help: Its owner.}
      number: {type: u64, help: Its number.}
  withdraw_raise:
    help: Raise the fee limit of one's own withdrawal or sweep.
    kind: 66
    flags: [action, rehearsed]
    fields:
      number: {type: u64, help: Its number.}
      asset: {type: hash, history: asset, help: The id of its asset.}
      fee_max: {type: amount, format: asset_amount, value: "p->fee_max, p->asset", help: The new limit.}
  custody_sweep:
    help: Move a vault's funds into the newest vault, as a governor or an operator. The sender pays the fee.
    kind: 67
    flags: [rehearsed]
    fields:
      asset: {type: hash, history: asset, help: The id of the asset.}
      vault: {type: u32, help: The vault. A governor may name the newest one to merge its largest coins.}
      fee_max: {type: amount, format: asset_amount, value: "p->fee_max, p->asset", help: The most that the fee may be.}
  report_address:
    help: Report the deposit address of a slot, as an operator.
    kind: 68
    flags: [rehearsed]
    fields:
      network: {type: u32, help: The number of the network.}
      slot: {type: u32, help: The slot.}
      destination: {type: string, length: u8, min: 1, max: VT_OUTSIDE_TEXT_MAX, check: vt_outside_text_is_good, help: The outside address.}
      memo: {type: string, length: u8, max: VT_OUTSIDE_TEXT_MAX, check: vt_outside_text_is_good, help: What a payment must quote.}
  report_deposit:
    help: Report a final deposit, as an operator.
    kind: 69
    flags: [rehearsed]
    fields:
      asset: {type: hash, history: asset, help: The id of the asset.}
      account: {type: address, history: address, help: The account of the slot.}
      slot: {type: u32, help: The slot that was paid.}
      amount: {type: amount, format: asset_amount, value: "p->amount, p->asset", help: What the vault received.}
      coin: {type: bytes, length: u8, min: 1, max: VT_OUTSIDE_ID_MAX, help: The adapter's name for the deposit.}
      reference: {type: string, length: u8, max: VT_OUTSIDE_TEXT_MAX, check: vt_outside_text_is_good, help: The outside transaction.}
  deposit_release:
    help: Credit a deposit that a pause or the daily limit has delayed. Anybody may send it.
    kind: 70
    flags: [rehearsed]
    fields:
      account: {type: address, history: address, help: The account that it is for.}
      number: {type: u64, help: Its number.}
  payout_approve:
    help: Approve a payout at a fee rate, or raise that rate, as an operator.
    kind: 71
    flags: [rehearsed]
    fields:
      owner: {type: address, help: Its owner.}
      number: {type: u64, help: Its number.}
      rate: {type: u64, min: 1, help: The rate in the adapter's unit.}
  payout_sign:
    help: Sign a payout, as an operator of the vault that pays.
    kind: 72
    flags: [rehearsed]
    fields:
      owner: {type: address, help: Its owner.}
      number: {type: u64, help: Its number.}
      attempt: {type: u32, help: The attempt that is signed.}
      outside_signature: {type: bytes, length: u16, min: 1, max: VT_PAYOUT_SIGNATURE_MAX, help: The signature.}
  report_payout:
    help: Report the final outcome of a payout, as an operator.
    kind: 73
    flags: [rehearsed]
    fields:
      owner: {type: address, history: address, help: Its owner.}
      number: {type: u64, help: Its number.}
      is_paid: {type: bool, help: Whether it took effect.}
      cost: {type: amount, format: decimal, value: "p->cost, 0", help: "What the vaults lost besides a withdrawal's amount, in smallest units."}
      coin: {type: bytes, length: u8, max: VT_OUTSIDE_ID_MAX, help: "The change, if there is any."}
      reference: {type: string, length: u8, max: VT_OUTSIDE_TEXT_MAX, check: vt_outside_text_is_good, help: The outside transaction.}
  report_progress:
    help: Record how far an operator has read an outside ledger.
    kind: 74
    flags: [rehearsed]
    fields:
      network: {type: u32, help: The number of the network.}
      resets: {type: u32, help: The network's count of resets when it started to read.}
      outside_height: {type: u64, help: The last block whose events it has reported.}
      outside_block: {type: hash, help: The id of that block.}
      tip: {type: u64, help: The newest block that it has seen.}
  report_audit:
    help: Report what the vaults lack of an asset, as an operator.
    kind: 75
    flags: [rehearsed]
    fields:
      asset: {type: hash, help: The id of the asset.}
      missing: {type: amount, format: asset_amount, value: "p->missing, p->asset", help: The shortfall; usually 0.}
  report_restore:
    help: Record that a restore may have undone payouts, as one operator or one governor. Nothing takes it back.
    since: 3
    kind: 76
    flags: [rehearsed]
    fields:
      network: {type: u32, help: The number of an operator's network. It does not matter for a governor.}

state:
  custody_motion: {help: A motion about custody., tag: 67, domain: VTC/custodymotion/1, key: {kind: u16}, like: motion}
  custody_counts:
    help: The last numbers that were given out.
    tag: 68
    domain: VTC/custodycounts/1
    default_zero: true
    fields:
      networks: {type: u32, help: That of a network.}
      deposits: {type: u64, help: That of a deposit.}
      payouts: {type: u64, help: That of a payout.}
  network:
    help: An outside ledger and its operators' progress.
    tag: 69
    domain: VTC/network/1
    key: {network: u32}
    ordered: true
    fields:
      number: {type: u32, help: "Its number, from 1."}
      ledger: {type: record, of: outside_network, help: What the governors approved.}
      vault: {type: u32, help: The number of its newest vault; 0 if it has none.}
      payouts: {type: u32, help: How many payouts have not ended.}
      resets: {type: u32, help: How often the operators were sent back to an earlier block.}
      height: {type: u64, help: The outside block that k operators have read.}
      progress: {type: array, of: operator_progress, count: progress_count, length: u8, max: VT_OPERATORS_MAX, help: "That of each operator, in the vault's order."}
  vault:
    help: A vault. All but the newest are retired, and still watched.
    tag: 70
    domain: VTC/vault/1
    key: {network: u32, number: u32}
    ordered: true
    fields:
      number: {type: u32, help: "Its number, from 1."}
      first_slot: {type: u32, help: Its own slot.}
      slot_count: {type: u32, help: How many slots it has.}
      terms: {type: record, of: tx_custody_vault, help: What the governors approved.}
  outside_asset:
    help: An outside asset, its limits and its reserves.
    tag: 71
    domain: VTC/outsideasset/1
    key: {asset: hash}
    ordered: true
    fields:
      asset: {type: hash, help: The id of the asset.}
      terms: {type: record, of: tx_custody_asset, help: What the governors approved.}
      paused: {type: u8, values: {"no": 0, by_hand: 1, reorganisation: 2, shortfall: 3}, help: Why it is paused.}
      pauses: {type: u32, help: How many pauses have ended.}
      held: {type: amount, format: decimal, value: "p->held, p->terms.decimals", help: "What the vaults should hold, with the payouts under way."}
      delayed: {type: amount, format: decimal, value: "p->delayed, p->terms.decimals", help: The part of it that is not credited yet.}
      missing: {type: amount, format: decimal, value: "p->missing, p->terms.decimals", help: The part of it that k operators did not find.}
      audited_ms: {type: u64, help: The time since which k operators have counted; 0 if they have not.}
      day: {type: u32, help: "The day of the next two sums, counted from 1970."}
      deposited: {type: amount, format: decimal, value: "p->deposited, p->terms.decimals", help: What was credited on that day.}
      withdrawn: {type: amount, format: decimal, value: "p->withdrawn, p->terms.decimals", help: What was asked for on that day.}
      audits: {type: array, of: operator_audit, count: audit_count, length: u8, max: VT_OPERATORS_MAX, help: The operators' last counts.}
  vault_funds:
    help: What one vault holds of an asset.
    tag: 72
    domain: VTC/vaultfunds/1
    key: {asset: hash, vault: u32}
    ordered: true
    fields:
      vault: {type: u32, help: The number of the vault.}
      decimals: {type: u8, help: The asset's decimal places.}
      available: {type: amount, format: decimal, value: "p->available, p->decimals", help: What no payout has taken.}
      taken: {type: amount, format: decimal, value: "p->taken, p->decimals", help: The sum of all that payouts ever took.}
  free_coin:
    help: A coin that no payout has taken. The rank is 2^64 - 1 less its amount, and the name is the SHA-256 of its id.
    tag: 73
    domain: VTC/freecoin/1
    key: {asset: hash, vault: u32, rank: u64, name: hash}
    ordered: true
    like: outside_coin
  deposit_slot:
    help: The account of a slot.
    tag: 74
    domain: VTC/depositslot/1
    key: {network: u32, slot: u32}
    fields:
      slot: {type: u32, help: The slot.}
      vault: {type: u32, help: Its vault.}
      account: {type: address, help: The account that its deposits go to.}
  new_slot: {help: A slot whose address the operators have not agreed on yet., tag: 75, domain: VTC/newslot/1, key: {network: u32, slot: u32}, ordered: true, like: deposit_slot}
  deposit_address:
    help: An account's newest deposit address.
    tag: 76
    domain: VTC/depositaddress/1
    key: {network: u32, account: address}
    fields:
      slot: {type: u32, help: Its slot.}
      vault: {type: u32, help: Its vault. Ask for a new address if this is not the newest.}
      address: {type: string, length: u8, max: VT_OUTSIDE_TEXT_MAX, help: The outside address; empty until the operators agree.}
      memo: {type: string, length: u8, max: VT_OUTSIDE_TEXT_MAX, help: What a payment must quote.}
  deposit_mark:
    help: A deposit that must not count again.
    tag: 77
    domain: VTC/depositmark/1
    key: {network: u32, coin: bytes}
    fields:
      number: {type: u64, help: Its number.}
  own_deposit: {help: A deposit of an account., tag: 78, domain: VTC/owndeposit/1, key: {account: address, number: u64}, ordered: true, like: deposit}
  late_deposit: {help: A deposit that is not credited yet., tag: 79, domain: VTC/latedeposit/1, key: {asset: hash, number: u64}, ordered: true, like: deposit}
  own_payout: {help: A payout of an account., tag: 80, domain: VTC/ownpayout/1, key: {owner: address, number: u64}, ordered: true, like: payout}
  open_payout: {help: A payout that has not ended., tag: 81, domain: VTC/openpayout/1, key: {network: u32, number: u64}, ordered: true, like: payout}
  ballot:
    help: The reports about one subject that too few operators share so far.
    tag: 82
    domain: VTC/custodyballot/1
    key: {subject: hash}
    fields:
      votes: {type: array, of: operator_vote, count: vote_count, length: u8, max: VT_OPERATORS_MAX, help: The latest of each operator.}
  last_resume: {help: The block time at which the last pause of an asset ended., since: 3, tag: 157, domain: VTC/lastresume/1, key: {asset: hash}, like: counter}
  custody_restore:
    help: The record that a restore may have undone payouts, whose signatures never expire.
    since: 3
    tag: 83
    domain: VTC/custodyrestore/1
    fields:
      sender: {type: address, help: The operator or governor who reported it.}
      time_ms: {type: u64, help: When it was reported.}

queries:
  networks: {entry: network, scan: [], help: List the outside ledgers.}
  vaults: {entry: vault, scan: [network], help: List the vaults of a network.}
  assets: {entry: outside_asset, scan: [], help: List the outside assets with their reserves.}
  asset: {entry: outside_asset, help: Look up an outside asset.}
  funds: {entry: vault_funds, scan: [asset], help: List what each vault holds of an asset.}
  coins: {entry: free_coin, scan: [asset, vault], help: "List the free coins of a vault, largest first."}
  slot: {entry: deposit_slot, help: Look up the account of a slot.}
  new_slots: {entry: new_slot, scan: [network], help: List the slots that wait for their addresses.}
  address: {entry: deposit_address, help: Look up an account's deposit address.}
  deposits: {entry: own_deposit, scan: [account], help: "List the deposits of an account, oldest first."}
  delayed: {entry: late_deposit, scan: [asset], help: List the deposits that are not credited yet.}
  payout: {entry: own_payout, help: Look up a withdrawal or a sweep.}
  payouts: {entry: own_payout, scan: [owner], help: "List the withdrawals and sweeps of an account, oldest first."}
  queue: {entry: open_payout, scan: [network], help: List the payouts of a network that have not ended.}
  restore: {entry: custody_restore, help: Look up whether a restore may have undone payouts.}

commands:
  settlement networks:
    call: custody.networks
    print: vt_cli_print_networks
    help: show the outside networks and how far their operators are
  settlement pause:
    send: custody_pause
    set: {cause: by_hand}
    help: pause an asset's deposits and withdrawals
    details: >-
      It takes one governor, or the threshold of the operators. From rule version 3, a governor's pause is a proposal
      for 7 days after a resume.
    args:
      ASSET: &asset {read: vt_cli_read_outside_asset, help: symbol of the outside asset}
    example: LTC --key alice
  settlement resume:
    send: custody_resume
    help: approve the end of a pause, as a governor
    args:
      ASSET: *asset
      --rescan: {type: count, default: "100", range: 0..10000000, help: outside blocks that the operators read again}
    example: LTC --key alice
  settlement restored:
    send: report_restore
    help: record that a restore may have undone payouts, as a governor
    details: >-
      All operators then ask for proof of relayed payouts, for ever. An operator sends this by itself if its node was
      restored. It needs rule version 3.
    args:
      --network: {type: count, default: "0", range: 0..32, help: "for an operator, the number of its network"}
    example: --key alice
  settlement release:
    send: deposit_release
    help: credit a deposit that a pause or the daily limit has delayed
    details: Anybody may send it. The operators do so by themselves while they run.
    args:
      ACCOUNT: {type: account, help: "the deposit's account: an address, or the name of a key"}
      NUMBER: {help: "number of the deposit, as `account holds` shows it"}
    example: alice 1 --key alice
  settlement cover:
    send: custody_cover
    help: make good a paused asset's loss, as a governor
    details: >-
      Burns the amount from the sender's balance, and removes it from the vault's books. The operators' logs name the
      loss.
    args:
      ASSET: *asset
      VAULT: &vault {read: vt_cli_read_vault, help: number of the vault}
      AMOUNT: {type: amount, help: the loss}
      --coin: {read: vt_cli_read_coin, value: HEX, help: "the lost coin, on a network with coins"}
    example: ETH 1 0.5 --key alice
  settlement sweep:
    send: custody_sweep
    help: move a vault's funds into the newest vault, as a governor
    details: The sender pays the outside fee in the asset. For the newest vault, it merges the 16 largest coins.
    args:
      ASSET: *asset
      VAULT: *vault
      --max-fee: {field: fee_max, read: vt_cli_read_fee_limit, value: AMOUNT,
        help: most that the outside fee may be; the asset's withdrawal fee by default}
    example: LTC 1 --key alice

errors:
  no_network: {code: 151, text: "there is no such outside network, or it has no vault yet; see `vtchain settlement networks`"}
  not_outside: {code: 152, text: "this is not an asset of an outside ledger; see `vtchain settlement reserves`"}
  not_operator: {code: 153, text: only the vault's operators may send this}
  custody_fixed: {code: 154, text: "that name or token is in use; only a network's depth and an asset's fee and limits can change"}
  bad_terms: {code: 155, text: "operators and their keys must differ, a token must be an address of its network, and the smallest amount must be above zero"}
  custody_full: {code: 156, text: "a limit of custody is reached: 32 networks, or in one of them 64 vaults, 1,000,000 slots or 1,000 open payouts"}
  asset_paused: {code: 157, text: "deposits and withdrawals of this asset are paused; see `vtchain settlement reserves`"}
  not_paused: {code: 158, text: this asset is not paused}
  bad_destination: {code: 159, text: "the outside address has a wrong checksum, or is not one of this network"}
  dust: {code: 160, text: "the amount is below the asset's minimum; see `vtchain settlement reserves --json`"}
  low_outside_fee: {code: 161, text: "the fee limit is below the asset's withdrawal fee, or not above the payout's present limit"}
  daily_limit: {code: 162, text: "the asset's daily limit is reached; try a smaller amount, or again after 00:00 UTC"}
  no_payout: {code: 163, text: "there is no such withdrawal, or it is past this step"}
  vault_short: {code: 164, text: the vault's free funds do not cover this now}
  reported: {code: 165, text: this is reported or settled already}
  bad_report: {code: 166, text: the report contradicts what the chain knows}
  adapter_not_listed: {code: 167, text: "the network's adapter is not in chain.settlements; governors can add it with `vtchain chain set`"}
