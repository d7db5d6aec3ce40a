/* SPDX-License-Identifier: Apache-2.0
 *
 * state_version.h - the inside of a version, shared by state.c and
 * state_pager.c. Private to core/ledger.
 */
#ifndef VT_LEDGER_STATE_VERSION_H
#define VT_LEDGER_STATE_VERSION_H

#include "base/map.h"
#include "ledger/tree.h"

struct vt_state {
    _Atomic uint32_t refs;
    _Atomic vt_status first_error;
    _Atomic int is_cancelled;
    /* The pointer also lets a reader of a const version change it. */
    struct vt_state *self;
    struct vt_state *origin; /* self, or the version that this is a reader of */
    struct vt_page_link root[VT_LEDGER_COUNT];
    /* The rest is zero if the version is only in memory, and is guarded by the
     * cache's lock. A reader has only the cache and its pins. */
    struct vt_cache *cache;
    struct vt_map *pins; /* id -> page, for the values that were borrowed */
    uint64_t stamp;
    struct vt_state *parent;    /* a reference, while this is tentative */
    struct vt_tree_delta delta; /* from that parent */
    struct vt_list line;        /* among the accepted versions that live */
    struct vt_buf dead;         /* ids of pages that no newer of those uses */
    int has_stored_dead;
};

/* Makes a new version, whose delta is filled in, a tentative child of a stored
 * one. */
void vt_version_attach(struct vt_state *state, struct vt_state *parent);
/* Ends a stored version that is no reader. Returns the reference that it had to
 * its parent, or NULL. */
struct vt_state *vt_version_detach(struct vt_state *state);

#endif
