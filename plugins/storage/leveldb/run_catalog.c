/* SPDX-License-Identifier: Apache-2.0
 *
 * run_catalog.c - see run_catalog.h. README.md has the format.
 */
#include "run_catalog.h"

#include <unistd.h>

#define PREFIX_LEN 4u
#define KEY_LEN (PREFIX_LEN + 8u)
#define HEAD_LEN 20u
#define FLAG_SHARED 1u

static const char prefix[PREFIX_LEN] = {0, 'r', 'u', 'n'};

static const char *key_of(const struct ldb_run *run, uint8_t out[KEY_LEN])
{
    memcpy(out, prefix, PREFIX_LEN);
    ldb_put_number(out + PREFIX_LEN, run->file->number, 8);
    return (const char *)out;
}

int ldb_catalog_put(leveldb_writebatch_t *batch, const struct ldb_run *run)
{
    const struct ldb_run_shape *shape = &run->file->shape;
    const size_t keys_len = (2 + run->dead_count) * run->key_len;
    uint8_t *value = malloc(HEAD_LEN + keys_len);
    uint8_t key[KEY_LEN];

    if (value == NULL) {
        return 0;
    }
    ldb_put_number(value, shape->key_len, 4);
    ldb_put_number(value + 4, shape->rows, 4);
    ldb_put_number(value + 8, shape->blocks, 4);
    ldb_put_number(value + 12, shape->bytes, 4);
    ldb_put_number(value + 16, run->is_shared ? FLAG_SHARED : 0, 4);
    memcpy(value + HEAD_LEN, run->keys, keys_len);
    leveldb_writebatch_put(batch, key_of(run, key), KEY_LEN,
                           (const char *)value, HEAD_LEN + keys_len);
    free(value);
    return 1;
}

void ldb_catalog_delete(leveldb_writebatch_t *batch, const struct ldb_run *run)
{
    uint8_t key[KEY_LEN];

    leveldb_writebatch_delete(batch, key_of(run, key), KEY_LEN);
}

/* ---- loading ------------------------------------------------------------- */

static int read_shape(struct vt_view value, struct ldb_run_shape *out)
{
    if (value.len < HEAD_LEN) {
        return 0;
    }
    *out = (struct ldb_run_shape){
        ldb_get_u32(value.ptr), ldb_get_u32(value.ptr + 4),
        ldb_get_u32(value.ptr + 8), ldb_get_u32(value.ptr + 12)};
    return out->key_len > 1 && out->key_len <= LDB_KEY_MAX + 1 &&
           ldb_get_u32(value.ptr + 16) <= FLAG_SHARED &&
           (value.len - HEAD_LEN) % out->key_len == 0 &&
           (value.len - HEAD_LEN) / out->key_len >= 2;
}

static vt_status load_run(const struct vt_db *db, uint64_t number,
                          struct vt_view value, struct ldb_runs *runs,
                          struct vt_err *err)
{
    struct ldb_run_shape shape;
    struct ldb_run_file *file;
    struct ldb_run *run = NULL;
    char name[LDB_NAME_LEN];

    if (!read_shape(value, &shape)) {
        return ldb_file_damaged(db->dir, ldb_run_name(number, name), 0,
                                "its descriptor is broken", err);
    }
    file = ldb_run_file_new(db, number, &shape);
    if (file != NULL) {
        const uint8_t *first = value.ptr + HEAD_LEN;
        const size_t range_len = 2 * (size_t)shape.key_len;

        run = ldb_run_new(
            file, first, first + shape.key_len,
            ldb_view(first + range_len, value.len - HEAD_LEN - range_len));
        ldb_run_file_unref(file);
    }
    if (run == NULL || !ldb_runs_add(runs, run)) {
        return ldb_fail(err, VT_E_NOMEM, "no memory for the list of runs");
    }
    run->is_shared = ldb_get_u32(value.ptr + 16) == FLAG_SHARED;
    run->is_stored = 1;
    return ldb_run_file_check(run->file, err);
}

static vt_status load_runs(const struct vt_db *db, struct ldb_runs *runs,
                           struct vt_err *err)
{
    leveldb_readoptions_t *read = leveldb_readoptions_create();
    leveldb_iterator_t *it;
    vt_status status = VT_OK;
    char *error = NULL;

    leveldb_readoptions_set_verify_checksums(read, 1);
    it = leveldb_create_iterator(db->h.db, read);
    leveldb_iter_seek(it, prefix, PREFIX_LEN);
    while (status == VT_OK && leveldb_iter_valid(it)) {
        size_t len;
        const uint8_t *key = (const uint8_t *)leveldb_iter_key(it, &len);
        const char *value;

        if (len != KEY_LEN || memcmp(key, prefix, PREFIX_LEN) != 0) {
            break;
        }
        value = leveldb_iter_value(it, &len);
        status = load_run(db, ldb_get_number(key + PREFIX_LEN, 8),
                          ldb_view(value, len), runs, err);
        leveldb_iter_next(it);
    }
    leveldb_iter_get_error(it, &error);
    leveldb_iter_destroy(it);
    leveldb_readoptions_destroy(read);
    return error == NULL ? status : ldb_fail_with(db->dir, "read", error, err);
}

static int by_number(const void *a, const void *b)
{
    const uint64_t x = (*(struct ldb_run *const *)a)->file->number;
    const uint64_t y = (*(struct ldb_run *const *)b)->file->number;

    return (x > y) - (x < y);
}

/* The file of each run is among those in the folder. */
static vt_status delete_orphans(struct vt_db *db, struct ldb_runs *runs,
                                struct vt_err *err)
{
    struct ldb_logs files;
    char name[LDB_NAME_LEN];
    size_t next = 0;

    if (ldb_files_list(db->h.dir_fd, "run", &files) != 0) {
        return ldb_file_failed(db->dir, "", "list it", err);
    }
    if (runs->count > 1) {
        qsort(runs->at, runs->count, sizeof(struct ldb_run *), by_number);
    }
    for (uint32_t i = 0; i < files.count; i++) {
        db->newest_run = files.numbers[i];
        if (next < runs->count &&
            runs->at[next]->file->number == files.numbers[i]) {
            next++;
        } else {
            (void)unlinkat(db->h.dir_fd, ldb_run_name(files.numbers[i], name),
                           0);
        }
    }
    ldb_logs_free(&files);
    return VT_OK;
}

vt_status ldb_catalog_load(struct vt_db *db, struct ldb_runs *out,
                           struct vt_err *err)
{
    vt_status status = load_runs(db, out, err);

    if (status == VT_OK) {
        status = delete_orphans(db, out, err);
    }
    ldb_runs_sort(out);
    return status;
}
