/* SPDX-License-Identifier: Apache-2.0
 *
 * diff.h - finds the changes that turn one dump into another, a page at a time.
 * Backups, restores and migrations copy with it, and check their copies.
 * Thread: one at a time.
 */
#ifndef VT_CLI_BACKUP_DIFF_H
#define VT_CLI_BACKUP_DIFF_H

#include "chain/dump.h"

typedef vt_status vt_change_fn(void *sink, uint32_t space,
                               const struct vt_dump_record *record,
                               struct vt_err *err);

struct vt_diff {
    /* Gives a page of the source, as vt_dump_page does. `guess` is the page
     * that the old dump has there, which a remote source need not fetch. */
    vt_status (*read)(void *source, uint32_t space, struct vt_view after,
                      struct vt_view guess, struct vt_buf *page,
                      struct vt_err *err);
    void *source;
    const struct vt_dump *old; /* NULL: it is empty */
    /* Takes the changes in ascending order. NULL: they are only counted. */
    vt_change_fn *change;
    void *sink;
    void (*progress)(void *ctx, uint64_t bytes); /* may be NULL */
    void *ctx;
    /* Results, which start at zero. */
    uint64_t bytes, changes;
    uint64_t height;      /* of the source's newest final block */
    struct vt_hash block; /* its id */
};

/* The `read` of a source that is a struct vt_dump. */
vt_status vt_diff_read_dump(void *source, uint32_t space, struct vt_view after,
                            struct vt_view guess, struct vt_buf *page,
                            struct vt_err *err);

/* Compares the spaces from `first` to before `end`. Returns VT_OK, VT_E_CORRUPT
 * for a malformed page, or the failure of a dump or callback. */
vt_status vt_diff_run(struct vt_diff *diff, uint32_t first, uint32_t end,
                      struct vt_err *err);

#endif
