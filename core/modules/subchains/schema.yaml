# SPDX-License-Identifier: Apache-2.0
help: >-
  The register of subchains on a main chain, and the nodes that may run each. The ledger does not read
  their genesis files; a node compares its file with the registered id, parameter hash, validators and quorum.
ledger: log
uses: [governance, ownership]
limits: {VT_SUBCHAIN_PLUGINS_MAX: 1024, VT_SUBCHAIN_UI_MAX: 256, VT_SUBCHAIN_INI_MAX: 24576, VT_SUBCHAIN_GUESTS_MAX: 256}

records:
  guest:
    help: A non-validator node.
    fields:
      name: {type: text, min: 1, max: VT_MEMBER_NAME_MAX, check: vt_member_name_is_good, help: The node name; printable ASCII without spaces.}

transactions:
  subchain:
    help: Register a subchain, add or remove its non-validator nodes, or archive it.
    kind: 16
    says:
      act=register: ["register/registered the subchain {name}", "注册子链{name}"]
      act=invite: ["invite/invited nodes to the subchain {name}", "邀请节点加入子链{name}"]
      act=dismiss: ["dismiss/dismissed nodes from the subchain {name}", "将节点移出子链{name}"]
      act=archive: ["ask/asked to archive the subchain {name}", "申请归档子链{name}"]
    flags: [pays_per_kib]
    valid: p->act == VT_SUBCHAIN_REGISTER || (p->guest_count == 0) == (p->act == VT_SUBCHAIN_ARCHIVE)
    fields:
      act: {type: u8, enum: subchain_act, values: {register: 1, invite: 2, dismiss: 3, archive: 4}, help: The action.}
      name: {type: text, min: 1, max: VT_CHAIN_NAME_MAX, check: vt_chain_name_is_good, help: A lower-case letter and then also digits or hyphens.}
      guests: {type: list, of: guest, count: guest_count, max: VT_SUBCHAIN_GUESTS_MAX, help: The non-validator nodes; some to invite or dismiss and none to archive.}
      chain: {type: hash, when: [register], help: The id of the subchain.}
      params: {type: hash, when: [register], help: The hash of its parameters.}
      plugins: {type: text, when: [register], max: VT_SUBCHAIN_PLUGINS_MAX, check: vt_rows_are_good, format: lines, help: Lines of `kind id protocol`.}
      ui: {type: text, when: [register], max: VT_SUBCHAIN_UI_MAX, check: vt_utf8_is_plain, help: The name or address of a UI template.}
      ini: {type: text, when: [register], max: VT_SUBCHAIN_INI_MAX, check: vt_rows_are_good, json: false, help: The genesis file; empty if it is private.}
      ini_bytes: {type: derived, when: [register], format: number, value: p->ini.len, help: Its size.}
      members: {type: bytes, when: [register], min: 1, max: VT_TX_MAX, check: vt_members_are_good, json: false, help: 'A switch payload with height 0, no plugin, no options and some validators.'}
  subchain_ownership:
    help: Offer a subchain to a new owner, withdraw the offer, or accept it.
    since: 3
    kind: 135
    says:
      act=accept: ["take/took over the subchain {name}", "接管子链{name}"]
      to: ["offer/offered the subchain {name} to {to}", "提议将子链{name}转让给 {to}"]
      else: ["withdraw/withdrew the offer of the subchain {name}", "撤回子链{name}的转让提议"]
    flags: [rehearsed, names_accounts]
    fields:
      act: {type: u8, values: {offer: 1, accept: 2}, help: The step.}
      name: {type: text, min: 1, max: VT_CHAIN_NAME_MAX, check: vt_chain_name_is_good, help: The subchain.}
      to: {type: address, when: [offer], format: optional_address, history: address, help: The new owner; zeros withdraw the offer.}

state:
  subchain:
    help: A registered subchain.
    tag: 32
    domain: VTC/subchainentry/1
    key: {name: text}
    fields:
      owner: {type: address, help: The account that registered or accepted it.}
      since: {type: u64, help: The height of the registration.}
      is_archived: {type: bool, help: Whether it has been stopped for good.}
      what: {type: record, of: tx_subchain, help: The registration with the current nodes.}
  subchain_name:
    help: The subchains in order of registration.
    tag: 33
    domain: VTC/subchainname/1
    key: {number: u64}
    fields:
      name: {type: text, length: rest, min: 1, max: VT_CHAIN_NAME_MAX, help: The name of the subchain.}
  subchain_by_id: {help: The subchains by id., tag: 33, domain: VTC/subchainid/1, key: {chain: hash}, like: subchain_name}
  subchain_founders:
    help: The validators with which a subchain was registered.
    tag: 132
    since: 3
    domain: VTC/subchainfounders/1
    key: {chain: hash}
    fields:
      digest: {type: hash, help: 'H("VTC/founders/1", members of the registration).'}
  subchain_count: {help: The number of subchains., tag: 34, domain: VTC/subchains/1, default_zero: true, like: counter}

api:
  own:
    subchain.list: public
  types:
    hosting:
      name: string The subchain.
      here: (runs|no) Whether this node runs it now.
  methods:
    subchain.list:
      help: Lists the subchains that are registered on a main chain, by default the newest 1000.
      paged: true
      compute: state
      result[]:
        name plugins ui: string Its name, its plugins as lines of `kind id protocol`, and its UI template.
        id params: hash Its chain id and the hash of its consensus parameters.
        owner: address The account that registered or accepted it.
        offered_to?: address The account that may accept its ownership.
        since: number The height of the registration.
        archived has_ini: bool Whether it has been stopped for good, and whether its genesis file is public.
        members guests: string[] Its validators and its non-validator nodes.
        here: (runs|invited|archived|no) Its status on this node.
        why: text Why it does not run here, or empty.
    subchain.ini:
      help: Returns the genesis file of a subchain as it was registered.
      compute: state
      params: name
      result:
        name ini: string The subchain and the file.
    subchain.join:
      help: Runs a subchain on this node, also after restarts. Give `ini` if it is private. It needs the right on both chains.
      access: administer
      params: name [ini]
      result: hosting
    subchain.leave:
      help: Stops running a subchain and keeps its data. It needs the right on both chains.
      access: administer
      params: name
      result: hosting

commands:
  chain registry:
    call: subchain.list
    help: list the registered subchains and whether this node runs them
    columns: {CHAIN: name, OWNER: owner, SINCE: since, HERE: here, WHY: why, OFFERED TO: offered_to}
    right: [since]
    empty: no chains are registered below this one
  chain genesis:
    call: subchain.ini
    print: vt_cli_print_genesis
    help: print the genesis file of a registered subchain
    details: The file includes the validators, as `tx verify --genesis` and `vtchain light` require.
    args:
      NAME: {complete: chain, help: name of the subchain}
    example: gold
  chain transfer-ownership:
    send: subchain_ownership
    set: {act: offer}
    help: offer a subchain to a new owner
    details: Nothing changes until that account runs `vtchain chain accept-ownership`. A new offer replaces this one.
    args:
      NAME: &owned {complete: chain, help: name of the subchain}
      NEW_OWNER: {field: to, type: account, none: none, help: "an address or the name of a key, or `none` to withdraw the offer"}
    example: gold bob --key alice
  chain accept-ownership:
    send: subchain_ownership
    set: {act: accept}
    help: become the owner of a subchain that was offered to you
    details: The owner adds and removes nodes, and archives it. Its governors and validators stay.
    args: {NAME: *owned}
    example: gold --key bob

errors:
  chain_exists: {code: 41, text: a chain of this name or id is registered}
  no_chain: {code: 42, text: no such chain is registered here}
  not_owner: {code: 43, text: only the subchain's owner may change that}
  chain_archived: {code: 44, text: the chain is archived}
  guests_full: {code: 45, text: the subchain's list of nodes is full}
  not_main: {code: 46, text: "chains are registered on a main chain only, and only it can end its transfers with a subchain"}
