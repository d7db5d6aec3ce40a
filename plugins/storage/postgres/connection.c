/* SPDX-License-Identifier: Apache-2.0
 *
 * Connecting, and pipelines on a socket that never blocks; see connection.h.
 */
#include "connection.h"

#include "url.h"

#include <errno.h>
#include <poll.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#define TEXT_MAX 1024

void pg_disconnect(struct pg_connection *c)
{
    PQclear(c->rows);
    PQfinish(c->handle);
    c->rows = NULL;
    c->handle = NULL;
}

/* The cause becomes one line of ASCII, which can be cut anywhere. */
int pg_drop(struct pg_connection *c, const char *cause)
{
    size_t len = 0;

    for (; *cause != '\0' && len < sizeof c->cause - 1; cause++) {
        const unsigned char byte = (unsigned char)*cause;

        if (byte > ' ') {
            c->cause[len++] = (char)(byte < 0x7f ? byte : '?');
        } else if (len > 0 && (unsigned char)cause[1] > ' ') {
            c->cause[len++] = ' ';
        }
    }
    c->cause[len] = '\0';
    c->sqlstate[0] = '\0';
    pg_disconnect(c);
    return 0;
}

static int fail(struct pg_connection *c)
{
    return pg_drop(c, PQerrorMessage(c->handle));
}

/* The details of a server's error can hold stored data, so they are left out.
 */
static int fail_with(struct pg_connection *c, const PGresult *error)
{
    const char *message = PQresultErrorField(error, PG_DIAG_MESSAGE_PRIMARY);
    const char *sqlstate = PQresultErrorField(error, PG_DIAG_SQLSTATE);
    const char *severity =
        PQresultErrorField(error, PG_DIAG_SEVERITY_NONLOCALIZED);

    (void)pg_drop(c, message != NULL ? message : PQresultErrorMessage(error));
    /* A server that ends the session may have committed first, so that counts
     * as a lost connection, whatever its reason. */
    if (sqlstate != NULL && severity != NULL &&
        strcmp(severity, "ERROR") == 0) {
        (void)snprintf(c->sqlstate, sizeof c->sqlstate, "%s", sqlstate);
    }
    return 0;
}

int pg_may_retry(const struct pg_connection *c)
{
    static const char *const passing[] = {
        "23502", /* PG_ADVANCE failed; a new connection finds out why */
        "25",    /* the server became read-only */
        "40",    /* a deadlock */
        "55P03", /* a lock is taken */
        "57"};   /* an operator cancelled the statement */

    for (size_t i = 0; i < sizeof passing / sizeof *passing; i++) {
        if (strncmp(c->sqlstate, passing[i], strlen(passing[i])) == 0) {
            return 1;
        }
    }
    return c->sqlstate[0] == '\0';
}

/* ---- pipelines ----------------------------------------------------------- */

void pg_send(struct pg_connection *c, enum pg_statement statement, int count,
             const struct vt_view *params)
{
    static const int is_binary[PG_PARAMS_MAX] = {1, 1, 1, 1};
    const char name[] = {(char)('a' + statement), '\0'};
    const uint32_t bit = 1u << statement;
    const char *values[PG_PARAMS_MAX] = {0};
    int lengths[PG_PARAMS_MAX] = {0};

    if (c->handle == NULL) {
        return;
    }
    for (int i = 0; i < count; i++) {
        values[i] = (const char *)params[i].ptr;
        lengths[i] = (int)params[i].len;
    }
    if (((c->prepared & bit) == 0 &&
         !PQsendPrepare(c->handle, name, pg_statements[statement], 0, NULL)) ||
        !PQsendQueryPrepared(c->handle, name, count, values, lengths, is_binary,
                             1)) {
        (void)fail(c);
    }
    c->prepared |= bit;
}

void pg_send_text(struct pg_connection *c, const char *format, ...)
{
    char text[TEXT_MAX];
    va_list args;

    va_start(args, format);
    (void)vsnprintf(text, sizeof text, format, args);
    va_end(args);
    if (c->handle != NULL &&
        !PQsendQueryParams(c->handle, text, 0, NULL, NULL, NULL, NULL, 1)) {
        (void)fail(c);
    }
}

/* Waits for the socket, and reads what has come. */
static int wait_for(struct pg_connection *c, short events)
{
    struct pollfd socket = {.fd = PQsocket(c->handle), .events = events};
    int ready;

    if (socket.fd < 0) {
        return fail(c);
    }
    do {
        ready = poll(&socket, 1, c->timeout_ms);
    } while (ready < 0 && errno == EINTR);
    if (ready <= 0) {
        return pg_drop(c, "the server did not answer within the timeout");
    }
    return PQconsumeInput(c->handle) || fail(c);
}

static int send_queued(struct pg_connection *c)
{
    int has_unsent;

    while ((has_unsent = PQflush(c->handle)) > 0) {
        if (!wait_for(c, POLLIN | POLLOUT)) {
            return 0;
        }
    }
    return has_unsent == 0 || fail(c);
}

/* The server is asked to answer as it goes, so work is not taken for silence.
 */
void pg_flush(struct pg_connection *c)
{
    if (c->handle != NULL) {
        (void)(PQsendFlushRequest(c->handle) ? send_queued(c) : fail(c));
    }
}

/* Takes the next result. Returns 1 at the end of the pipeline. */
static int receive(struct pg_connection *c)
{
    PGresult *result;
    ExecStatusType status;

    while (PQisBusy(c->handle)) {
        if (!wait_for(c, POLLIN)) {
            return 0;
        }
    }
    result = PQgetResult(c->handle);
    if (result == NULL) { /* It separates two statements. */
        return PQstatus(c->handle) == CONNECTION_OK ? 0 : fail(c);
    }
    status = PQresultStatus(result);
    if (status == PGRES_TUPLES_OK) {
        PQclear(c->rows);
        c->rows = result;
        return 0;
    }
    if (status != PGRES_COMMAND_OK && status != PGRES_PIPELINE_SYNC) {
        (void)fail_with(c, result);
    }
    PQclear(result);
    return status == PGRES_PIPELINE_SYNC;
}

int pg_finish(struct pg_connection *c)
{
    int is_done = 0;

    if (c->handle == NULL ||
        !(PQpipelineSync(c->handle) ? send_queued(c) : fail(c))) {
        return 0;
    }
    PQclear(c->rows);
    c->rows = NULL;
    while (c->handle != NULL && !is_done) {
        is_done = receive(c);
    }
    if (is_done && c->was_warned) {
        return pg_drop(c, "the server stopped waiting for its standby");
    }
    return is_done;
}

/* ---- connecting ---------------------------------------------------------- */

/* If its wait for a synchronous standby is cancelled, a commit reports success
 * with only a warning, although a failover could still lose it. The function's
 * name identifies that warning in every language. */
static void on_notice(void *ctx, const PGresult *notice)
{
    struct pg_connection *c = ctx;
    const char *source = PQresultErrorField(notice, PG_DIAG_SOURCE_FUNCTION);

    c->was_warned |= source != NULL && strstr(source, "SyncRep") != NULL;
}

static int configure(struct pg_connection *c, const char *schema,
                     const char *name)
{
    static const char *const settings[] = {
        "client_min_messages = warning",
        "default_transaction_isolation = 'read committed'",
        "statement_timeout = 0",
        /* The plans must stay good while a table grows from nothing. */
        "plan_cache_mode = force_generic_plan", "enable_seqscan = off",
        "enable_bitmapscan = off", "enable_sort = off", "jit = off",
        "max_parallel_workers_per_gather = 0",
        /* These free the lock of a node that lost power. */
        "tcp_keepalives_idle = 10", "tcp_keepalives_interval = 5",
        "tcp_keepalives_count = 3", "tcp_user_timeout = 25000"};

    for (size_t i = 0; i < sizeof settings / sizeof *settings; i++) {
        pg_send_text(c, "SET %s", settings[i]);
    }
    pg_send_text(c, "SET search_path = %s", schema);
    pg_send_text(c, "SET application_name = '%s'", name);
    pg_send_text(c, "SET lock_timeout = %d", c->timeout_ms / 2);
    pg_send_text(c,
                 "SELECT set_config('synchronous_commit', 'on', false) WHERE "
                 "current_setting('synchronous_commit') <> 'remote_apply'");
    return pg_finish(c);
}

int pg_connect(struct pg_connection *c, const char *url, const char *schema,
               const char *name, int timeout_ms)
{
    char causes[sizeof c->cause];

    pg_disconnect(c);
    c->timeout_ms = timeout_ms;
    c->prepared = 0;
    c->was_warned = 0;
    c->handle = pg_url_connect(url, &c->host, causes, sizeof causes);
    if (c->handle == NULL) {
        return pg_drop(c, causes);
    }
    (void)PQsetNoticeReceiver(c->handle, on_notice, c);
    if (PQsetnonblocking(c->handle, 1) != 0 ||
        !PQenterPipelineMode(c->handle)) {
        return fail(c);
    }
    return configure(c, schema, name);
}

/* ---- values -------------------------------------------------------------- */

struct vt_view pg_bigint(uint8_t bytes[8], uint64_t value)
{
    for (int i = 0; i < 8; i++) {
        bytes[i] = (uint8_t)(value >> (56 - 8 * i));
    }
    return (struct vt_view){bytes, 8};
}

struct vt_view pg_field(const PGresult *rows, int row, int column)
{
    if (row >= PQntuples(rows) || column >= PQnfields(rows) ||
        PQgetisnull(rows, row, column)) {
        return (struct vt_view){NULL, 0};
    }
    return (struct vt_view){(const uint8_t *)PQgetvalue(rows, row, column),
                            (size_t)PQgetlength(rows, row, column)};
}

uint64_t pg_number(const PGresult *rows, int column)
{
    const struct vt_view field = pg_field(rows, 0, column);
    uint64_t value = 0;

    for (size_t i = 0; i < field.len; i++) {
        value = value << 8 | field.ptr[i];
    }
    return value;
}
