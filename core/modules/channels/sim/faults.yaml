# SPDX-License-Identifier: Apache-2.0
#
# Mistakes that the simulation must find; see `make check-ledger-faults`.
policy-without-majority:
  file: channels.c
  old: vt_channel_next_save(x->store, &motion);
  new: vt_channel_policy_save(x->store, tx->payload);
  workload: +set-read-policy
