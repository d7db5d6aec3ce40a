/* SPDX-License-Identifier: Apache-2.0
 *
 * check_position.c - the durability of the position in SQLite.
 */
#include "../position.h"
#include "unit/suite.h"

#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

/* Returns the size of the write-ahead log afterwards. */
static off_t load(struct sql_database *db)
{
    const struct sql_source source = {
        .chain_id = "01", .chain_name = "main", .tip_id = ""};
    struct sql_position position;
    struct stat log;
    char path[64];

    ck_assert_msg(sql_position_load(db, &source, &position), "%s", db->error);
    (void)snprintf(path, sizeof path, "%s-wal", db->location);
    ck_assert_int_eq(stat(path, &log), 0);
    return log.st_size;
}

/* SQLite syncs its log only for a commit that adds to it. */
START_TEST(loading_an_unchanged_position_writes_to_the_log)
{
    static const struct sv_worker worker;
    const struct sql_position fifth = {
        .next_height = 5, .written_height = 5, .has_postings = 1};
    char path[] = "position-XXXXXX";
    struct sql_database db = {
        .driver = &sql_sqlite, .worker = &worker, .location = path};
    struct sql_position unused;
    uint64_t stored;
    off_t size;

    ck_assert_int_eq(close(mkstemp(path)), 0);
    ck_assert(db.driver->open(&db));
    (void)load(&db);
    ck_assert(sql_position_begin(&db, 0, &unused) &&
              sql_position_commit(&db, &fifth));
    size = load(&db);
    ck_assert_int_gt(load(&db), size);
    ck_assert(sql_read_height(&db, "SELECT stored_height FROM indexed_chain",
                              &stored));
    ck_assert_uint_eq(stored, 4);
    sql_close(&db);
    ck_assert_int_eq(unlink(path), 0);
}
END_TEST

int main(void)
{
    const TTest *const tests[] = {
        loading_an_unchanged_position_writes_to_the_log};
    Suite *suite = suite_create("sql position");

    VT_SUITE_ADD(suite, "position", tests);
    return vt_suite_run(suite);
}
