/* SPDX-License-Identifier: Apache-2.0
 *
 * file.c - reads and writes whole files.
 */
#include "base/file.h"

#include "base/status.h"

#include <errno.h>
#include <fcntl.h>
#include <ftw.h>
#include <libgen.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

int vt_file_read(const char *path, struct vt_buf *out)
{
    const int fd =
        path == NULL ? dup(STDIN_FILENO) : open(path, O_RDONLY | O_CLOEXEC);
    uint8_t chunk[4096];
    ssize_t len;
    int error = 0;

    if (fd < 0) {
        return errno;
    }
    while (error == 0 && (len = read(fd, chunk, sizeof chunk)) != 0) {
        if (len < 0) {
            error = errno;
        } else if (vt_buf_put(out, chunk, (size_t)len) != VT_OK) {
            error = EFBIG;
        }
    }
    (void)close(fd);
    return error;
}

size_t vt_file_head(const char *path, char *out, size_t size)
{
    FILE *file = fopen(path, "re");
    size_t len = 0;

    if (file != NULL) {
        len = fread(out, 1, size - 1, file);
        (void)fclose(file);
    }
    out[len] = '\0';
    return len;
}

/* Uses no stdio, whose buffer would keep a copy of a secret. */
static int write_file(const char *path, struct vt_view bytes, int flag,
                      mode_t mode)
{
    const int fd = open(path, O_WRONLY | O_CREAT | O_CLOEXEC | flag, mode);
    int error = 0;

    if (fd < 0) {
        return errno;
    }
    for (size_t done = 0; error == 0 && done < bytes.len;) {
        const ssize_t len = write(fd, bytes.ptr + done, bytes.len - done);

        error = len < 0 ? errno : 0;
        done += (size_t)len;
    }
    if (error == 0 && flag == O_EXCL && fsync(fd) != 0) {
        error = errno;
    }
    if (close(fd) != 0 && error == 0) {
        error = errno;
    }
    if (error != 0 && flag == O_EXCL) {
        (void)unlink(path);
    }
    return error;
}

int vt_file_create(const char *path, struct vt_view bytes, mode_t mode)
{
    return write_file(path, bytes, O_EXCL, mode);
}

vt_status vt_file_write(const char *path, const struct vt_buf *text,
                        mode_t mode, struct vt_err *err)
{
    int error;

    if (text->failed != VT_OK) {
        return vt_err_set(err, text->failed, "%s would be too long", path);
    }
    error = write_file(path, vt_buf_view(text), O_TRUNC, mode);
    return error == 0
               ? VT_OK
               : vt_err_set(err, VT_E_IO, "%s: %s", path, strerror(error));
}

vt_status vt_file_replace(const char *path, const struct vt_buf *text,
                          mode_t mode, struct vt_err *err)
{
    char temporary[PATH_MAX + 8];
    int error;

    (void)snprintf(temporary, sizeof temporary, "%s.new", path);
    (void)unlink(temporary);
    error = text->failed != VT_OK
                ? EFBIG
                : vt_file_create(temporary, vt_buf_view(text), mode);
    if (error == 0 && rename(temporary, path) != 0) {
        error = errno;
        (void)unlink(temporary);
    }
    if (error == 0) {
        return VT_OK;
    }
    (void)vt_err_set(err, VT_E_IO, "%s: %s", path, strerror(error));
    errno = error;
    return VT_E_IO;
}

int vt_parent_sync(const char *path)
{
    char copy[PATH_MAX];
    int error;
    int fd;

    (void)snprintf(copy, sizeof copy, "%s", path);
    fd = open(dirname(copy), O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    if (fd < 0) {
        return errno;
    }
    error = fsync(fd) == 0 ? 0 : errno;
    (void)close(fd);
    return error;
}

vt_status vt_dir_make(const char *path, struct vt_err *err)
{
    int error = mkdir(path, 0700) == 0 ? 0 : errno;

    if (error == 0) {
        error = vt_parent_sync(path);
        /* A parent that is not readable, or its file system, allows no sync. */
        error = error == EACCES || error == EINVAL ? 0 : error;
    }
    return error == 0 || error == EEXIST
               ? VT_OK
               : vt_err_set(err, VT_E_IO, "%s: %s", path, strerror(error));
}

static int remove_one(const char *path, const struct stat *st, int type,
                      struct FTW *ftw)
{
    (void)st;
    (void)type;
    (void)ftw;
    return remove(path);
}

void vt_dir_remove(const char *path)
{
    (void)nftw(path, remove_one, 16, FTW_DEPTH | FTW_PHYS);
}
