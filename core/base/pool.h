/* SPDX-License-Identifier: Apache-2.0
 *
 * pool.h - worker threads with a bounded queue.
 */
#ifndef VT_BASE_POOL_H
#define VT_BASE_POOL_H

#include <vt/types.h>

#include <signal.h>

struct vt_pool;

/* Signals are for the main thread: blocks them, also for threads that are made
 * until *before is set again. Not those of the caller's own faults, which would
 * end the process without a word (plugin/crash.h). */
void vt_thread_block_signals(sigset_t *before);

/* Workers block all signals. threads 0 = one per core. */
VT_MUST_USE struct vt_pool *vt_pool_new(uint32_t threads, uint32_t jobs_max);
/* The same, but its workers give way to other threads. */
VT_MUST_USE struct vt_pool *vt_pool_new_low(uint32_t threads,
                                            uint32_t jobs_max);
/* One worker of this name, which runs the jobs in order. name is static. */
VT_MUST_USE struct vt_pool *vt_pool_new_serial(const char *name,
                                               uint32_t jobs_max, int is_low);
/* From now on the calling thread gets a tenth of the time of others when there
 * is not enough for all. There is no way back without privileges. */
void vt_thread_give_way(void);
/* With 1, until it is called with 0: the calling thread, which gave way, runs
 * only where no other wants to. Does nothing for who could not come back: that
 * takes privileges, or a limit on nice values (RLIMIT_NICE) that allows its
 * own.
 */
void vt_thread_stand_back(int on);
/* Returns VT_OK, VT_E_LIMIT when the queue is full, VT_E_STATE when closing.
 * Thread: any. */
vt_status vt_pool_submit(struct vt_pool *pool, void (*fn)(void *arg),
                         void *arg);
/* Finishes what is queued, joins. NULL is fine. */
void vt_pool_free(struct vt_pool *pool);

#endif
