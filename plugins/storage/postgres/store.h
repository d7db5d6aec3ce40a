/* SPDX-License-Identifier: Apache-2.0
 *
 * An open store, and what its writer and its readers share: the judgement of
 * the database's head, and the policy for retries.
 */
#ifndef POSTGRES_STORE_H
#define POSTGRES_STORE_H

#include <vt/storage.h>

#include "connection.h"
#include "marker.h"
#include "report.h"

#include <pthread.h>
#include <stdatomic.h>

#define PG_SPACES 255u
#define PG_KEY_MAX 255u
#define PG_VALUE_MAX ((uint64_t)64 << 20)

struct pg_reader {
    struct pg_connection connection;
    int is_busy;
};

struct vt_db {
    const struct vt_host *host;
    const struct vt_svc_log *log; /* or NULL */
    char *dir, *url;
    int timeout_ms;
    uint64_t retry_ms;
    uint64_t token;  /* identifies this opening as the store's writer */
    int has_claimed; /* the database has confirmed that token */

    _Atomic uint64_t number; /* of the last commit that was acknowledged */
    _Atomic uint64_t reads, retries, resolved;
    _Atomic size_t writer_host; /* its place in the URL */

    /* Only the owner of the write transaction changes these. */
    struct pg_connection writer;
    struct pg_marker marker;

    /* A dry run has only read-only sessions, and no writer. A schema that it
     * would have created counts as empty. */
    int is_dry_run, lacks_schema;

    pthread_mutex_t lock; /* guards the members below */
    pthread_cond_t reader_freed;
    struct pg_reader *readers;
    size_t reader_count;
    struct vt_db_tx *oldest, *newest; /* the open transactions */
    int has_writer;
    struct vt_err refusal; /* why it takes no more writes; or its code is 0 */
};

/* The attempts of one call. All zeros before the first. */
struct pg_retry {
    uint64_t deadline_ms;
    unsigned count;
};

void pg_log(const struct vt_db *db, uint32_t level, const char *text);

/* Opens the writer's connection, or any other. Returns 1 or 0. */
int pg_store_connect(struct vt_db *db, struct pg_connection *c);

/* After a failure of c: pauses and returns 1, or returns 0 to give up. */
int pg_store_retry(struct vt_db *db, const struct pg_connection *c,
                   struct pg_retry *retry);

/* Checks that the head in `rows` has this writer and at least this commit.
 * Returns VT_OK, VT_E_CORRUPT if the database went back in time, or VT_E_IO if
 * it has another writer. */
vt_status pg_store_judge(const struct vt_db *db, const PGresult *rows,
                         uint64_t writer, uint64_t number, struct vt_err *err);

/* Makes every later write fail with this text. The first reason stays. */
void pg_store_refuse(struct vt_db *db, const struct vt_err *why);

/* Queues the creation of the marker's schema, with the head that it records. */
void pg_store_create(struct pg_connection *c, const struct pg_marker *marker);

#endif
