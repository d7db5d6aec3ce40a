# SPDX-License-Identifier: Apache-2.0
#
# Mistakes that the simulation must find; see `make check-ledger-faults`.
stranger-changes-guests:
  file: subchains.c
  old: return VT_TX_NOT_OWNER;
  new: ""
  workload: +change-guests
