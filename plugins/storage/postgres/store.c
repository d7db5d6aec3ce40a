/* SPDX-License-Identifier: Apache-2.0
 *
 * What the writer and the readers of a store share; see store.h.
 */
#include "store.h"

#include <inttypes.h>
#include <poll.h>
#include <stdio.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#define SESSION_NAME_SIZE 48
#define PAUSE_STEP_MS 25u
#define PAUSE_MAX_MS 500u

void pg_log(const struct vt_db *db, uint32_t level, const char *text)
{
    if (db->log != NULL && db->log->enabled(db->host, level)) {
        db->log->put(db->host, level, text, strlen(text));
    }
}

/* Readers try the writer's host first, as it is the most likely primary. */
int pg_store_connect(struct vt_db *db, struct pg_connection *c)
{
    char name[SESSION_NAME_SIZE];
    const struct pg_session session = {
        .url = db->url,
        .schema = db->marker.schema,
        .name = c == &db->writer ? name : "vtchain reader",
        .timeout_ms = db->timeout_ms,
        .is_read_only = db->is_dry_run,
        .number = db->number,
        .writer = db->has_claimed ? db->token : 0};

    (void)snprintf(name, sizeof name, "vtchain writer %" PRIu64, db->token);
    if (c != &db->writer) {
        c->host = db->writer_host;
        return pg_open(c, &session);
    }
    if (!pg_open(c, &session)) {
        return 0;
    }
    db->writer_host = c->host;
    return 1;
}

static uint64_t now_ms(void)
{
    struct timespec now = {0};

    (void)clock_gettime(CLOCK_MONOTONIC, &now);
    return (uint64_t)now.tv_sec * 1000 + (uint64_t)now.tv_nsec / 1000000;
}

int pg_store_retry(struct vt_db *db, const struct pg_connection *c,
                   struct pg_retry *retry)
{
    const unsigned pause_ms = retry->count * PAUSE_STEP_MS;
    char line[sizeof c->cause + 100];

    if (!pg_may_retry(c) ||
        (retry->count > 0 && now_ms() >= retry->deadline_ms)) {
        return 0;
    }
    if (retry->count == 0) {
        retry->deadline_ms = now_ms() + db->retry_ms;
    }
    /* The intervals double, so that an outage does not flood the log. */
    if ((retry->count & (retry->count - 1)) == 0) {
        (void)snprintf(line, sizeof line, "%s: reconnecting to PostgreSQL: %s",
                       db->marker.schema, c->cause);
        pg_log(db, VT_LOG_WARN, line);
    }
    retry->count++;
    db->retries++;
    (void)poll(NULL, 0,
               (int)(pause_ms < PAUSE_MAX_MS ? pause_ms : PAUSE_MAX_MS));
    return 1;
}

vt_status pg_store_judge(const struct vt_db *db, const PGresult *rows,
                         uint64_t writer, uint64_t number, struct vt_err *err)
{
    const uint64_t found = pg_number(rows, PG_NUMBER);

    if (found < number) {
        return pg_fail(err, VT_E_CORRUPT, db->dir,
                       "the database went back in time, from commit %" PRIu64
                       " to %" PRIu64 ": start or restore its newest server, "
                       "or truncate the file %s to accept the loss",
                       number, found, db->marker.schema);
    }
    if (pg_number(rows, PG_WRITER) != writer && db->is_dry_run &&
        writer == db->token) {
        return pg_fail(
            err, VT_E_IO, db->dir,
            "a node has opened this store during the check: repeat the check");
    }
    if (pg_number(rows, PG_WRITER) != writer) {
        return pg_fail(err, VT_E_IO, db->dir,
                       "another node has taken over this store: stop that "
                       "node and truncate the file %s",
                       db->marker.schema);
    }
    return VT_OK;
}

void pg_store_refuse(struct vt_db *db, const struct vt_err *why)
{
    (void)pthread_mutex_lock(&db->lock);
    if (db->refusal.code == VT_OK) {
        db->refusal = *why;
        db->refusal.code = VT_E_IO;
    }
    (void)pthread_mutex_unlock(&db->lock);
}

/* "HOST:FOLDER" tells an operator whose a schema is. A comment takes no
 * parameter, so only characters that are harmless in a literal are kept. */
static void describe(const char *dir, char *out, size_t size)
{
    char host[65] = "";

    (void)gethostname(host, sizeof host - 1);
    (void)snprintf(out, size, "%s:%.400s", host, dir);
    for (; *out != '\0'; out++) {
        if (*out < ' ' || *out > '~' || *out == '\'' || *out == '\\') {
            *out = '?';
        }
    }
}

void pg_store_create(struct pg_connection *c, const struct pg_marker *marker)
{
    char owner[512];

    describe(marker->dir, owner, sizeof owner);
    pg_send_text(c, "CREATE SCHEMA %s", marker->schema);
    pg_send_text(c, "COMMENT ON SCHEMA %s IS '%s'", marker->schema, owner);
    pg_send_text(c, "SET search_path = %s", marker->schema);
    for (size_t i = 0; pg_tables[i] != NULL; i++) {
        pg_send_text(c, "%s", pg_tables[i]);
    }
    pg_send_text(c, "INSERT INTO head VALUES (%" PRIu64 ", %" PRIu64 ")",
                 marker->position.writer, marker->position.number);
}
