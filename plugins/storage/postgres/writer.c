/* SPDX-License-Identifier: Apache-2.0
 *
 * Two things keep a second writer out. An advisory lock refuses it while the
 * first is connected. If it gets in while the first is away, it replaces the
 * token in the head, which every commit checks.
 *
 * The number in the head tells whether a commit without an answer was stored.
 * pg_xact_status cannot: after a failover, the new primary may have given the
 * same transaction id to another client.
 */
#include "writer.h"

#include "batch.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <time.h>

/* It ends a search among hosts whose answers keep changing. */
#define SEARCH_ROUNDS_MAX 8

/* Finishes the pipeline. Without a synchronous standby, a failover loses
 * commits, and a replaced primary can commit for a second writer. A cluster
 * manager may turn that off at any time, even while a commit waits, so the
 * question follows each commit. */
static int finish_synchronous(struct pg_connection *c)
{
    char cause[sizeof c->addresses + 64];

    if (!c->has_several_hosts) {
        return pg_finish(c);
    }
    pg_send(c, PG_IS_SYNCHRONOUS, 0, NULL);
    if (!pg_finish(c)) {
        return 0;
    }
    if (pg_number(c->rows, 0) != 0) {
        return 1;
    }
    (void)snprintf(cause, sizeof cause,
                   "several hosts %s%s need synchronous replication",
                   c->addresses[0] == '\0' ? "in url" : "at ", c->addresses);
    return pg_drop(c, cause);
}

/* ---- a dry run ----------------------------------------------------------- */

static vt_status check_may_create(struct vt_db *db, struct vt_err *err)
{
    struct pg_connection *c = &db->writer;

    db->lacks_schema = 1;
    pg_send_text(c,
                 "SELECT has_database_privilege(current_database(), 'CREATE')");
    if (!pg_finish(c)) {
        return pg_fail_connection(err, db->dir, c);
    }
    return pg_number(c->rows, 0) != 0
               ? VT_OK
               : pg_fail(err, VT_E_IO, db->dir,
                         "PostgreSQL: a new store needs a schema: grant the "
                         "user CREATE on the database");
}

/* ---- opening ------------------------------------------------------------- */

static vt_status create(struct vt_db *db, struct vt_err *err)
{
    struct pg_marker *marker = &db->marker;
    vt_status status;

    if (marker->is_empty || marker->position.previous_writer != 0 ||
        marker->position.number != 0) {
        return pg_fail(err, VT_E_INVALID, db->dir,
                       "the database has no schema %s: check url in "
                       "[storage.postgres], restore the database, or empty the "
                       "folder to start a new store",
                       marker->schema);
    }
    marker->position.writer = db->token;
    if (db->is_dry_run) {
        return check_may_create(db, err);
    }
    status = pg_marker_save(marker, 1, err);
    if (status == VT_OK) {
        pg_send(&db->writer, PG_BEGIN, 0, NULL);
        pg_store_create(&db->writer, marker);
    }
    return status;
}

static void log_accepted_head(const struct vt_db *db)
{
    char line[256];

    (void)snprintf(line, sizeof line,
                   "%.100s: the marker is empty, so commit %" PRIu64
                   " on host number %zu of url counts as the newest",
                   db->dir, (uint64_t)db->number, db->writer.host + 1);
    pg_log(db, VT_LOG_WARN, line);
}

/* Accepting a loss abandons commits that a replaced primary may still have. The
 * numbers then go on from the time in microseconds, which no count of commits
 * overtakes, so that such a primary stays out of date for ever. */
static void send_restart(struct vt_db *db)
{
    struct timespec now = {0};

    (void)clock_gettime(CLOCK_REALTIME, &now);
    pg_send(&db->writer, PG_RESTART, 2,
            (struct vt_view[]){PG_BIGINT(db->token),
                               PG_BIGINT((uint64_t)now.tv_sec * 1000000 +
                                         (uint64_t)now.tv_nsec / 1000)});
}

/* A replaced primary may have a head that no standby has. Recording that could
 * lock this node out of the new primary, so a standby must confirm it first. */
static vt_status take_over(struct vt_db *db, struct vt_err *err)
{
    struct pg_connection *c = &db->writer;
    struct pg_position *position = &db->marker.position;
    const int restarts = db->marker.is_empty && !db->is_dry_run;
    uint64_t writer;
    vt_status status;

    if (restarts) {
        send_restart(db);
    } else {
        pg_send(c, db->is_dry_run ? PG_HEAD : PG_CONFIRM, 0, NULL);
    }
    if (!pg_finish(c)) {
        return pg_fail_connection(err, db->dir, c);
    }
    writer = pg_number(c->rows, PG_WRITER);
    /* A writer that has left without a commit has changed nothing that this
     * folder does not know. */
    if (db->marker.is_empty || writer == position->previous_writer ||
        pg_number(c->rows, PG_NUMBER) == position->number) {
        position->writer = writer;
    }
    status =
        pg_store_judge(db, c->rows, position->writer, position->number, err);
    if (status != VT_OK) {
        return status;
    }
    if (restarts) {
        log_accepted_head(db);
    }
    db->number = pg_number(c->rows, PG_NUMBER);
    *position = (struct pg_position){writer, db->token, db->number};
    if (db->is_dry_run) {
        db->token = writer;
        return VT_OK;
    }
    status = pg_marker_save(&db->marker, 1, err);
    if (status == VT_OK) {
        pg_send(c, PG_BEGIN, 0, NULL);
        pg_send(c, PG_CLAIM, 1, (struct vt_view[]){PG_BIGINT(db->token)});
    }
    return status;
}

/* An empty marker cannot tell a replaced primary from its successor. So each
 * round asks for a server with more commits than the last one had. */
static uint64_t find_newest_number(struct vt_db *db)
{
    struct pg_connection *c = &db->writer;
    uint64_t newest = 0;

    for (int round = 0; round < SEARCH_ROUNDS_MAX; round++) {
        db->number = newest + 1;
        (void)pg_store_connect(db, c);
        pg_send(c, PG_HEAD, 0, NULL);
        if (!pg_finish(c) || pg_number(c->rows, PG_NUMBER) <= newest) {
            break;
        }
        newest = pg_number(c->rows, PG_NUMBER);
    }
    return newest;
}

/* A holder that does not wait for a standby may be a running node. Trying
 * another host could then give the store two writers. */
static vt_status refuse_held_lock(struct vt_db *db, int *is_final,
                                  struct vt_err *err)
{
    struct pg_connection *c = &db->writer;
    const size_t host = c->host;

    (void)pg_store_connect(db, c);
    pg_send(c, PG_LOCK_IS_STUCK, 1,
            (struct vt_view[]){PG_BIGINT(db->marker.id)});
    *is_final = !pg_finish(c) || c->host != host || pg_number(c->rows, 0) == 0;
    if (*is_final) {
        return pg_fail(err, VT_E_IO, db->dir,
                       "another node is writing to the schema %s, or a lost "
                       "session has its lock: stop that node, or try again in "
                       "a minute",
                       db->marker.schema);
    }
    return pg_fail(err, VT_E_IO, db->dir,
                   "a session that waits for a standby has the lock of the "
                   "schema %s: stop any other node on it and any replaced "
                   "primary, and check the standbys",
                   db->marker.schema);
}

static vt_status claim(struct vt_db *db, struct vt_err *err)
{
    struct pg_connection *c = &db->writer;
    const vt_status status =
        pg_number(c->rows, 0) != 0 ? take_over(db, err) : create(db, err);

    if (status != VT_OK) {
        return status;
    }
    if (db->is_dry_run) {
        pg_disconnect(c);
        return VT_OK;
    }
    pg_send(c, PG_COMMIT, 0, NULL);
    if (!pg_finish(c)) {
        return pg_fail_connection(err, db->dir, c);
    }
    db->has_claimed = 1;
    return VT_OK;
}

/* Clears *is_final after a failure that another host may not share. */
static vt_status open_on_server(struct vt_db *db, int *is_final,
                                struct vt_err *err)
{
    struct pg_connection *c = &db->writer;
    vt_status status;

    (void)finish_synchronous(c);
    pg_send(c, db->is_dry_run ? PG_AWAIT_UNLOCKED : PG_LOCK, 1,
            (struct vt_view[]){PG_BIGINT(db->marker.id)});
    pg_send(c, PG_EXISTS, 0, NULL);
    if (pg_finish(c)) {
        status = claim(db, err);
    } else if (strcmp(c->sqlstate, "55P03") == 0) {
        return refuse_held_lock(db, is_final, err);
    } else {
        status = pg_fail_connection(err, db->dir, c);
    }
    *is_final = status == VT_OK || c->handle != NULL || !pg_may_retry(c);
    return status;
}

/* A replaced primary has no standby, so commits hang there, and their sessions
 * keep the lock. It may have this store's last commit all the same. */
vt_status pg_writer_open(struct vt_db *db, struct vt_err *err)
{
    struct pg_connection *c = &db->writer;
    size_t first;

    db->number = db->marker.is_empty ? find_newest_number(db)
                                     : db->marker.position.number;
    if (!pg_store_connect(db, c)) {
        return pg_fail_connection(err, db->dir, c);
    }
    first = c->host;
    for (int round = 1;; round++) {
        int is_final = 1;
        const vt_status status = open_on_server(db, &is_final, err);

        if (is_final || round == SEARCH_ROUNDS_MAX) {
            return status;
        }
        c->host++;
        if (!pg_store_connect(db, c) || c->host == first) {
            return status;
        }
    }
}

/* ---- committing ---------------------------------------------------------- */

enum outcome {
    NOT_STORED,
    UNKNOWN,
    STORED,
    REFUSED /* the database is no longer this store's; the error says why */
};

/* Judges the head that a statement returns. Returns 1 if it is this store's. */
static int check_head(struct vt_db *db, enum pg_statement statement,
                      enum outcome *outcome, struct vt_err *why)
{
    pg_send(&db->writer, statement, 0, NULL);
    if (!pg_finish(&db->writer)) {
        return 0;
    }
    if (pg_store_judge(db, db->writer.rows, db->token, db->number, why) !=
        VT_OK) {
        *outcome = REFUSED;
        pg_disconnect(&db->writer);
        return 0;
    }
    return 1;
}

/* The old session may still be running, or may yet receive its COMMIT, so it is
 * ended; the lock is free only after that. A commit that is then visible may
 * not have reached the standby. PG_CONFIRM writes behind it, and waits for the
 * standby. */
static enum outcome reconnect(struct vt_db *db, enum outcome outcome,
                              struct vt_err *why)
{
    struct pg_connection *c = &db->writer;
    uint64_t number;

    (void)pg_store_connect(db, c);
    pg_send(c, PG_END_SESSIONS, 0, NULL);
    if (!check_head(db, PG_HEAD, &outcome, why)) {
        return outcome;
    }
    pg_send(c, PG_LOCK, 1, (struct vt_view[]){PG_BIGINT(db->marker.id)});
    if (!check_head(db, PG_CONFIRM, &outcome, why)) {
        /* A replaced primary has no standby, so the next host comes first. */
        c->host++;
        return outcome;
    }
    number = pg_number(c->rows, PG_NUMBER);
    if (!finish_synchronous(c) || outcome != UNKNOWN) {
        return outcome;
    }
    db->resolved++;
    return number > db->number ? STORED : NOT_STORED;
}

static void send_batch(struct vt_db *db, struct pg_batch *batch)
{
    pg_send(&db->writer, PG_ADVANCE, 2,
            (struct vt_view[]){PG_BIGINT(db->token), PG_BIGINT(batch->number)});
    pg_batch_send(batch, &db->writer);
}

/* The whole commit is one pipeline, and so one round trip. */
static enum outcome attempt(struct vt_db *db, struct pg_batch *batch)
{
    struct pg_connection *c = &db->writer;

    pg_send(c, PG_BEGIN, 0, NULL);
    send_batch(db, batch);
    pg_send(c, PG_COMMIT, 0, NULL);
    if (finish_synchronous(c)) {
        return STORED;
    }
    /* Any other error is the server's word that it rolled back. */
    return pg_may_retry(c) ? UNKNOWN : NOT_STORED;
}

static enum outcome store(struct vt_db *db, struct pg_batch *batch,
                          struct vt_err *why)
{
    struct pg_connection *c = &db->writer;
    struct pg_retry retry = {0};
    enum outcome outcome = NOT_STORED;

    do {
        if (c->handle == NULL) {
            outcome = reconnect(db, outcome, why);
        }
        if (c->handle != NULL && outcome == NOT_STORED) {
            outcome = attempt(db, batch);
        }
        if (outcome == STORED || outcome == REFUSED) {
            return outcome;
        }
    } while (pg_store_retry(db, c, &retry));
    (void)pg_fail_connection(why, db->dir, c);
    return outcome;
}

vt_status pg_writer_commit(struct vt_db *db, const struct pg_changes *changes,
                           uint64_t horizon, struct vt_err *err)
{
    struct pg_batch batch = {
        .changes = changes, .number = db->number + 1, .horizon = horizon};
    enum outcome outcome;

    if (!pg_batch_reserve(&batch)) {
        return pg_fail(err, VT_E_NOMEM, db->dir, "no memory for a commit");
    }
    outcome = store(db, &batch, err);
    pg_batch_free(&batch);
    if (outcome == STORED) {
        return VT_OK;
    }
    err->code = VT_E_IO;
    if (outcome != NOT_STORED) {
        pg_store_refuse(db, err);
    }
    return VT_E_IO;
}
