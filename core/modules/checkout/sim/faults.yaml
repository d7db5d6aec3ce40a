# SPDX-License-Identifier: Apache-2.0
#
# Mistakes that the simulation must find; see `make check-ledger-faults`.
refund-beyond-payments:
  file: refunds.c
  old: vt_amount_cmp(refund->amount, status.kept[i]) > 0
  new: vt_amount_cmp(refund->amount, vt_amount_u64(1000)) > 0
  workload: +refund-checkout
refund-claimed-by-stranger:
  file: refunds.c
  old: "!vt_address_eq(&refund.claimant, &tx->sender)"
  new: vt_address_eq(&c.merchant, &tx->sender)
  workload: +claim-refund
