/* SPDX-License-Identifier: Apache-2.0
 *
 * task.h - work that needs a thread only now and then, such as a subchain's.
 *
 * All tasks of the process share threads of a low priority. A task may block or
 * run for long: when another one has waited a millisecond for that reason, it
 * gets a new thread. Unused threads end within seconds.
 */
#ifndef VT_NET_TASK_H
#define VT_NET_TASK_H

#include <vt/types.h>

struct vt_task;

/* `run` is first called after a vt_task_wake, and never twice at a time. It
 * returns when it wants to run again, on the monotonic clock, or UINT64_MAX.
 * Returns NULL without memory or threads.
 * Thread: any that has the normal priority. */
VT_MUST_USE struct vt_task *vt_task_new(uint64_t (*run)(void *arg), void *arg);
/* A run begins after this call. Thread: any. */
void vt_task_wake(struct vt_task *task);
/* Waits for a run that has begun, and cancels later ones. NULL is fine.
 * Thread: any but a task's. */
void vt_task_free(struct vt_task *task);

#endif
