/* SPDX-License-Identifier: Apache-2.0
 *
 * database.h - one connection to SQLite or PostgreSQL.
 *
 * Statements are string constants with the parameters $1, $2 and so on in that
 * order. Each is prepared once and recognised by its address. Parameters are
 * text or NULL, and are borrowed for the call. Functions return 1 on success.
 * After a failure `error` says why, and the connection can only be closed,
 * which rolls its transaction back. Thread: one at a time.
 */
#ifndef SERVICE_COMMON_DATABASE_H
#define SERVICE_COMMON_DATABASE_H

#include "worker.h"

#define SQL_STATEMENTS_MAX 128u
#define SQL_VALUE_SIZE 128u
#define SQL_COLUMNS_MAX 16
#define SQL_INSERT_COLUMNS_MAX 17
/* The size of the statement that a driver makes of one */
#define SQL_INSERT_SIZE 2048u

struct sql_database;

/* Receives the rows of a result. A value is text or NULL, and ends with the
 * call. */
struct sql_reader {
    void (*on_row)(void *ctx, const char *const values[SQL_COLUMNS_MAX]);
    void *ctx;
};

/* An INSERT that a driver may execute for many rows at once. */
struct sql_insert {
    const char *head;  /* "INSERT INTO table (columns)" */
    const char *types; /* of the columns: i integer, n amount, t text */
    const char *tail;  /* an ON CONFLICT clause, or "" */
};

struct sql_call {
    const char *statement;
    const struct sql_insert *insert; /* or NULL; `statement` is its head */
    const char *const *params;
    int param_count;
    char *value; /* NULL, or SQL_VALUE_SIZE bytes for the first result */
    const struct sql_reader *reader; /* or NULL; needs `value` */
    unsigned slot; /* the statement's number on this connection */
    int is_new;    /* it has not been prepared yet */
};

struct sql_driver {
    const char *name;
    const char *begin; /* starts a transaction that writes */
    const char *const *schema, *const *postings_schema; /* end with NULL */
    int (*open)(struct sql_database *db);
    /* May be deferred, with its errors, until a call that wants a value. */
    int (*execute)(struct sql_database *db, const struct sql_call *call);
    void (*close)(struct sql_database *db);
};
extern const struct sql_driver sql_sqlite, sql_postgresql;

/* Where the chain and an index have different blocks. */
struct sql_fork {
    int is_found;
    uint64_t height;
    uint8_t chain_block[32], index_block[32];
};

struct sql_database {
    const struct sql_driver *driver;
    const struct sv_worker *worker; /* waits end when it stops */
    char *location;                 /* a path or a URL; may hold a password */
    uint64_t timeout_ms;
    uint64_t cache_bytes; /* of a writer of SQLite */
    int is_reader;  /* it creates no file, and leaves its settings alone */
    int is_durable; /* the next transaction's commit waits for the disk */
    int is_stale;   /* the error is that it holds another history */
    struct sql_fork fork; /* if that is known to be the error */
    size_t host;      /* the place in the URL of the last one that answered */
    void *connection; /* the driver's; NULL while closed */
    const char *prepared[SQL_STATEMENTS_MAX];
    char error[SV_MESSAGE_SIZE];
};

/* Sets the error, and returns 0. */
int sql_fail(struct sql_database *db, const char *format, ...)
    __attribute__((format(printf, 2, 3)));
/* Closing a closed database does nothing. */
void sql_close(struct sql_database *db);
int sql_run(struct sql_database *db, const char *statement,
            const char *const *params, int param_count);
#define SQL_RUN(db, statement, ...)                                            \
    sql_run(                                                                   \
        db, statement, (const char *const[]){__VA_ARGS__},                     \
        (int)(sizeof((const char *const[]){__VA_ARGS__}) / sizeof(char *)))
/* Adds a row. Later statements may not see it until sql_query has returned, and
 * until then no other row for this table may have the same key. */
int sql_insert(struct sql_database *db, const struct sql_insert *insert,
               const char *const *values);
/* Waits for this and all earlier statements. `value` gets the first column of
 * the first row, or "". */
int sql_query(struct sql_database *db, const char *statement,
              char value[SQL_VALUE_SIZE]);
/* The same for a statement with one parameter. */
int sql_query_with(struct sql_database *db, const char *statement,
                   const char *param, char value[SQL_VALUE_SIZE]);
/* Passes every row to the reader. No earlier statement may be pending. */
int sql_select(struct sql_database *db, const char *statement,
               const char *const *params, int param_count,
               const struct sql_reader *reader);

/* Returns NULL if libpq accepts the URL, or a reason that does not quote it. */
const char *sql_postgresql_check_url(const char *url);

#endif
