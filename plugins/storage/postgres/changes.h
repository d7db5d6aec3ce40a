/* SPDX-License-Identifier: Apache-2.0
 *
 * The writes of one transaction, sorted by key, until its commit sends them.
 */
#ifndef POSTGRES_CHANGES_H
#define POSTGRES_CHANGES_H

#include <vt/status.h>
#include <vt/types.h>

#define PG_BATCH_MAX ((uint64_t)256 << 20)

struct pg_change {
    struct vt_view key;
    struct vt_view value; /* a NULL pointer deletes */
};

/* All zeros is the empty set. */
struct pg_changes {
    void *tree;
    uint64_t bytes;
};

/* Copies the change, and replaces an earlier one of its key. Returns VT_OK,
 * VT_E_NOMEM, or VT_E_LIMIT above PG_BATCH_MAX. */
vt_status pg_changes_add(struct pg_changes *changes, struct pg_change change);
/* Returns NULL if the key is unchanged. */
const struct pg_change *pg_changes_find(const struct pg_changes *changes,
                                        struct vt_view key);
void pg_changes_visit(const struct pg_changes *changes,
                      void (*visit)(void *ctx, const struct pg_change *change),
                      void *ctx);
void pg_changes_free(struct pg_changes *changes);

#endif
