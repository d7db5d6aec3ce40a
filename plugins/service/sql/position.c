/* SPDX-License-Identifier: Apache-2.0
 *
 * position.c - see position.h.
 */
#include "position.h"

#include "../common/schema.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define HEIGHT_SIZE 24

static int read_height(struct sql_database *db, const char *statement,
                       uint64_t *out)
{
    char value[SQL_VALUE_SIZE];

    if (!sql_query(db, statement, value)) {
        return 0;
    }
    *out = strtoull(value, NULL, 10);
    return value[0] != '\0' || sql_fail(db, "the table indexed_chain is empty");
}

/* This is a query of its own, so that in PostgreSQL it sees the commit for
 * which the lock has waited. */
static int read_postings_position(struct sql_database *db,
                                  struct sql_position *at)
{
    char value[SQL_VALUE_SIZE];
    const int ok =
        sql_query(db, "SELECT next_height FROM indexed_postings", value);
    const uint64_t next = strtoull(value, NULL, 10);

    at->has_postings = value[0] != '\0';
    at->next_height = at->has_postings && next < at->written_height
                          ? next
                          : at->written_height;
    return ok;
}

int sql_position_peek(struct sql_database *db, struct sql_position *out)
{
    return read_height(db, "SELECT next_height FROM indexed_chain",
                       &out->written_height) &&
           read_postings_position(db, out);
}

/* SQLite has no SELECT FOR UPDATE, but this works in both databases. */
static int lock(struct sql_database *db, struct sql_position *out)
{
    return read_height(db,
                       "UPDATE indexed_chain SET next_height = next_height "
                       "RETURNING next_height",
                       &out->written_height);
}

int sql_position_begin(struct sql_database *db, struct sql_position *out)
{
    return sql_run(db, db->driver->begin, NULL, 0) && lock(db, out) &&
           read_postings_position(db, out);
}

static const char *text_of(int64_t height, char out[HEIGHT_SIZE])
{
    (void)snprintf(out, HEIGHT_SIZE, "%" PRId64, height);
    return out;
}

int sql_position_commit(struct sql_database *db,
                        const struct sql_position *position)
{
    const int64_t written = (int64_t)position->written_height;
    char next[HEIGHT_SIZE];
    char stored[HEIGHT_SIZE];
    char unused[SQL_VALUE_SIZE];

    return SQL_RUN(db,
                   "UPDATE indexed_chain SET next_height = $1, "
                   "stored_height = $2",
                   text_of(written, next), text_of(written - 1, stored)) &&
           (!position->has_postings ||
            SQL_RUN(db, "UPDATE indexed_postings SET next_height = $1",
                    text_of((int64_t)position->next_height, next))) &&
           sql_query(db, "COMMIT", unused);
}

/* ---- creating and rewinding ---------------------------------------------- */

/* The list ends with NULL. */
static int run_each(struct sql_database *db, const char *const *statements)
{
    while (*statements != NULL && sql_run(db, *statements, NULL, 0)) {
        statements++;
    }
    return *statements == NULL;
}

static int create_tables(struct sql_database *db, const char *chain_id,
                         const char *chain_name)
{
    return run_each(db, db->driver->schema) &&
           SQL_RUN(db, "INSERT INTO indexed_chain VALUES ($1, $2, $3, 0, -1)",
                   SQL_SCHEMA_VERSION, chain_id, chain_name);
}

static int create_or_check(struct sql_database *db, const char *chain_id,
                           const char *chain_name)
{
    char version[SQL_VALUE_SIZE];
    char id[SQL_VALUE_SIZE];

    if (!sql_run(db, SQL_CREATE_POSITION, NULL, 0) ||
        !sql_query(db, "SELECT schema_version FROM indexed_chain", version)) {
        return 0;
    }
    if (version[0] == '\0') {
        return create_tables(db, chain_id, chain_name);
    }
    if (strcmp(version, SQL_SCHEMA_VERSION) != 0) {
        return sql_fail(db,
                        "the database has schema version %s, but this plugin "
                        "writes version " SQL_SCHEMA_VERSION
                        "; configure an empty database",
                        version);
    }
    return sql_query(db, "SELECT id FROM indexed_chain", id) &&
           (strcmp(id, chain_id) == 0 ||
            sql_fail(db,
                     "the database belongs to another chain (%.16s, not "
                     "%.16s); configure an empty database",
                     id, chain_id));
}

/* Release 0.2.0 may have left a rebuild unfinished, and kept no trace of where
 * it ends. So its balances count as whole only at the node's newest block. */
static int create_postings(struct sql_database *db, uint64_t tip_height)
{
    char exists[SQL_VALUE_SIZE];
    char text[HEIGHT_SIZE];

    return sql_run(db, SQL_CREATE_POSTINGS_POSITION, NULL, 0) &&
           sql_query(db, "SELECT 1 FROM indexed_postings", exists) &&
           (exists[0] != '\0' ||
            (run_each(db, db->driver->postings_schema) &&
             SQL_RUN(db,
                     "UPDATE indexed_postings SET rebuilt_height = $1 WHERE "
                     "(SELECT next_height FROM indexed_chain) > 0",
                     text_of((int64_t)tip_height + 1, text))));
}

#define DELETE_AHEAD(table)                                                    \
    ("DELETE FROM " table                                                      \
     " WHERE height >= (SELECT next_height FROM indexed_chain)")

/* A deleted balance or asset returns with the block that last changed it. Until
 * then the balances are no basis for opening postings, so those wait for the
 * old position. Only an index that starts over forgets where its postings
 * began. */
static int rewind_tables(struct sql_database *db)
{
    static const char *const statements[] = {
        DELETE_AHEAD("blocks"),
        DELETE_AHEAD("transactions"),
        DELETE_AHEAD("history"),
        DELETE_AHEAD("events"),
        DELETE_AHEAD("balances"),
        DELETE_AHEAD("assets"),
        DELETE_AHEAD("asset_labels"),
        DELETE_AHEAD("totals"),
        ("UPDATE indexed_postings SET rebuilt_height = stored_height + 1 "
         "FROM indexed_chain WHERE rebuilt_height <= stored_height"),
        ("UPDATE indexed_postings SET first_height = 0, next_height = NULL, "
         "rebuilt_height = 0 WHERE (SELECT next_height FROM indexed_chain) = "
         "0"),
        NULL};
    char was_moved[SQL_VALUE_SIZE];

    return sql_query(
               db,
               "SELECT 1 FROM indexed_chain WHERE next_height <= stored_height",
               was_moved) &&
           (was_moved[0] == '\0' || run_each(db, statements));
}

/* ---- where the postings begin -------------------------------------------- */

static uint64_t larger(uint64_t a, uint64_t b)
{
    return a > b ? a : b;
}

static int begin_postings(struct sql_database *db, uint64_t height,
                          struct sql_position *at)
{
    static const char open_balances[] =
        "INSERT INTO postings (height, posting_index, origin, reason, "
        "from_account, to_account, asset, amount, units) "
        "SELECT CAST($1 AS BIGINT) - 1, "
        "row_number() OVER (ORDER BY address, asset) - 1, "
        "'opening', 'opening', 'opening', address, asset, amount, units "
        "FROM balances";
    char text[HEIGHT_SIZE];

    at->next_height = at->postings_height = height;
    at->has_postings = 1;
    at->has_opened = height > 0;
    return SQL_RUN(db, "UPDATE indexed_postings SET first_height = $1",
                   text_of((int64_t)height, text)) &&
           (height == 0 || SQL_RUN(db, open_balances, text));
}

static int load_postings(struct sql_database *db, uint64_t source_height,
                         struct sql_position *at)
{
    char text[HEIGHT_SIZE];
    uint64_t rebuilt;
    uint64_t kept;

    if (!read_postings_position(db, at) ||
        !read_height(db, "SELECT first_height FROM indexed_postings",
                     &at->postings_height) ||
        !read_height(db, "SELECT rebuilt_height FROM indexed_postings",
                     &rebuilt)) {
        return 0;
    }
    kept = at->has_postings ? larger(at->next_height, at->postings_height) : 0;
    if (!SQL_RUN(db, "DELETE FROM postings WHERE height >= $1",
                 text_of((int64_t)kept, text))) {
        return 0;
    }
    if (at->has_postings) {
        return 1;
    }
    if (source_height == 0) {
        return begin_postings(db, 0, at);
    }
    at->postings_height =
        larger(larger(at->postings_height, source_height), rebuilt);
    return at->written_height < at->postings_height ||
           begin_postings(db, at->written_height, at);
}

int sql_position_load(struct sql_database *db, const struct sql_source *source,
                      struct sql_position *out)
{
    *out = (struct sql_position){0};
    return sql_run(db, db->driver->begin, NULL, 0) &&
           create_or_check(db, source->chain_id, source->chain_name) &&
           lock(db, out) && create_postings(db, source->tip_height) &&
           sql_run(db, SQL_CREATE_ASSET_LABELS, NULL, 0) && rewind_tables(db) &&
           load_postings(db, source->postings_height, out) &&
           (out->next_height < out->written_height ||
            sql_query(db,
                      "SELECT id FROM blocks WHERE height = "
                      "(SELECT next_height - 1 FROM indexed_chain)",
                      out->parent)) &&
           sql_position_commit(db, out);
}
