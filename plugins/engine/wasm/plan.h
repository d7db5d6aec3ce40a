/* SPDX-License-Identifier: Apache-2.0
 *
 * plan.h - divides a module into translation units, so that the compiler's
 * memory depends on a unit's size and not on the module's. A large function has
 * a unit of its own, and an oversized one is left to the interpreter. The last
 * unit has the entry. Threads may share a plan.
 */
#ifndef VT_WASM_PLAN_H
#define VT_WASM_PLAN_H

#include "module.h"

struct wasm_plan {
    const struct wasm_module *module;
    uint32_t unit_size;
    uint32_t units;
    uint32_t large;     /* these functions have the first units */
    uint32_t oversized; /* the number of such functions */
    uint32_t unit_of[]; /* by function */
};

/* What a unit has of a function. A short one from another unit is copied, so
 * that it can be inlined. */
enum wasm_presence { WASM_ABSENT, WASM_DECLARED, WASM_COPIED, WASM_DEFINED };

/* The caller frees the results of these two, which are NULL without memory. The
 * module must outlive the plan. */
struct wasm_plan *wasm_plan_new(const struct wasm_module *module,
                                uint32_t unit_size);
/* An enum wasm_presence for each function. */
uint8_t *wasm_plan_contents(const struct wasm_plan *plan, uint32_t unit);

bool wasm_plan_is_short(const struct wasm_plan *plan, uint32_t function);
bool wasm_plan_is_oversized(const struct wasm_plan *plan, uint32_t function);
/* Whether a function can be called other than directly. */
bool wasm_plan_is_entry_point(const struct wasm_plan *plan, uint32_t function);

#endif
