# SPDX-License-Identifier: Apache-2.0
help: >-
  Decisions that hold on every chain. The main chain decides keys and revocations, and the issuing chain decides an
  asset's controls. That home chain numbers each decision and queues it for the chains that it concerns. The validators
  of a subchain relay the queue to the other chain, which applies what a quorum of them agrees on.
since: 4
ledger: log
uses: [bank, subchains, certificates, moves, permissions, compound, accounts]
hooks: [on_signed, on_done, end_block]
limits: {VT_RELAYED_MAX: 256, VT_DESTINATIONS_MAX: 256, VT_RESTATED_PER_BLOCK: 256}

records:
  decision:
    help: One decision of a home chain.
    fields:
      subject: {type: u8, enum: decided_subject, values: {key: 1, limited_key: 2, revocation: 3, control: 4, asset: 5}, help: What was decided.}
      number: {type: u64, help: "Its number. Numbers rise, and are at least the block's time in microseconds."}
      is_restated: {type: bool, json: restated, help: Whether it tells an earlier decision to a chain that has not heard of it.}
      account: {type: address, when: [key, limited_key, revocation], help: The account.}
      key: {type: address, when: [key, limited_key], help: "The account's new key, or the limited key that has ended."}
      previous_key: {type: address, when: [key], help: The key that the new one replaces.}
      is_revoked: {type: bool, when: [revocation], json: revoked, help: "Whether the account was revoked, or enrolled again."}
      control: {type: record, of: tx_asset_control, when: [control], help: "A freeze, a change of the allowlist or a pause, with the asset's id on the home chain."}
      asset: {type: hash, when: [asset], help: The asset's id on the home chain.}
      symbol: {type: text, length: u8, max: VT_SYMBOL_MAX, when: [asset], help: Its symbol.}
      decimals: {type: u8, when: [asset], help: Its decimal places.}
      controls: {type: record, of: asset_controls, when: [asset], help: "Its controls, roles and issuer."}
      issuer_key: {type: address, when: [asset], help: The key that rules the issuer on the home chain.}
      clawback_key: {type: address, when: [asset], help: The key that rules the account which may claw back.}

transactions:
  relay:
    help: >-
      A validator's vote for the next decisions of another chain. This chain applies the longest prefix that a quorum of
      the subchain's validators has voted for. Nodes send it by themselves, and a valid one is free.
    kind: 230
    says: ["relay/relayed decisions of {chain}", "转达{chain}的决定"]
    hooks: [admit, waive_fee]
    fields:
      chain: {type: hash, help: The id of the home chain.}
      decisions: {type: list, of: decision, count: count, min: 1, max: VT_RELAYED_MAX, help: The decisions in the order of their numbers.}

state:
  queued_decision:
    help: >-
      A decision for other chains. The audience is a chain's id, zero for all subchains, or a first byte of 1 for the
      subchains that began with rule version 4.
    tag: 250
    domain: VTC/queueddecision/1
    key: {audience: hash, number: u64}
    ordered: true
    like: decision
  newest_decision: {help: The number of this chain's newest decision., tag: 251, domain: VTC/newestdecision/1, default_zero: true, like: counter}
  applied_decision: {help: The number of the last decision of another chain that holds here., tag: 252, domain: VTC/applieddecision/1, key: {home: hash}, default_zero: true, like: counter}
  relay_vote:
    help: A validator's open vote. `subchain` is zero on the subchain itself.
    tag: 253
    domain: VTC/relayvote/1
    key: {subchain: hash, validator: address}
    like: tx_relay
  relay_outcome: {help: "For a vote that completed a quorum, the number of the last decision that it applied.", tag: 214, domain: VTC/relayoutcome/1, key: {id: hash}, like: counter}
  relay_budget: {help: "On a main chain, the time in milliseconds up to which a subchain has used its budget of 250 entries a second.", tag: 217, domain: VTC/relaybudget/1, key: {home: hash}, like: counter}
  shared_key:
    help: The key that the main chain has last published for an account.
    tag: 213
    domain: VTC/sharedkey/1
    key: {account: address}
    fields:
      key: {type: address, help: The key.}
  asset_follower: {help: The height from which a chain gets an asset's decisions., tag: 254, domain: VTC/assetfollower/1, key: {asset: hash, id: hash}, like: counter}
  restatement:
    help: Work in progress that tells a chain the earlier decisions about an asset. The lowest turn is next.
    tag: 255
    domain: VTC/restatement/1
    key: {turn: u64}
    ordered: true
    fields:
      turn: {type: u64, help: Its turn.}
      asset: {type: hash, help: The id of the asset.}
      chain: {type: hash, help: The id of the other chain.}
      next_holder: {type: address, help: The first account that is still to be told.}

queries:
  applied: {entry: applied_decision, help: Look up the number of the last decision of another chain that holds here.}

api:
  own:
    decisions.applied: public

errors:
  relayed: {code: 450, text: "this chain has applied these decisions, or has this validator's vote for them"}
  decided_on_main: {code: 451, text: "this account's keys and guardians are decided on the main chain, from where they reach every subchain; send this there"}
  key_not_published: {code: 452, text: "this account replaced its key on the main chain under rule version 3; send any transaction there with the new key, and this chain learns of it"}
  key_replaced_on_main: {code: 453, text: "the recipient or officer has replaced its key on the main chain only, under rule version 3; its owner can run `vtchain account rotate` there once more, which also holds here"}
  relay_early: {code: 455, text: "this subchain has sent more decisions than its parent takes at once; its validators send the rest shortly"}
  parent_away: {code: 456, text: "this node has been out of touch with the parent chain for longer than chain.parent_age_max; try again when the parent is back, or have this chain's governors raise that limit"}
  too_many_chains: {code: 454, text: an asset can be approved for at most 256 chains}
