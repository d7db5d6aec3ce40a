/* SPDX-License-Identifier: Apache-2.0
 *
 * common.h - small operations that commands share: whole files, lists, JSON
 * members, pauses. Thread: any.
 */
#ifndef VT_CLI_COMMON_H
#define VT_CLI_COMMON_H

#include "json/json.h"

#include <limits.h>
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
/* Returns 1 and the directory of this program, or 0. Also 0 for a program with
 * more rights than its caller, who may have placed a link to it. */
int vt_program_dir(char out[PATH_MAX]);

/* vt_item_next, with the item copied to out and cut to fit. */
size_t vt_item_copy(const char **list, char *out, size_t size);
/* Copies the text from `from` to `to` without the spaces around it. Returns 0
 * if that is empty or does not fit. */
int vt_text_trim(const char *from, const char *to, char *out, size_t size);

/* The first element of array whose "name" is name, borrowed; or NULL. */
const struct vt_json *vt_json_named(const struct vt_json *array,
                                    const char *name);

/* A signal ends the pause early. */
void vt_sleep_ms(uint64_t ms);

#endif
