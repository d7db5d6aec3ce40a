# SPDX-License-Identifier: Apache-2.0
#
# Mistakes that the simulation must find; see `make check-ledger-faults`.
stranger-issues:
  file: execute.c
  old: return VT_TX_NOT_ISSUER;
  new: ""
  workload: +issue
keyless-recipient:
  file: bank.c
  old: refusal != VT_TX_DONE;
  new: "0;"
  workload: +transfer,+pay-address
burn-without-limit:
  file: economy.c
  old: burn = rules->burn_max;
  new: ""
  workload: +transfer
supply-limit-ignored:
  file: bank.c
  old: return VT_TX_SUPPLY_MAX;
  new: ""
  workload: +register-asset,+issue
undelivered-forgotten:
  file: bank.c
  old: vt_undelivered_add(x, &p);
  new: ""
  workload: +pay-nobody
freeze-ignored:
  file: controls.c
  old: "return side == SENDER ? VT_TX_SENDER_FROZEN : VT_TX_RECIPIENT_FROZEN;"
  new: ""
  workload: +control-asset,+transfer
stranger-controls:
  file: issuer.c
  old: ": VT_TX_NOT_CONTROLLER;"
  new: ": VT_TX_DONE;"
  workload: +control-asset
clawback-leaves-payment:
  file: issuer.c
  old: (void)vt_undelivered_lower(x, &payment);
  new: (void)payment;
  workload: +claw-back-payment
keyless-officer:
  file: issuer.c
  old: ": vt_exec_check_signer(x, to);"
  new: ": vt_exec_check_recipient(x, to);"
  workload: +name-officer --txs 20
