/* SPDX-License-Identifier: Apache-2.0
 *
 * archive.h - the archive of one chain. A thread copies final blocks from the
 * log to a folder or an S3 bucket, and other threads answer questions from it.
 *
 *   new -> start -> stop -> (the runner stops) -> free
 */
#ifndef VT_ARCHIVE_ARCHIVE_H
#define VT_ARCHIVE_ARCHIVE_H

#include "archive/record.h"
#include "net/links.h"

#define VT_ARCHIVE_JOBS_MAX 16u /* that wait in each lane */

struct vt_archive;

/* Everything is borrowed until vt_archive_free. The chain is open. */
struct vt_archive_args {
    const struct vt_node_config *config;
    struct vt_chain *chain;
    struct vt_runner *runner;
    struct vt_links *links; /* may be NULL */
    const char *dir;        /* the chain's folder; NULL if it never starts */
    uint64_t disk_max_bytes;
    /* As vt_disk_check_reserve. It is asked before old blocks are stored. */
    vt_status (*check_reserve)(const char *dir, uint64_t max_bytes,
                               struct vt_err *err);
};

/* Checks the options, but does not touch the storage. *out is NULL if the node
 * keeps no archive. Returns VT_OK, VT_E_INVALID or VT_E_NOMEM. */
vt_status vt_archive_new(const struct vt_archive_args *args,
                         struct vt_archive **out, struct vt_err *err);
/* These three accept NULL. Start returns VT_OK or VT_E_NOMEM; storage that
 * fails is reported as a problem and tried again. Stop runs the waiting jobs.
 * Thread: one at a time, and not the chain's. */
vt_status vt_archive_start(struct vt_archive *archive, struct vt_err *err);
void vt_archive_stop(struct vt_archive *archive);
void vt_archive_free(struct vt_archive *archive);

/* Past states have a lane of their own, because they may take minutes. */
enum vt_archive_lane { VT_ARCHIVE_BLOCKS, VT_ARCHIVE_STATES, VT_ARCHIVE_LANES };
/* Runs fn(arg) on a thread of the archive. Returns VT_OK; otherwise VT_E_LIMIT
 * or VT_E_STATE, and fn is not called. Thread: any. */
vt_status vt_archive_submit(struct vt_archive *archive,
                            enum vt_archive_lane lane, void (*fn)(void *arg),
                            void *arg);

/* The functions below are for such jobs, and may block. They return VT_OK,
 * VT_E_NOTFOUND, or VT_E_IO, VT_E_CORRUPT or VT_E_NOMEM with an error that may
 * name paths. The caller owns the results. */

/* A final block from the log or else the archive. Its seal is appended. */
vt_status vt_archive_block(struct vt_archive *archive, uint64_t height,
                           struct vt_block **out, struct vt_buf *seal,
                           struct vt_err *err);
/* An archived transaction with its index, or a block if `index` is NULL.
 * *is_certain says that the id is at none of the heights below those of the
 * log. */
vt_status vt_archive_find(struct vt_archive *archive, const struct vt_hash *id,
                          struct vt_archived *out, uint32_t *index,
                          int *is_certain, struct vt_err *err);
/* The state after a height, and the next block, whose header has its root. Also
 * returns VT_E_LIMIT, with the reason, and VT_E_STATE when the archive stops.
 * Thread: the lane of the states. */
vt_status vt_archive_state(struct vt_archive *archive, uint64_t height,
                           struct vt_state **out, struct vt_block **above,
                           struct vt_err *err);

/* The same for a chain that is open but does not run, on any one thread. Its
 * archive was never started, or is NULL if the log has all blocks. The log may
 * be empty. The state must have this root, so no later block is needed. */
vt_status vt_archive_rebuild(struct vt_chain *chain, struct vt_archive *archive,
                             uint64_t height, const struct vt_hash *root,
                             struct vt_state **out, struct vt_err *err);

#endif
