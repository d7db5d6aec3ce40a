/* SPDX-License-Identifier: Apache-2.0
 *
 * libraries.h - a plugin's private libraries: those that the dynamic linker
 * would find through $ORIGIN. Private to core/plugin and core/isolate. Thread:
 * any.
 */
#ifndef VT_PLUGIN_LIBRARIES_H
#define VT_PLUGIN_LIBRARIES_H

#include "plugin/manifest.h"

#define VT_LIBRARIES_MAX 16u
#define VT_LIBRARY_NAME_SIZE 128u

struct vt_library {
    char name[VT_LIBRARY_NAME_SIZE]; /* its path from the plugin's folder */
    uint8_t *bytes;
    size_t len;
    uint32_t owner; /* user */
};

struct vt_libraries {
    struct vt_library at[VT_LIBRARIES_MAX];
    size_t count;
    char rows[VT_MANIFEST_LIBRARIES_SIZE]; /* as a manifest lists them */
};

/* Reads the private libraries of the plugin at `path`, which has these bytes,
 * and theirs in turn. Each must pass vt_file_check. `out` starts zeroed, and
 * needs vt_libraries_fini whatever this returns. Returns VT_OK or a refusal. */
vt_status vt_libraries_read(const struct vt_registry_policy *policy,
                            const char *path, struct vt_view bytes,
                            struct vt_libraries *out, struct vt_err *err);
/* The same for a plugin that has not been read yet, whoever owns the files. */
vt_status vt_libraries_of(const char *path, struct vt_libraries *out,
                          struct vt_err *err);
void vt_libraries_fini(struct vt_libraries *libraries);
/* How many folders above the plugin's the paths of the libraries reach. */
unsigned vt_libraries_ascent(const struct vt_libraries *libraries);

/* file_check.c: reads a shared object whose segments lie inside the file. The
 * caller frees out->bytes, also after a refusal. */
vt_status vt_shared_object_read(const char *path, struct vt_library *out,
                                struct vt_err *err);

#endif
