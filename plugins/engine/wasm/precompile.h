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
enum precompile_mode {
    MODE_AUTO,
    MODE_DYNAMIC,
    MODE_PRECOMPILED,
    MODE_INSTALLED
};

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

/* Returns NULL if this process will only interpret. Logs why it cannot compile.
 */
struct precompiler *precompiler_new(const struct vt_host *host,
                                    const struct precompile_options *options);
/* Stops a running compiler without waiting for its result. */
void precompiler_free(struct precompiler *p);

/* Reports that a module of `size` bytes was loaded. A runtime gets its native
 * code at once if that exists, and its interrupted compilation resumes. */
void precompile_loaded(struct precompiler *p, struct wasm_module *module,
                       size_t size, bool is_runtime,
                       struct precompile_heat *heat);
/* Reports a call. Leave out simulations: they are free, and can run code that
 * nobody has paid to deploy. */
void precompile_used(struct precompiler *p, struct wasm_module *module,
                     uint64_t gas, struct precompile_heat *heat);

#endif
