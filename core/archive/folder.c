/* SPDX-License-Identifier: Apache-2.0
 *
 * folder.c - a bucket in a folder. An object is written and synced under a
 * temporary name, and then linked to its own, which never replaces a file.
 * Only the replacement of a damaged object is renamed.
 */
#include "archive/bucket.h"

#include "base/alloc.h"
#include "base/file.h"
#include "base/status.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define ROOT_MAX (PATH_MAX - VT_OBJECT_NAME_MAX - 2)

struct folder {
    struct vt_bucket bucket;
    const char *root;
};

/* Returns the length of the root within the path. */
static size_t path_of(const struct vt_bucket *bucket, const char *name,
                      char out[PATH_MAX])
{
    const struct folder *folder = (const struct folder *)bucket;

    (void)snprintf(out, PATH_MAX, "%s/%s", folder->root, name);
    return strlen(folder->root);
}

static vt_status failed(vt_status status, const char *path, int error,
                        struct vt_err *err)
{
    return vt_err_set(err, status, "%s: %s", strerror(error), path);
}

static int make_folder(const char *path)
{
    return mkdir(path, 0700) == 0 || errno == EEXIST ? 0 : errno;
}

static int sync_folder(const char *path)
{
    const int fd = open(path, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    const int error = fd < 0 || fsync(fd) != 0 ? errno : 0;

    if (fd >= 0) {
        (void)close(fd);
    }
    return error;
}

/* Applies `visit` to the root and to each folder below it in the path. */
static int for_each_folder(char *path, size_t root_len,
                           int (*visit)(const char *path))
{
    int error = 0;

    for (char *end = path + root_len; end != NULL && error == 0;
         end = strchr(end + 1, '/')) {
        *end = '\0';
        error = visit(path);
        *end = '/';
    }
    return error;
}

static vt_status sync_object(struct vt_bucket *bucket, const char *name,
                             struct vt_err *err)
{
    char path[PATH_MAX];
    const size_t root_len = path_of(bucket, name, path);
    const int error = for_each_folder(path, root_len, sync_folder);

    return error == 0 ? VT_OK : failed(VT_E_IO, path, error, err);
}

/* A new root is durable only once its parent has been synced. */
static int make_root(const struct vt_bucket *bucket)
{
    char parent[PATH_MAX];

    if (mkdir(((const struct folder *)bucket)->root, 0700) != 0) {
        return errno == EEXIST ? 0 : errno;
    }
    (void)path_of(bucket, "..", parent);
    return sync_folder(parent);
}

static vt_status put_object(struct vt_bucket *bucket, const char *name,
                            struct vt_view bytes,
                            int (*move)(const char *from, const char *to),
                            struct vt_err *err)
{
    char path[PATH_MAX];
    char temporary[PATH_MAX + 8];
    const size_t root_len = path_of(bucket, name, path);
    int error = make_root(bucket);
    int is_taken = 0;

    (void)snprintf(temporary, sizeof temporary, "%s.new", path);
    if (error == 0) {
        error = for_each_folder(path, root_len, make_folder);
    }
    if (error == 0) {
        (void)unlink(temporary);
        error = vt_file_create(temporary, bytes, 0400);
    }
    if (error == 0) {
        error = move(temporary, path) == 0 ? 0 : errno;
        is_taken = error == EEXIST;
        (void)unlink(temporary);
    }
    if (error != 0 && !is_taken) {
        return failed(VT_E_IO, path, error, err);
    }
    if (sync_object(bucket, name, err) != VT_OK) {
        return VT_E_IO;
    }
    return is_taken ? failed(VT_E_STATE, path, error, err) : VT_OK;
}

static vt_status create_object(struct vt_bucket *bucket, const char *name,
                               struct vt_view bytes, struct vt_err *err)
{
    return put_object(bucket, name, bytes, link, err);
}

static vt_status replace_object(struct vt_bucket *bucket, const char *name,
                                struct vt_view bytes, struct vt_err *err)
{
    return put_object(bucket, name, bytes, rename, err);
}

static vt_status read_object(struct vt_bucket *bucket, const char *name,
                             uint64_t offset, size_t len, struct vt_buf *out,
                             struct vt_err *err)
{
    char path[PATH_MAX];
    uint8_t *to = vt_buf_grow(out, len);
    ssize_t got = 1;
    size_t done = 0;
    int error;
    int fd;

    if (to == NULL) {
        return vt_err_set(err, VT_E_NOMEM, "no memory to read %s", name);
    }
    (void)path_of(bucket, name, path);
    fd = open(path, O_RDONLY | O_CLOEXEC);
    while (fd >= 0 && done < len && got > 0) {
        got = pread(fd, to + done, len - done, (off_t)(offset + done));
        done += got > 0 ? (size_t)got : 0;
    }
    error = fd < 0 || got < 0 ? errno : 0;
    if (fd >= 0) {
        (void)close(fd);
    }
    out->len -= len - done;
    return error == 0 ? VT_OK
                      : failed(error == ENOENT ? VT_E_NOTFOUND : VT_E_IO, path,
                               error, err);
}

static void close_folder(struct vt_bucket *bucket)
{
    vt_free(bucket);
}

vt_status vt_folder_new(const char *path, struct vt_bucket **out,
                        struct vt_err *err)
{
    struct folder *folder;

    if (strlen(path) > ROOT_MAX) {
        return vt_err_set(err, VT_E_INVALID,
                          "[archive] folder has more than %u bytes", ROOT_MAX);
    }
    folder = vt_alloc(sizeof *folder);
    if (folder == NULL) {
        return vt_err_set(err, VT_E_NOMEM, "no memory for an archive");
    }
    folder->bucket = (struct vt_bucket){create_object, read_object, sync_object,
                                        close_folder, replace_object};
    folder->root = path;
    *out = &folder->bucket;
    return VT_OK;
}
