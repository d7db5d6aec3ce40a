/* SPDX-License-Identifier: Apache-2.0
 *
 * folder.c - moves a bundle's files from and to folders.
 */
#include "modules/applications/cli/bundle.h"

#include "base/status.h"
#include "cli/common.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

static vt_status io_error(struct vt_err *err, const char *path, int error)
{
    return vt_err_set(err, VT_E_IO, "%s: %s", path, strerror(error));
}

static vt_status join(char out[PATH_MAX], const char *dir, const char *name,
                      struct vt_err *err)
{
    return snprintf(out, PATH_MAX, "%s/%s", dir, name) < PATH_MAX
               ? VT_OK
               : io_error(err, name, ENAMETOOLONG);
}

/* ---- walking ------------------------------------------------------------- */

struct walk {
    const char *dir;
    struct vt_folder_visitor visitor;
    struct vt_err *err;
    vt_status status;
};

static int is_left_out(const char *dir, const char *name)
{
    char path[PATH_MAX];

    return name[0] == '.' || strcmp(name, "node_modules") == 0 ||
           (strcmp(name, "build") == 0 &&
            join(path, dir, "contract.ini", NULL) == VT_OK &&
            access(path, F_OK) == 0);
}

static void walk_entry(void *ctx, const char *name)
{
    struct walk *w = ctx;
    char path[PATH_MAX];

    if (w->status == VT_OK && !is_left_out(w->dir, name)) {
        w->status = join(path, w->dir, name, w->err);
        if (w->status == VT_OK) {
            w->status = vt_folder_walk(path, w->visitor, w->err);
        }
    }
}

/* PATH_MAX bounds the depth. */
vt_status vt_folder_walk(const char *path, struct vt_folder_visitor visitor,
                         struct vt_err *err)
{
    struct walk w = {path, visitor, err, VT_OK};
    struct stat info;
    int error = lstat(path, &info) == 0 ? 0 : errno;

    if (error == 0 && !S_ISDIR(info.st_mode)) {
        return visitor.visit(visitor.ctx, path, &info, err);
    }
    error = error != 0 ? error : vt_dir_each(path, "", walk_entry, &w);
    return error != 0 ? io_error(err, path, error) : w.status;
}

/* ---- reading ------------------------------------------------------------- */

struct adding {
    struct vt_bundle *bundle;
    size_t root_len;
    const char *as;
};

static vt_status add_file(void *ctx, const char *path, const struct stat *info,
                          struct vt_err *err)
{
    const struct adding *a = ctx;
    SCOPED_BUF bytes = VT_BUF_INIT(VT_BUNDLE_BYTES_MAX);
    char name[2 * PATH_MAX];
    vt_status status;
    int error;

    (void)snprintf(name, sizeof name, "%s%s", a->as, path + a->root_len);
    if (!S_ISREG(info->st_mode)) {
        return vt_err_set(err, VT_E_INVALID,
                          "'%.100s' is a link or a device; a bundle has only "
                          "plain files, so copy it instead",
                          name);
    }
    error = vt_file_read(path, &bytes);
    if (error == EFBIG) {
        status = vt_err_set(err, VT_E_LIMIT,
                            "'%.100s' is past a bundle's limit of 64 MiB; "
                            "store large files with `vtchain file`",
                            name);
    } else {
        status = error != 0
                     ? io_error(err, path, error)
                     : vt_bundle_add(a->bundle, name, vt_buf_view(&bytes), err);
    }
    return status;
}

/* A manifest from a stranger must not publish the user's other files. */
vt_status vt_bundle_add_tree(struct vt_bundle *bundle, const char *dir,
                             const char *inside, const char *as,
                             struct vt_err *err)
{
    struct adding a = {.bundle = bundle, .as = as};
    char root[PATH_MAX];
    char path[PATH_MAX];

    if (realpath(dir, root) == NULL) {
        return io_error(err, dir, errno);
    }
    if (join(path, root, inside, err) != VT_OK) {
        return VT_E_IO;
    }
    if (realpath(path, root) == NULL) {
        return io_error(err, path, errno);
    }
    if (strcmp(root, path) != 0) {
        return vt_err_set(err, VT_E_INVALID,
                          "'%.100s' could escape the application's folder; "
                          "name a path inside it, without links, '.' or '..'",
                          inside);
    }
    a.root_len = strlen(root);
    return vt_folder_walk(root, (struct vt_folder_visitor){add_file, &a}, err);
}

/* ---- writing ------------------------------------------------------------- */

vt_status vt_bundle_extract(const struct vt_bundle *bundle, const char *dir,
                            struct vt_err *err)
{
    for (size_t i = 0; i < bundle->count; i++) {
        char path[PATH_MAX];
        int error;

        if (join(path, dir, bundle->files[i]->path, err) != VT_OK) {
            return VT_E_IO;
        }
        for (char *slash = strchr(path + strlen(dir), '/'); slash != NULL;
             slash = strchr(slash + 1, '/')) {
            *slash = '\0';
            (void)mkdir(path, 0777); /* Creating the file reports a failure. */
            *slash = '/';
        }
        error = vt_file_create(path, bundle->files[i]->bytes, 0666);
        if (error != 0) {
            return io_error(err, path, error);
        }
    }
    return VT_OK;
}
