# SPDX-License-Identifier: Apache-2.0
#
# Mistakes that the simulation must find; see `make check-ledger-faults`.
old-vote-not-removed:
  file: staking.c
  old: tally(x, &before, vt_amount_sub);
  new: ""
  workload: +stake,+stand,+vote
stake-stranded-without-elections:
  file: staking.c
  old: tx->kind == VT_TX_UNSTAKE &&
  new: tx->kind == VT_TX_STAKE &&
  workload: +stake,+end-elections
fewest-votes-win:
  file: election.c
  old: vt_amount_cmp(y->votes, x->votes)
  new: vt_amount_cmp(x->votes, y->votes)
  workload: +hold-election
