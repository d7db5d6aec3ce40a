# SPDX-License-Identifier: Apache-2.0
#
# Mistakes that the simulation must find; see `make check-ledger-faults`.
claim-not-marked:
  file: moves.c
  old: vt_moved_arrived_save(x->store, &p->chain, p->number, &arrived);
  new: ""
  workload: +move-in,+claim-again
refund-to-recipient:
  file: moves.c
  old: "&m->sender, cause);"
  new: "&m->to, cause);"
  workload: +move-in,+ask-refunds
exit-paid-twice:
  file: exit_claim.c
  old: "vt_exit_payout_save(x->store, &p->chain, &p->entry, &p->owner, &p->asset,\n                        &payout);"
  new: ""
  workload: +move-in,+close-subchain,+claim-exit
claim-after-release:
  file: exit_claim.c
  old: total.is_released = 1;
  new: ""
  workload: +move-in,+close-subchain,+release-exit
send-ignores-approval:
  file: copies.c
  old: if (!goes_home &&
  new: if (0 && !goes_home &&
  workload: +register-controlled,+move-controlled
move-reaches-any-address:
  file: check.c
  old: return VT_TX_MOVE_UNDELIVERABLE;
  new: ""
  workload: +move-in-to-address --txs 10
exit-awarded-to-any-address:
  file: exit_claim.c
  old: return vt_exec_check_payment(x, &escrow, &p->to, &p->asset);
  new: return (void)x, VT_TX_DONE;
  workload: +move-in,+close-subchain,+award-exit --txs 10
