/* SPDX-License-Identifier: Apache-2.0
 *
 * run_file.c - see run_file.h. The index stays in memory, so a row costs one
 * read of a small block.
 */
#include "run_file.h"

#include "../common/crc.h"
#include "../common/file.h"
#include "tables.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <stdatomic.h>
#include <stdio.h>
#include <sys/stat.h>
#include <unistd.h>

#define WALK_BYTES 65536u /* read at once by a walk */

struct ldb_run_index {
    int fd;            /* -1: each read opens the file */
    uint8_t entries[]; /* the last key and the end of each block */
};

const char *ldb_run_name(uint64_t number, char out[LDB_NAME_LEN])
{
    (void)snprintf(out, LDB_NAME_LEN, "%06" PRIu64 ".run", number);
    return out;
}

/* The seed tells a block from an intact one that belongs elsewhere. */
uint32_t ldb_run_checksum(const struct ldb_run_file *file, uint32_t block,
                          const uint8_t *bytes, size_t len)
{
    uint8_t place[12];

    ldb_put_number(place, file->number, 8);
    ldb_put_number(place + 8, block, 4);
    return crc32c(crc32c(0, place, sizeof place), bytes, len);
}

static size_t index_len(const struct ldb_run_file *file)
{
    return (size_t)file->shape.blocks * (file->shape.key_len + 4) + 4;
}

static vt_status damaged(const struct ldb_run_file *file, uint64_t offset,
                         const char *what, struct vt_err *err)
{
    char name[LDB_NAME_LEN];

    return ldb_file_damaged(file->db->dir, ldb_run_name(file->number, name),
                            offset, what, err);
}

static vt_status unreadable(const struct ldb_run_file *file, struct vt_err *err)
{
    const int why = errno;
    char name[LDB_NAME_LEN];

    (void)ldb_run_name(file->number, name);
    errno = why;
    return why == ENOENT ? damaged(file, 0, "the file is missing", err)
                         : ldb_file_failed(file->db->dir, name, "read it", err);
}

/* ---- the life of a file -------------------------------------------------- */

struct ldb_run_file *ldb_run_file_new(const struct vt_db *db, uint64_t number,
                                      const struct ldb_run_shape *shape)
{
    struct ldb_run_file *file = calloc(1, sizeof *file);

    if (file != NULL) {
        atomic_init(&file->refs, 1);
        file->db = db;
        file->number = number;
        file->shape = *shape;
    }
    return file;
}

struct ldb_run_file *ldb_run_file_ref(struct ldb_run_file *file)
{
    atomic_fetch_add(&file->refs, 1);
    return file;
}

static void index_free(struct ldb_run_index *index)
{
    if (index != NULL && index->fd >= 0) {
        (void)close(index->fd);
        ldb_return_descriptor();
    }
    free(index);
}

void ldb_run_file_unref(struct ldb_run_file *file)
{
    char name[LDB_NAME_LEN];

    if (file == NULL || atomic_fetch_sub(&file->refs, 1) != 1) {
        return;
    }
    /* If this fails, the next open of the store deletes it. */
    if (file->is_obsolete) {
        (void)unlinkat(file->db->h.dir_fd, ldb_run_name(file->number, name), 0);
    }
    index_free(file->index);
    free(file);
}

vt_status ldb_run_file_check(const struct ldb_run_file *file,
                             struct vt_err *err)
{
    char name[LDB_NAME_LEN];
    struct stat st;

    if (fstatat(file->db->h.dir_fd, ldb_run_name(file->number, name), &st, 0)) {
        return unreadable(file, err);
    }
    return (uint64_t)st.st_size == file->shape.bytes + index_len(file)
               ? VT_OK
               : damaged(file, (uint64_t)st.st_size, "its size is wrong", err);
}

/* ---- reading bytes ------------------------------------------------------- */

static int open_file(const struct ldb_run_file *file)
{
    char name[LDB_NAME_LEN];

    return openat(file->db->h.dir_fd, ldb_run_name(file->number, name),
                  O_RDONLY | O_CLOEXEC);
}

static vt_status read_bytes(const struct ldb_run_file *file, int held_fd,
                            uint32_t offset, uint8_t *out, size_t len,
                            struct vt_err *err)
{
    const int fd = held_fd >= 0 ? held_fd : open_file(file);
    vt_status status = fd < 0 ? unreadable(file, err) : VT_OK;

    if (status == VT_OK && storage_pread(fd, out, len, offset) != 0) {
        status = errno == ENODATA
                     ? damaged(file, offset, "the file ends early", err)
                     : unreadable(file, err);
    }
    if (fd >= 0 && fd != held_fd) {
        (void)close(fd);
    }
    return status;
}

static int is_intact(const struct ldb_run_file *file, uint32_t block,
                     const uint8_t *bytes, size_t len)
{
    return ldb_run_checksum(file, block, bytes, len - 4) ==
           ldb_get_u32(bytes + len - 4);
}

/* ---- the index ----------------------------------------------------------- */

static const uint8_t *last_key(const struct ldb_run_file *file,
                               const struct ldb_run_index *index,
                               uint32_t block)
{
    return index->entries + (size_t)block * (file->shape.key_len + 4);
}

static uint32_t start_of(const struct ldb_run_file *file,
                         const struct ldb_run_index *index, uint32_t block)
{
    return block == 0 ? 0 : ldb_get_u32(last_key(file, index, block) - 4);
}

static int index_is_valid(const struct ldb_run_file *file,
                          const struct ldb_run_index *index)
{
    const uint32_t blocks = file->shape.blocks;
    int is_valid = is_intact(file, blocks, index->entries, index_len(file)) &&
                   start_of(file, index, blocks) == file->shape.bytes;

    for (uint32_t i = 0; i < blocks && is_valid; i++) {
        is_valid =
            start_of(file, index, i + 1) > start_of(file, index, i) + 4ull;
    }
    return is_valid;
}

/* Returns an index without a descriptor, or NULL with *status. */
static struct ldb_run_index *read_index(const struct ldb_run_file *file,
                                        vt_status *status, struct vt_err *err)
{
    struct ldb_run_index *index = calloc(1, sizeof *index + index_len(file));

    if (index == NULL) {
        *status = ldb_fail(err, VT_E_NOMEM, "no memory for the index of a run");
        return NULL;
    }
    index->fd = -1;
    *status = read_bytes(file, -1, file->shape.bytes, index->entries,
                         index_len(file), err);
    if (*status == VT_OK && !index_is_valid(file, index)) {
        *status = damaged(file, file->shape.bytes, "the index is broken", err);
    }
    if (*status != VT_OK) {
        free(index);
        return NULL;
    }
    return index;
}

/* Two threads may load it at once, and then one of them drops its copy. */
static const struct ldb_run_index *index_of(struct ldb_run_file *file,
                                            vt_status *status,
                                            struct vt_err *err)
{
    struct ldb_run_index *known = atomic_load(&file->index);
    struct ldb_run_index *index =
        known != NULL ? NULL : read_index(file, status, err);

    if (index == NULL) {
        return known;
    }
    if (ldb_take_descriptor() && (index->fd = open_file(file)) < 0) {
        ldb_return_descriptor();
    }
    if (index->fd >= 0) {
        /* This only saves time, and is refused to all but the file's owner. */
        (void)fcntl(index->fd, F_SETFL, O_NOATIME);
    }
    if (atomic_compare_exchange_strong(&file->index, &known, index)) {
        return index;
    }
    index_free(index);
    return known;
}

struct vt_view ldb_run_file_index(const struct ldb_run_file *file)
{
    const struct ldb_run_index *index = atomic_load(&file->index);

    return ldb_view(index, index == NULL ? 0 : index_len(file));
}

/* ---- rows ---------------------------------------------------------------- */

/* Reads the blocks from `first` to before `end`, and checks them. A NULL for
 * `out` is a failed allocation. */
static vt_status read_blocks(const struct ldb_run_file *file,
                             const struct ldb_run_index *index, uint32_t first,
                             uint32_t end, uint8_t *out, struct vt_err *err)
{
    const uint32_t start = start_of(file, index, first);
    vt_status status;

    if (out == NULL) {
        return ldb_fail(err, VT_E_NOMEM, "no memory to read a run");
    }
    status = read_bytes(file, index->fd, start, out,
                        start_of(file, index, end) - start, err);
    for (uint32_t i = first; i < end && status == VT_OK; i++) {
        const uint32_t at = start_of(file, index, i);

        if (!is_intact(file, i, out + (at - start),
                       start_of(file, index, i + 1) - at)) {
            status = damaged(file, at, "a checksum does not match", err);
        }
    }
    return status;
}

/* Takes the first row off the rest of a block. Returns 0 at its checksum. */
static int take_row(const struct ldb_run_file *file, struct vt_view *rest,
                    struct ldb_row *out)
{
    const size_t head = file->shape.key_len + 4;

    if (rest->len < head + 4 ||
        ldb_get_u32(rest->ptr + head - 4) > rest->len - head - 4) {
        return 0;
    }
    out->key = ldb_view(rest->ptr, file->shape.key_len);
    out->value = ldb_view(rest->ptr + head, ldb_get_u32(rest->ptr + head - 4));
    rest->ptr += head + out->value.len;
    rest->len -= head + out->value.len;
    return 1;
}

/* It reads the index anew, so that a verification sees the whole file. */
vt_status ldb_run_file_each(struct ldb_run_file *file, ldb_row_fn fn, void *ctx,
                            struct vt_err *err)
{
    vt_status status = VT_OK;
    struct ldb_run_index *index = read_index(file, &status, err);
    struct storage_buf window = {0};
    uint32_t start = 0; /* of the window */
    uint32_t end = 0;   /* the block after it */

    for (uint32_t i = 0;
         index != NULL && i < file->shape.blocks && status == VT_OK; i++) {
        const uint32_t at = start_of(file, index, i);
        struct vt_view rest = {NULL, 0};
        struct ldb_row row;

        if (i == end) {
            start = at;
            while (end < file->shape.blocks &&
                   start_of(file, index, end) - start < WALK_BYTES) {
                end++;
            }
            window.len = 0;
            status = read_blocks(
                file, index, i, end,
                storage_buf_grow(&window, start_of(file, index, end) - start),
                err);
        }
        if (status == VT_OK && window.data != NULL) {
            rest = ldb_view(window.data + (at - start),
                            start_of(file, index, i + 1) - at);
        }
        while (status == VT_OK && take_row(file, &rest, &row)) {
            status = fn(ctx, &row, err);
        }
    }
    free(window.data);
    free(index);
    return status;
}

/* Returns the first block whose last key is at the key or after it, or after
 * it with LDB_AFTER. That is the number of blocks if there is none.
 *
 * Few indexes are in the processor's cache, so the search takes growing steps
 * from the guess, and bisects once a step would leave the range. */
static uint32_t find_block(const struct ldb_run_file *file,
                           const struct ldb_run_index *index, double guess,
                           struct vt_view key, enum ldb_side side)
{
    uint32_t low = 0;
    uint32_t high = file->shape.blocks;
    int64_t next = (int64_t)(guess * high);

    for (int64_t step = 4; low < high; step += step < high ? step : 0) {
        const uint32_t at = next >= low && next < high ? (uint32_t)next
                                                       : low + (high - low) / 2;
        const int order = ldb_compare(
            ldb_view(last_key(file, index, at), file->shape.key_len), key);

        if (order < 0 || (order == 0 && side == LDB_AFTER)) {
            low = at + 1;
            next = at + step;
        } else {
            high = at;
            next = at - step;
        }
    }
    return low;
}

static vt_status find_row(const struct ldb_run_reader *reader,
                          struct vt_view key, enum ldb_side side,
                          struct ldb_row *out)
{
    struct vt_view rest = reader->block;
    vt_status status = VT_E_NOTFOUND;
    struct ldb_row row;

    while (take_row(reader->file, &rest, &row)) {
        const int order = ldb_compare(row.key, key);

        if (side == LDB_BEFORE ? order < 0 : order >= (int)side) {
            *out = row;
            status = VT_OK;
            if (side != LDB_BEFORE) {
                break;
            }
        }
    }
    return status;
}

static vt_status load_block(struct ldb_run_reader *reader,
                            const struct ldb_run_file *file,
                            const struct ldb_run_index *index, uint32_t block,
                            struct vt_err *err)
{
    vt_status status = VT_OK;

    if (reader->file != file || reader->number != block) {
        const size_t len =
            start_of(file, index, block + 1) - start_of(file, index, block);
        uint8_t *bytes = reader->usual;

        if (len > sizeof reader->usual) {
            reader->large.len = 0;
            bytes = storage_buf_grow(&reader->large, len);
        }
        status = read_blocks(file, index, block, block + 1, bytes, err);
        reader->block = ldb_view(bytes, bytes == NULL ? 0 : len);
        reader->file = status == VT_OK ? file : NULL;
        reader->number = block;
    }
    return status;
}

vt_status ldb_run_file_find(struct ldb_run_file *file,
                            struct ldb_run_reader *reader, struct vt_view key,
                            enum ldb_side side, double guess,
                            struct ldb_row *out, struct vt_err *err)
{
    vt_status status = VT_E_NOTFOUND;
    const struct ldb_run_index *index = index_of(file, &status, err);
    uint32_t block;

    if (index == NULL) {
        return status;
    }
    block = find_block(file, index, guess, key, side);
    status = VT_E_NOTFOUND;
    if (block < file->shape.blocks) {
        status = load_block(reader, file, index, block, err);
        status = status == VT_OK ? find_row(reader, key, side, out) : status;
    }
    if (status == VT_E_NOTFOUND && side == LDB_BEFORE && block > 0) {
        status = load_block(reader, file, index, block - 1, err);
        status = status == VT_OK ? find_row(reader, key, side, out) : status;
    }
    return status;
}
