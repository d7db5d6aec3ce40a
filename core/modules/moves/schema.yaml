# SPDX-License-Identifier: Apache-2.0
help: >-
  Cross-chain transfers between a main chain and a subchain. `send` locks the amount in the destination's keyless
  escrow account, or burns it if it came from the destination. The subchain's validators attest (`vouch`) a state
  of the source on the destination; `show` asks them to. Once a quorum of them has done so, a
  proof against that state completes the transfer (`claim`) or refunds an expired one (`return`).
  Those validators could steal at most what is locked for their own chain. The burn rate does not apply.
  An asset from another chain has the id H("VTC/movedasset/1", chain id, id there).
  From rule version 3, an asset with controls goes only to chains that its issuer has approved, and arrives once
  they are known there: by the module decisions, or under rule version 3 by a `controls_sync`.
  From rule version 3, a transfer to an account that has replaced its key arrives only where the same key rules it.
  From rule version 3, a subchain that closes or dies has an exit on its main chain.
  From rule version 3 a subchain exchanges assets only with its parent, so an asset has one id on each chain.
  Its validators name the parent, and the issuers of what the parent passes on, in attestations of height 1 whose
  `chain` is H("VTC/fact/1", kind, subject) and whose `state` is the value.
uses: [bank, governance, subchains]
hooks: [configure, screen, defer_archive, needs_node, label_asset, list_holds, check_rules]
node: [process]
limits: {VT_MOVE_PROOF_MAX: 49152, VT_VOUCHED_MAX: 16, VT_SUCCESSION_WINDOW: 16, VT_SUBCHAIN_GOVERNORS_MAX: 64,
  VT_RECOVERY_POINTS_MAX: 256, VT_CONTROLLED_MOVE_MS_MAX: 604800000, VT_SEND_BACK_MS: 86400000}

records:
  onward:
    help: The far end of a transfer that a `move_onward` has caused.
    fields:
      leg: {type: u8, enum: onward_leg, values: {first: 1, second: 2, back: 3}, help: "Whether it goes to the parent, on to the recipient or back to the sender."}
      chain: {type: hash, help: "The id of the recipient's subchain, or on the second leg that of the sender's."}
      name: {type: text, length: u8, min: 1, max: VT_CHAIN_NAME_MAX, check: vt_chain_name_is_good, help: The name of that subchain.}
      to: {type: address, help: The final recipient.}
      number: {type: u64, help: "The number of the first transfer; 0 on that leg itself."}
  recovery_point:
    help: A recovery of a subchain.
    fields:
      epoch: {type: u64, help: The epoch that it began.}
      height: {type: u64, help: The height of the recovery block.}
      block: {type: hash, help: The id of that block.}

params:
  exits:
    struct: exit
    since: "0.3"
    keys:
      wind_down: {type: duration, default: 1d, range: 1s..30d, help: Time for which a subchain of this chain still runs once its owner or the governors close it.}
      challenge: {type: duration, default: 7d, range: 1s..90d, help: Time in which a subchain's validators must answer an exit request. Nodes also serve the proofs of a closed subchain for this long.}
      claim_period: {type: duration, default: 365d, range: 1s..3650d, help: Time after a subchain has closed in which only proofs can pay from its locked funds. The governors can release the rest afterwards.}
      attest_every: {type: duration, default: 1m, range: 1s..1h, help: Time between two regular attestations of this subchain's state while it changes.}

transactions:
  move:
    help: >-
      Take one step of a cross-chain transfer. A valid vouch, claim or return is free. From rule version 3,
      `send_any_key` is a `send` that arrives whichever key rules the recipient on the other chain.
      From rule version 4, the subchain's validators send the claims and returns, and their `show` is free.
    kind: 21
    says:
      act=show: ["ask/asked for an attestation of this chain's state for {chain}", "请求向{chain}证明本链的状态"]
      act=vouch: ["attest/attested block {height} of {chain}", "证明{chain}的区块 {height}"]
      act=claim: ["deliver/delivered transfer {number} from {chain}{flows}", "送达来自{chain}的转账 {number}{flows}"]
      act=return: ["refund/refunded transfer {number}, meant for {chain}, to its sender{flows}", "将原定发往{chain}的转账 {number} 退还发送方{flows}"]
      else: ["start/started a transfer of {amount} to {to} on {chain}", "发起向{chain}上的 {to} 转账 {amount}"]
    hooks: [admit, waive_fee]
    flags: [names_accounts]
    fields:
      act: {type: u8, enum: move_act, values: {send: 1, show: 2, vouch: 3, claim: 4, return: 5, send_any_key: 6}, help: The step.}
      chain: {type: hash, help: The id of the other chain.}
      to: {type: address, when: [send, send_any_key], format: remote_address, history: address, help: The recipient on the other chain.}
      asset: {type: hash, when: [send, send_any_key], history: asset, help: The id of the asset on this chain.}
      amount: {type: amount, when: [send, send_any_key], format: moved_amount, value: "p->amount, p->asset", help: The amount; more than zero.}
      until_ms: {type: u64, when: [send, send_any_key], max: INT64_MAX, help: The deadline as Unix time in milliseconds.}
      height: {type: u64, when: [vouch, claim, return], help: A final height of the other chain.}
      time_ms: {type: u64, when: [vouch], help: The time of that block.}
      state: {type: hash, when: [vouch], help: The state root after that block.}
      members: {type: bytes, when: [vouch], max: VT_TX_MAX, check: vt_members_are_good, format: bool, value: p->members.len > 0, help: A switch payload with the new validators; empty if unchanged and from rule version 3 on.}
      number: {type: u64, when: [claim, return], help: The number of the transfer.}
      proof: {type: bytes, when: [claim, return], max: VT_MOVE_PROOF_MAX, json: false, history: arrival, value: p, help: A state proof against that root.}
      proof_bytes: {type: derived, when: [claim, return], format: number, value: p->proof.len, help: Its size.}
  move_onward:
    help: >-
      Send an amount from this subchain to another one. It goes to the sender's own account on the parent, which sends it on
      as it arrives, without a fee and with the same deadline. If that send is refused or refunded, the parent sends the amount back here.
      The parent and the other subchain need rule version 4.
    kind: 215
    says: ["start/started a transfer of {amount} to {to} on the subchain {name}", "发起向子链{name}上的 {to} 转账 {amount}"]
    since: 4
    hooks: [admit]
    flags: [names_accounts]
    fields:
      parent: {type: hash, help: The id of the parent.}
      chain: {type: hash, help: The id of the other subchain.}
      name: {type: text, length: u8, min: 1, max: VT_CHAIN_NAME_MAX, check: vt_chain_name_is_good, help: "Its name, for the postings. The parent sends the amount back unless it has registered that subchain so."}
      to: {type: address, history: address, help: The recipient there.}
      asset: {type: hash, history: asset, help: The id of the asset on this chain.}
      amount: {type: amount, format: moved_amount, value: "p->amount, p->asset", help: The amount; more than zero.}
      until_ms: {type: u64, max: INT64_MAX, help: The deadline as Unix time in milliseconds.}
  controls_sync:
    help: >-
      Register or update the controls, roles and issuer of an asset that comes from another chain, by proofs against an
      attested state of that chain, unless validators relay them. Anybody may send it, and one that changes something is free. It gives no role to an
      account that has replaced its key there, unless the same key rules it here. The first one for an asset with controls
      must prove that the issuer has approved this chain, even if it has revoked that since.
    kind: 150
    says: ["copy/copied the controls of an asset from {chain}", "同步{chain}上一项资产的管控设置"]
    since: 3
    hooks: [admit, waive_fee]
    fields:
      chain: {type: hash, help: The id of the other chain.}
      asset: {type: hash, help: The id of the asset there.}
      height: {type: u64, help: An attested height of that chain.}
      asset_proof: {type: bytes, max: VT_MOVE_PROOF_MAX, json: false, help: A state proof of the asset's entry.}
      controls_proof: {type: bytes, max: VT_MOVE_PROOF_MAX, json: false, help: A state proof of its controls.}
      key_proofs: {type: bytes, max: VT_MOVE_PROOF_MAX, json: false, help: "For the issuer and each officer, a u32 length and a state proof of its `ruling_key` entry, or of its absence."}
      destination_proof: {type: bytes, max: VT_MOVE_PROOF_MAX, json: false, help: A state proof of the asset's `destination` entry for this chain. Only the first registration needs it.}
  asset_destination:
    help: >-
      Let an asset with controls move from this chain to another, or stop further transfers there. Only its issuer may.
      The way back to the chain that an asset came from is always open.
    kind: 151
    says:
      act=approve: ["allow/allowed transfers of {asset} to {chain}", "允许 {asset} 转往{chain}"]
      act=revoke: ["stop/stopped transfers of {asset} to {chain}", "禁止 {asset} 转往{chain}"]
    since: 3
    flags: [action, rehearsed]
    fields:
      act: {type: u8, enum: destination_act, values: {approve: 1, revoke: 2}, help: What to do.}
      asset: {type: hash, history: asset, help: The id of the asset on this chain.}
      chain: {type: hash, help: The id of the other chain.}
  succession:
    help: >-
      A validator's vote that its subchain has reached an epoch. It takes effect with a quorum of the validators that
      this chain knows, or with a recovery that the subchain's known governors signed and a quorum of the validators
      that it names. Nodes send it by themselves, and a valid one is free.
    kind: 96
    says: ["report/reported the validators of {chain} in epoch {epoch}", "报告{chain}在纪元 {epoch} 的验证者"]
    since: 3
    hooks: [admit, waive_fee]
    valid: p->header.len > 0 || p->signatures.len == 0
    fields:
      chain: {type: hash, help: The id of the subchain.}
      epoch: {type: u64, max: INT64_MAX, help: The epoch.}
      quorum: {type: u8, values: {majority: 2, two_thirds: 3, two_thirds_weight: 4}, help: The quorum of its attestations.}
      approvals: {type: u32, min: 1, help: The number of governors that a decision needs.}
      governors: {type: list, of: address_item, count: governor_count, length: u8, max: VT_SUBCHAIN_GOVERNORS_MAX, help: The governors; none if the validators govern.}
      members: {type: list, of: switch_member, count: member_count, min: 1, max: VT_SWITCH_MEMBERS_MAX, help: The validators.}
      recoveries: {type: list, of: recovery_point, count: recovery_count, max: VT_SUCCESSION_WINDOW, help: The recoveries that began this epoch or one of the 15 before it.}
      header: {type: bytes, max: VT_TX_MAX, format: bool, json: has_recovery, value: p->header.len > 0, help: The header of the recovery block that began the epoch; or empty.}
      signatures: {type: bytes, max: VT_TX_MAX, json: false, help: The approvals from that block's seal.}
  appointment:
    help: A governor's vote to replace the validators that this chain knows for a subchain, when no succession can.
    kind: 97
    says: ["vote/voted to appoint the validators of {chain}", "投票赞成指定{chain}的验证者"]
    summary: "accept these validators for epoch {epoch} of subchain {chain}, with the quorum {quorum}: {members}"
    since: 3
    hooks: [admit]
    fields:
      chain: {type: hash, help: The id of the subchain.}
      epoch: {type: u64, max: INT64_MAX, help: The subchain's current epoch.}
      quorum: {type: u8, values: {majority: 2, two_thirds: 3, two_thirds_weight: 4}, help: The quorum of its attestations.}
      members: {type: list, of: switch_member, count: member_count, min: 1, max: VT_SWITCH_MEMBERS_MAX, help: Its validators.}
      recoveries: {type: list, of: recovery_point, count: recovery_count, max: VT_RECOVERY_POINTS_MAX, help: Its recoveries so far.}
      verified_height: {type: u64, help: The height of the last recovery below or at an attested state that the governor found in the subchain; 0 for none.}
      foreign_height: {type: u64, help: The height of the highest attested state if the subchain does not have that state; 0 otherwise.}
      settled_root: {type: hash, help: "With a foreign height, the root of the highest state that has paid a transfer, if the subchain has that state; zeros otherwise."}
  exit:
    help: >-
      Take one step of a subchain's exit. Anybody may `request` proof that it lives, and the governors may `close` it,
      or `cancel` or `extend` a request.
      A timer sends `expire`. `claim` pays what one entry of the exit root holds for an account, and with `award` the
      governors name who gets that of a keyless account. `award_move` does so for a withdrawal whose recipient and
      sender are both keyless here, and `return_move` pays the sender of one that its recipient cannot get.
      After the claim period the governors may `release` locked funds without a proof,
      which ends the claims for that asset. A valid claim is free, and so is a first request.
      The governors of a subchain may likewise close its transfers with any chain to which it has sent funds, except its parent.
    since: 3
    kind: 90
    says:
      act=request: ["request/requested proof that {chain} still runs", "要求证明{chain}仍在运行"]
      act=close: ["vote/voted to close {chain}", "投票赞成关闭{chain}"]
      act=expire: ["end/ended the wait for {chain}", "结束对{chain}的等待"]
      act=claim: ["claim/claimed the funds of {owner} from the exit of {chain}{flows}", "为 {owner} 领取其在{chain}上的资金{flows}"]
      act=award: ["vote/voted to award {to} the funds of {owner} on {chain}", "投票赞成将 {owner} 在{chain}上的资金判给 {to}"]
      act=cancel: ["vote/voted to cancel the exit of {chain}", "投票赞成取消{chain}的退出"]
      act=extend: ["vote/voted to give {chain} more time before its exit", "投票赞成推迟{chain}的退出"]
      act=award_move: ["vote/voted to award {to} transfer {number} from {chain}", "投票赞成将来自{chain}的转账 {number} 判给 {to}"]
      act=release: ["vote/voted to release {amount} from the escrow of {chain} to {to}", "投票赞成从{chain}的托管中向 {to} 释放 {amount}"]
      act=return_move: ["return/returned transfer {number} from {chain} to its sender{flows}", "将来自{chain}的转账 {number} 退还发送方{flows}"]
    hooks: [admit, waive_fee]
    fields:
      act: {type: u8, enum: exit_act, values: {request: 1, close: 2, expire: 3, claim: 4, award: 5, cancel: 6, extend: 7, award_move: 8, release: 9, return_move: 10}, help: The step.}
      chain: {type: hash, help: The id of the subchain.}
      owner: {type: address, when: [claim, award], history: address, help: The account that the entry holds funds for.}
      asset: {type: hash, when: [claim, award, release], history: asset, help: The id of the asset on this chain.}
      amount: {type: amount, when: [release], format: moved_amount, value: "p->amount, p->asset", help: The amount; more than zero.}
      entry: {type: hash, when: [claim, award], help: The key of an entry in the subchain's asset ledger.}
      until_ms: {type: u64, when: [cancel, extend], help: The present deadline of the request.}
      number: {type: u64, when: [award_move, return_move], help: The number of the withdrawal.}
      proof: {type: bytes, when: [claim, award, award_move, return_move], max: VT_MOVE_PROOF_MAX, json: false, help: A state proof of that entry against the exit root.}
      holder_proof: {type: bytes, when: [claim, award], max: VT_MOVE_PROOF_MAX, json: false, help: "If the asset can be frozen, a proof of the owner's `asset_holder` entry against the exit root, or of its absence."}
      key_proof: {type: bytes, when: [claim, award, award_move, return_move], max: VT_MOVE_PROOF_MAX, json: false, help: "A proof of the `ruling_key` entry of the owner or of the withdrawal's sender against the exit root, or of its absence."}
      to: {type: address, when: [award, award_move, release], history: address, help: The recipient.}

state:
  attesters:
    help: Who attests for a subchain. Without this entry, its registration tells.
    tag: 130
    since: 3
    domain: VTC/attesters/1
    key: {chain: hash}
    fields:
      next_epoch: {type: u64, help: The lowest epoch that a succession may name.}
      recoveries: {type: list, of: recovery_point, count: recovery_count, max: VT_RECOVERY_POINTS_MAX, help: The newest recoveries that this chain has accepted.}
      diverged_at: {type: u64, help: The height of a recovery that dropped attested blocks and awaits this chain's governors; 0 for none.}
      is_appointed: {type: bool, help: Whether this chain's governors named the validators.}
      quorum: {type: u8, values: {majority: 2, two_thirds: 3, two_thirds_weight: 4}, help: The quorum of their attestations.}
      approvals: {type: u32, help: The number of governors that a recovery needs.}
      governors: {type: list, of: address_item, count: governor_count, length: u8, max: VT_SUBCHAIN_GOVERNORS_MAX, help: The subchain's governors.}
      members: {type: list, of: switch_member, count: member_count, max: VT_SWITCH_MEMBERS_MAX, help: Its validators.}
  succession_vote:
    help: A validator's latest vote among the epochs with one remainder modulo 16.
    tag: 131
    since: 3
    domain: VTC/successionvote/1
    key: {chain: hash, validator: address, remainder: u8}
    fields:
      epoch: {type: u64, help: The epoch.}
      diverges: {type: bool, help: Whether it named a recovery that dropped attested blocks.}
      digest: {type: hash, help: 'H("VTC/succession/1", payload before the header''s length).'}
  moved:
    help: An outgoing transfer.
    tag: 40
    domain: VTC/moved/1
    key: {chain: hash, number: u64}
    fields:
      flags: {type: u8, max: 15, help: "The sum of 1 if it was refunded, 2 if the destination issues the asset, and from rule version 3, 4 if the destination must have its controls and 8 if a claim must prove its `keyed_move` entry."}
      sender: {type: address, help: The sender.}
      to: {type: address, format: remote_address, help: The recipient.}
      asset: {type: hash, help: The id of the asset on the chain that issues it.}
      amount: {type: amount, format: decimal, value: "p->amount, p->decimals", help: The amount.}
      until_ms: {type: u64, help: The deadline as Unix time in milliseconds.}
      decimals: {type: u8, help: The asset's decimal places.}
      symbol: {type: text, length: u8, max: VT_SYMBOL_MAX, help: The asset's symbol.}
      onward: {type: bytes, length: rest, max: 95, check: vt_onward_is_good, json: false, help: "From rule version 4, an `onward` record if a `move_onward` has caused the transfer; otherwise empty."}
  keyed_move:
    help: An outgoing transfer to an account that had replaced its key. Its claim proves this entry, and its refund deletes it.
    since: 3
    tag: 225
    domain: VTC/keyedmove/1
    key: {chain: hash, number: u64}
    fields:
      key: {type: address, help: The key that must rule the recipient on the other chain.}
      transfer: {type: bytes, max: 256, help: The bytes of its `moved` entry.}
  ruling_key:
    help: The key of an account that has ever replaced its key, as other chains see it in proofs.
    since: 3
    tag: 226
    domain: VTC/rulingkey/1
    key: {account: address}
    fields:
      key: {type: address, help: "The owner's key, or the burn address for a Solidity contract."}
  accepted_key:
    help: The height at which a key last took over an account. The entry outlasts that key's rule.
    since: 3
    tag: 227
    domain: VTC/acceptedkey/1
    key: {account: address, signer: address}
    like: counter
  key_changes:
    help: How often an account's key has changed since rule version 4. A grant is valid until this number changes.
    since: 4
    tag: 228
    domain: VTC/keychanges/1
    key: {account: address}
    default_zero: true
    like: counter
  key_account:
    help: The account that a key has taken over and still owns, so that a restored key finds it. Of several, it is the first.
    since: 4
    tag: 229
    domain: VTC/keyaccount/1
    key: {signer: address}
    fields:
      account: {type: address, help: The account.}
  moved_count:
    help: The number of transfers to a chain.
    tag: 41
    domain: VTC/movedcount/1
    key: {chain: hash, zero: u64}
    default_zero: true
    like: counter
  sent_move:
    help: A transfer in the index by sender. `age` is its number with all bits inverted, so the newest is first.
    since: 3
    tag: 140
    domain: VTC/sentmove/1
    key: {sender: address, chain: hash, age: u64}
    ordered: true
    in_index: true
    fields:
      chain: {type: hash, help: The id of the destination.}
      number: {type: u64, help: The number of the transfer.}
  unindexed_moves:
    help: How many transfers to a chain are older than the index by sender. Without this entry, all are.
    since: 3
    tag: 141
    domain: VTC/unindexedmoves/1
    key: {chain: hash}
    like: counter
  moved_arrived:
    help: A completed incoming transfer.
    tag: 42
    domain: VTC/arrived/1
    key: {chain: hash, number: u64}
    fields:
      height: {type: u64, help: The height of the claim.}
      asset: {type: hash, help: The id of the asset on this chain.}
  attestation:
    help: A validator's latest attestation among the heights with one remainder modulo 16.
    tag: 43
    domain: VTC/vouchedby/1
    key: {chain: hash, validator: address, remainder: u8}
    fields:
      height: {type: u64, help: The height on the other chain.}
      digest: {type: hash, help: 'H("VTC/vouch/1", payload).'}
  vouched:
    help: The latest attested state among the heights with one remainder modulo 16.
    tag: 44
    domain: VTC/vouched/1
    key: {chain: hash, remainder: u64}
    fields:
      height: {type: u64, help: The height on the other chain.}
      time_ms: {type: u64, help: The time of that block.}
      state: {type: hash, help: The state root after it.}
  asset_origin:
    help: Where an asset of another chain comes from.
    tag: 45
    domain: VTC/movedfrom/1
    key: {asset: hash}
    fields:
      chain: {type: hash, help: The id of the issuing chain.}
      asset: {type: hash, help: The id of the asset there.}
  controls_synced:
    help: The time of the other chain's state from which an asset has its controls.
    since: 3
    tag: 220
    domain: VTC/controlssynced/1
    key: {asset: hash}
    like: counter
  destination:
    help: A chain that an asset's issuer has approved. The entry outlasts the approval, because funds may remain there.
    since: 3
    tag: 221
    domain: VTC/destination/1
    key: {asset: hash, id: hash}
    ordered: true
    fields:
      chain: {type: hash, help: The id of the other chain.}
      is_approved: {type: bool, json: approved, help: Whether the asset may move there now.}
  transit:
    help: How many sends of an asset an account may make without a fee, one for each transfer to itself that arrived on this main chain.
    since: 3
    tag: 135
    domain: VTC/transit/1
    key: {account: address, asset: hash}
    default_zero: true
    like: counter
  restored_transit:
    help: How many of an account's free sends a refund has restored. A second refund does not restore them again.
    since: 3
    tag: 125
    domain: VTC/restoredtransit/1
    key: {account: address, asset: hash}
    default_zero: true
    like: counter
  transit_send:
    help: An outgoing transfer that used a free send for the first time, which its refund restores.
    since: 3
    tag: 136
    domain: VTC/transitsend/1
    key: {chain: hash, number: u64}
    fields:
      asset: {type: hash, help: The id of the asset on this chain.}
  exit_status:
    help: How far the exit of a subchain has come.
    since: 3
    tag: 120
    domain: VTC/exit/1
    key: {chain: hash}
    fields:
      phase: {type: u8, enum: exit_phase, values: {challenged: 1, answered: 2, closing: 3, closed: 4, empty: 5}, help: The phase.}
      is_extended: {type: bool, help: Whether an outage of this chain has moved the deadline.}
      keeps_running: {type: bool, help: "Whether only its transfers have ended, because a request expired before any attestation."}
      due_ms: {type: u64, help: The validators must attest a state of this time or later.}
      until_ms: {type: u64, help: The end of the phase; nodes stop a closed subchain then.}
      release_ms: {type: u64, help: The end of the claim period; 0 until it is closed.}
  exit_root:
    help: The highest attested state of a subchain. It is the exit root once the subchain is closed.
    since: 3
    tag: 121
    domain: VTC/exitroot/1
    key: {chain: hash}
    fields:
      height: {type: u64, help: The height on the subchain; 0 if no state was attested.}
      time_ms: {type: u64, help: The time of that block.}
      state: {type: hash, help: The state root after it.}
      sends: {type: u64, help: Transfers to the subchain from this number on were sent after the attestation.}
  settled_root: {help: The highest state of a subchain against which a transfer may have been paid or refunded., since: 3, tag: 133, domain: VTC/settledroot/1, key: {chain: hash}, like: exit_root}
  exit_payout:
    help: A claim that was paid, or a decision of the governors. A release has an entry of zeros, and its recipient as the owner.
    since: 3
    tag: 122
    domain: VTC/exitpayout/1
    key: {subchain: hash, entry: hash, owner: address, asset: hash}
    fields:
      height: {type: u64, help: The height of the payment.}
      to: {type: address, help: The recipient.}
  late_assets:
    help: The assets of a subchain's transfers from number 1000 on, so that archiving need not read those transfers.
    since: 3
    tag: 124
    domain: VTC/lateassets/1
    key: {chain: hash}
    fields:
      is_incomplete: {type: bool, help: "Whether there were more than 64, or such transfers under older rules."}
      ids: {type: bytes, max: 2048, help: Their ids.}
  exit_total:
    help: What has left the escrow of a subchain since it was closed.
    since: 3
    tag: 123
    domain: VTC/exittotal/1
    key: {chain: hash, asset: hash}
    default_zero: true
    fields:
      asset: {type: hash, help: The id of the asset.}
      amount: {type: amount, format: asset_amount, value: "p->amount, p->asset", help: The sum.}
      is_released: {type: bool, help: Whether the governors have released some of it without a proof.}

queries:
  account: {entry: key_account, help: Look up the account that a key has taken over. `signer` is the key's own address.}
  destination: {entry: destination, help: Look up whether an asset with controls may move to a chain.}
  destinations: {entry: destination, scan: [asset], help: List the chains that an asset's issuer has ever approved.}
  free_sends: {entry: transit, help: Look up how many sends of an asset an account may make without a fee.}
  key: {entry: ruling_key, help: Look up the key that must rule an account on another chain before a transfer to it arrives there.}
  payout: {entry: exit_payout, help: Look up to whom an entry of a closed subchain was paid.}

api:
  own:
    move.get moves.key moves.destination moves.destinations exit.get: public
    move.list: trim:moves
    moves.account: public
    move.proof: check:move
    exit.proofs: address check:exit
    moves.free_sends: account
    moves.payout: owner
  params:
    destination: {type: hash, help: the id of the chain that is to get the proofs}
  methods:
    exit.get:
      help: >-
        Returns the state of a subchain's exit, and what its main chain has locked for it. It looks for 4096 assets.
        A subchain has no registry, so there `id` names the other chain.
      compute: state
      params: "[name] [id]"
      result:
        name: string The subchain, or the id in hex.
        id params: hash Its chain id and the hash of its consensus parameters.
        phase: (open|challenged|closing|closed|archived) Claims are paid while it is `closed`. An `archived` subchain has stopped without an exit.
        keeps_running: bool Whether it is closed only for transfers, so that its nodes go on.
        has_exit: bool Whether the main chain's rule version has exits.
        due_ms until_ms: number The time of the state that the validators must attest, and the end of the phase or of an answered request; 0 if there is none.
        release_ms: number The end of the claim period; 0 until it is closed.
        root_height root_time_ms: number The highest attested block and its time; 0 if there is none.
        root: hash The state root after it.
        settled_height: number The highest attested block against which a transfer may have been paid or refunded; 0 if there is none.
        settled_root: hash The state root after it.
        later_from: number Transfers to the subchain from this number on are refunded without a proof.
        diverged_at: number The height of a recovery that dropped attested blocks and has stopped all transfers; 0 if there is none.
        quorum: (majority|two_thirds|two_thirds_weight) The quorum of attestations.
        attesters[]:
          key: hex The public key of a validator whose attestations count.
          weight: number Its weight.
        unchecked?[]:
          height: number A lower attested height. The list is there only if nodes cannot check the first validators.
          root: hash The state root after it.
        escrow[]:
          asset: hash An asset of the main chain.
          symbol: symbol Its symbol.
          locked claimed left: decimal What was locked, what has been paid since the subchain closed, and the difference.
          released: bool Whether the governors have begun to release it, so that claims have ended.
        has_all_assets: bool Whether `escrow` and `issued` are complete.
        issued[]:
          asset: hash An asset that came from the subchain.
          symbol: symbol Its symbol.
          supply: decimal The amount on the main chain.
        height: number The height of the state that was read.
    exit.proofs:
      help: >-
        Proves what an account can claim on the main chain `id`, against this subchain's attested state at `height`.
        A call examines about 256 KiB of the state, so a page may be empty although more follow. With `number`, it proves
        only that this deposit has not arrived.
      compute: blocks
      params: id address height [after] [number]
      result:
        root: hash The state root.
        claims[]:
          kind: string One of `deposit`, `withdrawal` and `balance`, or the kind of a hold.
          entry?: hash The key of a balance or a hold.
          number?: number The number of a transfer.
          sender?: address The sender of a withdrawal.
          asset?: hash The id of the asset on the main chain, or on this chain if it issues the asset.
          issued?: bool True if this chain issues the asset of a withdrawal.
          amount?: decimal The amount.
          proof: hex The state proof.
          holder_proof?: hex For a balance or a hold of an asset with controls, the proof of whether the account is frozen.
          key_proof?: hex Except for a deposit, the proof of which key rules the account, or the sender of a withdrawal.
        next: hex|null The value of `after` for the next page; null on the last.
    move.list:
      help: Lists the cross-chain transfers to the chain `id`, by default the newest 1000.
      paged: true
      compute: state
      params: id
      result[]:
        asset: hash The asset id.
        symbol: symbol Its symbol.
        amount: decimal The amount.
        number until_ms: number The number of the transfer and its deadline.
        sender to: address The sender, and the recipient on the other chain.
        home returned: bool Whether the other chain issues the asset, and whether the transfer was refunded.
        controlled?: bool True if it can arrive only where the asset's controls are proven.
    move.get:
      help: Returns the status of an incoming transfer from the chain `id`.
      compute: state
      params: id number [height]
      result:
        arrived: bool Whether it has been completed.
        vouched?: bool Whether the other chain's state at `height` is attested here.
        attested_height?: number The highest height of the other chain that is attested here, if there is one.
        next_outgoing?: number The number that the next transfer from here to that chain will get. Releases before 0.3.0 omit it.
    move.proof:
      help: >-
        Proves an outgoing transfer to the chain `id`, or with `arrived` whether an incoming one was completed.
        A node that does not run that chain needs the `attested_height` of its `move.get` in `height`.
      params: id number [arrived] [height]
      compute: chain
      result:
        height: number The height of the proven state. It is the highest that the other chain has accepted if that suffices, or else the newest.
        proof: hex The state proof.
    move.prove_controls:
      help: >-
        Proves the asset `id`, its controls and its officers' keys, for a `controls_sync` on the chain `destination`.
        Without that, the state may be one that is attested only on another chain. It is the newest one,
        unless `destination` has accepted a state of at least `height`. A node that does not run `destination`
        takes `height` itself for accepted.
      params: id [destination] [height]
      compute: chain
      result:
        height: number The height of the proven state.
        asset_proof controls_proof key_proofs: hex The state proofs.
        destination_proof?: hex With `destination`, the proof of whether the issuer has ever approved that chain.

commands:
  asset approve-chain:
    send: asset_destination
    set: {act: approve}
    help: let an asset with controls move to another chain
    details: The controls there are only as safe as that chain's validators and governors. Only the issuer may do this.
    args: &destination
      NAME: {field: chain, read: vt_cli_read_destination, complete: chain, help: "the other chain's name or id"}
      ASSET: &asset {type: asset, help: "a label, an id, or ISSUER/SYMBOL"}
    example: 'gold "$(vtchain key address alice)/DEP" --key alice'
  asset revoke-chain:
    send: asset_destination
    set: {act: revoke}
    help: stop further transfers of an asset to another chain
    details: What is there or under way stays usable, and can come back.
    args: *destination
    example: 'gold "$(vtchain key address alice)/DEP" --key alice'
  asset chains:
    call: moves.destinations
    help: list the chains that an asset's issuer has approved
    args: {ASSET: *asset}
    rows: items
    columns: {CHAIN ID: chain, APPROVED: approved}
    empty: no chain was approved
    example: '"$(vtchain key address alice)/DEP"'

errors:
  controls_missing: {code: 340, text: "the asset has controls that this chain does not know yet; its validators relay them once both chains have rule version 4"}
  controls_outdated: {code: 341, text: this chain has the asset's controls from that state or a later one}
  controls_from_copy: {code: 342, text: "that chain has the asset from this one, so it does not decide its controls"}
  exit_frozen: {code: 343, text: "the account was frozen on the subchain; the claim is paid once the issuer has also frozen it here with `vtchain asset freeze`"}
  other_key: {code: 347, text: "the recipient has replaced its key on the source chain, and another key rules it here; it can run `vtchain account rotate` here, or `vtchain move finish` refunds the transfer after its deadline"}
  officer_key: {code: 337, text: "the asset's issuer or an officer has replaced its key on the source chain, and another key rules it here; it can run `vtchain account rotate` here, or the issuer can give the role to another address"}
  exit_other_key: {code: 348, text: "the account had replaced its key on the subchain; the claim is paid once that key has taken it over here too, with `vtchain account rotate`"}
  exit_key_unproven: {code: 349, text: "the claim lacks a key proof, or another key or the asset's controls keep this withdrawal from its recipient; the recipient can run `vtchain account rotate` here or ask the issuer, and the sender can take it back with `vtchain exit claim`"}
  chain_not_approved: {code: 345, text: "the asset has controls, and its issuer has not approved the destination; ask the issuer for `vtchain asset approve-chain`"}
  move_too_long: {code: 346, text: "a transfer of an asset with controls must end within 7 days; give a shorter --within"}
  move_undeliverable: {code: 237, text: "the recipient has no key of this chain and no contract, or is a contract that is retired or declines plain payments; the transfer is refunded after its deadline"}
  not_member: {code: 60, text: only a chain's validators may attest to its state}
  vouched: {code: 61, text: sender has already attested this height or a higher one}
  not_vouched: {code: 62, text: that height lacks attestations from a quorum of the validators}
  bad_proof: {code: 63, text: proof is invalid for this transfer}
  move_over: {code: 64, text: transfer is already completed or refunded}
  move_late: {code: 65, text: transfer has timed out and can be refunded}
  move_route: {code: 225, text: "a subchain sends an asset only to its parent, or back to where it came from; `vtchain move send` finds the route"}
  move_early: {code: 66, text: transfer has not timed out yet}
  epoch_known: {code: 215, text: this chain already knows that epoch of the subchain or a later one}
  recovery_unapproved: {code: 216, text: "the recovery lacks the signatures of the governors that this chain knows; its own governors can run `vtchain chain appoint`"}
  recovery_too_low: {code: 217, text: "a recovery dropped blocks that were attested here, so transfers have stopped; this chain's governors can run `vtchain chain appoint`"}
  recovery_paid: {code: 218, text: "a transfer was paid or refunded against a block that a recovery dropped; close the subchain with `vtchain exit close`"}
  chain_closing: {code: 200, text: the subchain is closing or closed; see `vtchain exit show`}
  exit_requested: {code: 201, text: an exit request for this subchain is under way}
  exit_unused: {code: 202, text: nothing was ever moved to this subchain}
  exit_early: {code: 203, text: the exit has not reached this step; see `vtchain exit show`}
  exit_paid: {code: 204, text: this entry has been paid already}
  exit_bad_proof: {code: 205, text: the proof does not show such funds in the exit root}
  exit_keyless: {code: 206, text: the account has no key; the governors name a recipient with `vtchain exit award`}
  exit_no_request: {code: 208, text: no exit request with this deadline is under way; see `vtchain exit show`}
  exit_released: {code: 209, text: the claim period is over and the governors have begun to release this asset; ask them for `vtchain exit release`}
  exit_has_key: {code: 207, text: the account has a key and claims its funds itself}
