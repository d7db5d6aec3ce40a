# SPDX-License-Identifier: Apache-2.0
help: >-
  Proof that a document existed at a certain time. The chain stores only the document's SHA-256. The first
  record of a hash is permanent. It shows who submitted the hash first, not who wrote the document.
ledger: application
since: 2
limits: {VT_NOTARY_NOTE_MAX: 256}

transactions:
  notarize:
    help: Record the hash of a document.
    kind: 32
    says: ["notarise/notarised the document {hash}", "存证文档 {hash}"]
    flags: [action, delegable]
    hooks: [admit]
    fields:
      hash: {type: hash, help: The SHA-256 of the document.}
      note: {type: text, max: VT_NOTARY_NOTE_MAX, check: vt_utf8_is_plain, help: A public note in one line of plain UTF-8.}

state:
  document:
    help: The first record of a document.
    ledger: application
    tag: 1
    domain: VTC/document/1
    key: {hash: hash}
    fields:
      sender: {type: address, help: The account that recorded it.}
      height: {type: u64, help: The height of the block.}
      time_ms: {type: u64, help: The time of that block as Unix time in milliseconds.}
      note: {type: text, max: VT_NOTARY_NOTE_MAX, help: The sender's note.}
  document_by_sender:
    help: The documents of each account, oldest block first.
    ledger: application
    tag: 2
    domain: VTC/documentbysender/1
    key: {sender: address, height: u64, hash: hash}
    ordered: true
    fields:
      height: {type: u64, help: The height of the block.}
      hash: {type: hash, help: The SHA-256 of the document.}

queries:
  get: {entry: document, help: Look up the record of a document.}
  list: {entry: document_by_sender, scan: [sender], help: List the documents that an account recorded.}

commands:
  add:
    send: notarize
    help: record the hash of a document
    details: The document stays on this machine. If it is recorded already, the first record stands.
    example: contract.pdf --note 'Signed lease' --key alice
  show: {query: get, help: show who recorded a document and when, example: contract.pdf --proof}
  verify: {verify: get, help: check a document against its proof without a node, example: contract.pdf proof.json --genesis main.ini}
  list: {query: list, help: list the documents that an account recorded, example: $(vtchain key address alice)}

errors:
  already_recorded: {code: 100, text: "this document is recorded already and the first record stands; see `vtchain notary show`"}

api:
  own:
    notary.get: member:value.sender
    notary.list: sender
