/* SPDX-License-Identifier: Apache-2.0
 *
 * sqlite.c - the SQLite driver.
 */
#include "database.h"

#include "schema.h"

#include <sqlite3.h>

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

#define BUSY_STEP_MS 20
#define INT64_DIGITS 18u /* Any number of so many fits. */
#define STEPS_BETWEEN_STOP_CHECKS 100000

/* With a write-ahead log readers never wait for the plugin. A power failure may
 * undo commits that are not durable, but their position goes too. */
static const char settings[] = "PRAGMA journal_mode = WAL;"
                               "PRAGMA synchronous = NORMAL;"
                               "PRAGMA wal_autocheckpoint = 16384;"
                               "PRAGMA journal_size_limit = 134217728";

struct connection {
    sqlite3 *handle;
    sqlite3_stmt *statements[SQL_STATEMENTS_MAX];
    int is_durable;
};

static int fail(struct sql_database *db)
{
    const struct connection *c = db->connection;

    return sql_fail(db, "%s: %s", db->location, sqlite3_errmsg(c->handle));
}

static int must_stop(void *ctx)
{
    const struct sql_database *db = ctx;

    return sv_worker_is_stopping(db->worker);
}

static int on_busy(void *ctx, int attempts)
{
    const struct sql_database *db = ctx;

    (void)sqlite3_sleep(BUSY_STEP_MS);
    return !must_stop(ctx) &&
           (uint64_t)attempts * BUSY_STEP_MS < db->timeout_ms;
}

static int configure_writer(struct sql_database *db, sqlite3 *handle)
{
    char cache[64];

    /* A negative size counts KiB instead of pages. */
    (void)snprintf(cache, sizeof cache, "PRAGMA cache_size = -%" PRIu64,
                   db->cache_bytes / 1024);
    return (sqlite3_exec(handle, settings, NULL, NULL, NULL) == SQLITE_OK &&
            sqlite3_exec(handle, cache, NULL, NULL, NULL) == SQLITE_OK) ||
           fail(db);
}

static int open_file(struct sql_database *db)
{
    const int flags =
        SQLITE_OPEN_NOMUTEX |
        (db->is_reader ? SQLITE_OPEN_READONLY
                       : SQLITE_OPEN_READWRITE | SQLITE_OPEN_CREATE);
    struct connection *c = calloc(1, sizeof *c);

    if (c == NULL) {
        return sql_fail(db, "out of memory");
    }
    db->connection = c;
    if (sqlite3_open_v2(db->location, &c->handle, flags, NULL) != SQLITE_OK) {
        return fail(db);
    }
    (void)sqlite3_busy_handler(c->handle, on_busy, db);
    sqlite3_progress_handler(c->handle, STEPS_BETWEEN_STOP_CHECKS, must_stop,
                             db);
    return db->is_reader || configure_writer(db, c->handle);
}

static void pass_row(sqlite3_stmt *statement, const struct sql_reader *reader)
{
    const int count = sqlite3_column_count(statement);
    const char *values[SQL_COLUMNS_MAX] = {0};

    for (int i = 0; i < count && i < SQL_COLUMNS_MAX; i++) {
        values[i] = (const char *)sqlite3_column_text(statement, i);
    }
    reader->on_row(reader->ctx, values);
}

static int prepare(sqlite3 *handle, const struct sql_call *call,
                   sqlite3_stmt **out)
{
    static const char marks[] = "?,?,?,?,?,?,?,?,?,?,?,?,?,?,?,?,?,";
    char text[SQL_INSERT_SIZE];

    _Static_assert(sizeof marks / 2 == SQL_INSERT_COLUMNS_MAX, "one for each");
    if (call->insert == NULL) {
        return sqlite3_prepare_v2(handle, call->statement, -1, out, NULL);
    }
    (void)snprintf(text, sizeof text, "%s VALUES (%.*s) %s", call->insert->head,
                   2 * call->param_count - 1, marks, call->insert->tail);
    return sqlite3_prepare_v2(handle, text, -1, out, NULL);
}

/* SQLite would convert the text of an integer through floating point. */
static int bind_param(sqlite3_stmt *statement, const struct sql_call *call,
                      int index)
{
    const char *text = call->params[index];

    if (text != NULL && call->insert != NULL &&
        call->insert->types[index] == 'i') {
        int64_t number = 0;
        size_t len = 0;

        for (; len < INT64_DIGITS && text[len] >= '0' && text[len] <= '9';
             len++) {
            number = number * 10 + (text[len] - '0');
        }
        if (len > 0 && text[len] == '\0') {
            return sqlite3_bind_int64(statement, index + 1, number);
        }
    }
    return sqlite3_bind_text(statement, index + 1, text, -1, SQLITE_STATIC);
}

/* SQLite allows this only between transactions. */
static int set_durability(struct connection *c, int is_durable)
{
    c->is_durable = is_durable;
    return sqlite3_exec(c->handle,
                        is_durable ? "PRAGMA synchronous = FULL"
                                   : "PRAGMA synchronous = NORMAL",
                        NULL, NULL, NULL);
}

static int execute(struct sql_database *db, const struct sql_call *call)
{
    struct connection *c = db->connection;
    sqlite3_stmt **statement = &c->statements[call->slot];
    int code = call->is_new ? prepare(c->handle, call, statement) : SQLITE_OK;

    if (code == SQLITE_OK && call->statement == db->driver->begin &&
        c->is_durable != db->is_durable) {
        code = set_durability(c, db->is_durable);
    }
    for (int i = 0; i < call->param_count && code == SQLITE_OK; i++) {
        code = bind_param(*statement, call, i);
    }
    if (code == SQLITE_OK) {
        code = sqlite3_step(*statement);
    }
    while (code == SQLITE_ROW && call->reader != NULL) {
        pass_row(*statement, call->reader);
        code = sqlite3_step(*statement);
    }
    if (code != SQLITE_ROW && code != SQLITE_DONE) {
        return fail(db);
    }
    if (code == SQLITE_ROW && call->value != NULL) {
        const char *text = (const char *)sqlite3_column_text(*statement, 0);

        (void)snprintf(call->value, SQL_VALUE_SIZE, "%s",
                       text == NULL ? "" : text);
    }
    return sqlite3_reset(*statement) == SQLITE_OK || fail(db);
}

static void close_file(struct sql_database *db)
{
    struct connection *c = db->connection;

    for (size_t i = 0; i < SQL_STATEMENTS_MAX; i++) {
        (void)sqlite3_finalize(c->statements[i]);
    }
    (void)sqlite3_close(c->handle);
    free(c);
}

/* SQLite would turn a NUMERIC above 2^63 into floating point. */
static const char *const schema[] = {
    SQL_SCHEMA("TEXT", "TEXT", " WITHOUT ROWID")};
static const char *const postings_schema[] = {
    SQL_POSTINGS_SCHEMA("TEXT", "TEXT", "'-' || ")};

const struct sql_driver sql_sqlite = {.name = "SQLite",
                                      .begin = "BEGIN IMMEDIATE",
                                      .schema = schema,
                                      .postings_schema = postings_schema,
                                      .open = open_file,
                                      .execute = execute,
                                      .close = close_file};
