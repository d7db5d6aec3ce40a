/* SPDX-License-Identifier: Apache-2.0
 *
 * enrolment_store.c - see enrolment_store.h.
 */
#include "enrolment_store.h"

#include "enrolment_copies.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <libgen.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#define PAGE_ITEMS 20u
#define TIMEOUT_MS 5000u
#define ATTEMPTS_MAX 20u
#define RETRY_NS 100000000
#define CACHE_BYTES (2u << 20)
#define SCHEMA_VERSION "1"

/* An id is the time of applying in milliseconds, raised until it is unique.
 * Applying again gives a new one, so that a registrar's decision never meets a
 * text that she has not seen. `is_kept` stays set once a request was filed. */
static const char *const setup[] = {
    "PRAGMA synchronous = FULL",
    "PRAGMA secure_delete = ON",
    ("CREATE TABLE IF NOT EXISTS requests (id INTEGER PRIMARY KEY, "
     "chain_id TEXT NOT NULL, application TEXT NOT NULL, "
     "account TEXT NOT NULL, name TEXT NOT NULL, contact TEXT NOT NULL, "
     "roles TEXT NOT NULL, source INTEGER NOT NULL, "
     "stage TEXT NOT NULL DEFAULT 'open', reason TEXT NOT NULL DEFAULT '', "
     "is_kept INTEGER NOT NULL DEFAULT 0, "
     "UNIQUE (chain_id, application, account))"),
    "CREATE INDEX IF NOT EXISTS by_stage ON requests (chain_id, stage)",
    ("CREATE INDEX IF NOT EXISTS unfiled ON requests (source, chain_id) "
     "WHERE NOT is_kept"),
    ("PRAGMA user_version = " SCHEMA_VERSION)};

#define COLUMNS "id, application, account, name, contact, roles, stage, reason"
#define OWN " WHERE chain_id = ?1 AND application = ?2 AND account = ?3"
#define CHOSEN " WHERE chain_id = ?1 AND id = ?2"
#define NEW_ID                                                                 \
    "max(CAST((julianday('now') - 2440587.5) * 86400000 AS INTEGER), "         \
    "(SELECT coalesce(max(id), 0) + 1 FROM requests))"

/* SQLite gives its other files the mode of this one. */
static int create_file(struct sql_database *db)
{
    char folder[PATH_MAX];
    int fd;

    (void)snprintf(folder, sizeof folder, "%s", db->location);
    (void)mkdir(dirname(folder), 0700);
    fd = open(db->location, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
    if (fd < 0) {
        return errno == EEXIST ||
               sql_fail(db, "%s: %s", db->location, strerror(errno));
    }
    (void)close(fd);
    return 1;
}

static int try_to_open(struct sql_database *db)
{
    char value[SQL_VALUE_SIZE];
    int ok;

    ok = create_file(db) && db->driver->open(db) &&
         sql_query(db, "PRAGMA user_version", value);
    if (ok && strcmp(value, "0") != 0 && strcmp(value, SCHEMA_VERSION) != 0) {
        return sql_fail(db, "%s is of a later release or another program",
                        db->location);
    }
    for (size_t i = 0; ok && i < sizeof setup / sizeof *setup; i++) {
        ok = sql_query(db, setup[i], value);
    }
    return ok && web_copies_open(db);
}

/* Nodes that stand by for each other open one file. If two switch a new one to
 * the write-ahead log at once, SQLite fails one of them instead of waiting. */
int web_store_open(struct web_store *store)
{
    static const struct timespec pause = {0, RETRY_NS};
    struct sql_database *db = &store->db;

    db->driver = &sql_sqlite;
    db->timeout_ms = TIMEOUT_MS;
    db->cache_bytes = CACHE_BYTES;
    for (unsigned attempt = 1; !try_to_open(db); attempt++) {
        sql_close(db);
        if (attempt == ATTEMPTS_MAX || strstr(db->error, "is locked") == NULL) {
            return 0;
        }
        (void)nanosleep(&pause, NULL);
    }
    return 1;
}

/* ---- reading ------------------------------------------------------------- */

struct rows {
    json_t *items;
    int has_memory;
};

static json_int_t number_of(const char *text)
{
    return strtoll(text, NULL, 10);
}

static void add_row(void *rows, const char *const v[SQL_COLUMNS_MAX])
{
    struct rows *r = rows;
    json_t *item = json_pack("{s:I, s:s, s:s, s:s, s:s, s:s, s:s, s:s}", "id",
                             number_of(v[0]), "application", v[1], "account",
                             v[2], "name", v[3], "contact", v[4], "roles", v[5],
                             "stage", v[6], "reason", v[7]);

    if (v[8] != NULL) {
        r->has_memory &=
            json_object_set_new(item, "similar",
                                json_integer(number_of(v[8]))) == 0;
    }
    r->has_memory &= json_array_append_new(r->items, item) == 0;
}

static json_t *select_rows(struct sql_database *db, const char *statement,
                           const char *const *params, int param_count)
{
    struct rows rows = {json_array(), 1};
    const struct sql_reader reader = {add_row, &rows};

    if (sql_select(db, statement, params, param_count, &reader) &&
        ((rows.items != NULL && rows.has_memory) ||
         sql_fail(db, "out of memory"))) {
        return rows.items;
    }
    json_decref(rows.items);
    return NULL;
}

json_t *web_store_get(struct web_store *store, const struct web_store_args *a)
{
    const char *const key[] = {a->chain_id, a->application, a->account};
    json_t *rows = select_rows(
        &store->db, "SELECT " COLUMNS " FROM requests" OWN " AND name <> ''",
        key, 3);
    json_t *answer =
        rows == NULL ? NULL
                     : json_pack("{s:O?}", "request", json_array_get(rows, 0));

    json_decref(rows);
    return answer;
}

json_t *web_store_list(struct web_store *store, const struct web_store_args *a)
{
    static const char statement[] =
        "SELECT " COLUMNS ", (SELECT count(*) FROM requests WHERE NOT is_kept "
        "AND source = r.source AND chain_id = r.chain_id) FROM requests AS r "
        "WHERE chain_id = ?1 AND stage = ?2 AND id >= ?3 AND instr(lower(name "
        "|| char(10) || contact || char(10) || account), lower(?4)) > 0 "
        "ORDER BY id LIMIT 21";
    const char *const params[] = {a->chain_id, a->stage, a->from, a->search};
    json_t *rows = select_rows(&store->db, statement, params, 4);
    json_t *next =
        json_incref(json_object_get(json_array_get(rows, PAGE_ITEMS), "id"));

    (void)json_array_remove(rows, PAGE_ITEMS);
    return json_pack("{s:o, s:o?}", "items", rows, "next", next);
}

/* ---- writing ------------------------------------------------------------- */

/* The write-ahead log would keep erased text until it is overwritten. */
static int end_change(struct sql_database *db)
{
    char unused[SQL_VALUE_SIZE];

    return web_copies_update(db) &&
           sql_query(db, "PRAGMA wal_checkpoint(TRUNCATE)", unused);
}

/* Refusing requests once the store is full would let one flood shut everybody
 * out. The network with the most unfiled ones loses its oldest instead. */
static int make_room(struct web_store *store)
{
    char max[24];

    (void)snprintf(max, sizeof max, "%" PRIu64, store->unfiled_max);
    return SQL_RUN(&store->db,
                   "DELETE FROM requests WHERE id = (SELECT min(id) FROM "
                   "requests WHERE NOT is_kept AND (SELECT count(*) FROM "
                   "requests WHERE NOT is_kept) > CAST(?1 AS INTEGER) "
                   "GROUP BY source ORDER BY count(*) DESC, min(id) LIMIT 1)",
                   max);
}

json_t *web_store_apply(struct web_store *store, const struct web_store_args *a)
{
    static const char statement[] =
        "INSERT INTO requests (id, chain_id, application, account, name, "
        "contact, roles, source) VALUES (" NEW_ID
        ", ?1, ?2, ?3, ?4, ?5, ?6, ?7) "
        "ON CONFLICT (chain_id, application, account) DO UPDATE SET "
        "id = excluded.id, name = ?4, contact = ?5, roles = ?6, source = ?7, "
        "stage = 'open', reason = ''";
    struct sql_database *db = &store->db;

    return sql_run(db, db->driver->begin, NULL, 0) &&
                   SQL_RUN(db, statement, a->chain_id, a->application,
                           a->account, a->name, a->contact, a->roles,
                           a->source) &&
                   make_room(store) && sql_run(db, "COMMIT", NULL, 0) &&
                   end_change(db)
               ? web_store_get(store, a)
               : NULL;
}

/* A member keeps her roles, so the registrars' list keeps her account. */
json_t *web_store_withdraw(struct web_store *store,
                           const struct web_store_args *a)
{
    static const char anonymize[] =
        "UPDATE requests SET id = " NEW_ID ", name = '', contact = '', "
        "roles = '', source = 0, stage = 'filed', reason = ''" OWN
        " AND name <> ''";
    const char *const key[] = {a->chain_id, a->application, a->account};
    struct sql_database *db = &store->db;

    return sql_run(db, "DELETE FROM requests" OWN " AND NOT is_kept", key, 3) &&
                   sql_run(db, anonymize, key, 3) && end_change(db)
               ? web_store_get(store, a)
               : NULL;
}

static json_t *change(struct web_store *store, const char *statement,
                      const struct web_store_args *a, const char *text)
{
    const char *const params[] = {a->chain_id, a->id, text};
    char count[SQL_VALUE_SIZE];

    if (!sql_run(&store->db, statement, params, text == NULL ? 2 : 3) ||
        !sql_query(&store->db, "SELECT changes()", count) ||
        !end_change(&store->db)) {
        return NULL;
    }
    return number_of(count) == 0
               ? json_false()
               : json_pack("{s:I}", "count", number_of(count));
}

json_t *web_store_decline(struct web_store *store,
                          const struct web_store_args *a)
{
    return change(store,
                  "UPDATE requests SET stage = 'declined', reason = ?3" CHOSEN,
                  a, a->reason);
}

json_t *web_store_file(struct web_store *store, const struct web_store_args *a)
{
    return change(
        store,
        "UPDATE requests SET stage = 'filed', reason = '', is_kept = 1" CHOSEN,
        a, NULL);
}

json_t *web_store_erase(struct web_store *store, const struct web_store_args *a)
{
    return change(store, "DELETE FROM requests" CHOSEN, a, NULL);
}

json_t *web_store_erase_similar(struct web_store *store,
                                const struct web_store_args *a)
{
    return change(store,
                  "DELETE FROM requests WHERE chain_id = ?1 AND NOT is_kept "
                  "AND source = (SELECT source FROM requests" CHOSEN ")",
                  a, NULL);
}
