# SPDX-License-Identifier: Apache-2.0
#
# Mistakes that the simulation must find; see `make check-ledger-faults`.
deposit-not-marked-credited:
  file: deposits.c
  old: deposit->state = VT_DEPOSIT_CREDITED;
  new: ""
  workload: +deposit-from-outside,+release-deposit
cancellation-keeps-principal:
  file: withdrawals.c
  old: rest = vt_amount_add_or_max(rest, vt_payout_principal(payout));
  new: ""
  workload: +deposit-from-outside,+withdraw,+cancel-withdrawal
