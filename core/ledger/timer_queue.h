/* SPDX-License-Identifier: Apache-2.0
 *
 * timer_queue.h - the timers of rule version 3. Each sender has a queue for
 * each kind of transaction. The queues of one owner take turns, and so do the
 * owners. Private to the kernel; module.h states ownership, threads and errors.
 */
#ifndef VT_LEDGER_TIMER_QUEUE_H
#define VT_LEDGER_TIMER_QUEUE_H

#include "ledger/module.h"

void vt_timer_queue_put(struct vt_exec *x, const struct vt_timer *timer);
/* Ignores a timer that is in no queue. */
void vt_timer_queue_remove(struct vt_exec *x, uint64_t due_ms, uint64_t number);
/* Returns 1 with the first block time that would run a timer, or 0. */
int vt_timer_queues_next(struct vt_ledger_store *store, uint64_t *due_ms);
/* Shares the block among the timers that are due. */
void vt_timer_queues_run(struct vt_exec *x);

/* timer.c: whether the block has room for a timer, and its execution. */
int vt_timer_fits(struct vt_exec *x, const struct vt_timer *timer);
void vt_timer_execute(struct vt_exec *x, const struct vt_timer *timer);

#endif
