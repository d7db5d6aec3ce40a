# SPDX-License-Identifier: Apache-2.0
#
# Mistakes that the simulation must find; see `make check-ledger-faults`.
vote-counted-twice:
  file: voting.c
  old: "!vt_address_eq(&vote.governor, governor) &&"
  new: ""
  workload: +vote-registrar
minority-rejects:
  file: voting.c
  old: 2 * against > governors && governors - against < p->needed
  new: governors - against <= p->needed
  workload: +vote-by-id,+vote-registrar
rival-keeps-approval:
  file: voting.c
  old: dissent(x, &other, governor, VT_VOTE_WITHDRAW);
  new: ""
  workload: +vote-registrar
limits-not-checked:
  file: amendment.c
  old: after->version >= VT_RULES_PROPOSALS
  new: after->version > VT_RULES_PROPOSALS
  workload: +transfer,+set-unusable --rules 3
contract-as-governor:
  file: amendment.c
  old: is.kind != VT_ADDRESS_KEY ||
  new: is.kind > VT_ADDRESS_CONTRACT ||
  workload: +name-governor --txs 10
