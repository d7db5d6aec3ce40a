/* SPDX-License-Identifier: Apache-2.0
 *
 * repository.c - see repository.h. On S3 a file is uploaded in parts under a
 * random id, and exists once a small catalog object names that id. Nothing is
 * listed, replaced or deleted there.
 */
#include "cli/backup/repository.h"

#include "base/alloc.h"
#include "base/bytes.h"
#include "base/file.h"
#include "base/status.h"
#include "cli/common.h"
#include "cli/scoped.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <stdlib.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#define SUFFIX ".vtb"
#define DIGITS 8U
#define PARTIAL "partial"
#define CHECKPOINT "partial.index"
#define ENTRY_MAGIC "VTBKPART"
#define ENTRY_MAGIC_LEN 8U
#define ENTRY_LEN (ENTRY_MAGIC_LEN + 8U + VT_UPLOAD_ID_LEN)
/* So many lost catalog objects in a row hide no later backup. */
#define CATALOG_GAP_MAX 32U
#define UNCHANGED "no backup was added, and the earlier ones are unchanged"

vt_status vt_repository_open(struct vt_repository *out, const char *name,
                             const char *region, const char *credentials,
                             const char *ca, struct vt_err *err)
{
    *out = (struct vt_repository){.name = name};
    if (strstr(name, "://") == NULL) {
        return VT_OK;
    }
    out->s3.s3 = vt_strdup(name);
    out->s3.region = vt_strdup(region);
    out->s3.credentials = vt_strdup(credentials);
    out->s3.ca = vt_strdup(ca);
    if (out->s3.s3 == NULL || out->s3.region == NULL ||
        out->s3.credentials == NULL || out->s3.ca == NULL) {
        return vt_err_set(err, VT_E_NOMEM, "no memory for a backup");
    }
    return vt_s3_new(&out->s3, &out->stop, &out->bucket, err) == VT_OK
               ? VT_OK
               : vt_err_wrap(err, "the URL and the --s3 options are those of "
                                  "an archive");
}

void vt_repository_close(struct vt_repository *repository)
{
    if (repository->bucket != NULL) {
        repository->bucket->close(repository->bucket);
    }
    vt_free(repository->s3.s3);
    vt_free(repository->s3.region);
    vt_free(repository->s3.credentials);
    vt_free(repository->s3.ca);
}

void vt_backup_path(const char *dir, uint64_t number, char out[PATH_MAX])
{
    (void)snprintf(out, PATH_MAX, "%.4000s/%08" PRIu64 SUFFIX, dir, number);
}

/* ---- objects ------------------------------------------------------------- */

/* There are two copies, because the loss of the newest entry would otherwise
 * make an older backup the newest. */
static void name_entry(uint64_t number, int is_copy,
                       char out[VT_OBJECT_NAME_MAX])
{
    (void)snprintf(out, VT_OBJECT_NAME_MAX, "%s/%08" PRIu64 "%s",
                   is_copy ? "data" : "catalog", number,
                   is_copy ? "/catalog" : "");
}

static void name_checkpoint(const struct vt_new_blob *draft, uint64_t which,
                            char out[VT_OBJECT_NAME_MAX])
{
    (void)snprintf(out, VT_OBJECT_NAME_MAX,
                   "data/%08" PRIu64 "/checkpoints/%08" PRIu64,
                   draft->blob.number, which);
}

static void name_part(const struct vt_blob *blob, uint64_t offset,
                      char out[VT_OBJECT_NAME_MAX])
{
    char id[2 * VT_UPLOAD_ID_LEN + 1];

    vt_hex_encode(blob->upload, VT_UPLOAD_ID_LEN, id);
    (void)snprintf(out, VT_OBJECT_NAME_MAX, "data/%08" PRIu64 "/%s/%08" PRIu64,
                   blob->number, id, offset / VT_UPLOAD_PART);
}

/* Fills in the size and the upload of a blob. */
static vt_status read_copy(struct vt_blob *blob, int is_copy,
                           struct vt_err *err)
{
    SCOPED_BUF entry = VT_BUF_INIT(ENTRY_LEN + 1);
    char name[VT_OBJECT_NAME_MAX];
    vt_status status;

    name_entry(blob->number, is_copy, name);
    status =
        blob->bucket->read(blob->bucket, name, 0, ENTRY_LEN + 1, &entry, err);
    if (status != VT_OK) {
        return status;
    }
    if (entry.len != ENTRY_LEN ||
        memcmp(entry.data, ENTRY_MAGIC, ENTRY_MAGIC_LEN) != 0) {
        return vt_err_set(err, VT_E_CORRUPT, "the object %s is damaged", name);
    }
    blob->size = vt_get_u64(entry.data + ENTRY_MAGIC_LEN);
    memcpy(blob->upload, entry.data + ENTRY_LEN - VT_UPLOAD_ID_LEN,
           VT_UPLOAD_ID_LEN);
    return VT_OK;
}

static vt_status read_entry(struct vt_blob *blob, struct vt_err *err)
{
    const vt_status status = read_copy(blob, 0, err);
    struct vt_err unused = VT_ERR_INIT;

    if (status == VT_E_CORRUPT && read_copy(blob, 1, &unused) == VT_OK) {
        return VT_OK;
    }
    return status == VT_E_NOTFOUND ? read_copy(blob, 1, err) : status;
}

/* An entry has no checksum, so only its upload shows damage to its fields. */
static int fits_upload(const struct vt_blob *blob)
{
    SCOPED_BUF tail = VT_BUF_INIT(2);
    struct vt_err unused = VT_ERR_INIT;
    char name[VT_OBJECT_NAME_MAX];

    name_part(blob, blob->size - 1, name);
    return blob->bucket->read(blob->bucket, name,
                              (blob->size - 1) % VT_UPLOAD_PART, 2, &tail,
                              &unused) == VT_OK &&
           tail.len == 1;
}

static vt_status open_upload(struct vt_blob *blob, struct vt_err *err)
{
    const vt_status status = read_entry(blob, err);
    struct vt_err unused = VT_ERR_INIT;

    if (status == VT_OK && !fits_upload(blob)) {
        (void)read_copy(blob, 1, &unused);
    }
    return status;
}

/* ---- numbers ------------------------------------------------------------- */

/* Raises *last to `number` if the catalog has that entry. */
static vt_status probe(struct vt_bucket *bucket, uint64_t number,
                       uint64_t *last, struct vt_err *err)
{
    struct vt_blob blob = {.bucket = bucket, .number = number};
    struct vt_err why = VT_ERR_INIT;
    const vt_status status = read_entry(&blob, &why);

    if (status == VT_OK || status == VT_E_CORRUPT) {
        *last = number;
    } else if (status != VT_E_NOTFOUND) {
        return vt_err_set(err, status, "%s", why.text);
    }
    return VT_OK;
}

/* Raises *last by doubling and bisection, until the next entry is absent. */
static vt_status find_gap(struct vt_bucket *bucket, uint64_t *last,
                          struct vt_err *err)
{
    uint64_t absent = VT_BACKUP_NUMBER_MAX + 1;
    vt_status status = VT_OK;

    while (status == VT_OK && *last + 1 < absent) {
        const uint64_t middle = *last + (absent - *last) / 2;
        const uint64_t number = 2 * *last + 1 < middle ? 2 * *last + 1 : middle;

        status = probe(bucket, number, last, err);
        absent = *last == number ? absent : number;
    }
    return status;
}

/* A gap is the catalog's end only if no entry follows it closely. */
static vt_status find_last_entry(struct vt_bucket *bucket, uint64_t *out,
                                 struct vt_err *err)
{
    vt_status status;
    uint64_t before;

    *out = 0;
    do {
        status = find_gap(bucket, out, err);
        before = *out;
        for (uint64_t n = before + 2;
             status == VT_OK && *out == before &&
             n <= before + 1 + CATALOG_GAP_MAX && n <= VT_BACKUP_NUMBER_MAX;
             n++) {
            status = probe(bucket, n, out, err);
        }
    } while (status == VT_OK && *out != before);
    return status;
}

static void add_number(void *ctx, const char *name)
{
    const uint64_t number = strtoull(name, NULL, 10);

    if (strlen(name) == DIGITS && strspn(name, "0123456789") == DIGITS) {
        (void)vt_buf_put(ctx, &number, sizeof number);
    }
}

static vt_status list_folder(const char *dir, struct vt_buf *out,
                             struct vt_err *err)
{
    const int error = vt_dir_each(dir, SUFFIX, add_number, out);

    return error == 0 ? VT_OK
                      : vt_err_set(err, VT_E_IO, "%s: %s", dir,
                                   error == ENOTDIR
                                       ? "it is a file; the first argument "
                                         "is the folder of the backups, and "
                                         "--number selects one"
                                       : strerror(error));
}

vt_status vt_backup_numbers(const struct vt_repository *repository,
                            struct vt_buf *out, struct vt_err *err)
{
    uint64_t last = 0;
    const vt_status status =
        repository->bucket == NULL
            ? list_folder(repository->name, out, err)
            : find_last_entry(repository->bucket, &last, err);

    for (uint64_t n = 1; status == VT_OK && n <= last; n++) {
        (void)vt_buf_put(out, &n, sizeof n);
    }
    return status != VT_OK || out->failed == VT_OK
               ? status
               : vt_err_set(err, out->failed, "%s has too many backups",
                            repository->name);
}

vt_status vt_backup_newest(const struct vt_repository *repository,
                           uint64_t *out, struct vt_err *err)
{
    SCOPED_BUF numbers = VT_BUF_INIT(VT_BACKUP_NUMBER_MAX * sizeof *out);
    const vt_status status = vt_backup_numbers(repository, &numbers, err);

    *out = 0;
    if (status == VT_OK && numbers.len > 0) {
        memcpy(out, numbers.data + numbers.len - sizeof *out, sizeof *out);
    }
    return status;
}

/* ---- reading ------------------------------------------------------------- */

vt_status vt_blob_open(const struct vt_repository *repository, uint64_t number,
                       struct vt_blob *out, struct vt_err *err)
{
    char path[PATH_MAX];
    struct stat info;

    *out = (struct vt_blob){
        .bucket = repository->bucket, .fd = -1, .number = number};
    if (out->bucket != NULL) {
        return open_upload(out, err);
    }
    vt_backup_path(repository->name, number, path);
    out->fd = open(path, O_RDONLY | O_CLOEXEC | O_NONBLOCK);
    if (out->fd < 0 || fstat(out->fd, &info) != 0) {
        return vt_err_set(err, errno == ENOENT ? VT_E_NOTFOUND : VT_E_IO, "%s",
                          strerror(errno));
    }
    out->size = (uint64_t)info.st_size;
    return VT_OK;
}

static vt_status read_file(int fd, uint64_t offset, size_t len,
                           struct vt_buf *out, struct vt_err *err)
{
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

vt_status vt_blob_read(const struct vt_blob *blob, uint64_t offset, size_t len,
                       struct vt_buf *out, struct vt_err *err)
{
    char name[VT_OBJECT_NAME_MAX];
    vt_status status = VT_OK;

    vt_buf_clear(out);
    if (blob->bucket == NULL) {
        return read_file(blob->fd, offset, len, out, err);
    }
    while (status == VT_OK && out->len < len) {
        const uint64_t at = offset + out->len;
        const size_t room = VT_UPLOAD_PART - (size_t)(at % VT_UPLOAD_PART);
        const size_t end = len - out->len < room ? len : out->len + room;

        name_part(blob, at, name);
        status = blob->bucket->read(blob->bucket, name, at % VT_UPLOAD_PART,
                                    end - out->len, out, err);
        if (status == VT_OK && out->len != end) {
            status =
                vt_err_set(err, VT_E_CORRUPT, "the object %s ends early", name);
        }
    }
    return status;
}

void vt_blob_close(struct vt_blob *blob)
{
    if (blob->fd >= 0) {
        (void)close(blob->fd);
        blob->fd = -1;
    }
}

/* ---- writing ------------------------------------------------------------- */

static vt_status io_error(const struct vt_new_blob *draft, struct vt_err *err)
{
    return vt_err_set(err, VT_E_IO, "%s: %s; " UNCHANGED,
                      draft->repository->name, strerror(errno));
}

vt_status vt_new_blob_init(struct vt_new_blob *draft,
                           const struct vt_repository *repository,
                           struct vt_err *err)
{
    const char *dir = repository->name;

    *draft =
        (struct vt_new_blob){.repository = repository,
                             .dir_fd = -1,
                             .part = VT_BUF_INIT(VT_UPLOAD_PART),
                             .blob = {.bucket = repository->bucket, .fd = -1}};
    if (repository->bucket != NULL) {
        return VT_OK;
    }
    if (vt_dir_make(dir, err) != VT_OK) {
        return VT_E_IO;
    }
    draft->dir_fd = open(dir, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    if (draft->dir_fd < 0) {
        return io_error(draft, err);
    }
    /* A store refuses to open with a foreign file in its folder. */
    if (faccessat(draft->dir_fd, "lock", F_OK, 0) == 0 ||
        faccessat(draft->dir_fd, "LOCK", F_OK, 0) == 0) {
        return vt_err_set(err, VT_E_INVALID,
                          "%s has a lock file, as a node's data has; give the "
                          "backups a folder of their own",
                          dir);
    }
    /* Some network file systems cannot lock a folder. */
    return flock(draft->dir_fd, LOCK_EX | LOCK_NB) != 0 && errno == EWOULDBLOCK
               ? vt_err_set(err, VT_E_STATE,
                            "another backup is being written to %s; wait for "
                            "it",
                            dir)
               : VT_OK;
}

static vt_status adopt(struct vt_new_blob *draft, int fd, struct vt_err *err)
{
    draft->file = fd < 0 ? NULL : fdopen(fd, "w");
    if (draft->file == NULL) {
        (void)io_error(draft, err);
        if (fd >= 0) {
            (void)close(fd);
        }
        return VT_E_IO;
    }
    return VT_OK;
}

static void remove_partial(const struct vt_new_blob *draft)
{
    (void)unlinkat(draft->dir_fd, CHECKPOINT, 0);
    (void)unlinkat(draft->dir_fd, CHECKPOINT ".new", 0);
    (void)unlinkat(draft->dir_fd, PARTIAL, 0);
}

vt_status vt_new_blob_begin(struct vt_new_blob *draft, uint64_t number,
                            struct vt_err *err)
{
    draft->blob.number = number;
    if (draft->blob.bucket != NULL) {
        return vt_random(draft->blob.upload, VT_UPLOAD_ID_LEN) == VT_OK
                   ? VT_OK
                   : vt_err_set(err, VT_E_IO,
                                "the system has no random numbers");
    }
    remove_partial(draft);
    return adopt(draft,
                 openat(draft->dir_fd, PARTIAL,
                        O_RDWR | O_CREAT | O_EXCL | O_CLOEXEC, 0600),
                 err);
}

/* ---- checkpoints, which begin with the upload's id ----------------------- */

static vt_status has_object(struct vt_bucket *bucket, const char *name,
                            struct vt_err *err)
{
    SCOPED_BUF byte = VT_BUF_INIT(1);

    return bucket->read(bucket, name, 0, 1, &byte, err);
}

static const char *checkpoint_path(const struct vt_new_blob *draft,
                                   char out[PATH_MAX])
{
    (void)snprintf(out, PATH_MAX, "%.4000s/" CHECKPOINT,
                   draft->repository->name);
    return out;
}

static vt_status fetch_checkpoint(struct vt_new_blob *draft, struct vt_buf *out,
                                  struct vt_err *err)
{
    struct vt_bucket *bucket = draft->blob.bucket;
    char name[VT_OBJECT_NAME_MAX];
    vt_status status;

    do {
        name_checkpoint(draft, draft->checkpoints, name);
        status = has_object(bucket, name, err);
        draft->checkpoints += status == VT_OK;
    } while (status == VT_OK);
    if (status != VT_E_NOTFOUND || draft->checkpoints == 0) {
        return status;
    }
    name_checkpoint(draft, draft->checkpoints - 1, name);
    status = VT_OK;
    for (size_t at = 0; status == VT_OK && out->len == at;
         at += VT_UPLOAD_PART) {
        status = bucket->read(bucket, name, at, VT_UPLOAD_PART, out, err);
    }
    return status;
}

vt_status vt_new_blob_find_checkpoint(struct vt_new_blob *draft,
                                      uint64_t number, struct vt_buf *out,
                                      struct vt_err *err)
{
    char path[PATH_MAX];
    vt_status status = VT_E_NOTFOUND;

    draft->blob.number = number;
    if (draft->blob.bucket != NULL) {
        status = fetch_checkpoint(draft, out, err);
    } else if (vt_file_read(checkpoint_path(draft, path), out) == 0) {
        status = VT_OK;
    }
    if (status != VT_OK || out->len <= VT_UPLOAD_ID_LEN) {
        return status != VT_OK ? status : VT_E_NOTFOUND;
    }
    memcpy(draft->blob.upload, out->data, VT_UPLOAD_ID_LEN);
    out->len -= VT_UPLOAD_ID_LEN;
    memmove(out->data, out->data + VT_UPLOAD_ID_LEN, out->len);
    return VT_OK;
}

/* Parts cannot be replaced, so those after the checkpoint stay unused. */
static vt_status resume_upload(struct vt_blob *blob, uint64_t size,
                               struct vt_err *err)
{
    uint64_t at = size - 1 - (size - 1) % VT_UPLOAD_PART;
    char name[VT_OBJECT_NAME_MAX];
    vt_status status;

    do {
        name_part(blob, at, name);
        status = has_object(blob->bucket, name, err);
        at += status == VT_OK ? VT_UPLOAD_PART : 0;
    } while (status == VT_OK);
    if (status != VT_E_NOTFOUND || at < size) {
        return status;
    }
    blob->size = at;
    return VT_OK;
}

static vt_status resume_file(struct vt_new_blob *draft, uint64_t size,
                             struct vt_err *err)
{
    const int fd =
        openat(draft->dir_fd, PARTIAL, O_RDWR | O_NOFOLLOW | O_CLOEXEC);
    struct stat info;

    if (fd < 0) {
        return VT_E_NOTFOUND;
    }
    if (fstat(fd, &info) != 0 || info.st_uid != geteuid() ||
        (uint64_t)info.st_size < size || ftruncate(fd, (off_t)size) != 0 ||
        lseek(fd, 0, SEEK_END) < 0) {
        (void)close(fd);
        return VT_E_NOTFOUND;
    }
    draft->blob.size = size;
    draft->must_stay = 1;
    return adopt(draft, fd, err);
}

vt_status vt_new_blob_resume(struct vt_new_blob *draft, uint64_t size,
                             struct vt_blob *out, struct vt_err *err)
{
    const vt_status status = draft->blob.bucket != NULL
                                 ? resume_upload(&draft->blob, size, err)
                                 : resume_file(draft, size, err);

    return status == VT_OK ? vt_new_blob_flush(draft, out, err) : status;
}

vt_status vt_new_blob_checkpoint(struct vt_new_blob *draft,
                                 struct vt_view bytes, struct vt_err *err)
{
    SCOPED_BUF all = VT_BUF_INIT(VT_UPLOAD_ID_LEN + bytes.len);
    struct vt_bucket *bucket = draft->blob.bucket;
    struct vt_err why = VT_ERR_INIT;
    char name[PATH_MAX];
    vt_status status;

    (void)vt_buf_put(&all, draft->blob.upload, VT_UPLOAD_ID_LEN);
    if (vt_buf_put(&all, bytes.ptr, bytes.len) != VT_OK) {
        return vt_err_set(err, VT_E_NOMEM, "no memory for a checkpoint");
    }
    if (bucket == NULL) {
        return fflush(draft->file) == 0 && fsync(fileno(draft->file)) == 0 &&
                       vt_file_replace(checkpoint_path(draft, name), &all, 0600,
                                       &why) == VT_OK
                   ? VT_OK
                   : io_error(draft, err);
    }
    name_checkpoint(draft, draft->checkpoints++, name);
    status = bucket->create(bucket, name, vt_buf_view(&all), &why);
    return status == VT_OK || status == VT_E_STATE
               ? VT_OK
               : vt_err_set(err, VT_E_IO, "%s; " UNCHANGED, why.text);
}

/* ---- appending and publishing -------------------------------------------- */

/* A name is taken by a repeated request, or by a command that has resumed this
 * upload while it was still running. */
static vt_status compare_part(const struct vt_new_blob *draft, const char *name,
                              struct vt_err *err)
{
    SCOPED_BUF stored = VT_BUF_INIT(VT_UPLOAD_PART);
    struct vt_bucket *bucket = draft->blob.bucket;
    const vt_status status =
        bucket->read(bucket, name, 0, VT_UPLOAD_PART, &stored, err);

    return status != VT_OK ||
                   vt_view_eq(vt_buf_view(&stored), vt_buf_view(&draft->part))
               ? status
               : vt_err_set(err, VT_E_STATE,
                            "another backup is being written to %s",
                            draft->repository->name);
}

static vt_status upload_part(struct vt_new_blob *draft, struct vt_err *err)
{
    struct vt_bucket *bucket = draft->blob.bucket;
    struct vt_err why = VT_ERR_INIT;
    char name[VT_OBJECT_NAME_MAX];
    vt_status status;

    name_part(&draft->blob, draft->blob.size - draft->part.len, name);
    status = bucket->create(bucket, name, vt_buf_view(&draft->part), &why);
    if (status == VT_E_STATE) {
        status = compare_part(draft, name, &why);
    }
    vt_buf_clear(&draft->part);
    return status == VT_OK
               ? VT_OK
               : vt_err_set(err, VT_E_IO, "%s; " UNCHANGED, why.text);
}

vt_status vt_new_blob_put(struct vt_new_blob *draft, struct vt_view bytes,
                          struct vt_err *err)
{
    vt_status status = VT_OK;

    if (draft->file != NULL) {
        draft->blob.size += bytes.len;
        return fwrite(bytes.ptr, 1, bytes.len, draft->file) == bytes.len
                   ? VT_OK
                   : io_error(draft, err);
    }
    while (status == VT_OK && bytes.len > 0) {
        const size_t room = VT_UPLOAD_PART - draft->part.len;
        const size_t len = bytes.len < room ? bytes.len : room;

        if (vt_buf_put(&draft->part, bytes.ptr, len) != VT_OK) {
            return vt_err_set(err, VT_E_NOMEM, "no memory for an upload");
        }
        draft->blob.size += len;
        bytes = vt_view_of(bytes.ptr + len, bytes.len - len);
        status = len == room ? upload_part(draft, err) : VT_OK;
    }
    return status;
}

vt_status vt_new_blob_flush(struct vt_new_blob *draft, struct vt_blob *out,
                            struct vt_err *err)
{
    *out = draft->blob;
    if (draft->file == NULL) {
        return draft->part.len == 0 ? VT_OK : upload_part(draft, err);
    }
    if (fflush(draft->file) == 0) {
        out->fd = fcntl(fileno(draft->file), F_DUPFD_CLOEXEC, 0);
    }
    return out->fd >= 0 ? VT_OK : io_error(draft, err);
}

/* The outcome of a failed request is unknown, so the entry is read back. */
static vt_status write_entry(const struct vt_new_blob *draft,
                             struct vt_err *err)
{
    struct vt_blob found = draft->blob;
    struct vt_err why = VT_ERR_INIT;
    struct vt_err unused = VT_ERR_INIT;
    char name[VT_OBJECT_NAME_MAX];
    uint8_t entry[ENTRY_LEN] = ENTRY_MAGIC;
    vt_status status;

    vt_put_u64(entry + ENTRY_MAGIC_LEN, found.size);
    memcpy(entry + ENTRY_LEN - VT_UPLOAD_ID_LEN, found.upload,
           VT_UPLOAD_ID_LEN);
    name_entry(found.number, 0, name);
    status = found.bucket->create(found.bucket, name,
                                  vt_view_of(entry, sizeof entry), &why);
    if (status == VT_OK ||
        (read_entry(&found, &unused) == VT_OK &&
         memcmp(found.upload, draft->blob.upload, VT_UPLOAD_ID_LEN) == 0 &&
         found.size == draft->blob.size)) {
        name_entry(found.number, 1, name);
        status = found.bucket->create(found.bucket, name,
                                      vt_view_of(entry, sizeof entry), &why);
        return status == VT_OK || status == VT_E_STATE
                   ? VT_OK
                   : vt_err_set(err, VT_E_IO,
                                "%s; the backup was added, but its catalog "
                                "object has no copy; run the command again",
                                why.text);
    }
    return status == VT_E_STATE
               ? vt_err_set(err, status,
                            "another backup to %s has taken number %" PRIu64
                            "; run the command again",
                            draft->repository->name, found.number)
               : vt_err_set(err, VT_E_IO, "%s; run the command again",
                            why.text);
}

vt_status vt_new_blob_publish(struct vt_new_blob *draft, struct vt_err *err)
{
    char path[PATH_MAX];

    if (draft->file == NULL) {
        return write_entry(draft, err);
    }
    vt_backup_path(".", draft->blob.number, path);
    if (fsync(fileno(draft->file)) != 0 ||
        renameat(draft->dir_fd, PARTIAL, draft->dir_fd, path) != 0) {
        return io_error(draft, err);
    }
    draft->must_stay = 0;
    return fsync(draft->dir_fd) == 0 ? VT_OK : io_error(draft, err);
}

void vt_new_blob_fini(struct vt_new_blob *draft)
{
    if (draft->file != NULL) {
        (void)fclose(draft->file);
    }
    if (draft->file != NULL && !draft->must_stay) {
        remove_partial(draft);
    }
    if (draft->dir_fd >= 0) {
        (void)close(draft->dir_fd);
    }
    vt_buf_fini(&draft->part);
}
