# SPDX-License-Identifier: Apache-2.0
help: >-
  Checkpoints of other chains. This ledger does not know their validators, so it only records what each
  sender stated, at increasing heights. The nodes of the other chain decide whose anchors count.
ledger: log

transactions:
  anchor:
    help: Record a block of another chain.
    kind: 10
    says: ["anchor/anchored block {height} of {chain}", "锚定{chain}的区块 {height}"]
    valid: p->height > p->prev_height && (p->prev_height > 0 || vt_hash_is_zero(&p->prev_id))
    fields:
      chain: {type: hash, help: The id of the other chain.}
      height: {type: u64, help: The height of the block.}
      id: {type: hash, json: block, help: The id of the block.}
      prev_height: {type: u64, help: The height of the block anchored before; 0 for none.}
      prev_id: {type: hash, json: prev_block, help: The id of that block; zero for none.}

state:
  anchor:
    help: The last block of a chain that a sender anchored.
    tag: 16
    domain: VTC/anchorentry/1
    key: {chain: hash, sender: address}
    fields:
      height: {type: u64, help: The height on the other chain.}
      id: {type: hash, help: The id of the block.}
      at: {type: u64, help: The height on this chain.}

errors:
  anchor_order: {code: 39, text: sender has already anchored this height or a higher one}
