/* SPDX-License-Identifier: Apache-2.0
 *
 * check_backup.c - seeded properties of backup files: each one gives back the
 * records that the stores had, and no change to a file goes unnoticed.
 */
#include "base/bytes.h"
#include "base/file.h"
#include "base/rng.h"
#include "base/status.h"
#include "chain/driver/cut_parts.h"
#include "chain/file_dump.h"
#include "cli/backup/view.h"
#include "cli/backup/writer.h"
#include "node/disk.h"
#include "sim/disk.h"
#include "unit/suite.h"

#include <fcntl.h>
#include <sys/wait.h>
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
static struct vt_repository repository;

static void set_up(uint64_t seed)
{
    (void)snprintf(dir, sizeof dir, "check-backup-XXXXXX");
    ck_assert_ptr_nonnull(mkdtemp(dir));
    repository = (struct vt_repository){.name = dir};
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
    vt_repository_close(&repository);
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

static uint32_t fatal_space = UINT32_MAX;

/* The hosted files go on until the backup is killed. */
static vt_status read_hosted(struct vt_view after, struct vt_buf *page)
{
    const uint8_t key = after.len == 0 ? 1 : (uint8_t)(after.ptr[0] + 1);
    const struct vt_dump_record record = {.key = vt_view_of(&key, 1),
                                          .value = value_of(16)};

    if (key > VT_UPLOAD_PART / LARGE + 16) {
        _exit(0);
    }
    vt_buf_clear(page);
    return vt_dump_put(page, &record);
}

static vt_status read_or_die(void *source, uint32_t space, struct vt_view after,
                             struct vt_view guess, struct vt_buf *page,
                             struct vt_err *err)
{
    if (space == VT_DUMP_FILES) {
        return read_hosted(after, page);
    }
    if (space == fatal_space) {
        _exit(0);
    }
    return vt_diff_read_dump(source, space, after, guess, page, err);
}

/* Returns the number of changes. */
static uint64_t back_up(void)
{
    const struct vt_backup_chain chain = {.name = "main",
                                          .genesis = vt_view_str("[chain]")};
    struct vt_err err = VT_ERR_INIT;
    struct vt_backup_writer w;
    struct vt_dump dump;
    struct vt_diff diff = {.read = read_or_die, .source = &dump};

    ck_assert(vt_dump_begin(&dump, &live, &err) == VT_OK);
    ck_assert_msg(vt_backup_begin(&w, &repository, "node1", "", 1, 0, &err) ==
                          VT_OK &&
                      vt_backup_add(&w, &chain, fatal_space == VT_DUMP_FILES,
                                    &diff, &err) == VT_OK &&
                      vt_backup_finish(&w, &err) == VT_OK &&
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

    ck_assert(vt_series_open(&repository, number, &series, &err) == VT_OK);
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
    vt_status status = vt_series_open(&repository, 0, &series, &err);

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

/* ---- files and buckets --------------------------------------------------- */

/* In the order of their keys, which is not that of their bare names. */
static const struct {
    const char *path;
    size_t size;
} files[] = {{"a", 0},
             {"b.x", VT_FILE_PART},
             {"b/c", VT_UPLOAD_PART + 1},
             {"b/d", 5},
             {"b0", VT_DUMP_PAGE}};
#define FILES (sizeof files / sizeof files[0])

struct folder {
    struct vt_file_roots roots;
    struct vt_file_walk walk;
    size_t count, sizes[FILES]; /* of what a backup gave back */
};

static void write_file(const char *name, size_t size, int byte)
{
    struct vt_buf bytes = VT_BUF_INIT(size + 1);
    char path[PATH_MAX];

    memset(vt_buf_grow(&bytes, size + 1), byte, size + 1);
    bytes.len = size;
    (void)snprintf(path, sizeof path, "%s/files/%s", dir, name);
    ck_assert(vt_file_write(path, &bytes, 0600, NULL) == VT_OK);
    vt_buf_fini(&bytes);
}

static void make_folder(struct folder *folder)
{
    static const struct vt_file_root root = {"root", "a|b*|?", 1, 0, ""};
    static const char *const below[] = {"", "/b", "/b/deep"};
    char path[PATH_MAX];

    for (size_t i = 0; i < sizeof below / sizeof below[0]; i++) {
        (void)snprintf(path, sizeof path, "%s/files%s", dir, below[i]);
        ck_assert(vt_dir_make(path, NULL) == VT_OK);
    }
    for (size_t i = 0; i < FILES; i++) {
        write_file(files[i].path, files[i].size, (int)i);
    }
    write_file("b/deep/e", 1, 0);
    write_file("node.key", 1, 0);
    vt_file_roots_add(&folder->roots, &root, dir, "/files");
}

static vt_status read_folder(void *source, uint32_t space, struct vt_view after,
                             struct vt_view guess, struct vt_buf *page,
                             struct vt_err *err)
{
    struct folder *folder = source;

    (void)space, (void)guess;
    return vt_file_page(&folder->walk, &folder->roots, after, page, err);
}

static uint64_t back_up_folder(struct folder *folder)
{
    struct vt_diff diff = {.read = read_folder, .source = folder};
    struct vt_err err = VT_ERR_INIT;
    struct vt_backup_writer w;

    ck_assert_msg(vt_backup_begin(&w, &repository, "n", "", 1, 0, &err) ==
                          VT_OK &&
                      vt_backup_add_node_files(&w, &diff, &err) == VT_OK &&
                      vt_backup_finish(&w, &err) == VT_OK &&
                      vt_backup_commit(&w, &err) == VT_OK,
                  "%s", err.text);
    vt_backup_fini(&w);
    vt_file_walk_fini(&folder->walk);
    return diff.changes;
}

static vt_status take_part(void *sink, uint32_t space,
                           const struct vt_dump_record *record,
                           struct vt_err *err)
{
    struct folder *folder = sink;
    const struct vt_view bytes = record->value;
    struct vt_file_key key;
    size_t i;

    (void)space, (void)err;
    ck_assert(vt_file_key_parse(&folder->roots, record->key, &key));
    folder->count += key.part == 0;
    i = folder->count - 1;
    ck_assert_uint_lt(i, FILES);
    ck_assert_str_eq(key.path, files[i].path);
    ck_assert_uint_eq(folder->sizes[i], (size_t)key.part * VT_FILE_PART);
    ck_assert(bytes.len == 0 ||
              (bytes.ptr[0] == i &&
               memcmp(bytes.ptr, bytes.ptr + 1, bytes.len - 1) == 0));
    folder->sizes[i] += bytes.len;
    return VT_OK;
}

static void expect_files(struct folder *folder, uint64_t number, size_t count)
{
    struct vt_err err = VT_ERR_INIT;
    struct vt_series series;

    folder->count = 0;
    memset(folder->sizes, 0, sizeof folder->sizes);
    ck_assert_msg(vt_series_open(&repository, number, &series, &err) == VT_OK &&
                      vt_backup_each_part(&series, VT_NODE_FILES, take_part,
                                          folder, &err) == VT_OK,
                  "%s", err.text);
    ck_assert_uint_eq(folder->count, count);
    for (size_t i = 0; i < count; i++) {
        ck_assert_uint_eq(folder->sizes[i], files[i].size);
    }
    vt_series_close(&series);
}

/* A bucket in a folder has the interface of one on S3. */
START_TEST(files_come_back_from_a_bucket)
{
    static struct folder folder;
    char path[PATH_MAX];

    set_up(4);
    ck_assert(vt_folder_new(dir, &repository.bucket, NULL) == VT_OK);
    make_folder(&folder);
    ck_assert_uint_eq(back_up_folder(&folder),
                      FILES + VT_UPLOAD_PART / VT_FILE_PART);
    (void)snprintf(path, sizeof path, "%s/files/b0", dir);
    ck_assert_int_eq(unlink(path), 0);
    ck_assert_uint_eq(back_up_folder(&folder), 1);
    expect_files(&folder, 1, FILES);
    expect_files(&folder, 0, FILES - 1);
    tear_down();
}
END_TEST

START_TEST(a_bucket_gives_each_number_once)
{
    struct vt_err err = VT_ERR_INIT;
    struct vt_backup_writer late;
    uint64_t newest;

    set_up(5);
    ck_assert(vt_folder_new(dir, &repository.bucket, NULL) == VT_OK);
    for (uint64_t number = 1; number <= 5; number++) {
        ck_assert(vt_backup_begin(&late, &repository, "n", "", 1, 1, &err) ==
                  VT_OK);
        (void)back_up();
        ck_assert(vt_backup_commit(&late, &err) == VT_E_STATE);
        vt_backup_fini(&late);
        ck_assert(vt_backup_newest(&repository, &newest, &err) == VT_OK);
        ck_assert_uint_eq(newest, number);
    }
    tear_down();
}
END_TEST

static void lose_entries(unsigned first, unsigned last)
{
    char path[96];

    for (unsigned number = first; number <= last; number++) {
        (void)snprintf(path, sizeof path, "%s/catalog/%08u", dir, number);
        ck_assert_int_eq(unlink(path), 0);
        (void)snprintf(path, sizeof path, "%s/data/%08u/catalog", dir, number);
        ck_assert_int_eq(unlink(path), 0);
    }
}

static uint64_t opened_number(uint64_t number)
{
    struct vt_err err = VT_ERR_INIT;
    struct vt_series series;

    number = vt_series_open(&repository, number, &series, &err) == VT_OK
                 ? series.files[0]->index.number
                 : 0;
    vt_series_close(&series);
    return number;
}

START_TEST(a_gap_in_the_catalog_hides_no_backup)
{
    const unsigned last = 2 * VT_SERIES_MAX + 1; /* a full backup */

    set_up(6);
    ck_assert(vt_folder_new(dir, &repository.bucket, NULL) == VT_OK);
    for (unsigned number = 1; number <= last; number++) {
        (void)back_up();
    }
    lose_entries(31, 31);
    ck_assert_uint_eq(opened_number(0), last);
    lose_entries(1, 30);
    lose_entries(32, 32);
    ck_assert_uint_eq(opened_number(0), last);
    ck_assert_uint_eq(opened_number(5), 0);
    lose_entries(33, last - 1);
    ck_assert_uint_eq(opened_number(last), last);
    tear_down();
}
END_TEST

static void flip_bit(const char *path, off_t at)
{
    const int fd = open(path, O_RDWR | O_CLOEXEC);
    uint8_t byte = 0;

    ck_assert(pread(fd, &byte, 1, at) == 1);
    byte ^= 1;
    ck_assert(pwrite(fd, &byte, 1, at) == 1 && close(fd) == 0);
}

START_TEST(the_newest_backup_outlives_its_catalog_object)
{
    char path[96];

    set_up(7);
    ck_assert(vt_folder_new(dir, &repository.bucket, NULL) == VT_OK);
    (void)back_up();
    (void)back_up();
    (void)snprintf(path, sizeof path, "%s/catalog/00000002", dir);
    /* Each byte is damaged in turn: the magic, the size and the upload. */
    for (off_t at = 0; at < 32; at++) {
        flip_bit(path, at);
        ck_assert_uint_eq(opened_number(0), 2);
        flip_bit(path, at);
    }
    ck_assert_int_eq(unlink(path), 0);
    ck_assert_uint_eq(opened_number(0), 2);
    (void)back_up();
    ck_assert_uint_eq(opened_number(0), 3);
    tear_down();
}
END_TEST

static void kill_backup_at(uint32_t space)
{
    const uint64_t before = opened_number(0);
    const pid_t child = fork();
    int status = 1;

    if (child == 0) {
        fatal_space = space;
        (void)back_up();
        _exit(1);
    }
    ck_assert(waitpid(child, &status, 0) == child && status == 0);
    ck_assert_uint_eq(opened_number(0), before);
}

/* Returns the bytes that it had kept of interrupted attempts. */
static uint64_t fail_backup(unsigned flags)
{
    struct vt_err err = VT_ERR_INIT;
    struct vt_backup_writer w;

    ck_assert(vt_backup_begin(&w, &repository, "node1", "", 1, flags, &err) ==
              VT_OK);
    vt_backup_fini(&w);
    return w.kept_bytes;
}

/* Each of two spaces is larger than a part, and the source changes meanwhile.
 */
static void resume_twice(void)
{
    struct model model = {0};
    const uint32_t count = VT_UPLOAD_PART / LARGE + 8;

    set(&model, 1, KEYS - 1, 1);
    set(&model, 2, 0, 1);
    (void)back_up();
    for (uint32_t number = 0; number < 2 * count; number++) {
        set(&model, number / count, number % count, 16 * (number + 1));
    }
    kill_backup_at(spaces[1]);
    set(&model, 0, 0, 0);
    set(&model, 0, 1, 7);
    kill_backup_at(spaces[2]);
    ck_assert_uint_gt(fail_backup(VT_BACKUP_NO_HOSTED_FILES), 0);
    set(&model, 0, 1, 0);
    set(&model, 1, 0, 9);
    set(&model, 1, KEYS - 1, 0);
    ck_assert_uint_lt(back_up(), count / 4);
    expect_backup(2, &model);
    ck_assert_uint_eq(back_up(), 0);
    expect_backup(3, &model);
    kill_backup_at(VT_DUMP_FILES);
    ck_assert_uint_gt(fail_backup(0), 0);
    ck_assert_uint_eq(fail_backup(VT_BACKUP_NO_HOSTED_FILES), 0);
    tear_down();
}

START_TEST(a_killed_backup_resumes_in_a_folder)
{
    set_up(8);
    resume_twice();
}
END_TEST

START_TEST(a_killed_backup_resumes_in_a_bucket)
{
    set_up(9);
    ck_assert(vt_folder_new(dir, &repository.bucket, NULL) == VT_OK);
    resume_twice();
}
END_TEST

START_TEST(a_file_stays_within_its_root)
{
    static const struct vt_file_roots roots = {{{"r", "*.ini", 1, 0, "d"}}, 1};
    static const char *const names[] = {"r/a/b.ini",   "r/../a.ini", "r//a.ini",
                                        "r/a/b/c.ini", "r/a.key",    "r/",
                                        "a.ini"};

    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++) {
        char bytes[32] = "";
        const int len = snprintf(bytes, sizeof bytes, "%s", names[i]);
        struct vt_file_key key;

        ck_assert_msg(vt_file_key_parse(&roots,
                                        vt_view_of(bytes, (size_t)len + 5),
                                        &key) == (i == 0),
                      "%s", names[i]);
    }
}
END_TEST

START_TEST(the_last_block_has_a_root_only_at_the_checkpoint)
{
    struct vt_cut_member m = {
        .first_height = 1, .height = 9, .state_height = 9, .state_root = {{7}}};
    struct vt_hash root;
    int is_known;

    ck_assert(vt_cut_root_at(&m, 9, &root, &is_known, NULL) == VT_OK);
    ck_assert(is_known && vt_hash_eq(&root, &m.state_root));
    m.state_height = 8;
    ck_assert(vt_cut_root_at(&m, 9, &root, &is_known, NULL) == VT_OK);
    ck_assert(!is_known);
}
END_TEST

int main(void)
{
    const TTest *const tests[] = {
        each_backup_gives_back_its_records,
        only_changes_are_stored,
        any_damage_is_found_and_names_the_file,
        files_come_back_from_a_bucket,
        a_bucket_gives_each_number_once,
        a_gap_in_the_catalog_hides_no_backup,
        the_newest_backup_outlives_its_catalog_object,
        a_killed_backup_resumes_in_a_folder,
        a_killed_backup_resumes_in_a_bucket,
        a_file_stays_within_its_root,
        the_last_block_has_a_root_only_at_the_checkpoint};
    Suite *suite = suite_create("backup");

    VT_SUITE_ADD(suite, "files", tests);
    return vt_suite_run(suite);
}
