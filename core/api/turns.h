/* SPDX-License-Identifier: Apache-2.0
 *
 * turns.h - shares work of which a chain does only a little at a time.
 *
 * Callers take turns: a job starts after at most one more job of each other
 * caller, however many those have sent. The functions own no memory.
 * Thread: loop.
 */
#ifndef VT_API_TURNS_H
#define VT_API_TURNS_H

#include "../../plugins/common/http/share.h"
#include "base/list.h"

#define VT_TURNS_WAITING_MAX 1024u

struct vt_turns {
    struct vt_list waiting; /* struct vt_turn, by round */
    struct vt_list running;
    uint64_t round; /* the highest of a job that has started */
    uint32_t room;  /* for more jobs to run */
    uint32_t each_max;
};

/* A member of a job. */
struct vt_turn {
    struct vt_list list;
    struct vt_claimant claimant;
    uint64_t round;
    bool is_waiting;
};

/* So many jobs run at a time: in all, and of one caller. */
void vt_turns_init(struct vt_turns *turns, uint32_t running_max,
                   uint32_t each_max);
/* Lets the job wait. Returns false if its caller has its share of the queue. */
bool vt_turns_join(struct vt_turns *turns, struct vt_turn *turn);
/* Returns the job that may start now, or NULL. */
struct vt_turn *vt_turns_next(struct vt_turns *turns);
/* Notes that this job runs. */
void vt_turns_start(struct vt_turns *turns, struct vt_turn *turn);
/* Ends a job that runs or waits. */
void vt_turns_leave(struct vt_turns *turns, struct vt_turn *turn);

#endif
