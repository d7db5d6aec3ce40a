/* SPDX-License-Identifier: Apache-2.0
 *
 * The SQL of the plugin. A store is a schema with three tables:
 *
 *   head     one row: the token of the writer and the number of the last commit
 *   entries  a row for each key and each commit that wrote it; NULL deletes
 *   garbage  the keys of each commit, until their older versions are removed
 *
 * A snapshot is only a commit number. So it needs no transaction on the server,
 * any connection can read it, and it outlives a failover.
 *
 * Parameters and results are binary. A key starts with the byte of its space.
 */
#ifndef POSTGRES_STATEMENTS_H
#define POSTGRES_STATEMENTS_H

#include <stddef.h>

#define PG_PARAMS_MAX 4

/* The first two columns of every result that is marked with "head". */
enum pg_column { PG_WRITER, PG_NUMBER, PG_VALUE, PG_KEY };

enum pg_statement {
    PG_BEGIN,
    PG_COMMIT,
    PG_EXISTS,         /* -> 1 if the store exists, or 0 */
    PG_LOCK,           /* (store id) */
    PG_AWAIT_UNLOCKED, /* (store id); holds the lock until the pipeline ends */
    PG_LOCK_IS_STUCK,  /* (store id) -> 1 if its holder waits for a standby */
    PG_END_SESSIONS,   /* ends the other sessions that have this one's name */
    PG_IS_SYNCHRONOUS, /* -> 1 if commits wait for a standby, or 0 */
    PG_HEAD,           /* -> head */
    PG_CLAIM,          /* (writer) */
    PG_CONFIRM,        /* -> head, which is durable once the pipeline ends */
    PG_RESTART,        /* (writer, least number) -> head, like PG_CONFIRM */
    PG_ADVANCE, /* (writer, number); fails unless it is the next commit */
    PG_INSERT,  /* (number, part, keys, values) */
    PG_COLLECT, /* (number of the oldest snapshot) */
    PG_GET,     /* (snapshot, key) -> head, value or NULL */
    /* (snapshot, low, high, rows) -> head, value, key for low <= key < high. A
     * value above 8 KiB is NULL. An empty range gives one row without a key. */
    PG_FORWARD,
    PG_BACKWARD,
    PG_READ_ALL, /* reads every value; -> head */
    PG_STATEMENT_COUNT
};

extern const char *const pg_statements[PG_STATEMENT_COUNT];

/* They create the tables in the current schema. The list ends with NULL. */
extern const char *const pg_tables[];

#endif
