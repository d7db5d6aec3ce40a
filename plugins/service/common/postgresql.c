/* SPDX-License-Identifier: Apache-2.0
 *
 * postgresql.c - the PostgreSQL driver. It pipelines statements, so a distant
 * server costs one round trip for hundreds of rows. The socket never blocks, so
 * a server that hangs cannot delay the node's shutdown.
 *
 * Starting a statement costs the server more than inserting a row. So the rows
 * of a table go as one statement whose parameters are arrays, one per column.
 * COPY would be as fast, but cannot be pipelined or update a row.
 *
 * A pooler may give each transaction another session. So settings last for one
 * transaction, and statements are prepared only without a pooler.
 */
#include "database.h"

#include "../../common/postgres.h"
#include "schema.h"

#include <arpa/inet.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define PIPELINE_MAX 2048u /* statements whose results have not been read */
#define BATCH_BYTES 131072u
#define NAME_SIZE 16
#define TEXT_OID 25u

/* An array of text in the binary format: this header in network byte order,
 * then each element as its length and bytes. */
struct array_header {
    uint32_t dimensions, has_null, element_type, count, first_index;
};

struct column {
    char *bytes;
    size_t len, size;
};

/* The rows of one sql_insert that have not been sent. */
struct batch {
    char statement[SQL_INSERT_SIZE];
    int column_count;
    uint32_t row_count;
    size_t bytes;
    struct column columns[SQL_INSERT_COLUMNS_MAX];
};

struct connection {
    struct pg_connection server;
    unsigned pending;
    unsigned char is_prepared[SQL_STATEMENTS_MAX]; /* by slot */
    struct batch *batches[SQL_STATEMENTS_MAX];     /* by slot; or NULL */
};

const char *sql_postgresql_check_url(const char *url)
{
    return pg_url_problem(url);
}

static int fail(struct sql_database *db)
{
    struct connection *c = db->connection;
    const char *cure;

    (void)pg_drop_failed(&c->server);
    cure = pg_cure(&c->server);
    return sql_fail(db, "%.300s%s%s", c->server.cause, cure == NULL ? "" : ": ",
                    cure == NULL ? "" : cure);
}

static void pass_rows(const PGresult *result, const struct sql_reader *reader)
{
    for (int row = 0; row < PQntuples(result); row++) {
        const char *values[SQL_COLUMNS_MAX] = {0};

        for (int i = 0; i < PQnfields(result) && i < SQL_COLUMNS_MAX; i++) {
            values[i] =
                PQgetisnull(result, row, i) ? NULL : PQgetvalue(result, row, i);
        }
        reader->on_row(reader->ctx, values);
    }
}

static int finish_pipeline(struct sql_database *db, const struct sql_call *call)
{
    struct connection *c = db->connection;
    const PGresult *rows;

    c->pending = 0;
    if (!pg_finish(&c->server)) {
        return fail(db);
    }
    rows = c->server.rows;
    if (call->reader != NULL) {
        pass_rows(rows, call->reader);
    }
    if (call->value != NULL) {
        (void)snprintf(call->value, SQL_VALUE_SIZE, "%s",
                       PQntuples(rows) > 0 ? PQgetvalue(rows, 0, 0) : "");
    }
    return 1;
}

/* Without lengths and formats, the parameters are text. */
static int send_call(struct sql_database *db, const struct sql_call *call,
                     const int *lengths, const int *formats)
{
    struct connection *c = db->connection;
    PGconn *handle = c->server.handle;
    char name[NAME_SIZE];

    c->pending++;
    if (c->server.is_pooled) {
        return PQsendQueryParams(handle, call->statement, call->param_count,
                                 NULL, call->params, lengths, formats, 0) ||
               fail(db);
    }
    (void)snprintf(name, sizeof name, "s%u", call->slot);
    if (!c->is_prepared[call->slot] &&
        !PQsendPrepare(handle, name, call->statement, 0, NULL)) {
        return fail(db);
    }
    c->is_prepared[call->slot] = 1;
    return PQsendQueryPrepared(handle, name, call->param_count, call->params,
                               lengths, formats, 0) ||
           fail(db);
}

/* ---- batches of rows ----------------------------------------------------- */

static int new_batch(struct sql_database *db, const struct sql_call *call)
{
    struct connection *c = db->connection;
    char text[SQL_INSERT_SIZE];
    size_t len;

    (void)snprintf(text, sizeof text, "%s SELECT", call->insert->head);
    for (int i = 0; i < call->param_count; i++) {
        const char type = call->insert->types[i];

        len = strlen(text);
        (void)snprintf(text + len, sizeof text - len,
                       "%s unnest($%d::text[])%s", i == 0 ? "" : ",", i + 1,
                       type == 'i'   ? "::bigint"
                       : type == 'n' ? "::numeric"
                                     : "");
    }
    len = strlen(text);
    (void)snprintf(text + len, sizeof text - len, " %s", call->insert->tail);
    c->batches[call->slot] = calloc(1, sizeof(struct batch));
    if (c->batches[call->slot] == NULL) {
        return sql_fail(db, "out of memory");
    }
    c->batches[call->slot]->column_count = call->param_count;
    memcpy(c->batches[call->slot]->statement, text, strlen(text) + 1);
    return 1;
}

/* The value may be NULL. Returns 0 if there is no memory. */
static int add_element(struct column *column, const char *value, size_t len)
{
    const uint32_t prefix = htonl(value == NULL ? UINT32_MAX : (uint32_t)len);
    const size_t at =
        column->len > 0 ? column->len : sizeof(struct array_header);
    const size_t end = at + sizeof prefix + len;

    if (end > column->size) {
        char *larger = realloc(column->bytes, 2 * end);

        if (larger == NULL) {
            return 0;
        }
        column->bytes = larger;
        column->size = 2 * end;
    }
    memcpy(column->bytes + at, &prefix, sizeof prefix);
    if (value != NULL) {
        memcpy(column->bytes + at + sizeof prefix, value, len);
    }
    column->len = end;
    return 1;
}

static int send_batch(struct sql_database *db, unsigned slot)
{
    struct connection *c = db->connection;
    struct batch *batch = c->batches[slot];
    const struct array_header header = {htonl(1), htonl(1), htonl(TEXT_OID),
                                        htonl(batch->row_count), htonl(1)};
    const char *arrays[SQL_INSERT_COLUMNS_MAX];
    int lengths[SQL_INSERT_COLUMNS_MAX];
    int is_binary[SQL_INSERT_COLUMNS_MAX];
    const struct sql_call call = {.statement = batch->statement,
                                  .params = arrays,
                                  .param_count = batch->column_count,
                                  .slot = slot};

    for (int i = 0; i < batch->column_count; i++) {
        struct column *column = &batch->columns[i];

        memcpy(column->bytes, &header, sizeof header);
        arrays[i] = column->bytes;
        lengths[i] = (int)column->len;
        is_binary[i] = 1;
        column->len = 0;
    }
    batch->row_count = 0;
    batch->bytes = 0;
    return send_call(db, &call, lengths, is_binary);
}

static int send_batches(struct sql_database *db)
{
    const struct connection *c = db->connection;
    int ok = 1;

    for (unsigned slot = 0; ok && slot < SQL_STATEMENTS_MAX; slot++) {
        if (c->batches[slot] != NULL && c->batches[slot]->row_count > 0) {
            ok = send_batch(db, slot);
        }
    }
    return ok;
}

static int add_row(struct sql_database *db, const struct sql_call *call)
{
    struct connection *c = db->connection;
    struct batch *batch;

    if (call->is_new && !new_batch(db, call)) {
        return 0;
    }
    batch = c->batches[call->slot];
    for (int i = 0; i < call->param_count; i++) {
        const char *value = call->params[i];
        const size_t len = value == NULL ? 0 : strlen(value);

        if (!add_element(&batch->columns[i], value, len)) {
            return sql_fail(db, "out of memory");
        }
        batch->bytes += len;
    }
    batch->row_count++;
    return batch->bytes < BATCH_BYTES ||
           (send_batch(db, call->slot) && (pg_flush(&c->server) || fail(db)));
}

static void free_batch(struct batch *batch)
{
    for (int i = 0; batch != NULL && i < batch->column_count; i++) {
        free(batch->columns[i].bytes);
    }
    free(batch);
}

/* ---- the connection ------------------------------------------------------ */

/* A crash may undo commits that are not durable, but their position goes too.
 * The idle limit frees the lock of a node that vanished in a transaction. */
static int configure_transaction(struct sql_database *db)
{
    const struct connection *c = db->connection;
    const char *const mode = db->is_durable ? "local" : "off";

    return PQsendQueryParams(
               c->server.handle,
               "SELECT set_config('synchronous_commit', $1, true), "
               "set_config('idle_in_transaction_session_timeout', '60s', true)",
               1, NULL, &mode, NULL, NULL, 0) ||
           fail(db);
}

static int execute(struct sql_database *db, const struct sql_call *call)
{
    const struct connection *c = db->connection;

    if (call->insert != NULL) {
        return add_row(db, call);
    }
    if ((call->value != NULL && !send_batches(db)) ||
        !send_call(db, call, NULL, NULL)) {
        return 0;
    }
    if (strcmp(call->statement, db->driver->begin) == 0 &&
        !configure_transaction(db)) {
        return 0;
    }
    return (call->value == NULL && c->pending < PIPELINE_MAX) ||
           finish_pipeline(db, call);
}

static int check_encoding(struct sql_database *db)
{
    char encoding[SQL_VALUE_SIZE];

    return sql_query(db, "SHOW server_encoding", encoding) &&
           (strcmp(encoding, "UTF8") == 0 ||
            sql_fail(db,
                     "the database has the encoding %s; create it with "
                     "ENCODING 'UTF8'",
                     encoding));
}

static int is_stopping(const void *worker)
{
    return sv_worker_is_stopping(worker);
}

static int connect_to_server(struct sql_database *db)
{
    const struct pg_target target = {.url = db->location,
                                     .connect_timeout_ms = (int)db->timeout_ms,
                                     .needs_primary = !db->is_reader};
    struct connection *c = calloc(1, sizeof *c);

    db->connection = c;
    if (c == NULL) {
        return sql_fail(db, "out of memory");
    }
    c->server = (struct pg_connection){.timeout_ms = (int)db->timeout_ms,
                                       .is_stopping = is_stopping,
                                       .owner = db->worker,
                                       .host = db->host};
    if (!pg_connect(&c->server, &target)) {
        return fail(db);
    }
    db->host = c->server.host;
    return check_encoding(db);
}

static void disconnect(struct sql_database *db)
{
    struct connection *c = db->connection;

    for (size_t slot = 0; slot < SQL_STATEMENTS_MAX; slot++) {
        free_batch(c->batches[slot]);
    }
    pg_disconnect(&c->server);
    free(c);
}

static const char *const schema[] = {
    SQL_SCHEMA("NUMERIC", "TEXT COLLATE \"C\"", "")};
static const char *const postings_schema[] = {
    SQL_POSTINGS_SCHEMA("NUMERIC", "TEXT COLLATE \"C\"", "-")};

const struct sql_driver sql_postgresql = {.name = "PostgreSQL",
                                          .begin = "BEGIN",
                                          .schema = schema,
                                          .postings_schema = postings_schema,
                                          .open = connect_to_server,
                                          .execute = execute,
                                          .close = disconnect};
