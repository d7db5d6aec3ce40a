/* SPDX-License-Identifier: Apache-2.0
 *
 * loading.h - a whole state on its way into the state stores, one chunk in
 * memory at a time.
 *
 *   begin -> (put | copy)* -> end
 *
 * The first error stays, and later calls do nothing. Private to core/chain.
 * Thread: as pages.h.
 */
#ifndef VT_CHAIN_LOG_LOADING_H
#define VT_CHAIN_LOG_LOADING_H

#include "base/arena.h"
#include "chain/log/pages.h"

struct vt_loading {
    struct vt_pages *pages;
    struct vt_checkpoint *point;
    vt_status status;
    struct vt_err *err;
    uint64_t loaded; /* entries */
    /* Called after each chunk. The caller may set it after begin. */
    void (*progress)(void *ctx, uint64_t loaded);
    void *ctx;
    /* The chunk. */
    enum vt_ledger_kind kind;
    struct vt_state_change *changes;
    size_t count, capacity;
    struct vt_arena arena;
};

/* Adds new entries to the pager's newest version. `point` has no state yet, and
 * its gas is that of this version. */
void vt_loading_begin(struct vt_loading *l, struct vt_pages *pages,
                      struct vt_checkpoint *point, struct vt_err *err);
/* Key and value are copied. Entries in key order are the fastest. */
void vt_loading_put(struct vt_loading *l, enum vt_ledger_kind kind,
                    struct vt_view key, struct vt_view value);
/* Puts each row of a space whose key is the prefix and then the entry's key.
 * The store may be one of the state stores. */
void vt_loading_copy(struct vt_loading *l, enum vt_ledger_kind kind,
                     const struct vt_store *store, uint32_t space,
                     struct vt_view prefix);
/* Makes the point the checkpoint, and gives it a reference to the state.
 * Returns VT_OK; VT_E_CORRUPT if `root` is not NULL and the state has another,
 * or for what no entry can be; the error of a store. */
vt_status vt_loading_end(struct vt_loading *l, const struct vt_hash *root);

#endif
