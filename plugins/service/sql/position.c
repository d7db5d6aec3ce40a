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

int sql_position_peek(struct sql_database *db, uint64_t *out)
{
    return read_height(db, "SELECT next_height FROM indexed_chain", out);
}

/* SQLite has no SELECT FOR UPDATE, but this works in both databases. */
static int lock(struct sql_database *db, uint64_t *out)
{
    return read_height(db,
                       "UPDATE indexed_chain SET next_height = next_height "
                       "RETURNING next_height",
                       out);
}

int sql_position_begin(struct sql_database *db, uint64_t *out)
{
    return sql_run(db, db->driver->begin, NULL, 0) && lock(db, out);
}

int sql_position_commit(struct sql_database *db, uint64_t next_height)
{
    char next[HEIGHT_SIZE];
    char stored[HEIGHT_SIZE];
    char unused[SQL_VALUE_SIZE];

    (void)snprintf(next, sizeof next, "%" PRIu64, next_height);
    (void)snprintf(stored, sizeof stored, "%" PRId64, (int64_t)next_height - 1);
    return SQL_RUN(db,
                   "UPDATE indexed_chain SET next_height = $1, "
                   "stored_height = $2",
                   next, stored) &&
           sql_query(db, "COMMIT", unused);
}

static int create_tables(struct sql_database *db, const char *chain_id,
                         const char *chain_name)
{
    for (const char *const *s = db->driver->schema; *s != NULL; s++) {
        if (!sql_run(db, *s, NULL, 0)) {
            return 0;
        }
    }
    return SQL_RUN(db, "INSERT INTO indexed_chain VALUES ($1, $2, $3, 0, -1)",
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

#define DELETE_AHEAD(table)                                                    \
    ("DELETE FROM " table                                                      \
     " WHERE height >= (SELECT next_height FROM indexed_chain)")

/* A deleted balance or asset returns with the block that last changed it. */
static int rewind_tables(struct sql_database *db)
{
    static const char *const statements[] = {
        DELETE_AHEAD("blocks"),   DELETE_AHEAD("transactions"),
        DELETE_AHEAD("history"),  DELETE_AHEAD("events"),
        DELETE_AHEAD("balances"), DELETE_AHEAD("assets"),
        DELETE_AHEAD("totals")};
    char was_moved[SQL_VALUE_SIZE];
    int ok = sql_query(
        db, "SELECT 1 FROM indexed_chain WHERE next_height <= stored_height",
        was_moved);

    for (size_t i = 0; i < sizeof statements / sizeof *statements; i++) {
        ok =
            ok && (was_moved[0] == '\0' || sql_run(db, statements[i], NULL, 0));
    }
    return ok;
}

int sql_position_load(struct sql_database *db, const char *chain_id,
                      const char *chain_name, struct sql_position *out)
{
    return sql_run(db, db->driver->begin, NULL, 0) &&
           create_or_check(db, chain_id, chain_name) &&
           lock(db, &out->next_height) && rewind_tables(db) &&
           sql_query(db,
                     "SELECT id FROM blocks WHERE height = "
                     "(SELECT next_height - 1 FROM indexed_chain)",
                     out->parent) &&
           sql_position_commit(db, out->next_height);
}
