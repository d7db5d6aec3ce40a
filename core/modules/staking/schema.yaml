# SPDX-License-Identifier: Apache-2.0
help: >-
  Stake, validator elections and slashing. An account votes for one candidate with all its stake.
  An election schedules a switch for each multiple of `every` blocks, 64 + switch_freeze blocks ahead.
  The seats go first to candidates with candidate_stake of their own, then to other current validators,
  then to validators that produced less than `presence` per cent of their share; within each group by
  votes, then by address. At most a third of the validators, but at least one, may be new. Weights are 1
  or whole tokens of votes; validators that are not candidates keep theirs. The switch keeps the consensus
  engine and needs no approval. If too few are ready, the epoch lasts until the next multiple of `every`.
  Misbehaviour sends `slash` thousandths of the offender's own and unbonding stake to the black-hole address,
  once per validator, epoch and rule, and bars it for `jail` epochs. Evidence is valid for two epochs, so
  `unbond` is at least three.
uses: [bank, governance]
hooks: [configure, end_block, holds, list_holds, invariants, take_exit]
limits: {VT_LEAVING_MAX: 8, VT_NOMINEES_MAX: 1000}

params:
  election:
    struct: election
    since: "0.1"
    keys:
      every: {type: u64, default: 0, range: 0..100000000, help: Blocks between validator elections; 0 turns them off.}
      seats: {type: u32, default: 21, range: 1..400, help: Validators to elect; the consensus plugin has limits too.}
      weights: {type: choice, member: by_stake, default: equal, range: equal|stake, help: "Whether validators have equal voting power, or one vote per whole token staked for them."}
      candidate_stake: {type: amount, default: 1000, range: 1..40, help: "Minimum self-stake of a validator candidate, in tokens."}
      unbond: {type: u64, default: 100000, range: 1..100000000, help: Unbonding period in blocks; at least three times `every`.}
      presence:
        type: u64
        member: presence_percent
        default: 0
        range: 0..90
        help: Per cent of its share of an epoch's blocks that a validator must propose to be re-elected; 0 is off. For protocols with rotating proposers.
      slash: {type: u64, member: slash_permille, default: 50, range: 0..1000, help: Thousandths of a validator's self-stake that are slashed for each proven misbehaviour.}
      jail: {type: u64, member: jail_epochs, default: 10, range: 0..1000000, help: "Epochs that a slashed validator is jailed, after the current one."}
    derived:
      whole_token: The smallest units in one token.

records:
  leaving:
    help: Unbonding stake.
    fields:
      free_at: {type: u64, help: The height from which it can be withdrawn.}
      amount: {type: amount, help: The amount of the token.}

transactions:
  stake:
    help: Lock tokens as stake.
    kind: 6
    says: ["stake/staked {amount}", "质押 {amount}"]
    permit: vt_staking_permit
    fields:
      asset: {type: derived, format: hash, value: vt_asset_token, help: The id of the token.}
      amount: {type: amount, format: asset_amount, value: "*p, vt_asset_token", help: The amount of the token.}
  unstake:
    help: Start unbonding stake, and withdraw what has finished unbonding. From rule version 3 it also works once elections are off.
    kind: 7
    says:
      amount: ["start/started unbonding {amount}{flows}", "开始解除 {amount} 的质押{flows}"]
      else: ["collect/collected unbonded stake{flows}", "领取已解除的质押{flows}"]
    permit: vt_staking_permit
    like: tx_stake
  vote:
    help: Choose the candidate that the sender's stake counts for.
    kind: 8
    says:
      candidate: ["vote/voted for the candidate {candidate}", "投票给候选人 {candidate}"]
      else: ["withdraw/withdrew a vote for a candidate", "撤回对候选人的投票"]
    permit: vt_staking_permit
    fields:
      candidate: {type: address, format: optional_address, history: address, help: The candidate; all zero for none.}
  candidate:
    help: Register the signing key as a validator candidate, or resign.
    kind: 9
    says:
      stands: ["stand/stood as the validator candidate {name}", "以{name}的名义参选验证者"]
      else: ["resign/resigned as a validator candidate", "退出验证者竞选"]
    permit: vt_staking_permit
    flags: [participant]
    fields:
      name: {type: text, max: VT_MEMBER_NAME_MAX, check: vt_member_name_is_good, help: The node name in printable ASCII without spaces; empty to resign.}
      stands: {type: derived, format: bool, value: p->len > 0, help: False for a resignation.}
  evidence:
    help: Report two conflicting statements of a validator. New, valid evidence is free for validators.
    kind: 11
    says: ["report/reported a validator's misbehaviour in epoch {epoch}", "举报验证者在纪元 {epoch} 的违规"]
    hooks: [waive_fee]
    flags: [participant, quotes_tx]
    fields:
      epoch: {type: u64, help: The epoch of the misbehaviour.}
      kind: {type: u32, json: rule, help: The violated rule as the consensus plugin numbers it.}
      a: {type: bytes, max: VT_TX_MAX, help: The first statement.}
      b: {type: bytes, max: VT_TX_MAX, help: The second statement.}

state:
  stake:
    help: The stake of an account. Without stake and vote there is no entry.
    ledger: asset
    tag: 4
    domain: VTC/stake/1
    key: {address: address}
    default_zero: true
    fields:
      staked: {type: amount, help: The bonded amount.}
      vote: {type: address, format: optional_address, help: The candidate that it counts for; all zero for none.}
      leaving: {type: array, of: leaving, length: u8, max: VT_LEAVING_MAX, help: The unbonding amounts; earliest first.}
  nominee:
    help: A candidate, a former one, or a slashed validator that never registered.
    tag: 4
    domain: VTC/nominee/1
    key: {address: address}
    valid: (p->name.len == 0) == (p->pk.len == 0) && (!p->stands || p->name.len > 0)
    fields:
      stands: {type: bool, help: Whether it is a candidate now.}
      votes: {type: amount, help: The stake that counts for it.}
      slashed: {type: amount, help: All that it has lost.}
      jailed_until: {type: u64, help: The last epoch in which it gets no seat.}
      offences: {type: u64, help: How often it was slashed.}
      name: {type: text, length: u8, max: VT_MEMBER_NAME_MAX, check: vt_member_name_is_good, help: The node name.}
      pk: {type: bytes, length: u8, max: VT_TX_PK_MAX, json: public_key, help: The public key.}
  nominees:
    help: The current candidates.
    tag: 5
    domain: VTC/nominees/1
    default_zero: true
    fields:
      list: {type: list, of: address_item, count: count, length: rest, max: VT_NOMINEES_MAX, help: In order of registration.}
  name_owner: {help: The permanent owner of a candidate's name., tag: 11, domain: VTC/nomineename/1, key: {name: text}, like: address_item}
  production:
    help: The blocks that each validator produced. Kept only if `presence` is set.
    tag: 6
    domain: VTC/production/1
    fields:
      epoch: {type: u64, help: The epoch.}
      made: {type: bytes, length: rest, max: VT_TX_MAX, help: One u32 for each validator.}
  offence:
    help: Punished misbehaviour.
    tag: 8
    domain: VTC/offence/1
    key: {number: u64}
    fields:
      height: {type: u64, help: The height of the evidence.}
      epoch: {type: u64, help: The epoch of the misbehaviour.}
      kind: {type: u32, json: rule, help: The violated rule.}
      member: {type: u32, help: The offender's index in that epoch.}
      offender: {type: address, help: The offender.}
      reporter: {type: address, help: The sender of the evidence.}
      slashed: {type: amount, help: The burned stake.}
      evidence: {type: hash, help: 'H("VTC/evidence/1", payload).'}
  offence_count: {help: The number of offences., tag: 9, domain: VTC/offences/1, default_zero: true, like: counter}
  punished:
    help: Prevents a second punishment for the same misbehaviour.
    tag: 10
    domain: VTC/punished/1
    key: {epoch: u64, member: u32, kind: u32}
    fields:
      number: {type: u64, help: The number of the offence.}

api:
  own:
    stake.get: address
    stake.candidates: public
  methods:
    stake.get:
      help: Returns the stake of an account.
      compute: state
      params: address
      result:
        address: address The account.
        include: stake
        height: number The height of the state that was read.
    stake.candidates:
      help: Lists all validator candidates.
      compute: state
      result[]:
        name: text The node name.
        address: address The account.
        public_key: hex Its public key.
        votes own slashed: token The stake that counts for it, its own stake, and what it has lost.
        offences: number How often it was slashed.
        jailed_until: number|null The last epoch in which it gets no seat.
    chain.offences:
      help: Lists the misbehaviour that the ledger has punished, by default the newest 1000.
      paged: true
      compute: state
      result[]:
        number: number The number of the offence.
        include: offence

commands:
  stake add:
    send: stake
    help: stake tokens for validator elections
    details: >-
      On a chain with an [election], stake counts for the candidate that its owner votes for; a candidate's own stake
      counts for itself. A validator's stake is partly slashed for proven misbehaviour.
    args:
      AMOUNT: {type: amount, help: "in whole tokens, such as 12.5"}
    example: 1000 --key alice --chain trade
  stake withdraw:
    send: unstake
    help: start unbonding stake, and collect stake that has unbonded
    args:
      AMOUNT: {type: amount, optional: true, help: whole tokens to unbond; omit it to only collect}
    example: 500 --key alice --chain trade
  stake vote:
    send: vote
    help: vote for a validator candidate with your stake
    args:
      CANDIDATE: {none: none, help: "address of a candidate, or none"}
    example: vt1qy9mws957qf3qegddpzvkfgwpjdm63t8hc0ug6lp --key alice --chain trade
  stake register:
    send: candidate
    help: register a node as a validator candidate
    details: >-
      Sign with the node's own key, which will also sign its votes. The node must run the chain and have at least
      candidate_stake of its own.
    args:
      NAME: {invalid: "NAME is the name in the node's certificate, 1 to 64 printable characters without spaces", help: "name of the node, as in its certificate"}
    example: node5 --key alice --chain trade
  stake unregister:
    send: candidate
    help: withdraw a validator candidacy
    args: {}
    example: "--key alice --chain trade"
  stake show:
    call: stake.get
    rows: leaving
    help: show the stake, vote and unbonding stake of an address
    args:
      ADDRESS: {help: vt1... or vs1...}
    fields: {address: address, staked: staked, counts for: vote}
    columns: {LEAVING: amount, FREE AT: free_at}
    right: [amount, free_at]
    empty: nothing is on its way out
    example: vt1qy9mws957qf3qegddpzvkfgwpjdm63t8hc0ug6lp --chain trade
  stake candidates:
    call: stake.candidates
    help: list the validator candidates and their votes
    columns: {NAME: name, VOTES: votes, OWN: own, OFFENCES: offences, SLASHED: slashed,
      NO SEAT UNTIL EPOCH: jailed_until, ADDRESS: address}
    right: [votes, own, offences, slashed, jailed_until]
    empty: no candidates
    example: "--chain trade"

errors:
  no_election: {code: 29, text: this chain has no validator elections}
  low_stake: {code: 30, text: self-stake is below the minimum for a candidate}
  not_candidate: {code: 31, text: this address is not a validator candidate}
  own_vote: {code: 32, text: a candidate's stake counts for itself}
  name_taken: {code: 33, text: another candidate or validator has this name}
  candidates_full: {code: 34, text: there are too many candidates}
  leaving_full: {code: 35, text: too many withdrawals are unbonding}
  bad_evidence: {code: 36, text: evidence proves no misbehaviour of a validator}
  old_evidence: {code: 37, text: evidence is older than two epochs}
  known_evidence: {code: 38, text: this offence was punished already}
