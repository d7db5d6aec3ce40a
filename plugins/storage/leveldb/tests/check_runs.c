/* SPDX-License-Identifier: Apache-2.0
 *
 * check_runs.c - rows in run files behave like all others, deleted ones free
 * their space, and damage is found. VT_TEST_SEEDS=N runs more seeds.
 */
#include <vt/plugin.h>

#include "base/bytes.h"
#include "conform/st_model.h"
#include "support/store.h"
#include "unit/suite.h"

#include <fcntl.h>
#include <glob.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <unistd.h>

extern const struct vt_plugin leveldb_LTX_vt_plugin_v1;

#define VALUE_LEN 500u
#define VALUE_MAX 1200000u
#define SPACE 3u

static struct store s;
static struct vt_model model;
static struct vt_rng rng;

static void configure(struct store *store, const char *run_size)
{
    const struct vt_plugin *plugin = &leveldb_LTX_vt_plugin_v1;

    store_init(store, "storage.leveldb", plugin->keys,
               VT_AT(struct vt_iface, plugin->ifaces, 0)->table);
    store_set(store, "run_size", run_size);
}

static void setup(void)
{
    configure(&s, "64KiB");
    ck_assert_int_eq(store_open(&s), VT_OK);
    vt_rng_init(&rng, 1);
}

static void teardown(void)
{
    vt_model_clear(&model);
    store_fini(&s);
}

static void reopen(void)
{
    store_close(&s);
    ck_assert_msg(store_open(&s) == VT_OK, "%s", s.err.text);
}

/* ---- the store and its model --------------------------------------------- */

/* A ninth byte makes a key that sorts between two of the usual ones. */
static struct vt_view key_of(uint64_t number, size_t len)
{
    static uint8_t key[9];

    vt_put_u64be(key, number);
    return vt_view_of(key, len);
}

static void put(struct vt_db_tx *tx, uint32_t space, struct vt_view key,
                size_t len)
{
    static uint8_t bytes[VALUE_MAX];

    vt_rng_fill(&rng, bytes, len);
    vt_model_put(&model, space, key, vt_view_of(bytes, len));
    ck_assert(s.table->put(tx, space, key, vt_view_of(bytes, len)) == VT_OK);
}

static void del(struct vt_db_tx *tx, uint32_t space, struct vt_view key)
{
    vt_model_del(&model, space, key);
    ck_assert(s.table->del(tx, space, key) == VT_OK);
}

static void commit(struct vt_db_tx *tx)
{
    ck_assert_msg(store_commit(&s, tx, 0) == VT_OK, "%s", s.err.text);
}

static void append(uint64_t from, uint64_t count)
{
    struct vt_db_tx *tx = store_begin(&s, VT_TX_RW);

    for (uint64_t i = from; i < from + count; i++) {
        put(tx, SPACE, key_of(i, 8), VALUE_LEN);
    }
    commit(tx);
}

/* Deletes all but each `kept`th key; with 0, all. */
static void thin_out(uint64_t from, uint64_t count, uint64_t kept)
{
    struct vt_db_tx *tx = store_begin(&s, VT_TX_RW);

    for (uint64_t i = from; i < from + count; i++) {
        if (kept == 0 || i % kept != 0) {
            del(tx, SPACE, key_of(i, 8));
        }
    }
    commit(tx);
}

/* Ends the transaction. */
static void require_equal(const struct vt_model *m, struct vt_db_tx *tx)
{
    const char *wrong = vt_model_compare(m, s.table, tx);

    ck_assert_msg(wrong == NULL, "%s", wrong);
    s.table->abort(tx);
}

static void require_model(void)
{
    require_equal(&model, store_begin(&s, VT_TX_RO));
}

struct files {
    size_t count;
    off_t bytes;
    char first[256];
};

static struct files run_files(void)
{
    struct files files = {0};
    glob_t found = {0};
    struct stat st;

    (void)snprintf(files.first, sizeof files.first, "%s/*.run", s.dir);
    (void)glob(files.first, 0, NULL, &found);
    for (; files.count < found.gl_pathc; files.count++) {
        ck_assert_int_eq(stat(found.gl_pathv[files.count], &st), 0);
        files.bytes += st.st_size;
    }
    if (files.count > 0) {
        (void)snprintf(files.first, sizeof files.first, "%s",
                       found.gl_pathv[0]);
    }
    globfree(&found);
    return files;
}

/* ---- random histories ---------------------------------------------------- */

#define KEYS 1500u

static uint64_t below(uint64_t n)
{
    return vt_rng_below(&rng, n);
}

static void change_something(struct vt_db_tx *tx)
{
    static const uint32_t spaces[] = {0, SPACE, SPACE, SPACE, 254};
    const uint32_t space = spaces[below(5)];
    const uint64_t kind = below(8);
    const uint64_t gap = 1 + below(3);
    const size_t key_len = below(12) == 0 ? 9 : 8;
    uint64_t number = below(KEYS);

    for (uint64_t left = kind < 6 ? below(160) : 3; left > 0; left--) {
        const struct vt_view key = key_of(number, key_len);

        if (kind >= 3 && kind < 7) {
            del(tx, space, key);
        } else {
            put(tx, space, key, below(400) == 0 ? 0 : 1 + below(1200));
        }
        number = kind < 6 ? number + gap : below(KEYS);
    }
}

/* The position is that of a row of the space, or one beyond either end. */
static void require_at(vt_status status, struct vt_view k, struct vt_view v,
                       long at, long first, long end)
{
    ck_assert_int_eq(status, at >= first && at < end ? VT_OK : VT_E_NOTFOUND);
    ck_assert(status != VT_OK || (vt_view_eq(k, model.rows[at].key) &&
                                  vt_view_eq(v, model.rows[at].val)));
}

static void wander(struct vt_db_tx *tx, uint32_t space)
{
    const struct vt_view none = {NULL, 0};
    const long first = (long)vt_model_seek(&model, space, none);
    const long end = (long)vt_model_seek(&model, space + 1, none);
    const struct vt_view key = key_of(below(KEYS + 900), 8);
    const struct vt_model_row *row = vt_model_get(&model, space, key);
    long at = (long)vt_model_seek(&model, space, key);
    struct vt_view k = none;
    struct vt_view v = none;
    struct vt_db_cursor *cur;
    vt_status status;
    int dir = -1;

    ck_assert_int_eq(s.table->get(tx, space, key, &v),
                     row != NULL ? VT_OK : VT_E_NOTFOUND);
    ck_assert_int_eq(s.table->cursor(tx, space, &cur), VT_OK);
    status = s.table->seek(cur, key, &k, &v);
    for (int i = 0; i < 40; i++) {
        require_at(status, k, v, at, first, end);
        dir = below(5) == 0 ? -dir : dir;
        at += at + dir >= first - 1 && at + dir <= end ? dir : 0;
        status = s.table->step(cur, dir, &k, &v);
    }
    s.table->cursor_close(cur);
}

static void change_and_look(void)
{
    struct vt_db_tx *tx = store_begin(&s, VT_TX_RW);

    for (uint64_t left = 1 + below(4); left > 0; left--) {
        change_something(tx);
    }
    commit(tx);
    tx = store_begin(&s, VT_TX_RO);
    for (int i = 0; i < 4; i++) {
        wander(tx, SPACE);
    }
    wander(tx, 0);
    wander(tx, 254);
    s.table->abort(tx);
}

START_TEST(it_equals_a_sorted_array_at_every_commit)
{
    size_t most_files = 0;

    vt_rng_init(&rng, (uint64_t)_i);
    for (int round = 0; round < 6; round++) {
        struct vt_db_tx *old = store_begin(&s, VT_TX_RO);
        struct vt_model before;

        vt_model_copy(&before, &model);
        for (int i = 0; i < 8; i++) {
            change_and_look();
        }
        require_equal(&before, old);
        vt_model_clear(&before);
        if (below(2) == 0) {
            reopen();
        }
        require_model();
        most_files += run_files().count;
    }
    ck_assert_uint_gt(most_files, 0);
    ck_assert_int_eq(s.table->verify(s.db, 1, &s.err), VT_OK);
}
END_TEST

/* ---- what goes where ----------------------------------------------------- */

START_TEST(deleted_rows_free_their_space_and_small_runs_merge)
{
    append(0, 2000);
    ck_assert_int_gt(run_files().bytes, 2000 * VALUE_LEN);
    ck_assert_uint_eq(run_files().count, 16);
    thin_out(0, 2000, 10);
    ck_assert_int_lt(run_files().bytes, 200 * VALUE_LEN * 11 / 10);
    ck_assert_uint_eq(run_files().count, 2);
    require_model();
    thin_out(0, 2000, 0);
    ck_assert_uint_eq(run_files().count, 0);
    require_model();
}
END_TEST

START_TEST(a_few_deletions_and_new_keys_rewrite_nothing)
{
    struct vt_db_tx *tx;
    struct files before;

    append(0, 100);
    before = run_files();
    thin_out(10, 20, 0);
    tx = store_begin(&s, VT_TX_RW);
    for (uint64_t i = 0; i < 99; i++) {
        put(tx, SPACE, key_of(i, 9), VALUE_LEN);
    }
    commit(tx);
    reopen();
    ck_assert_str_eq(run_files().first, before.first);
    ck_assert_int_eq(run_files().bytes, before.bytes);
    require_model();
}
END_TEST

/* A restore writes two ranges and the row between them in one sequence. */
START_TEST(an_empty_row_keeps_two_ranges_open_for_appending)
{
    struct vt_db_tx *tx = store_begin(&s, VT_TX_RW);

    for (uint64_t i = 0; i < 81; i++) {
        put(tx, SPACE, key_of(i < 40 ? i : 5000 + i, 8),
            i == 40 ? 0 : VALUE_LEN);
    }
    commit(tx);
    tx = store_begin(&s, VT_TX_RW);
    for (uint64_t i = 0; i < 80; i++) {
        put(tx, SPACE, key_of(i < 40 ? 100 + i : 6000 + i, 8), VALUE_LEN);
    }
    commit(tx);
    ck_assert_uint_eq(run_files().count, 4);
    ck_assert_int_gt(run_files().bytes, 160 * VALUE_LEN);
    require_model();
}
END_TEST

START_TEST(a_reader_keeps_a_retired_file_until_it_ends)
{
    struct vt_model before;
    struct vt_db_tx *old;

    append(0, 100);
    old = store_begin(&s, VT_TX_RO);
    vt_model_copy(&before, &model);
    thin_out(0, 100, 0);
    ck_assert_uint_eq(run_files().count, 1);
    require_equal(&before, old);
    ck_assert_uint_eq(run_files().count, 0);
    vt_model_clear(&before);
}
END_TEST

START_TEST(without_a_run_size_old_runs_are_read_and_emptied)
{
    struct store other;

    append(0, 100);
    configure(&other, "0");
    s.cfg = other.cfg;
    reopen();
    append(100, 100);
    thin_out(0, 100, 2);
    ck_assert_uint_eq(run_files().count, 1);
    ck_assert_int_lt(run_files().bytes, 60 * VALUE_LEN);
    require_model();
    store_fini(&other);
}
END_TEST

START_TEST(rows_of_any_size_may_span_the_writes_of_a_file)
{
    struct vt_db_tx *tx;
    struct store other;

    configure(&other, "4MiB");
    s.cfg = other.cfg;
    reopen();
    tx = store_begin(&s, VT_TX_RW);
    for (size_t i = 1; i <= 2000; i++) {
        put(tx, SPACE, key_of(i, 8), i == 1200 ? VALUE_MAX : i);
    }
    commit(tx);
    ck_assert_uint_eq(run_files().count, 1);
    ck_assert_int_gt(run_files().bytes, 2000000 + VALUE_MAX);
    require_model();
    store_fini(&other);
}
END_TEST

START_TEST(more_runs_than_descriptors_are_read)
{
    struct rlimit old;
    struct rlimit few;

    append(0, 8000);
    reopen();
    ck_assert_int_eq(getrlimit(RLIMIT_NOFILE, &old), 0);
    few = (struct rlimit){40, old.rlim_max};
    ck_assert_uint_gt(run_files().count, few.rlim_cur);
    ck_assert_int_eq(setrlimit(RLIMIT_NOFILE, &few), 0);
    require_model();
    ck_assert_int_eq(setrlimit(RLIMIT_NOFILE, &old), 0);
}
END_TEST

/* ---- failures ------------------------------------------------------------ */

static void flip(const char *path, off_t offset, uint8_t bit)
{
    const int fd = open(path, O_RDWR);
    uint8_t byte;

    ck_assert_int_eq(pread(fd, &byte, 1, offset), 1);
    byte ^= bit;
    ck_assert_int_eq(pwrite(fd, &byte, 1, offset), 1);
    (void)close(fd);
}

/* Returns how many rows failed. None may be wrong or absent instead. */
static size_t count_unreadable(void)
{
    struct vt_db_tx *tx = store_begin(&s, VT_TX_RO);
    size_t count = 0;

    for (size_t i = 0; i < model.count; i++) {
        struct vt_view v;
        const vt_status status = s.table->get(tx, SPACE, model.rows[i].key, &v);

        ck_assert(status == VT_E_CORRUPT ||
                  (status == VT_OK && vt_view_eq(v, model.rows[i].val)));
        count += status != VT_OK;
    }
    s.table->abort(tx);
    return count;
}

START_TEST(every_flipped_bit_is_found_and_named)
{
    struct files files;

    append(0, 20);
    files = run_files();
    for (int i = 0; i < 40; i++) {
        const off_t at = i % 2 == 0 ? (off_t)below((uint64_t)files.bytes)
                                    : files.bytes - 1 - (off_t)below(70);
        const uint8_t bit = (uint8_t)(1u << below(8));

        flip(files.first, at, bit);
        reopen();
        ck_assert_uint_gt(count_unreadable(), 0);
        ck_assert_int_eq(s.table->verify(s.db, 1, &s.err), VT_E_CORRUPT);
        ck_assert_ptr_nonnull(strstr(s.err.text, "000001.run: damaged at"));
        flip(files.first, at, bit);
    }
    require_model();
}
END_TEST

START_TEST(a_damaged_run_is_not_rewritten)
{
    struct vt_db_tx *tx;

    append(0, 100);
    flip(run_files().first, 40000, 1);
    tx = store_begin(&s, VT_TX_RW);
    for (uint64_t i = 0; i < 50; i++) {
        ck_assert_int_eq(s.table->del(tx, SPACE, key_of(i, 8)), VT_OK);
    }
    ck_assert_int_eq(store_commit(&s, tx, 0), VT_E_CORRUPT);
    ck_assert_uint_eq(run_files().count, 1);
    flip(run_files().first, 40000, 1);
    require_model();
}
END_TEST

START_TEST(a_cut_or_missing_run_is_damage_and_a_stray_one_is_deleted)
{
    char stray[256];

    append(0, 100);
    store_close(&s);
    (void)snprintf(stray, sizeof stray, "%s/000002.run", s.dir);
    (void)close(creat(stray, 0644));
    reopen();
    ck_assert_uint_eq(run_files().count, 1);
    store_close(&s);
    ck_assert_int_eq(truncate(run_files().first, 1000), 0);
    ck_assert_int_eq(store_open(&s), VT_E_CORRUPT);
    ck_assert_ptr_nonnull(strstr(s.err.text, "its size is wrong"));
    ck_assert_int_eq(unlink(run_files().first), 0);
    ck_assert_int_eq(store_open(&s), VT_E_CORRUPT);
    ck_assert_ptr_nonnull(strstr(s.err.text, "the file is missing"));
}
END_TEST

START_TEST(a_run_that_cannot_be_written_loses_nothing)
{
    struct vt_db_tx *tx;
    struct rlimit old;
    struct rlimit small;
    vt_status status;

    append(0, 100);
    tx = store_begin(&s, VT_TX_RW);
    for (uint64_t i = 0; i < 30; i++) {
        ck_assert_int_eq(s.table->del(tx, SPACE, key_of(i, 8)), VT_OK);
    }
    (void)signal(SIGXFSZ, SIG_IGN);
    ck_assert_int_eq(getrlimit(RLIMIT_FSIZE, &old), 0);
    small = (struct rlimit){20000, old.rlim_max};
    ck_assert_int_eq(setrlimit(RLIMIT_FSIZE, &small), 0);
    status = store_commit(&s, tx, 0);
    (void)setrlimit(RLIMIT_FSIZE, &old);
    ck_assert_int_eq(status, VT_E_IO);
    ck_assert_uint_eq(run_files().count, 1);
    require_model();
    reopen();
    require_model();
}
END_TEST

int main(void)
{
    const TTest *const tests[] = {
        deleted_rows_free_their_space_and_small_runs_merge,
        a_few_deletions_and_new_keys_rewrite_nothing,
        an_empty_row_keeps_two_ranges_open_for_appending,
        a_reader_keeps_a_retired_file_until_it_ends,
        without_a_run_size_old_runs_are_read_and_emptied,
        rows_of_any_size_may_span_the_writes_of_a_file,
        more_runs_than_descriptors_are_read,
        every_flipped_bit_is_found_and_named,
        a_damaged_run_is_not_rewritten,
        a_cut_or_missing_run_is_damage_and_a_stray_one_is_deleted,
        a_run_that_cannot_be_written_loses_nothing};
    const char *seeds = getenv("VT_TEST_SEEDS");
    Suite *suite = suite_create("runs");
    TCase *tcase = tcase_create("runs");

    tcase_set_timeout(tcase, 120);
    tcase_add_checked_fixture(tcase, setup, teardown);
    tcase_add_loop_test(tcase, it_equals_a_sorted_array_at_every_commit, 0,
                        seeds == NULL ? 10 : (int)strtol(seeds, NULL, 10));
    for (size_t i = 0; i < sizeof tests / sizeof tests[0]; i++) {
        tcase_add_test(tcase, tests[i]);
    }
    suite_add_tcase(suite, tcase);
    return vt_suite_run(suite);
}
