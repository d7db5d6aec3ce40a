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

int sql_read_height(struct sql_database *db, const char *statement,
                    uint64_t *out)
{
    char value[SQL_VALUE_SIZE];

    if (!sql_query(db, statement, value)) {
        return 0;
    }
    *out = strtoull(value, NULL, 10);
    return value[0] != '\0' || sql_fail(db, "a table of the position is empty");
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
    return sql_read_height(db, "SELECT next_height FROM indexed_chain",
                           &out->written_height) &&
           read_postings_position(db, out);
}

/* SQLite has no SELECT FOR UPDATE, but this works in both databases. */
static int lock(struct sql_database *db, struct sql_position *out)
{
    return sql_read_height(db,
                           "UPDATE indexed_chain SET next_height = next_height "
                           "RETURNING next_height",
                           &out->written_height);
}

int sql_position_begin(struct sql_database *db, int is_durable,
                       struct sql_position *out)
{
    db->is_durable = is_durable;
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
           SQL_RUN(db, "UPDATE indexed_storage SET next_height = $1", next) &&
           (!position->has_postings ||
            SQL_RUN(db, "UPDATE indexed_postings SET next_height = $1",
                    text_of((int64_t)position->next_height, next))) &&
           (position->newest_id[0] == '\0' ||
            SQL_RUN(db,
                    "UPDATE indexed_blocks SET newest_height = $1, "
                    "newest_id = $2 WHERE newest_height < $1",
                    text_of((int64_t)position->newest_height, next),
                    position->newest_id)) &&
           sql_query(db, "COMMIT", unused);
}

/* ---- the history --------------------------------------------------------- */

/* What is no id stays zero, which stands for an unknown block. */
static void read_id(const char *text, uint8_t out[32])
{
    const int is_id = strspn(text, "0123456789abcdef") == 64;

    for (size_t i = 0; i < 32; i++) {
        char digits[3] = "0";

        if (is_id) {
            memcpy(digits, text + 2 * i, 2);
        }
        out[i] = (uint8_t)strtoul(digits, NULL, 16);
    }
}

int sql_position_compare(struct sql_database *db, uint64_t height,
                         const char *chain_id, const char *stored_id)
{
    db->is_stale = chain_id[0] != '\0' && stored_id[0] != '\0' &&
                   strcmp(chain_id, stored_id) != 0;
    db->fork.is_found = db->is_stale;
    if (db->is_stale) {
        db->fork.height = height;
        read_id(chain_id, db->fork.chain_block);
        read_id(stored_id, db->fork.index_block);
    }
    return !db->is_stale ||
           sql_fail(db,
                    "fork at height %" PRIu64 ": chain %.64s, index %.64s; "
                    "rebuild with `UPDATE indexed_chain SET next_height = 0`",
                    height, chain_id, stored_id);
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

/* Running totals continue from the block before the position. */
static int check_rewind(struct sql_database *db)
{
    char first[SQL_VALUE_SIZE];

    return sql_query(db,
                     "SELECT first_height FROM indexed_blocks, indexed_chain "
                     "WHERE next_height BETWEEN 1 AND first_height",
                     first) &&
           (first[0] == '\0' ||
            sql_fail(db,
                     "the retention has deleted the blocks below %.20s, so the "
                     "position must be above that; rebuild with "
                     "`UPDATE indexed_chain SET next_height = 0`",
                     first));
}

/* A rewind is right only on the same history, where each deleted balance
 * returns. So the newest block is remembered until the index starts over. */
static int load_newest(struct sql_database *db, struct sql_position *at)
{
    static const char *const statements[] = {
        ("INSERT INTO indexed_blocks SELECT 0, -1, '' "
         "WHERE NOT EXISTS (SELECT 1 FROM indexed_blocks)"),
        ("UPDATE indexed_blocks SET newest_height = b.height, newest_id = b.id "
         "FROM (SELECT height, id FROM blocks ORDER BY height DESC LIMIT 1) b "
         "WHERE b.height >= newest_height"),
        ("UPDATE indexed_blocks SET first_height = 0, newest_height = -1, "
         "newest_id = '' WHERE (SELECT next_height FROM indexed_chain) = 0"),
        NULL};

    return run_each(db, statements) &&
           sql_query(db, "SELECT newest_id FROM indexed_blocks",
                     at->newest_id) &&
           (at->newest_id[0] == '\0' ||
            sql_read_height(db, "SELECT newest_height FROM indexed_blocks",
                            &at->newest_height));
}

static int find_block_id(struct sql_database *db, const struct sql_position *at,
                         uint64_t height, char id[SQL_VALUE_SIZE])
{
    char text[HEIGHT_SIZE];

    if (at->newest_id[0] == '\0' || at->newest_height == height) {
        (void)snprintf(id, SQL_VALUE_SIZE, "%s", at->newest_id);
        return 1;
    }
    return sql_query_with(db, "SELECT id FROM blocks WHERE height = $1",
                          text_of((int64_t)height, text), id);
}

/* No next block would reveal a fork while the chain is not past the index. */
static int check_tip(struct sql_database *db, const struct sql_source *source,
                     const struct sql_position *at)
{
    char id[SQL_VALUE_SIZE];

    return find_block_id(db, at, source->tip_height, id) &&
           sql_position_compare(db, source->tip_height, source->tip_id, id);
}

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

/* Blocks that release 0.2.0 wrote lack their changes of storage, and a rewind
 * may bring missing ones. Either way they are complete from the position on. */
static int load_storage(struct sql_database *db)
{
    static const char *const schema[] = {SQL_STORAGE_SCHEMA};
    static const char *const statements[] = {
        DELETE_AHEAD("storage_changes"),
        ("UPDATE indexed_storage SET first_height = c.next_height "
         "FROM indexed_chain c WHERE first_height > c.next_height OR "
         "indexed_storage.next_height < c.next_height"),
        NULL};
    char exists[SQL_VALUE_SIZE];

    return sql_run(db, SQL_CREATE_STORAGE_POSITION, NULL, 0) &&
           sql_query(db, "SELECT 1 FROM indexed_storage", exists) &&
           (exists[0] != '\0' || run_each(db, schema)) &&
           run_each(db, statements);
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

static int load_postings(struct sql_database *db,
                         const struct sql_source *source,
                         struct sql_position *at)
{
    /* An empty index needs all blocks anyway, so it gets their postings too. */
    const uint64_t source_height = larger(
        source->first_height, source->fills_gaps && at->written_height == 0
                                  ? 0
                                  : source->postings_height);
    char text[HEIGHT_SIZE];
    uint64_t rebuilt;
    uint64_t kept;

    if (!read_postings_position(db, at) ||
        !sql_read_height(db, "SELECT first_height FROM indexed_postings",
                         &at->postings_height) ||
        !sql_read_height(db, "SELECT rebuilt_height FROM indexed_postings",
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

/* SQLite syncs nothing for a transaction that changes no page, so earlier
 * commits would not become durable. The commit sets this value again. */
static int force_write(struct sql_database *db)
{
    return sql_run(db,
                   "UPDATE indexed_chain SET stored_height = stored_height + 1",
                   NULL, 0);
}

int sql_position_load(struct sql_database *db, const struct sql_source *source,
                      struct sql_position *out)
{
    *out = (struct sql_position){0};
    return sql_run(db, db->driver->begin, NULL, 0) &&
           create_or_check(db, source->chain_id, source->chain_name) &&
           lock(db, out) && create_postings(db, source->tip_height) &&
           sql_run(db, SQL_CREATE_ASSET_LABELS, NULL, 0) &&
           sql_run(db, SQL_CREATE_BLOCKS_POSITION, NULL, 0) &&
           check_rewind(db) && load_newest(db, out) &&
           check_tip(db, source, out) && rewind_tables(db) &&
           load_storage(db) && load_postings(db, source, out) &&
           (out->next_height == 0 ||
            find_block_id(db, out, out->next_height - 1, out->parent)) &&
           force_write(db) && sql_position_commit(db, out);
}
