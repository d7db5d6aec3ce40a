/* SPDX-License-Identifier: Apache-2.0
 *
 * A connection to PostgreSQL in libpq's pipeline mode, for stores and services.
 * The caller queues statements on `handle`, and pg_finish waits for all of
 * them. The socket never blocks. The first failure closes the connection and
 * makes the calls that follow do nothing. Functions return 1 on success and
 * otherwise 0. One thread uses a connection at a time.
 */
#ifndef VT_POSTGRES_H
#define VT_POSTGRES_H

#include <vt/types.h>

#include <libpq-fe.h>

#include <stdint.h>

struct pg_connection;

struct pg_target {
    const char *url;
    const char *sslmode;    /* unless the URL has one; NULL for libpq's */
    int connect_timeout_ms; /* for each address, unless the URL has one */
    int needs_primary;      /* skips a server that accepts no writes */
    int needs_session;      /* skips a pooler that shares server sessions */
    /* May be NULL. It can query a new session, which is on c->host. A server
     * for which it returns 0 is used only if every address has answered, and it
     * returned 0 for all. */
    int (*is_preferred)(struct pg_connection *c, const void *ctx);
    const void *ctx;
};

/* The owner sets the first three members, and zeroes the others. */
struct pg_connection {
    int timeout_ms; /* the longest silence of the server; -1 for no limit */
    int (*is_stopping)(const void *owner); /* ends every wait; may be NULL */
    const void *owner;

    PGconn *handle; /* NULL while it is closed */
    PGresult *rows; /* the result of the last statement, or NULL */
    size_t host;    /* the place in the URL of the last one that answered */
    /* In the URL, or behind the name of its host. It stays set, because a name
     * may have only one address during a failover. */
    int has_several_hosts;
    char addresses[100]; /* two of such a name's, or "" */
    /* Unless the target needs a session, each transaction may then get another
     * one, so the caller must leave no setting or prepared statement in it. */
    int is_pooled;
    uint32_t prepared; /* the owner's notes; 0 in a new session */
    int was_warned;
    /* The last failure. The SQLSTATE is empty if the connection was lost. */
    char sqlstate[6];
    char cause[400];
};

/* Returns NULL if libpq accepts the URL, or a cure that does not quote it. */
const char *pg_url_problem(const char *url);

/* Tries each address of each host, beginning with c->host. After a failure,
 * `cause` has the reason of each. Only looking up a name can block. */
int pg_connect(struct pg_connection *c, const struct pg_target *target);
void pg_disconnect(struct pg_connection *c);
/* Closes the connection for a cause of the caller's. Returns 0. */
int pg_drop(struct pg_connection *c, const char *cause);
/* The same after a call of libpq has failed. An earlier cause stays. */
int pg_drop_failed(struct pg_connection *c);
/* What the operator can do about the last failure, or NULL if unknown. */
const char *pg_cure(const struct pg_connection *c);

/* Waits until the socket is ready for one of poll's events. */
int pg_wait(struct pg_connection *c, short events);
/* Waits until the socket has taken what is queued, which bounds the memory of a
 * long pipeline. */
int pg_flush(struct pg_connection *c);
/* Waits until every statement since the last call has succeeded. */
int pg_finish(struct pg_connection *c);

/* A field of a result; its pointer is NULL for SQL's NULL. */
struct vt_view pg_field(const PGresult *rows, int row, int column);
/* A binary integer of the first row, or 0 if there is none. */
uint64_t pg_number(const PGresult *rows, int column);

#endif
