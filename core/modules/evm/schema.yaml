# SPDX-License-Identifier: Apache-2.0
help: >-
  Ethereum transactions and accounts, on a chain that has the engine `evm`. Balances are the bank's, and each asset
  is an ERC-20 token. The alias of an Ethereum address is the scheme code 8 and its 20 bytes.
since: 3
ledger: contract
uses: [bank, contracts, governance, permissions]
hooks: [screen, on_signed, run_code, standing, end_block, release, merge, invariants]
limits:
  VT_EVM_CODE_MAX: 24576
  VT_EVM_BLOCK_HASHES: 8191
  VT_EVM_TRAILING_BLOCKS: 5
  VT_EVM_CLAIMS_PER_TX: 8
  VT_EVM_FOREIGN_DEPTH_MAX: 64

transactions:
  ethereum:
    help: Run a signed Ethereum transaction. It has an envelope of its own, of version 4.
    kind: 200
    fits: vt_contract_fits
    hooks: [admit, needs, settle]
    flags: [metered]
    fields:
      raw: {type: bytes, length: rest, min: 1, max: VT_TX_MAX, help: The transaction as Ethereum encodes it.}
      target: {type: derived, json: to, format: address, history: address, value: "vt_ethereum_target(d->tx)", help: The alias of the recipient or of the new contract.}
  evm_token:
    help: >-
      Give an asset its ERC-20 contract, and collect what the sender's Ethereum address has received of it.
      Both also happen without this transaction, when the asset next moves and when the account next signs.
    kind: 201
    flags: [rehearsed]
    fields:
      asset: {type: hash, history: asset, help: The id of the asset.}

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
    help: When the last Ethereum transaction ran.
    ledger: contract
    tag: 225
    domain: VTC/evmactivity/1
    fields:
      height: {type: u64, help: The height of its block.}

errors:
  evm_off: {code: 380, void: true, text: "this chain has no EVM; its governors can add `evm` to chain.engines and `secp256k1` to chain.signatures with `vtchain chain set`"}
  evm_invalid: {code: 381, void: true, text: "the Ethereum transaction has too little gas to start, too much for a block, or is not one that the chain's fork has"}
  evm_fee_changed: {code: 382, void: true, text: "the envelope's fee is not the one that the Ethereum transaction offers at the present base fee; send it again"}
