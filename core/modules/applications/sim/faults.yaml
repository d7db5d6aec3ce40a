# SPDX-License-Identifier: Apache-2.0
#
# Mistakes that the simulation must find; see `make check-ledger-faults`.
use-fee-beyond-limit:
  file: use.c
  old: vt_amount_cmp(price, p->fee_max) > 0
  new: vt_amount_cmp(app.version.use_fee, p->fee_max) > 0
  workload: +pay-app
unpaid-share-lost:
  file: prepaid.c
  old: vt_amount_add(rest, vt_hosting_share(
  new: vt_amount_sub(rest, vt_hosting_share(
  workload: +pay-app,+publish-app
refund-keeps-the-funds:
  file: prepaid.c
  old: "    *funds = vt_amount_u64(0);\n    return refund;"
  new: "    return vt_amount_u64(0 * refund.lo);"
  workload: +pay-app,+refund-app
user-cashes-sponsors-refund:
  file: prepaid.c
  old: vt_bank_credit(x, &use.payer,
  new: vt_bank_credit(x, &use.account,
  workload: +name-sponsored,+bundle-next,+pay-app,+refund-app
