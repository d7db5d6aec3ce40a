/* SPDX-License-Identifier: Apache-2.0
 *
 * loading.h - entries that were stored, back into a version of the state.
 *
 *   init -> put* -> end
 *
 * Private to core/chain. One thread.
 */
#ifndef VT_CHAIN_LOG_LOADING_H
#define VT_CHAIN_LOG_LOADING_H

#include "base/arena.h"
#include "ledger/state.h"

struct vt_loading {
    struct vt_state *state; /* replaced by each chunk */
    enum vt_ledger_kind kind;
    struct vt_state_change *changes;
    size_t count;
    size_t capacity; /* grows to a chunk: most chains are small */
    struct vt_arena arena;
};

/* Returns VT_OK, VT_E_NOMEM; end frees either way. */
vt_status vt_loading_init(struct vt_loading *l);
/* Key and value are copied. Entries of one ledger come one after the other.
 * Returns VT_OK; VT_E_CORRUPT for what no entry can be; VT_E_NOMEM. */
vt_status vt_loading_put(struct vt_loading *l, enum vt_ledger_kind kind,
                         struct vt_view key, struct vt_view value);
/* Status so far; with VT_OK *out gets the state. Returns the status at the end.
 */
vt_status vt_loading_end(struct vt_loading *l, vt_status status,
                         struct vt_state **out);

#endif
