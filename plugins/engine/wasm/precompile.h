/* SPDX-License-Identifier: Apache-2.0
 *
 * precompile.h - decides which modules become native code, and connects the
 * engine's compiler to the host. Nothing here changes a result.
 *
 * Threads: new and free run at init, the others anywhere. All accept a NULL
 * precompiler, which compiles nothing.
 */
#ifndef VT_WASM_PRECOMPILE_H
#define VT_WASM_PRECOMPILE_H

#include <vt/host.h>

#include "runtime.h"

struct precompiler;

/* In the order of the option's values. */
enum precompile_mode { MODE_AUTO, MODE_DYNAMIC, MODE_PRECOMPILED };

struct precompile_options {
    enum precompile_mode mode;
    const char *compiler;
    uint64_t cache_bytes;
};

/* How much a module has been used. */
struct precompile_heat {
    _Atomic uint64_t gas;
    uint64_t threshold;
};

/* Returns NULL, and logs why, if this process will only interpret. */
struct precompiler *precompiler_new(const struct vt_host *host,
                                    const struct precompile_options *options);
/* Stops a running compiler without waiting for its result. */
void precompiler_free(struct precompiler *p);

/* These report that a module of `size` bytes was loaded, and that it ran. */
void precompile_loaded(struct precompiler *p, struct wasm_module *module,
                       size_t size, struct precompile_heat *heat);
void precompile_used(struct precompiler *p, struct wasm_module *module,
                     uint64_t gas, struct precompile_heat *heat);

#endif
