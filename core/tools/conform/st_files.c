/* SPDX-License-Identifier: Apache-2.0
 *
 * st_files.c - what survives closing, checkpoints, verify, folders that
 * are not fit, and flipped bytes. Stores that keep nothing skip most of it.
 */
#include "conform/st.h"

#include <vt/dryrun.h>

#include "base/alloc.h"
#include "base/bytes.h"
#include "base/file.h"
#include "base/status.h"
#include "plugin/shape.h"

#include <dirent.h>
#include <fcntl.h>
#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#define CHAIN 120u /* commits that leave several files in most stores */

static void grow(uint64_t from, uint64_t to)
{
    for (uint64_t n = from; n <= to; n++) {
        vt_st_chain_commit(3, n);
    }
}

static void model_to(struct vt_model *m, uint64_t n)
{
    for (uint64_t i = 1; i <= n; i++) {
        vt_model_commit(m, 3, i);
    }
}

/* The store holds exactly the first n commits. */
static void expect(uint64_t n)
{
    struct vt_model m = {0};
    struct vt_db_tx *tx = vt_st_begin(VT_TX_RO);
    const char *wrong;

    model_to(&m, n);
    wrong = vt_model_compare(&m, vt_st.table, tx);
    EXPECT_THAT(wrong == NULL, "after %llu commits: %s", (unsigned long long)n,
                wrong);
    vt_st.table->abort(tx);
    vt_model_clear(&m);
}

STORE_TEST(what_was_committed_is_there_after_closing)
{
    vt_st_open();
    grow(1, CHAIN);
    vt_st_reopen();
    expect(vt_st_is_volatile() ? 0 : CHAIN);
    if (!vt_st_is_volatile()) {
        vt_st_reopen(); /* nothing written in between */
        grow(CHAIN + 1, CHAIN + 10);
        vt_st_reopen();
        expect(CHAIN + 10);
    }
}

STORE_TEST(two_stores_do_not_mix)
{
    struct vt_db *first;
    struct vt_db *second;

    vt_st_open();
    first = vt_st.db;
    second = vt_st_open_at(vt_st_folder("second"));
    for (uint64_t n = 1; n <= 40; n++) {
        vt_st.db = first;
        vt_st_chain_commit(3, n);
        vt_st.db = second;
        vt_st_chain_commit(4, n);
    }
    vt_st.db = first;
    expect(40);
    vt_st.table->close(second);
    expect(40);
}

STORE_TEST(a_folder_is_opened_once)
{
    struct vt_err err = VT_ERR_INIT;
    struct vt_db *second = NULL;

    vt_st_open();
    grow(1, 3);
    if (vt_st_is_volatile()) {
        return;
    }
    EXPECT_THAT(vt_st.table->open(vt_st.host, &vt_st.t->cfg, vt_st.dir, &second,
                                  &err) != VT_OK,
                "open must refuse a folder that is open already");
    vt_st_expect_folder(&err, vt_st.dir, "a second open");
    grow(4, 6);
    expect(6);
}

/* ---- checkpoints -------------------------------------------------------- */

STORE_TEST(a_checkpoint_is_the_last_commit_before_it)
{
    struct vt_err err = VT_ERR_INIT;
    const char *dir;
    struct vt_db *original;
    vt_status status;

    vt_st_open();
    grow(1, CHAIN);
    dir = vt_st_folder("copy");
    status = vt_st.table->checkpoint(vt_st.db, dir, &err);
    if (vt_st_is_volatile()) {
        vt_st_expect_status(status, VT_E_UNSUPPORTED,
                            "checkpoint of a volatile store");
        return;
    }
    EXPECT_THAT(
        status == VT_OK,
        "checkpoint must succeed unless the store is volatile, but says: %s",
        err.text);
    grow(CHAIN + 1, CHAIN + 60); /* goes on, and does not touch the copy */
    original = vt_st.db;
    vt_st.db = vt_st_open_at(dir);
    expect(CHAIN);
    grow(CHAIN + 1, CHAIN + 90);
    expect(CHAIN + 90);
    vt_st_expect_status(vt_st.table->verify(vt_st.db, 1, &err), VT_OK,
                        "verify of a checkpoint");
    vt_st_close();
    vt_st.db = original;
    expect(CHAIN + 60);
    vt_st_reopen();
    expect(CHAIN + 60);
    EXPECT_THAT(vt_st.table->checkpoint(vt_st.db, dir, &err) != VT_OK,
                "checkpoint must refuse a folder that is not empty");
    vt_st_expect_folder(&err, dir, "a checkpoint into a used folder");
}

static void *keep_writing(void *arg)
{
    grow(*(const uint64_t *)arg, *(const uint64_t *)arg + 199);
    return NULL;
}

STORE_TEST(a_checkpoint_beside_the_writer_is_some_commit)
{
    struct vt_err err = VT_ERR_INIT;
    uint64_t from = 1;
    pthread_t writer;
    struct vt_db *original;
    struct vt_db_tx *tx;
    uint64_t n;

    vt_st_open();
    if (vt_st_is_volatile()) {
        return;
    }
    SET_UP(pthread_create(&writer, NULL, keep_writing, &from) == 0);
    for (int i = 0; i < 5; i++) {
        char name[16];
        const char *dir;

        (void)snprintf(name, sizeof name, "copy%d", i);
        dir = vt_st_folder(name);
        EXPECT_THAT(vt_st.table->checkpoint(vt_st.db, dir, &err) == VT_OK,
                    "checkpoint of a sound store must succeed, but says: %s",
                    err.text);
        EXPECT_THAT(vt_st.table->verify(vt_st.db, 1, &err) == VT_OK,
                    "verify of a sound store must succeed, but says: %s",
                    err.text);
        (void)usleep(20000);
    }
    SET_UP(pthread_join(writer, NULL) == 0);
    original = vt_st.db;
    for (int i = 0; i < 5; i++) {
        char dir[80];

        (void)snprintf(dir, sizeof dir, "%.*s/copy%d",
                       (int)(strrchr(vt_st.dir, '/') - vt_st.dir), vt_st.dir,
                       i);
        vt_st.db = vt_st_open_at(dir);
        tx = vt_st_begin(VT_TX_RO);
        vt_st_expect_status(vt_commit_number(vt_st.table, tx, &n), VT_OK,
                            "reading a checkpoint");
        vt_st.table->abort(tx);
        expect(n);
        vt_st_close();
    }
    vt_st.db = original;
    expect(200);
}

/* ---- verify and stats --------------------------------------------------- */

STORE_TEST(a_sound_store_is_found_sound)
{
    struct vt_err err = VT_ERR_INIT;

    vt_st_open();
    for (uint32_t depth = 0; depth < 2; depth++) {
        EXPECT_THAT(vt_st.table->verify(vt_st.db, depth, &err) == VT_OK,
                    "verify of a sound store must succeed, but says: %s",
                    err.text);
    }
    grow(1, CHAIN);
    for (uint32_t depth = 0; depth < 2; depth++) {
        EXPECT_THAT(vt_st.table->verify(vt_st.db, depth, &err) == VT_OK,
                    "verify of a sound store must succeed, but says: %s",
                    err.text);
    }
    vt_st_reopen();
    EXPECT_THAT(vt_st.table->verify(vt_st.db, 1, &err) == VT_OK,
                "verify of a sound store must succeed, but says: %s", err.text);
}

/* Length of the line at text when it is "name value unit\n", else 0. */
static size_t stats_line_len(const char *text)
{
    const char *letters = "abcdefghijklmnopqrstuvwxyz_";
    size_t name = strspn(text, letters);
    size_t value = name == 0 ? 0 : strspn(text + name + 1, "0123456789");
    const char *unit = text + name + value + 2;
    size_t unit_len = value == 0 ? 0 : strspn(unit, letters);

    return text[name] == ' ' && unit_len > 0 && unit[-1] == ' ' &&
                   unit[unit_len] == '\n'
               ? name + value + unit_len + 3
               : 0;
}

STORE_TEST(stats_are_lines_of_name_value_unit)
{
    struct vt_buf text = VT_BUF_INIT(65536);
    struct vt_sink sink;
    const char *line;
    int lines = 0;

    vt_st_open();
    grow(1, 20);
    vt_buf_sink(&text, &sink);
    vt_st_expect_status(vt_st.table->stats(vt_st.db, &sink), VT_OK, "stats");
    for (line = vt_buf_text(&text); *line != '\0'; lines++) {
        size_t len = stats_line_len(line);

        EXPECT_THAT(len > 0,
                    "stats must write lines of `name value unit`, with a-z and "
                    "_ in the words and digits in the value, but writes: %s",
                    line);
        line += len;
    }
    EXPECT_THAT(lines >= 1, "stats must write at least one line");
    vt_buf_fini(&text);
}

/* ---- folders that are not fit ------------------------------------------- */

static void expect_refusal(const char *dir, const char *what)
{
    struct vt_err err = VT_ERR_INIT;
    struct vt_db *db = NULL;
    vt_status status =
        vt_st.table->open(vt_st.host, &vt_st.t->cfg, dir, &db, &err);

    EXPECT_THAT(status != VT_OK, "open must refuse %s", what);
    EXPECT_THAT(db == NULL, "open must leave *out NULL when it fails");
    vt_st_expect_folder(&err, dir, what);
    EXPECT_THAT(strchr(err.text, ':') != NULL && strchr(err.text, '\n') == NULL,
                "the error for %s must be one line with a colon before the "
                "cure, but is \"%s\"",
                what, err.text);
}

STORE_TEST(folders_that_cannot_hold_a_store_are_refused)
{
    char path[128];

    if (vt_st.t->module->storage->flags & VT_SF_VOLATILE) {
        return;
    }
    (void)snprintf(path, sizeof path, "%s/missing", vt_st.dir);
    expect_refusal(path, "a missing folder");
    (void)snprintf(path, sizeof path, "%s/file", vt_st.dir);
    SET_UP(vt_file_create(path, vt_view_str("text"), 0666) == 0);
    expect_refusal(path, "a file");
    expect_refusal(vt_st.dir, "a folder with foreign files");
}

STORE_TEST(a_folder_that_may_not_be_written_is_refused)
{
    pid_t child;
    int status;

    if (vt_st.t->module->storage->flags & VT_SF_VOLATILE) {
        return;
    }
    SET_UP(chmod(vt_st.dir, 0555) == 0);
    child = fork();
    if (child == 0) { /* not as root, who may write everywhere */
        if (geteuid() == 0 && (chmod(vt_st.dir, 0555) != 0 ||
                               setegid(65534) != 0 || seteuid(65534) != 0)) {
            _exit(3);
        }
        expect_refusal(vt_st.dir, "a folder without write permission");
        _exit(0);
    }
    SET_UP(waitpid(child, &status, 0) == child);
    if (status != 0 && vt_st.t->page->outcome != VT_TRIAL_OPEN) {
        _exit(1); /* The child has said why. */
    }
    EXPECT_THAT(status == 0,
                "open must refuse a folder without write permission, but the "
                "process that tried ended with status %d",
                status);
    SET_UP(chmod(vt_st.dir, 0755) == 0);
}

static const void *no_service(const struct vt_host *self, const char *id,
                              uint32_t min_size)
{
    (void)self;
    (void)id;
    (void)min_size;
    return NULL;
}

STORE_TEST(a_host_without_services_is_enough)
{
    struct vt_host bare = *vt_st.plain_host;
    struct vt_err err = VT_ERR_INIT;

    vt_st_use(0);
    for (uint32_t i = 0; i < vt_st.t->module->desc.needs.count; i++) {
        const struct vt_need *need =
            VT_AT(struct vt_need, vt_st.t->module->desc.needs, i);

        if (!need->optional) {
            return;
        }
    }
    bare.service = no_service;
    EXPECT_THAT(vt_st.table->open(&bare, &vt_st.t->cfg, vt_st.dir, &vt_st.db,
                                  &err) == VT_OK,
                "open must work without optional services, but says: %s",
                err.text);
    grow(1, 5);
    expect(5);
}

/* ---- damage ------------------------------------------------------------- */

/* All files of the folder with something in them. */
static uint32_t list_files(char names[64][64])
{
    DIR *d = opendir(vt_st.dir);
    struct dirent *entry;
    uint32_t count = 0;

    SET_UP(d != NULL);
    while ((entry = readdir(d)) != NULL && count < 64) {
        char path[200];
        struct stat info;

        (void)snprintf(path, sizeof path, "%s/%s", vt_st.dir, entry->d_name);
        if (stat(path, &info) == 0 && S_ISREG(info.st_mode) &&
            info.st_size > 0) {
            (void)snprintf(names[count++], 64, "%.63s", entry->d_name);
        }
    }
    (void)closedir(d);
    return count;
}

/* Flip one bit of one file, or undo that. */
static void flip(const char *name, uint64_t place, int bit)
{
    char path[200];
    struct stat info;
    uint8_t byte;
    int fd;

    (void)snprintf(path, sizeof path, "%s/%s", vt_st.dir, name);
    fd = open(path, O_RDWR);
    SET_UP(fd >= 0);
    SET_UP(fstat(fd, &info) == 0);
    place %= (uint64_t)info.st_size;
    SET_UP((int)pread(fd, &byte, 1, (off_t)place) == 1);
    byte ^= (uint8_t)(1 << bit);
    SET_UP((int)pwrite(fd, &byte, 1, (off_t)place) == 1);
    (void)close(fd);
}

static void copy_file(const char *from, const char *to)
{
    struct vt_buf bytes = VT_BUF_INIT(SIZE_MAX / 2);

    SET_UP(vt_file_read(from, &bytes) == 0);
    SET_UP(vt_file_write(to, &bytes, 0666, NULL) == VT_OK);
    vt_buf_fini(&bytes);
}

/* The folder, which has no folders in it, as it is now: to go back to. */
static void copy_store(const char *from, const char *to)
{
    struct dirent *entry;
    char source[400];
    char target[400];
    DIR *d;

    vt_dir_remove(to);
    SET_UP(mkdir(to, 0755) == 0);
    d = opendir(from);
    SET_UP(d != NULL);
    while ((entry = readdir(d)) != NULL) {
        struct stat info;

        (void)snprintf(source, sizeof source, "%s/%s", from, entry->d_name);
        (void)snprintf(target, sizeof target, "%s/%s", to, entry->d_name);
        if (stat(source, &info) == 0 && S_ISREG(info.st_mode)) {
            copy_file(source, target);
        }
    }
    (void)closedir(d);
}

/* Reads everything. Returns NULL when it is as it should be, a text when the
 * store said that something is wrong; fails when it gives a wrong answer. */
static const char *read_damaged(const struct vt_model *m)
{
    static struct vt_err err;
    struct vt_db_tx *tx;
    const char *wrong;

    memset(&err, 0, sizeof err);
    if (vt_st.table->open(vt_st.host, &vt_st.t->cfg, vt_st.dir, &vt_st.db,
                          &err) != VT_OK) {
        vt_st_expect_folder(&err, vt_st.dir, "a damaged store");
        return err.text;
    }
    tx = vt_st_begin(VT_TX_RO);
    wrong = vt_model_compare(m, vt_st.table, tx);
    vt_st.table->abort(tx);
    if (wrong != NULL) {
        EXPECT_THAT(strstr(wrong, "data is corrupt") != NULL ||
                        strstr(wrong, "input/output") != NULL,
                    "damage gave a wrong answer: %s", wrong);
        return wrong;
    }
    return vt_st.table->verify(vt_st.db, 1, &err) == VT_OK ? NULL : err.text;
}

STORE_TEST(a_flipped_bit_is_never_a_wrong_answer)
{
    char names[64][64];
    char good[80];
    struct vt_model m = {0};
    struct vt_rng rng;
    uint32_t found = 0;
    uint32_t count;

    if ((vt_st.t->module->storage->flags & VT_SF_CHECKSUMMED) == 0) {
        return;
    }
    vt_rng_init(&rng, 9 + (uint64_t)vt_st.way);
    vt_st_open();
    grow(1, 60);
    model_to(&m, 60);
    vt_st_close();
    (void)snprintf(good, sizeof good, "%s-good", vt_st.dir);
    copy_store(vt_st.dir, good);
    count = list_files(names);
    for (int round = 0; round < 60 * (int)vt_trial_rounds(vt_st.t); round++) {
        const char *said;

        flip(names[vt_rng_below(&rng, count)], vt_rng_u64(&rng),
             (int)vt_rng_below(&rng, 8));
        said = read_damaged(&m);
        found += said != NULL;
        vt_st_close();
        copy_store(good, vt_st.dir);
    }
    EXPECT_THAT(found >= 10, "with VT_SF_CHECKSUMMED, open, reading or verify "
                             "must notice at least 10 of 60 flipped bits");
    vt_model_clear(&m);
}

/* As `vtchain node --check` does, it reads a copy of the folder. The owner can
 * open the store meanwhile. */
STORE_TEST(a_dry_run_changes_nothing_outside_its_folder)
{
    const struct vt_host *dry_host;
    struct vt_db *dry;
    const char *copy;

    if (vt_st_is_volatile() ||
        vt_need_find(vt_st.t->module->desc.needs, VT_SVC_DRY_RUN) == NULL) {
        vt_trial_skip(vt_st.t, "it does not use " VT_SVC_DRY_RUN);
    }
    vt_st_open();
    grow(1, 10);
    vt_st_close();
    copy = vt_st_folder("copy");
    copy_store(vt_st.dir, copy);

    vt_st.host = dry_host = vt_st_dry_run_host();
    vt_st.db = dry = vt_st_open_at(copy);
    expect(10);
    vt_st.db = NULL;

    vt_st_use(vt_st.way);
    vt_st_open();
    expect(10);
    grow(11, 12);
    expect(12);
    vt_st.table->close(dry);
    vt_host_free(dry_host);
}

const struct vt_conform_test vt_tests_store_files[] = {
    STORE_ROW(what_was_committed_is_there_after_closing),
    STORE_ROW(two_stores_do_not_mix),
    STORE_ROW(a_folder_is_opened_once),
    STORE_ROW(a_checkpoint_is_the_last_commit_before_it),
    STORE_ROW(a_checkpoint_beside_the_writer_is_some_commit),
    STORE_ROW(a_sound_store_is_found_sound),
    STORE_ROW(stats_are_lines_of_name_value_unit),
    STORE_ROW(folders_that_cannot_hold_a_store_are_refused),
    STORE_ROW(a_folder_that_may_not_be_written_is_refused),
    STORE_ROW(a_host_without_services_is_enough),
    STORE_ROW(a_flipped_bit_is_never_a_wrong_answer),
    STORE_ROW(a_dry_run_changes_nothing_outside_its_folder),
    {0}};
