/* SPDX-License-Identifier: Apache-2.0
 *
 * tx.c - a transaction is a snapshot and, for the writer, the changes that
 * become one batch.
 */
#include "changes.h"

#include "durable.h"
#include "run_commit.h"
#include "snapshot.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

/* A value handed out: LevelDB's own copy or that of a run's row, until the
 * transaction ends. */
struct ldb_values {
    struct ldb_values *next;
    char *bytes;
    uint8_t copy[];
};

static vt_status refuse(const struct vt_db *db, struct vt_err *err)
{
    return ldb_fail(err, VT_E_IO,
                    "%s: an earlier write or sync failed, so what is on disk "
                    "is not known: check the disk and start again",
                    ldb_short(db->dir));
}

/* ---- begin and end ------------------------------------------------------ */

/* The one writer's place. Returns 1 when it was free. */
static int take_place(struct vt_db *db)
{
    int free_place;

    (void)pthread_mutex_lock(&db->lock);
    free_place = !db->writer_open;
    db->writer_open = 1;
    (void)pthread_mutex_unlock(&db->lock);
    return free_place;
}

static void leave_place(struct vt_db *db)
{
    (void)pthread_mutex_lock(&db->lock);
    db->writer_open = 0;
    (void)pthread_mutex_unlock(&db->lock);
}

vt_status ldb_tx_begin(struct vt_db *db, uint32_t flags, struct vt_db_tx **out,
                       struct vt_err *err)
{
    struct vt_db_tx *tx;

    if ((flags & ~VT_TX_RW) != 0) {
        return ldb_fail(err, VT_E_INVALID, "begin: unknown flags");
    }
    /* Unlike calloc, malloc takes no lock for a block that was just freed. */
    tx = malloc(sizeof *tx);
    if (tx != NULL) {
        *tx = (struct vt_db_tx){.db = db,
                                .flags = flags,
                                .changes = flags == VT_TX_RW ? ldb_changes_new()
                                                             : NULL};
    }
    if (tx == NULL || (flags == VT_TX_RW && tx->changes == NULL)) {
        free(tx);
        return ldb_fail(err, VT_E_NOMEM, "no memory for a transaction");
    }
    if (flags == VT_TX_RW && !take_place(db)) {
        ldb_changes_free(tx->changes);
        free(tx);
        return ldb_fail(err, VT_E_STATE,
                        "a write transaction is open: end it first");
    }
    tx->snapshot = ldb_snapshot_take(db);
    *out = tx;
    return VT_OK;
}

static void end(struct vt_db_tx *tx)
{
    while (tx->values != NULL) {
        struct ldb_values *v = tx->values;

        tx->values = v->next;
        leveldb_free(v->bytes);
        free(v);
    }
    ldb_snapshot_unref(tx->snapshot);
    ldb_changes_free(tx->changes);
    if (tx->flags == VT_TX_RW) {
        leave_place(tx->db);
    }
    free(tx);
}

void ldb_tx_abort(struct vt_db_tx *tx)
{
    if (tx != NULL) {
        end(tx);
    }
}

/* ---- get, put, del ------------------------------------------------------ */

/* Keeps LevelDB's bytes, or without them a copy of *val, which then names it.
 */
static vt_status hold(struct vt_db_tx *tx, char *bytes, struct vt_view *val,
                      struct vt_err *err)
{
    struct ldb_values *held =
        malloc(sizeof *held + (bytes == NULL ? val->len : 0));

    if (held == NULL) {
        leveldb_free(bytes);
        return ldb_fail(err, VT_E_NOMEM, "no memory for a value");
    }
    *held = (struct ldb_values){tx->values, bytes};
    tx->values = held;
    if (bytes == NULL) {
        val->ptr = memcpy(held->copy, val->ptr, val->len);
    }
    return VT_OK;
}

static vt_status get_stored(struct vt_db_tx *tx, struct vt_view key,
                            struct vt_view *val, struct vt_err *err)
{
    const struct ldb_runs *runs = &tx->snapshot->runs->list;
    const size_t i = ldb_runs_covering(runs, key);
    char *error = NULL;
    char *bytes;
    size_t len;

    if (i < runs->count) {
        struct ldb_run_reader reader = {0};
        vt_status status = ldb_run_get(runs->at[i], &reader, key, val, err);

        status = status == VT_OK ? hold(tx, NULL, val, err) : status;
        free(reader.large.data);
        if (status != VT_E_NOTFOUND || !runs->at[i]->is_shared) {
            return status;
        }
    }
    bytes = leveldb_get(tx->db->h.db, tx->snapshot->read, (const char *)key.ptr,
                        key.len, &len, &error);
    if (bytes == NULL) {
        return error == NULL ? VT_E_NOTFOUND
                             : ldb_fail_with(tx->db->dir, "read", error, err);
    }
    *val = ldb_view(bytes, len);
    return hold(tx, bytes, val, err);
}

vt_status ldb_tx_get(struct vt_db_tx *tx, uint32_t space, struct vt_view key,
                     struct vt_view *val)
{
    char name[LDB_KEY_MAX + 1];
    const struct ldb_change *change = NULL;
    struct vt_view value = {NULL, 0};
    struct vt_err err;
    vt_status status;
    size_t name_len;

    if (!ldb_key_fits(space, key)) {
        return VT_E_NOTFOUND;
    }
    name_len = ldb_key(space, key, name);
    if (tx->changes != NULL &&
        ldb_changes_find(tx->changes, name, name_len, &change) != VT_OK) {
        return VT_E_NOMEM;
    }
    if (change != NULL) {
        if (change->val != NULL) {
            val->ptr = change->val;
            val->len = change->val_len;
        }
        return change->val == NULL ? VT_E_NOTFOUND : VT_OK;
    }
    err.size = sizeof err;
    status = get_stored(tx, ldb_view(name, name_len), &value, &err);
    if (status == VT_OK) {
        *val = value;
    } else if (status != VT_E_NOTFOUND) {
        ldb_log(tx->db, VT_LOG_ERROR, "%s", err.text);
    }
    return status;
}

static vt_status change(struct vt_db_tx *tx, uint32_t space, struct vt_view key,
                        struct vt_view val)
{
    char name[LDB_KEY_MAX + 1];

    if (tx->changes == NULL) {
        return VT_E_STATE;
    }
    if (!ldb_key_fits(space, key) || val.len > LDB_VALUE_MAX) {
        return VT_E_LIMIT;
    }
    return ldb_changes_add(tx->changes, name, ldb_key(space, key, name), val);
}

vt_status ldb_tx_put(struct vt_db_tx *tx, uint32_t space, struct vt_view key,
                     struct vt_view val)
{
    if (val.ptr == NULL) {
        val.ptr = (const uint8_t *)""; /* empty, not deleted */
    }
    return change(tx, space, key, val);
}

vt_status ldb_tx_del(struct vt_db_tx *tx, uint32_t space, struct vt_view key)
{
    struct vt_view none = {NULL, 0};

    return change(tx, space, key, none);
}

/* ---- commit ------------------------------------------------------------- */

/* The mark comes first, because mend.c looks for it there. */
static leveldb_writebatch_t *begin_batch(const struct vt_db *db)
{
    const struct ldb_mark mark = {db->last.number + 1, db->last.synced, 0};
    leveldb_writebatch_t *batch = leveldb_writebatch_create();
    uint8_t value[LDB_MARK_VALUE_LEN];

    ldb_mark_encode(&mark, value);
    leveldb_writebatch_put(batch, LDB_MARK, LDB_MARK_LEN, (const char *)value,
                           sizeof value);
    return batch;
}

static void fill(leveldb_writebatch_t *batch, const struct ldb_changes *changes)
{
    for (const struct ldb_change *c = ldb_changes_first(changes); c != NULL;
         c = c->next) {
        if (c->is_settled) {
            continue;
        }
        if (c->val == NULL) {
            leveldb_writebatch_delete(batch, c->key, c->key_len);
        } else {
            leveldb_writebatch_put(batch, c->key, c->key_len,
                                   (const char *)c->val, c->val_len);
        }
    }
}

/* Any failure is final: LevelDB's log may now end in half a record, and it
 * would write on behind that. */
static vt_status write_batch(struct vt_db *db, leveldb_writebatch_t *batch,
                             int sync, struct vt_err *err)
{
    leveldb_writeoptions_t *options = leveldb_writeoptions_create();
    char *error = NULL;

    leveldb_writeoptions_set_sync(options, (uint8_t)sync);
    leveldb_write(db->h.db, options, batch, &error);
    leveldb_writeoptions_destroy(options);
    if (error != NULL) {
        db->failed = 1;
        return ldb_fail_with(db->dir, "write", error, err);
    }
    db->last.number++;
    if (sync && ldb_make_durable(db) != 0) {
        db->failed = 1;
        return ldb_fail(err, VT_E_IO, "%s: cannot sync: %s: check the disk",
                        ldb_short(db->dir), strerror(errno));
    }
    if (sync) {
        db->last.synced = db->last.number;
    }
    return VT_OK;
}

static vt_status write_mark(struct vt_db *db, struct vt_err *err)
{
    leveldb_writebatch_t *batch = begin_batch(db);
    const vt_status status = write_batch(db, batch, 1, err);

    leveldb_writebatch_destroy(batch);
    return status;
}

vt_status ldb_settle(struct vt_db *db, struct vt_err *err)
{
    if (db->failed) {
        return refuse(db, err);
    }
    return db->last.synced == db->last.number ? VT_OK : write_mark(db, err);
}

vt_status ldb_finish(struct vt_db *db, struct vt_err *err)
{
    vt_status status;

    if (db->failed || db->last.number == db->opened) {
        return VT_OK;
    }
    status = ldb_settle(db, err);
    return status == VT_OK ? write_mark(db, err) : status;
}

/* A commit that retires a run is synced, so that the file can go at once. */
static vt_status write_changes(struct vt_db_tx *tx, int sync,
                               struct vt_err *err)
{
    struct vt_db *db = tx->db;
    leveldb_writebatch_t *batch = begin_batch(db);
    struct ldb_run_commit runs = {0};
    struct ldb_snapshot *next = NULL;
    vt_status status = ldb_run_commit_prepare(&runs, tx, batch, err);

    db->failed = status == VT_E_IO;
    if (status == VT_OK) {
        next = ldb_snapshot_new(db, runs.is_changed ? &runs.next : NULL);
        status = next == NULL
                     ? ldb_fail(err, VT_E_NOMEM, "no memory for a commit")
                     : VT_OK;
    }
    if (next != NULL) {
        if (runs.is_changed) {
            ldb_run_commit_keep(&next->runs->list);
        }
        fill(batch, tx->changes);
        status = write_batch(db, batch, sync || runs.retired.count > 0, err);
    }
    if (status == VT_OK) {
        ldb_snapshot_publish(db, next);
    } else {
        ldb_snapshot_unref(next);
    }
    ldb_run_commit_end(&runs, status == VT_OK);
    leveldb_writebatch_destroy(batch);
    return status;
}

static vt_status commit(struct vt_db_tx *tx, int sync, struct vt_err *err)
{
    struct vt_db *db = tx->db;
    vt_status status;

    if (ldb_changes_first(tx->changes) == NULL) {
        return sync ? ldb_settle(db, err) : VT_OK;
    }
    if (db->failed) {
        return refuse(db, err);
    }
    status = write_changes(tx, sync, err);
    if (status == VT_OK) {
        (void)pthread_mutex_lock(&db->lock);
        db->commits++;
        db->syncs += (uint64_t)sync;
        db->logical += ldb_changes_bytes(tx->changes);
        (void)pthread_mutex_unlock(&db->lock);
    }
    return status;
}

vt_status ldb_tx_commit(struct vt_db_tx *tx, uint32_t flags, struct vt_err *err)
{
    vt_status status = VT_OK;

    if (tx->flags == VT_TX_RW) {
        status = commit(tx, (flags & VT_COMMIT_SYNC) != 0, err);
    }
    end(tx);
    return status;
}
