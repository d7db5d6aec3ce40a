/* SPDX-License-Identifier: Apache-2.0
 *
 * native.c - vt.native/1: a cache folder for the machine code that a virtual
 * machine generates, and the only way to load that code or what was installed
 * with the plugin.
 */
#include "config.h"

#include "plugin/native.h"

#include "base/alloc.h"
#include "base/file.h"
#include "base/file_access.h"
#include "base/status.h"
#include "plugin/loader.h"
#include "plugin/validate.h"

#include <errno.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

vt_status vt_native_folder_of(const struct vt_host_args *args, char **out)
{
    char path[PATH_MAX];

    *out = NULL;
    if (args->native_dir == NULL || args->kind != VT_KIND_ENGINE ||
        (args->module->desc.flags & VT_PF_NATIVE_CODE) == 0 ||
        !vt_library_is_supported() ||
        snprintf(path, sizeof path, "%s/%s", args->native_dir,
                 args->module->stem) >= (int)sizeof path) {
        return VT_OK;
    }
    *out = vt_strdup(path);
    return *out == NULL ? VT_E_NOMEM : VT_OK;
}

static vt_status native_folder(const struct vt_host *host, const char **out,
                               struct vt_err *err)
{
    const char *folder = vt_host_native_folder(host);
    char parent[PATH_MAX];
    vt_status status;

    (void)snprintf(parent, sizeof parent, "%.*s",
                   (int)(strrchr(folder, '/') - folder), folder);
    status = vt_dir_make(parent, err);
    if (status == VT_OK) {
        status = vt_dir_make(folder, err);
    }
    /* The plugin cannot tell a volume from a shared folder. It reports a folder
     * that remains open to others. */
    if (status == VT_OK) {
        (void)vt_dir_claim(folder);
    }
    *out = status == VT_OK ? folder : NULL;
    return status;
}

static void native_sha256(const void *bytes, size_t len, uint8_t out[32])
{
    struct vt_hash hash;

    vt_hash_plain(bytes, len, &hash);
    memcpy(out, hash.b, sizeof hash.b);
}

static vt_status resolve(const char *path, char out[static PATH_MAX],
                         struct vt_err *err)
{
    return realpath(path, out) != NULL
               ? VT_OK
               : vt_refuse(err, errno == ENOENT ? VT_E_NOTFOUND : VT_E_IO, path,
                           "find", "%s", strerror(errno));
}

static vt_status find_installed(const struct vt_module *module,
                                const char *name, char file[static PATH_MAX],
                                struct vt_err *err)
{
    const char *plugin = module->is_builtin ? VT_PLUGINDIR "/" : module->file;
    const char *slash = strrchr(plugin, '/');
    char path[PATH_MAX];

    if (snprintf(path, sizeof path, "%.*s%s.native/%s",
                 slash == NULL ? 0 : (int)(slash + 1 - plugin), plugin,
                 module->stem, name) >= (int)sizeof path) {
        return vt_refuse(err, VT_E_NOTFOUND, name, "find", "%s",
                         strerror(ENAMETOOLONG));
    }
    return resolve(path, file, err);
}

static vt_status find_cached(const char *cache, const char *path,
                             char file[static PATH_MAX], struct vt_err *err)
{
    char folder[PATH_MAX];
    vt_status status = resolve(cache, folder, err);

    if (status == VT_OK) {
        status = resolve(path, file, err);
    }
    if (status == VT_OK && (strncmp(file, folder, strlen(folder)) != 0 ||
                            file[strlen(folder)] != '/')) {
        return vt_refuse(err, VT_E_DENIED, path, "find",
                         "it is outside the plugin's cache folder; only "
                         "libraries in that folder can be opened");
    }
    return status;
}

static vt_status native_open(const struct vt_host *host, const char *path,
                             void **out, struct vt_err *err)
{
    static const struct vt_registry_policy strict;
    char file[PATH_MAX];
    vt_status status =
        strchr(path, '/') == NULL
            ? find_installed(vt_host_module(host), path, file, err)
            : find_cached(vt_host_native_folder(host), path, file, err);

    *out = NULL;
    if (status == VT_OK) {
        status = vt_file_check(&strict, file, err);
    }
    return status == VT_OK ? vt_library_open(file, out, err) : status;
}

const struct vt_svc_native vt_native_service = {
    .size = VT_UPTO(struct vt_svc_native, close),
    .folder = native_folder,
    .sha256 = native_sha256,
    .open = native_open,
    .symbol = vt_library_symbol,
    .close = vt_library_close,
};
