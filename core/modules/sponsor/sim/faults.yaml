# SPDX-License-Identifier: Apache-2.0
#
# Mistakes that the simulation must find; see `make check-ledger-faults`.
budget-not-reduced:
  file: sponsor.c
  old: vt_amount_sub(terms.budget, fee, &terms.budget);
  new: vt_amount_sub(terms.budget, fee, &use.paid);
  workload: +name-sponsored,+pay-twice
stranger-is-sponsored:
  file: sponsor.c
  old: sender) != UINT32_MAX;
  new: sender) != UINT32_MAX - 1;
  workload: +name-sponsored,+pay-twice
