/* SPDX-License-Identifier: Apache-2.0
 *
 * run_catalog.h - the descriptors of the runs, which are rows of LevelDB. A run
 * exists exactly when its descriptor does. Thread: the store's writer.
 */
#ifndef LEVELDB_RUN_CATALOG_H
#define LEVELDB_RUN_CATALOG_H

#include "runs.h"

/* Fills an empty list, which the caller ends in any case, and deletes the files
 * that a crash has left without a descriptor. Returns VT_OK, VT_E_CORRUPT,
 * VT_E_IO, VT_E_NOMEM. */
vt_status ldb_catalog_load(struct vt_db *db, struct ldb_runs *out,
                           struct vt_err *err);
/* Returns 0 without memory. */
int ldb_catalog_put(leveldb_writebatch_t *batch, const struct ldb_run *run);
void ldb_catalog_delete(leveldb_writebatch_t *batch, const struct ldb_run *run);

#endif
