# SPDX-License-Identifier: Apache-2.0
#
# Mistakes that the simulation must find; see `make check-ledger-faults`.
first-record-replaced:
  file: notary.c
  old: "? VT_TX_ALREADY_RECORDED"
  new: "? VT_TX_DONE"
  workload: +notarize
