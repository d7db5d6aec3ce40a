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
  old: "&m->sender);"
  new: "&m->to);"
  workload: +move-in,+ask-refunds
exit-paid-twice:
  file: exit_claim.c
  old: return VT_TX_EXIT_PAID;
  new: ""
  workload: +move-in,+close-subchain,+claim-exit
