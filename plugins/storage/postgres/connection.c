/* SPDX-License-Identifier: Apache-2.0
 *
 * The store's sessions and statements; see connection.h.
 */
#include "connection.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#define TEXT_MAX 1024
#define CONNECT_TIMEOUT_MS 5000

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
        (void)pg_drop_failed(c);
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
        (void)pg_drop_failed(c);
    }
}

static int configure(struct pg_connection *c, const struct pg_session *session)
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
    pg_send_text(c, "SET search_path = %s", session->schema);
    pg_send_text(c, "SET application_name = '%s'", session->name);
    if (session->is_read_only) {
        pg_send_text(c, "SET default_transaction_read_only = on");
    }
    pg_send_text(c, "SET lock_timeout = %d", c->timeout_ms / 2);
    pg_send_text(c,
                 "SELECT set_config('synchronous_commit', 'on', false) WHERE "
                 "current_setting('synchronous_commit') <> 'remote_apply'");
    return pg_finish(c);
}

/* A primary that has hung and been replaced accepts writes when it wakes, until
 * its cluster manager demotes it. It lacks the last commit, or the token
 * of this opening. A rival that has committed is accepted, because a node that
 * has lost its store to another must find that out. */
static int has_last_commit(struct pg_connection *c, const void *ctx)
{
    const struct pg_session *session = ctx;

    if (session->number == 0) {
        return 1;
    }
    pg_send_text(c, "SELECT writer, number FROM %s.head", session->schema);
    if (!pg_finish(c)) {
        return 0;
    }
    if (pg_number(c->rows, PG_NUMBER) != session->number) {
        return pg_number(c->rows, PG_NUMBER) > session->number;
    }
    return session->writer == 0 ||
           pg_number(c->rows, PG_WRITER) == session->writer;
}

int pg_open(struct pg_connection *c, const struct pg_session *session)
{
    const struct pg_target target = {.url = session->url,
                                     .sslmode = "verify-full",
                                     .connect_timeout_ms = CONNECT_TIMEOUT_MS,
                                     .needs_primary = 1,
                                     .needs_session = 1,
                                     .is_preferred = has_last_commit,
                                     .ctx = session};

    c->timeout_ms = session->timeout_ms;
    return pg_connect(c, &target) && configure(c, session);
}

struct vt_view pg_bigint(uint8_t bytes[8], uint64_t value)
{
    for (int i = 0; i < 8; i++) {
        bytes[i] = (uint8_t)(value >> (56 - 8 * i));
    }
    return (struct vt_view){bytes, 8};
}
