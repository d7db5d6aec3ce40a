/* SPDX-License-Identifier: Apache-2.0
 *
 * file.h - reads and syncs that continue after a signal or a partial result.
 * Each returns 0, or -1 with errno. Thread: any.
 */
#ifndef STORAGE_COMMON_FILE_H
#define STORAGE_COMMON_FILE_H

#include <stddef.h>
#include <stdint.h>

/* Reads exactly `len` bytes. A read past the end fails with ENODATA. */
int storage_pread(int fd, void *out, size_t len, uint64_t off);
int storage_fdatasync(int fd);

#endif
