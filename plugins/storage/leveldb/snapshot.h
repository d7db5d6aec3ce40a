/* SPDX-License-Identifier: Apache-2.0
 *
 * snapshot.h - the store as one commit left it: a snapshot of LevelDB and the
 * runs that belong to it. Transactions share it. Thread: any.
 */
#ifndef LEVELDB_SNAPSHOT_H
#define LEVELDB_SNAPSHOT_H

#include "runs.h"

/* Most commits leave the runs as they are, so snapshots share their list. */
struct ldb_shared_runs {
    _Atomic uint32_t refs;
    struct ldb_runs list;
};

struct ldb_snapshot {
    _Atomic uint32_t refs;
    leveldb_t *db;
    const leveldb_snapshot_t *rows; /* NULL until it is published */
    leveldb_readoptions_t *read;    /* at `rows`, with checksums */
    struct ldb_shared_runs *runs;
};

/* Takes over the list and leaves it empty; with NULL it keeps the runs of the
 * newest snapshot. Returns a reference, or NULL. Thread: the store's writer. */
struct ldb_snapshot *ldb_snapshot_new(struct vt_db *db, struct ldb_runs *runs);
/* Makes it the newest, with LevelDB's rows as they are now, and takes over the
 * reference. It cannot fail. Thread: the store's writer. */
void ldb_snapshot_publish(struct vt_db *db, struct ldb_snapshot *snapshot);
/* Returns a reference to the newest one. */
struct ldb_snapshot *ldb_snapshot_take(struct vt_db *db);
void ldb_snapshot_unref(struct ldb_snapshot *snapshot); /* NULL is fine */

#endif
