/* SPDX-License-Identifier: Apache-2.0
 *
 * file_dump.h - folders as pages of the records of dump.h, so that a backup
 * treats files as it treats stores.
 *
 * A key is "ROOT/PATH", a zero byte and the number of a part as a big-endian
 * u32. Each part but the last has VT_FILE_PART bytes. Arguments are borrowed.
 * Thread: any, one at a time for each walk.
 */
#ifndef VT_CHAIN_FILE_DUMP_H
#define VT_CHAIN_FILE_DUMP_H

#include "base/buf.h"

#include <limits.h>

/* A smaller file is read at once, so it is whole although it may change. */
#define VT_FILE_PART (1U << 20)
#define VT_FILE_ROOTS_MAX 8U
#define VT_FILE_DEPTH_MAX 2U
/* Bytes of the names in one folder. */
#define VT_FILE_LISTING_MAX (256U << 20)

struct vt_file_root {
    const char *name;     /* static */
    const char *patterns; /* of the files' names: those of fnmatch, with | */
    uint32_t depth;       /* levels of folders below it that count */
    /* Deleting a file there withdraws a permission, so a restore must not add
     * to a folder that exists. */
    int is_policy;
    char dir[PATH_MAX]; /* it need not exist */
};

struct vt_file_roots {
    struct vt_file_root at[VT_FILE_ROOTS_MAX]; /* by name */
    size_t count;
};

/* Adds a copy of `root` with the folder `dir` followed by `below`. An empty
 * `dir` adds nothing. */
void vt_file_roots_add(struct vt_file_roots *roots,
                       const struct vt_file_root *root, const char *dir,
                       const char *below);

/* Remembers the folders on the way to the last file, so that each is listed
 * once. It begins zeroed. */
struct vt_file_walk {
    struct vt_file_listing {
        const char *root; /* its name; roots may share a folder */
        char dir[PATH_MAX];
        struct vt_buf names;  /* each with a zero byte; a folder's ends in / */
        struct vt_buf sorted; /* pointers to them */
    } levels[VT_FILE_DEPTH_MAX + 1];
};
void vt_file_walk_fini(struct vt_file_walk *walk);

/* As vt_dump_page. A file that is deleted meanwhile is left out. */
vt_status vt_file_page(struct vt_file_walk *walk,
                       const struct vt_file_roots *roots, struct vt_view after,
                       struct vt_buf *page, struct vt_err *err);

struct vt_file_key {
    const struct vt_file_root *root; /* NULL: `roots` has none of that name */
    const char *path;                /* below it; borrowed from the key */
    uint32_t part;
};
/* Returns 0 unless vt_file_page could have made this key, so that its path
 * stays within the root. */
int vt_file_key_parse(const struct vt_file_roots *roots, struct vt_view key,
                      struct vt_file_key *out);

#endif
