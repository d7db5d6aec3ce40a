/* SPDX-License-Identifier: Apache-2.0
 *
 * cache.h - the directory of compiled modules. Several processes may share it,
 * and any file in it may be deleted at any time.
 */
#ifndef VT_WASM_CACHE_H
#define VT_WASM_CACHE_H

#include "module.h"

/* Creates the directory and checks that only this user can write to it.
 * Returns its absolute path, which the caller frees, or NULL and an error. */
char *wasm_cache_open(const char *directory, struct wasm_error *error);

/* Gives the module its native code, and compiles it if it is not cached. On
 * failure it returns false and fills in `error`. */
bool wasm_cache_load(const struct wasm_compiler_options *options,
                     struct wasm_module *module, const atomic_bool *cancelled,
                     struct wasm_error *error);

#endif
