/* SPDX-License-Identifier: Apache-2.0
 *
 * source.c - the bytes of a hosted file from a disk or from memory.
 */
#include "base/alloc.h"
#include "base/status.h"
#include "modules/hosting/files/chunks.h"

#include <errno.h>
#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

struct disk_file {
    const char *path;
    int fd;
};

static vt_status read_disk(void *ctx, uint64_t offset, uint8_t *out, size_t len,
                           struct vt_err *err)
{
    const struct disk_file *file = ctx;

    for (size_t done = 0; done < len;) {
        const ssize_t got =
            pread(file->fd, out + done, len - done, (off_t)(offset + done));

        if (got <= 0) {
            return vt_err_set(err, VT_E_IO, "%.160s: %s", file->path,
                              got < 0 ? strerror(errno)
                                      : "it became shorter while it was read");
        }
        done += (size_t)got;
    }
    return VT_OK;
}

vt_status vt_file_source_open(const char *path, struct vt_file_source *out,
                              struct vt_err *err)
{
    struct disk_file *file = vt_alloc(sizeof *file);
    vt_status status = VT_OK;
    struct stat st;

    *out = (struct vt_file_source){.read = read_disk, .ctx = file};
    if (file == NULL) {
        return vt_err_set(err, VT_E_NOMEM, "no memory to open a file");
    }
    /* Without O_NONBLOCK, a named pipe would wait for a writer. */
    *file =
        (struct disk_file){path, open(path, O_RDONLY | O_CLOEXEC | O_NONBLOCK)};
    if (file->fd < 0 || fstat(file->fd, &st) != 0) {
        status = vt_err_set(err, VT_E_IO, "%.160s: %s", path, strerror(errno));
    } else if (!S_ISREG(st.st_mode)) {
        status = vt_err_set(err, VT_E_INVALID,
                            "%.140s is not a regular file; save a folder or a "
                            "pipe's data in one first",
                            path);
    } else {
        out->size = (uint64_t)st.st_size;
    }
    if (status != VT_OK) {
        vt_file_source_close(out);
    }
    return status;
}

void vt_file_source_close(struct vt_file_source *source)
{
    struct disk_file *file = source->ctx;

    if (file != NULL && file->fd >= 0) {
        (void)close(file->fd);
    }
    vt_free(file);
    source->ctx = NULL;
}

static vt_status read_memory(void *ctx, uint64_t offset, uint8_t *out,
                             size_t len, struct vt_err *err)
{
    const struct vt_view *bytes = ctx;

    (void)err;
    memcpy(out, bytes->ptr + offset, len);
    return VT_OK;
}

struct vt_file_source vt_file_source_of(struct vt_view *bytes)
{
    return (struct vt_file_source){bytes->len, read_memory, bytes};
}
