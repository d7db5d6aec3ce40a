# SPDX-License-Identifier: Apache-2.0
#
# Mistakes that the simulation must find; see `make check-ledger-faults`.
stranger-pauses:
  file: manage.c
  old: vt_contract_require_owner(&c, &tx->sender)
  new: vt_contract_require_owner(&c, &c.owner)
  workload: +manage-as-owner
retirement-leaves-asset:
  file: manage.c
  old: i < 3 &&
  new: i < 2 &&
  workload: +deposit,+retire
kept-timer-never-released:
  file: kept.c
  old: "!d.paused_by_owner && !d.paused_by_governors"
  new: "!d.paused_by_owner && d.paused_by_governors"
  workload: +keep-timer
reverted-call-keeps-effects:
  file: run.c
  old: vt_run_go_back(run, &mark);
  new: ""
  workload: +call-relay
upgrade-changes-storage:
  file: compatibility.c
  old: 'keeps(&c, "storage", &old->storage.items[i], &next->storage)'
  new: 'keeps(&c, "storage", &old->storage.items[i], &old->storage)'
  workload: +probe-upgrade
stranger-cancels-timer:
  file: kept.c
  old: ": vt_contract_require_owner(&c, &tx->sender)"
  new: ": VT_TX_DONE"
  workload: +keep-timer
large-file-refused:
  file: files.c
  old: x->rules->version < VT_RULES_IMAGES
  new: x->rules->version <= VT_RULES_IMAGES
  workload: +probe-upgrade --rules 3
migration-forgets-its-cursor:
  file: migration_step.c
  old: "    s->migration.task = s->task.name;"
  new: "    s->migration.task = s->task.name;\n    s->task.cursor.len = 0;"
  workload: +migrate-in-steps
index-keeps-old-entry:
  file: indexes.c
  old: '!store(r, &before[i], "")'
  new: '!store(r, &before[i], "1")'
  workload: +migrate-in-steps
upgrade-strands-a-timer:
  file: migration_plan.c
  old: "!vt_interface_keeps_inputs(old, next)"
  new: "vt_interface_keeps_inputs(old, next)"
  workload: +upgrade-with-timer
failed-call-hides-a-row:
  file: loops.c
  old: loops->last->is_undone = 1;
  new: ""
  workload: +loop-over-index
plain-payment-accepted:
  file: manage.c
  old: "!vt_address_eq(&c.owner, payment->from) &&"
  new: "0 &&"
  workload: +pay-address
