# SPDX-License-Identifier: Apache-2.0
help: >-
  The register of node certificates. Only registrars write to it. The registrar that recorded a
  certificate revokes it; any registrar may if that one was removed or the certificate was never
  recorded. A revocation is permanent. The ledger reads no X.509; nodes compare ids.
uses: [governance]
limits: {VT_REGISTRARS_MAX: 64}

transactions:
  certificate:
    help: Record or revoke a node certificate.
    kind: 12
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
    hooks: [admit]
    fields:
      list: {type: list, of: address_item, count: count, length: u8, max: VT_REGISTRARS_MAX, ascending: true, json: registrars, help: The registrars.}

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
  registrar_set: {help: The registrars; without this entry the genesis file names them., tag: 27, domain: VTC/registrars/1, like: tx_registrars}
  registrars_next: {help: A motion to change the registrars., tag: 28, domain: VTC/registrarsnext/1, like: motion}

errors:
  not_registrar: {code: 50, text: only the chain's registrars record and revoke certificates}
  other_registrar: {code: 51, text: another registrar recorded this certificate}
  cert_known: {code: 52, text: certificate is recorded already}
  cert_revoked: {code: 53, text: certificate is revoked already}
