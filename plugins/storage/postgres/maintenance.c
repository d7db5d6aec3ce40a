/* SPDX-License-Identifier: Apache-2.0
 *
 * The server does this work. It can take hours, so it gets a connection of its
 * own, without a timeout and without retries.
 */
#include "maintenance.h"

#include "tx.h"

#include <inttypes.h>

static void connect_patiently(struct vt_db *db, struct pg_connection *c)
{
    (void)pg_store_connect(db, c);
    c->timeout_ms = -1;
}

/* Waits for the pipeline, whose last rows are the store's head. */
static vt_status finish(const struct vt_db *db, struct pg_connection *c,
                        uint64_t number, struct vt_err *err)
{
    return pg_finish(c) ? pg_store_judge(db, c->rows, db->token, number, err)
                        : pg_fail_connection(err, db->dir, c);
}

static vt_status copy_snapshot(struct vt_db *db, const struct pg_marker *copy,
                               struct vt_err *err)
{
    const uint64_t snapshot = copy->position.number;
    struct pg_connection c = {0};
    vt_status status;

    connect_patiently(db, &c);
    pg_send(&c, PG_BEGIN, 0, NULL);
    pg_store_create(&c, copy);
    pg_send_text(&c,
                 "INSERT INTO entries SELECT * FROM (SELECT DISTINCT ON (key) "
                 "* FROM %s.entries WHERE version <= %" PRIu64
                 " ORDER BY key, version DESC) newest WHERE value IS NOT NULL",
                 db->marker.schema, snapshot);
    pg_send_text(&c, "SELECT writer, number FROM %s.head", db->marker.schema);
    status = finish(db, &c, snapshot, err);
    if (status == VT_OK) {
        pg_send(&c, PG_COMMIT, 0, NULL);
        status = pg_finish(&c) ? VT_OK : pg_fail_connection(err, db->dir, &c);
    }
    pg_disconnect(&c);
    return status;
}

vt_status pg_checkpoint(struct vt_db *db, const char *dir, struct vt_err *err)
{
    struct pg_marker copy;
    struct vt_db_tx *tx = NULL;
    vt_status status = pg_marker_open(&copy, dir, err);

    if (status == VT_OK && copy.fd >= 0) {
        status = pg_fail(err, VT_E_IO, dir,
                         "the folder holds a store: choose an empty one");
    }
    if (status == VT_OK) {
        status = pg_tx_begin(db, VT_TX_RO, &tx, err);
    }
    if (status == VT_OK) {
        copy.position =
            (struct pg_position){db->token, db->token, tx->snapshot};
        status = copy_snapshot(db, &copy, err);
    }
    if (status == VT_OK) {
        status = pg_marker_save(&copy, 1, err);
    }
    pg_tx_abort(tx);
    pg_marker_close(&copy);
    if (status != VT_OK && err != NULL) {
        err->code = VT_E_IO; /* the only failure that the interface has */
    }
    return status == VT_OK ? VT_OK : VT_E_IO;
}

vt_status pg_verify(struct vt_db *db, uint32_t depth, struct vt_err *err)
{
    const enum pg_statement statement = depth == 0 ? PG_HEAD : PG_READ_ALL;
    const uint64_t number = db->number;
    struct pg_connection c = {0};
    vt_status status;

    if (db->lacks_schema) {
        return VT_OK;
    }
    connect_patiently(db, &c);
    pg_send(&c, statement, 0, NULL);
    status = finish(db, &c, number, err);
    pg_disconnect(&c);
    return status;
}
