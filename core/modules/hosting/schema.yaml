# SPDX-License-Identifier: Apache-2.0
help: >-
  Files that data nodes keep while the chain holds their hashes, the rent for them, and the nodes' rewards.
  A file's root is the Merkle root over H("VTC/fileleaf/1", piece) for each piece of 4,096 bytes; the last piece
  may be shorter. Its id is H("VTC/fileid/1", owner, root, u64 size). Once in each period, a node proves that it has the
  piece numbered H("VTC/challenge/1", seed, id, node) mod pieces, taking the hash's first eight bytes as a u64.
  At the end of a period the reward pool is divided by the sizes of the files that were proven.
ledger: application
since: 2
uses: [bank, certificates, permissions, moves, accounts]
hooks: [end_block, end_grants, holds, list_holds, check_rules, take_exit]
node: [settings, service]
limits:
  VT_PIECE_BYTES: 4096
  VT_HOSTED_BYTES_MAX: 68719476736
  VT_PIECE_PATH_MAX: 24
  VT_COPIES_MAX: 8
  VT_DATA_NODES_MAX: 256
  VT_DATA_NODE_URL_MAX: 200
  VT_WRAPPED_KEY_MAX: 200

records:
  file_holder:
    help: A data node that keeps a copy.
    fields:
      node: {type: address, help: The node's account.}
      period: {type: u64, help: The last period in which it proved that.}
  path_item:
    help: A hash of a Merkle path.
    fields:
      hash: {type: hash, help: The sibling.}

transactions:
  data_node:
    help: Register the sender as a data node, change its address, or leave. Leaving forfeits the reward of the current period.
    kind: 40
    says:
      url: ["register/registered a data node at {url}", "注册数据节点{url}"]
      else: ["resign/resigned as a data node", "退出数据节点"]
    hooks: [admit, needs]
    fields:
      url: {type: text, length: u8, max: VT_DATA_NODE_URL_MAX, check: vt_data_node_url_is_good, help: The http or https address of its API; empty to leave.}
  file_store:
    help: Ask for copies of a file, or change their number.
    kind: 41
    says: ["order/ordered the storage of a file of {size} bytes{flows}", "申请存储一个 {size} 字节的文件{flows}"]
    flags: [action]
    fields:
      root: {type: hash, help: The file's root.}
      size: {type: u64, min: 1, max: VT_HOSTED_BYTES_MAX, help: Its size in bytes.}
      copies: {type: u8, min: 1, max: VT_COPIES_MAX, help: The number of data nodes that should keep it.}
      deposit: {type: amount, format: gas, help: An amount to add to its deposit for rent.}
      is_private: {type: bool, help: Whether it is encrypted. A private file stays private until it is erased.}
      subject: {type: address, help: "The person whom a private file is about, and who alone chooses its other readers; zero for none. It never changes."}
      file: {type: derived, format: hash, value: "vt_file_id(&d->tx->sender, &p->root, p->size)", condition: d->tx != NULL, help: The file's id.}
  file_rent:
    help: Add to the deposit of anybody's file. What is left when the file is erased goes to its owner.
    kind: 42
    says: ["add/added {amount} to the deposit of the file {file}", "为文件 {file} 追加押金 {amount}"]
    flags: [action]
    fields:
      file: {type: hash, help: The file's id.}
      amount: {type: amount, format: gas, help: The amount; more than zero.}
  file_erase:
    help: Tell the data nodes to delete a file, as its owner or subject. The owner gets the deposit back, less a period's rent for each copy that was proven in this period. Its hash stays on the chain.
    kind: 43
    says: ["erase/erased the file {file}{flows}", "删除文件 {file}{flows}"]
    flags: [action]
    fields:
      file: {type: hash, help: The file's id.}
  file_proof:
    help: Answer this period's challenge for a file. The first answer takes a vacant copy. A valid answer needs no fee.
    kind: 44
    says: ["prove/proved the storage of the file {file}", "提交文件 {file} 的存储证明"]
    hooks: [admit, waive_fee]
    fields:
      file: {type: hash, help: The file's id.}
      piece: {type: bytes, length: u16, min: 1, max: VT_PIECE_BYTES, help: "The piece that the challenge names; for a private file, only its hash."}
      path: {type: array, of: path_item, count: path_count, length: u8, max: VT_PIECE_PATH_MAX, help: "Its Merkle path, from the bottom."}
  period_end:
    help: Pay the rewards of a period and draw the next challenges. Only the chain's own timer sends it.
    kind: 45
    says: ["end/ended storage period {number}", "结算存储周期 {number}"]
    permit: vt_period_end_permit
    fields:
      number: {type: u64, help: The period that ends.}
  reader_key:
    help: Publish the key to which others encrypt private files for the sender. A change of the sender's key deletes it.
    kind: 46
    says: ["publish/published a key for reading private files", "发布用于读取私有文件的密钥"]
    flags: [action]
    fields:
      key: {type: hash, help: An X25519 public key.}
  read_grant:
    help: >-
      Give a reader the key of a private file, or withdraw the grant. The file's subject does that, or its owner if it has none.
      The owner of a file with a subject sends only the first grants of those two, which nobody can withdraw.
      Once such a reader's key has changed, the owner or that reader can replace its grant.
    kind: 47
    says:
      wrapped_key: ["let/let {reader} read the file {file}", "授权 {reader} 读取文件 {file}"]
      else: ["end/ended the access of {reader} to the file {file}", "撤销 {reader} 对文件 {file} 的读取权限"]
    flags: [action, names_accounts]
    fields:
      file: {type: hash, help: The file's id.}
      reader: {type: address, history: address, help: The reader.}
      wrapped_key: {type: bytes, length: u8, max: VT_WRAPPED_KEY_MAX, help: The file's key encrypted to the reader; empty to withdraw.}
      ended_by:
        type: derived
        format: name
        value: vt_grant_ended_by(d, p)
        condition: vt_grant_ended_by(d, p) != NULL
        help: Only in a stored grant that has ended, the word `reader` or `grantor` for the account whose key has changed since.

state:
  hosted_file:
    help: A file that data nodes keep.
    ledger: asset
    tag: 6
    domain: VTC/hostedfile/1
    key: {id: hash}
    ordered: true
    fields:
      id: {type: hash, help: The file's id.}
      owner: {type: address, help: The account that stored it.}
      size: {type: u64, help: Its size in bytes.}
      copies: {type: u8, help: The number of copies that are paid for; 0 once it is erased.}
      is_private: {type: bool, help: Whether data nodes serve it only to its owner and readers.}
      subject: {type: address, help: The person who chooses its readers; zero if the owner does.}
      root: {type: hash, help: Its root.}
      deposit: {type: amount, format: gas, help: What was left for rent at `charged_ms`.}
      daily_rent: {type: u64, help: "The rent of a day for all copies, in smallest units of the gas asset."}
      charged_ms: {type: u64, help: The time until which rent was taken from the deposit.}
      holders: {type: array, of: file_holder, count: holder_count, length: u8, max: VT_COPIES_MAX, help: The nodes that took a copy; some may have lapsed.}
  handed_file:
    help: Who keeps a file that has changed hands with its application, in place of its owner.
    since: 3
    ledger: application
    tag: 202
    domain: VTC/handedfile/1
    key: {id: hash}
    fields:
      keeper: {type: address, help: The account that may erase it.}
  owned_file:
    help: A file in the index by owner.
    since: 3
    tag: 142
    domain: VTC/ownedfile/1
    key: {owner: address, id: hash}
    ordered: true
    in_index: true
    fields:
      id: {type: hash, help: The file's id.}
  file_indexing:
    help: How far the index by owner covers the files from before rule version 3. Each new file adds a few of them.
    since: 3
    tag: 143
    domain: VTC/fileindexing/1
    default_zero: true
    fields:
      last: {type: hash, help: Every file up to this id is in the index.}
      is_complete: {type: bool, help: Whether all files are.}
  data_node:
    help: A registered data node.
    tag: 56
    domain: VTC/datanode/1
    key: {account: address}
    ordered: true
    fields:
      account: {type: address, help: Its account.}
      url: {type: text, length: u8, min: 1, max: VT_DATA_NODE_URL_MAX, help: The address of its API.}
      proven_bytes: {type: u64, help: The size of the files that it has proven in this period.}
      last_reward: {type: amount, format: gas, help: Its reward for the previous period.}
      earned: {type: amount, format: gas, help: All its rewards and shares of use fees since it registered.}
      is_certified:
        type: derived
        format: bool
        value: "vt_data_node_keeps_role(d->state, &p->account)"
        condition: d->state != NULL
        help: False once a registrar has unbound it or revoked its certificate. Its copies are then vacant.
  hosting_period:
    help: The current period of challenges. Periods run while there are data nodes.
    tag: 57
    domain: VTC/hostingperiod/1
    default_zero: true
    fields:
      number: {type: u64, help: "Its number, from 1."}
      end_ms: {type: u64, help: The time at which it ends; 0 if none runs.}
      seed: {type: hash, help: The seed of its challenges.}
      node_count: {type: u32, help: The number of data nodes.}
      proven_bytes: {type: u64, help: The size of all files proven in it so far.}
  reward_pool:
    help: What the data nodes will get at the end of the period.
    ledger: asset
    tag: 7
    domain: VTC/rewardpool/1
    default_zero: true
    fields:
      amount: {type: amount, format: gas, help: The amount.}
  reader_key: {help: The encryption key of an account., ledger: application, tag: 3, domain: VTC/readerkey/1, key: {account: address}, like: tx_reader_key}
  read_grant: {help: A reader of a private file., ledger: application, tag: 4, domain: VTC/readgrant/1, key: {file: hash, reader: address}, ordered: true, like: tx_read_grant}
  grant_keys:
    help: The `key_changes` of the two accounts when a grant was made. There is no entry if both were zero.
    since: 4
    ledger: application
    tag: 228
    domain: VTC/grantkeys/1
    key: {file: hash, reader: address}
    default_zero: true
    fields:
      reader_changes: {type: u64, help: Those of the reader.}
      grantor_changes: {type: u64, help: "Those of the file's subject, or of its owner if it has none."}

queries:
  file: {entry: hosted_file, help: Look up a file.}
  files: {entry: hosted_file, scan: [], help: List all files by id.}
  node: {entry: data_node, help: Look up a data node.}
  nodes: {entry: data_node, scan: [], help: List the data nodes and what they have earned.}
  period: {entry: hosting_period, help: Get the current period.}
  pool: {entry: reward_pool, help: Get the reward pool.}
  reader_key: {entry: reader_key, help: Look up the encryption key of an account.}
  grant: {entry: read_grant, help: Look up a reader's grant for a file.}
  grants: {entry: read_grant, scan: [file], help: List the readers of a file.}

api:
  own:
    hosting.nodes hosting.node hosting.period hosting.reader_key: public
    hosting.files: check:files trim:files
    hosting.file: check:file
    hosting.grant hosting.grants: check:grants
  methods:
    chain.data_service:
      help: Returns the state of this node's data service, which keeps hosted files.
      compute: loop
      result:
        state: (off|uncertified|registering|registered|left) Its standing on the chain.
        account?: address The node's account. This and the following fields are absent while the service is off.
        url?: string The address with which it registers.
        capacity_bytes? used_bytes?: number The limit for the files of all chains, and the size of this chain's.
        files? incomplete_files?: number The files that it keeps, and those of which it lacks chunks.
        lost_files?: number The files for which the chain lists it as a holder, but which it lacks in whole or in part.
        lost_ids?: hash[] The first 1000 of them.
        problem?: text|null What keeps it from its work.

commands:
  data-node list:
    call: hosting.nodes
    help: list the data nodes of a chain
    columns: {ACCOUNT: account, URL: url, CERTIFIED: is_certified, PROVEN BYTES: proven_bytes, LAST REWARD: last_reward, EARNED: earned}
    right: [proven_bytes, last_reward, earned]
    empty: no data nodes; see `vtchain help data-node add`
  data-node status:
    call: chain.data_service
    help: show the data service of the node that is asked
    fields: {state: state, account: account, url: url, capacity (bytes): capacity_bytes, used (bytes): used_bytes,
      files: files, incomplete files: incomplete_files, lost files: lost_files, problem: problem}
  data-node leave:
    send: data_node
    help: end a node's registration as a data node
    details: >-
      Sign with the node's key. It forfeits the current period's reward. Keep the node running until `data-node
      status` shows no files: it hands over those that nobody else holds.
    args: {}
    example: "--key nodes/node1/node.key"
  data-node join:
    send: data_node
    help: register a node again that has left
    details: Sign with the node's key. A node registers by itself only the first time.
    args:
      URL: {invalid: "URL is not http://host:port or https://host:port", help: "its [hosting] url"}
    example: http://127.0.0.1:7201 --key nodes/node1/node.key
  file erase:
    send: file_erase
    help: have the data nodes delete a file, and take back its deposit
    details: >-
      Only the owner or the subject may, and the owner gets the deposit. An application with this bundle is suspended.
      Each copy that was proven in this period costs a period's rent. The file's hash stays on the chain.
    args:
      ID: {field: file, read: vt_cli_read_file_id, help: "the file's id, as `file put` prints it"}
    example: 5b0f6c1d8a3e47f2b9c04d7e61a8f35c2d9e70b4a6c183f5e2d7094b8c6a1f3e --key alice

errors:
  not_data_node: {code: 114, text: "the sender is no registered data node, or is not bound to a valid certificate with the role `data`"}
  data_nodes_full: {code: 115, text: the chain has its 256 data nodes}
  no_hosted_file: {code: 116, text: "there is no such file, or it was erased"}
  not_file_owner: {code: 117, text: only the file's owner may do this}
  rent_unpaid: {code: 118, text: "the file's rent is unpaid beyond the grace period; anybody can add to its deposit"}
  copies_taken: {code: 119, text: other data nodes hold all copies of this file}
  already_proven: {code: 120, text: this node has proven the file in this period}
  bad_piece_proof: {code: 121, text: the piece and its path do not answer this period's challenge}
  deposit_too_low: {code: 122, text: the deposit must cover the rent of one day for all copies; `vtchain fees` shows the price}
  not_file_subject: {code: 196, text: only the person whom this file is about may change its readers}
  permanent_reader: {code: 197, text: the owner and the subject of this file keep their grants; erase the file instead}
  wrong_subject: {code: 198, text: "only a private file can have a subject, and it cannot change once the file was stored"}
  erased_for_good: {code: 199, text: "this file about a person was erased, and cannot be stored again"}
  file_handed_over: {code: 315, text: "the file has changed hands with its application, so only that application's owner may erase it"}
