/* SPDX-License-Identifier: Apache-2.0
 *
 * The text of the statements; statements.h describes them.
 */
#include "statements.h"

/* A page of a cursor. Leaving out large values bounds its size. */
#define PAGE(rows, order)                                                      \
    "SELECT writer, number, "                                                  \
    "CASE WHEN octet_length(value) <= 8192 THEN value END, key "               \
    "FROM head LEFT JOIN (" rows " ORDER BY " order " LIMIT $4::bigint) page " \
    "ON true ORDER BY " order

#define IN_RANGE                                                               \
    "key >= $2::bytea AND key < $3::bytea AND version <= $1::bigint"

const char *const pg_statements[PG_STATEMENT_COUNT] = {
    [PG_BEGIN] = "BEGIN",
    [PG_COMMIT] = "COMMIT",
    [PG_EXISTS] = "SELECT count(to_regclass('head'))",
    [PG_LOCK] = "SELECT pg_advisory_lock($1::bigint)",
    [PG_AWAIT_UNLOCKED] = "SELECT pg_advisory_xact_lock($1::bigint)",
    /* A healthy commit waits for the standby too, but only for a moment. */
    [PG_LOCK_IS_STUCK] =
        "SELECT count(*) FROM pg_locks l, pg_stat_get_activity(l.pid) a, "
        "pg_database d WHERE l.locktype = 'advisory' AND l.granted "
        "AND l.database = d.oid AND d.datname = current_database() "
        "AND (l.classid::bigint << 32 | l.objid::bigint) = $1::bigint "
        "AND a.wait_event = 'SyncRep' AND (a.query_start < now() - "
        "current_setting('lock_timeout')::interval / 2) IS NOT FALSE",
    [PG_END_SESSIONS] =
        "SELECT pg_terminate_backend(pid) FROM pg_stat_get_activity(NULL) "
        "WHERE application_name = current_setting('application_name') "
        "AND pid <> pg_backend_pid()",
    [PG_IS_SYNCHRONOUS] =
        "SELECT current_setting('synchronous_standby_names') <> ''",
    [PG_HEAD] = "SELECT writer, number FROM head",
    [PG_CLAIM] = "UPDATE head SET writer = $1::bigint",
    [PG_CONFIRM] = "UPDATE head SET number = number RETURNING writer, number",
    [PG_RESTART] = "UPDATE head SET writer = $1::bigint, number = "
                   "greatest(number + 1, $2::bigint) RETURNING writer, number",
    /* The column refuses NULL, and that error aborts the whole pipeline. */
    [PG_ADVANCE] = "UPDATE head SET number = CASE WHEN writer = $1::bigint "
                   "AND number + 1 = $2::bigint THEN $2::bigint END",
    [PG_INSERT] = "WITH noted AS (INSERT INTO garbage "
                  "VALUES ($1::bigint, $2::bigint, $3::bytea[])) "
                  "INSERT INTO entries "
                  "SELECT $1::bigint, unnest($3::bytea[]), unnest($4::bytea[])",
    /* Each PG_INSERT adds one row of garbage and each of these takes four, so
     * a backlog shrinks. OFFSET keeps the planner from turning the lookups into
     * a join that reads the whole table. */
    [PG_COLLECT] =
        "WITH due AS (DELETE FROM garbage WHERE ctid = ANY (ARRAY("
        "SELECT ctid FROM garbage WHERE version <= $1::bigint "
        "ORDER BY version, part LIMIT 4)) RETURNING version, keys) "
        "DELETE FROM entries WHERE ctid = ANY (ARRAY("
        "SELECT unused.place FROM due, unnest(keys) written, LATERAL ("
        "SELECT e.ctid AS place FROM entries e "
        "WHERE e.key = written AND e.version <= due.version "
        "AND (e.version < due.version OR e.value IS NULL) OFFSET 0) unused))",
    [PG_GET] = "SELECT writer, number, (SELECT value FROM entries "
               "WHERE key = $2::bytea AND version <= $1::bigint "
               "ORDER BY version DESC LIMIT 1) FROM head",
    [PG_FORWARD] = PAGE("SELECT key, value FROM ("
                        "SELECT DISTINCT ON (key) key, value FROM entries "
                        "WHERE " IN_RANGE " ORDER BY key, version DESC) newest "
                        "WHERE value IS NOT NULL",
                        "key"),
    [PG_BACKWARD] = PAGE("SELECT key, value FROM entries e WHERE " IN_RANGE
                         " AND value IS NOT NULL AND version = ("
                         "SELECT max(version) FROM entries "
                         "WHERE key = e.key AND version <= $1::bigint)",
                         "key DESC"),
    [PG_READ_ALL] = "SELECT writer, number, (SELECT count(sha256(value)) "
                    "FROM entries WHERE key > '') FROM head"};

/* Hashes and signatures do not compress, and a value that fits into its row's
 * page is read with one lookup. */
const char *const pg_tables[] = {
    "CREATE TABLE head (writer bigint NOT NULL, number bigint NOT NULL)",
    "CREATE TABLE entries (version bigint NOT NULL, key bytea NOT NULL, "
    "value bytea) WITH (toast_tuple_target = 8160)",
    "ALTER TABLE entries ALTER value SET STORAGE EXTERNAL",
    "CREATE UNIQUE INDEX ON entries (key, version DESC)",
    "CREATE TABLE garbage (version bigint, part bigint, keys bytea[] NOT NULL, "
    "PRIMARY KEY (version, part)) WITH (toast_tuple_target = 8160)",
    "ALTER TABLE garbage ALTER keys SET STORAGE EXTERNAL",
    NULL};
