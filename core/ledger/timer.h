/* SPDX-License-Identifier: Apache-2.0
 *
 * timer.h - transactions that the ledger runs by itself at a later block time.
 *
 * Timers exist from rule version 2. They run after a block's transactions, at
 * most VT_TIMERS_PER_BLOCK in a block and only if their `fits` hooks agree,
 * which they must for the first of a block. Under version 2, all run by due
 * time and then by creation. From version 3 that order holds for each sender
 * and kind, and the owners share a block by the gas that the `execute` hooks
 * report in x->receipt. A timer runs once, uses no nonce and has no receipt; a
 * failed one is rolled back and dropped. Ownership, threads and errors are as
 * in module.h.
 */
#ifndef VT_LEDGER_TIMER_H
#define VT_LEDGER_TIMER_H

#include "ledger/module.h"

/* Schedules a transaction of timer->sender, who prepays the minimum fee now.
 * Sets timer->number. Kinds that pay from their fee cannot be scheduled.
 * Returns VT_TX_DONE, VT_TX_UNKNOWN_KIND, VT_TX_BAD_PAYLOAD or VT_TX_NO_FUNDS.
 */
uint32_t vt_timer_set(struct vt_exec *x, struct vt_timer *timer);
/* The same without a fee or checks, for a module's own work. */
void vt_timer_add(struct vt_exec *x, struct vt_timer *timer);
/* The fee is not refunded. A timer that has run already is ignored. */
void vt_timer_cancel(struct vt_exec *x, uint64_t due_ms, uint64_t number);
/* Schedules a timer again that has run, under its old number. */
void vt_timer_restore(struct vt_exec *x, const struct vt_timer *timer);
/* From now on, the timers of `sender` use the share of `owner`. It does nothing
 * before rule version 3. */
void vt_timers_set_owner(struct vt_exec *x, const struct vt_address *sender,
                         const struct vt_address *owner);
/* If any end_block hook requests it, an idle chain makes the next block as if a
 * timer were due. A module must stop asking after a limited number of blocks
 * without x->has_activity. From rule version 3. */
void vt_timers_request_blocks(struct vt_exec *x, int is_requested);

/* Called by the kernel at the end of each block. */
void vt_timers_run(struct vt_exec *x);
/* After a block's transactions: whether its end will run a timer, or work for
 * which a module has requested the block. It returns 1 if a read fails. */
int vt_timers_are_due(const struct vt_exec *x);
/* Returns the first block time that would run a timer, or 0 if none waits. */
int64_t vt_timers_next(const struct vt_state *state);
/* For a module that measures time in blocks: from rule version 4, the chain
 * makes blocks while it is idle. */
void vt_rules_pace(struct vt_rules *rules,
                   const struct vt_chain_config *config);

#endif
