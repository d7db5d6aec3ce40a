/* SPDX-License-Identifier: Apache-2.0
 *
 * run_writer.c - see run_writer.h.
 */
#include "run_writer.h"

#include "../common/file.h"

#include <errno.h>
#include <fcntl.h>
#include <unistd.h>

/* A read takes a whole block, and memory has an index entry for each. */
#define BLOCK_BYTES 768u
/* Linux caches an aligned write in one piece, which later reads find sooner. */
#define WRITE_BYTES (512u << 10)

static vt_status no_memory(struct vt_err *err)
{
    return ldb_fail(err, VT_E_NOMEM, "no memory to write a run");
}

static vt_status failed(const struct ldb_run_writer *w, const char *what,
                        struct vt_err *err)
{
    const int why = errno;
    char name[LDB_NAME_LEN];

    (void)ldb_run_name(w->file->number, name);
    errno = why;
    return ldb_file_failed(w->db->dir, name, what, err);
}

static vt_status begin_file(struct ldb_run_writer *w, struct vt_view key,
                            struct vt_err *err)
{
    const struct ldb_run_shape shape = {.key_len = (uint32_t)key.len};
    char name[LDB_NAME_LEN];

    w->file = ldb_run_file_new(w->db, ++w->db->newest_run, &shape);
    if (w->file == NULL) {
        return no_memory(err);
    }
    w->file->is_obsolete = 1;
    memcpy(w->first, key.ptr, key.len);
    w->fd = openat(w->db->h.dir_fd, ldb_run_name(w->file->number, name),
                   O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0644);
    return w->fd < 0 ? failed(w, "create it", err) : VT_OK;
}

/* Moves the first bytes of the buffer to the file. */
static vt_status write_out(struct ldb_run_writer *w, struct storage_buf *bytes,
                           size_t len, struct vt_err *err)
{
    for (size_t done = 0; done < len;) {
        const ssize_t put = write(w->fd, bytes->data + done, len - done);

        if (put < 0 && errno != EINTR) {
            return failed(w, "write it", err);
        }
        done += put < 0 ? 0 : (size_t)put;
    }
    bytes->len -= len;
    memmove(bytes->data, bytes->data + len, bytes->len);
    w->block_start = w->out.len;
    return VT_OK;
}

/* Appends the checksum of what the buffer has from an offset on. */
static int put_checksum(const struct ldb_run_writer *w,
                        struct storage_buf *bytes, size_t from)
{
    const size_t len = bytes->len - from;
    uint8_t *sum = storage_buf_grow(bytes, 4);

    if (sum != NULL) {
        ldb_put_number(
            sum,
            ldb_run_checksum(w->file, w->file->shape.blocks, sum - len, len),
            4);
    }
    return sum != NULL;
}

static vt_status end_block(struct ldb_run_writer *w, struct vt_err *err)
{
    struct ldb_run_shape *shape = &w->file->shape;
    uint8_t *entry = storage_buf_grow(&w->index, shape->key_len + 4);

    if (entry == NULL || !put_checksum(w, &w->out, w->block_start)) {
        return no_memory(err);
    }
    shape->blocks++;
    shape->bytes += (uint32_t)(w->out.len - w->block_start);
    memcpy(entry, w->last, shape->key_len);
    ldb_put_number(entry + shape->key_len, shape->bytes, 4);
    w->block_start = w->out.len;
    return w->out.len >= WRITE_BYTES
               ? write_out(w, &w->out, w->out.len - w->out.len % WRITE_BYTES,
                           err)
               : VT_OK;
}

vt_status ldb_run_writer_add(void *writer, const struct ldb_row *row,
                             struct vt_err *err)
{
    struct ldb_run_writer *w = writer;
    vt_status status = w->file == NULL ? begin_file(w, row->key, err) : VT_OK;
    uint8_t *bytes;

    if (status != VT_OK) {
        return status;
    }
    bytes = storage_buf_grow(&w->out, row->key.len + 4 + row->value.len);
    if (bytes == NULL) {
        return no_memory(err);
    }
    memcpy(bytes, row->key.ptr, row->key.len);
    ldb_put_number(bytes + row->key.len, row->value.len, 4);
    memcpy(bytes + row->key.len + 4, row->value.ptr, row->value.len);
    memcpy(w->last, row->key.ptr, row->key.len);
    w->file->shape.rows++;
    if (w->out.len - w->block_start >= BLOCK_BYTES) {
        status = end_block(w, err);
    }
    return status == VT_OK && w->db->use.run_size > 0 &&
                   w->file->shape.bytes >= w->db->use.run_size
               ? ldb_run_writer_end(w, err)
               : status;
}

static vt_status finish_file(struct ldb_run_writer *w, struct vt_err *err)
{
    vt_status status = w->out.len > w->block_start ? end_block(w, err) : VT_OK;

    if (status == VT_OK) {
        status = write_out(w, &w->out, w->out.len, err);
    }
    if (status == VT_OK) {
        status = put_checksum(w, &w->index, 0)
                     ? write_out(w, &w->index, w->index.len, err)
                     : no_memory(err);
    }
    if (status == VT_OK && storage_fdatasync(w->fd) != 0) {
        status = failed(w, "sync it", err);
    }
    return status;
}

static void drop_file(struct ldb_run_writer *w)
{
    if (w->file != NULL && w->fd >= 0) {
        (void)close(w->fd);
    }
    ldb_run_file_unref(w->file);
    w->file = NULL;
}

vt_status ldb_run_writer_end(struct ldb_run_writer *w, struct vt_err *err)
{
    vt_status status = w->file == NULL ? VT_OK : finish_file(w, err);

    if (status == VT_OK && w->file != NULL) {
        struct ldb_run *run =
            ldb_run_new(w->file, w->first, w->last, ldb_view(w->first, 0));

        if (run != NULL) {
            run->is_shared = w->is_shared;
        }
        status = ldb_runs_add(w->made, run) ? VT_OK : no_memory(err);
    }
    drop_file(w);
    return status;
}

void ldb_run_writer_fini(struct ldb_run_writer *w)
{
    drop_file(w);
    free(w->out.data);
    free(w->index.data);
}
