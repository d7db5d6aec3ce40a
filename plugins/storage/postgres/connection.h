/* SPDX-License-Identifier: Apache-2.0
 *
 * One connection in libpq's pipeline mode. Statements are queued with pg_send,
 * and pg_finish waits for all of them. The first failure closes the connection
 * and makes the calls that follow do nothing, so only pg_finish needs a check.
 * One thread uses a connection at a time.
 */
#ifndef POSTGRES_CONNECTION_H
#define POSTGRES_CONNECTION_H

#include <vt/types.h>

#include "statements.h"

#include <libpq-fe.h>

#include <stdint.h>

struct pg_connection {
    PGconn *handle;    /* NULL while it is closed */
    PGresult *rows;    /* of the last statement that had columns, or NULL */
    int timeout_ms;    /* the longest silence of the server; -1 for no limit */
    uint32_t prepared; /* a bit for each pg_statement */
    int was_warned;
    size_t host; /* the place in the URL of the last one that answered */
    /* The last failure. The SQLSTATE is empty if the connection was lost. */
    char sqlstate[6];
    char cause[400];
};

/* Connects to the host of the URL that accepts writes. `schema` and `name` are
 * trusted text; the server shows the session under `name`. Returns 1 or 0. */
int pg_connect(struct pg_connection *c, const char *url, const char *schema,
               const char *name, int timeout_ms);
void pg_disconnect(struct pg_connection *c);
/* Closes the connection for a cause of the caller's. Returns 0. */
int pg_drop(struct pg_connection *c, const char *cause);

/* The parameters are copied. */
void pg_send(struct pg_connection *c, enum pg_statement statement, int count,
             const struct vt_view *params);
/* For a statement that runs once. The arguments must be trusted text. */
void pg_send_text(struct pg_connection *c, const char *format, ...)
    __attribute__((format(printf, 2, 3)));
/* Waits until the socket has taken what is queued, which bounds the memory of a
 * long pipeline. */
void pg_flush(struct pg_connection *c);
/* Returns 1 if every statement since the last call succeeded, or 0. */
int pg_finish(struct pg_connection *c);

/* Whether the last failure may pass with another connection. */
int pg_may_retry(const struct pg_connection *c);

/* A bigint parameter, valid until the end of the enclosing block. */
#define PG_BIGINT(value) pg_bigint((uint8_t[8]){0}, value)
struct vt_view pg_bigint(uint8_t bytes[8], uint64_t value);
/* A field of a result; its pointer is NULL for SQL's NULL. */
struct vt_view pg_field(const PGresult *rows, int row, int column);
/* A bigint of the first row, or 0 if there is none. */
uint64_t pg_number(const PGresult *rows, int column);

#endif
