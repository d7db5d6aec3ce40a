/* SPDX-License-Identifier: Apache-2.0
 *
 * postgresql.c - the PostgreSQL driver. It pipelines statements, so a distant
 * server costs one round trip for hundreds of rows. The socket never blocks, so
 * a server that hangs cannot delay the node's shutdown.
 *
 * Starting a statement costs the server more than inserting a row. So the rows
 * of a table go as one statement whose parameters are arrays, one per column.
 * COPY would be as fast, but cannot be pipelined or update a row.
 */
#include "database.h"

#include "schema.h"

#include <libpq-fe.h>

#include <arpa/inet.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define PIPELINE_MAX 2048u /* statements whose results have not been read */
#define POLL_STEP_MS 100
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
    int column_count;
    uint32_t row_count;
    size_t bytes;
    struct column columns[SQL_INSERT_COLUMNS_MAX];
};

struct connection {
    PGconn *handle;
    unsigned pending;
    struct batch *batches[SQL_STATEMENTS_MAX]; /* by slot; or NULL */
};

/* libpq's errors quote the part of a URL that they object to, and an unencoded
 * @ or / would turn part of the password into a host, a port or a database. */
const char *sql_postgresql_check_url(const char *url)
{
    PQconninfoOption *options;
    const char *rest;

    if (strncmp(url, "postgresql://", strlen("postgresql://")) != 0 &&
        strncmp(url, "postgres://", strlen("postgres://")) != 0) {
        return "it must start with postgresql://";
    }
    rest = strpbrk(strstr(url, "//") + 2, "@/");
    if (rest != NULL && strchr(rest + 1, '@') != NULL) {
        return "write @ as %40 and / as %2F in the user name and password";
    }
    options = PQconninfoParse(url, NULL);
    if (options == NULL) {
        return "it must have the form postgresql://USER:PASSWORD@HOST:PORT/"
               "DATABASE?KEY=VALUE, with libpq's keys and % written as %25";
    }
    PQconninfoFree(options);
    return NULL;
}

static int fail(struct sql_database *db)
{
    const struct connection *c = db->connection;

    return sql_fail(db, "%s", PQerrorMessage(c->handle));
}

static int wait_for_socket(struct sql_database *db, short events)
{
    const struct connection *c = db->connection;
    const uint64_t deadline_ms = sv_now_ms() + db->timeout_ms;
    struct pollfd socket = {.fd = PQsocket(c->handle), .events = events};

    if (socket.fd < 0) {
        return fail(db);
    }
    while (!sv_worker_is_stopping(db->worker) && sv_now_ms() < deadline_ms) {
        if (poll(&socket, 1, POLL_STEP_MS) > 0) {
            return 1;
        }
    }
    return sql_fail(db, "the server did not answer within the timeout");
}

/* Sends and receives until PQgetResult would not block. */
static int wait_for_result(struct sql_database *db)
{
    const struct connection *c = db->connection;

    while (PQisBusy(c->handle)) {
        const int has_unsent = PQflush(c->handle);

        if (has_unsent < 0) {
            return fail(db);
        }
        if (!PQisBusy(c->handle)) {
            break; /* PQflush also reads. */
        }
        if (!wait_for_socket(db, has_unsent ? POLLIN | POLLOUT : POLLIN)) {
            return 0;
        }
        if (!PQconsumeInput(c->handle)) {
            return fail(db);
        }
    }
    return PQstatus(c->handle) == CONNECTION_OK || fail(db);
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

static int check_result(struct sql_database *db, const PGresult *result,
                        const struct sql_call *call)
{
    const ExecStatusType status = PQresultStatus(result);

    if (status == PGRES_FATAL_ERROR) {
        const char *why = PQresultErrorField(result, PG_DIAG_MESSAGE_PRIMARY);

        return sql_fail(db, "%s",
                        why != NULL ? why : PQresultErrorMessage(result));
    }
    if (call->reader != NULL) {
        pass_rows(result, call->reader);
    }
    /* The value of the last statement replaces those of earlier ones. */
    if (status != PGRES_PIPELINE_SYNC && call->value != NULL) {
        (void)snprintf(call->value, SQL_VALUE_SIZE, "%s",
                       PQntuples(result) > 0 ? PQgetvalue(result, 0, 0) : "");
    }
    return 1;
}

static int finish_pipeline(struct sql_database *db, const struct sql_call *call)
{
    struct connection *c = db->connection;
    int ok = PQpipelineSync(c->handle) || fail(db);
    int is_finished = 0;

    c->pending = 0;
    while (ok && !is_finished) {
        PGresult *result;

        ok = wait_for_result(db);
        result = ok ? PQgetResult(c->handle) : NULL;
        if (result != NULL) { /* NULL separates two statements. */
            is_finished = PQresultStatus(result) == PGRES_PIPELINE_SYNC;
            ok = check_result(db, result, call);
            PQclear(result);
        }
    }
    return ok;
}

static const char *name_of(unsigned slot, char out[NAME_SIZE])
{
    (void)snprintf(out, NAME_SIZE, "s%u", slot);
    return out;
}

/* ---- batches of rows ----------------------------------------------------- */

static int prepare_batch(struct sql_database *db, const struct sql_call *call)
{
    struct connection *c = db->connection;
    char text[SQL_INSERT_SIZE];
    char name[NAME_SIZE];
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
    return PQsendPrepare(c->handle, name_of(call->slot, name), text, 0, NULL) ||
           fail(db);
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

/* Without this wait, libpq would keep all that a slow server has not read. */
static int wait_until_sent(struct sql_database *db)
{
    const struct connection *c = db->connection;
    int has_unsent;

    while ((has_unsent = PQflush(c->handle)) > 0) {
        if (!wait_for_socket(db, POLLIN | POLLOUT)) {
            return 0;
        }
        if (!PQconsumeInput(c->handle)) {
            return fail(db);
        }
    }
    return has_unsent == 0 || fail(db);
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
    char name[NAME_SIZE];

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
    c->pending++;
    return PQsendQueryPrepared(c->handle, name_of(slot, name),
                               batch->column_count, arrays, lengths, is_binary,
                               0) ||
           fail(db);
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
    const struct connection *c = db->connection;
    struct batch *batch;

    if (call->is_new && !prepare_batch(db, call)) {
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
           (send_batch(db, call->slot) && wait_until_sent(db));
}

static void free_batch(struct batch *batch)
{
    for (int i = 0; batch != NULL && i < batch->column_count; i++) {
        free(batch->columns[i].bytes);
    }
    free(batch);
}

/* ---- the connection ------------------------------------------------------ */

static int execute(struct sql_database *db, const struct sql_call *call)
{
    struct connection *c = db->connection;
    char name[NAME_SIZE];

    if (call->insert != NULL) {
        return add_row(db, call);
    }
    if (call->value != NULL && !send_batches(db)) {
        return 0;
    }
    (void)name_of(call->slot, name);
    if (call->is_new &&
        !PQsendPrepare(c->handle, name, call->statement, 0, NULL)) {
        return fail(db);
    }
    if (!PQsendQueryPrepared(c->handle, name, call->param_count, call->params,
                             NULL, NULL, 0)) {
        return fail(db);
    }
    return (call->value == NULL && ++c->pending < PIPELINE_MAX) ||
           finish_pipeline(db, call);
}

/* libpq would print notices on the node's standard error. */
static void ignore_notice(void *ctx, const char *message)
{
    (void)ctx;
    (void)message;
}

static int finish_connecting(struct sql_database *db)
{
    const struct connection *c = db->connection;
    PostgresPollingStatusType status = PGRES_POLLING_WRITING;

    while (status != PGRES_POLLING_OK) {
        if (status == PGRES_POLLING_FAILED ||
            PQstatus(c->handle) == CONNECTION_BAD) {
            return fail(db);
        }
        if (!wait_for_socket(db, status == PGRES_POLLING_READING ? POLLIN
                                                                 : POLLOUT)) {
            return 0;
        }
        status = PQconnectPoll(c->handle);
    }
    return (PQsetnonblocking(c->handle, 1) == 0 &&
            PQenterPipelineMode(c->handle)) ||
           fail(db);
}

/* A crash may undo the last commits, but it undoes their position with them.
 * The idle limit frees the lock of a node that vanished in a transaction. */
static int configure(struct sql_database *db)
{
    char encoding[SQL_VALUE_SIZE];

    if (!sql_run(db, "SET synchronous_commit = off", NULL, 0) ||
        !sql_run(db, "SET idle_in_transaction_session_timeout = '60s'", NULL,
                 0) ||
        !sql_query(db, "SHOW server_encoding", encoding)) {
        return 0;
    }
    return strcmp(encoding, "UTF8") == 0 ||
           sql_fail(db,
                    "the database has the encoding %s; create it with "
                    "ENCODING 'UTF8'",
                    encoding);
}

static int connect_to_server(struct sql_database *db)
{
    const char *const keys[] = {"fallback_application_name", "dbname",
                                "client_encoding", NULL};
    const char *const values[] = {"vtchain", db->location, "UTF8", NULL};
    struct connection *c = calloc(1, sizeof *c);

    db->connection = c;
    if (c != NULL) {
        c->handle = PQconnectStartParams(keys, values, 1);
    }
    if (c == NULL || c->handle == NULL) {
        return sql_fail(db, "out of memory");
    }
    (void)PQsetNoticeProcessor(c->handle, ignore_notice, NULL);
    return finish_connecting(db) && configure(db);
}

static void disconnect(struct sql_database *db)
{
    struct connection *c = db->connection;

    for (size_t slot = 0; slot < SQL_STATEMENTS_MAX; slot++) {
        free_batch(c->batches[slot]);
    }
    PQfinish(c->handle);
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
