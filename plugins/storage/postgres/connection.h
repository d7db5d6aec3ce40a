/* SPDX-License-Identifier: Apache-2.0
 *
 * The store's use of a connection. Statements are queued with pg_send. The
 * first failure makes the calls that follow do nothing, so only pg_finish needs
 * a check.
 */
#ifndef POSTGRES_CONNECTION_H
#define POSTGRES_CONNECTION_H

#include "../../common/postgres.h"
#include "statements.h"

/* `schema` and `name` are trusted text. */
struct pg_session {
    const char *url, *schema;
    const char *name; /* under which the server shows it */
    int timeout_ms;
    int is_read_only;
    uint64_t number; /* of the last commit that is known to be stored */
    uint64_t writer; /* the token that is known to be stored, or 0 */
};

/* Connects to the host of the URL that accepts writes and has that commit. One
 * that lacks it is used only if all are known to lack it. Returns 1 or 0. */
int pg_open(struct pg_connection *c, const struct pg_session *session);

/* The parameters are copied. */
void pg_send(struct pg_connection *c, enum pg_statement statement, int count,
             const struct vt_view *params);
/* For a statement that runs once. The arguments must be trusted text. */
void pg_send_text(struct pg_connection *c, const char *format, ...)
    __attribute__((format(printf, 2, 3)));

/* Whether the last failure may pass with another connection. */
int pg_may_retry(const struct pg_connection *c);

/* A bigint parameter, valid until the end of the enclosing block. */
#define PG_BIGINT(value) pg_bigint((uint8_t[8]){0}, value)
struct vt_view pg_bigint(uint8_t bytes[8], uint64_t value);

#endif
