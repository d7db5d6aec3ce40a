# SPDX-License-Identifier: Apache-2.0
help: The kernel keeps accounts, charges fees, and provides ordered collections and timers.
limits: {VT_INDEX_PAGE_MAX: 32, VT_TIMER_PAYLOAD_MAX: 1024, VT_TIMERS_PER_BLOCK: 256, VT_BUCKET_MAX: 16, VT_BUCKET_BYTES_MAX: 544,
  VT_TIMER_QUEUES_PER_OWNER: 8, VT_TIMERS_MIGRATED_PER_BLOCK: 1024}

records:
  address_item:
    help: An element of a list of addresses.
    fields:
      address: {type: address, help: The address.}
  index_item:
    help: A key in a page of an index.
    fields:
      key: {type: bytes, length: u16, max: VT_ENTRY_KEY_MAX, help: The key or a lower bound of keys.}
      child: {type: u64, help: The page below it; 0 in a leaf.}
  request_name:
    help: What identifies a request.
    fields:
      sender: {type: address, help: The account.}
      id: {type: hash, help: The request id.}
  tree_peak:
    help: The root of a perfect subtree.
    fields:
      hash: {type: hash, help: The hash.}
  counter:
    help: The number of entries in a numbered series.
    fields:
      count: {type: u64, help: The number that the next entry gets.}

state:
  account:
    help: The nonce and native balances of an address.
    ledger: asset
    tag: 1
    domain: VTC/account/1
    key: {address: address}
    default_zero: true
    fields:
      nonce: {type: u64, help: The nonce of the next transaction.}
      token: {type: amount, help: The token balance.}
      gas: {type: amount, format: gas, help: The balance of the gas asset.}
      is_rotated: {type: bool, omit_zero: true, json: false, help: Whether the key of the address has been replaced. The byte exists only if so.}
  index_page:
    help: A page of the B+ tree of an ordered collection, which is named by its domain.
    since: 2
    tag: 48
    domain: VTC/indexpage/1
    key: {number: u64, collection: text}
    valid: p->count < VT_INDEX_PAGE_MAX
    fields:
      is_inner: {type: bool, help: Whether the items lead to other pages.}
      items: {type: array, of: index_item, count: count, length: u8, min: 1, max: VT_INDEX_PAGE_MAX, help: The items in key order.}
  index_pages:
    help: How many pages an index has created below its root.
    since: 2
    tag: 49
    domain: VTC/indexpages/1
    key: {collection: text}
    like: counter
  timer:
    help: A prepaid transaction that runs at or after a block time. Rule version 3 moves it to `queued_timer`.
    since: 2
    tag: 50
    domain: VTC/timer/1
    key: {due_ms: u64, number: u64}
    ordered: true
    fields:
      due_ms: {type: u64, help: The Unix time in milliseconds.}
      number: {type: u64, help: Its place among all timers ever set.}
      sender: {type: address, help: The account that it acts for.}
      kind: {type: u16, help: The transaction kind.}
      payload: {type: bytes, max: VT_TIMER_PAYLOAD_MAX, help: The transaction payload.}
  timer_count: {help: How many timers were set., since: 2, tag: 51, domain: VTC/timers/1, like: counter}
  queued_timer: {help: A timer under rule version 3., since: 3, tag: 170, domain: VTC/queuedtimer/1, key: {number: u64}, like: timer}
  timer_slot:
    help: The place of a timer in the queue of its sender and kind.
    since: 3
    tag: 171
    domain: VTC/timerslot/1
    key: {sender: address, kind: u16, due_ms: u64, number: u64}
    ordered: true
    in_index: true
    fields:
      due_ms: {type: u64, help: The Unix time in milliseconds.}
      number: {type: u64, help: The timer.}
  timer_turn:
    help: A member of a waiting line. Level 0 is the line of owners, and level 1 has a line of queues for each owner.
    since: 3
    tag: 172
    domain: VTC/timerturn/1
    key: {level: u8, owner: address, ready_ms: u64, ticket: u64}
    ordered: true
    in_index: true
    fields:
      address: {type: address, help: The owner or the queue's sender.}
      kind: {type: u16, help: The queue's kind; 0 for an owner.}
      ready_ms: {type: u64, help: The time from which it waits for its turn.}
  timer_place:
    help: Where an owner or a queue stands in its line.
    since: 3
    tag: 173
    domain: VTC/timerplace/1
    key: {level: u8, address: address, kind: u16}
    fields:
      owner: {type: address, help: The owner of the line; all zero at level 0.}
      ready_ms: {type: u64, help: The time from which it waits for its turn.}
      ticket: {type: u64, help: Its rank among those with the same time.}
  timer_tickets: {help: How many places were taken in those lines., since: 3, tag: 174, domain: VTC/timertickets/1, like: counter}
  timer_owner:
    help: The account whose share of a block the timers of an address use. Without an entry, it is the address itself.
    since: 3
    tag: 175
    domain: VTC/timerowner/1
    key: {address: address}
    like: address_item
  block_request:
    help: The block time at which a module asked for further blocks, which an idle chain then makes.
    since: 3
    tag: 179
    domain: VTC/blockrequest/1
    like: counter
  first_request:
    help: It exists if an account has sent a transaction with a request id while its nonce was 0.
    since: 4
    tag: 238
    domain: VTC/firstrequest/1
    key: {sender: address}
    fields:
      height: {type: u64, help: The block of the first such transaction.}
  request_entry:
    help: The transaction that ran under a request id. A random id is deleted some time after `forget_ms`, and a caller's key only if the chain forgets keys.
    since: 3
    tag: 110
    domain: VTC/request/1
    key: {sender: address, id: hash}
    key_prefix: 4
    fields:
      tx: {type: hash, help: The transaction id.}
      intent: {type: hash, help: The digest of its kind and payload.}
      height: {type: u64, help: Its block.}
      index: {type: u32, help: Its position in that block.}
      code: {type: u32, help: Its receipt code; 0 is success.}
      fee: {type: amount, format: gas, help: The fee that it paid.}
      burned: {type: amount, help: The tokens that it burned.}
      expires_ms: {type: u64, help: Its expiry.}
      forget_ms: {type: u64, help: The time until which it is remembered at least.}
      next: {type: record, of: request_name, json: false, help: The next request in its queue; zeros in the last.}
  request_queue:
    help: The remembered requests of one guard, oldest first.
    since: 3
    tag: 111
    domain: VTC/requestqueues/1
    key: {guard: u8}
    default_zero: true
    fields:
      count: {type: u64, help: How many there are.}
      first: {type: record, of: request_name, help: The oldest.}
      last: {type: record, of: request_name, help: The newest.}
      due_ms: {type: u64, help: Nothing is deleted until after this time.}
      forgotten_ms: {type: u64, help: The latest expiry among those that were deleted.}
  posting_tree:
    help: The commitment to all postings, a Merkle tree with a leaf for each block that has any.
    since: 3
    tag: 112
    domain: VTC/postingtree/1
    default_zero: true
    valid: p->peak_count == (uint32_t)__builtin_popcountll(p->blocks)
    fields:
      first_height: {type: u64, help: The block of its first leaf.}
      since_ms: {type: u64, help: It has all postings from this time on.}
      blocks: {type: u64, help: How many leaves it has.}
      peaks: {type: array, of: tree_peak, count: peak_count, length: u8, max: 64, help: "One for each set bit of `blocks`, the largest subtree first."}
  salt_source:
    help: The secret from which the asset ledger's salts are derived, and the progress of salting older entries.
    since: 4
    tag: 114
    domain: VTC/saltsource/1
    default_zero: true
    fields:
      secret: {type: hash, json: false, help: The secret of the last block that changed the asset ledger.}
      next_key: {type: hash, help: The first key whose entry may still lack a salt.}
      is_swept: {type: bool, help: Whether every entry has a salt.}
  counter_bucket:
    help: A node of the trie of posting counters. It lies among the balances whose postings it counts; core/ledger/README.md defines its `id`.
    since: 3
    ledger: asset
    tag: 113
    domain: VTC/counterbucket/1
    key: {id: hash}
    key_prefix: 4
    valid: '!p->is_split || p->counters.len == 0'
    fields:
      is_split: {type: bool, help: Whether the counters are in the four nodes below.}
      counters: {type: bytes, length: rest, max: VT_BUCKET_BYTES_MAX, help: "Up to VT_BUCKET_MAX counters in the order of their names, as in core/ledger/README.md."}

queries:
  request: {entry: request_entry, help: Look up the transaction that ran under a sender's request id.}
  first_request: {entry: first_request, help: Look up whether an account has used a request id before any nonce.}

errors:
  done: {code: 0, text: done}
  bad_encoding: {code: 1, void: true, text: encoding is not canonical}
  wrong_chain: {code: 2, void: true, text: transaction is for another chain}
  bad_scheme: {code: 3, void: true, text: "this chain does not use the key's signature scheme; rotate the account to a key of a scheme in chain.signatures, or have the governors add the scheme"}
  bad_signature: {code: 4, void: true, text: signature does not fit}
  replay: {code: 5, void: true, text: "nonce was used already: this is a replay"}
  nonce_gap: {code: 6, void: true, text: nonce is ahead of the account}
  expired: {code: 7, void: true, text: valid-until height has passed}
  fee_too_low: {code: 8, void: true, text: fee is below the chain's minimum}
  no_fee_funds: {code: 9, void: true, text: not enough gas asset for the fee}
  no_funds: {code: 10, text: not enough funds}
  overflow: {code: 11, text: amount would overflow}
  bad_payload: {code: 16, text: payload does not fit the kind}
  unknown_kind: {code: 17, text: transaction kind is not known}
  bad_amount: {code: 18, text: amount must be above zero}
  pool_full: {code: 19, text: "mempool is full, raise the fee or try later"}
  pool_sender_full: {code: 20, text: too many waiting from this sender}
  pool_known: {code: 21, text: transaction is known already}
  pool_underpriced: {code: 22, text: replacement needs a higher fee}
  too_large: {code: 23, text: transaction is too large}
  black_hole: {code: 24, text: sender is the black-hole address}
  dead_recipient: {code: 235, text: "the recipient has no contract and no key that can sign on this chain, or is a retired contract, so the payment would be lost; check the address"}
  cannot_sign: {code: 400, text: "the address cannot sign on this chain, or is listed in two forms, so it could never use this role; name a key of a scheme in chain.signatures"}
  payment_declined: {code: 401, text: "the recipient is a contract that does not accept plain payments; pay it with a call of one of its payable methods"}
  block_gas: {code: 70, void: true, text: the block has no gas left for it}
  gas_limit: {code: 71, text: "gas limit is above what a block has; give at most contracts.block_gas, which `vtchain chain params` shows"}
  node_failure: {code: 80, void: true, text: this node failed to read its state or ran out of memory; try another node}
  needs_upgrade: {code: 81, void: true, text: this kind of transaction needs a newer rule version; see `vtchain chain upgrade`}
  invalid_write: {code: 275, text: a module tried to store a value that is out of range; report this fault to the node's developers}
  request_repeated: {code: 90, void: true, text: a transaction with this request id and the same contents has run already}
  request_conflict: {code: 91, void: true, text: this request id was used for a transaction with other contents}
  request_expired: {code: 92, void: true, text: the transaction expired before a block included it and will never run}
  request_forgotten: {code: 93, void: true, text: the transaction expired too long ago for the ledger to know whether it ran}
  request_too_early: {code: 94, void: true, text: the expiry is too far in the future; check the clock or shorten it}
  request_pending: {code: 95, void: true, text: a transaction with this request id and other contents is waiting for a block}
