/* SPDX-License-Identifier: Apache-2.0
 *
 * common.c - see common.h.
 */
#include "cli/common.h"

#include "base/items.h"
#include "base/status.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <sys/auxv.h>
#include <time.h>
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

int vt_program_dir(char out[PATH_MAX])
{
    const ssize_t len = readlink("/proc/self/exe", out, PATH_MAX - 1);
    char *slash = len > 0 ? memrchr(out, '/', (size_t)len) : NULL;

    if (slash == NULL || getauxval(AT_SECURE) != 0) {
        return 0;
    }
    *slash = '\0';
    return 1;
}

size_t vt_item_copy(const char **list, char *out, size_t size)
{
    const char *item = "";
    const size_t len = vt_item_next(list, &item);

    (void)snprintf(out, size, "%.*s", (int)len, item);
    return len;
}

int vt_text_trim(const char *from, const char *to, char *out, size_t size)
{
    size_t len;

    while (from < to && *from == ' ') {
        from++;
    }
    while (to > from && to[-1] == ' ') {
        to--;
    }
    len = (size_t)(to - from);
    if (len == 0 || len >= size) {
        return 0;
    }
    memcpy(out, from, len);
    out[len] = '\0';
    return 1;
}

const struct vt_json *vt_json_named(const struct vt_json *array,
                                    const char *name)
{
    for (size_t i = 0; i < vt_json_count(array); i++) {
        const struct vt_json *one = vt_json_item(array, i);

        if (strcmp(vt_json_text_or(one, "name", ""), name) == 0) {
            return one;
        }
    }
    return NULL;
}

void vt_sleep_ms(uint64_t ms)
{
    const struct timespec pause = {(time_t)(ms / 1000),
                                   (long)(ms % 1000) * 1000000};

    (void)nanosleep(&pause, NULL);
}
