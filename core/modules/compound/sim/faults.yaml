# SPDX-License-Identifier: Apache-2.0
#
# Mistakes that the simulation must find; see `make check-ledger-faults`.
last-action-skipped:
  file: compound.c
  old: vt_actions_run(x, actions, p->count)
  new: vt_actions_run(x, actions, p->count - 1)
  workload: +pay-twice
