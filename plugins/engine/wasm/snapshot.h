/* SPDX-License-Identifier: Apache-2.0
 *
 * snapshot.h - a recorded state. Only its count of references changes.
 */
#ifndef VT_WASM_SNAPSHOT_H
#define VT_WASM_SNAPSHOT_H

#include "module.h"

struct saved_table {
    uint64_t *entries;
    uint32_t size;
};

/* A funcref is saved as the index of its function plus 1, so that the snapshot
 * fits every instance of the module. */
struct wasm_snapshot {
    atomic_size_t references;
    struct wasm_module *module;
    struct wasm_snapshot *base; /* whose unchanged cards it shares, or NULL */
    size_t footprint;
    uint64_t *globals;
    struct saved_table *tables;
    bool *dropped;
    size_t card_count;
    const void **cards; /* in `own_cards` or in the base; NULL for zeros */
    uint8_t *own_cards;
};

static inline size_t wasm_segment_count(const struct wasm_module *m)
{
    return (size_t)m->element_count + m->data_count;
}

/* Has the cards of `base`, which may be NULL, and tables without entries. All
 * else is zero. Returns NULL without memory. */
struct wasm_snapshot *wasm_snapshot_new(struct wasm_module *module,
                                        struct wasm_snapshot *base,
                                        size_t card_count);
/* Like calloc, and adds to the snapshot's footprint. */
void *wasm_snapshot_allocate(struct wasm_snapshot *s, size_t count,
                             size_t size);
/* The bytes of any card. A NULL snapshot has only zeros. */
const uint8_t *wasm_snapshot_card(const struct wasm_snapshot *s, size_t card);

#endif
