/* SPDX-License-Identifier: Apache-2.0
 *
 * check_backup.c - seeded properties of backup files: each one gives back the
 * records that the stores had, and no change to a file goes unnoticed.
 */
#include "base/bytes.h"
#include "base/file.h"
#include "base/rng.h"
#include "base/status.h"
#include "cli/backup/view.h"
#include "cli/backup/writer.h"
#include "node/disk.h"
#include "sim/disk.h"
#include "unit/suite.h"

#include <unistd.h>

#define KEYS 200u
#define ROUNDS (VT_SERIES_MAX + 2u)
#define LARGE 70000u /* a few such values fill a page */

static const uint32_t spaces[] = {1, 15, VT_DUMP_STATE + 5};
#define SPACES (sizeof spaces / sizeof spaces[0])

/* A value is made from its version; 0 is no record. */
struct model {
    uint32_t version[SPACES][KEYS];
};

static struct vt_sim_disk *disks[2];
static struct vt_store_set live;
static struct vt_rng rng;
static char dir[64];

static void set_up(uint64_t seed)
{
    (void)snprintf(dir, sizeof dir, "check-backup-XXXXXX");
    ck_assert_ptr_nonnull(mkdtemp(dir));
    vt_rng_init(&rng, seed);
    disks[0] = vt_sim_disk_new(NULL);
    disks[1] = vt_sim_disk_new(NULL);
    for (uint32_t i = 0; i < VT_STORE_COUNT; i++) {
        live.at[i] = (struct vt_store){&vt_sim_disk_table,
                                       vt_sim_disk_db(disks[i != 0])};
    }
}

static void tear_down(void)
{
    vt_sim_disk_free(disks[0]);
    vt_sim_disk_free(disks[1]);
    vt_dir_remove(dir);
}

/* Keys ascend with their number, and every other one is a prefix of the next.
 */
static struct vt_view key_of(uint32_t number, uint8_t out[2])
{
    out[0] = (uint8_t)(number / 2);
    out[1] = 0;
    return vt_view_of(out, 1 + number % 2);
}

static struct vt_view value_of(uint32_t version)
{
    static uint8_t bytes[LARGE];
    const size_t len = version % 16 == 0 ? LARGE : version % 40;

    memset(bytes, (int)(version >> 8), len);
    return vt_view_of(bytes, len);
}

static void set(struct model *model, size_t s, uint32_t number,
                uint32_t version)
{
    const struct vt_store *store = &live.at[spaces[s] >= VT_DUMP_STATE];
    const uint32_t space = spaces[s] % VT_DUMP_STATE;
    struct vt_db_tx *tx;
    uint8_t bytes[2];
    const struct vt_view key = key_of(number, bytes);

    model->version[s][number] = version;
    ck_assert(store->table->begin(store->db, VT_TX_RW, &tx, NULL) == VT_OK);
    ck_assert((version == 0 ? store->table->del(tx, space, key)
                            : store->table->put(tx, space, key,
                                                value_of(version))) == VT_OK);
    ck_assert(store->table->commit(tx, VT_COMMIT_SYNC, NULL) == VT_OK);
}

/* Runs of keys are written or deleted, as by blocks and by pruning. */
static void change_runs(struct model *model)
{
    for (unsigned run = 0; run < 4; run++) {
        const size_t s = (size_t)vt_rng_below(&rng, SPACES);
        const int deletes = vt_rng_chance(&rng, 1, 3);
        uint32_t number = (uint32_t)vt_rng_below(&rng, KEYS);

        for (uint64_t n = vt_rng_below(&rng, KEYS); n > 0 && number < KEYS;
             n--) {
            set(model, s, number++,
                deletes ? 0 : 1 + (uint32_t)vt_rng_below(&rng, 65535));
        }
    }
}

/* Returns the number of changes. */
static uint64_t back_up(void)
{
    const struct vt_backup_chain chain = {.name = "main",
                                          .genesis = vt_view_str("[chain]")};
    struct vt_err err = VT_ERR_INIT;
    struct vt_backup_writer w;
    struct vt_dump dump;
    struct vt_diff diff = {.read = vt_diff_read_dump, .source = &dump};

    ck_assert(vt_dump_begin(&dump, &live, &err) == VT_OK);
    ck_assert_msg(vt_backup_begin(&w, dir, "node1", 1, 0, &err) == VT_OK &&
                      vt_backup_add(&w, &chain, &diff, &err) == VT_OK &&
                      vt_backup_commit(&w, &err) == VT_OK,
                  "%s", err.text);
    vt_backup_fini(&w);
    vt_dump_end(&dump);
    return diff.changes;
}

static int space_is(const struct vt_store *store, uint32_t space,
                    const uint32_t *versions)
{
    const struct vt_storage *table = store->table;
    struct vt_db_cursor *cur;
    struct vt_db_tx *tx;
    struct vt_view key;
    struct vt_view value;
    vt_status status;
    int is_same = 1;

    ck_assert(table->begin(store->db, VT_TX_RO, &tx, NULL) == VT_OK);
    ck_assert(table->cursor(tx, space, &cur) == VT_OK);
    status = table->seek(cur, vt_view_of(NULL, 0), &key, &value);
    for (uint32_t number = 0; number < KEYS; number++) {
        uint8_t bytes[2];
        struct vt_view got;
        const vt_status found =
            table->get(tx, space, key_of(number, bytes), &got);

        if (versions[number] == 0) {
            is_same &= found == VT_E_NOTFOUND;
            continue;
        }
        is_same &= found == VT_OK && status == VT_OK &&
                   vt_view_eq(key, key_of(number, bytes)) &&
                   vt_view_eq(value, got) &&
                   vt_view_eq(got, value_of(versions[number]));
        status = table->step(cur, 1, &key, &value);
    }
    table->cursor_close(cur);
    table->abort(tx);
    return is_same && status == VT_E_NOTFOUND;
}

static void expect_backup(uint64_t number, const struct model *model)
{
    struct vt_err err = VT_ERR_INIT;
    struct vt_backup_view *view;
    struct vt_store_set stores;
    struct vt_series series;

    ck_assert(vt_series_open(dir, number, &series, &err) == VT_OK);
    ck_assert_uint_eq(series.count, (number - 1) % VT_SERIES_MAX + 1);
    view = vt_backup_view_new(&series, "main", &stores);
    for (size_t s = 0; s < SPACES; s++) {
        ck_assert_msg(space_is(&stores.at[spaces[s] >= VT_DUMP_STATE],
                               spaces[s] % VT_DUMP_STATE, model->version[s]),
                      "backup %u, space %u", (unsigned)number, spaces[s]);
    }
    vt_backup_view_free(view);
    vt_series_close(&series);
}

START_TEST(each_backup_gives_back_its_records)
{
    static struct model models[ROUNDS + 1];

    set_up(1);
    for (size_t i = 1; i <= ROUNDS; i++) {
        models[i] = models[i - 1];
        change_runs(&models[i]);
        (void)back_up();
    }
    for (size_t i = 1; i <= ROUNDS; i++) {
        expect_backup(i, &models[i]);
    }
    tear_down();
}
END_TEST

START_TEST(only_changes_are_stored)
{
    static struct model model;

    set_up(2);
    for (uint32_t number = 0; number < KEYS; number++) {
        set(&model, 0, number, 1 + number);
    }
    ck_assert_uint_eq(back_up(), KEYS);
    ck_assert_uint_eq(back_up(), 0);
    set(&model, 0, 0, 0);
    set(&model, 0, KEYS / 2, 999);
    set(&model, 2, 7, 5);
    ck_assert_uint_eq(back_up(), 3);
    expect_backup(3, &model);
    tear_down();
}
END_TEST

static int is_whole(void)
{
    struct vt_err err = VT_ERR_INIT;
    struct vt_series series;
    vt_status status = vt_series_open(dir, 0, &series, &err);

    if (status == VT_OK) {
        struct vt_store_set stores;
        struct vt_backup_view *view =
            vt_backup_view_new(&series, "main", &stores);

        for (uint32_t i = 0; i < 2 && status == VT_OK; i++) {
            status = stores.at[i].table->verify(stores.at[i].db, 1, &err);
        }
        vt_backup_view_free(view);
    }
    vt_series_close(&series);
    ck_assert(status == VT_OK || strstr(err.text, ".vtb") != NULL);
    return status == VT_OK;
}

static void damage_each_byte(uint64_t number)
{
    struct vt_buf bytes = VT_BUF_INIT(1u << 20);
    char path[PATH_MAX];

    vt_backup_path(dir, number, path);
    ck_assert_int_eq(vt_file_read(path, &bytes), 0);
    for (size_t at = 0; at < bytes.len; at++) {
        const uint8_t flip = (uint8_t)(1 + vt_rng_below(&rng, 255));

        bytes.data[at] ^= flip;
        ck_assert(vt_file_write(path, &bytes, 0600, NULL) == VT_OK);
        ck_assert_msg(!is_whole(), "a change of byte %zu is not seen", at);
        bytes.data[at] ^= flip;
        ck_assert(truncate(path, (off_t)at) == 0);
        ck_assert_msg(!is_whole(), "a cut at byte %zu is not seen", at);
    }
    ck_assert(vt_file_write(path, &bytes, 0600, NULL) == VT_OK);
    ck_assert(is_whole());
    vt_buf_fini(&bytes);
}

START_TEST(any_damage_is_found_and_names_the_file)
{
    static struct model model;

    set_up(3);
    set(&model, 0, 1, 7);
    set(&model, 2, 1, 9);
    (void)back_up();
    set(&model, 0, 1, 0);
    (void)back_up();
    damage_each_byte(1);
    damage_each_byte(2);
    tear_down();
}
END_TEST

int main(void)
{
    const TTest *const tests[] = {each_backup_gives_back_its_records,
                                  only_changes_are_stored,
                                  any_damage_is_found_and_names_the_file};
    Suite *suite = suite_create("backup");

    VT_SUITE_ADD(suite, "files", tests);
    return vt_suite_run(suite);
}
