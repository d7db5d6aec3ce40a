/* SPDX-License-Identifier: Apache-2.0
 *
 * writer.h - adds a backup to a folder. The file gets its name only when it is
 * complete and durable, and no other backup is written to.
 *
 *   begin -> add* -> commit -> fini
 *
 * Thread: one at a time.
 */
#ifndef VT_CLI_BACKUP_WRITER_H
#define VT_CLI_BACKUP_WRITER_H

#include "cli/backup/diff.h"
#include "cli/backup/series.h"

#include <stdio.h>

struct vt_backup_writer {
    const char *dir;
    int dir_fd; /* holds the folder's lock */
    FILE *file;
    uint64_t number;
    struct vt_series base; /* empty for a full backup */
    struct vt_buf index, page;
    uint32_t space; /* of the page */
};

/* Makes the folder if need be, and borrows its name. The backup is a full one
 * if is_full is set, or if there is no series that can grow. fini follows in
 * every case. Returns VT_OK; VT_E_STATE if another backup is being written
 * there; or what vt_series_open returns. */
vt_status vt_backup_begin(struct vt_backup_writer *w, const char *dir,
                          const char *node, uint64_t time_ms, int is_full,
                          struct vt_err *err);
/* Adds a chain by its name, is_hosted and genesis. The caller sets the source
 * and progress of the diff. Returns as vt_diff_run, or VT_E_IO. */
vt_status vt_backup_add(struct vt_backup_writer *w,
                        const struct vt_backup_chain *chain,
                        struct vt_diff *diff, struct vt_err *err);
/* Returns VT_OK, VT_E_IO or VT_E_LIMIT. */
vt_status vt_backup_commit(struct vt_backup_writer *w, struct vt_err *err);
/* Removes a backup that was not committed. */
void vt_backup_fini(struct vt_backup_writer *w);

#endif
