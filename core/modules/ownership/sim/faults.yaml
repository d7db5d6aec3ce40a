# SPDX-License-Identifier: Apache-2.0
#
# Mistakes that the simulation must find; see `make check-ledger-faults`.
stranger-accepts:
  file: ownership.c
  old: "!is_offered || !vt_address_names(x->rules, &to, &tx->sender)"
  new: "!is_offered"
  workload: +hand-over-contract
