# SPDX-License-Identifier: Apache-2.0
#
# Mistakes that the simulation must find; see `make check-ledger-faults`.
budget-not-reduced:
  file: sponsor.c
  old: vt_sponsorship_save(x->store, sponsor, &terms);
  new: ""
  workload: +set-sponsorship,+pay-twice
