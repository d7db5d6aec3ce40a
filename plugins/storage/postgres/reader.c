/* SPDX-License-Identifier: Apache-2.0
 *
 * Every answer carries the head. So a reader never returns data from a database
 * that went back in time, or that another writer has changed.
 */
#include "reader.h"

/* The first free one, so that no more connections are opened than are needed.
 */
static struct pg_reader *borrow(struct vt_db *db)
{
    size_t i = 0;

    (void)pthread_mutex_lock(&db->lock);
    while (db->readers[i].is_busy) {
        if (++i == db->reader_count) {
            (void)pthread_cond_wait(&db->reader_freed, &db->lock);
            i = 0;
        }
    }
    db->readers[i].is_busy = 1;
    (void)pthread_mutex_unlock(&db->lock);
    return &db->readers[i];
}

static void give_back(struct vt_db *db, struct pg_reader *reader)
{
    (void)pthread_mutex_lock(&db->lock);
    reader->is_busy = 0;
    (void)pthread_cond_signal(&db->reader_freed);
    (void)pthread_mutex_unlock(&db->lock);
}

static vt_status query(struct vt_db *db, struct pg_connection *c,
                       enum pg_statement statement, int count,
                       const struct vt_view *params, struct vt_err *why)
{
    const uint64_t number = db->number;
    struct pg_retry retry = {0};

    do {
        const int is_new = c->handle == NULL;

        if (is_new) {
            (void)pg_store_connect(db, c);
        }
        pg_send(c, statement, count, params);
        if (!pg_finish(c)) {
            continue;
        }
        if (pg_store_judge(db, c->rows, db->token, number, why) == VT_OK) {
            return VT_OK;
        }
        /* An old connection may lead to a primary that has been replaced. */
        (void)pg_drop(c, "the server lacks this store's last commit");
        if (is_new) {
            pg_store_refuse(db, why);
            why->code = VT_E_IO;
            return VT_E_IO;
        }
    } while (pg_store_retry(db, c, &retry));
    return pg_fail_connection(why, db->dir, c);
}

static vt_status read_rows(struct vt_db *db, enum pg_statement statement,
                           int count, const struct vt_view *params,
                           PGresult **out, struct vt_err *why)
{
    struct pg_reader *reader = borrow(db);
    const vt_status status =
        query(db, &reader->connection, statement, count, params, why);

    *out = reader->connection.rows;
    reader->connection.rows = NULL;
    give_back(db, reader);
    return status;
}

static vt_status read_nothing(const struct vt_db *db, PGresult **out,
                              struct vt_err *why)
{
    *out = PQmakeEmptyPGresult(NULL, PGRES_TUPLES_OK);
    return *out != NULL
               ? VT_OK
               : pg_fail(why, VT_E_IO, db->dir, "no memory for a read");
}

vt_status pg_read(struct vt_db *db, enum pg_statement statement, int count,
                  const struct vt_view *params, PGresult **out,
                  struct vt_err *err)
{
    struct vt_err why = {.size = sizeof why};
    const vt_status status =
        db->lacks_schema ? read_nothing(db, out, &why)
                         : read_rows(db, statement, count, params, out, &why);

    db->reads++;
    if (status != VT_OK) {
        pg_log(db, VT_LOG_ERROR, why.text);
        if (err != NULL) {
            *err = why;
        }
    }
    return status;
}
