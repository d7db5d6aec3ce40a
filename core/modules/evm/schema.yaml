# SPDX-License-Identifier: Apache-2.0
help: >-
  Ethereum transactions and accounts, on a chain that has the engine `evm`. Balances are the bank's, and each asset
  is an ERC-20 token. The alias of an Ethereum address is the scheme code 8 and its 20 bytes.
since: 3
ledger: contract
uses: [bank, compound, contracts, governance, moves, permissions]
hooks: [configure, screen, on_signed, run_code, standing, end_grants, identify, declines, end_block, release, merge, invariants]
node: [follower]
limits:
  VT_EVM_CODE_MAX: 24576
  VT_EVM_INIT_CODE_MAX: 49152
  VT_EVM_BLOCK_HASHES: 8191
  VT_EVM_TRAILING_BLOCKS: 5
  VT_EVM_CLAIMS_PER_TX: 8
  VT_EVM_FOREIGN_DEPTH_MAX: 64

transactions:
  ethereum:
    help: Run a signed Ethereum transaction. It has an envelope of its own, of version 4.
    kind: 200
    says:
      act happened: ["deploy/deployed the contract {contract}{flows}", "部署合约 {contract}{flows}"]
      act: ["deploy/deployed a contract{flows}", "部署合约{flows}"]
      payee: ["send/sent {spent} to {payee}", "向 {payee} 转账 {spent}"]
      else: ["send/sent an Ethereum transaction to {to}{flows}", "向 {to} 发送以太坊交易{flows}"]
    fits: vt_contract_fits
    hooks: [admit, needs, settle]
    flags: [metered]
    fields:
      raw: {type: bytes, length: rest, min: 1, max: VT_TX_MAX, help: The transaction as Ethereum encodes it.}
      target: {type: derived, json: to, format: address, history: address, value: "vt_ethereum_target(d->tx)", help: The alias of the recipient or of the new contract.}
      act: {type: derived, format: text, value: 'vt_view_str("deploy")', condition: vt_ethereum_creates(d->tx), help: "The word `deploy` as in `invoke`, if it creates a contract."}
      created: {type: derived, json: contract, format: address, value: "vt_ethereum_target(d->tx)", condition: vt_ethereum_creates(d->tx), help: The alias of that contract.}
  evm_token:
    help: >-
      Give an asset its ERC-20 contract, and collect what the sender's Ethereum address has received of it.
      Both also happen without this transaction, when the asset next moves and when the account next signs.
    kind: 201
    says: ["give/gave {asset} its ERC-20 contract", "为 {asset} 创建 ERC-20 合约"]
    flags: [rehearsed]
    fields:
      asset: {type: hash, history: asset, help: The id of the asset.}
  evm_deploy:
    help: Create an EVM contract for an account of any signature scheme. Its constructor sees that account as the sender.
    kind: 202
    says:
      happened: ["deploy/deployed the contract {contract}{flows}", "部署合约 {contract}{flows}"]
      else: ["deploy/deployed a contract{flows}", "部署合约{flows}"]
    fits: vt_contract_fits
    hooks: [admit, needs]
    flags: [metered, pays_per_kib]
    fields:
      value: {type: amount, format: gas, help: The amount of the gas asset that the constructor gets.}
      code: {type: bytes, min: 1, max: VT_EVM_INIT_CODE_MAX, help: The initialisation code with its arguments.}
      description: {type: bytes, max: VT_TX_MAX, help: The contract's `evm_description`; empty for none.}
      target: {type: derived, json: contract, format: address, history: address, value: "vt_evm_deploy_target(d->tx)", help: The alias of the new contract.}
      act: {type: derived, format: text, value: 'vt_view_str("deploy")', help: "The word `deploy`, as in `invoke`."}

state:
  evm_address:
    help: What an Ethereum address is, if that is more than a key's.
    ledger: contract
    tag: 220
    domain: VTC/evmaddress/1
    key: {alias: address}
    default_zero: true
    fields:
      role: {type: u8, enum: evm_role_kind, values: {plain: 0, linked: 1, contract: 2, delegate: 3, token: 4}, help: "A key's or nobody's; a native account's; a contract's; a key's with code of EIP-7702; or an asset's."}
      remainder: {type: u64, help: The wei that it owns beyond whole units of the gas asset. The reserve account holds them.}
      has_receipts: {type: bool, help: Whether it has an `evm_receipt`.}
      scheme: {type: u8, when: [linked], help: The first byte of the native address.}
      id: {type: hash, when: [contract, delegate, token], help: "The Keccak-256 of the code, or zeros for none; or the id of the asset."}
  evm_slot:
    help: A storage slot whose value is not zero.
    ledger: contract
    tag: 221
    domain: VTC/evmslot/1
    key: {alias: address, slot: hash}
    fields:
      value: {type: hash, help: The value.}
  evm_code:
    help: The code of contracts.
    ledger: contract
    tag: 222
    domain: VTC/evmcode/1
    key: {hash: hash}
    fields:
      code: {type: bytes, length: rest, min: 1, max: VT_EVM_CODE_MAX, help: The code.}
  evm_receipt:
    help: An asset that an address has received before it was known whose address it is.
    ledger: contract
    tag: 223
    domain: VTC/evmreceipt/1
    key: {alias: address, asset: hash}
    ordered: true
    fields:
      asset: {type: hash, help: The id of the asset.}
  evm_block_hash:
    help: The id of the latest block whose height leaves this remainder when divided by VT_EVM_BLOCK_HASHES.
    ledger: contract
    tag: 224
    domain: VTC/evmblockhash/1
    key: {place: u32}
    fields:
      id: {type: hash, help: The id of the block.}
  evm_activity:
    help: When the last Ethereum transaction ran under rule version 3.
    ledger: contract
    tag: 225
    domain: VTC/evmactivity/1
    fields:
      height: {type: u64, help: The height of its block.}
  evm_description:
    help: What the deployer says about a contract. No rule reads or checks it.
    ledger: contract
    tag: 226
    domain: VTC/evmdescription/1
    key: {alias: address}
    fields:
      description: {type: bytes, length: rest, min: 1, max: VT_TX_MAX, help: "Its ABI, its compiler and perhaps its source, as JSON compressed with gzip."}

queries:
  address: {entry: evm_address, help: Look up what an Ethereum address is.}
  bytecode: {entry: evm_code, help: Look up code by its Keccak-256.}
  description: {entry: evm_description, help: Look up what the deployer says about a contract.}

errors:
  evm_off: {code: 380, void: true, text: "this chain has no EVM; its governors can add `evm` to chain.engines and `secp256k1` to chain.signatures with `vtchain chain set`"}
  evm_invalid: {code: 381, void: true, text: "the Ethereum transaction has too little gas to start, too much for a block, or is not one that the chain's fork has"}
  evm_fee_changed: {code: 382, void: true, text: "the envelope's fee is not the one that the Ethereum transaction offers at the present base fee; send it again"}
  evm_alias: {code: 383, void: true, text: "an address is the Ethereum form of a native account or of a WebAssembly contract; use the account's own address; see `vtchain evm address`"}

api:
  params:
    at: {schema: {type: [string, object]}, help: "a block as Ethereum names it: a number, a hash, a tag or an object of EIP-1898; by default the latest"}
    holder: {schema: {type: string}, help: an Ethereum address}
    slot: {schema: {type: string}, help: a storage slot as an Ethereum quantity}
    hash: {schema: {type: string}, help: "a transaction's hash with 0x"}
    index: {schema: {type: string}, help: a position in the block as an Ethereum quantity}
    blocks: {schema: {type: [string, integer]}, help: a number of blocks; at most 1024 are returned}
    percentiles: {schema: {type: array, items: {type: number}}, help: ascending numbers from 0 to 100}
    message: {schema: {type: object}, help: a transaction as in eth_call}
    overrides: {schema: {type: object}, help: "the state overrides of eth_call: for each address its `balance`, `nonce`, `code`, and `state` or `stateDiff`"}
    options: {schema: {type: object}, help: '`tracer`, which must be "callTracer", and its `tracerConfig`'}
    filter: {schema: {type: [object, string]}, help: 'a filter as in eth_getLogs; for evm.changes also "blocks" or "transactions"'}
    first_log: {type: integer, help: "the index in the block `first` of the first log to consider"}
    sender_key: {type: hex, min: 64, max: 64, help: "the public key that has signed the transaction: x and y in hexadecimal; by default the node recovers it, and it checks either"}
  methods:
    evm.status:
      help: >-
        Returns the numeric chain id, the height and the base fee. Like all methods `evm.*`, it serves the service
        `ethrpc`, and uses the forms of Ethereum's JSON-RPC.
      state: true
      errors: [refused]
      result:
        network: string The chain id in decimal digits.
        chainId blockNumber gasPrice peerCount: string The chain id, the number of the latest block, the base fee and the connected peers.
        syncing: ethereum As in eth_syncing.
    evm.send:
      help: Puts an Ethereum transaction into its envelope and into the mempool, and returns its hash.
      access: submit
      params: "raw [sender_key]"
      errors: [refused]
      result: string
    evm.account:
      help: Returns the balance and the nonce of an Ethereum address. The `pending` nonce counts the mempool.
      params: holder [at]
      errors: [refused]
      result:
        balance nonce: string The balance in wei, and the next nonce.
    evm.code: {help: Answers eth_getCode., params: "holder [at]", errors: [refused], result: string}
    evm.storage: {help: Answers eth_getStorageAt., params: "holder slot [at]", errors: [refused], result: string}
    evm.call: {help: Answers eth_call. A revert is an error with `data.output`., params: "message [at] [overrides]", errors: [refused], result: string}
    evm.estimate: {help: Answers eth_estimateGas. It fails as evm.call does., params: "message [at] [overrides]", errors: [refused], result: string}
    evm.trace: {help: Answers debug_traceTransaction., params: "hash [options]", errors: [refused, pruned], result: ethereum}
    evm.trace_call: {help: Answers debug_traceCall., params: "message [at] [options]", errors: [refused], result: ethereum}
    evm.block: {help: Answers eth_getBlockByNumber and eth_getBlockByHash., params: "at [txs]", errors: [refused, pruned], result: ethereum}
    evm.count: {help: Returns the number of transactions that evm.block lists., params: at, errors: [refused, pruned], result: string|null}
    evm.transaction: {help: Answers eth_getTransactionByHash., params: hash, errors: [refused, pruned], result: ethereum}
    evm.transaction_at: {help: Returns the transaction at a position in a block., params: at index, errors: [refused, pruned], result: ethereum}
    evm.receipt: {help: Answers eth_getTransactionReceipt., params: hash, errors: [refused, pruned], result: ethereum}
    evm.receipts: {help: Answers eth_getBlockReceipts., params: at, errors: [refused, pruned], result: ethereum}
    evm.fees: {help: Answers eth_feeHistory., params: "blocks at [percentiles]", errors: [refused, pruned], result: ethereum}
    evm.logs: {help: Answers eth_getLogs., params: filter, errors: [refused, pruned], result: "ethereum[]"}
    evm.changes:
      help: Returns what a filter finds from the block `first` on. Without `first`, it only returns where to begin.
      params: filter [first] [first_log]
      errors: [refused, pruned]
      result:
        items: ethereum[] The logs, or the hashes of the blocks or of their transactions.
        pending?: string[] For transactions, once the newest block is reached, the hashes of the oldest 1024 in the mempool.
        next next_log: number The values of `first` and `first_log` for the next call.
