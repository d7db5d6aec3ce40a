/* SPDX-License-Identifier: Apache-2.0
 *
 * index.h - from the id of a block or a transaction to its height. README.md
 * explains the levels. Private to core/archive. Threads and errors are those of
 * catalog.h.
 */
#ifndef VT_ARCHIVE_INDEX_H
#define VT_ARCHIVE_INDEX_H

#include "archive/catalog.h"

/* The entries of one index object, in any order. */
struct vt_index_entries {
    struct vt_index_entry *items;
    size_t count, cap;
    int has_failed; /* for lack of memory */
};

void vt_index_add(struct vt_index_entries *entries,
                  const uint8_t archive_id[16], const struct vt_hash *id,
                  uint64_t height);
void vt_index_entries_fini(struct vt_index_entries *entries);
/* Writes all index objects that are due with a segment, whose entries are
 * given. It may be repeated. */
vt_status vt_index_write(struct vt_catalog *catalog, uint64_t segment,
                         struct vt_index_entries *entries, struct vt_err *err);
/* Returns VT_E_NOTFOUND if one of the same objects is lost. */
vt_status vt_index_probe(struct vt_catalog *catalog, uint64_t segment,
                         struct vt_err *err);
/* Gives the heights that a segment had when it was indexed. Returns
 * VT_E_NOTFOUND, and two zeros, if it has no index object. */
vt_status vt_index_heights(struct vt_catalog *catalog, uint64_t segment,
                           uint64_t *first, uint64_t *last, struct vt_err *err);
/* Tells whether a segment had this id when it was indexed. */
vt_status vt_index_holds(struct vt_catalog *catalog, uint64_t segment,
                         const struct vt_hash *id, int *out,
                         struct vt_err *err);
/* Compares the same objects with what they should hold. With `may_lack`, absent
 * ones are accepted. */
vt_status vt_index_verify(struct vt_catalog *catalog, uint64_t segment,
                          struct vt_index_entries *entries, int may_lack,
                          struct vt_err *err);

/* Calls `try_height` for each candidate, until it returns something
 * other than VT_E_NOTFOUND. Returns that, or VT_E_NOTFOUND. */
typedef vt_status (*vt_index_try_fn)(void *ctx, uint64_t height,
                                     struct vt_err *err);
vt_status vt_index_find(struct vt_catalog *catalog, const struct vt_hash *id,
                        vt_index_try_fn try_height, void *ctx,
                        struct vt_err *err);

#endif
