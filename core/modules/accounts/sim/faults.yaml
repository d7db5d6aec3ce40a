# SPDX-License-Identifier: Apache-2.0
#
# Mistakes that the simulation must find; see `make check-ledger-faults`.
key-budget-not-reduced:
  file: signers.c
  old: vt_limited_key_save(x->store, &tx->sender, &tx->signer, &terms);
  new: ""
  workload: +limit-key
