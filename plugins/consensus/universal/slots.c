/* SPDX-License-Identifier: Apache-2.0
 *
 * slots.c - S1 to S3: under a steady stream of transactions, all lanes make
 * their batches at the same moments, so that one cut takes them all. A block
 * costs as much as fifty transfers. The moments come from the wall clock, and a
 * wrong clock costs only that saving.
 */
#include "inside.h"

#define NS_PER_MS UINT64_C(1000000)
#define PARTS 4u            /* of a slot */
#define WINDOW_MASK 0xffffu /* the parts of the last four slots */
#define STEADY_PARTS 9u
#define STEADY_TXS 2u /* in a batch that has waited for its slot */
#define DOUBLINGS_MAX 6u

/* Where the wall clock stands. */
struct moment {
    uint64_t slot;
    uint64_t phase_ms, length_ms;
    uint32_t part;
};

/* Returns 0 if there are no slots. */
static int read_clock(const struct vt_cs *cs, struct moment *out)
{
    const uint64_t length_ms = cs->opt.slot_ns / NS_PER_MS;
    const uint64_t wall_ms = (uint64_t)cs->wall_ms;

    if (!uni_is_whole(cs) || length_ms < PARTS || cs->wall_ms <= 0) {
        return 0;
    }
    out->slot = wall_ms / length_ms;
    out->phase_ms = wall_ms % length_ms;
    out->length_ms = length_ms;
    out->part = (uint32_t)(out->phase_ms * PARTS / length_ms);
    return 1;
}

/* Sets the timer for a later phase of this slot, and returns 0. */
static int wait_for(struct vt_cs *cs, const struct moment *now,
                    uint64_t phase_ms)
{
    return uni_is_due(cs,
                      cs->box.now_ns + (phase_ms - now->phase_ms) * NS_PER_MS);
}

/* Clients that wait for each result send in bursts, and slots would only slow
 * them down. Each time a stream dries up, the next try comes later. */
static void enter_slot(struct uni_slots *s, uint64_t slot)
{
    const int is_steady = slot == s->slot + 1 &&
                          (uint32_t)__builtin_popcount(s->hits) >= STEADY_PARTS;

    if (slot == s->slot) {
        return;
    }
    if (s->is_steady && !is_steady) {
        s->pause = 1u << s->doublings;
        s->doublings += s->doublings < DOUBLINGS_MAX;
    } else if (s->is_steady) {
        s->doublings = 0;
    } else if (s->pause > 0) {
        s->pause--;
    }
    s->is_steady = is_steady && s->pause == 0;
    s->hits = slot == s->slot + 1 ? s->hits << PARTS & WINDOW_MASK : 0;
    s->slot = slot;
    s->has_batch = 0;
}

void uni_slots_arrival(struct vt_cs *cs, uint64_t waiting_bytes)
{
    struct moment now;

    if (!read_clock(cs, &now) || waiting_bytes <= cs->pace.waiting_bytes) {
        return;
    }
    enter_slot(&cs->slots, now.slot);
    /* A client that sends one transaction after the other never counts. */
    if (cs->pace.waiting_bytes > 0 || uni_author_open(cs) > 0) {
        cs->slots.hits |= 1u << now.part;
    }
}

int uni_slots_admit_batch(struct vt_cs *cs)
{
    struct uni_slots *s = &cs->slots;
    struct moment now;

    if (!read_clock(cs, &now)) {
        return 1;
    }
    enter_slot(s, now.slot);
    /* The last condition bounds the wait if the wall clock stands still. */
    if (s->is_steady && s->has_batch &&
        cs->pace.waiting_bytes < cs->pace.batch_bytes &&
        cs->box.now_ns - cs->pace.proposed_ns < now.length_ms * NS_PER_MS) {
        return wait_for(cs, &now, now.length_ms);
    }
    s->has_batch = 1;
    return 1;
}

void uni_slots_reached(struct vt_cs *cs, const struct uni_batch *batch)
{
    struct moment now;

    cs->lanes[batch->lane].next_slot = read_clock(cs, &now) &&
                                               batch->txs >= STEADY_TXS &&
                                               now.phase_ms < now.length_ms / 2
                                           ? now.slot + 1
                                           : 0;
}

int uni_slots_admit_cut(struct vt_cs *cs)
{
    struct moment now;

    if (!read_clock(cs, &now) || now.phase_ms >= now.length_ms / PARTS ||
        cs->box.now_ns - cs->notarized_ns > 2 * cs->opt.slot_ns) {
        return 1;
    }
    for (uint32_t lane = 0; lane < cs->n; lane++) {
        if (cs->lanes[lane].next_slot == now.slot) {
            return wait_for(cs, &now, now.length_ms / PARTS);
        }
    }
    return 1;
}
