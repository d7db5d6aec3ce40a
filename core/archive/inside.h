/* SPDX-License-Identifier: Apache-2.0
 *
 * inside.h - what archive.c, archiver.c and past.c share. Private to
 * core/archive.
 */
#ifndef VT_ARCHIVE_INSIDE_H
#define VT_ARCHIVE_INSIDE_H

#include "archive/archive.h"
#include "archive/segments.h"
#include "chain/retention.h"

#define VT_ARCHIVER_HOLD "archiver" /* its name in `chain status` */

/* A state that was rebuilt, with the next block. Both are NULL, or owned. */
struct vt_past {
    struct vt_state *state;
    struct vt_block *above;
    uint64_t height;
    int64_t time_ms; /* of the block at that height */
};

struct vt_archive {
    struct vt_archive_args args;
    const struct vt_archive_config *config;
    struct vt_archive_info self; /* without heights */
    struct vt_catalog catalog;
    _Atomic int is_stopping;
    int is_offline; /* no node waits for it, so a replay may take any time */

    pthread_mutex_t lock; /* of all below */
    pthread_cond_t wake;  /* when it stops */
    struct vt_pool *archiver, *lanes[VT_ARCHIVE_LANES];
    /* The newest answer, from which questions about later heights go on. */
    struct vt_past past;
    uint64_t past_used_ns;
};

/* ---- archive.c ----------------------------------------------------------- */

/* The height from which the node itself has all blocks and receipts. */
uint64_t vt_archive_log_begin(const struct vt_archive *archive);
/* As vt_archive_block. `seal` may be NULL. */
vt_status vt_archive_read(struct vt_archive *archive, struct vt_cursor *cursor,
                          uint64_t height, struct vt_block **out,
                          struct vt_buf *seal, struct vt_err *err);
/* Sleeps, but not beyond a stop, and frees a past state that nobody uses. */
void vt_archive_pause(struct vt_archive *archive, uint64_t ns);

/* ---- archiver.c ---------------------------------------------------------- */

/* Writes the archive until it stops. */
void vt_archiver_run(void *archive);

/* ---- past.c -------------------------------------------------------------- */

/* Moves `past` to a height, from where it is if that is shorter than from a
 * snapshot. Returns as vt_archive_state; a failure empties `past`. */
vt_status vt_past_reach(struct vt_archive *archive, struct vt_past *past,
                        uint64_t height, struct vt_err *err);
void vt_past_fini(struct vt_past *past);
/* The work between a snapshot of this stored size and the next one. */
uint64_t vt_snapshot_distance(const struct vt_archive_config *config,
                              uint64_t stored_bytes);

#endif
