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

#include "base/list.h"

#include <stdint.h>

#define VT_TURNS_WAITING_MAX 1024u /* half of it is kept for members */
#define VT_TURNS_SHARE_MAX 128u    /* jobs of one caller that wait */

struct vt_turns {
    struct vt_list waiting; /* struct vt_turn, by round */
    uint64_t round;         /* of the job that started last */
    uint32_t room;          /* for more jobs to run */
};

/* A member of a job. */
struct vt_turn {
    struct vt_list list; /* empty unless it waits */
    uint64_t caller, round;
    bool is_member; /* it has a credential, which not everybody can make */
};

void vt_turns_init(struct vt_turns *turns, uint32_t running_max);
/* Lets the job wait. Returns false if its caller's share, or the queue, is
 * full. */
bool vt_turns_join(struct vt_turns *turns, struct vt_turn *turn);
/* Returns the job that waits and is next, or NULL. */
struct vt_turn *vt_turns_next(const struct vt_turns *turns);
/* Notes that the next job runs. There must be room. */
void vt_turns_start(struct vt_turns *turns, struct vt_turn *turn);
/* Ends a job that runs or waits. */
void vt_turns_leave(struct vt_turns *turns, struct vt_turn *turn);
bool vt_turn_waits(const struct vt_turn *turn);

#endif
