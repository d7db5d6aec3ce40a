/* SPDX-License-Identifier: Apache-2.0
 *
 * file.h - reads and writes whole files. The caller owns all buffers.
 * Thread: any.
 */
#ifndef VT_BASE_FILE_H
#define VT_BASE_FILE_H

#include "base/buf.h"

#include <sys/types.h>

/* Appends the file, or standard input if path is NULL. Returns 0 or an errno
 * value: EFBIG if out cannot hold it. */
int vt_file_read(const char *path, struct vt_buf *out);
/* Reads as much text as fits. Returns its length, 0 for an unreadable file. */
size_t vt_file_head(const char *path, char *out, size_t size);
/* Writes a new file durably, or leaves none. Returns 0 or an errno value. */
int vt_file_create(const char *path, struct vt_view bytes, mode_t mode);
/* Writes or overwrites a file. Returns VT_OK, VT_E_IO or text->failed. */
vt_status vt_file_write(const char *path, const struct vt_buf *text,
                        mode_t mode, struct vt_err *err);
/* The same through PATH.new, so that a failure leaves the old content. errno
 * then has the cause. */
vt_status vt_file_replace(const char *path, const struct vt_buf *text,
                          mode_t mode, struct vt_err *err);
/* Makes the name of a file or folder durable. Returns 0 or an errno value. */
int vt_parent_sync(const char *path);
/* Makes a private folder durably unless it exists. Returns VT_OK or VT_E_IO. */
vt_status vt_dir_make(const char *path, struct vt_err *err);
/* Removes a file, or a folder with all that is in it, as far as possible. It
 * follows no links. */
void vt_dir_remove(const char *path);

#endif
