/* SPDX-License-Identifier: Apache-2.0
 *
 * turns.c - see turns.h. Each round has at most one job of each caller.
 */
#include "api/turns.h"

static struct vt_turn *turn_at(struct vt_list *item)
{
    return VT_CONTAINER(item, struct vt_turn, list);
}

void vt_turns_init(struct vt_turns *turns, uint32_t running_max)
{
    *turns = (struct vt_turns){.room = running_max};
    vt_list_init(&turns->waiting);
}

bool vt_turns_join(struct vt_turns *turns, struct vt_turn *turn)
{
    struct vt_list *const end = &turns->waiting;
    struct vt_list *later = end->next;
    uint32_t all = 0;
    uint32_t own = 0;

    turn->round = turns->round + 1;
    VT_LIST_FOR (item, end) {
        all++;
        if (turn_at(item)->caller == turn->caller) {
            own++;
            turn->round = turn_at(item)->round + 1;
        }
    }
    if (all >= VT_TURNS_WAITING_MAX / (turn->is_member ? 1 : 2) ||
        own == VT_TURNS_SHARE_MAX) {
        return false;
    }
    while (later != end && turn_at(later)->round <= turn->round) {
        later = later->next;
    }
    vt_list_insert(later->prev, &turn->list);
    return true;
}

struct vt_turn *vt_turns_next(const struct vt_turns *turns)
{
    return vt_list_empty(&turns->waiting) ? nullptr
                                          : turn_at(turns->waiting.next);
}

void vt_turns_start(struct vt_turns *turns, struct vt_turn *turn)
{
    vt_list_remove(&turn->list);
    turns->round = turn->round;
    turns->room--;
}

void vt_turns_leave(struct vt_turns *turns, struct vt_turn *turn)
{
    turns->room += !vt_turn_waits(turn);
    vt_list_remove(&turn->list);
}

bool vt_turn_waits(const struct vt_turn *turn)
{
    return !vt_list_empty(&turn->list);
}
