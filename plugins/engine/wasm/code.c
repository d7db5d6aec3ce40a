/* SPDX-License-Identifier: Apache-2.0
 *
 * code.c - passes each instruction to the validator and then to the translator,
 * so the translator sees only valid code.
 */
#include "code.h"

#include "lower.h"
#include "validate.h"

#include <string.h>

#define WEIGHT_PER_IR 20u

_Static_assert(sizeof(struct wasm_ir) + sizeof(uint32_t) <= WEIGHT_PER_IR,
               "a module must not occupy more than it weighs");

/* The most instructions of the IR that an instruction can cause, at once or
 * when its operand is settled. The translator may change within this bound. */
static uint64_t most_ir(const struct wasm_instruction *in)
{
    switch (in->code) {
    case OP_br_table:
        return (uint64_t)in->x + 2;
    case OP_br_if:
    case OP_local_tee:
        return 2;
    default:
        return 1;
    }
}

/* Returns the types of a function's parameters and locals as a string. */
static const char *read_locals(struct wasm_loader *l,
                               const struct wasm_type *type)
{
    uint32_t runs = wasm_read_count(l, UINT32_MAX, "runs of locals");
    const uint8_t *first_run = l->at;
    uint64_t total = 0;
    char *locals;

    for (uint32_t i = 0; i < runs; i++) {
        total += wasm_read_u32(l);
        wasm_read_value_type(l);
    }
    wasm_require(l, total <= UINT32_MAX, "too many locals");
    total += type->param_count;
    wasm_limit(l, total, l->limits->locals, "locals");
    wasm_spend(l, total + type->result_count);
    l->module->code_weight += total;
    locals = wasm_allocate(l, (size_t)total + 1, 1);
    memcpy(locals, type->signature, type->param_count);
    l->at = first_run;
    for (size_t used = type->param_count; runs > 0; runs--) {
        uint32_t count = wasm_read_u32(l);

        memset(locals + used, wasm_read_value_type(l), count);
        used += count;
    }
    return locals;
}

void wasm_read_code(struct wasm_loader *l)
{
    struct wasm_module *m = l->module;
    uint32_t first = m->imported[WASM_FUNCTION];
    struct wasm_validator *validator = wasm_validator_new(l);
    struct wasm_lowering *lowering = wasm_lowering_new(l);

    wasm_require(l, wasm_read_u32(l) == m->count[WASM_FUNCTION] - first,
                 "function and code section have inconsistent lengths");
    for (uint32_t i = first; i < m->count[WASM_FUNCTION]; i++) {
        struct wasm_code *code = &m->functions[i];
        const uint8_t *section_end = wasm_enter_part(l);
        struct wasm_instruction in;
        bool more;

        l->in_function = true;
        l->function = i;
        l->item = l->at;
        wasm_limit(l, (size_t)(l->end - l->at), l->limits->function_bytes,
                   "bytes in a function");
        if (m->longest_function < (size_t)(l->end - l->at)) {
            m->longest_function = (size_t)(l->end - l->at);
        }
        code->locals = read_locals(l, code->type);
        wasm_validate_begin(validator, code);
        wasm_lower_begin(lowering, code);
        m->code_weight += WEIGHT_PER_IR;
        do {
            wasm_read_instruction(l, &in);
            more = wasm_validate(validator, &in);
            wasm_lower(lowering, &in);
            m->code_weight += most_ir(&in) * WEIGHT_PER_IR;
        } while (more);
        wasm_lower_end(lowering, code, wasm_validator_slots(validator));
        wasm_leave_part(l, section_end);
        l->in_function = false;
    }
    wasm_lower_link(lowering);
}
