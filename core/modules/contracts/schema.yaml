# SPDX-License-Identifier: Apache-2.0
help: >-
  Contracts on the chain's virtual machines. A contract's address is 0 and the first 20 bytes of
  H("VTC/contractaddress/1", deployer, u64 nonce). Code costs 4 gas per byte before it runs, then what its
  VM charges. Unused gas is refunded, unless the call fails other than by reverting. A block takes a call
  only while the call's gas limit and the most it could use (VT_RUN_*) fit into what is left of `block_gas`
  and VT_BLOCK_*; other calls wait. The limits count nested calls, storage slots read, balances read or paid,
  changes to undo, and bytes of output, of event data and of results. A failed call has no effect but its fee.
uses: [bank]
hooks: [release]
limits:
  VT_RUN_DEPTH_MAX: 16
  VT_RUN_SLOTS_MAX: 4096
  VT_RUN_ACCOUNTS_MAX: 1024
  VT_RUN_UNDOS_MAX: 65536
  VT_RUN_OUTPUT_MAX: 16384
  VT_RUN_EVENTS_MAX: 256
  VT_RUN_DATA_MAX: 32768
  VT_BLOCK_SLOTS_MAX: 500000
  VT_BLOCK_ACCOUNTS_MAX: 200000
  VT_BLOCK_RESULT_BYTES_MAX: 16777216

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
      data: {type: bytes, max: VT_RUN_DATA_MAX, help: The data.}
  run_result:
    help: The result of a call, which is stored with its receipt.
    fields:
      outcome: {type: u32, help: "0 done, 1 reverted, 2 out of gas, 3 trap, 4 no funds, 5 too deep, 6 over a limit; from 16, the VM's own."}
      gas_used: {type: u64, help: The gas charged.}
      contract: {type: address, help: The contract that was called.}
      output: {type: bytes, max: VT_RUN_OUTPUT_MAX, help: The return value or the reason for reverting.}
      events: {type: list, of: run_event, count: event_count, max: VT_RUN_EVENTS_MAX, help: The events in order.}

transactions:
  contract:
    help: Deploy (publish), upgrade, make immutable (seal) or call a contract.
    kind: 24
    permit: vt_contract_permit
    fits: vt_contract_fits
    hooks: [admit]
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

errors:
  no_contract: {code: 72, text: there is no contract at this address}
  no_machine: {code: 73, text: no virtual machine of this chain runs such code}
  bad_code: {code: 74, text: the virtual machine rejects the code}
  not_publisher: {code: 75, text: only the contract's owner may do that}
  sealed: {code: 76, text: the contract is immutable (sealed)}
  run_reverted: {code: 77, text: the contract reverted}
  run_no_gas: {code: 78, text: "out of gas: raise the gas limit"}
  run_failed: {code: 79, text: the contract failed}
