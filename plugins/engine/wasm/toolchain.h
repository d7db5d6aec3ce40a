/* SPDX-License-Identifier: Apache-2.0
 *
 * toolchain.h - runs the system's C compiler in a sandbox and under resource
 * limits. Thread: any.
 */
#ifndef VT_WASM_TOOLCHAIN_H
#define VT_WASM_TOOLCHAIN_H

#include "runtime.h"

#include <stdatomic.h>

/* What the compiler is always told; part of the key in the cache. */
extern const char wasm_toolchain_flags[];

enum wasm_outcome {
    WASM_COMPILED,
    WASM_REFUSED,    /* the compiler gave up, perhaps at a limit */
    WASM_INTERRUPTED /* by something else, so another attempt may succeed */
};

struct wasm_command {
    const char *folder;    /* the only one that it can write to */
    const char *arguments; /* the shell splits them and expands patterns */
    uint32_t cpu_seconds;
    const atomic_bool *cancelled; /* it gives up soon after this is set */
    uint64_t used_ms;             /* receives the CPU time */
};

/* Fills in `error` unless it returns WASM_COMPILED. */
enum wasm_outcome wasm_toolchain_run(
    const struct wasm_compiler_options *options, struct wasm_command *command,
    struct wasm_error *error);

#endif
