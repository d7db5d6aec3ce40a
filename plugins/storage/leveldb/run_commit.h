/* SPDX-License-Identifier: Apache-2.0
 *
 * run_commit.h - the part of a commit that concerns the runs: it writes new
 * ones, notes deletions, and rewrites those that have many.
 * Thread: the store's writer.
 */
#ifndef LEVELDB_RUN_COMMIT_H
#define LEVELDB_RUN_COMMIT_H

#include "runs.h"

/* It begins as zeros. */
struct ldb_run_commit {
    int is_changed;          /* otherwise both lists mean nothing */
    struct ldb_runs next;    /* all runs after the commit, sorted */
    struct ldb_runs retired; /* those whose files are not needed then */
};

/* Makes the new files durable, adds the changes of descriptors to the batch,
 * and sets `is_settled` in the changes that LevelDB must not get. Returns
 * VT_OK, VT_E_CORRUPT, VT_E_IO, VT_E_NOMEM. */
vt_status ldb_run_commit_prepare(struct ldb_run_commit *commit,
                                 struct vt_db_tx *tx,
                                 leveldb_writebatch_t *batch,
                                 struct vt_err *err);
/* Comes before the batch is written. From then on the new files stay, because a
 * write that reports a failure may still reach the disk. */
void ldb_run_commit_keep(const struct ldb_runs *next);
/* The retired files go, once nobody reads them, only if the batch is durable.
 */
void ldb_run_commit_end(struct ldb_run_commit *commit, int is_durable);

#endif
