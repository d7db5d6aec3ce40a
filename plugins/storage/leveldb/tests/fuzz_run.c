/* SPDX-License-Identifier: Apache-2.0
 *
 * fuzz_run.c - fuzz target for a run file. The input is the key length, the
 * number of blocks and the file. No fuzzer guesses a checksum, so those are
 * made to fit.
 */
#include "../../common/crc.h"
#include "../run_file.h"

#include <fcntl.h>
#include <unistd.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static void must(int holds)
{
    if (!holds) {
        abort();
    }
}

static void put_checksum(const struct ldb_run_file *file, uint32_t block,
                         uint8_t *bytes, size_t len)
{
    ldb_put_number(bytes + len - 4,
                   ldb_run_checksum(file, block, bytes, len - 4), 4);
}

static void write_file(const struct ldb_run_file *file, uint8_t *bytes,
                       size_t len)
{
    const struct ldb_run_shape *shape = &file->shape;
    uint8_t *index = bytes + shape->bytes;
    char name[LDB_NAME_LEN];
    const int fd = openat(file->db->h.dir_fd, ldb_run_name(file->number, name),
                          O_WRONLY | O_CREAT | O_CLOEXEC, 0600);

    for (uint32_t i = 0, start = 0; i < shape->blocks; i++) {
        const uint32_t end =
            ldb_get_u32(index + (size_t)(i + 1) * (shape->key_len + 4) - 4);

        if (end <= shape->bytes && end >= start + 4) {
            put_checksum(file, i, bytes + start, end - start);
            start = end;
        }
    }
    put_checksum(file, shape->blocks, index, len - shape->bytes);
    must(fd >= 0 && write(fd, bytes, len) == (ssize_t)len && close(fd) == 0);
}

/* Whatever the order of the rows is, a search returns none on the wrong side.
 */
static vt_status search_around(void *file, const struct ldb_row *row,
                               struct vt_err *err)
{
    const double guess = (double)(row->value.len % 5) / 4;
    struct ldb_run_reader reader = {0};
    struct ldb_row found;

    for (enum ldb_side side = LDB_BEFORE; side <= LDB_AFTER; side++) {
        if (ldb_run_file_find(file, &reader, row->key, side, guess, &found,
                              err) == VT_OK) {
            const int order = ldb_compare(found.key, row->key);

            must(side == LDB_BEFORE ? order < 0 : order >= (int)side);
            must(found.value.ptr + found.value.len <=
                 reader.block.ptr + reader.block.len);
        }
    }
    free(reader.large.data);
    return VT_OK;
}

static void check_file(const struct ldb_run_shape *shape, struct vt_view bytes)
{
    char folder[] = "fuzz-run-XXXXXX";
    struct vt_db db = {.dir = mkdtemp(folder)};
    struct ldb_run_file *file = ldb_run_file_new(&db, 1, shape);
    struct vt_err err = {.size = sizeof err};
    uint8_t *copy = malloc(bytes.len);
    vt_status status;

    must(db.dir != NULL && file != NULL && copy != NULL);
    db.h.dir_fd = open(folder, O_RDONLY | O_CLOEXEC);
    write_file(file, memcpy(copy, bytes.ptr, bytes.len), bytes.len);
    status = ldb_run_file_each(file, search_around, file, &err);
    must(status == VT_OK || (status == VT_E_CORRUPT && err.text[0] != '\0'));
    file->is_obsolete = 1;
    ldb_run_file_unref(file);
    must(close(db.h.dir_fd) == 0 && rmdir(folder) == 0);
    free(copy);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct ldb_run_shape shape = {0};
    size_t index_len;

    if (size < 2) {
        return 0;
    }
    crc32c_init();
    shape.key_len = 2u + data[0] % 32u;
    shape.blocks = data[1] % 8u;
    index_len = (size_t)shape.blocks * (shape.key_len + 4) + 4;
    if (size - 2 >= index_len) {
        shape.bytes = (uint32_t)(size - 2 - index_len);
        check_file(&shape, ldb_view(data + 2, size - 2));
    }
    return 0;
}
