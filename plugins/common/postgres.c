/* SPDX-License-Identifier: Apache-2.0
 *
 * Failures, pipelines and results; see postgres.h.
 */
#include "postgres.h"

#include <errno.h>
#include <poll.h>
#include <stdio.h>
#include <string.h>

#define POLL_STEP_MS 100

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

int pg_drop_failed(struct pg_connection *c)
{
    return c->handle != NULL && pg_drop(c, PQerrorMessage(c->handle));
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

/* libpq gives no SQLSTATE for a failure to connect, and PgBouncer has one for
 * all its errors, so words have to do. */
const char *pg_cure(const struct pg_connection *c)
{
    static const struct {
        const char *words, *cure;
    } cures[] = {
        {"shares its sessions",
         "set pool_mode = session, or connect without the pooler"},
        {"a second connection", "raise the pooler's max_client_conn"},
        {"statement pooling", "set the pooler's pool_mode to session"},
        {"startup parameter",
         "remove options from url, and use ALTER ROLE ... SET"},
        {"after the login", "check the server, and the pooler's pool_size"},
        {"password", "check the user and the password in url"},
        {"certificate", "check the host and sslrootcert in url"},
        {"support SSL", "turn on the server's TLS, or set sslmode in url"},
        {"read-only", "list the primary server in url"}};

    for (size_t i = 0; i < sizeof cures / sizeof *cures; i++) {
        if (strstr(c->cause, cures[i].words) != NULL) {
            return cures[i].cure;
        }
    }
    return NULL;
}

/* ---- pipelines ----------------------------------------------------------- */

int pg_wait(struct pg_connection *c, short events)
{
    struct pollfd socket = {.fd = PQsocket(c->handle), .events = events};

    if (socket.fd < 0) {
        return pg_drop_failed(c);
    }
    for (int64_t waited_ms = 0;
         c->timeout_ms < 0 || waited_ms < c->timeout_ms;) {
        int ready;

        if (c->is_stopping != NULL && c->is_stopping(c->owner)) {
            return pg_drop(c, "the node is stopping");
        }
        ready = poll(&socket, 1, POLL_STEP_MS);
        if (ready > 0) {
            return 1;
        }
        waited_ms += ready < 0 && errno == EINTR ? 0 : POLL_STEP_MS;
    }
    return pg_drop(c, "the server did not answer within the timeout");
}

static int read_input(struct pg_connection *c, short events)
{
    return pg_wait(c, events) &&
           (PQconsumeInput(c->handle) || pg_drop_failed(c));
}

static int send_queued(struct pg_connection *c)
{
    int has_unsent;

    while ((has_unsent = PQflush(c->handle)) > 0) {
        if (!read_input(c, POLLIN | POLLOUT)) {
            return 0;
        }
    }
    return has_unsent == 0 || pg_drop_failed(c);
}

/* The server is asked to answer as it goes, so work is not taken for silence.
 */
int pg_flush(struct pg_connection *c)
{
    return PQsendFlushRequest(c->handle) ? send_queued(c) : pg_drop_failed(c);
}

/* Takes the next result. Returns 1 at the end of the pipeline. */
static int receive(struct pg_connection *c)
{
    PGresult *result;
    ExecStatusType status;

    while (PQisBusy(c->handle)) {
        if (!read_input(c, POLLIN)) {
            return 0;
        }
    }
    result = PQgetResult(c->handle);
    if (result == NULL) { /* It separates two statements. */
        return PQstatus(c->handle) == CONNECTION_OK ? 0 : pg_drop_failed(c);
    }
    status = PQresultStatus(result);
    if (status == PGRES_TUPLES_OK || status == PGRES_COMMAND_OK) {
        PQclear(c->rows);
        c->rows = result;
        return 0;
    }
    if (status != PGRES_PIPELINE_SYNC) {
        (void)fail_with(c, result);
    }
    PQclear(result);
    return status == PGRES_PIPELINE_SYNC;
}

int pg_finish(struct pg_connection *c)
{
    int is_done = 0;

    if (c->handle == NULL ||
        !(PQpipelineSync(c->handle) ? send_queued(c) : pg_drop_failed(c))) {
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

/* ---- values -------------------------------------------------------------- */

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
