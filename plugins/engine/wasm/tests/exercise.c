/* SPDX-License-Identifier: Apache-2.0
 *
 * exercise.c - the properties behind the fuzz target and its seeded twin.
 */
#include "exercise.h"

#include "instance.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define GAS 100000u

#define REQUIRE(condition) require(condition, #condition)

static void require(bool condition, const char *text)
{
    if (!condition) {
        (void)fprintf(stderr, "a property does not hold: %s\n", text);
        abort();
    }
}

/* The fields that are slots, and j if the instruction jumps. The interpreter
 * trusts these, and no sanitizer sees an access that leaves a frame. */
#define USES_unary "ad"
#define USES_truncate "ad"
#define USES_binary "abd"
#define USES_divide "abd"
#define USES_binary_imm "ad"
#define USES_fused "abdk"
#define USES_fused_imm "adk"
#define USES_branch "abj"
#define USES_branch_imm "aj"
#define USES_load "ad"
#define USES_load_indexed "abd"
#define USES_load_absolute "d"
#define USES_store "ab"
#define USES_store_imm "a"
#define USES_store_absolute "b"
#define USES_enter ""
#define USES_halt ""
#define USES_unreachable ""
#define USES_move "ad"
#define USES_move_pair "abdk"
#define USES_constant "d"
#define USES_select "abdk"
#define USES_global_get "d"
#define USES_global_set "a"
#define USES_charge ""
#define USES_jump "j"
#define USES_jump_move "aj"
#define USES_jump_table "a"
#define USES_leave ""
#define USES_call ""
#define USES_call_import ""
#define USES_call_indirect "a"
#define USES_service ""

static void check_function(const struct wasm_module *m,
                           const struct wasm_code *code)
{
#define WASM_IR(id, form, name) USES_##form,
    static const char *const uses[] = {WASM_IR_OPS};
    uint32_t slots = m->ir[code->start].d;
    unsigned last = m->ir[code->end - 1].op;

    REQUIRE(last == IR_leave || last == IR_jump || last == IR_jump_move ||
            last == IR_unreachable);
    for (uint32_t i = code->start + 1; i < code->end; i++) {
        const struct wasm_ir *ir = &m->ir[i];
        const char *used = uses[ir->op];

        REQUIRE(!strchr(used, 'a') || ir->a < slots);
        REQUIRE(!strchr(used, 'b') || ir->b < slots);
        REQUIRE(!strchr(used, 'd') || ir->d < slots);
        REQUIRE(!strchr(used, 'k') || ir->k < slots);
        REQUIRE(ir->op != IR_leave || ir->a + ir->b <= slots);
        if (strchr(used, 'j') != NULL) {
            REQUIRE(i + ir->d > code->start && i + ir->d < code->end);
        }
    }
}

struct outcome {
    enum wasm_status status;
    uint64_t gas_left;
    uint64_t memory_hash;
    uint64_t values[WASM_ARITY_MAX];
};

static void call(struct wasm_thread *thread, struct wasm_instance *instance,
                 const struct wasm_function *function, struct outcome *o)
{
    for (uint32_t i = 0; i < function->type->param_count; i++) {
        o->values[i] = function->type->signature[i] == 'r' ? 0 : i + 1;
    }
    wasm_gas_set(thread, GAS);
    o->status = wasm_call(thread, function, o->values);
    o->gas_left = wasm_gas_left(thread);
    REQUIRE(o->status == WASM_OK ||
            (o->status >= WASM_OUT_OF_GAS && o->gas_left == 0));
    for (uint64_t at = 0; at < wasm_memory_size(instance); at += 8) {
        uint64_t word;

        memcpy(&word, instance->memory->bytes + at, sizeof word);
        o->memory_hash = o->memory_hash * 31 + word;
    }
}

static void call_exports(struct wasm_thread *thread,
                         struct wasm_instance *instance)
{
    const struct wasm_module *m = instance->module;
    struct wasm_snapshot *snapshot;

    REQUIRE(wasm_snapshot_take(instance, &snapshot) == WASM_OK);
    for (uint32_t i = 0; i < m->export_count; i++) {
        const struct wasm_function *function =
            wasm_instance_function(instance, m->exports[i].name, NULL);
        struct outcome runs[2] = {{.status = WASM_OK}, {.status = WASM_OK}};

        for (size_t run = 0; function != NULL && run < 2; run++) {
            call(thread, instance, function, &runs[run]);
            REQUIRE(wasm_instance_reset(instance, snapshot) == WASM_OK);
        }
        REQUIRE(runs[0].status == runs[1].status);
        REQUIRE(runs[0].gas_left == runs[1].gas_left);
        REQUIRE(runs[0].memory_hash == runs[1].memory_hash);
        REQUIRE(!memcmp(runs[0].values, runs[1].values, sizeof runs[0].values));
    }
    wasm_snapshot_free(snapshot);
}

enum wasm_status exercise_module(const uint8_t *bytes, size_t size)
{
    struct wasm_limits limits = wasm_default_limits;
    struct wasm_error error = {.text = ""};
    struct wasm_module *module;
    struct wasm_instance *instance;
    enum wasm_status status;

    limits.pages = 2;
    limits.table_entries = 256;
    limits.exports = 32;
    limits.call_depth = 64;
    limits.stack_slots = 512;
    status = wasm_module_load(bytes, size, &limits, &module, &error);
    if (status != WASM_OK) {
        REQUIRE(status == WASM_INVALID || status == WASM_OVER_LIMIT);
        REQUIRE(module == NULL && strstr(error.text, "byte 0x") != NULL);
        return status;
    }
    REQUIRE(module->ir_count * (sizeof *module->ir + sizeof(uint32_t)) <=
            module->code_weight);
    REQUIRE(wasm_module_footprint(module) <= wasm_module_weight(module));
    for (uint32_t i = module->imported[WASM_FUNCTION];
         i < module->count[WASM_FUNCTION]; i++) {
        check_function(module, &module->functions[i]);
    }
    if (wasm_instance_new(module, NULL, &instance, &error) == WASM_OK) {
        struct wasm_thread *thread = wasm_thread_new(&limits, NULL);

        REQUIRE(thread != NULL);
        wasm_gas_set(thread, GAS);
        if (wasm_instance_start(thread, instance) == WASM_OK) {
            call_exports(thread, instance);
        }
        wasm_thread_free(thread);
        wasm_instance_free(instance);
    }
    wasm_module_free(module);
    return WASM_OK;
}
