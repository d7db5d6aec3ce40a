/* SPDX-License-Identifier: Apache-2.0
 *
 * toolchain.h - runs the system's C compiler under resource limits.
 */
#ifndef VT_WASM_TOOLCHAIN_H
#define VT_WASM_TOOLCHAIN_H

#include "runtime.h"

#include <stdatomic.h>

#define WASM_SOURCE_FILE "module.c"
#define WASM_OBJECT_FILE "module.so"

/* What the compiler is told; part of the key in the cache. */
extern const char wasm_toolchain_flags[];

/* Compiles WASM_SOURCE_FILE in `folder` to WASM_OBJECT_FILE. It gives up soon
 * after `cancelled` is set. On failure it returns false and fills in `error`.
 */
bool wasm_toolchain_run(const struct wasm_compiler_options *options,
                        const char *folder, const atomic_bool *cancelled,
                        struct wasm_error *error);

#endif
