/* SPDX-License-Identifier: Apache-2.0
 *
 * cache.h - the directory of compiled modules. Several processes may share it,
 * and any file in it may be deleted at any time. Thread: any.
 */
#ifndef VT_WASM_CACHE_H
#define VT_WASM_CACHE_H

#include "module.h"

struct wasm_key {
    char name[WASM_LIBRARY_NAME_BYTES]; /* of the module's library */
    char title[17];                     /* the start of the module's hash */
};

/* Creates the directory and checks that only this user can write to it.
 * Returns its absolute path, which the caller frees, or NULL and an error. */
char *wasm_cache_open(const char *directory, struct wasm_error *error);

struct wasm_key wasm_cache_key(const struct wasm_compiler_options *options,
                               const struct wasm_module *module);

/* Gives the module its native code if that is installed or cached. */
bool wasm_cache_find(const struct wasm_compiler_options *options,
                     const struct wasm_key *key, struct wasm_module *module);

/* Whether a build of this module was interrupted, or is under way. */
bool wasm_cache_is_unfinished(const struct wasm_compiler_options *options,
                              const struct wasm_key *key);

/* Compiles the module and gives it its native code. On failure it returns false
 * and fills in `error`. */
bool wasm_cache_fill(const struct wasm_compiler_options *options,
                     const struct wasm_key *key, struct wasm_module *module,
                     const atomic_bool *cancelled, struct wasm_error *error);

#endif
