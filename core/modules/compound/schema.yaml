# SPDX-License-Identifier: Apache-2.0
help: >-
  Several actions of one sender in one transaction, which all take effect or none does. An action is the kind and
  the payload of a transaction whose schema has the flag `action`; of `invoke`, only a call is one. The actions
  share the gas limit and the limits of one contract call, and each that is no call costs 50,000 gas.
  The result has the events of all calls and the output of the last.
since: 2
uses: [contracts, sponsor, permissions]
limits: {VT_ACTIONS_MAX: 64}

records:
  action:
    help: One action of a compound transaction.
    fields:
      kind: {type: u16, help: The transaction kind.}
      payload: {type: bytes, length: u16, max: 65535, help: The payload of that kind.}
      action: {type: derived, format: action, value: "p->kind, p->payload", help: The kind by name and the fields of the payload; null if it is no valid action.}

transactions:
  compound:
    help: Run actions in order, all or none. A sponsor may pay the fee.
    kind: 39
    says: ["{actions}", "{actions}"]
    charge: vt_compound_charge
    fits: vt_contract_fits
    hooks: [admit, choose_payer, settle, needs]
    flags: [metered, pays_per_kib, spends_charge]
    fields:
      sponsor: {type: address, format: optional_address, history: sponsor, help: The account that pays the fee; all zero for the sender.}
      actions: {type: list, of: action, count: count, length: u8, min: 1, max: VT_ACTIONS_MAX, history: actions, help: The actions.}

errors:
  not_action: {code: 113, text: "an action is malformed, or of a kind that must be a transaction of its own"}
