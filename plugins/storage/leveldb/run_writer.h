/* SPDX-License-Identifier: Apache-2.0
 *
 * run_writer.h - writes rising rows into new runs.
 *
 * The functions return VT_OK, VT_E_IO or VT_E_NOMEM. Thread: the store's
 * writer.
 */
#ifndef LEVELDB_RUN_WRITER_H
#define LEVELDB_RUN_WRITER_H

#include "runs.h"

/* The owner sets the first two members and leaves zeros in the others. */
struct ldb_run_writer {
    struct vt_db *db;
    struct ldb_runs *made;     /* takes the finished runs */
    int is_shared;             /* for the runs that are finished from now on */
    struct ldb_run_file *file; /* NULL between two files */
    int fd;
    struct storage_buf out, index;
    size_t block_start; /* in `out` */
    uint8_t first[LDB_KEY_MAX + 1], last[LDB_KEY_MAX + 1];
};

/* An ldb_row_fn. Within one run the keys rise and have one length. A run ends
 * by itself at `run_size`. */
vt_status ldb_run_writer_add(void *writer, const struct ldb_row *row,
                             struct vt_err *err);
/* Ends the run under way, if any, and syncs its file but not the folder. The
 * file counts as obsolete until the caller has committed it. */
vt_status ldb_run_writer_end(struct ldb_run_writer *w, struct vt_err *err);
/* Deletes a file that was not ended. */
void ldb_run_writer_fini(struct ldb_run_writer *w);

#endif
