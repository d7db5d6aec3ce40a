/* SPDX-License-Identifier: Apache-2.0
 *
 * file.c - see file.h.
 */
#include "file.h"

#include <errno.h>
#include <unistd.h>

int storage_pread(int fd, void *out, size_t len, uint64_t off)
{
    uint8_t *p = out;

    while (len > 0) {
        ssize_t n = pread(fd, p, len, (off_t)off);

        if (n < 0 && errno == EINTR) {
            continue;
        }
        if (n <= 0) {
            errno = n == 0 ? ENODATA : errno;
            return -1;
        }
        p += n;
        off += (uint64_t)n;
        len -= (size_t)n;
    }
    return 0;
}

int storage_fdatasync(int fd)
{
    int rc;

    /* EINTR says nothing about the data, so asking again is right; any other
     * failure is final and the caller must not ask again. */
    do {
        rc = fdatasync(fd);
    } while (rc != 0 && errno == EINTR);
    return rc;
}
