# SPDX-License-Identifier: Apache-2.0
help: >-
  Proposals and epoch changes. From rule version 3, each decision of the governors is a proposal with recorded votes.
  Governors approve a switch by sending the same payload. It is then scheduled, and the
  next validators report that they are ready. If more than two thirds of their weight is ready
  switch_freeze blocks before the end, the switch is sealed; otherwise it is cancelled. Until then
  the governors can replace or withdraw it. Without named governors, the validators govern.
ledger: log
uses: [bank]
hooks: [screen, end_block, check_rules, invariants]
node: [process]
limits:
  VT_SWITCH_ENGINE_MAX: 32
  VT_SWITCH_OPTIONS_MAX: 16384
  VT_SWITCH_MEMBERS_MAX: 400
  VT_SWITCH_BITS: 50
  VT_PROPOSAL_LIFETIME_MS: 604800000
  VT_PROPOSAL_REPEAT_MS: 3600000
  VT_SUPPORTED_MAX: 16
  VT_OPENED_PER_DAY_MAX: 64
  VT_FAILED_PAYLOAD_MAX: 1024

records:
  switch_member:
    help: A validator of the next epoch.
    fields:
      name: {type: text, min: 1, max: VT_MEMBER_NAME_MAX, check: vt_member_name_is_good, help: The node name; printable ASCII without spaces.}
      pk: {type: bytes, min: 1, max: VT_TX_PK_MAX, json: public_key, help: The public key in the chain's first signature scheme.}
      weight: {type: u64, min: 1, help: The voting weight.}
  motion:
    help: A payload that some governors have approved, but not yet enough.
    fields:
      epoch: {type: u64, help: The epoch in which the approvals count.}
      approved: {type: fixed, max: VT_SWITCH_BITS, help: One bit for each governor.}
      payload: {type: bytes, length: rest, max: VT_TX_MAX, help: The payload.}
  recorded_vote:
    help: A governor's latest vote on a proposal.
    fields:
      governor: {type: address, help: The governor.}
      choice: {type: u8, values: {approve: 1, against: 2, withdraw: 3}, help: The vote.}
      height: {type: u64, help: The block in which it was cast.}

transactions:
  switch:
    help: Propose or approve the next epoch. With height 0 and nothing else, withdraw the pending switch.
      If the options begin with the lines `[chain]` and `rules = N`, they are an amendment instead, an INI
      text that sets the rule version and parameters. From rule version 2 on, governors pay no fee.
    kind: 4
    says:
      amendment: ["vote/voted for a change of the chain's rules", "投票赞成修改链的规则"]
      to: ["vote/voted to switch the consensus to {to}", "投票赞成将共识切换为{to}"]
      members: ["vote/voted for a new set of validators", "投票赞成新的验证者名单"]
      at: ["vote/voted to end the epoch at block {at}", "投票赞成在区块 {at} 结束当前纪元"]
      else: ["vote/voted to withdraw the pending switch", "投票赞成撤回待定的切换"]
    hooks: [admit, waive_fee]
    flags: [participant]
    valid: p->engine.len > 0 || p->options.len == 0
    fields:
      at: {type: u64, help: "The last height of the current epoch. From rule version 3, a switch that passes late gets a later one."}
      engine: {type: text, max: VT_SWITCH_ENGINE_MAX, check: vt_plugin_name_is_good, json: to, help: 'The consensus plugin: one of a-z and then a-z, 0-9 or _. Empty keeps it and its options.'}
      options: {type: bytes, max: VT_SWITCH_OPTIONS_MAX, check: vt_rows_are_good, json: options_hex, help: The plugin's INI section as lines of plain UTF-8.}
      amendment: {type: derived, format: lines, value: p->options, condition: vt_amendment_version(p) != 0, help: The options of an amendment as text.}
      members: {type: list, of: switch_member, count: member_count, max: VT_SWITCH_MEMBERS_MAX, help: The validators; empty keeps them.}
  ready:
    help: Report that this validator can run the next epoch. It is free while it is awaited.
    kind: 5
    says: ["report/reported being ready for the next epoch", "报告可以运行下一个纪元"]
    hooks: [waive_fee]
    flags: [participant]
    fields:
      digest: {type: hash, help: 'H("VTC/switch/1", payload of the switch).'}
  proposal_vote:
    help: Vote on a proposal by its id, as a governor. An approval works like sending the proposal's own payload. It is free.
    since: 3
    kind: 108
    says:
      choice=approve: ["vote/voted for proposal {proposal}", "投票赞成提案 {proposal}"]
      choice=against: ["vote/voted against proposal {proposal}", "投票反对提案 {proposal}"]
      choice=withdraw: ["withdraw/withdrew a vote on proposal {proposal}", "撤回对提案 {proposal} 的投票"]
    hooks: [admit, waive_fee]
    flags: [participant]
    fields:
      proposal: {type: u64, min: 1, help: The id of the proposal.}
      choice: {type: u8, enum: vote_choice, values: {approve: 1, against: 2, withdraw: 3}, help: The vote; it replaces the sender's earlier one.}
  upgrade:
    help: Vote, as a validator, for a later rule version. When all have voted, the epoch ends switch_freeze
      blocks later. It is free once in an epoch. Older rules accept it if it is valid until block 1, so that the releases which
      lack it find it expired.
    since: 4
    kind: 109
    says: ["vote/voted for rule version {version}", "投票赞成规则版本 {version}"]
    hooks: [admit, waive_fee]
    flags: [participant, upgrades_rules]
    fields:
      version: {type: u32, help: The rule version.}

state:
  switch:
    help: The pending switch. From rule version 3, one that is only proposed is a copy of an open proposal.
    tag: 1
    domain: VTC/switchentry/1
    fields:
      phase: {type: u8, enum: switch_phase, values: {proposed: 1, scheduled: 2, sealing: 3}, help: How far it has come.}
      at: {type: u64, help: The last height of the current epoch.}
      since: {type: u64, help: The height at which it was proposed.}
      digest: {type: hash, help: The digest of its payload.}
      approved: {type: fixed, max: VT_SWITCH_BITS, help: One bit for each governor.}
      ready: {type: fixed, max: VT_SWITCH_BITS, help: One bit for each validator of the next epoch.}
      spec: {type: bytes, length: rest, min: 1, max: VT_TX_MAX, help: The payload of the switch.}
  switch_rival: {help: A motion to replace or withdraw the pending switch., tag: 22, domain: VTC/switchrival/1, like: motion}
  switch_last:
    help: The outcome of the last switch.
    tag: 2
    domain: VTC/switchlast/1
    fields:
      outcome: {type: u8, enum: switch_outcome, values: {done: 1, not_approved: 2, not_ready: 3, withdrawn: 4}, help: How it ended.}
      at: {type: u64, help: The height that it named.}
      ready: {type: u64, help: The weight that was ready; only for not_ready.}
      total: {type: u64, help: The total weight; only for not_ready.}
      digest: {type: hash, help: The digest of its payload.}
  epoch_entry:
    help: An epoch after the first.
    tag: 3
    domain: VTC/epochentry/1
    key: {epoch: u64}
    fields:
      start_height: {type: u64, help: Its first height.}
      random: {type: fixed, max: 32, help: The beacon of the previous epoch; zero if it had none.}
      spec: {type: bytes, length: rest, min: 1, max: VT_TX_MAX, help: The payload of the switch that began it.}
  recovered:
    help: Marks an epoch that a recovery block began, under any rule version.
    tag: 52
    domain: VTC/recovered/1
    key: {epoch: u64}
    fields:
      height: {type: u64, help: The height of that block.}
  upgrade_votes:
    help: The validators who have voted for a rule version.
    tag: 159
    domain: VTC/upgradevotes/1
    key: {version: u64}
    fields:
      epoch: {type: u64, help: The epoch in which the votes count.}
      voters: {type: fixed, max: VT_SWITCH_BITS, help: One bit for each validator.}
  beacon:
    help: The randomness that the headers of an epoch have contributed.
    tag: 7
    domain: VTC/beaconentry/1
    fields:
      epoch: {type: u64, help: The epoch.}
      random: {type: hash, help: 'H("VTC/beaconmix/1", previous value, contribution).'}
  proposal_entry:
    help: A proposal. It may still read `open` after its deadline.
    since: 3
    tag: 150
    domain: VTC/proposal/1
    key: {id: u64}
    fields:
      id: {type: u64, help: "Its id, from 1."}
      state:
        type: u8
        enum: proposal_state
        values: {open: 1, scheduled: 2, applied: 3, rejected: 4, withdrawn: 5, superseded: 6, expired: 7, cancelled: 8}
        help: How far it has come.
      kind: {type: u16, help: The kind of its transaction.}
      digest: {type: hash, help: 'H("VTC/intent/1", kind, payload).'}
      subject: {type: hash, help: What it decides. Proposals with the same subject exclude each other.}
      proposer: {type: address, help: The governor who opened it.}
      opened_height: {type: u64, help: The block in which it was opened.}
      deadline_ms: {type: u64, help: The block time from which it cannot pass.}
      at: {type: u64, help: "For a switch, the height in its payload, or the later one that it got when it passed; otherwise 0."}
      closed_ms: {type: u64, help: The time at which the voting ended; 0 while it is open.}
      approvals: {type: u32, help: The approvals that counted at its last vote.}
      needed: {type: u32, help: The approvals that it needed then.}
      votes: {type: list, of: recorded_vote, count: vote_count, length: u16, max: VT_SWITCH_MEMBERS_MAX, help: "The votes, oldest first."}
  proposal_payload:
    help: What a proposal does. One that fails keeps its payload only up to 1 KiB.
    since: 3
    tag: 151
    domain: VTC/proposalpayload/1
    key: {id: u64}
    fields:
      payload: {type: bytes, length: rest, max: VT_TX_MAX, help: The payload of its transaction.}
  proposal_count: {help: The number of proposals., since: 3, tag: 152, domain: VTC/proposals/1, default_zero: true, like: counter}
  proposal_by_digest: {help: The id of the newest proposal with a payload. A postponed switch is listed under both heights., since: 3, tag: 153, domain: VTC/proposaldigest/1, key: {digest: hash}, like: counter}
  last_decision: {help: The id of the proposal that passed last on a subject., since: 3, tag: 154, domain: VTC/lastdecision/1, key: {subject: hash}, like: counter}
  pending_proposal:
    help: A proposal that is open or scheduled.
    since: 3
    tag: 155
    domain: VTC/pendingproposal/1
    key: {id: u64}
    ordered: true
    in_index: true
    fields:
      id: {type: u64, help: Its id.}
      kind: {type: u16, help: The kind of its transaction.}
      subject: {type: hash, help: Its subject.}
  supported_proposal:
    help: The id of a proposal that a governor has approved, and that was open at that governor's last approval.
    since: 3
    tag: 156
    domain: VTC/supportedproposal/1
    key: {governor: address, id: u64}
    ordered: true
    in_index: true
    like: counter
  opened_today:
    help: Limits the proposals that a governor opens.
    since: 3
    tag: 158
    domain: VTC/openedtoday/1
    key: {governor: address}
    fields:
      day: {type: u32, help: "The day, counted from 1970."}
      count: {type: u32, help: The proposals of that day that have not passed.}

api:
  params:
    proposal: {type: integer, help: the id of a proposal}
    digest: {type: hash, help: "the `digest` of a proposal, 64 hexadecimal digits"}
    pending: {type: bool, help: true for open and scheduled proposals only}
    parameter: {type: string, max: 200, help: "a parameter as SECTION.KEY"}
    typed: {type: string, wire: value, max: 200, help: "a value as a person types it, at most 200 bytes"}
  types:
    governors_proposal: &governors_proposal
      id: number The id of the proposal.
      state: (open|scheduled|applied|rejected|withdrawn|superseded|expired|cancelled) How far it has come. Only `applied` means that it took effect.
      kind: name The kind of its transaction.
      summary: string What it does, in at most 400 bytes of English. It quotes untrusted text.
      digest: hash The hash of its kind and payload, H("VTC/intent/1", kind, payload).
      proposer: address The governor who opened it.
      opened_height: number The block in which it was opened.
      deadline_ms: number The time from which it cannot pass.
      at?: number For a switch, the last block before it takes effect. It moves to a later block if the proposal passes late.
      approvals needed: number The approvals that count, and how many it needs. Both stay as they are once the voting has ended.
      votes[]:
        include: recorded_vote
        counts: bool Whether the voter is a governor now.
  methods:
    proposal.list:
      help: Lists the governors' proposals, newest first. It needs rule version 3.
      compute: state
      params: "[pending] [before_number] [page_size]"
      result:
        items: governors_proposal[] The proposals.
        next: number|null The value of `before` for the next page, or null after the last.
        height: number The height of the state that was read.
    proposal.get:
      help: Returns the proposal with an id, or else the newest one with a digest. It needs rule version 3.
      compute: state
      params: "[proposal] [digest]"
      result:
        proposal|null:
          <<: *governors_proposal
          payload?: hex The payload that its approvals sign; absent if it failed and had more than 1 KiB.
          action?: action That payload, decoded.
        height: number The height of the state that was read.
    proposal.describe:
      help: >-
        Says what a proposal changes and which others it ends. Give its id, or else the `kind` and `payload` of a
        transaction, which need not have been sent. An unknown id has no changes. A market's terms have changes until
        their proposal ends, and kinds other than those and a switch have `previous` instead. A decision about custody,
        an exit, an award or a return of funds has rivals only once its payload has been proposed.
      compute: blocks
      params: "[proposal] [kind] [payload]"
      result:
        changes[]:
          name: string What it sets, such as `chain.fee_min`, `consensus.window`, `validators.node1` or `market.tick`.
          meaning: parameter_phrase What that means.
          old: parameter_reading|null Its present value or, for a proposal that has ended, its value at that time. It is null if none is set.
          new: parameter_reading|null Its value afterwards; null if it is removed.
        rivals[]:
          id: number A pending proposal that ends if this one passes.
          becomes: (superseded|cancelled) The state that it then gets.
        previous?:
          proposal?: number For a pending proposal of another kind, the last decision on its subject. Without it, these are the registrars or the read policy in force.
          summary: string That decision in English.
          payload: hex That decision as a payload of the same kind.
    proposal.draft:
      help: Writes the options of an amendment that sets one parameter. A number is in the `unit` that `chain.params` gives, so an amount is in whole units.
      compute: state
      params: parameter typed
      result:
        valid: bool Whether the value has the parameter's form and range. `proposal.check` applies the other limits.
        amendment?: lines The options of the switch, whose engine is `rules`.
        advice?: parameter_phrase What to enter instead.
        height: number The height of the state that was read.
    proposal.check:
      help: >-
        Checks whether this node would accept the `payload` of a switch or an amendment from `caller`. It sends nothing.
        It tries the next epoch only for a local client, the holder of a grant for the chain, or `caller` herself if she
        is signed in. For others it checks the sender, the height, and an amendment's values and sizes.
      access: submit
      params: caller payload
      result:
        code: name The receipt code with which it would refuse, or `done`.
        problem?: text For `switch_unable`, the reason.
    chain.check_params:
      help: Checks whether a change of parameters would break a running feature. `ini` has the sections and keys to change.
      access: submit
      compute: state
      params: ini
      result:
        valid: bool Whether the text is a well-formed change.
        problem: text|null Why it is not, or else the feature that it would break and the nearest value that works.
        height: number The height of the state that was read.

commands:
  chain requirements:
    call: chain.epochs
    help: list the consensus plugins needed to verify a chain, by height
    chain: argument
    columns: {EPOCH: epoch, FROM HEIGHT: start_height, ENGINE: engine, PROTOCOL: protocol, VERSION HERE: version,
      RULES: rules, RECOVERED: recovered}
    right: [epoch, start_height, protocol, rules]
    empty: no epochs
    example: trade
  chain evidence:
    call: chain.evidence
    help: list the validator misbehaviour that this node has observed
    details: >-
      Shows the first case of each kind per validator and epoch. The consensus plugin's README explains KIND. VERIFIED
      means that the plugin has checked the two signed messages and confirms the misbehaviour. --json includes the
      messages.
    chain: argument
    columns: {EPOCH: epoch, ENGINE: engine, MEMBER: member, NAME: name, KIND: kind, VERIFIED: verified, TIMES: count}
    right: [epoch, member, kind, count]
    empty: nobody was caught lying
    example: trade
  chain offences:
    call: chain.offences
    help: list the validator misbehaviour that is proven on a chain
    chain: argument
    columns: {HEIGHT: height, EPOCH: epoch, MEMBER: member, RULE: rule, SLASHED: slashed, OFFENDER: offender,
      EVIDENCE: evidence}
    right: [height, epoch, member, rule, slashed]
    empty: no offences
    example: trade
  chain params:
    call: chain.params
    print: vt_cli_print_params
    help: show a chain's rule version, parameters and pending change
    chain: argument
    example: main

errors:
  not_governor: {code: 25, text: only a governor may decide this}
  switch_height: {code: 26, text: "switch height is too near or too far: leave at least switch_freeze and 16 blocks"}
  switch_busy: {code: 27, text: another switch is past the point where it can be cancelled}
  not_awaited: {code: 28, text: no scheduled switch awaits this node's readiness}
  switch_unable: {code: 40, text: this node cannot run the next epoch}
  no_switch: {code: 54, text: no switch is under way}
  replaced_key: {code: 365, text: "the account of this address has replaced its key; name a current key, which `vtchain key show` prints"}
  no_proposal: {code: 245, text: there is no proposal with this id}
  proposal_closed: {code: 246, text: the voting on this proposal has ended}
  no_upgrade: {code: 249, text: "only a validator may vote for a later rule version, once, and not if the governors have pinned it"}
  no_vote: {code: 247, text: the sender has no vote on this proposal}
  too_many_proposals: {code: 248, text: "a governor may approve 16 open proposals at a time, and open 64 a day that do not pass: withdraw a vote, or wait"}
