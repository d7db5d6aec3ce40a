/* SPDX-License-Identifier: Apache-2.0
 *
 * snapshot.c - see snapshot.h.
 */
#include "snapshot.h"

#include <stdatomic.h>

struct ldb_snapshot *ldb_snapshot_new(struct vt_db *db, struct ldb_runs *runs)
{
    struct ldb_snapshot *snapshot = calloc(1, sizeof *snapshot);

    if (snapshot == NULL) {
        return NULL;
    }
    snapshot->runs =
        runs == NULL ? db->newest->runs : calloc(1, sizeof *snapshot->runs);
    if (snapshot->runs == NULL) {
        free(snapshot);
        return NULL;
    }
    if (runs != NULL) {
        snapshot->runs->list = *runs;
        *runs = (struct ldb_runs){0};
    }
    atomic_fetch_add(&snapshot->runs->refs, 1);
    atomic_init(&snapshot->refs, 1);
    snapshot->db = db->h.db;
    snapshot->read = leveldb_readoptions_create();
    leveldb_readoptions_set_verify_checksums(snapshot->read, 1);
    return snapshot;
}

void ldb_snapshot_publish(struct vt_db *db, struct ldb_snapshot *snapshot)
{
    struct ldb_snapshot *old = db->newest;

    snapshot->rows = leveldb_create_snapshot(snapshot->db);
    leveldb_readoptions_set_snapshot(snapshot->read, snapshot->rows);
    (void)pthread_mutex_lock(&db->lock);
    db->newest = snapshot;
    (void)pthread_mutex_unlock(&db->lock);
    ldb_snapshot_unref(old);
}

struct ldb_snapshot *ldb_snapshot_take(struct vt_db *db)
{
    struct ldb_snapshot *snapshot;

    (void)pthread_mutex_lock(&db->lock);
    snapshot = db->newest;
    atomic_fetch_add(&snapshot->refs, 1);
    (void)pthread_mutex_unlock(&db->lock);
    return snapshot;
}

void ldb_snapshot_unref(struct ldb_snapshot *snapshot)
{
    if (snapshot == NULL || atomic_fetch_sub(&snapshot->refs, 1) != 1) {
        return;
    }
    if (atomic_fetch_sub(&snapshot->runs->refs, 1) == 1) {
        ldb_runs_fini(&snapshot->runs->list);
        free(snapshot->runs);
    }
    if (snapshot->rows != NULL) {
        leveldb_release_snapshot(snapshot->db, snapshot->rows);
    }
    leveldb_readoptions_destroy(snapshot->read);
    free(snapshot);
}
