/* SPDX-License-Identifier: Apache-2.0
 *
 * A transaction exists only in this process until it commits. The open ones
 * form a list by age, whose first says which versions must be kept.
 */
#include "tx.h"

#include "reader.h"
#include "writer.h"

#include <stdlib.h>
#include <string.h>

struct pg_value {
    struct pg_value *next;
    uint8_t bytes[];
};

/* The caller holds the lock. */
static vt_status enlist(struct vt_db *db, struct vt_db_tx *tx,
                        struct vt_err *err)
{
    if (tx->is_writer && db->has_writer) {
        return pg_fail(err, VT_E_STATE, db->dir,
                       "a write transaction is open: end it first");
    }
    if (tx->is_writer && db->refusal.code != VT_OK) {
        if (err != NULL) {
            *err = db->refusal;
        }
        return VT_E_IO;
    }
    db->has_writer |= tx->is_writer;
    tx->snapshot = db->number;
    tx->older = db->newest;
    *(db->newest != NULL ? &db->newest->newer : &db->oldest) = tx;
    db->newest = tx;
    return VT_OK;
}

vt_status pg_tx_begin(struct vt_db *db, uint32_t flags, struct vt_db_tx **out,
                      struct vt_err *err)
{
    struct vt_db_tx *tx;
    vt_status status;

    if (flags != VT_TX_RO && flags != VT_TX_RW) {
        return pg_fail(err, VT_E_INVALID, db->dir, "begin has unknown flags");
    }
    tx = calloc(1, sizeof *tx);
    if (tx == NULL) {
        return pg_fail(err, VT_E_NOMEM, db->dir, "no memory for a transaction");
    }
    tx->db = db;
    tx->is_writer = flags == VT_TX_RW;
    (void)pthread_mutex_lock(&db->lock);
    status = enlist(db, tx, err);
    (void)pthread_mutex_unlock(&db->lock);
    if (status != VT_OK) {
        free(tx);
        return status;
    }
    *out = tx;
    return VT_OK;
}

void pg_tx_abort(struct vt_db_tx *tx)
{
    struct vt_db *db;

    if (tx == NULL) {
        return;
    }
    db = tx->db;
    (void)pthread_mutex_lock(&db->lock);
    *(tx->older != NULL ? &tx->older->newer : &db->oldest) = tx->newer;
    *(tx->newer != NULL ? &tx->newer->older : &db->newest) = tx->older;
    db->has_writer &= !tx->is_writer;
    (void)pthread_mutex_unlock(&db->lock);
    while (tx->values != NULL) {
        struct pg_value *value = tx->values;

        tx->values = value->next;
        free(value);
    }
    pg_changes_free(&tx->changes);
    free(tx);
}

/* Returns the key as the database has it, or an empty one if it is invalid. */
static struct vt_view full_key(uint32_t space, struct vt_view key,
                               uint8_t bytes[1 + PG_KEY_MAX])
{
    if (space >= PG_SPACES || key.len == 0 || key.len > PG_KEY_MAX) {
        return (struct vt_view){bytes, 0};
    }
    bytes[0] = (uint8_t)space;
    memcpy(bytes + 1, key.ptr, key.len);
    return (struct vt_view){bytes, 1 + key.len};
}

/* A result takes kilobytes, so only a copy of its value is kept. */
static vt_status keep(struct vt_db_tx *tx, struct vt_view found,
                      struct vt_view *out)
{
    struct pg_value *value;

    if (found.ptr == NULL) {
        return VT_E_NOTFOUND;
    }
    value = malloc(sizeof *value + found.len);
    if (value == NULL) {
        return VT_E_NOMEM;
    }
    value->next = tx->values;
    tx->values = value;
    memcpy(value->bytes, found.ptr, found.len);
    *out = (struct vt_view){value->bytes, found.len};
    return VT_OK;
}

vt_status pg_tx_get(struct vt_db_tx *tx, uint32_t space, struct vt_view key,
                    struct vt_view *value)
{
    uint8_t bytes[1 + PG_KEY_MAX];
    const struct pg_change *change;
    PGresult *rows;
    vt_status status;

    key = full_key(space, key, bytes);
    if (key.len == 0) {
        return VT_E_NOTFOUND;
    }
    change = pg_changes_find(&tx->changes, key);
    if (change != NULL) {
        *value = change->value;
        return value->ptr == NULL ? VT_E_NOTFOUND : VT_OK;
    }
    status =
        pg_read(tx->db, PG_GET, 2,
                (struct vt_view[]){PG_BIGINT(tx->snapshot), key}, &rows, NULL);
    if (status == VT_OK) {
        status = keep(tx, pg_field(rows, 0, PG_VALUE), value);
    }
    PQclear(rows);
    return status;
}

static vt_status change_key(struct vt_db_tx *tx, uint32_t space,
                            struct vt_view key, struct vt_view value)
{
    uint8_t bytes[1 + PG_KEY_MAX];

    if (!tx->is_writer) {
        return VT_E_STATE;
    }
    key = full_key(space, key, bytes);
    if (key.len == 0 || value.len > PG_VALUE_MAX) {
        return VT_E_LIMIT;
    }
    return pg_changes_add(&tx->changes, (struct pg_change){key, value});
}

vt_status pg_tx_put(struct vt_db_tx *tx, uint32_t space, struct vt_view key,
                    struct vt_view value)
{
    if (value.len == 0) {
        value.ptr = (const uint8_t *)"";
    }
    return change_key(tx, space, key, value);
}

vt_status pg_tx_del(struct vt_db_tx *tx, uint32_t space, struct vt_view key)
{
    return change_key(tx, space, key, (struct vt_view){NULL, 0});
}

/* The server makes every commit durable. A node reads its own commits back, so
 * even an unsynced one must survive a failover. The flag decides only whether
 * the marker is synced as well. */
static vt_status commit(struct vt_db_tx *tx, int must_sync, struct vt_err *why)
{
    struct vt_db *db = tx->db;
    uint64_t horizon;

    if (db->is_dry_run) {
        return pg_fail(why, VT_E_IO, db->dir, "a dry run cannot commit");
    }
    if (tx->changes.tree != NULL) {
        vt_status status;

        (void)pthread_mutex_lock(&db->lock);
        horizon = db->oldest->snapshot;
        (void)pthread_mutex_unlock(&db->lock);
        status = pg_writer_commit(db, &tx->changes, horizon, why);
        if (status != VT_OK) {
            return status;
        }
        db->marker.position.number++;
    }
    if (pg_marker_save(&db->marker, must_sync, why) != VT_OK) {
        pg_store_refuse(db, why);
        return VT_E_IO;
    }
    db->number = db->marker.position.number;
    return VT_OK;
}

vt_status pg_tx_commit(struct vt_db_tx *tx, uint32_t flags, struct vt_err *err)
{
    struct vt_err why = {.size = sizeof why};
    const vt_status status =
        tx->is_writer ? commit(tx, (flags & VT_COMMIT_SYNC) != 0, &why) : VT_OK;

    pg_tx_abort(tx);
    if (status != VT_OK && err != NULL) {
        *err = why;
    }
    return status;
}
