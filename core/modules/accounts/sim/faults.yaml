# SPDX-License-Identifier: Apache-2.0
#
# Mistakes that the simulation must find; see `make check-ledger-faults`.
key-budget-not-reduced:
  file: signers.c
  old: vt_limited_key_save(x->store, &tx->sender, &tx->signer, &terms);
  new: ""
  workload: +limit-key
excluded-account-offers-a-key:
  file: needs.c
  old: "vt_key_is_none(p) && !vt_key_is_none(&keys.offered)"
  new: "1"
  workload: +defend-while-excluded --txs 5
keyless-guardian:
  file: execute.c
  old: return VT_TX_CANNOT_SIGN;
  new: ""
  workload: +name-guardian --txs 20
