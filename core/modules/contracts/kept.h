/* SPDX-License-Identifier: Apache-2.0
 *
 * kept.h - timers that have failed. From rule version 3 they are kept outside
 * the kernel's queues, so they need no blocks, and return there with their old
 * due times, or with the time of a paid retry. Private to this module.
 * Ownership, threads and errors are as in ledger/module.h.
 */
#ifndef VT_MODULES_CONTRACTS_KEPT_H
#define VT_MODULES_CONTRACTS_KEPT_H

#include "modules/contracts/run.h"

#define VT_RULES_KEPT_TIMERS 3u
/* From this rule version on, a contract's own error can keep its timer too. */
#define VT_RULES_FAILED_TIMERS 4u

/* Whether a timer that fails with the contract's own error is kept. */
bool vt_keeps_failed_timers(struct vt_exec *x,
                            const struct vt_address *contract);
/* Whether such a timer is kept, or too many are kept to tell. */
bool vt_may_have_failed_timer(struct vt_exec *x,
                              const struct vt_address *contract);
/* Keeps a timer that has just failed. The caller fills in its id, due time,
 * gas, input and retries. */
void vt_timer_keep(struct vt_exec *x, const struct vt_address *contract,
                   struct vt_kept_timer *timer,
                   const struct vt_obstacle *obstacle);
/* Queues the first of the contract's timers that wait for the same cause as
 * `like`, if that cause has ended. */
void vt_kept_timers_continue(struct vt_exec *x,
                             const struct vt_address *contract,
                             const struct vt_kept_timer *like);
/* If an earlier timer still waits for the end of the contract's own pause,
 * which is over, this queues both that one and `timer`, and returns 1. */
int vt_kept_timers_go_first(struct vt_exec *x,
                            const struct vt_address *contract,
                            const struct vt_kept_timer *timer);
/* Checks the next VT_TIMER_CAUSES_PER_BLOCK causes, at the end of a block. It
 * requests blocks until a whole pass has followed the last transaction or
 * timer. */
void vt_kept_timers_review(struct vt_exec *x);

/* Cancels a timer of a contract, whether it is queued or kept. */
void vt_contract_timer_cancel(struct vt_exec *x,
                              const struct vt_address *contract, uint64_t id);
/* Cancels a kept timer of a retired contract. Returns its size, or 0 if none is
 * left. */
size_t vt_kept_timers_collect(struct vt_exec *x,
                              const struct vt_address *contract);

/* The gas with which a timer would run now, and the price of a retry. */
uint64_t vt_timer_gas(const struct vt_rules *rules, uint64_t prepaid);
struct vt_amount vt_timer_retry_fee(const struct vt_rules *rules,
                                    const struct vt_kept_timer *timer);
/* Whether it returns by itself when its cause ends. */
int vt_kept_timer_is_automatic(const struct vt_address *contract,
                               const struct vt_kept_timer *timer);

#endif
