/* SPDX-License-Identifier: Apache-2.0
 *
 * folder.h - file operations that cannot leave one folder.
 *
 * `root` is an open descriptor of the folder, and stays the caller's. A path is
 * relative to it, has no "." or ".." parts, and does not enter .git. Each part
 * is opened without following links. Functions return 0 or an errno value:
 * EINVAL for a path that breaks these rules, ELOOP for a symbolic link, and
 * ESTALE for a file that has changed. Thread: main.
 */
#ifndef VT_CLI_IDE_FOLDER_H
#define VT_CLI_IDE_FOLDER_H

#include "json/json.h"

#define VT_IDE_FILE_MAX (8u << 20)
#define VT_IDE_PATH_MAX 1024u
#define VT_IDE_DEPTH_MAX 16u
#define VT_IDE_ENTRIES_MAX 5000u

/* The SHA-256 of a file's content in hexadecimal. */
#define VT_IDE_VERSION_SIZE (2 * sizeof(struct vt_hash) + 1)
void vt_ide_version(struct vt_view content, char out[VT_IDE_VERSION_SIZE]);

/* Adds `entries` and `truncated` to an object. Leaves out .git, node_modules,
 * the output of builds, and names that a path cannot have. */
int vt_ide_list(int root, struct vt_json_maker *m);
/* Succeeds if the path is valid and is no link, as far as it exists. */
int vt_ide_check_path(int root, const char *path);
int vt_ide_read(int root, const char *path, struct vt_buf *out);
/* Replaces the file atomically and keeps its mode, if it still has `version`.
 * With "" it creates a file that does not exist, and the folders above it. */
int vt_ide_save(int root, const char *path, const char *version,
                struct vt_view content);
/* Creates the folders above `to`, and overwrites nothing. */
int vt_ide_move(int root, const char *from, const char *to);
/* Removes a file, a link, or a folder with its content. */
int vt_ide_remove(int root, const char *path);

#endif
