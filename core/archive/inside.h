/* SPDX-License-Identifier: Apache-2.0
 *
 * inside.h - what the files of an archive share. Private to core/archive.
 */
#ifndef VT_ARCHIVE_INSIDE_H
#define VT_ARCHIVE_INSIDE_H

#include "archive/history.h"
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

#define VT_GAPS_MAX 16u

/* Blocks up to `last` that the archive had to skip. */
struct vt_gap {
    uint64_t last;
    struct vt_catalog catalog;
};

struct vt_archive {
    struct vt_archive_args args;
    const struct vt_archive_config *config;
    struct vt_archive_info self; /* without heights */
    struct vt_catalog catalog;
    struct vt_gap *gaps[VT_GAPS_MAX]; /* the archiver only ever adds one */
    _Atomic size_t gap_count;
    _Atomic uint64_t since; /* no block is known to be missing from there on */
    _Atomic int is_suspect; /* a reader has met a lost or damaged object */
    int is_forked;          /* only the archiver uses it; see checks.h */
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
/* Makes another bucket of the same storage. Returns as vt_folder_new. */
vt_status vt_archive_new_bucket(struct vt_archive *archive,
                                struct vt_bucket **out, struct vt_err *err);
/* As vt_segments_read, of all its catalogs. */
vt_status vt_archive_record(struct vt_archive *archive,
                            struct vt_cursor *cursor, uint64_t height,
                            struct vt_archived *out, struct vt_err *err);
struct vt_fetch {
    uint64_t height;
    uint64_t last;         /* of the range that will be asked for */
    int has_nothing_below; /* the archive is known to lack the block below */
    enum vt_history_answer answer;
    /* The highest block that nobody has, without which no lower one can be
     * verified. */
    uint64_t missing;
};
/* Adds a block from the history to a draft, if it is found. Returns VT_OK, or
 * why the archive's block below it cannot be read. */
vt_status vt_archive_fetch(struct vt_archive *archive, struct vt_fetch *fetch,
                           struct vt_draft *draft, struct vt_err *err);
/* As vt_archive_block. `seal` may be NULL. */
vt_status vt_archive_read(struct vt_archive *archive, struct vt_cursor *cursor,
                          uint64_t height, struct vt_block **out,
                          struct vt_buf *seal, struct vt_err *err);
/* Sleeps, but not beyond a stop, and frees a past state that nobody uses. */
void vt_archive_pause(struct vt_archive *archive, uint64_t ns);

/* ---- archiver.c ---------------------------------------------------------- */

/* Writes the archive until it stops. */
void vt_archiver_run(void *archive);

/* ---- gaps.c -------------------------------------------------------------- */

/* Opens the gaps, from the newest down to the first that is not filled, and
 * sets *since to the height above that. Unless it lies below `wanted`, *gap is
 * that one, with the height that it needs next; or else NULL. Errors are those
 * of catalog.h. Thread: the only one that writes. */
vt_status vt_gaps_survey(struct vt_archive *archive, uint64_t wanted,
                         uint64_t *since, struct vt_gap **gap, uint64_t *next,
                         struct vt_err *err);
/* The catalog of a gap that has this height, or else the archive's own. */
struct vt_catalog *vt_gaps_catalog_of(struct vt_archive *archive,
                                      uint64_t height);
void vt_gaps_free(struct vt_archive *archive);

/* ---- own_source.c -------------------------------------------------------- */

/* Ends the record of a block with those effects that the state store has. */
void vt_archived_put_stored_effects(struct vt_buf *out,
                                    const struct vt_chain *chain,
                                    uint64_t height);
/* The same for an executed block that the store may lack. Thread: the chain's.
 */
void vt_archived_put_newest_effects(struct vt_buf *out,
                                    const struct vt_chain *chain,
                                    uint64_t height);

/* ---- streams.c ----------------------------------------------------------- */

struct vt_history_query {
    const char *purpose; /* static */
    uint64_t height, last_height;
    uint32_t effects;
    uint64_t missing_height; /* set with VT_HISTORY_MISSING */
};
/* As vt_history_get. */
enum vt_history_answer vt_history_query(struct vt_history *history,
                                        struct vt_history_query *query,
                                        const struct vt_archived **out,
                                        struct vt_err *why);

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
