# SPDX-License-Identifier: Apache-2.0
#
# Mistakes that the simulation must find; see `make check-ledger-faults`.
revoked-account-transacts:
  file: permissions.c
  old: lacking == 0 || is_essential(x, tx, payload)
  new: lacking == 0 || !is_essential(x, tx, payload)
  workload: +return-funds --txs 10
