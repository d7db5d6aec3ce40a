/* SPDX-License-Identifier: Apache-2.0
 *
 * plan.c - neighbours share a unit, because they often call each other. Large
 * functions come first, so that parallel compilers finish together.
 */
#include "plan.h"

#include <stdlib.h>

/* The checks make short functions look too large to inline. */
#define INLINE_INSTRUCTIONS 12u
/* What a function costs the compiler apart from its instructions. */
#define FUNCTION_WEIGHT 4u
/* A function is large above a quarter of a unit, and oversized above four. */
#define SIZE_RATIO 4u

static uint32_t size_of(const struct wasm_plan *plan, uint32_t function)
{
    const struct wasm_code *code = &plan->module->functions[function];

    return code->end - code->start;
}

bool wasm_plan_is_short(const struct wasm_plan *plan, uint32_t function)
{
    return size_of(plan, function) <= INLINE_INSTRUCTIONS;
}

bool wasm_plan_is_oversized(const struct wasm_plan *plan, uint32_t function)
{
    return size_of(plan, function) > (uint64_t)plan->unit_size * SIZE_RATIO;
}

static bool is_large(const struct wasm_plan *plan, uint32_t function)
{
    return size_of(plan, function) > plan->unit_size / SIZE_RATIO &&
           !wasm_plan_is_oversized(plan, function);
}

bool wasm_plan_is_entry_point(const struct wasm_plan *plan, uint32_t function)
{
    const struct wasm_module *m = plan->module;

    return function >= m->imported[WASM_FUNCTION] &&
           (m->functions[function].referenced ||
            (m->has_start && m->start == function));
}

static void divide(struct wasm_plan *plan)
{
    const uint32_t first = plan->module->imported[WASM_FUNCTION];
    const uint32_t count = plan->module->count[WASM_FUNCTION];
    uint64_t filled = 0;

    for (uint32_t i = first; i < count; i++) {
        if (is_large(plan, i)) {
            plan->unit_of[i] = plan->large++;
        }
        plan->oversized += wasm_plan_is_oversized(plan, i);
    }
    plan->units = plan->large;
    for (uint32_t i = first; i < count; i++) {
        const uint32_t weight =
            FUNCTION_WEIGHT +
            (wasm_plan_is_oversized(plan, i) ? 0 : size_of(plan, i));

        if (is_large(plan, i)) {
            continue;
        }
        if (filled == 0 || filled + weight > plan->unit_size) {
            plan->units++;
            filled = 0;
        }
        plan->unit_of[i] = plan->units - 1;
        filled += weight;
    }
    /* A small module shares its only unit with the entry. */
    plan->units += plan->units != 1 || plan->large > 0;
}

struct wasm_plan *wasm_plan_new(const struct wasm_module *module,
                                uint32_t unit_size)
{
    struct wasm_plan *plan = calloc(
        1, sizeof *plan + module->count[WASM_FUNCTION] * sizeof *plan->unit_of);

    if (plan != NULL) {
        plan->module = module;
        plan->unit_size = unit_size;
        divide(plan);
    }
    return plan;
}

/* Adds the functions that the callers call. Copies lead to no more copies. */
static void add_callees(const struct wasm_plan *plan, uint8_t *contents,
                        enum wasm_presence callers)
{
    const struct wasm_module *m = plan->module;

    for (uint32_t i = 0; i < m->count[WASM_FUNCTION]; i++) {
        if (contents[i] != callers || wasm_plan_is_oversized(plan, i)) {
            continue;
        }
        for (uint32_t at = m->functions[i].start; at < m->functions[i].end;
             at++) {
            const uint32_t callee = m->ir[at].b;

            if (m->ir[at].op == IR_call && contents[callee] == WASM_ABSENT) {
                contents[callee] =
                    callers == WASM_DEFINED && wasm_plan_is_short(plan, callee)
                        ? WASM_COPIED
                        : WASM_DECLARED;
            }
        }
    }
}

uint8_t *wasm_plan_contents(const struct wasm_plan *plan, uint32_t unit)
{
    const uint32_t count = plan->module->count[WASM_FUNCTION];
    uint8_t *contents = calloc((size_t)count + 1, sizeof *contents);

    if (contents == NULL) {
        return NULL;
    }
    for (uint32_t i = plan->module->imported[WASM_FUNCTION]; i < count; i++) {
        if (plan->unit_of[i] == unit) {
            contents[i] = WASM_DEFINED;
        } else if (unit + 1 == plan->units &&
                   wasm_plan_is_entry_point(plan, i)) {
            contents[i] = WASM_DECLARED;
        }
    }
    add_callees(plan, contents, WASM_DEFINED);
    add_callees(plan, contents, WASM_COPIED);
    return contents;
}
