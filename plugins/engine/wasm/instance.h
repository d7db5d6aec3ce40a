/* SPDX-License-Identifier: Apache-2.0
 *
 * instance.h - the state of an instance.
 */
#ifndef VT_WASM_INSTANCE_H
#define VT_WASM_INSTANCE_H

#include "module.h"

/* The declarations that an importer's own must match. */
struct wasm_origins {
    const struct wasm_extent *memory;
    const struct wasm_extent **tables;
};

struct wasm_instance {
    struct wasm_module *module;
    /* The index spaces point into this instance, or into its providers. */
    struct wasm_memory *memory;
    const struct wasm_function **functions;
    struct wasm_table **tables;
    uint64_t **globals;
    struct wasm_origins origins;
    bool has_provider;

    /* These have the same indices. The places of imports are unused, except
     * for host functions. */
    struct wasm_function *own_functions;
    struct wasm_table *own_tables;
    uint64_t *own_globals;
    struct wasm_memory *own_memory;

    /* One flag for each element segment, then one for each data segment. */
    bool *dropped;
    bool dropped_dirty;
    /* What memory holds where no card is dirty. NULL stands for zeros. */
    struct wasm_snapshot *baseline;
};

uint64_t wasm_evaluate(const struct wasm_instance *instance,
                       struct wasm_constant constant);
/* About the size of an instance's index spaces, equal on all machines. */
uint64_t wasm_definition_bytes(const struct wasm_module *module);
/* Sets the size of a table, and leaves new entries uninitialised. */
bool wasm_table_resize(struct wasm_table *table, uint32_t size);

#endif
