# SPDX-License-Identifier: Apache-2.0
help: >-
  Contracts on the chain's virtual machines. A contract's address is 0 and the first 20 bytes of
  H("VTC/contractaddress/1", deployer, u64 nonce). Code for a draft VM is part of a `contract` transaction and
  costs 4 gas per byte before it runs. Code for a stable VM is a package that `upload` stores and `invoke` deploys.
  Unused gas is refunded, unless the call fails other than by reverting. A block takes a call
  only while the call's gas limit and the most it could use (VT_RUN_*) fit into what is left of `block_gas`
  and VT_BLOCK_*; other calls wait. The limits count nested calls, storage slots read, balances read or paid,
  changes to undo, and bytes of output, of event data and of results. A failed call has no effect but its fee.
ledger: contract
uses: [bank, governance, certificates, permissions, ownership]
hooks: [release, merge, end_block, standing, declines, notice, check_rules]
limits:
  VT_RUN_DEPTH_MAX: 16
  VT_RUN_SLOTS_MAX: 4096
  VT_RUN_ACCOUNTS_MAX: 1024
  VT_RUN_UNDOS_MAX: 65536
  VT_RUN_OUTPUT_MAX: 16384
  VT_RUN_EVENTS_MAX: 256
  VT_RUN_DATA_MAX: 32768
  VT_LOGS_MAX: 40000
  VT_LOG_BYTES_MAX: 983040
  VT_BLOCK_SLOTS_MAX: 500000
  VT_BLOCK_ACCOUNTS_MAX: 200000
  VT_BLOCK_RESULT_BYTES_MAX: 16777216
  VT_RUN_WRITTEN_MAX: 1048576
  VT_BLOCK_WRITTEN_MAX: 67108864
  VT_CODE_FILE_MAX: 4194304
  VT_RUNTIME_FILE_MAX: 33554432
  VT_CODE_PIECE_MIN: 256
  VT_INTERFACE_MAX: 65536
  VT_STORAGE_KEY_MAX: 224
  VT_STORAGE_VALUE_MAX: 32768
  VT_WARM_CODE_MAX: 128
  VT_TIMER_INPUT_MAX: 960
  VT_TIMER_RETRIES_MAX: 3
  VT_TIMER_ERROR_MAX: 512
  VT_TIMER_CAUSES_PER_BLOCK: 64
  VT_DATA_VERSION_MAX: 1000000
  VT_INDEXES_MAX: 8
  VT_GARBAGE_GRACE_MS: 86400000
  VT_GARBAGE_STEPS: 256

records:
  word:
    help: A storage value or an event topic.
    fields:
      word: {type: hash, help: Any 32 bytes.}
  run_event:
    help: An event that a contract emitted.
    fields:
      contract: {type: address, help: The contract.}
      topic: {type: array, of: word, length: u8, max: 4, json: topics, help: The topics.}
      data: {type: bytes, max: VT_LOG_BYTES_MAX, help: The data.}
  run_result:
    help: The result of a call, which is stored with its receipt.
    fields:
      outcome: {type: u32, help: "0 done, 1 reverted, 2 out of gas, 3 trap, 4 no funds, 5 too deep, 6 over a limit; from 16, the VM's own."}
      gas_used: {type: u64, help: The gas charged.}
      contract: {type: address, help: The contract that was called.}
      output: {type: bytes, max: VT_RUN_OUTPUT_MAX, help: The return value or the reason for reverting.}
      events: {type: list, of: run_event, count: event_count, max: VT_LOGS_MAX, help: The events in order.}
      is_json: {type: bytes, length: rest, max: 1, check: vt_marker_is_good, json: false, help: The byte 1 if the contract has an interface and the output is JSON; otherwise absent.}
  package:
    help: The file that `invoke` deploys.
    fields:
      magic: {type: u32, values: {magic: 0x31435456}, enum: package_magic, help: The bytes "VTC1".}
      bytecode: {type: text, length: u8, min: 1, max: VT_BYTECODE_MAX, check: vt_bytecode_name_is_good, help: The code format.}
      runtime: {type: hash, help: The SHA-256 of the runtime that the code needs; all zero for none.}
      interface: {type: text, max: VT_INTERFACE_MAX, help: The interface in JSON; empty if the contract reads raw bytes.}
      code: {type: bytes, length: rest, min: 1, max: VT_CODE_FILE_MAX, help: The code.}

transactions:
  contract:
    help: Deploy (publish), upgrade, make immutable (seal) or call a contract.
    kind: 24
    says:
      act=publish happened: ["deploy/deployed the contract {contract}{flows}", "部署合约 {contract}{flows}"]
      act=publish: ["deploy/deployed a contract{flows}", "部署合约{flows}"]
      act=upgrade: ["upgrade/upgraded the contract {contract}{flows}", "升级合约 {contract}{flows}"]
      act=seal: ["make/made the contract {contract} immutable", "将合约 {contract} 设为不可更改"]
      act=call: ["call/called the contract {contract}{flows}", "调用合约 {contract}{flows}"]
    charge: vt_contract_charge
    permit: vt_contract_permit
    fits: vt_contract_fits
    hooks: [admit, needs]
    flags: [metered, pays_per_kib]
    fields:
      act: {type: u8, enum: contract_act, values: {publish: 1, upgrade: 2, seal: 3, call: 4}, help: The action.}
      bytecode: {type: text, when: [publish, upgrade], min: 1, max: VT_BYTECODE_MAX, check: vt_bytecode_name_is_good, help: 'The code format as its VM names it, in a-z, 0-9, _, . and -.'}
      code: {type: bytes, when: [publish, upgrade], min: 1, max: VT_TX_MAX, format: hash, value: vt_tx_contract_code_id(p), help: The code; JSON shows its id.}
      code_bytes: {type: derived, when: [publish, upgrade], format: number, value: p->code.len, help: Its size.}
      contract: {type: address, when: [upgrade, seal, call], json: false, help: The contract.}
      target: {type: derived, json: contract, format: address, history: address, value: "vt_tx_contract_target(d->tx, p)", help: The contract; also a new one.}
      value: {type: amount, when: [publish, upgrade, call], help: The amount of the token sent with the call.}
      input: {type: bytes, when: [publish, upgrade, call], max: VT_TX_MAX, help: The input of the call.}
  upload:
    help: >-
      Store the next piece of a package or a runtime. All pieces but the last have at least VT_CODE_PIECE_MIN bytes.
      A piece at offset 0 starts again, and pieces of a file that is stored already are ignored.
    since: 2
    kind: 33
    says: ["upload/uploaded {bytes} bytes of code", "上传 {bytes} 字节的代码"]
    hooks: [needs]
    permit: vt_contract_permit
    flags: [pays_per_kib]
    valid: p->offset < p->size && p->data.len <= p->size - p->offset && (p->data.len >= VT_CODE_PIECE_MIN || p->offset + p->data.len == p->size)
    fields:
      file: {type: hash, help: The SHA-256 of the whole file.}
      size: {type: u32, min: 1, max: VT_RUNTIME_FILE_MAX, help: "The size of the whole file; at most VT_CODE_FILE_MAX for a package, and before rule version 3."}
      offset: {type: u32, help: The number of bytes sent before.}
      data: {type: bytes, min: 1, max: VT_TX_MAX, json: false, help: The piece.}
      bytes: {type: derived, format: number, value: p->data.len, help: Its size.}
  invoke:
    help: Deploy an uploaded package, upgrade a contract to one, or call any contract with any asset.
    since: 2
    kind: 34
    says:
      act=deploy happened: ["deploy/deployed the contract {contract}{flows}", "部署合约 {contract}{flows}"]
      act=deploy: ["deploy/deployed a contract{flows}", "部署合约{flows}"]
      act=upgrade: ["upgrade/upgraded the contract {contract}{flows}", "升级合约 {contract}{flows}"]
      method: ["call/called {method} of the contract {contract}{flows}", "调用合约 {contract} 的方法{method}{flows}"]
      else: ["call/called the contract {contract}{flows}", "调用合约 {contract}{flows}"]
    charge: vt_contract_charge
    permit: vt_contract_permit
    fits: vt_contract_fits
    hooks: [admit, needs]
    flags: [metered, pays_per_kib, action]
    fields:
      act: {type: u8, enum: invoke_act, values: {deploy: 1, upgrade: 2, call: 4}, help: The action.}
      code: {type: hash, when: [deploy, upgrade], help: The SHA-256 of the package.}
      contract: {type: address, when: [upgrade, call], json: false, help: The contract.}
      target: {type: derived, json: contract, format: address, history: address, value: "vt_tx_invoke_target(d->tx, p)", help: The contract; also a new one.}
      asset: {type: hash, help: The asset sent with the call.}
      amount: {type: amount, format: asset_amount, value: "p->amount, p->asset", help: The amount sent with the call.}
      input: {type: text, max: VT_TX_MAX, help: 'The input, such as ["add",5].'}
  manage:
    help: >-
      Pause, resume or retire a contract. A paused contract answers only queries. The owner acts at once;
      governors act when enough of them have sent the same payload, and only they can end their own pause.
      Retiring is for the owner and is permanent: the storage is deleted, and the owner receives the contract's
      native assets and `asset`. It can be repeated to collect other assets. From rule version 3, pausing and retiring
      cancel the contract's orders, and the governors' resumption also ends the pause of an immutable contract's former owner.
    since: 2
    kind: 35
    says:
      act=pause as_governor: ["vote/voted to pause the contract {contract}", "投票赞成暂停合约 {contract}"]
      act=resume as_governor: ["vote/voted to resume the contract {contract}", "投票赞成恢复合约 {contract}"]
      act=retire as_governor: ["vote/voted to retire the contract {contract}", "投票赞成停用合约 {contract}"]
      act=pause: ["pause/paused the contract {contract}", "暂停合约 {contract}"]
      act=resume: ["resume/resumed the contract {contract}", "恢复合约 {contract}"]
      act=retire: ["retire/retired the contract {contract}{flows}", "停用合约 {contract}{flows}"]
    summary: "{act} contract {contract}"
    hooks: [admit]
    valid: p->act != VT_MANAGE_RETIRE || !p->as_governor
    fields:
      act: {type: u8, enum: manage_act, values: {pause: 1, resume: 2, retire: 3}, help: The action.}
      contract: {type: address, history: address, help: The contract.}
      as_governor: {type: bool, help: Whether this is a governor's approval.}
      asset: {type: hash, when: [retire], help: Another asset to collect.}
  wake:
    help: Run a timer of a contract. Only the ledger itself sends it.
    since: 2
    kind: 36
    says: ["run/ran timer {timer}", "运行定时器 {timer}"]
    permit: vt_wake_permit
    fits: vt_wake_fits
    hooks: [admit]
    fields:
      id: {type: u64, json: timer, help: The timer.}
      gas: {type: u64, help: The prepaid gas.}
      input: {type: text, max: VT_TIMER_INPUT_MAX, help: The input of the call.}
  timer_control:
    help: >-
      Retry or cancel a kept timer. The sender of a retry pays the block's proposer for its gas again. Only the
      contract's owner may cancel it, or retry it before its cause has ended. After the contract's own error, the cause
      counts as ended only if the contract is immutable.
    since: 3
    kind: 118
    says:
      act=retry: ["retry/retried timer {timer} of the contract {contract}", "重试合约 {contract} 的定时器 {timer}"]
      act=cancel: ["cancel/cancelled timer {timer} of the contract {contract}", "取消合约 {contract} 的定时器 {timer}"]
    hooks: [admit]
    fields:
      act: {type: u8, enum: timer_act, values: {retry: 1, cancel: 2}, help: The action.}
      contract: {type: address, history: address, help: The contract.}
      id: {type: u64, json: timer, help: The timer.}
      fee_max: {type: amount, when: [retry], format: gas, help: The most that the sender pays for the timer's gas.}
  migration_step:
    help: Convert or index the next rows of a contract that is migrating. Only the ledger itself sends it.
    since: 3
    kind: 119
    says: ["migrate/migrated the next rows of a contract", "迁移合约的下一批数据"]
    permit: vt_wake_permit
    fits: vt_migration_step_fits
    hooks: [admit]
    fields:
      rows: {type: u64, help: The rows that earlier steps have handled.}
  contract_award:
    help: >-
      Name a recipient for what a contract has paid to an address that cannot spend. It applies when enough governors
      have sent the same payload.
    since: 3
    kind: 104
    says: ["vote/voted to award {to} an undelivered payment of {amount}", "投票赞成将未送达的 {amount} 判给 {to}"]
    summary: "pay {to} the {amount} {symbol} that contract {contract} paid to {paid_to}"
    hooks: [admit]
    fields:
      contract: {type: address, history: address, help: The contract.}
      paid_to: {type: address, help: The address that cannot spend.}
      asset: {type: hash, history: asset, help: The id of the asset.}
      amount: {type: amount, format: asset_amount, value: "p->amount, p->asset", help: All of the payments or a part.}
      to: {type: address, history: address, help: The recipient.}
  contract_ownership:
    help: Offer a contract to a new owner, withdraw the offer, or accept it. A retired contract keeps its owner.
    since: 3
    kind: 133
    says:
      act=accept: ["take/took over the contract {contract}", "接管合约 {contract}"]
      to: ["offer/offered the contract {contract} to {to}", "提议将合约 {contract} 转让给 {to}"]
      else: ["withdraw/withdrew the offer of the contract {contract}", "撤回合约 {contract} 的转让提议"]
    flags: [rehearsed, names_accounts]
    fields:
      act: {type: u8, values: {offer: 1, accept: 2}, help: The step.}
      contract: {type: address, history: address, help: The contract.}
      to: {type: address, when: [offer], format: optional_address, history: address, help: The new owner; zeros withdraw the offer.}

state:
  contract:
    help: A deployed contract.
    ledger: contract
    tag: 1
    domain: VTC/contract/1
    key: {address: address}
    fields:
      owner: {type: address, format: optional_address, help: The account that may upgrade it; all zero if it is immutable.}
      since: {type: u64, help: The height of its first version.}
      versions: {type: u32, help: The number of versions.}
      code: {type: hash, help: The id of the current code.}
      bytecode: {type: text, length: u8, min: 1, max: VT_BYTECODE_MAX, check: vt_bytecode_name_is_good, help: The code format.}
  code:
    help: Code under its id, H("VTC/code/1", format with its u32 length, code).
    ledger: contract
    tag: 2
    domain: null
    key: {id: hash}
    fields:
      code: {type: bytes, length: rest, min: 1, max: VT_TX_MAX, help: The code.}
  contract_version:
    help: A version of a contract, counted from 1.
    ledger: contract
    tag: 3
    domain: VTC/contractversion/1
    key: {address: address, version: u32}
    fields:
      height: {type: u64, help: The height at which it was deployed.}
      code: {type: hash, help: The id of its code.}
  slot:
    help: A storage slot of a contract. A zero value has no entry.
    ledger: contract
    tag: 4
    domain: VTC/slot/1
    key: {address: address, slot: hash}
    default_zero: true
    like: word
  deployment:
    help: What rule version 2 adds to a contract.
    since: 2
    ledger: contract
    tag: 5
    domain: VTC/deployment/1
    key: {address: address}
    default_zero: true
    fields:
      is_package: {type: bool, help: Whether its code is an uploaded package.}
      runtime: {type: hash, help: The SHA-256 of its runtime; all zero for none.}
      paused_by_owner: {type: bool, help: Whether its owner has paused it.}
      paused_by_governors: {type: bool, help: Whether the governors have paused it.}
      is_retired: {type: bool, help: Whether it is retired.}
      has_v4_code: {type: bool, omit_zero: true, json: false, help: Whether its package was deployed under rule version 4 or later. The byte exists only if so.}
  accepts_payments:
    help: It exists while a contract's package declares that it accepts plain payments.
    since: 4
    ledger: log
    tag: 232
    domain: VTC/acceptspayments/1
    key: {address: address}
    fields:
      code: {type: hash, help: The SHA-256 of that package.}
  storage:
    help: An entry of the storage of a package's contract.
    since: 2
    ledger: contract
    tag: 6
    domain: VTC/storage/1
    key: {address: address, key: bytes}
    ordered: true
    fields:
      value: {type: text, length: rest, min: 1, max: VT_STORAGE_VALUE_MAX, help: The value; JSON if the contract has an interface.}
  code_file:
    help: A package or a runtime, under its SHA-256.
    since: 2
    ledger: contract
    tag: 7
    domain: VTC/codefile/1
    key: {id: hash}
    fields:
      number: {type: u64, help: The number under which its pieces are stored.}
      size: {type: u32, help: Its size.}
      pieces: {type: u32, help: The number of pieces.}
      references: {type: u64, help: The number of contracts that use it.}
      expires_ms: {type: u64, help: When it is deleted if no contract uses it.}
  code_upload:
    help: A file of which some pieces have arrived.
    since: 2
    ledger: contract
    tag: 8
    domain: VTC/codeupload/1
    key: {sender: address, id: hash}
    fields:
      number: {type: u64, help: The number under which its pieces are stored.}
      size: {type: u32, help: The size of the whole file.}
      pieces: {type: u32, help: The number of pieces so far.}
      received: {type: u32, help: The offset of the next piece.}
      expires_ms: {type: u64, help: When it is deleted if it is still incomplete.}
  code_piece:
    help: A piece of a file.
    since: 2
    ledger: contract
    tag: 9
    domain: VTC/codepiece/1
    key: {number: u64, index: u32}
    fields:
      data: {type: bytes, length: rest, min: 1, max: VT_TX_MAX, help: The bytes.}
  garbage:
    help: The queue of the garbage collector, which takes VT_GARBAGE_STEPS steps in a block.
    since: 2
    ledger: contract
    tag: 10
    domain: VTC/garbage/1
    key: {due_ms: u64, number: u64}
    ordered: true
    fields:
      due_ms: {type: u64, help: The block time from which it is collected.}
      number: {type: u64, help: Its place in the queue.}
      what: {type: u8, enum: garbage_kind, values: {upload: 1, file: 2, pieces: 3, storage: 4}, help: What to collect.}
      address: {type: address, help: The uploader or the retired contract.}
      id: {type: hash, help: The file.}
      file_number: {type: u64, help: The number under which the pieces are stored.}
      pieces: {type: u32, help: The pieces that are left.}
  collector:
    help: The totals of the garbage collector.
    since: 2
    ledger: contract
    tag: 11
    domain: VTC/collector/1
    default_zero: true
    fields:
      next: {type: u64, help: The next number of a file or a queue entry.}
      waiting: {type: u64, help: The length of the queue.}
      entries: {type: u64, help: The pieces and storage entries that it has deleted.}
      bytes: {type: u64, help: Their size.}
  warm_code:
    help: The last VT_WARM_CODE_MAX files that a call has paid to load. Calling them costs no loading. From rule version 3, a large file is listed several times.
    since: 2
    ledger: contract
    tag: 12
    domain: VTC/warmcode/1
    fields:
      ids: {type: bytes, length: rest, max: 4096, help: Their SHA-256 hashes; the oldest comes first.}
  contract_timer:
    help: A timer that a contract can still cancel.
    since: 2
    ledger: contract
    tag: 13
    domain: VTC/contracttimer/1
    key: {address: address, id: u64}
    fields:
      due_ms: {type: u64, help: The Unix time in milliseconds.}
  last_timer:
    help: The outcome of the timer of a contract that ran last.
    since: 2
    ledger: contract
    tag: 14
    domain: VTC/lasttimer/1
    key: {address: address}
    fields:
      id: {type: u64, help: The timer.}
      height: {type: u64, help: The height of the block.}
      outcome: {type: u32, help: As in the result of a call.}
      output: {type: text, max: VT_RUN_OUTPUT_MAX, help: The result or the error.}
  kept_timer:
    help: A timer that has failed. Rule version 3 keeps none with the reason `failed`.
    since: 3
    ledger: contract
    tag: 176
    domain: VTC/kepttimer/1
    key: {address: address, due_ms: u64, id: u64}
    ordered: true
    fields:
      reason: {type: u8, enum: obstacle_kind, values: {paused: 1, suspended: 2, use_fee: 3, no_funds: 4, gas_limit: 5, invalid_write: 6, asset_control: 7, failed: 8}, help: What kept it from running.}
      id: {type: u64, help: The timer.}
      due_ms: {type: u64, help: The Unix time in milliseconds.}
      gas: {type: u64, help: The prepaid gas.}
      input: {type: text, max: VT_TIMER_INPUT_MAX, help: The input of the call.}
      subject: {type: address, help: The contract or account to which the reason applies.}
      asset: {type: hash, when: [asset_control], help: The asset that the subject could not send or receive.}
      outcome: {type: u32, when: [failed], help: As in the result of a call.}
      error: {type: text, when: [failed], length: u16, max: VT_TIMER_ERROR_MAX, help: The output of the call; empty if it is too long.}
      caller: {type: address, help: The contract whose call was refused.}
      needed: {type: amount, format: gas, help: The balance that the subject needs to set a timer.}
      height: {type: u64, help: The block in which it failed last.}
      retries: {type: u8, max: VT_TIMER_RETRIES_MAX, help: How often it was queued again by itself.}
      is_queued: {type: bool, help: Whether it is about to run again.}
  timer_wait:
    help: A kept timer that runs again by itself, under its cause.
    since: 3
    ledger: contract
    tag: 177
    domain: VTC/timerwait/1
    key: {subject: address, reason: u8, contract: address, asset: hash, due_ms: u64, id: u64}
    ordered: true
    in_index: true
    fields:
      subject: {type: address, help: The contract to which the reason applies.}
      reason: {type: u8, help: The reason.}
      contract: {type: address, help: The timer's contract.}
      asset: {type: hash, help: The asset whose control stopped it; all zero for other reasons.}
      due_ms: {type: u64, help: The Unix time in milliseconds.}
      id: {type: u64, help: The timer.}
  timer_review:
    help: The cause after which the next block continues its checks. All of its fields are zero at the start of a pass.
    since: 3
    ledger: contract
    tag: 178
    domain: VTC/timerreview/1
    fields:
      subject: {type: address, help: The contract to which the reason applies.}
      reason: {type: u8, help: The reason.}
      contract: {type: address, help: The timer's contract.}
      asset: {type: hash, help: The asset whose control stopped it; all zero for other reasons.}
      passes: {type: u8, max: 2, help: How many passes must end before the chain may be idle.}
  contract_migration:
    help: A migration that has not ended. While it exists, the contract cannot be called.
    since: 3
    ledger: contract
    tag: 190
    domain: VTC/contractmigration/1
    key: {address: address}
    fields:
      since: {type: u64, help: The height at which it began.}
      rows: {type: u64, help: 'The rows that it has converted or indexed, and the index entries that it has deleted.'}
      gas_used: {type: u64, help: The gas of its steps.}
      timer: {type: u64, help: The number of the timer of its next step.}
      due_ms: {type: u64, help: The due time of that timer.}
      task: {type: bytes, length: u8, max: 128, help: The storage or index on which it worked last.}
      row: {type: bytes, max: 1024, help: 'The key of the row on which it worked last, as a JSON array; may be empty.'}
      error: {type: bytes, max: VT_RUN_OUTPUT_MAX, help: 'Why it has stopped, as the output of a failed call; empty while it runs.'}
  migration_task:
    help: A storage that a migration has yet to convert, or an index that it has yet to delete or build.
    since: 3
    ledger: contract
    tag: 191
    domain: VTC/migrationtask/1
    key: {address: address, is_index: u8, name: bytes}
    ordered: true
    fields:
      name: {type: bytes, length: u8, min: 1, max: 128, help: The name of the storage. An index adds a full stop and its own.}
      place: {type: u32, help: Storages are converted in this order.}
      deletes: {type: bool, help: Whether old entries of the index must be deleted first.}
      visits: {type: bool, help: Whether the rows of the storage must be visited.}
      cursor: {type: bytes, length: u8, max: VT_STORAGE_KEY_MAX, help: The key of the last row that is done; empty at first.}
  pause_motion: {help: A motion to pause or resume a contract., since: 2, ledger: contract, tag: 15, domain: VTC/pausemotion/1, key: {address: address}, like: motion}

queries:
  entry: {entry: storage, help: Look up an entry of a contract's storage by its encoded key.}
  file: {entry: code_file, help: Look up an uploaded package or runtime.}
  upload: {entry: code_upload, help: Look up an incomplete upload.}
  collector: {entry: collector, help: Show the totals of the garbage collector.}
  garbage: {entry: garbage, scan: [], help: List what waits for the garbage collector.}

api:
  own:
    contract.get: check:contract trim:contract
    contract.package: public
  methods:
    contract.get:
      help: Describes a contract, by default with its newest 1000 versions.
      compute: state
      params: address [key] [before_number] [count]
      result:
        contract: address The contract.
        owner: optional_address The account that may upgrade it; null if it is immutable.
        offered_to?: address The account that may accept its ownership.
        since version: number The height of its deployment and its current version.
        bytecode: string The code format.
        code: hex The current code; empty for a package.
        status: (active|paused|paused_by_governors|migrating|retired) Whether it can be called.
        migration?:
          status: (running|stopped) A migration that has stopped continues when the owner resumes the contract or upgrades it with the same data version.
          since rows gas_used: number The height at which it began, the rows that it has handled, and their gas.
          task: string The storage or `storage.index` on which it worked last.
          row?: value The key of the row on which it worked last, as an array.
          error?: contract_error Why it has stopped at that row.
        skipped_rows?: number How often its last migration has skipped a row because the key has other types than the storage declares.
        deleted_rows?: number How many rows the converters of its last migration have deleted.
        package?: hash The SHA-256 of its package.
        runtime?: hash The SHA-256 of the runtime that the package needs.
        interface?: value Its interface description.
        last_timer?:
          id height outcome: number The timer that ran last, its block, and its outcome as in a call.
          result?: value Its result.
          error?: contract_error Why it failed.
        versions[]:
          number: number The version, from 1.
          include: contract_version
        next?: number|null With paging, the value of `before` for older versions; null on the last page.
        balance: token Its balance.
        entry?: hash The value stored under `key`.
        height: number The height of the state that was read.
    contract.package:
      help: Returns up to 1 MiB of a contract's package from the byte `first` on. `contract.get` has the package's SHA-256.
      compute: state
      params: address [first]
      result:
        size: number The size of the whole package.
        bytes: hex The part of it.
    contract.storage:
      help: Lists the entries of a contract's storage in key order. `storage` is required if the contract has an interface.
      compute: state
      params: address [storage] [prefix] [after] [page_size]
      result:
        items[]:
          key: stored_value The parts of the key, as an array.
          value: stored_value The value.
        next: hex|null The `after` of the next page; null at the end.
        height: number The height of the state that was read.
    contract.timers:
      help: Lists the timers of a contract that have yet to run, by due time. It needs rule version 3.
      compute: state
      params: address [after] [page_size]
      result:
        items[]:
          id due_ms gas: number The timer, its Unix time in milliseconds and its prepaid gas.
          input?: string The input of its call, unless that is binary.
          input_hex?: hex A binary input.
          status: (scheduled|queued|kept) Whether its time is to come, it waits for its share of a block, or it has failed and is kept.
          reason?: (paused|suspended|use_fee|no_funds|gas_limit|invalid_write|asset_control|failed) Why it is kept. This and the following fields are only for a kept timer.
          subject?: address The contract to which the reason applies.
          failed_at?: number The block in which it failed last.
          error?: string For the reason `failed`, the error of the call, or else its outcome.
          automatic?: bool Whether it runs by itself when the cause ends.
          retry_fee?: decimal What a retry costs, in whole units of the gas asset.
        next: hex|null The `after` of the next page; null at the end.
        height: number The height of the state that was read.

commands:
  contract pause:
    send: manage
    set: {act: pause}
    default_key: true
    help: stop all calls to a contract
    details: >-
      Queries still work. The owner's pause applies at once, and the governors' when enough of them have approved it.
    args: &manage
      CONTRACT: &contract {read: vt_cli_read_contract, help: "the contract's address, or the folder it was deployed from"}
      --as-governor: {type: flag, help: approve as one of the chain's governors}
    example: &example vs1qxjuyccrwswsched0ltdzl9uhnaje7xmnursftxa --chain gold --key alice
  contract resume:
    send: manage
    set: {act: resume}
    default_key: true
    help: allow calls to a paused contract again
    details: Only the governors can end their own pause.
    args: *manage
    example: *example
  contract retire:
    send: manage
    set: {act: retire}
    default_key: true
    help: permanently end a contract and delete its storage
    details: The owner receives the contract's native assets. Repeat the command with --asset for each other asset.
    args:
      CONTRACT: *contract
      --asset: {type: asset, value: ASSET, help: "another asset to collect: ISSUER/SYMBOL or an id"}
    example: *example
  contract retry-timer:
    send: timer_control
    set: {act: retry}
    default_key: true
    help: run a kept timer again
    details: The sender pays for the timer's gas. Until the cause has ended, only the contract's owner may do this.
    args:
      CONTRACT: *contract
      ID: &timer {help: "the timer, as `vtchain contract timers` lists it"}
      --fee-max: {type: gas, value: AMOUNT, default: "0", help: most to pay for the timer's gas}
    example: &timer_example vs1qxjuyccrwswsched0ltdzl9uhnaje7xmnursftxa 7 --chain gold --key alice
  contract cancel-timer:
    send: timer_control
    set: {act: cancel}
    default_key: true
    help: cancel a kept timer
    details: Only the contract's owner may do this. The timer's fee is not refunded.
    args: {CONTRACT: *contract, ID: *timer}
    example: *timer_example
  contract award:
    send: contract_award
    help: name a recipient for what a contract paid to an address that cannot spend
    details: This is a decision of the governors. `vtchain account holds CONTRACT` lists such payments.
    args:
      CONTRACT: *contract
      PAID_TO: {help: the address that cannot spend}
      ASSET: {type: asset, help: "a label such as BVC, an id, or ISSUER/SYMBOL"}
      AMOUNT: {type: amount, help: "in whole units, such as 12.5"}
      --to: {type: account, value: ACCOUNT, help: the recipient}
    example: vs1qxjuyccrwswsched0ltdzl9uhnaje7xmnursftxa vs1qxjuyccrwswsched0ltdzl9uhnaje7xmnursftxa BVC 5 --to bob --chain gold --key alice
  contract make-immutable:
    send: contract
    set: {act: seal}
    default_key: true
    help: permanently disable upgrades of a contract
    details: Resume a paused contract first, because it has no owner afterwards.
    args: {CONTRACT: *contract}
    example: *example
  contract transfer-ownership:
    send: contract_ownership
    set: {act: offer}
    default_key: true
    help: offer a contract to a new owner
    details: Nothing changes until that account runs `vtchain contract accept-ownership`. A new offer replaces this one.
    args:
      CONTRACT: &owned {read: vt_cli_read_contract, help: "the contract's address, or the folder it was deployed from"}
      NEW_OWNER: {field: to, type: account, none: none, help: "an address or the name of a key, or `none` to withdraw the offer"}
    example: vs1qxjuyccrwswsched0ltdzl9uhnaje7xmnursftxa bob --chain gold --key alice
  contract accept-ownership:
    send: contract_ownership
    set: {act: accept}
    help: become the owner of a contract that was offered to you
    details: The address stays. You also pay for the rest of a migration that is under way.
    args: {CONTRACT: *owned}
    example: vs1qxjuyccrwswsched0ltdzl9uhnaje7xmnursftxa --chain gold --key bob

errors:
  no_contract: {code: 72, text: there is no contract at this address}
  no_machine: {code: 73, text: no virtual machine of this chain runs such code}
  bad_code: {code: 74, text: the virtual machine rejects the code}
  not_publisher: {code: 75, text: only the contract's owner may do that}
  sealed: {code: 76, text: the contract is immutable (sealed)}
  run_reverted: {code: 77, text: the contract reverted}
  run_no_gas: {code: 78, text: "out of gas: raise the gas limit"}
  run_failed: {code: 79, text: the contract failed}
  no_file: {code: 101, text: "the package or its runtime is not on this chain: upload it first"}
  bad_piece: {code: 102, text: "the piece does not continue the upload: ask `contracts.upload` for the offset"}
  bad_file: {code: 103, text: "the uploaded file does not have the announced SHA-256: upload it again"}
  incompatible: {code: 104, text: "the upgrade breaks the contract's methods or stored types: keep them, or raise `data_version` and add a `migrate` method or converters"}
  retired: {code: 105, text: the contract is retired}
  not_timer: {code: 106, text: only a contract's timer can send this transaction}
  no_kept_timer: {code: 276, text: "the contract has no kept timer with this id; see `vtchain contract timers`"}
  retry_fee_too_high: {code: 277, text: "the timer's gas costs more than --fee-max; `vtchain contract timers` shows the fee"}
  cause_not_ended: {code: 278, text: "the cause for which the timer is kept has not ended, so only the contract's owner may retry it; see `vtchain contract timers`"}
  earlier_timer_waits: {code: 284, text: "an earlier timer of the contract waits for the same cause; retry that one, and this one follows"}
  frozen: {code: 108, text: "the governors have paused the contract, and only they can resume it"}
  migrating: {code: 290, text: "the contract's migration has not ended; see `vtchain contract show`"}
  bad_migration: {code: 291, text: "the upgrade would repeat or skip a migration: check `data_version` in contract.ini"}
  seal_paused: {code: 236, text: "the contract is paused, and without an owner it would stay so; resume it first"}
  seal_failed_timer: {code: 447, text: "a timer of the contract has failed, and only an owner can decide about it; retry or cancel those that `vtchain contract timers` lists as kept"}
