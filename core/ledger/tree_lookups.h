/* SPDX-License-Identifier: Apache-2.0
 *
 * tree_lookups.h - many keys that go down a stored tree together, ahead of
 * their use. Their waits for memory overlap, and their pages are hashed in
 * batches. Private to core/ledger. A set of lookups belongs to one thread.
 */
#ifndef VT_LEDGER_TREE_LOOKUPS_H
#define VT_LEDGER_TREE_LOOKUPS_H

#include "ledger/tree_cache.h"

/* Keys on their way down a tree, each with the link at which it has stopped. */
struct vt_lookups {
    size_t count;
    struct vt_lookup {
        struct vt_page_link link;
        const struct vt_hash *key; /* borrowed */
        unsigned depth;
    } at[VT_READ_AHEAD_MAX];
};

/* Follows the key within one page, and adds it if it comes to a link. */
void vt_lookups_add(struct vt_lookups *lookups, const struct vt_node *node,
                    const struct vt_hash *key, unsigned depth);
/* Brings the nodes on these ways, or their whole pages, into the processor's
 * cache. Leaves only the lookups that come to a page that is not in memory. */
void vt_lookups_prefetch(struct vt_cache *cache, struct vt_lookups *lookups,
                         int is_whole);
/* Also reads the pages that are not in memory, which leaves no lookup. Errors
 * are those of vt_cache_open(). */
vt_status vt_lookups_read(struct vt_cache *cache, struct vt_lookups *lookups);

#endif
