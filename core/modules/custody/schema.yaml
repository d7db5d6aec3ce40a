# SPDX-License-Identifier: Apache-2.0
help: >-
  Assets of outside ledgers, held in vaults of k of n operators. A fact about an outside ledger counts when k of
  the newest vault's operators have reported the same bytes. The issuer of every such asset is the address of 20
  zero bytes and a two, which has no key. Its supply and its waiting deposits always add up to what the vaults hold and its uncovered debts.
since: 2
uses: [bank, governance]
hooks: [holds, list_holds, invariants, check_rules, take_exit]
node: [monitor, process]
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
  VT_BATCH_MAX: 250
  VT_CHANGE_MAX: 4
  VT_PROBLEM_MAX: 200
  VT_STRAYS_MAX: 10000
  VT_NOTES_MAX: 10000
  VT_OUTSIDE_COST_MAX: 1000000000000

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
      state: {type: u8, enum: deposit_state, values: {delayed: 1, credited: 2, undone: 3}, help: "A pause or the daily limit delays it, and a reorganisation undoes it."}
      asset: {type: hash, help: The id of the asset.}
      symbol: {type: string, length: u8, max: VT_SYMBOL_MAX, help: Its symbol.}
      decimals: {type: u8, help: Its decimal places.}
      amount: {type: amount, format: decimal, value: "p->amount, p->decimals", help: The amount.}
      reference: {type: string, length: u8, max: VT_OUTSIDE_TEXT_MAX, help: The outside transaction.}
      time_ms: {type: u64, help: When enough operators had reported it.}
  payout_number:
    help: An element of a list of payouts.
    fields:
      number: {type: u64, help: The number of the payout.}
  operator_check:
    help: What an operator found when it checked a vault or an asset.
    fields:
      account: &operator {type: address, help: The operator.}
      problem: &problem {type: string, length: u8, max: VT_PROBLEM_MAX, check: vt_utf8_is_plain, help: What is wrong; empty if nothing is.}
  outside_costs:
    help: The parts of an outside fee, in smallest units.
    fields:
      rate: {type: u64, help: "The fee rate, in the adapter's unit."}
      base: {type: u64, max: VT_OUTSIDE_COST_MAX, help: For a transaction.}
      input: {type: u64, max: VT_OUTSIDE_COST_MAX, help: For each coin that it spends.}
      output: {type: u64, max: VT_OUTSIDE_COST_MAX, help: For each recipient and each coin of change.}
  operator_costs:
    help: An operator's last quote of the outside fees.
    fields:
      account: *operator
      costs: {type: record, of: outside_costs, help: The quote.}
      time_ms: &said {type: u64, help: When it said so.}
  operator_balance:
    help: What an operator last read from the outside ledger, in smallest units.
    fields:
      account: *operator
      found: &found {type: amount, format: decimal, value: "p->found, 0", help: What the vaults hold.}
      surplus: &surplus {type: amount, format: decimal, value: "p->surplus, 0", help: The part of it that nothing explains.}
      outside_height: &checked {type: u64, help: The outside block up to which it has made sure that it missed no event.}
      time_ms: *said
  stray:
    help: Funds in a vault that were not credited, because they are too small, of an unlisted token, or for no account.
    fields:
      network: &network {type: u32, help: The number of the network.}
      account: {type: address, format: optional_address, help: "The account that may claim it, if there is one."}
      number: {type: u64, help: Its number among the deposits.}
      vault: {type: u32, help: The vault that holds it.}
      slot: &slot {type: u32, help: The slot that was paid.}
      token: &token {type: string, length: u8, max: VT_OUTSIDE_TEXT_MAX, check: vt_outside_text_is_good, help: The contract; empty for the network's coin.}
      units: &units {type: amount, format: decimal, value: "p->units, 0", help: The amount in smallest units.}
      coin: {type: bytes, length: u8, max: VT_OUTSIDE_ID_MAX, help: The adapter's name for it.}
      reference: &reference {type: string, length: u8, max: VT_OUTSIDE_TEXT_MAX, check: vt_outside_text_is_good, help: The outside transaction.}
      time_ms: {type: u64, help: When enough operators had reported it.}

transactions:
  custody_network:
    help: Approve an outside ledger, as a governor. Once its vault is proven, only its depth and, from rule version 3, its first block and its address versions can change.
    kind: 57
    says: ["vote/voted for the outside ledger {network.name}", "投票赞成接入外部账本{network.name}"]
    summary: "set the outside ledger {network}, read from block {from_block}"
    flags: [rehearsed]
    fields:
      network: {type: record, of: outside_network, help: The ledger.}
      from_block: {type: u64, help: The outside block after which operators start to read.}
  custody_vault:
    help: Approve a network's next vault, as a governor. Its operators take over, from rule version 3 once all of them have proven their keys.
    kind: 58
    says: ["vote/voted for a new vault on outside ledger {network}", "投票赞成在外部账本 {network} 上设立新金库"]
    summary: "give network {network} a vault for which {threshold} of these operators sign: {operators}"
    flags: [rehearsed]
    valid: p->threshold <= p->operator_count
    fields:
      network: {type: u32, help: The number of the network.}
      threshold: {type: u8, min: 2, max: VT_OPERATORS_MAX, help: How many operators must agree.}
      locator: {type: bytes, length: u8, max: VT_OUTSIDE_ID_MAX, help: "The vault's contract, if it has one."}
      operators: {type: array, of: vault_operator, count: operator_count, length: u8, max: VT_OPERATORS_MAX, help: The operators.}
  custody_asset:
    help: Approve an outside asset, as a governor. From rule version 3, it opens once the operators have checked it. Only the fee and the limits of one that holds funds can change.
    kind: 59
    says: ["vote/voted for the terms of the outside asset {symbol}", "投票赞成外部资产{symbol}的条款"]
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
    says: ["vote/voted to pause deposits and withdrawals of {asset}", "投票赞成暂停 {asset} 的充值和提现"]
    summary: "pause outside asset {asset} again"
    flags: [rehearsed]
    fields:
      asset: {type: hash, history: asset, help: The id of the asset.}
      cause: {type: u8, enum: pause_cause, values: {by_hand: 1, reorganisation: 2, shortfall: 3}, help: Why.}
  custody_resume:
    help: Approve the end of a pause, as a governor.
    kind: 61
    says: ["vote/voted to resume deposits and withdrawals of {asset}", "投票赞成恢复 {asset} 的充值和提现"]
    summary: "resume outside asset {asset}, and read {rescan} blocks again"
    flags: [rehearsed]
    fields:
      asset: {type: hash, history: asset, help: The id of the asset.}
      rescan: {type: u32, help: How many outside blocks the operators read again.}
  custody_cover:
    help: Make good a loss of a paused asset, as a governor. It burns that much of the sender's balance.
    kind: 62
    says: ["cover/covered a loss of {amount}", "弥补 {amount} 的损失"]
    flags: [rehearsed]
    fields:
      asset: {type: hash, history: asset, help: The id of the asset.}
      vault: {type: u32, help: The vault that lacks it.}
      amount: {type: amount, format: asset_amount, value: "p->amount, p->asset", help: The loss.}
      coin: {type: bytes, length: u8, max: VT_OUTSIDE_ID_MAX, help: "The lost coin, which has that amount; empty with accounts."}
  deposit_open:
    help: Ask the operators for an account's deposit address.
    kind: 63
    says: ["request/requested a deposit address for {account}", "为 {account} 申请充值地址"]
    flags: [action, rehearsed]
    fields:
      network: {type: u32, help: The number of the network.}
      account: {type: address, history: address, help: The account that deposits go to.}
  withdraw:
    help: Lock an amount and its fee, to be paid on the outside ledger.
    kind: 64
    says: ["request/requested a withdrawal of {amount} to {destination}", "申请向{destination}提现 {amount}"]
    flags: [action, rehearsed]
    fields:
      asset: {type: hash, history: asset, help: The id of the asset.}
      amount: {type: amount, format: asset_amount, value: "p->amount, p->asset", help: What the recipient gets.}
      fee_max: {type: amount, format: asset_amount, value: "p->fee_max, p->asset", help: The most that the fee may be.}
      destination: {type: string, length: u8, min: 1, max: VT_OUTSIDE_TEXT_MAX, check: vt_outside_text_is_good, help: The outside address.}
  withdraw_cancel:
    help: Cancel a withdrawal that has not started, as its owner or a governor. During a pause, the governors can end one that can never be mined.
    kind: 65
    says: ["ask/asked to cancel payout {number}{flows}", "申请取消付款 {number}{flows}"]
    summary: "abandon payout {number} of {owner}"
    flags: [action, rehearsed]
    fields:
      owner: {type: address, history: address, help: Its owner.}
      number: {type: u64, help: Its number.}
  withdraw_raise:
    help: Raise the fee limit of one's own withdrawal or sweep.
    kind: 66
    says: ["raise/raised the fee limit of withdrawal {number} to {fee_max}", "将提现 {number} 的手续费上限提高到 {fee_max}"]
    flags: [action, rehearsed]
    fields:
      number: {type: u64, help: Its number.}
      asset: {type: hash, history: asset, help: The id of its asset.}
      fee_max: {type: amount, format: asset_amount, value: "p->fee_max, p->asset", help: The new limit.}
  custody_sweep:
    help: Move a vault's funds into the newest vault, as a governor or an operator. The sender pays the fee.
    kind: 67
    says: ["request/requested a sweep of {asset} from vault {vault}", "申请归集金库 {vault} 中的 {asset}"]
    flags: [rehearsed]
    fields:
      asset: {type: hash, history: asset, help: The id of the asset.}
      vault: {type: u32, help: The vault. A governor may name the newest one to merge its largest coins.}
      fee_max: {type: amount, format: asset_amount, value: "p->fee_max, p->asset", help: The most that the fee may be.}
  report_address:
    help: Report the deposit address of a slot, as an operator.
    kind: 68
    says: ["report/reported a deposit address", "报告充值地址"]
    flags: [rehearsed]
    fields:
      network: {type: u32, help: The number of the network.}
      slot: {type: u32, help: The slot.}
      destination: {type: string, length: u8, min: 1, max: VT_OUTSIDE_TEXT_MAX, check: vt_outside_text_is_good, help: The outside address.}
      memo: {type: string, length: u8, max: VT_OUTSIDE_TEXT_MAX, check: vt_outside_text_is_good, help: What a payment must quote.}
  report_deposit:
    help: Report a final deposit, as an operator.
    kind: 69
    says: ["confirm/confirmed a deposit of {amount} for {account}", "确认 {account} 的一笔 {amount} 充值"]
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
    says: ["release/released deposit {number} of {account}{flows}", "放行 {account} 的充值 {number}{flows}"]
    flags: [rehearsed]
    fields:
      account: {type: address, history: address, help: The account that it is for.}
      number: {type: u64, help: Its number.}
  debt_settle:
    help: >-
      Collect the debt of an undone deposit from its account's balance, or cover it. To cover it, the sender burns the whole
      debt from its own balance, and becomes its creditor. Anybody may do either.
    since: 4
    kind: 221
    says:
      act=collect: ["collect/collected the debt of deposit {number} from {account}", "向 {account} 追收充值 {number} 的欠款"]
      act=cover: ["cover/covered the debt of deposit {number} of {account}{flows}", "代偿 {account} 的充值 {number} 的欠款{flows}"]
    flags: [rehearsed]
    fields:
      act: {type: u8, enum: debt_act, values: {collect: 1, cover: 2}, help: The action.}
      account: {type: address, history: address, help: The account of the deposit.}
      number: {type: u64, help: The number of the deposit.}
  payout_approve:
    help: Approve a payout at a fee rate, or raise that rate, as an operator.
    kind: 71
    says: ["approve/approved payout {number}", "批准付款 {number}"]
    flags: [rehearsed]
    fields:
      owner: {type: address, help: Its owner.}
      number: {type: u64, help: Its number.}
      rate: {type: u64, min: 1, help: The rate in the adapter's unit.}
  payout_sign:
    help: Sign a payout, as an operator of the vault that pays.
    kind: 72
    says: ["sign/signed payout {number}", "签署付款 {number}"]
    flags: [rehearsed]
    fields:
      owner: {type: address, help: Its owner.}
      number: {type: u64, help: Its number.}
      attempt: {type: u32, help: The attempt that is signed.}
      outside_signature: {type: bytes, length: u16, min: 1, max: VT_PAYOUT_SIGNATURE_MAX, help: The signature.}
  report_payout:
    help: Report the final outcome of a payout, as an operator.
    kind: 73
    says:
      is_paid: ["report/reported that payout {number} was paid", "报告付款 {number} 已付出"]
      else: ["report/reported that payout {number} was not paid", "报告付款 {number} 未付出"]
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
    says: ["report/reported having read outside ledger {network} up to block {outside_height}", "报告外部账本 {network} 已读到区块 {outside_height}"]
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
    says:
      missing: ["report/reported that the vaults lack {missing}", "报告金库短缺 {missing}"]
      # A light node cannot read the amount and comes here too, so this does not say that nothing is missing.
      else: ["report/reported a check of the vaults' {asset}", "报告对金库中 {asset} 的核查"]
    flags: [rehearsed]
    fields:
      asset: {type: hash, help: The id of the asset.}
      missing: {type: amount, format: asset_amount, value: "p->missing, p->asset", help: The shortfall; usually 0.}
  report_restore:
    help: Record that a restore may have undone payouts, as one operator or one governor. Nothing takes it back.
    since: 3
    kind: 76
    says: ["report/reported a restore from a backup", "报告节点从备份恢复"]
    flags: [rehearsed]
    fields:
      network: {type: u32, help: The number of an operator's network. It does not matter for a governor.}
  report_vault:
    help: Report that an operator of a proposed vault can sign for it, or why not.
    since: 3
    kind: 170
    says:
      problem: ["report/reported a problem with a proposed vault", "报告拟设金库存在问题"]
      else: ["confirm/confirmed a proposed vault", "确认拟设的金库"]
    flags: [rehearsed]
    fields:
      network: *network
      revision: &revision {type: u32, help: The revision of the proposal that was checked.}
      destination: {type: string, length: u8, max: VT_OUTSIDE_TEXT_MAX, check: vt_outside_text_is_good, help: "An address of the vault, unless there is a problem."}
      problem: *problem
  report_asset:
    help: Report that the outside ledger confirms the terms of a new asset, or why not, as an operator.
    since: 3
    kind: 171
    says:
      problem: ["report/reported a problem with a new outside asset", "报告新的外部资产存在问题"]
      else: ["confirm/confirmed a new outside asset", "确认新的外部资产"]
    flags: [rehearsed]
    fields:
      asset: &asset_id {type: hash, help: The id of the asset.}
      revision: *revision
      problem: *problem
  report_addresses:
    help: Report the deposit address of a slot together with one that takes plain transfers, as an operator.
    since: 3
    kind: 172
    says: ["report/reported a pair of deposit addresses", "报告一对充值地址"]
    flags: [rehearsed]
    fields:
      named: {type: record, of: tx_report_address, help: The slot and its first address.}
      plain: {type: string, length: u8, min: 1, max: VT_OUTSIDE_TEXT_MAX, check: vt_outside_text_is_good, help: The address that needs no memo.}
  report_stray:
    help: Report final funds that cannot be credited, as an operator.
    since: 3
    kind: 173
    says: ["report/reported a deposit that cannot be credited", "报告一笔无法入账的充值"]
    flags: [rehearsed]
    fields:
      network: *network
      slot: *slot
      token: *token
      units: *units
      coin: {type: bytes, length: u8, min: 1, max: VT_OUTSIDE_ID_MAX, help: The adapter's name for them.}
      reference: *reference
  stray_assign:
    help: Approve the account that may claim stray funds without an owner, or a vault's surplus, as a governor.
    since: 3
    kind: 174
    says: ["vote/voted to assign unclaimed outside funds to {account}", "投票赞成将无人认领的外部资金指派给 {account}"]
    summary: "let {account} claim stray deposit {number} of network {network} or, for number 0, {units} units of the surplus of vault {vault}"
    flags: [rehearsed]
    fields:
      network: *network
      number: {type: u64, help: The number of the stray deposit; 0 for a surplus on a ledger with accounts.}
      account: {type: address, history: address, help: The account.}
      vault: {type: u32, help: The vault that holds the surplus.}
      token: *token
      units: *units
  stray_claim:
    help: Credit one's stray deposit, or return it to an outside address. Anybody may credit one that has become an ordinary deposit.
    since: 3
    kind: 175
    says:
      destination: ["request/requested the return of stray deposit {number} to {destination}", "申请将待认领充值 {number} 退回{destination}"]
      else: ["credit/credited stray deposit {number} to {account}{flows}", "将待认领充值 {number} 记入 {account}{flows}"]
    flags: [action, rehearsed]
    fields:
      network: *network
      account: {type: address, history: address, help: The account that may claim it.}
      number: {type: u64, help: Its number.}
      destination: {type: string, length: u8, max: VT_OUTSIDE_TEXT_MAX, check: vt_outside_text_is_good, help: The outside address; empty to keep the funds.}
      units: {type: amount, format: decimal, value: "p->units, 0", help: "What the recipient gets, in smallest units. An unlisted token leaves whole."}
      fee_max: {type: amount, format: decimal, value: "p->fee_max, 0", help: "The most that the fee may be, in smallest units. For an unlisted token, it is paid in the network's coin."}
  report_note:
    help: Say why a deposit or a payout is not final yet, as one operator. It moves no funds.
    since: 3
    kind: 176
    says: ["report/reported the progress of a deposit or payout", "报告充值或付款的进展"]
    flags: [rehearsed]
    fields:
      network: *network
      account: {type: address, help: "The slot's account, or the payout's owner."}
      slot: {type: u32, help: The slot of a deposit; 0 for a payout.}
      name: {type: bytes, length: u8, min: 1, max: VT_OUTSIDE_ID_MAX, help: "The adapter's name for a deposit, or a payout's number in 8 little-endian bytes."}
      reason: {type: u8, enum: note_reason, values: {ended: 1, in_mempool: 2, confirming: 3, uncollected: 4, fee_too_low: 5, no_gas: 6, unpayable: 7, held: 8, undone: 9}, help: "Why it waits; `ended` removes the note."}
      token: *token
      units: *units
      outside_height: {type: u64, help: The outside block that has it; 0 if none has.}
      reference: *reference
      problem: *problem
  report_costs:
    help: Quote the present outside fees of an asset with coins, as an operator.
    since: 3
    kind: 177
    says: ["quote/quoted the outside fees of {asset}", "报告 {asset} 的外部手续费"]
    flags: [rehearsed]
    valid: p->costs.rate > 0
    fields:
      asset: *asset_id
      costs: {type: record, of: outside_costs, help: The quote.}
  batch_start:
    help: Approve the next batch of withdrawals, or the merges that the first of them needs, as an operator.
    since: 3
    kind: 178
    says: ["approve/approved a batch of withdrawals of {asset}", "批准一批 {asset} 提现"]
    flags: [rehearsed]
    fields:
      asset: *asset_id
      through: {type: u64, help: The last payout that the operator has checked.}
      refused: {type: array, of: payout_number, count: refused_count, length: u8, max: VT_BATCH_MAX, help: "Those that can never be made, oldest first."}
  report_batch:
    help: Report that a batch is final, as an operator.
    since: 3
    kind: 179
    says: ["report/reported that batch {number} of withdrawals is final", "报告批量提现 {number} 已最终确认"]
    flags: [rehearsed]
    fields:
      number: {type: u64, help: Its number.}
      cost: &cost {type: u64, help: "The miners' fee, in smallest units."}
      change: &change {type: array, of: outside_coin, count: change_count, length: u8, max: VT_CHANGE_MAX, help: The coins that it paid to the vaults.}
      reference: *reference
  report_spend:
    help: Report a final transaction that spent free coins, such as a payout that a restore has undone, as an operator. What it does not explain is a shortfall.
    since: 3
    kind: 180
    says: ["report/reported an unplanned spend of {asset} from vault {vault}", "报告金库 {vault} 有一笔计划外的 {asset} 支出"]
    flags: [rehearsed]
    valid: p->coin_count > 0
    fields:
      asset: *asset_id
      vault: {type: u32, help: The vault that held the coins.}
      coins: {type: array, of: outside_coin, count: coin_count, length: u8, max: VT_PAYOUT_COINS_MAX, help: The coins.}
      paid: {type: array, of: payout_number, count: paid_count, length: u8, max: VT_BATCH_MAX, help: The waiting withdrawals that it has paid.}
      cost: *cost
      change: *change
      reference: *reference
  payout_boost:
    help: Add to the fee limit of anybody's payout. What the fee does not take goes to the payout's owner.
    since: 3
    kind: 181
    says: ["add/added {amount} to the fee limit of payout {number} of {owner}", "为 {owner} 的付款 {number} 追加 {amount} 手续费上限"]
    flags: [action, rehearsed]
    fields:
      owner: {type: address, history: address, help: Its owner.}
      number: {type: u64, help: Its number.}
      asset: {type: hash, history: asset, help: The id of its asset.}
      amount: {type: amount, format: asset_amount, value: "p->amount, p->asset", help: What is added.}
  report_balance:
    help: Report what the vaults hold of an asset, as an operator.
    since: 3
    kind: 182
    says: ["report/reported the vaults' balance of {asset}", "报告金库的 {asset} 余额"]
    flags: [rehearsed]
    fields:
      asset: *asset_id
      found: *found
      surplus: *surplus
      outside_height: *checked
  report_undone:
    help: Report that a reorganisation has removed a recent deposit, as an operator. It is taken back if its asset is paused and its account has the funds.
    since: 3
    kind: 183
    says: ["report/reported that the outside ledger has undone deposit {number}", "报告充值 {number} 被外部账本回滚"]
    flags: [rehearsed]
    fields:
      network: *network
      number: {type: u64, help: The number of the deposit.}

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
  late_deposit: {help: A deposit that is not credited yet. Its amount is the part that still waits., tag: 79, domain: VTC/latedeposit/1, key: {asset: hash, number: u64}, ordered: true, like: deposit}
  deposit_debt:
    help: What an account still owes of a deposit that was undone after it had spent it.
    since: 4
    tag: 244
    domain: VTC/depositdebt/1
    key: {asset: hash, account: address, number: u64}
    ordered: true
    fields:
      account: {type: address, help: The debtor.}
      number: {type: u64, help: The number of the deposit.}
      asset: {type: hash, help: The id of the asset.}
      decimals: {type: u8, json: false, help: Its decimal places.}
      amount: {type: amount, format: decimal, value: "p->amount, p->decimals", help: What is owed.}
      creditor: {type: address, format: optional_address, help: The account that has covered it; none while the reserves lack it.}
  uncovered_debt:
    help: The sum of an asset's debts that nobody has covered. Its supply exceeds its reserves by this much.
    since: 4
    tag: 245
    domain: VTC/uncovereddebt/1
    key: {asset: hash}
    default_zero: true
    fields:
      units: {type: amount, help: The sum.}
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
  network_tally:
    help: The counters of a network. Those of number 0 count the proposals of assets.
    since: 3
    tag: 84
    domain: VTC/networktally/1
    key: {network: u32}
    default_zero: true
    fields:
      from_block: {type: u64, help: The first block that the governors last named.}
      revisions: {type: u32, help: How many vaults were proposed.}
      strays: {type: u32, help: How many stray deposits it lists.}
      notes: {type: u32, help: How many notes it has.}
  vault_proposal:
    help: A vault whose operators have not all proven their keys. Unless it is a network's first, it lapses after 7 days.
    since: 3
    tag: 85
    domain: VTC/vaultproposal/1
    key: {network: u32}
    fields:
      number: {type: u32, help: The number that the vault gets.}
      revision: {type: u32, help: It grows with each proposal.}
      proposed_ms: &proposed {type: u64, help: When the governors approved it.}
      terms: {type: record, of: tx_custody_vault, help: What they approved.}
      checks: &checks {type: array, of: operator_check, count: check_count, length: u8, max: VT_OPERATORS_MAX, help: The operators' findings.}
  asset_proposal:
    help: An outside asset that is not open, because too few operators have confirmed its terms.
    since: 3
    tag: 86
    domain: VTC/assetproposal/1
    key: {asset: hash}
    ordered: true
    fields:
      asset: *asset_id
      revision: {type: u32, help: It grows with each change of the terms.}
      proposed_ms: *proposed
      checks: *checks
  slot_address:
    help: The addresses of a slot.
    since: 3
    tag: 87
    domain: VTC/slotaddress/1
    key: {network: u32, slot: u32}
    fields:
      address: {type: string, length: u8, max: VT_OUTSIDE_TEXT_MAX, help: The outside address.}
      memo: {type: string, length: u8, max: VT_OUTSIDE_TEXT_MAX, help: What a payment to it must quote.}
      plain: {type: string, length: u8, max: VT_OUTSIDE_TEXT_MAX, help: The address that takes plain transfers; empty if the vault has none.}
  open_stray: {help: A stray deposit that can be claimed., since: 3, tag: 88, domain: VTC/openstray/1, key: {network: u32, account: address, number: u64}, ordered: true, like: stray}
  returned_stray: {help: The unlisted token that a payout pays in place of its amount., since: 3, tag: 89, domain: VTC/returnedstray/1, key: {payout: u64}, like: stray}
  outside_note:
    help: What one operator sees of a deposit or a payout that is not final.
    since: 3
    tag: 90
    domain: VTC/outsidenote/1
    key: {network: u32, account: address, slot: u32, name: bytes}
    ordered: true
    fields:
      note: {type: record, of: tx_report_note, help: What it said.}
      reporter: *operator
      seen_ms: {type: u64, help: When an operator first saw these funds.}
      time_ms: *said
  asset_costs:
    help: The operators' quotes of an asset's outside fees. Each counts for two hours.
    since: 3
    tag: 91
    domain: VTC/assetcosts/1
    key: {asset: hash}
    fields:
      quotes: {type: array, of: operator_costs, count: quote_count, length: u8, max: VT_OPERATORS_MAX, help: The latest of each operator.}
  asset_balance:
    help: What the operators have read from the outside ledger about an asset, in smallest units.
    since: 3
    tag: 92
    domain: VTC/assetbalance/1
    key: {asset: hash}
    fields:
      found: *found
      surplus: *surplus
      time_ms: {type: u64, help: The time since which k operators have reported; 0 if they have not.}
      reports: {type: array, of: operator_balance, count: report_count, length: u8, max: VT_OPERATORS_MAX, help: The latest of each operator.}
  payout_batch:
    help: A payout of the issuer's address that pays several withdrawals in one outside transaction.
    since: 3
    tag: 93
    domain: VTC/payoutbatch/1
    key: {number: u64}
    fields:
      count: {type: u32, help: How many withdrawals it pays.}
      change_count: {type: u32, help: Into how many coins its change is split.}
      fee_locked: {type: u64, help: "The sum of their fee limits, which applies from the next higher rate on."}
  batch_item:
    help: A withdrawal in a batch.
    since: 3
    tag: 94
    domain: VTC/batchitem/1
    key: {batch: u64, number: u64}
    ordered: true
    fields:
      owner: {type: address, help: Its owner.}
      number: {type: u64, help: Its number.}
      units: {type: u64, help: Its amount in smallest units.}
      to: {type: string, length: u8, max: VT_OUTSIDE_TEXT_MAX, help: The outside address.}
  batch_of: {help: The batch that a withdrawal is in., since: 3, tag: 95, domain: VTC/batchof/1, key: {number: u64}, like: payout_number}
  recent_payout:
    help: A paid payout, kept for at least 7 days so that it can be sent again after a reorganisation.
    since: 3
    tag: 96
    domain: VTC/recentpayout/1
    key: {network: u32, number: u64}
    ordered: true
    fields:
      payout: {type: record, of: payout, help: "The payout, with the fee that was paid as its limit."}
      change: *change
      height: &near {type: u64, help: The outside block that k operators had read when it was reported.}
  recent_deposit:
    help: A deposit or a stray one, kept for at least 7 days so that it can be taken back after a reorganisation.
    since: 3
    tag: 97
    domain: VTC/recentdeposit/1
    key: {network: u32, number: u64}
    ordered: true
    fields:
      deposit: {type: record, of: stray, help: What has arrived.}
      height: *near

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
  mark: {entry: deposit_mark, help: Look up whether a deposit or a coin of change has been booked.}
  deposits: {entry: own_deposit, scan: [account], help: "List the deposits of an account, oldest first."}
  delayed: {entry: late_deposit, scan: [asset], help: List the deposits that are not credited yet.}
  debts: {entry: deposit_debt, scan: [asset], help: List the debts of undone deposits.}
  payout: {entry: own_payout, help: Look up a withdrawal or a sweep.}
  payouts: {entry: own_payout, scan: [owner], help: "List the withdrawals and sweeps of an account, oldest first."}
  queue: {entry: open_payout, scan: [network], help: List the payouts of a network that have not ended.}
  restore: {entry: custody_restore, help: Look up whether a restore may have undone payouts.}
  vault_proposal: {entry: vault_proposal, help: Look up the vault that waits for its operators' proofs.}
  tally: {entry: network_tally, help: Look up the counters of a network and its first block.}
  asset_proposals: {entry: asset_proposal, scan: [], help: List the outside assets that wait for the operators' checks.}
  slot_address: {entry: slot_address, help: Look up the addresses of a slot.}
  strays: {entry: open_stray, scan: [network], help: List the stray deposits of a network.}
  own_strays: {entry: open_stray, scan: [network, account], help: List the stray deposits of an account.}
  returned_stray: {entry: returned_stray, help: Look up the unlisted token that a payout returns.}
  notes: {entry: outside_note, scan: [network], help: List what the operators see on its way.}
  costs: {entry: asset_costs, help: Look up the operators' quotes of an asset's outside fees.}
  balance: {entry: asset_balance, help: Look up what the operators have found in the vaults.}
  batch: {entry: payout_batch, help: Look up a batch.}
  batch_items: {entry: batch_item, scan: [batch], help: List the withdrawals of a batch.}
  batch_of: {entry: batch_of, help: Look up the batch of a withdrawal.}
  recent_payouts: {entry: recent_payout, scan: [network], help: List the payouts that were paid lately.}
  recent_deposits: {entry: recent_deposit, scan: [network], help: List the deposits that arrived lately.}

api:
  own:
    custody.networks custody.assets custody.asset custody.costs custody.quote: public
    custody.address custody.deposits custody.own_strays: account
    custody.payout custody.payouts: owner
    custody.waiting: address
    custody.slot_address: check:slot
  params:
    balance_units: {type: string, max: 39, help: "a balance in the asset's smallest units, as a string"}
    scan_count: {type: integer, wire: count, min: 1, max: 200, default: 50, help: "the size of a page, 1 to 200"}
  methods:
    custody.quote:
      help: Returns what a withdrawal of `units` would cost now, or one of the asset's minimum. With `balance_units`, it keeps within that balance.
      compute: state
      params: asset [units] [balance_units]
      result:
        asset: hash The id of the asset.
        symbol: string Its symbol.
        decimals: number Its decimal places.
        amount amount_min: decimal The amount that is quoted, and the smallest one.
        live: bool Whether the operators have quoted the outside fees. Otherwise each fee below is the asset's withdrawal fee, which is exact on a ledger with accounts.
        fee: decimal The fee of a transaction of its own, with its merges. In a batch it pays less.
        fee_limit: decimal The suggested `fee_max`. It is twice the fee and at least the asset's withdrawal fee, or less if the balance allows no more.
        fee_limit_min: decimal The lowest `fee_max` with which it starts now.
        rate coins merges: number The fee rate in the adapter's unit, the coins that it spends, and the merges that come first. Each is 0 if it does not apply.
        costs?: outside_costs The parts of a live fee.
        amount_max? amount_max_fee_limit?: decimal The most that the balance can withdraw today, which may be 0, and the `fee_max` for that.
        paused: bool Whether the asset is paused.
        height: &height number The height of the state that was read.
    custody.waiting:
      help: >-
        Lists the deposits and payouts that are not finished, of one account or of all, and why. A page reads at most
        2,048 entries, so it may be short although `next` is set. An undone batch may make it longer than `count`.
      compute: state
      params: "[address] [scan_count] [after]"
      result:
        items[]:
          kind: (address|deposit|stray|withdrawal|merge|sweep) What waits.
          network: number The number of its network.
          network_name: string The name of that network.
          account: optional_address Its account, if it has one.
          number? slot? batch?: number Its number, which a deposit gets when it is final, the slot that is paid, and the batch that pays it.
          asset?: hash Its asset, unless it is an unlisted token.
          symbol?: string The symbol of that asset.
          decimals?: number Its decimal places.
          amount?: decimal The amount in whole units.
          token?: string The token's contract.
          units?: units The amount in smallest units.
          to?: string The outside address of a withdrawal.
          reason: name Why it waits. The page on settlement lists the reasons.
          text: string The same as a sentence.
          problem?: string What an operator adds in its own words.
          forward? back?: string The commands that lead on and back. Words in capitals are to be filled in.
          reference?: string Its outside transaction.
          reporter?: address The operator that has seen it on the outside ledger. One operator's word is no proof.
          confirmations?: number Its confirmations, by that operator's word.
          confirmations_needed: number The network's depth. Ethereum may also wait for finality.
          since_ms? late_ms?: number When it was asked for or first seen, and when its present step is late at the latest.
          late: bool Whether it has waited too long, or cannot go on without the governors or more operators.
        next: hex|null The next page's `after`.
        height: *height

commands:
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
  settlement collect-debt:
    send: debt_settle
    set: {act: collect}
    help: take what an undone deposit's account still owes from its balance
    details: Anybody may send it. `vtchain settlement reserves` lists the debts.
    args:
      ACCOUNT: &debtor {type: account, help: "the deposit's account: an address, or the name of a key"}
      NUMBER: &debt {help: number of the deposit}
    example: bob 1 --key alice
  settlement cover-debt:
    send: debt_settle
    set: {act: cover}
    help: pay the debt of an undone deposit, so that its asset can be resumed
    details: Burns the whole debt from the sender's balance. What is collected from the debtor later goes to the sender.
    args: {ACCOUNT: *debtor, NUMBER: *debt}
    example: bob 1 --key alice
  settlement sweep:
    send: custody_sweep
    help: move a vault's funds into the newest vault, as a governor
    details: The sender pays the outside fee in the asset. For the newest vault, it merges the 16 largest coins.
    args:
      ASSET: *asset
      VAULT: *vault
      --max-fee: {field: fee_max, read: vt_cli_read_fee_limit, value: AMOUNT,
        help: "most that the outside fee may be; by default twice the quoted fee, and at least the asset's withdrawal fee"}
    example: LTC 1 --key alice

errors:
  no_network: {code: 151, text: "there is no such outside network, or it has no vault yet; see `vtchain settlement networks`"}
  not_outside: {code: 152, text: "this is not an asset of an outside ledger; see `vtchain settlement reserves`"}
  not_operator: {code: 153, text: only the vault's operators may send this}
  custody_fixed: {code: 154, text: "that name or token is in use, and these terms can no longer change; an asset without funds can be corrected during a pause"}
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
  no_debt: {code: 432, text: "this deposit has no such debt; see `vtchain settlement reserves`"}
  debts_uncovered: {code: 433, text: "the asset's reserves lack the debts of undone deposits; see `vtchain settlement reserves`"}
  reported: {code: 165, text: this is reported or settled already}
  bad_report: {code: 166, text: the report contradicts what the chain knows}
  adapter_not_listed: {code: 167, text: "the network's adapter is not in chain.settlements; governors can add it with `vtchain chain set`"}
  vault_unproven: {code: 168, text: "the vault's operators have not all proven their keys; see `vtchain settlement networks`"}
  asset_unchecked: {code: 169, text: "the operators have not confirmed this asset's terms yet; see `vtchain settlement reserves`"}
  no_stray: {code: 170, text: "there is no such stray deposit or surplus; see `vtchain settlement strays`"}
  not_claimant: {code: 171, text: only the account of this stray deposit may claim it}
  no_fee_quote: {code: 172, text: too few operators have quoted the outside fees in the last two hours}
  fee_below_quote: {code: 173, text: "the fee limit does not pay the outside ledger's present fee; see `vtchain settlement quote`"}
  small_boost: {code: 174, text: "the amount is zero, or adds less than a quarter to the fee limit of a payout that has started alone"}
  token_destination: {code: 175, text: "the outside address is the token's own contract, where the funds would be lost"}
  coin_returns: {code: 189, text: "this coin is the change of an undone payout, which the operators send again; wait for the next outside blocks, or cancel that payout if its coins are gone"}
