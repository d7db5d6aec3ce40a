/* SPDX-License-Identifier: Apache-2.0
 *
 * loader.h - the steps of loading. Private to core/plugin, and to core/isolate
 * for what another process loaded.
 */
#ifndef VT_PLUGIN_LOADER_H
#define VT_PLUGIN_LOADER_H

#include "plugin/host.h"
#include "plugin/registry.h"

#define VT_STEM_MAX 32u
#define VT_PLUGIN_FILE_MAX (UINT64_C(256) << 20)

/* "<file>: <step>: <reason and cure>" in err; Returns status. */
vt_status vt_refuse(struct vt_err *err, vt_status status, const char *file,
                    const char *step, const char *fmt, ...)
    __attribute__((format(printf, 5, 6)));

/* ^[a-z][a-z0-9_]{0,31}$ */
int vt_stem_valid(const char *stem);
/* "/a/b/ring.so" -> "ring"; 0 when the name is no plugin's. */
int vt_stem_of_path(const char *path, char out[VT_STEM_MAX + 1]);

/* file_check.c: owner and mode of the file and of every folder above it. */
vt_status vt_file_check(const struct vt_registry_policy *policy,
                        const char *path, struct vt_err *err);
/* The bytes' hash, who stands behind them, and a copy of exactly those bytes
 * under cache_dir/<hash>, with its private libraries. The caller frees *out,
 * also after a refusal. Without a cache it is path. sha256 and origin of module
 * are set. */
vt_status vt_file_copy(const struct vt_registry_policy *policy,
                       const char *path, const char *stem, char **out,
                       struct vt_module *module, struct vt_err *err);

/* vouch.c: a file that was read, and is a shared object. */
struct vt_file_bytes {
    const char *path, *stem;
    uint32_t owner; /* user */
    struct vt_view bytes;
    uint8_t sha256[32];
    const struct vt_libraries *libraries;
};
/* Returns VT_OK and who stands behind it, perhaps nobody; VT_E_DENIED when the
 * policy wants somebody. */
vt_status vt_file_vouch(const struct vt_registry_policy *policy,
                        const struct vt_file_bytes *file, struct vt_origin *out,
                        struct vt_err *err);
/* Does its signed manifest say what the plugin itself says? VT_E_DENIED. */
vt_status vt_module_agrees(struct vt_module *module, struct vt_err *err);
/* As vt_module_standing. */
vt_status vt_policy_standing(const struct vt_registry_policy *policy,
                             const struct vt_module *module,
                             struct vt_err *err);

/* loader.c: map it and find the descriptor. path is absolute. */
vt_status vt_file_open(const char *path, const char *shown, const char *stem,
                       const struct vt_plugin **out, struct vt_err *err);
/* The same door for libraries that a virtual machine generated. Unlike plugins
 * they can be unloaded. They return as struct vt_svc_native says; a statically
 * linked program supports none. Thread: any. */
int vt_library_is_supported(void);
vt_status vt_library_open(const char *path, void **out, struct vt_err *err);
void *vt_library_symbol(void *library, const char *name);
vt_status vt_library_close(void *library);

/* descriptor.c: from the plugin's object to the host's own checked copy.
 * bounded: check that what it points to lies inside the object's file. module
 * is zeroed before; on failure nothing is left in it to free. */
vt_status vt_descriptor_read(const struct vt_plugin *raw, const char *stem,
                             const char *file, int bounded,
                             struct vt_module *module, struct vt_err *err);
/* Frees the copies, of a module that is refused after it was read. */
void vt_descriptor_drop(struct vt_module *module);

#endif
