/* SPDX-License-Identifier: Apache-2.0
 *
 * kept_states.c - the states of this chain that other chains may accept, which
 * clients need for proofs. See attestations.h.
 *
 * A state stays until several later ones outrank it. One whose rank got it
 * attested among N others so outlives several times N, whatever N is, and the
 * number of kept states grows only with the logarithm of the blocks.
 */
#include "base/alloc.h"
#include "chain/duties/duties.h"

#include <string.h>

#define OUTRANKED_MAX 4u
#define KEPT_MAX ((size_t)2 * VT_SUBCHAINS_MAX)
/* A kept state holds back the reuse of its pages, so few may grow old. */
#define AGE_MAX_MS 600000
#define ALWAYS_KEPT VT_VOUCHED_MAX /* the newest */

/* Looks only at the items from `first` on. */
static int is_kept_for(const struct vt_kept_states *kept, size_t first,
                       const struct vt_hash *destination)
{
    for (size_t i = kept->count; i-- > first;) {
        if (vt_hash_eq(&kept->items[i].destination, destination)) {
            return 1;
        }
    }
    return 0;
}

static void add(struct vt_kept_states *kept, const struct vt_header *header,
                struct vt_state *state, const struct vt_hash *destination)
{
    const uint64_t rank = vt_attestation_rank(header->height);
    struct vt_kept_state *items =
        vt_grow(kept->items, sizeof *items, kept->count, &kept->cap, 4);

    if (items == NULL) {
        return;
    }
    kept->items = items;
    for (size_t i = 0; i < kept->count; i++) {
        items[i].outranked += vt_hash_eq(&items[i].destination, destination) &&
                              vt_attestation_rank(items[i].height) < rank;
    }
    items[kept->count++] = (struct vt_kept_state){.state = vt_state_ref(state),
                                                  .height = header->height,
                                                  .time_ms = header->time_ms,
                                                  .destination = *destination};
}

static void remove_needless(struct vt_kept_states *kept, int64_t now_ms)
{
    size_t first = kept->count; /* of those that stay */

    for (size_t i = kept->count; i-- > 0;) {
        const struct vt_kept_state item = kept->items[i];
        const size_t later = kept->count - first;

        if (later < ALWAYS_KEPT ||
            (later < KEPT_MAX && item.outranked < OUTRANKED_MAX &&
             now_ms - item.time_ms <= AGE_MAX_MS)) {
            kept->items[--first] = item;
        } else {
            vt_state_unref(item.state);
        }
    }
    if (first > 0) {
        kept->count -= first;
        memmove(kept->items, kept->items + first,
                kept->count * sizeof *kept->items);
    }
}

void vt_kept_states_note(struct vt_kept_states *kept,
                         const struct vt_block *block, struct vt_state *state)
{
    const size_t first = kept->count;
    struct vt_hash destination;

    /* A failed transaction can name any chain, so their number needs a limit.
     */
    for (uint32_t i = 0;
         i < block->header.tx_count && kept->count - first < VT_SUBCHAINS_MAX;
         i++) {
        if (vt_tx_asks_vouch(&block->txs[i], &destination) &&
            !is_kept_for(kept, first, &destination)) {
            add(kept, &block->header, state, &destination);
        }
    }
    remove_needless(kept, block->header.time_ms);
}

const struct vt_kept_state *vt_kept_states_newest(
    const struct vt_kept_states *kept, const struct vt_hash *destination)
{
    for (size_t i = kept->count; i-- > 0;) {
        if (destination == NULL ||
            vt_hash_eq(&kept->items[i].destination, destination)) {
            return &kept->items[i];
        }
    }
    return NULL;
}

struct vt_state *vt_kept_states_find(const struct vt_kept_states *kept,
                                     uint64_t height)
{
    for (size_t i = kept->count; i-- > 0 && kept->items[i].height >= height;) {
        if (kept->items[i].height == height) {
            return kept->items[i].state;
        }
    }
    return NULL;
}

void vt_kept_states_fini(struct vt_kept_states *kept)
{
    for (size_t i = 0; i < kept->count; i++) {
        vt_state_unref(kept->items[i].state);
    }
    vt_free(kept->items);
    *kept = (struct vt_kept_states){0};
}
