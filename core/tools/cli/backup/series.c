/* SPDX-License-Identifier: Apache-2.0
 *
 * series.c - see series.h.
 */
#include "cli/backup/series.h"

#include "base/alloc.h"
#include "base/bytes.h"
#include "base/status.h"
#include "cli/common.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#define SUFFIX ".vtb"
#define DIGITS 8u
#define VERSION_AT 8u

void vt_backup_path(const char *dir, uint64_t number, char out[PATH_MAX])
{
    (void)snprintf(out, PATH_MAX, "%.4000s/%08" PRIu64 SUFFIX, dir, number);
}

static void add_number(void *ctx, const char *name)
{
    const uint64_t number = strtoull(name, NULL, 10);

    if (strlen(name) == DIGITS && strspn(name, "0123456789") == DIGITS) {
        (void)vt_buf_put(ctx, &number, sizeof number);
    }
}

vt_status vt_backup_numbers(const char *dir, struct vt_buf *out,
                            struct vt_err *err)
{
    const int error = vt_dir_each(dir, SUFFIX, add_number, out);

    if (error != 0) {
        return vt_err_set(err, VT_E_IO, "%s: %s", dir,
                          error == ENOTDIR
                              ? "it is a file; the first argument "
                                "is the folder of the backups, and "
                                "--number selects one"
                              : strerror(error));
    }
    return out->failed == VT_OK
               ? VT_OK
               : vt_err_set(err, out->failed, "%s has too many backups", dir);
}

vt_status vt_backup_newest(const char *dir, uint64_t *out, struct vt_err *err)
{
    SCOPED_BUF numbers = VT_BUF_INIT(VT_BACKUP_NUMBER_MAX * sizeof *out);
    const vt_status status = vt_backup_numbers(dir, &numbers, err);

    *out = 0;
    if (status == VT_OK && numbers.len > 0) {
        memcpy(out, numbers.data + numbers.len - sizeof *out, sizeof *out);
    }
    return status;
}

/* ---- one file ------------------------------------------------------------ */

static vt_status read_at(int fd, uint64_t offset, size_t len,
                         struct vt_buf *out, struct vt_err *err)
{
    vt_buf_clear(out);
    if (vt_buf_grow(out, len) == NULL) {
        return vt_err_set(err, VT_E_NOMEM, "no memory for %zu bytes", len);
    }
    for (size_t done = 0; done < len;) {
        const ssize_t got =
            pread(fd, out->data + done, len - done, (off_t)(offset + done));

        if (got <= 0) {
            return vt_err_set(err, VT_E_IO, "%s",
                              got < 0 ? strerror(errno) : "it ends early");
        }
        done += (size_t)got;
    }
    return VT_OK;
}

static int has_hash(const struct vt_buf *bytes, const struct vt_hash *expected)
{
    struct vt_hash hash;

    vt_hash_plain(bytes->data, bytes->len, &hash);
    return vt_hash_eq(&hash, expected);
}

static vt_status check_magic(struct vt_backup_file *file, struct vt_err *err)
{
    const vt_status status =
        file->size < VT_BACKUP_MAGIC_LEN + VT_BACKUP_TRAILER_LEN
            ? vt_err_set(err, VT_E_CORRUPT, "it is too short for a backup")
            : read_at(file->fd, 0, VT_BACKUP_MAGIC_LEN, &file->raw, err);

    if (status != VT_OK ||
        memcmp(file->raw.data, VT_BACKUP_MAGIC, VT_BACKUP_MAGIC_LEN) == 0) {
        return status;
    }
    return memcmp(file->raw.data, VT_BACKUP_MAGIC, VERSION_AT) == 0
               ? vt_err_set(err, VT_E_UNSUPPORTED,
                            "it has format %" PRIu32
                            "; use the release that wrote it",
                            vt_get_u32(file->raw.data + VERSION_AT))
               : vt_err_set(err, VT_E_CORRUPT, "it is not a backup");
}

static vt_status read_index(struct vt_backup_file *file, struct vt_err *err)
{
    const uint64_t end = file->size - VT_BACKUP_TRAILER_LEN;
    vt_status status =
        read_at(file->fd, end, VT_BACKUP_TRAILER_LEN, &file->raw, err);
    uint64_t len;

    if (status != VT_OK) {
        return status;
    }
    len = vt_get_u64(file->raw.data);
    memcpy(file->hash.b, file->raw.data + sizeof len, sizeof file->hash.b);
    if (len == 0 || len > VT_BACKUP_INDEX_MAX || len > end) {
        return vt_err_set(err, VT_E_CORRUPT, "its end is cut off or damaged");
    }
    status = read_at(file->fd, end - len, (size_t)len, &file->raw, err);
    if (status == VT_OK) {
        status =
            has_hash(&file->raw, &file->hash)
                ? vt_backup_decode(vt_buf_view(&file->raw), &file->index, err)
                : vt_err_set(err, VT_E_CORRUPT,
                             "its index has a wrong checksum");
    }
    return status == VT_OK && file->index.pages_end != end - len
               ? vt_err_set(err, VT_E_CORRUPT,
                            "its size differs from what its index says")
               : status;
}

vt_status vt_backup_open(const char *dir, uint64_t number,
                         struct vt_backup_file **out, struct vt_err *err)
{
    struct vt_backup_file *file = vt_alloc(sizeof *file);
    struct stat info;
    vt_status status;

    *out = file;
    if (file == NULL) {
        (void)vt_err_set(err, VT_E_NOMEM, "no memory for a backup");
        return VT_E_NOMEM;
    }
    vt_buf_init(&file->raw, VT_BACKUP_INDEX_MAX);
    vt_backup_path(dir, number, file->path);
    file->fd = open(file->path, O_RDONLY | O_CLOEXEC | O_NONBLOCK);
    if (file->fd < 0 || fstat(file->fd, &info) != 0) {
        return vt_err_set(err, errno == ENOENT ? VT_E_NOTFOUND : VT_E_IO,
                          "%s: %s", file->path, strerror(errno));
    }
    file->size = (uint64_t)info.st_size;
    status = check_magic(file, err);
    if (status == VT_OK) {
        status = read_index(file, err);
    }
    if (status == VT_OK && file->index.number != number) {
        status = vt_err_set(err, VT_E_CORRUPT,
                            "it is backup %" PRIu64 "; give it its name back",
                            file->index.number);
    }
    return status == VT_OK ? VT_OK : vt_err_wrap(err, "%s", file->path);
}

void vt_backup_close(struct vt_backup_file *file)
{
    if (file != NULL) {
        if (file->fd >= 0) {
            (void)close(file->fd);
        }
        vt_buf_fini(&file->index.pages);
        vt_buf_fini(&file->raw);
        vt_free(file);
    }
}

vt_status vt_backup_read(const struct vt_backup_file *file,
                         const struct vt_backup_page *page, struct vt_buf *out,
                         struct vt_err *err)
{
    vt_status status = read_at(file->fd, page->offset, page->len, out, err);
    struct vt_view last;

    if (status == VT_OK && !has_hash(out, &page->hash)) {
        status = vt_err_set(err, VT_E_CORRUPT, "wrong checksum");
    }
    if (status == VT_OK &&
        (vt_dump_check(vt_buf_view(out), vt_view_of(NULL, 0), &last) == 0 ||
         !vt_view_eq(last, page->last))) {
        status = vt_err_set(err, VT_E_CORRUPT, "malformed records");
    }
    return status == VT_OK ? VT_OK
                           : vt_err_wrap(err, "%s: page at byte %" PRIu64,
                                         file->path, page->offset);
}

/* ---- a series ------------------------------------------------------------ */

static vt_status open_previous(const char *dir, struct vt_series *series,
                               struct vt_err *err)
{
    const struct vt_backup_index *later =
        &series->files[series->count - 1]->index;
    struct vt_backup_file **file = &series->files[series->count];
    vt_status status;

    if (series->count == VT_SERIES_MAX) {
        (void)vt_err_set(err, VT_E_CORRUPT,
                         "%s: a series has more than %u backups", dir,
                         VT_SERIES_MAX);
        return VT_E_CORRUPT;
    }
    series->count++;
    status = vt_backup_open(dir, later->number - 1, file, err);
    if (status == VT_OK && !vt_hash_eq(&(*file)->hash, &later->previous)) {
        status = vt_err_set(err, VT_E_CORRUPT, "%s has been replaced",
                            (*file)->path);
    }
    if (status != VT_OK) {
        (void)vt_err_wrap(err, "backup %" PRIu64 " needs the one before it",
                          later->number);
    }
    return status;
}

vt_status vt_series_open(const char *dir, uint64_t number,
                         struct vt_series *out, struct vt_err *err)
{
    uint64_t newest;
    vt_status status = vt_backup_newest(dir, &newest, err);

    out->count = 0;
    number = number == 0 ? newest : number;
    if (status == VT_OK && newest == 0) {
        (void)vt_err_set(err, VT_E_NOTFOUND,
                         "%s has no backup, which would be a file such as "
                         "00000001" SUFFIX,
                         dir);
        return VT_E_NOTFOUND;
    }
    if (status == VT_OK && number > newest) {
        (void)vt_err_set(err, VT_E_NOTFOUND,
                         "%s has no backup %" PRIu64 "; its newest is %" PRIu64,
                         dir, number, newest);
        return VT_E_NOTFOUND;
    }
    if (status == VT_OK) {
        status = vt_backup_open(dir, number, &out->files[out->count++], err);
    }
    while (status == VT_OK &&
           !vt_hash_is_zero(&out->files[out->count - 1]->index.previous)) {
        status = open_previous(dir, out, err);
    }
    return status;
}

void vt_series_close(struct vt_series *series)
{
    while (series->count > 0) {
        vt_backup_close(series->files[--series->count]);
    }
}
