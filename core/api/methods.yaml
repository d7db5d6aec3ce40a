# SPDX-License-Identifier: Apache-2.0
# The JSON-RPC methods and the events. README.md describes the format.

errors:
  parse: {code: -32700, message: The request is not valid JSON.}
  request: {code: -32600, message: The request is not a JSON-RPC 2.0 request or exceeds a limit.}
  method: {code: -32601, message: The method does not exist.}
  params: {code: -32602, message: "A parameter is missing, unknown or invalid; see `data.path` and `data.allowed`."}
  internal: {code: -32603, message: The node failed; its log has the cause.}
  refused: {code: -32000, message: The chain rejected the transaction; `data.code` is the receipt code.}
  not_found: {code: -32001, message: The chain or the requested item does not exist on this node.}
  busy: {code: -32002, message: The node is busy or the response is too large; try again or request less.}
  time_over: {code: -32003, message: The request timed out.}
  halted: {code: -32004, message: The chain is halted.}
  denied: {code: -32005, message: The client lacks a right or the node does not offer this service.}
  elsewhere: {code: -32006, message: "This light node cannot prove the result, or a past state exceeds this archive's limits; ask another full node."}
  pruned: {code: -32007, message: "This node has pruned the data, or may have; `data.archives` says where to ask."}
  forked: {code: -32008, message: The position belongs to another history than this node's; `data.fork` names both blocks.}

formats:
  string: {type: string, description: A string.}
  lines: {type: string, description: Lines of text.}
  name: {type: string, description: A name from a fixed set.}
  text: {type: string, or: {"{}_hex": hex}, description: "Text from outside the node. If it is not printable UTF-8, it appears as `KEY_hex` instead."}
  bool: {type: boolean, description: True or false.}
  integer: {type: integer, description: A signed integer.}
  number: {type: [integer, string], minimum: 0, pattern: "^[0-9]{16,20}$", description: "An unsigned integer; above 2^53, a decimal string."}
  hex: {type: string, pattern: "^([0-9a-f]{2})*$", description: Bytes in hexadecimal.}
  hash: {type: string, pattern: "^[0-9a-f]{64}$", description: 32 bytes in hexadecimal.}
  address: &address {type: string, pattern: "^v[ts]1[0-9a-z]+$", description: "A Bech32m address: `vt1...` on a main chain, `vs1...` on a subchain."}
  remote_address: {<<: *address, description: An address on the other chain.}
  optional_address: {<<: *address, type: [string, "null"], description: An address or null.}
  decimal: &decimal {type: string, pattern: '^[0-9]+(\.[0-9]+)?$', description: 'An amount in whole units, such as "12.5".'}
  token: {<<: *decimal, description: An amount of the token in whole units.}
  gas: {<<: *decimal, description: An amount of the gas asset in whole units.}
  units: {type: string, pattern: "^[0-9]+$", description: An amount in the asset's smallest units.}
  symbol: &symbol {type: string, or: {symbol_hex: hex, label: label, origin_chain: origin_chain, origin_closed: origin_closed}, description: "An asset's symbol. If it could pass for a native or custody asset, this is its label instead."}
  base_symbol: {<<: *symbol, or: {base_symbol_hex: hex, base_label: label, base_origin_chain: origin_chain, base_origin_closed: origin_closed}}
  quote_symbol: {<<: *symbol, or: {quote_symbol_hex: hex, quote_label: label, quote_origin_chain: origin_chain, quote_origin_closed: origin_closed}}
  label: {type: string, description: "What to show people in place of the symbol, such as `GLD@gold`. It is absent if the symbol will do."}
  origin_chain: {type: string, pattern: "^[0-9a-f]{64}$", description: The id of the chain that issues a foreign asset.}
  origin_closed: {type: boolean, description: "Present and true if the subchain that issues the asset has closed, so that it cannot be redeemed. Only the parent reports it."}
  asset_amount: {<<: *decimal, or: {symbol: text, label: label, origin_chain: origin_chain, origin_closed: origin_closed, units: units}, description: "An amount in whole units, with `symbol`. For an unknown asset, `units` appears instead."}
  moved_amount: {<<: *decimal, or: {symbol: text, label: label, origin_chain: origin_chain, origin_closed: origin_closed, units: units}, description: "An amount in whole units, with `symbol`. For an unknown asset, `units` appears instead."}
  controls: {type: array, items: {enum: [freeze, clawback, allowlist, pause]}, description: The controls of an asset's issuer.}
  stage: {enum: [received, witnessed, notarized, final, executed], description: How far a transaction has come.}
  counters: {type: object, additionalProperties: {type: integer}, description: Integers by name.}
  value: {type: &any [object, array, string, integer, boolean, "null"], description: "A contract's value as canonical JSON; see the page on the contract ABI."}
  stored_value: {type: *any, or: {"{}_hex": hex}, description: "A contract's value. If it is not JSON that this API can carry, it appears as `KEY_hex` instead."}
  step_value: {type: [object, array, string, number, boolean, "null"], description: "Any JSON value. A number of more than 15 characters becomes a string."}
  ethereum: {type: [object, array, string, boolean, "null"], description: "A value in the form of Ethereum's JSON-RPC."}
  organisation: {type: string, description: The name of an organisation without escapes.}
  action: {type: [object, "null"], required: [kind], description: "`kind` and the fields of the payload, as in a transaction of that kind."}
  openrpc: {type: object, required: [openrpc, info, methods], description: An OpenRPC 1.3 document.}

params:
  chain: {type: string, member: chain_name, help: "the name of a chain of this node, see chain.list"}
  asked_chain: {type: string, wire: chain, help: the name of a chain}
  height: {type: integer, help: a block height}
  id: {type: hash, help: an id of 64 hexadecimal digits}
  key: {type: hash, help: a storage key of 64 hexadecimal digits}
  number: {type: integer, help: "the number of a transfer, from 0"}
  first: {type: integer, help: the number of the first item}
  count: {type: integer, max: 10000, help: "the largest number of items to return, 0 to 10000"}
  gas: {type: integer, help: a gas limit}
  timeout_ms: {type: integer, min: 1, max: 60000, default: 10000, help: "a time in milliseconds, 1 to 60000"}
  txs: &flag {type: bool, help: true or false}
  proof: *flag
  arrived: *flag
  holds: *flag
  brief: *flag
  discard_record: *flag
  session: {type: integer, help: the result of backup.begin}
  ledger: {type: integer, max: 3, help: "a part of the state: 0 asset, 1 contract, 2 application or 3 log"}
  tag: {type: integer, max: 255, help: "the tag of a state entry, as in its module's reference"}
  start: {type: hash, help: the value of `next` in the previous response}
  space: {type: integer, max: 33, help: "0 to 15 for the log, 16 to 31 for the state, 32 for the chain's hosted files, or 33 for the node's own files"}
  others: {type: hex, max: 32768, help: "up to 1024 chain ids in hexadecimal, one after the other"}
  after_key: {type: hex, max: 255, help: "the last key of the previous page in hexadecimal, at most 255 bytes"}
  known: {type: hash, help: the SHA-256 of a page that need not be sent}
  offset: {type: integer, help: "a position in the page that was read last, or 0 to read a new page"}
  address: &account {type: address, help: an address such as vt1...}
  caller: *account
  asset: {type: string, help: "the symbol of the token or the gas asset, a label, or an asset id of 64 hexadecimal digits"}
  raw: {type: hex, min: 1, max: 65536, help: "a signed transaction in hexadecimal, at most 65536 bytes"}
  input: &bytes {type: hex, max: 65536, help: "bytes in hexadecimal, at most 65536"}
  code: *bytes
  payload: *bytes
  kind: {type: integer, min: 1, max: 65535, help: "the number of a transaction kind, as in the envelope"}
  signatures: {type: integer, min: 1, max: 16, default: 1, help: "the number of signatures that the transaction carries, 1 to 16"}
  bytecode: {type: string, check: vt_bytecode_name_is_good, help: "a code format, see `contracts` in chain.status"}
  method: {type: string, member: method_name, min: 1, max: 48, help: "the name of a contract's method"}
  args: {schema: {type: array, items: {$ref: "#/components/schemas/value"}}, help: "the method's arguments; write decimals and integers from 2^53 on as strings"}
  package: {type: hash, help: the SHA-256 of an uploaded package}
  units: {type: string, max: 39, help: "an amount in the asset's smallest units, as a string"}
  storage: {type: string, min: 1, max: 48, help: "the name of a storage in the contract's interface"}
  prefix: {schema: {type: array, items: {$ref: "#/components/schemas/value"}}, help: "the first parts of a storage key, or all of them"}
  page_size: {type: integer, wire: count, min: 1, max: 100, default: 50, help: "the size of a page, 1 to 100"}
  read_count: {type: integer, wire: count, min: 1, max: 1000, default: 1000, help: "the most entries of the state to read, 1 to 1000"}
  wait: {type: stage, help: '"received", "witnessed", "notarized", "final" or "executed"'}
  name: {type: string, check: vt_chain_name_is_good, help: "a name of at most 32 lower-case letters, digits and hyphens that starts with a letter"}
  ini: {type: string, max: 24576, help: "a genesis file without comments, at most 24576 bytes"}
  cursor: {type: string, help: the name of a subscription cursor}
  event: {type: string, help: 'an event id such as "17" or "17.3", which may end with "@" and the id of its block'}
  ids: {schema: {type: array, maxItems: 50, items: {$ref: "#/components/schemas/hash"}}, help: up to 50 transaction ids}
  before: {type: place, help: &next the value of `next` in the previous response}
  before_number: {type: integer, wire: before, help: *next}
  after_asset: {type: hash, wire: after, help: *next}
  after: {type: hex, max: 256, help: *next}

types:
  problem:
    cause: string A stable name for the problem.
    message fix: string What is wrong, and the suggested fix.
  peer:
    name: text The peer's node name.
    address: string Its network address.
    connected: bool Whether it is connected now.
    bytes_in bytes_out frames_in frames_out: number The traffic with it.
    score: integer Its reputation, which misbehaviour lowers.
    cert_expires_ms: integer When its certificate expires.
    last_error: text The last connection error, or empty.
  chain_summary:
    name parent: string The names of the chain and its main chain; a main chain's `parent` is empty.
    id: hash The chain id.
    engine: string The id of the consensus plugin.
    height members: number The executed height and the number of validators.
    role: (member|observer) Whether this node is a validator (`member`) or not.
    problems: problem[] The chain's current problems.
    compiler?:
      units units_done: number The translation units of the contract or runtime that is being compiled to native code, and those that are finished. Both are 0 otherwise.
      compiled failures: number The modules that were compiled since the node started, and those that could not be.
  plugin_state: &plugin_state
    trouble: text|null Why the plugin's publisher is no longer trusted.
  outer_anchor:
    chain_id block state_root: hash The chain, the block and its state root.
    height epoch: number The block's position.
    time_ms asked_ms: integer The block's time and when it was submitted.
    settled_ms: integer|null When it became final on the other ledger.
    reference: string The other ledger's reference.
    proof: hex The settlement plugin's proof.
  proposal: &proposal
    to: string The next consensus plugin; `rules` changes parameters and `nothing` withdraws the switch.
    at: number The last height of the current epoch.
    digest: hash The digest of the proposal.
  process_text:
    en zh: string A text in English and in Chinese. It may quote untrusted text.
  parameter_phrase:
    en zh: string The text in English and in Chinese.
  parameter_reading:
    number?: decimal The value as a number, if it is one. An amount is in whole units.
    en zh: string The number's unit, or else the whole value, in English and in Chinese. It may be untrusted text.
  parameter:
    name value: string The parameter as `section.key`, and its value as in an INI file.
    governed: bool Whether the governors can change it.
    meaning?: parameter_phrase What it means. Only a changeable parameter has this and the fields below.
    reading?: parameter_reading|null The value for people; null if it is empty.
    unit?: parameter_phrase The unit in which `proposal.draft` takes it, unless the value names its own, as a duration does.
    decimals?: number For a number, the decimal places that it may have in that unit.
  native_asset: &native_asset
    symbol: string The symbol.
    decimals: number The number of decimal places.
  receipt:
    tx: hash The transaction id.
    code text: string The result as a stable name and in words; `done` is success.
    fee: gas The fee paid.
    burned: token The amount burned.
    gas_used?: number The gas that a contract used.
    result?: hash The hash of a contract's result.
  contract_error:
    name: string The error's name in the interface, or one of the node's such as `TypeError`, `OutOfGas` or `Trap`.
    message location: string The contract's words, and `file:line` or empty. Both are untrusted text.
  run:
    include: run_result
    events?[]:
      include: run_event
      name?: string With an interface, the event's name.
      fields?: value Its fields. A value that nests more than 20 deep or contains U+0000 is only in `data`.
    text: string The outcome in words.
    result?: value With an interface, the decoded `output`, under the same conditions as `fields`.
    error?: contract_error With an interface, why the call failed.
    height? time_ms?: number Only from `contract.ask`. The height of the state that was read, and the node's present time, which the contract saw.
  placement: &placement
    height? index?: number The block and the position in it, once the transaction is final.
    receipt?: receipt|null The receipt; null while a light node has no proof of it.
    run?: run The result of a contract call.
  sealed_path: &sealed_path
    header seal: hex A block header and its finality proof.
    path: hash[] The Merkle path to a root in that header.
  inclusion:
    <<: *sealed_path
    index: number The position of the transaction.
  tx_proof:
    stage: stage The stage that is proven.
    id: hash The transaction id.
    tx: hex The signed transaction.
    height epoch: number Its block, 0 before it is final, and the epoch of the last header.
    early? block?: inclusion The inclusion proof before and after it is final.
    executed?:
      <<: *sealed_path
      code: number The receipt code, which the next block proves.
      fee_units burned_units: units The fee paid and the amount burned.
      gas_used?: number The gas that a contract used.
      result?: hash The hash of a contract's result.
  state_proof: &state_proof
    height: number The height of the state that was read.
    state_root: hash Its root.
    key?: hash With `proof`, the key of the entry.
    proof? header?: hex With `proof`, the path from the entry to the state root in this block header.
  balance: &balance
    asset: hash The asset id.
    symbol: symbol Its symbol.
    amount: decimal The amount that is available.
    held?: decimal Only from `account.get` with `holds`, the sum of the listed holds in this asset. It is not a part of `amount`.
    controls?: controls The issuer's controls, if there are any. Only `account.get` adds this and the next two fields. A light node proves them.
    restriction?: (paused|frozen|not_allowed) Why the account cannot spend the amount now.
    restriction_reason?: string The reason that was recorded for that.
  hold:
    kind: name What keeps the funds, such as `order`, `stake` or `move`. Later releases may add kinds.
    id: string|null The number or hash of the order, file, transfer, withdrawal or deposit.
    asset: hash The asset id.
    symbol: symbol Its symbol.
    decimals: integer Its decimal places.
    amount: decimal The amount.
    to_chain?: string The destination of a transfer.
    until_ms?: number When an order expires, or from when a transfer can be refunded.
    until_height?: number The height from which unbonding stake can be collected.
    command: string|null The command that releases it, without the key; null if its owner has none.
    exit: string How it ends, in English.
  hold_page:
    items: hold[] The holds.
    next: hex|null The value of `after` for the next page of `account.holds`; null on the last.
  payment: &payment
    reason: name Why the amount moved; see the page on the journal.
    reference?: text The memo or the reference of the invoice, if there is one.
    from to: string An address, `supply`, `fees` or `escrow`.
    asset: hash The asset id.
    symbol: symbol Its symbol.
    amount units: string The amount in whole and in smallest units. In a statement, a debit is negative.
  outcome:
    result: (done|failed|unknown) Whether it took effect. It is `unknown` while a light node has no proof of the receipt.
    code?: string The receipt code.
    says:
      en zh: string What it did, in one sentence in English and in Chinese. Users' texts are between “ and ”.
    may_be_step?: bool True if it may be one step of longer work, whose state `tx.process` gives.
    fee?:
      payer: address The sender or its sponsor.
      symbol: symbol The gas asset.
      amount: decimal The fee paid. A simulation has none.
    payments: payment[]|null Its postings but those of the fee; up to 256. A list or an event has the first 16, and then only the sender's.
    payments_omitted?: number The number of further payments.
    payments_unknown?: (light_node|no_journal|pruned|page_limit) Why `payments` is null. With `page_limit`, `tx.get` has them.
  posting:
    number: number The position among the block's postings.
    origin: (transaction|timer|block) What caused the posting.
    index: number|null The `index` of that transaction's or timer's event.
    <<: *payment
  subscription:
    cursor event: string The cursor's name and the id of the last acknowledged event.
    block?: hash The block of that event, once the node has looked it up.
    forked?: bool It is there, and true, if the cursor has stopped at a fork.

methods:
  rpc.discover:
    help: Returns the OpenRPC document of all methods.
    access: public
    result: openrpc
  node.status:
    help: Returns the status of the node, even while a chain hangs. It omits what the client may not read.
    access: public
    compute: loop
    result:
      name version: string The node name and the release.
      roles: string[] The node's roles.
      ready: bool The same as `/ready`.
      reason: text|null Why it is not ready.
      uptime_ms: number The time since it started.
      site?: string The origin at which browsers find its pages, if it runs the web service.
      problems?: problem[] The problems that belong to no single chain.
      certificate|null:
        serial issuer: string The node certificate's serial number and CA.
        expires_ms: integer When it expires.
        warning crl_warning: string Warnings about the certificate and the CRL, or empty.
      chains: chain_summary[] As in `chain.list`.
      chains_complete?: bool False while `chains` may lack one that the node cannot open.
      unavailable_chains?[]:
        name: string A chain that the node should run but cannot, if a token's grant lets the client read it.
        problems: problem[] Why it is closed.
      peers: peer[] As in `peer.list`.
      plugins[]:
        kind stem: string The kind and name of a plugin that a chain or the node uses.
        <<: *plugin_state
  access.get:
    help: Tells who the client is, what it may do on a chain, and how one signs in at this node.
    access: public
    params: "[asked_chain]"
    compute: loop
    result:
      rights: name[] The rights on `chain`; none for one that is hidden, unknown or not given.
      granted: bool Whether they come from a grant to this client, and not from what anybody may do or from a sign-in.
      account: optional_address The account that is signed in on `chain`, or without it on any chain.
      audience: string|null The site for which the sign-in was made.
      principal: string|null The token, certificate or OIDC user.
      expires_ms: number|null When the credentials expire.
      sign_in: string[] The origins for which an account may sign in.
      sign_in_max_ms: number The longest lifetime of a sign-in.
      oidc|null:
        issuer client_id: string The provider whose tokens are accepted, and the audience that they must name.
  access.sign_out:
    help: Ends the client's sign-in on this node, and the earlier ones of its key and site, or of its OIDC user.
    access: public
    compute: loop
    result:
      ended: bool Always true.
  peer.list:
    help: Lists the peers.
    access: all_chains
    compute: loop
    result: peer[]
  plugin.list:
    help: Lists the loaded plugins, and up to 8192 that peers report.
    access: all_chains
    compute: loop
    result[]:
      node: text The node that runs it.
      here: bool Whether that is this node.
      id version publisher: string The plugin's id, version and publisher.
      protocol: number Its protocol version.
      sha256 publisher_key: hash|null The hash of its file, null if it is built in, and the key that signed it.
      <<: *plugin_state
  settlement.list:
    help: Lists the settlement plugins, which anchor blocks on other ledgers.
    access: public
    compute: loop
    result[]:
      name plugin chain: string The adapter's name, its plugin id and the chain that it anchors.
      isolation: (none|process) Whether it runs in its own process.
      asked settled: outer_anchor|null The last block submitted and the last one settled.
      trouble: string|null The current error.
  chain.list:
    help: Lists the open chains of this node that the client may read. `node.status` tells whether one is missing.
    access: public
    compute: loop
    result: chain_summary[]
  chain.status:
    help: Returns the status of a chain on this node.
    light: true
    result:
      name parent engine: string As in `chain.list`.
      chain_id params: hash The chain id and the hash of its consensus parameters.
      rules: number The rule version in force.
      final_height executed_height: number The last final and the last executed block. A final block can be read once it is executed, and the totals here are those of the executed one.
      first_height head_height: number The first stored block and the tentative head.
      backfill[]:
        purpose: (retention|archive|reader) Who needs blocks that the log lacks.
        state: (verifying|fetching|executing|missing) What the node does for them. They are missing if it has found no source.
        first_height last_height: number The blocks that are left. A retention by time or size may need fewer.
        height: number The block at which the work stands.
      retention|null:
        complete_from: number The height from which this node has all blocks and receipts.
        ledgers[]:
          name retain: string A ledger and its setting.
          first_height: number The height from which its receipts are kept.
        held|null:
          by: string What holds pruning back.
          height: number The block that it keeps.
        archives_needed: number The archives that must hold a block before it is pruned.
        archives[]: &archives
          name: string The node of an archive.
          api: string|null Its API address.
          first_height last_height: number The blocks that it holds.
      final_id state_root: hash The id of the final block at `executed_height`, and the state root after it.
      final_time_ms: integer The time of that block.
      epoch epoch_start: number The current epoch and its first height.
      switch|null:
        phase: (proposed|scheduled|sealing) How far the pending consensus or validator change has come.
        <<: *proposal
        since: number The height at which it was proposed.
        ready of: number The validator weight that is ready, and the total.
        instead: proposal|null A competing proposal.
      txs_total evidence_count: number The numbers of final transactions and of evidence records.
      mempool_count mempool_bytes: number The pending transactions.
      mempool_runnable?: number Those of them that wait for no missing nonce.
      member_count peers_up: number The numbers of validators and of connected peers.
      self: number|null This node's index among the validators.
      syncing caught_up: bool Whether it is fetching blocks, and whether enough peers confirm its height.
      best_peer_height: number The highest height that a peer claims.
      halted: bool Whether the chain is halted on this node.
      halted_why: text The reason, or empty.
      quorum_reachable: bool Whether enough validators are connected.
      validators_unreachable: string[] The others, up to 255 bytes of names.
      voting_paused switch_obstacle: text|null Why this node does not vote, and why it was not ready for the last switch.
      awaits_decisions?: bool Whether transactions wait until this subchain has applied what its parent has decided.
      parent_age_ms?: number On a subchain, how old this node's knowledge of the parent is. It is 0 while the parent is caught up and has a quorum in reach, and absent if the node does not run the parent.
      parent_too_old?: bool Whether that age exceeds `chain.parent_age_max`, so that the node refuses users' transactions.
      upgrade_obstacle: text|null Why this validator does not vote for the newest rule version, if the chain has an older one.
      rules_pinned: bool Whether the governors have pinned the rule version.
      awaits_epoch?: bool True while this validator does not vote until the next epoch, and otherwise absent.
      custody_paused_ms?: number Since when custody is paused on this node after a restore. It is absent without a pause.
      custody_restored_ms?: number When a restore of this node last may have undone payouts. It stays after the pause.
      emitted burned: decimal The gas asset minted and the token burned so far.
      token: native_asset The token.
      gas:
        <<: *native_asset
        fee_min: gas The minimum fee of a transaction with one signature.
      gas_price?: gas The price of one unit of gas, from rule version 2 on.
      contracts|null:
        gas_price: gas The price of one unit of gas.
        block_gas: number The gas limit of a block.
        engines[]:
          bytecode: string The code format of a virtual machine.
          revision: number Its revision.
          packages: bool Whether it runs uploaded packages, and not the plain code of the draft interface.
      fees?:
        transfer asset contract application: gas The charge for this on top of the minimum fee. The schedule exists from rule version 2 on.
        rent: gas The rent for one copy of one MiB for one day.
        data_share data_reward: number The data nodes' percentage of the charges and the rent, and of the emission.
        period_ms: number The time between two rewards.
        warning_ms grace_ms: number How long a file has a warning before its deposit ends, and stays in service after that.
      engine_values: counters The metrics of the consensus plugin.
  chain.epochs:
    help: Lists the epochs, by default the newest 1000.
    paged: true
    result[]:
      epoch start_height: number The epoch and its first height.
      engine version: string The id and version of its consensus plugin.
      protocol rules: number The plugin's protocol version and the ledger's rule version.
      recovered: bool Whether a recovery by the governors began it.
      recovery?: hash The id of that recovery's block.
      members: string[] The validators.
      keys?: hex[] Their public keys; only in the current epoch.
      weights?: number[] Their weights; only in the current epoch.
      attestation_quorum?: (majority|two_thirds|two_thirds_weight) The quorum with which they attest from rule version 3; only in the current epoch.
  chain.params:
    help: Returns the rule version and the parameters in force, and a pending change.
    compute: state
    result:
      rules rules_supported: number The chain's rule version, and the newest that this node can run.
      epoch: number The current epoch.
      parameters: parameter[] The consensus parameters and the governors.
      consensus?:
        plugin: string The name of the consensus plugin in force.
        options[]:
          name value: string One of its options, unless that is a secret or a path.
          is_default: bool Whether neither the genesis file nor a switch has set it.
      pending|null:
        phase: (proposed|scheduled|sealing) How far the change has come.
        at: number The last height before it.
        changes: parameter[] What it sets.
  chain.draft_recovery:
    help: Returns an unsigned recovery file that continues this node's newest final block. `raw` is the payload of a switch; its height is ignored. The node changes nothing.
    access: administer
    params: raw
    compute: chain
    result:
      format: string The file format.
      block seal: hex The recovery block and its empty list of approvals.
  chain.genesis:
    help: >-
      Returns the consensus parameters with which the chain began, its first validators among them. The chain id is the
      id of block 0, whose `params` is their hash, so a client that knows the id can check them.
    compute: chain
    result:
      parameters: hex Lines of `section.key=value`. The hash is H("VTC/params/1", parameters).
  chain.borders:
    help: Returns the proofs of up to 64 epoch changes from epoch `first` (1). Continue until the result is empty.
    params: "[first] [count]"
    light: true
    compute: blocks
    result[]:
      epoch: number The epoch that begins.
      last handoff: hex The last header before it and the proof of the change.
  chain.evidence:
    help: Lists the evidence of validator misbehaviour that this node holds, at most 256 records.
    compute: chain
    result[]:
      epoch member: number The epoch and the validator's index in it.
      engine name: string The consensus plugin and the validator's name.
      kind: number The violated rule as that plugin numbers it.
      verified: bool Whether the plugin confirms the misbehaviour.
      seen_ms: integer When it was first seen.
      count: number How often it was seen.
      a b: hex The two conflicting statements.
  chain.directory:
    help: Lists the nodes that announce that they serve the chain, by default the first 256.
    paged: true
    compute: loop
    result[]:
      name organisation address roles: string The node and its API address.
      first_height: number The first block that it stores.
      expires_ms: integer When the announcement expires.
      signed: hex The signed announcement.
  chain.resume_voting:
    help: Lets a validator vote that may have lost earlier votes. Read the manual's page on recovery first.
    access: administer
    params: "[discard_record]"
    compute: chain
    result:
      resumed: bool False if voting was not paused.
  chain.resume_custody:
    help: Ends this node's pause of custody after a restore, without any check. Use `vtchain settlement reconcile`, which checks first.
    access: administer
    compute: chain
    result:
      resumed: bool False if custody was not paused.
  backup.begin:
    help: Begins a consistent read of a chain's stores, and ends the previous one. All `backup` methods also need the right to read.
    access: administer
    params: "[others]"
    compute: chain
    guard: vt_backup_may_read
    result:
      session: number The session, which ends after 5 minutes without a read.
      hosted: bool Whether the node took the chain at run time.
      genesis: hex The chain's INI without the node's own settings.
      height head_height: number The session has the final blocks up to the first height, and undecided ones up to the second.
      relies_on[]:
        id: hash One of `others`.
        attested anchored: number Its highest blocks that are attested and anchored here. A consistent backup has them.
  backup.read:
    help: Returns the page of records that follows `after_key`. The manual's page on backups has the format. Space 33 needs both rights on every chain.
    access: administer
    params: session space [after_key] [known] [offset]
    result:
      bytes: number The length of the page, which is 0 at the end of the space.
      known: bool Whether the page has the hash `known`. Then `data` is empty.
      data: hex At most 256 KiB of the page, from `offset` on.
  backup.end:
    help: Ends a session of `backup.begin`.
    access: administer
    params: session
    compute: chain
    guard: vt_backup_may_read
    result:
      ended: bool False if the session was not open.
  block.get:
    help: >-
      Returns a final block by `height` or `id`, or else the latest. From position `first` it lists up to 10000
      transaction ids, or with `txs` up to 1000 decoded transactions. A light node lists none.
    params: "[height] [id] [txs] [first] [count]"
    light: true
    result:
      version height epoch tx_count: number The header format, the block's position and its number of transactions.
      id parent chain_id params: hash The ids of the block, its parent and the chain, and the hash of the consensus parameters.
      time_ms: integer The block time.
      proposer: address The proposer.
      proposer_index: number Its index among the validators.
      body_root: hash The Merkle root of the transactions.
      exec_height: number The height whose execution the next three fields commit to.
      state_root receipts_root: hash The roots of the state and the receipts.
      ledger_roots:
        asset contract application log: hash The roots of the four parts of the state.
      payload handoff: hex The consensus plugin's data, and in an epoch's first block the proof of the change.
      size_bytes?: number The encoded size.
      header seal? proof: hex The encoded header, its finality proof, and the short form of that proof.
      txs: hash[]|transaction[] The transactions.
  tx.submit:
    help: >-
      Submits a transaction and waits until it reaches the stage `wait` (received). Submitting the same bytes again
      is always safe. A timeout does not withdraw it.
    access: submit
    params: raw [wait] [timeout_ms] [proof]
    errors: [refused, halted]
    light: true
    result:
      id: hash The transaction id.
      stage: stage The stage that it has reached.
      duplicate?: bool True if the node already had it.
      repeated?: bool True if another transaction with this request id and intent came first; the result is that one's.
      <<: *placement
      proof?: tx_proof With `proof`, the proof of a stage before `final`.
  tx.get:
    help: Returns the status of a transaction.
    params: id
    light: true
    result:
      where: (unknown|waiting|final) Whether it is unknown, pending or final.
      stage?: stage The stage of a pending transaction.
      <<: *placement
      tx?: transaction The final transaction.
      outcome?: outcome What it did.
  tx.outcomes:
    help: Returns the outcomes of several transactions, such as a page of a block or of an index. It does not search an archive.
    params: ids
    result:
      items[]:
        id: hash Each id, in the order given.
        outcome?: outcome What it did, if this node has that final transaction.
  tx.waiting:
    help: >-
      Finds the transaction that waits in this node's mempool under the request id `id` of the sender `address`.
      `ledger.request` finds one that has run; ask it second, so that none slips between the two calls.
    params: address id
    compute: chain
    result:
      tx: hash|null The id of the transaction, if one waits.
  tx.list:
    help: >-
      Lists the final transactions that name one `address`, `asset` id or certificate `id`, or have a posting of that
      address, in pages of 50 and at most 200. Only an indexing node (coordinator) has this history.
    params: "[address] [asset] [id] [before] [count]"
    light: true
    result:
      txs[]:
        height index time_ms: number The block, the position in it and the block time.
        receipt: receipt|null The receipt; null while a light node has no proof of it.
        tx: transaction The transaction.
        outcome?: outcome What it did.
        indirect?: bool True if the transaction pays or charges the address without naming it. A light node cannot prove that, and omits such rows.
      next: string|null The value of `before` for the next page; null on the last.
      complete_from?: number On a node that prunes, the height below which transactions may be missing.
  tx.process:
    help: >-
      Returns the work in several steps that a final transaction belongs to, as far as this node and the caller's rights
      can tell. Only an indexing node finds the transactions of all steps. With `brief`, the steps are left out.
    params: id [brief]
    result:
      process|null:
        type: (transfer|deposit|withdrawal|checkout|refund|proposal|recovery) What it is. A transfer is one between chains, and a refund that of a checkout.
        title: process_text Its name.
        state: (under_way|done|refunded|failed|cancelled|expired) How far it has come. Only `done` means that it has had its effect.
        uncertain?: bool True if it may have ended where this node or the caller cannot see it.
        text: process_text The state in a sentence.
        steps[]:
          step: string A stable name for what has happened.
          text: process_text The same in words.
          chain?: string The name of the chain on which it has happened.
          tx?: hash Its transaction there.
          height? time_ms?: number Its block and its time.
          account?: address The account that has acted or was paid.
          outside?: string Its transaction on an outside ledger.
  tx.trace:
    help: >-
      Replays a recent final transaction and returns what its contracts did, up to 2 MiB of steps. The steps of a call
      lie between its `call` and its `end`. A transaction that ran no contract has none.
    params: id
    result:
      height index: number The block and the position in it.
      receipt: receipt The receipt.
      run?: run The result of the call.
      steps[]:
        step: string It is `call`, `load`, `end`, `action`, or the name of an operation of the contract ABI.
        depth gas: number The depth of the call, and the gas that was left before the step.
        contract? caller?: address Of `call`, the callee and its caller.
        asset? amount?: string Of `call`, what came with it, in smallest units.
        code?: hash Of `call` and `load`, the code's id.
        method?: string Of `call`, the method, if the interface has it.
        flags?: number Of `call`, the sum of 1 (view), 2 (payable), 4 (reentrant) and 8 (internal).
        outcome? gas_used?: number Of `end`, as in `run`; `load` has `gas_used` too.
        input? output?: step_value Of `call` and `end`; a string in hexadecimal if the contract has no interface.
        request? answer? error?: step_value Of an operation, as in the contract ABI.
        old?: step_value Of `put`, the value before it.
        omitted?: bool True if the details are nested too deeply to be shown.
      truncated: bool Whether later steps are missing.
  tx.proof:
    help: Proves the stage of a transaction, and its receipt once the next block is final.
    params: id
    light: true
    result: tx_proof
  state.scan:
    help: >-
      Lists the encoded state entries that have one tag, in the order of their hashed keys. A call examines about
      256 KiB of the latest state, so a page may be empty although more follow.
    compute: state
    params: ledger tag [start]
    result:
      items[]:
        key: hash The entry's place in the state tree.
        value: hex The encoded entry, which begins with its tag.
      next: hash|null The value of `start` for the next page; null on the last.
      height: number The height of the state that this page is from.
  account.get:
    help: Returns the nonce and the non-zero balances of an account. Without paging, it looks for 4096 assets. A past `height` needs an archive.
    params: address [proof] [after_asset] [count] [height] [holds]
    light: true
    result:
      address: address The account.
      nonce: number The next nonce according to the state.
      caught_up: bool Whether the node has caught up with its peers.
      next_nonce: number|null The next nonce after pending transactions; null with `height`, and until the node has caught up.
      balances: balance[] The balances.
      incomplete?: bool True if the account may hold more assets; paging finds them.
      next?: hash|null With paging, the value of `after` for the next page; null on the last.
      holds?: hold_page|null With `holds`, the first page of `account.holds`. No proof covers it, so a light node gives null.
      <<: *state_proof
  account.identify:
    help: Says which account an address means on this chain, and whether it can be paid.
    params: address [caller] [asset]
    compute: state
    result:
      address: address The account. It differs from the parameter if that is the Ethereum form of another account.
      kind: (key|contract|burn|unlisted|retired|keyless) What it is. `unlisted` is an account whose current key is of a scheme that the chain lacks.
      accepts: bool Whether the ledger would deliver a plain payment of `caller` in `asset`, by default the token. An issuer's controls are not considered.
      height: number The height of the state that was read.
  account.holds:
    help: >-
      Lists the funds that modules keep for an account, with the way to release each. A page reads at most `count`
      entries of the state, so it may be short or empty although more follow. Transfers to another chain are listed if the
      node runs that chain and the client may read it.
    params: address [after] [read_count]
    compute: state
    result:
      include: hold_page
      height: number The height of the state that was read.
  balance.get:
    help: Returns one balance of an account. A past `height` needs an archive.
    state: true
    params: address asset [proof] [height]
    light: true
    result: {<<: [*state_proof, *balance]}
  asset.get:
    help: Describes an asset. A light node omits the fields of the state and the proof.
    state: true
    params: asset [proof]
    light: true
    result:
      id: hash The asset id.
      include: asset
      label?: label What to show in place of the symbol.
      origin_chain?: origin_chain For an asset of another chain, the chain that issues it.
      origin_closed?: origin_closed Whether that chain has closed, so that the asset cannot be redeemed.
      origin_name?: string That chain's name, if it is known here.
      source_chain? source_asset?: hash The chain that has locked it for this one, and its id there.
      controls?: controls The issuer's controls, if the asset has had any or was offered to a new issuer.
      registered_by?: address The first issuer, if that is not `issuer`. The id and the name ISSUER/SYMBOL derive from it.
      offered_to?: address The account that may accept the ownership.
      freeze_role? clawback_role? allowlist_role? pause_role?: address Who may use that control.
      paused?: bool Whether nobody can send it; only with the control pause.
      pause_reason?: string Why it is paused.
      controls_proof?: hex With `proof`, the path from the entry of `bank.controls`, or from its absence, to the same root.
      height?: &height number The height of the state that was read.
      state_root? key?: hash As in `balance.get`.
      proof? header?: hex As in `balance.get`.
  contract.check:
    help: Checks whether the chain would accept some code.
    params: bytecode code
    result:
      good: bool Whether it would.
      text: text Why not.
  contract.ask:
    help: >-
      Queries a contract without a transaction or any effect. Give `method` and `args`, or the raw `input`. The gas
      limit of a package is that of a block, up to 1000000000. For a draft VM it is 1000000, and at most 10000000.
    state: true
    params: address [input] [caller] [gas] [method] [args]
    result: run
  contract.simulate:
    help: >-
      Runs a transaction of `caller` on the latest state at the present time, and discards its effects. `address`
      alone is a call, `package` alone a deployment, and both are an upgrade. No fee is needed. The limits are
      those of `contract.ask`.
    state: true
    params: "[address] [package] [method] [args] [input] [caller] [asset] [units] [gas]"
    result: &simulation
      code text: string The receipt code that it would get, and its meaning; `done` is success.
      gas_used: number The gas that it used.
      gas_estimate: number A gas limit with room for small changes of the state and for loading the code again.
      run?: run The result, if code ran.
      outcome?: outcome What it would do.
      postings?: posting[] The first 256 changes of balances that it would make, without those of its fee.
      postings_omitted?: number The number of further postings.
      height? time_ms?: number The height of the state on which it ran, and the time that it saw.
  tx.fee:
    help: >-
      Returns the minimum fee of a transaction with this kind, payload and gas limit (0). The few transactions whose fee
      can be waived, such as a governor's approval, are priced like any other.
    light: true
    params: kind payload [gas] [signatures]
    compute: chain
    guard: vt_tx_fee_knows_kind
    result:
      fee: gas The minimum fee, which is the sum of the next three.
      base: gas The part for the signatures, and for each whole KiB of a payload that stays in the state.
      gas: gas The price of the gas limit. What is not used comes back.
      charge: gas The part from the fee schedule, and the most that use fees may take. It comes back on a failure.
      units: units The minimum fee as the envelope has it.
  tx.simulate:
    help: >-
      Does the same for the `payload` of a compound transaction, which can hold any one action too. Whether its
      sponsor would pay is not checked. With a `kind` that uses gas, it is the payload of that kind.
    state: true
    params: caller payload [gas] [kind]
    result: *simulation
  monitor.status:
    help: Returns the counters of this node's security monitor, by duty. They begin when the chain opens.
    compute: state
    result:
      height: *height
      since_ms: integer When the monitor started.
      cpu_ms cpu_max: number The CPU time that it has used, and its limit in percent of a core.
      oldest_trace?: number The oldest block that `tx.trace` can replay.
      findings:
        critical warning info: number The active findings of this severity.
        dropped: number The active findings that gave way to newer ones.
      types:
        findings: &active number The active findings of this duty.
        calls_refused values_checked: number The calls that an interface refused, and the stored values that were checked.
      security:
        findings: *active
        code_refused calls_inspected: number The code that a VM refused, and the calls whose traces were inspected.
      garbage:
        waiting: number The length of the collector's queue.
        next_due_ms?: number When its first item is due.
        reclaimed_entries reclaimed_bytes: number What it has deleted since the chain began.
      exceptions:
        findings: *active
        calls failures: number The final contract transactions, and those that failed.
        paused: number The contracts that are known to be paused.
      compatibility:
        findings: *active
        upgrades migrations upgrades_refused: number The upgrades, those with a migration, and the incompatible ones.
      chain:
        findings: *active
        blocks_verified invariant_checks: number The stored blocks that matched their hashes, and the passes over the invariants.
        blocks_replayed: number The blocks that gave the same result in both VM modes.
        blocks_missed: number The blocks that were dropped before their calls were counted.
  monitor.findings:
    help: Lists the findings of this node's security monitor, by default the newest 1000.
    paged: true
    compute: loop
    result[]: &finding
      number: number Its place in the list; it gets a new one if it is resolved and begins again.
      kind: string A stable name for what was found.
      duty: (types|security|exceptions|compatibility|chain) The duty that found it.
      severity: (info|warning|critical) How urgent it is.
      active: bool False once it is resolved.
      contract?: address The contract.
      method? location?: string Its method, and the source line of a failure.
      cause?: string The error, storage, block or validator.
      message fix: string What was found last, and the suggested fix.
      command?: string The command that pauses or resumes the contract.
      count height: number How often it was found, and at which height last.
      tx?: hash The last transaction.
      first_ms last_ms: integer When this node found it first and last.
  events.ack:
    help: Acknowledges all events of a subscription up to `event`.
    access: subscribe
    params: cursor event
    result: subscription
  events.cursors:
    help: Lists the client's subscription cursors.
    access: subscribe
    compute: loop
    result: subscription[]
  events.seek:
    help: Moves a subscription cursor back or forward, so that it continues with the block at `height`, and disconnects its subscriber.
    access: subscribe
    params: cursor height
    result: subscription
  events.forget:
    help: Deletes a subscription cursor and disconnects its subscriber.
    access: subscribe
    params: cursor
    result: subscription
  events.release:
    help: Deletes the cursors of all clients that still need the block at `height` or an earlier one, so that pruning can go on. Services and connected subscribers keep theirs.
    access: administer
    params: height
    compute: loop
    result: subscription[]

# What the right `own` allows. Every other method is refused to it.
own:
  chain.status chain.epochs chain.params chain.genesis chain.borders tx.fee asset.get: public
  account.get account.holds balance.get tx.waiting: address
  ledger.request ledger.first_request: sender
  block.get: check:block trim:block
  tx.submit: check:submit trim:outcome proofs:never
  tx.get: trim:transaction
  tx.list: address trim:history
  tx.proof: trim:proof
  tx.process: public # Its handler shows her only the work that she is a party to.
  tx.simulate: caller check:actions trim:outcome
  contract.ask: "[caller] check:call trim:answer"
  contract.simulate: "[caller] check:call trim:outcome"

events:
  final:
    help: A block is final. Its id is `HEIGHT`, and it follows the block's other events.
    fields:
      chain: &chain string The name of the chain.
      height: number The height of the block.
      id: hash The block id.
      block?: &block hash The id of the event's block. Nodes of release 0.2.0 omit it.
      time_ms: integer Its time.
      tx_count: number The number of its transactions.
      txs: hash[] The ids of the first 1000; `block.get` has the rest.
  halted:
    help: The chain is halted on this node. A new subscriber gets it at once. It repeats the previous id.
    fields:
      chain: *chain
      height: number The last executed block.
      text: text The reason.
  transaction:
    help: A transaction is final and executed. Its id is `HEIGHT.NUMBER`, counted from 1.
    fields:
      <<: &executed
        chain: *chain
        height: number The height of the block.
        block?: *block
        index: number The position in the block, from 0. Timers continue the numbers of the transactions.
        time_ms: integer The time of the block.
        postings?: posting[] On a node that keeps the journal, the first 256 changes of balances.
        postings_omitted?: number The number of further postings.
        accounts?: address[] On such a node, every address that the postings pay or charge.
      topic: (transaction|participant) Whether the type `participant` selects it.
      code: string The result as a stable name; `done` is success.
      tx: transaction The transaction.
      outcome?: outcome What it did.
      subjects: string[] The addresses, assets and certificates that it names.
      run?: run The result of a contract call, with its events.
      proof?: tx_proof With `proof=true`, the proof that it is final.
  participant:
    help: >-
      This type selects only the `transaction` events whose `topic` is `participant`. Those are the kinds `switch`,
      `ready`, `candidate`, `evidence` and `channel`.
  finding:
    help: >-
      The security monitor has found something. A new subscriber first gets the findings that are active already.
      It repeats the previous id.
    fields:
      <<: *finding
      chain: *chain
  timer:
    help: >-
      A call that a contract had scheduled has run, or a module's timer has emitted events. Its id is `HEIGHT.NUMBER`, after the block's transactions.
      It has no proof.
    fields:
      <<: *executed
      timer: number The id of the timer.
      run: run The result of the call, with its events.
  posting:
    help: >-
      A balance has changed. Its id is `HEIGHT.NUMBER`, after the block's timers. Only a node that keeps the journal
      has these events.
    fields:
      chain: *chain
      height time_ms: number The block and its time.
      block?: *block
      tx: hash|null The transaction that is the origin.
      include: posting
  contract:
    help: >-
      Contracts have emitted events, in a transaction or a timer whose id this event has. The parameter `contracts` selects
      among them. With `calls=true` and the right `subscribe`, a call of such a contract that emits nothing has this event
      too. A subscriber that gets the transaction or the timer itself finds them there instead.
    fields:
      chain: *chain
      height index: number The block, and the position in it.
      block: *block
      time_ms: integer The time of the block.
      id: hash|null The transaction; null for a timer.
      events[]:
        include: run_event
        name?: string With an interface, the event's name.
        fields?: value Its fields.
  evicted:
    help: The node has ended the subscription.
    always: true
    fields:
      chain: *chain
      last: string The id of the last event that was sent.
      reason: string Why it has ended.
      fork?:
        height: number A height at which the histories differ.
        first: bool Whether they are known to agree below it.
        id: hash|null This node's block.
        other: string The cursor, or the client.
        other_id: hash|null Its block.
      pruned?:
        chain: *chain
        height: number The next block, which this node has pruned.
        first_height: number The height from which its history is complete.
        archives[]: *archives
