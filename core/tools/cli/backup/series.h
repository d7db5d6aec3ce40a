/* SPDX-License-Identifier: Apache-2.0
 *
 * series.h - reads the backup files of a repository. A series is one backup
 * with those that it builds on, back to a full one. Thread: one at a time.
 */
#ifndef VT_CLI_BACKUP_SERIES_H
#define VT_CLI_BACKUP_SERIES_H

#include "cli/backup/format.h"

#define VT_SERIES_MAX 32u /* files */
#define VT_RESUMES_MAX 8u /* interrupted attempts in one file */

struct vt_backup_file {
    char path[PATH_MAX];
    struct vt_blob blob;
    struct vt_hash hash; /* of the index */
    struct vt_buf raw;   /* the index, from which `index` borrows */
    struct vt_backup_index index;
    /* Of the interrupted attempts below it, the newest first. They are owned.
     */
    struct vt_backup_index *earlier[VT_RESUMES_MAX];
    size_t earlier_count;
    int is_unfinished; /* so `index` is of such an attempt, too */
};

struct vt_series {
    struct vt_backup_file *files[VT_SERIES_MAX]; /* the newest first */
    size_t count;
    struct vt_repository *owned; /* NULL, or closed and freed with the series */
};

/* Reads and checks a file's index. The caller closes *out in every case.
 * Returns VT_OK, VT_E_NOTFOUND, VT_E_CORRUPT, VT_E_UNSUPPORTED, VT_E_IO or
 * VT_E_NOMEM. */
vt_status vt_backup_open(const struct vt_repository *repository,
                         uint64_t number, struct vt_backup_file **out,
                         struct vt_err *err);
/* The same for the draft, whose bytes it ends. */
vt_status vt_backup_open_draft(struct vt_new_blob *draft,
                               struct vt_backup_file **out, struct vt_err *err);
/* The same for the checkpoint that an interrupted attempt left for this number.
 * It has no blob yet. */
vt_status vt_backup_open_checkpoint(struct vt_new_blob *draft, uint64_t number,
                                    struct vt_backup_file **out,
                                    struct vt_err *err);
void vt_backup_close(struct vt_backup_file *file); /* NULL is fine */
/* Replaces `out` with a page that has its checksum and well-formed records in
 * ascending order. Returns VT_OK, VT_E_CORRUPT, VT_E_IO or VT_E_NOMEM. */
vt_status vt_backup_read(const struct vt_backup_file *file,
                         const struct vt_backup_page *page, struct vt_buf *out,
                         struct vt_err *err);

/* Opens a backup, or the newest one if number is 0. vt_series_close follows in
 * every case. Returns as vt_backup_open. */
vt_status vt_series_open(const struct vt_repository *repository,
                         uint64_t number, struct vt_series *out,
                         struct vt_err *err);
void vt_series_close(struct vt_series *series);

#endif
