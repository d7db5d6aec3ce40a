/* SPDX-License-Identifier: Apache-2.0
 *
 * series.c - see series.h.
 */
#include "cli/backup/series.h"

#include "base/alloc.h"
#include "base/bytes.h"
#include "base/status.h"

#include <inttypes.h>

#define VERSION_AT 8u

/* ---- one file ------------------------------------------------------------ */

static int has_hash(const struct vt_buf *bytes, const struct vt_hash *expected)
{
    struct vt_hash hash;

    vt_hash_plain(bytes->data, bytes->len, &hash);
    return vt_hash_eq(&hash, expected);
}

static vt_status read_version(struct vt_backup_file *file, uint32_t *out,
                              struct vt_err *err)
{
    vt_status status;

    if (file->blob.size < VT_BACKUP_MAGIC_LEN + VT_BACKUP_TRAILER_LEN) {
        return vt_err_set(err, VT_E_CORRUPT, "it is too short for a backup");
    }
    status = vt_blob_read(&file->blob, 0, VT_BACKUP_MAGIC_LEN, &file->raw, err);
    if (status != VT_OK) {
        return status;
    }
    if (memcmp(file->raw.data, VT_BACKUP_MAGIC, VERSION_AT) != 0) {
        return vt_err_set(err, VT_E_CORRUPT, "it is not a backup");
    }
    *out = vt_get_u32(file->raw.data + VERSION_AT);
    return *out >= 1 && *out <= VT_BACKUP_VERSION
               ? VT_OK
               : vt_err_set(err, VT_E_UNSUPPORTED,
                            "it has format %" PRIu32
                            "; use the release that wrote it",
                            *out);
}

static vt_status decode_all(struct vt_backup_file *file, uint32_t version,
                            struct vt_err *err)
{
    const struct vt_backup_index *later = &file->index;
    vt_status status =
        vt_backup_decode(version, vt_buf_view(&file->raw), &file->index, err);

    while (status == VT_OK && later->earlier.len > 0) {
        struct vt_backup_index *index;

        if (file->earlier_count == VT_RESUMES_MAX) {
            return vt_err_set(err, VT_E_CORRUPT, "it has too many attempts");
        }
        index = vt_alloc(sizeof *index);
        if (index == NULL) {
            return vt_err_set(err, VT_E_NOMEM, "no memory for its index");
        }
        file->earlier[file->earlier_count++] = index;
        status = vt_backup_decode(version, later->earlier, index, err);
        if (status == VT_OK &&
            index->pages_end > VT_BACKUP_MAGIC_LEN + later->earlier_bytes) {
            status = vt_err_set(err, VT_E_CORRUPT, "its attempts overlap");
        }
        later = index;
    }
    return status;
}

static vt_status read_index(struct vt_backup_file *file, uint32_t version,
                            struct vt_err *err)
{
    const uint64_t end = file->blob.size - VT_BACKUP_TRAILER_LEN;
    vt_status status =
        vt_blob_read(&file->blob, end, VT_BACKUP_TRAILER_LEN, &file->raw, err);
    uint64_t len;

    if (status != VT_OK) {
        return status;
    }
    len = vt_get_u64(file->raw.data);
    memcpy(file->hash.b, file->raw.data + sizeof len, sizeof file->hash.b);
    if (len == 0 || len > VT_BACKUP_INDEX_MAX || len > end) {
        return vt_err_set(err, VT_E_CORRUPT, "its end is cut off or damaged");
    }
    status = vt_blob_read(&file->blob, end - len, (size_t)len, &file->raw, err);
    if (status == VT_OK) {
        status = has_hash(&file->raw, &file->hash)
                     ? decode_all(file, version, err)
                     : vt_err_set(err, VT_E_CORRUPT,
                                  "its index has a wrong checksum");
    }
    return status == VT_OK && file->index.pages_end != end - len
               ? vt_err_set(err, VT_E_CORRUPT,
                            "its size differs from what its index says")
               : status;
}

static struct vt_backup_file *new_file(const struct vt_repository *repository,
                                       uint64_t number, struct vt_err *err)
{
    struct vt_backup_file *file = vt_alloc(sizeof *file);

    if (file == NULL) {
        (void)vt_err_set(err, VT_E_NOMEM, "no memory for a backup");
        return NULL;
    }
    vt_buf_init(&file->raw, VT_BACKUP_INDEX_MAX);
    vt_backup_path(repository->name, number, file->path);
    return file;
}

static vt_status load(struct vt_backup_file *file, struct vt_err *err)
{
    uint32_t version = 0;
    vt_status status = read_version(file, &version, err);

    if (status == VT_OK) {
        status = read_index(file, version, err);
    }
    return status == VT_OK && file->index.number != file->blob.number
               ? vt_err_set(err, VT_E_CORRUPT,
                            "it is backup %" PRIu64 "; give it its name back",
                            file->index.number)
               : status;
}

vt_status vt_backup_open(const struct vt_repository *repository,
                         uint64_t number, struct vt_backup_file **out,
                         struct vt_err *err)
{
    struct vt_backup_file *file = *out = new_file(repository, number, err);

    if (file == NULL) {
        return VT_E_NOMEM;
    }
    return vt_blob_open(repository, number, &file->blob, err) == VT_OK &&
                   load(file, err) == VT_OK
               ? VT_OK
               : vt_err_wrap(err, "%s", file->path);
}

vt_status vt_backup_open_draft(struct vt_new_blob *draft,
                               struct vt_backup_file **out, struct vt_err *err)
{
    struct vt_backup_file *file = *out =
        new_file(draft->repository, draft->blob.number, err);
    const vt_status status =
        file == NULL ? VT_E_NOMEM : vt_new_blob_flush(draft, &file->blob, err);

    if (status != VT_OK) {
        return status;
    }
    return load(file, err) == VT_OK
               ? VT_OK
               : vt_err_wrap(err, "%s cannot be read back", file->path);
}

vt_status vt_backup_open_checkpoint(struct vt_new_blob *draft, uint64_t number,
                                    struct vt_backup_file **out,
                                    struct vt_err *err)
{
    struct vt_backup_file *file = *out =
        new_file(draft->repository, number, err);
    vt_status status;

    if (file == NULL) {
        return VT_E_NOMEM;
    }
    file->blob.fd = -1;
    file->is_unfinished = 1;
    status = vt_new_blob_find_checkpoint(draft, number, &file->raw, err);
    return status == VT_OK ? decode_all(file, VT_BACKUP_VERSION, err) : status;
}

void vt_backup_close(struct vt_backup_file *file)
{
    if (file != NULL) {
        for (size_t i = 0; i < file->earlier_count; i++) {
            vt_buf_fini(&file->earlier[i]->pages);
            vt_free(file->earlier[i]);
        }
        vt_blob_close(&file->blob);
        vt_buf_fini(&file->index.pages);
        vt_buf_fini(&file->raw);
        vt_free(file);
    }
}

vt_status vt_backup_read(const struct vt_backup_file *file,
                         const struct vt_backup_page *page, struct vt_buf *out,
                         struct vt_err *err)
{
    vt_status status =
        vt_blob_read(&file->blob, page->offset, page->len, out, err);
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

static vt_status open_previous(const struct vt_repository *repository,
                               struct vt_series *series, struct vt_err *err)
{
    const struct vt_backup_index *later =
        &series->files[series->count - 1]->index;
    struct vt_backup_file **file = &series->files[series->count];
    vt_status status;

    if (series->count == VT_SERIES_MAX) {
        (void)vt_err_set(err, VT_E_CORRUPT,
                         "%s: a series has more than %u backups",
                         repository->name, VT_SERIES_MAX);
        return VT_E_CORRUPT;
    }
    series->count++;
    status = vt_backup_open(repository, later->number - 1, file, err);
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

/* Finds the newest backup, which must not be older than `number`. */
static vt_status find_newest(const struct vt_repository *repository,
                             uint64_t number, uint64_t *out, struct vt_err *err)
{
    const vt_status status = vt_backup_newest(repository, out, err);

    if (status == VT_OK && *out == 0) {
        (void)vt_err_set(err, VT_E_NOTFOUND,
                         "%s has no backup, which would be a file such as "
                         "00000001.vtb",
                         repository->name);
        return VT_E_NOTFOUND;
    }
    if (status == VT_OK && number > *out) {
        (void)vt_err_set(err, VT_E_NOTFOUND,
                         "%s has no backup %" PRIu64 "; its newest is %" PRIu64,
                         repository->name, number, *out);
        return VT_E_NOTFOUND;
    }
    return status;
}

/* The search for the newest one only explains a failure, so that a gap in a
 * catalog cannot hide this backup. */
static vt_status open_numbered(const struct vt_repository *repository,
                               uint64_t number, struct vt_backup_file **out,
                               struct vt_err *err)
{
    const vt_status status = vt_backup_open(repository, number, out, err);
    vt_status better = VT_OK;
    uint64_t newest;

    if (status == VT_E_NOTFOUND ||
        (status == VT_E_IO && repository->bucket == NULL)) {
        better = find_newest(repository, number, &newest, err);
    }
    return better == VT_OK ? status : better;
}

vt_status vt_series_open(const struct vt_repository *repository,
                         uint64_t number, struct vt_series *out,
                         struct vt_err *err)
{
    vt_status status =
        number == 0 ? find_newest(repository, 0, &number, err) : VT_OK;

    *out = (struct vt_series){0};
    if (status == VT_OK) {
        status =
            open_numbered(repository, number, &out->files[out->count++], err);
    }
    while (status == VT_OK &&
           !vt_hash_is_zero(&out->files[out->count - 1]->index.previous)) {
        status = open_previous(repository, out, err);
    }
    return status;
}

void vt_series_close(struct vt_series *series)
{
    while (series->count > 0) {
        vt_backup_close(series->files[--series->count]);
    }
    if (series->owned != NULL) {
        vt_repository_close(series->owned);
        vt_free(series->owned);
        series->owned = NULL;
    }
}
