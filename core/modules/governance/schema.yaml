# SPDX-License-Identifier: Apache-2.0
help: >-
  Epoch changes. Governors approve a switch by sending the same payload. It is then scheduled, and the
  next validators report that they are ready. If more than two thirds of their weight is ready
  switch_freeze blocks before the end, the switch is sealed; otherwise it is cancelled. Until then
  the governors can replace or withdraw it. Without named governors, the validators govern.
ledger: log
uses: [bank]
hooks: [end_block]
limits: {VT_SWITCH_ENGINE_MAX: 32, VT_SWITCH_OPTIONS_MAX: 16384, VT_SWITCH_MEMBERS_MAX: 400, VT_SWITCH_BITS: 50}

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

transactions:
  switch:
    help: Propose or approve the next epoch. With height 0 and nothing else, withdraw the pending switch.
      If the options begin with the lines `[chain]` and `rules = N`, they are an amendment instead, an INI
      text that sets the rule version and parameters. From rule version 2 on, governors pay no fee.
    kind: 4
    hooks: [admit, waive_fee]
    flags: [participant]
    valid: p->engine.len > 0 || p->options.len == 0
    fields:
      at: {type: u64, help: The last height of the current epoch.}
      engine: {type: text, max: VT_SWITCH_ENGINE_MAX, check: vt_plugin_name_is_good, json: to, help: 'The consensus plugin: one of a-z and then a-z, 0-9 or _. Empty keeps it and its options.'}
      options: {type: bytes, max: VT_SWITCH_OPTIONS_MAX, check: vt_rows_are_good, json: options_hex, help: The plugin's INI section as lines of plain UTF-8.}
      amendment: {type: derived, format: lines, value: p->options, condition: vt_amendment_version(p) != 0, help: The options of an amendment as text.}
      members: {type: list, of: switch_member, count: member_count, max: VT_SWITCH_MEMBERS_MAX, help: The validators; empty keeps them.}
  ready:
    help: Report that this validator can run the next epoch. It is free while it is awaited.
    kind: 5
    hooks: [waive_fee]
    flags: [participant]
    fields:
      digest: {type: hash, help: 'H("VTC/switch/1", payload of the switch).'}

state:
  switch:
    help: The pending switch.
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
  beacon:
    help: The randomness that the headers of an epoch have contributed.
    tag: 7
    domain: VTC/beaconentry/1
    fields:
      epoch: {type: u64, help: The epoch.}
      random: {type: hash, help: 'H("VTC/beaconmix/1", previous value, contribution).'}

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
