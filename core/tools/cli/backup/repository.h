/* SPDX-License-Identifier: Apache-2.0
 *
 * repository.h - numbered backup files in a folder or on an S3 server, as plain
 * bytes. docs/backup.md has the names. Arguments are borrowed until what was
 * opened is closed. Thread: one at a time.
 */
#ifndef VT_CLI_BACKUP_REPOSITORY_H
#define VT_CLI_BACKUP_REPOSITORY_H

#include "archive/bucket.h"

#include <limits.h>
#include <stdio.h>

#define VT_BACKUP_NUMBER_MAX 99999999u
#define VT_UPLOAD_PART (8u << 20)
#define VT_UPLOAD_ID_LEN 16u

/* A folder needs only its name, and no closing. */
struct vt_repository {
    const char *name;
    struct vt_bucket *bucket;    /* NULL for a folder */
    struct vt_archive_config s3; /* Its strings are owned. */
    _Atomic int stop;
};

/* Opens a folder or a URL, which takes the other options as [archive] does. It
 * touches no backup, and must stay in place. Returns VT_OK, VT_E_INVALID or
 * VT_E_NOMEM; vt_repository_close follows in every case. */
vt_status vt_repository_open(struct vt_repository *out, const char *name,
                             const char *region, const char *credentials,
                             const char *ca, struct vt_err *err);
void vt_repository_close(struct vt_repository *repository);

/* The name of a backup's file, for a URL only in messages. */
void vt_backup_path(const char *dir, uint64_t number, char out[PATH_MAX]);
/* Appends the numbers of the backups as uint64_t, in ascending order. On S3
 * they include deleted ones. Returns VT_OK, VT_E_IO or the buffer's failure. */
vt_status vt_backup_numbers(const struct vt_repository *repository,
                            struct vt_buf *out, struct vt_err *err);
/* The highest of them, or 0. Returns as vt_backup_numbers. */
vt_status vt_backup_newest(const struct vt_repository *repository,
                           uint64_t *out, struct vt_err *err);

/* ---- reading ------------------------------------------------------------- */

struct vt_blob {
    struct vt_bucket *bucket;
    int fd; /* -1 on S3 */
    uint64_t number, size;
    uint8_t upload[VT_UPLOAD_ID_LEN];
};

/* Returns VT_OK, VT_E_NOTFOUND, VT_E_CORRUPT, VT_E_IO or VT_E_NOMEM;
 * vt_blob_close follows in every case. */
vt_status vt_blob_open(const struct vt_repository *repository, uint64_t number,
                       struct vt_blob *out, struct vt_err *err);
/* Replaces `out` with exactly these bytes. Returns as vt_blob_open. */
vt_status vt_blob_read(const struct vt_blob *blob, uint64_t offset, size_t len,
                       struct vt_buf *out, struct vt_err *err);
void vt_blob_close(struct vt_blob *blob);

/* ---- writing: init -> begin -> put* -> flush -> publish -> fini ---------- */

/* A backup that readers do not see yet. Its functions return VT_OK, VT_E_IO or
 * VT_E_NOMEM, and VT_E_STATE if another backup is being written there. */
struct vt_new_blob {
    const struct vt_repository *repository;
    int dir_fd; /* holds the folder's lock */
    FILE *file;
    struct vt_buf part; /* that is uploaded next */
    struct vt_blob blob;
    uint64_t checkpoints; /* on S3, how many this number has */
    int must_stay;        /* the file has the pages of an interrupted attempt */
};

/* Makes and locks the folder. fini follows in every case. */
vt_status vt_new_blob_init(struct vt_new_blob *draft,
                           const struct vt_repository *repository,
                           struct vt_err *err);
vt_status vt_new_blob_begin(struct vt_new_blob *draft, uint64_t number,
                            struct vt_err *err);
/* Appends the newest checkpoint of an interrupted draft to `out`. Also returns
 * VT_E_NOTFOUND. It comes before vt_new_blob_begin. */
vt_status vt_new_blob_find_checkpoint(struct vt_new_blob *draft,
                                      uint64_t number, struct vt_buf *out,
                                      struct vt_err *err);
/* Takes the place of vt_new_blob_begin, and keeps at least `size` bytes of that
 * draft. They can be read through *out, which the caller closes. Also returns
 * VT_E_NOTFOUND if they are gone. */
vt_status vt_new_blob_resume(struct vt_new_blob *draft, uint64_t size,
                             struct vt_blob *out, struct vt_err *err);
/* Stores a checkpoint, once the whole parts of VT_UPLOAD_PART bytes are
 * durable.
 */
vt_status vt_new_blob_checkpoint(struct vt_new_blob *draft,
                                 struct vt_view bytes, struct vt_err *err);
vt_status vt_new_blob_put(struct vt_new_blob *draft, struct vt_view bytes,
                          struct vt_err *err);
/* Ends the bytes and opens them for reading. The caller closes *out. */
vt_status vt_new_blob_flush(struct vt_new_blob *draft, struct vt_blob *out,
                            struct vt_err *err);
vt_status vt_new_blob_publish(struct vt_new_blob *draft, struct vt_err *err);
/* Removes an unpublished file, unless it was resumed. On S3 its parts and
 * checkpoints stay. */
void vt_new_blob_fini(struct vt_new_blob *draft);

#endif
