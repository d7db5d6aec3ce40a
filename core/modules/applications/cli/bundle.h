/* SPDX-License-Identifier: Apache-2.0
 *
 * bundle.h - an application's files as a ZIP archive, through libzip. The same
 * files always give the same bytes. Packing and unpacking apply the same rules,
 * so that a bundle can be extracted on any common file system.
 *
 * Arguments are borrowed. Functions return VT_OK, VT_E_NOMEM, VT_E_IO, or
 * VT_E_INVALID or VT_E_LIMIT with the name of the file. Thread: any, one bundle
 * by one thread at a time.
 */
#ifndef VT_MODULES_APPLICATIONS_CLI_BUNDLE_H
#define VT_MODULES_APPLICATIONS_CLI_BUNDLE_H

#include "base/buf.h"

#define VT_BUNDLE_BYTES_MAX (64u << 20) /* of the archive, uncompressed */
#define VT_BUNDLE_FILES_MAX 10000u
#define VT_BUNDLE_PATH_MAX 200u

struct vt_bundle_file {
    char path[VT_BUNDLE_PATH_MAX + 1];
    struct vt_view bytes; /* owned by the bundle */
};

/* A zeroed bundle is empty. Call vt_bundle_fini in any case. */
struct vt_bundle {
    struct vt_bundle_file **files;
    size_t count;
    size_t size; /* what the files take in the archive */
};
void vt_bundle_fini(struct vt_bundle *bundle);

/* Copies the bytes. */
vt_status vt_bundle_add(struct vt_bundle *bundle, const char *path,
                        struct vt_view bytes, struct vt_err *err);
/* Adds the file or folder `inside` of `dir` under the name `as`. */
vt_status vt_bundle_add_tree(struct vt_bundle *bundle, const char *dir,
                             const char *inside, const char *as,
                             struct vt_err *err);
/* Returns NULL if there is no such file. */
const struct vt_bundle_file *vt_bundle_find(const struct vt_bundle *bundle,
                                            const char *path);

/* Sorts the files and appends the archive. */
vt_status vt_bundle_pack(struct vt_bundle *bundle, struct vt_buf *out,
                         struct vt_err *err);
vt_status vt_bundle_unpack(struct vt_view archive, struct vt_bundle *out,
                           struct vt_err *err);
/* Writes the files below a folder, and overwrites none. */
vt_status vt_bundle_extract(const struct vt_bundle *bundle, const char *dir,
                            struct vt_err *err);

/* Visits the file `path`, or all below that folder in the order of their names,
 * and follows no link. It leaves out hidden files, node_modules and a
 * contract's build folder. */
struct stat;
struct vt_folder_visitor {
    vt_status (*visit)(void *ctx, const char *path, const struct stat *info,
                       struct vt_err *err);
    void *ctx;
};
vt_status vt_folder_walk(const char *path, struct vt_folder_visitor visitor,
                         struct vt_err *err);

#endif
