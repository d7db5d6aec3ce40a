/* SPDX-License-Identifier: Apache-2.0
 *
 * build.h - compiles a module's translation units and links them.
 */
#ifndef VT_WASM_BUILD_H
#define VT_WASM_BUILD_H

#include "module.h"
#include "toolchain.h"

struct wasm_order {
    const struct wasm_compiler_options *options;
    const struct wasm_module *module;
    const char *title;  /* names the module in reports of progress */
    const char *folder; /* exists, and may hold the units of an earlier try */
    const char *library;
    const atomic_bool *cancelled;
};

/* Creates the library, or else fills in `error`. Finished units stay in the
 * folder. */
enum wasm_outcome wasm_build(const struct wasm_order *order,
                             struct wasm_error *error);

/* Describes errno in `error`, and returns false. */
bool wasm_file_error(struct wasm_error *error, const char *action,
                     const char *path);

#endif
