# SPDX-License-Identifier: Apache-2.0
help: >-
  The read access policy: which nodes besides the validators may receive the chain's data. An allowlist
  admits a node by the name in its certificate, or by its organisation and role. If only one of those
  two lists is empty, it matches every node.
ledger: log
uses: [governance]
hooks: [configure]
node: [settings]
limits: {VT_CHANNEL_NAMES_MAX: 400, VT_CHANNEL_NAME_MAX: 64, VT_CHANNEL_ORGANISATION_MAX: 256}

records:
  channel_name:
    help: A name in an allowlist.
    fields:
      name: {type: text, min: 1, max: VT_CHANNEL_NAME_MAX, check: vt_channel_name_is_good, help: Printable ASCII without commas or outer spaces.}
  channel_organisation:
    help: An organisation in an allowlist. Before rule version 2 it must also be a valid channel_name, for which a comma, a backslash and each byte above 126 can be written as a backslash and two capital hexadecimal digits.
    fields:
      name: {type: text, min: 1, max: VT_CHANNEL_ORGANISATION_MAX, check: vt_organisation_is_good, format: organisation, help: UTF-8 without control characters or outer spaces.}

transactions:
  channel:
    help: Approve a new read access policy. It applies as soon as enough governors have sent it.
    kind: 20
    says: ["vote/voted for a new read access policy", "投票赞成新的读取权限策略"]
    summary: "set read access to {access}, with organisations {organisations}, roles {roles} and certificates {certificates}"
    hooks: [admit]
    flags: [participant]
    valid: p->is_listed || p->organisations_count + p->roles_count + p->certificates_count == 0
    fields:
      is_listed: {type: u8, values: {open: 0, listed: 1}, json: access, help: An open policy has no lists.}
      organisations: {type: list, of: channel_organisation, max: VT_CHANNEL_NAMES_MAX, ascending: true, help: The admitted organisations.}
      roles: {type: list, of: channel_name, max: VT_CHANNEL_NAMES_MAX, ascending: true, help: The admitted roles.}
      certificates: {type: list, of: channel_name, max: VT_CHANNEL_NAMES_MAX, ascending: true, help: The admitted node names.}

state:
  channel_policy:
    help: The policy; without this entry the genesis file sets it.
    tag: 20
    domain: VTC/channelentry/1
    fields:
      payload: {type: bytes, length: rest, max: VT_TX_MAX, help: The payload of the transaction.}
  channel_next: {help: A motion to change the policy., tag: 21, domain: VTC/channelnext/1, like: motion}

api:
  methods:
    chain.channel:
      help: Returns the read access policy.
      compute: state
      result:
        include: tx_channel
        proposed|null: {include: tx_channel, agreed: number The number of governors that approve this pending change.}
        height: number The height of the state that was read.

commands:
  read-policy show:
    call: chain.channel
    print: vt_cli_print_channel
    help: show a chain's read access policy
    chain: argument
    example: trade
