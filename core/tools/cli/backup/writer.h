/* SPDX-License-Identifier: Apache-2.0
 *
 * writer.h - adds a backup to a repository. The file gets its name only when it
 * is complete and durable, and no other backup is written to.
 *
 *   begin -> add_node_files? -> add* -> finish -> commit -> fini
 *
 * Thread: one at a time.
 */
#ifndef VT_CLI_BACKUP_WRITER_H
#define VT_CLI_BACKUP_WRITER_H

#include "cli/backup/diff.h"
#include "cli/backup/series.h"

struct vt_backup_writer {
    struct vt_new_blob draft;
    /* What the backup builds on, which includes an interrupted attempt, and
     * after vt_backup_finish also itself. */
    struct vt_series series;
    struct vt_buf index, page;
    uint32_t space; /* of the page */
    int has_node_files;
    int is_in_chain;        /* else the index ends in the node's files */
    uint64_t kept_bytes;    /* of interrupted attempts */
    uint64_t checkpoint_at; /* the file's size at the last checkpoint */
};

enum { VT_BACKUP_FULL = 1, VT_BACKUP_NO_HOSTED_FILES = 2 };

/* Makes the folder if need be, and borrows the repository. The backup is a full
 * one with VT_BACKUP_FULL, or if there is no series that can grow. It goes on
 * from the checkpoint of an interrupted one. `omitted` is as in the index. fini
 * follows in every case. Returns VT_OK; VT_E_STATE if another backup is being
 * written there; or what vt_series_open returns. */
vt_status vt_backup_begin(struct vt_backup_writer *w,
                          const struct vt_repository *repository,
                          const char *node, const char *omitted,
                          uint64_t time_ms, unsigned flags, struct vt_err *err);
/* The caller of these two sets the source and progress of the diff. They return
 * as vt_diff_run, or VT_E_IO. The first reads only the space VT_DUMP_FILES. */
vt_status vt_backup_add_node_files(struct vt_backup_writer *w,
                                   struct vt_diff *diff, struct vt_err *err);
/* Adds a chain by its name, is_hosted and genesis. */
vt_status vt_backup_add(struct vt_backup_writer *w,
                        const struct vt_backup_chain *chain, int has_files,
                        struct vt_diff *diff, struct vt_err *err);
/* Writes the index and reads it back. Returns VT_OK, VT_E_LIMIT, or as
 * vt_backup_open. */
vt_status vt_backup_finish(struct vt_backup_writer *w, struct vt_err *err);
/* Returns as vt_new_blob_publish. */
vt_status vt_backup_commit(struct vt_backup_writer *w, struct vt_err *err);
/* Removes a backup that was not committed. */
void vt_backup_fini(struct vt_backup_writer *w);

#endif
