# SPDX-License-Identifier: Apache-2.0
help: >-
  The register of the certificates of nodes and accounts. Only registrars write to it. The registrar that recorded a
  certificate revokes it; any registrar may if that one was removed or the certificate was never
  recorded. A revocation is permanent. The ledger reads no X.509; nodes compare ids.
ledger: log
uses: [governance]
hooks: [on_signed]
limits: {VT_REGISTRARS_MAX: 64, VT_ROLES_MAX: 512}

transactions:
  certificate:
    help: Record or revoke a node certificate.
    kind: 12
    says:
      state=good: ["record/recorded the certificate {certificate}", "登记证书 {certificate}"]
      state=revoked: ["revoke/revoked the certificate {certificate}", "吊销证书 {certificate}"]
    permit: vt_certificate_permit
    hooks: [admit]
    valid: p->state == VT_CERTIFICATE_REVOKED || p->reason == 0
    fields:
      state: {type: u8, enum: certificate_state, values: {good: 1, revoked: 2}, help: The new state.}
      reason:
        condition: p->state == VT_CERTIFICATE_REVOKED
        type: u8
        values: {unspecified: 0, keyCompromise: 1, affiliationChanged: 3, superseded: 4, cessationOfOperation: 5}
        help: The reason for a revocation, as in RFC 5280; 0 for a good certificate.
      id: {type: hash, json: certificate, history: certificate, help: 'H("VTC/certificate/1", signed part of the certificate in DER).'}
      not_after_ms: {type: u64, help: The expiry as Unix time in milliseconds.}
      roles: {type: u32, help: The node's roles as bits.}
      name: {type: text, min: 1, max: VT_MEMBER_NAME_MAX, check: vt_member_name_is_good, help: The node name; printable ASCII without spaces.}
  registrars:
    help: Approve a new set of registrars. It applies as soon as enough governors have sent it.
    kind: 13
    says: ["vote/voted for a new set of registrars", "投票赞成新的注册机构名单"]
    summary: "set the registrars to {registrars}"
    hooks: [admit]
    flags: [names_accounts]
    fields:
      list: {type: list, of: address_item, count: count, length: u8, max: VT_REGISTRARS_MAX, ascending: true, json: registrars, help: The registrars.}
  participant:
    help: Bind an account to a recorded certificate, with roles that contracts see while the certificate is valid.
    since: 2
    kind: 37
    says: ["bind/bound {account} to the certificate {certificate}", "将 {account} 绑定到证书 {certificate}"]
    permit: vt_certificate_permit
    hooks: [admit]
    flags: [participant, names_accounts]
    fields:
      account: {type: address, history: address, help: The account.}
      certificate: {type: hash, help: The id of the certificate.}
      roles: {type: text, max: VT_ROLES_MAX, check: vt_roles_are_good, help: 'Names in a-z, 0-9, _ and -, separated by commas; none removes the binding.'}
  enrollment:
    help: >-
      Record a new certificate that exists only on this chain, and bind an account to it. Its id is
      H("VTC/enrollment/1", account, u64 height, u64 expiry).
    since: 3
    kind: 130
    says: ["certify/certified {account}", "认证账户 {account}"]
    permit: vt_certificate_permit
    flags: [action, participant, rehearsed, names_accounts]
    fields:
      account: {type: address, history: address, help: The account.}
      roles: {type: text, min: 1, max: VT_ROLES_MAX, check: vt_roles_are_good, help: 'Names in a-z, 0-9, _ and -, separated by commas.'}
      days: {type: u32, min: 1, max: 36500, help: How long the certificate is valid.}
      publisher: {type: bool, help: Whether the certificate also serves to publish applications.}
  account_revocation:
    help: Revoke the certificate to which an account is bound.
    since: 3
    kind: 136
    says: ["revoke/revoked the certificate of {account}", "吊销 {account} 的证书"]
    permit: vt_certificate_permit
    flags: [participant, rehearsed]
    fields:
      account: {type: address, history: address, help: The account.}

state:
  certificate:
    help: A recorded certificate.
    tag: 24
    domain: VTC/certificateentry/1
    key: {id: hash}
    fields:
      state: {type: u8, help: As in the transaction.}
      reason: {type: u8, help: As in the transaction.}
      registrar: {type: address, help: The registrar that recorded it.}
      issued_at: {type: u64, help: The height of its record; 0 if it was only revoked.}
      revoked_at: {type: u64, help: The height of its revocation; 0 for none.}
      not_after_ms: {type: u64, help: The expiry as Unix time in milliseconds.}
      roles: {type: u32, help: The node's roles as bits.}
      name: {type: string, length: u8, min: 1, max: VT_MEMBER_NAME_MAX, check: vt_member_name_is_good, help: The node name.}
  revocation:
    help: The revocations in chain order.
    tag: 25
    domain: VTC/revocation/1
    key: {number: u64}
    fields:
      id: {type: hash, help: The id of the certificate.}
  revocation_count: {help: The number of revocations., tag: 26, domain: VTC/revocations/1, default_zero: true, like: counter}
  node_certificate:
    help: The last recorded certificate of a node, or the one whose revocation has left it without any.
    since: 4
    tag: 243
    domain: VTC/nodecertificate/1
    key: {name: text}
    fields:
      id: {type: hash, help: The id of the certificate.}
  revocations_noted: {help: The number of revocations that `node_certificate` reflects., since: 4, tag: 239, domain: VTC/revocationsnoted/1, default_zero: true, like: counter}
  registrar_set: {help: The registrars; without this entry the genesis file names them., tag: 27, domain: VTC/registrars/1, like: tx_registrars}
  registrars_next: {help: A motion to change the registrars., tag: 28, domain: VTC/registrarsnext/1, like: motion}
  participant: {help: The certificate and the roles of an account., since: 2, tag: 53, domain: VTC/participant/1, key: {account: address}, like: tx_participant}
  revoked_account:
    help: An account that may not transact until it is enrolled again.
    since: 4
    tag: 216
    domain: VTC/revokedaccount/1
    key: {account: address}
    fields:
      chains: {type: u8, min: 1, max: 3, help: "The sum of 1 if this chain has revoked it, and 2 if the main chain has."}

queries:
  participant: {entry: participant, help: Look up the certificate and the roles of an account.}

api:
  own:
    chain.registrars: public
    certificates.participant: account
  methods:
    chain.revocations:
      help: Lists the node certificates that the ledger has revoked, by default the newest 1000.
      paged: true
      compute: state
      result[]:
        include: tx_certificate
        height: number The height of the revocation.
        registrar: address The registrar of the certificate.
    chain.registrars:
      help: Returns the accounts that may record and revoke node certificates.
      compute: state
      result:
        include: tx_registrars
        proposed|null:
          include: tx_registrars
          agreed: number The number of governors that approve this pending change.
        height: number The height of the state that was read.

commands:
  chain revocations:
    call: chain.revocations
    help: list the node certificates that a main chain has revoked
    chain: argument
    columns: {NAME: name, HEIGHT: height, REASON: reason, CERTIFICATE: certificate, REGISTRAR: registrar}
    right: [height]
    empty: no certificate is revoked
    example: main
  registrars set:
    send: registrars
    help: replace the accounts that may record and revoke node certificates
    details: >-
      The new list takes effect when enough governors have sent the same one. Any registrar can revoke a certificate
      that a former registrar recorded.
    chain: argument
    args:
      ADDRESSES: {field: list, type: addresses, none: nobody, invalid: "to remove all registrars, say nobody", help: "separated by commas, or nobody"}
    example: main vt1qy9mws957qf3qegddpzvkfgwpjdm63t8hc0ug6lp --key alice
  enroll:
    send: enrollment
    help: certify an account, such as a customer's, and give it roles
    details: >-
      Only a registrar may. It needs no CA and no file. Run it again to renew the certificate or to replace the roles.
      A publisher stays one unless her certificate has expired or is revoked.
    args:
      ACCOUNT: &account {type: account, help: an address or the name of a key}
      ROLES: {invalid: "roles are names in a-z, 0-9, _ and -, separated by commas", help: "such as customer,seller"}
      --days: {type: count, default: "365", range: 1..36500, help: days for which the certificate is valid}
      --publisher: {type: flag, read: vt_cli_read_publisher, help: the certificate also serves to publish applications}
    example: bob customer --key alice
  revoke:
    send: account_revocation
    help: permanently revoke the certificate of an account
    details: >-
      Its roles end at once, and it cannot transact until it is enrolled again. On the main chain, that holds for every
      subchain too. If a node or another account uses the same certificate, they lose it.
    args: {ACCOUNT: *account}
    example: bob --key alice
  grant:
    send: participant
    help: give an account roles that contracts see
    details: Only a registrar may. The roles end when the certificate expires or is revoked.
    args:
      ACCOUNT: *account
      CERTIFICATE: {read: vt_cli_read_certificate, complete: file, help: "a recorded certificate: its file, or its id as 64 hexadecimal digits"}
      --roles: {help: "names in a-z, 0-9, _ and -, separated by commas; leave it out to remove the binding"}
    example: $(vtchain key address bob) 7d1a54127b222502f5b79b5fb0803061152a44f92b37e23c6527baf665d4da9a --roles seller,auditor --key alice
  roles: {query: participant, help: show the certificate and the roles of an account, example: $(vtchain key address bob)}
  registrars show:
    call: chain.registrars
    print: vt_cli_print_registrars
    help: show the accounts that may record and revoke node certificates
    chain: argument
    example: main

errors:
  not_registrar: {code: 50, text: only the chain's registrars record and revoke certificates}
  other_registrar: {code: 51, text: "another registrar recorded this certificate, or the one to which the account is bound"}
  cert_known: {code: 52, text: certificate is recorded already}
  cert_revoked: {code: 53, text: certificate is revoked already}
  quorum_needs_node: {code: 431, text: "without this validator the chain or a subchain would lose its quorum; first record the validators' current certificates with `vtchain tx certify`, or remove the validator"}
  cert_invalid: {code: 107, text: "the certificate is not recorded, has expired or is revoked"}
  not_certified: {code: 309, text: "the account is bound to no certificate; see `vtchain permissions show ACCOUNT`"}
