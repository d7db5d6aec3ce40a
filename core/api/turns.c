/* SPDX-License-Identifier: Apache-2.0
 *
 * turns.c - see turns.h. Each round has at most one job of each caller.
 */
#include "api/turns.h"

static struct vt_turn *turn_at(struct vt_list *item)
{
    return VT_CONTAINER(item, struct vt_turn, list);
}

void vt_turns_init(struct vt_turns *turns, uint32_t running_max,
                   uint32_t each_max)
{
    *turns = (struct vt_turns){.room = running_max, .each_max = each_max};
    vt_list_init(&turns->running);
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
        if (turn_at(item)->claimant.key == turn->claimant.key) {
            own++;
            turn->round = turn_at(item)->round + 1;
        }
    }
    if (!vt_has_share(turn->claimant.rank, own, all, VT_TURNS_WAITING_MAX)) {
        return false;
    }
    while (later != end && turn_at(later)->round <= turn->round) {
        later = later->next;
    }
    vt_list_insert(later->prev, &turn->list);
    turn->is_waiting = true;
    return true;
}

static uint32_t count_running(struct vt_turns *turns, uint64_t caller)
{
    uint32_t count = 0;

    VT_LIST_FOR (item, &turns->running) {
        count += turn_at(item)->claimant.key == caller;
    }
    return count;
}

struct vt_turn *vt_turns_next(struct vt_turns *turns)
{
    if (turns->room == 0) {
        return nullptr;
    }
    VT_LIST_FOR (item, &turns->waiting) {
        if (count_running(turns, turn_at(item)->claimant.key) <
            turns->each_max) {
            return turn_at(item);
        }
    }
    return nullptr;
}

void vt_turns_start(struct vt_turns *turns, struct vt_turn *turn)
{
    vt_list_remove(&turn->list);
    vt_list_append(&turns->running, &turn->list);
    turn->is_waiting = false;
    turns->round = turn->round > turns->round ? turn->round : turns->round;
    turns->room--;
}

void vt_turns_leave(struct vt_turns *turns, struct vt_turn *turn)
{
    turns->room += !turn->is_waiting;
    vt_list_remove(&turn->list);
}
