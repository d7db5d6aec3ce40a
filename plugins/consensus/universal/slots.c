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

/* Returns 0 if there are no slots. */
static uint64_t slot_ms(const struct vt_cs *cs)
{
    const uint64_t ms = cs->opt.slot_ns / NS_PER_MS;

    return uni_is_whole(cs) && ms >= PARTS && cs->wall_ms > 0 ? ms : 0;
}

static uint64_t phase_ms(const struct vt_cs *cs)
{
    return (uint64_t)cs->wall_ms % slot_ms(cs);
}

/* Clients that wait for each result send in bursts, and slots would only slow
 * them down. Each time a stream dries up, the next try comes later. */
static void enter_slot(struct vt_cs *cs)
{
    struct uni_slots *s = &cs->slots;
    const uint64_t slot = (uint64_t)cs->wall_ms / slot_ms(cs);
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
    if (slot_ms(cs) == 0 || waiting_bytes <= cs->pace.waiting_bytes) {
        return;
    }
    enter_slot(cs);
    /* A client that sends one transaction after the other never counts. */
    if (cs->pace.waiting_bytes > 0 || uni_author_open(cs) > 0) {
        cs->slots.hits |= 1u << phase_ms(cs) * PARTS / slot_ms(cs);
    }
}

int uni_slots_admit_batch(struct vt_cs *cs)
{
    const uint64_t length_ns = slot_ms(cs) * NS_PER_MS;
    struct uni_slots *s = &cs->slots;

    if (length_ns == 0) {
        return 1;
    }
    enter_slot(cs);
    /* The last condition bounds the wait if the wall clock stands still. */
    if (s->is_steady && s->has_batch &&
        cs->pace.waiting_bytes < cs->pace.batch_bytes &&
        cs->box.now_ns - cs->pace.proposed_ns < length_ns) {
        return uni_is_due(cs, cs->box.now_ns + length_ns -
                                  phase_ms(cs) * NS_PER_MS);
    }
    s->has_batch = 1;
    return 1;
}

void uni_slots_reached(struct vt_cs *cs, const struct uni_batch *batch)
{
    struct uni_lane *lane = &cs->lanes[batch->lane];

    lane->next_slot = slot_ms(cs) != 0 && batch->txs >= STEADY_TXS &&
                              phase_ms(cs) < slot_ms(cs) / 2
                          ? (uint64_t)cs->wall_ms / slot_ms(cs) + 1
                          : 0;
}

int uni_slots_admit_cut(struct vt_cs *cs)
{
    const uint64_t grace_ms = slot_ms(cs) / PARTS;

    if (grace_ms == 0 || phase_ms(cs) >= grace_ms ||
        cs->box.now_ns - cs->notarized_ns > 2 * cs->opt.slot_ns) {
        return 1;
    }
    for (uint32_t lane = 0; lane < cs->n; lane++) {
        if (cs->lanes[lane].next_slot == (uint64_t)cs->wall_ms / slot_ms(cs)) {
            return uni_is_due(cs, cs->box.now_ns +
                                      (grace_ms - phase_ms(cs)) * NS_PER_MS);
        }
    }
    return 1;
}
