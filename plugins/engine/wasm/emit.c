/* SPDX-License-Identifier: Apache-2.0
 *
 * emit.c - one C statement for each IR instruction, in the terms of native.h.
 */
#include "emit.h"

#include "instruction.h"

#include <inttypes.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

/* What the emitter knows about an instruction before it prints any. */
struct note {
    bool is_target;
    uint32_t last_entry;  /* of a jump table, that leads here */
    uint32_t replaced_by; /* an equal entry of the same jump table, or 0 */
};

struct emitter {
    FILE *out;
    const struct wasm_plan *plan;
    const struct wasm_module *module;
    struct note *notes;
    uint8_t *contents; /* of the unit */
    uint32_t at;       /* the index of the current instruction */
};

/* Each form has a template. In it, $n is the instruction's name; $A, $B, $D
 * and $K are the slots that the fields name; $b, $d and $k are the fields as
 * numbers; $i is the immediate; $g is the gas. $j is a jump, and $x is whatever
 * else print_special makes of the instruction. */
#define TEXT_unary "$D = op_$n($A);"
#define TEXT_binary "$D = op_$n($A, $B);"
#define TEXT_binary_imm "$D = op_$n($A, $i);"
#define TEXT_truncate "CHECK(check_$n($A)) $D = op_$n($A);"
#define TEXT_divide "CHECK(check_$n($A, $B)) $D = op_$n($A, $B);"
#define TEXT_branch "if (op_$n($A, $B)) $j"
#define TEXT_branch_imm "if (op_$n($A, $i)) $j"
#define TEXT_load "LOAD($n, $A, $b, $k, $D)"
#define TEXT_load_indexed "LOAD($n, $A, $B, $k, $D)"
#define TEXT_store "STORE($n, $A, $d, $k, $B)"
#define TEXT_store_imm "STORE($n, $A, $d, $k, $i)"
#define TEXT_load_absolute "LOAD($n, 0, $b, $k, $D)"
#define TEXT_store_absolute "STORE($n, 0, $d, $k, $B)"
#define TEXT_fused "$D = op_$n($A, $B, $K);"
#define TEXT_fused_imm "$D = op_$n($A, $i, $K);"
#define TEXT_move_pair "$D = $A; $K = $B;"
#define TEXT_enter "ENTER($d);"
#define TEXT_halt ""
#define TEXT_unreachable "TRAP_IF(1, WASM_TRAP_UNREACHABLE)"
#define TEXT_move "$D = $A;"
#define TEXT_constant "$D = (uint64_t)$k << 32 | $b;"
#define TEXT_select "$D = $K ? $A : $B;"
#define TEXT_global_get "$D = *c->globals[$b];"
#define TEXT_global_set "*c->globals[$b] = $A;"
#define TEXT_charge "gas -= $g;"
#define TEXT_jump "$j"
#define TEXT_jump_move "$x $j"
#define TEXT_jump_table "switch ($A) { $x}"
#define TEXT_leave "$x"
#define TEXT_call "CHARGE($g) $x"
#define TEXT_call_import "CHARGE($g) $x"
#define TEXT_call_indirect "CHARGE($g) { $x }"
#define TEXT_service "CHARGE($g) $x"

static const struct {
    const char *name;
    const char *text;
} forms[] = {
#define WASM_IR(id, form, name) {#name, TEXT_##form},
    WASM_IR_OPS
#undef WASM_IR
};

/* Errors are sticky, and wasm_emit looks at them once. */
WASM_PRINTF(2) static void print(struct emitter *e, const char *format, ...)
{
    va_list arguments;

    va_start(arguments, format);
    (void)vfprintf(e->out, format, arguments);
    va_end(arguments);
}

/* Compilers optimise 32-bit variables better than masked 64-bit ones. */
static const char *c_type(char type)
{
    return type == 'i' || type == 'f' ? "uint32_t" : "uint64_t";
}

static void print_jump(struct emitter *e, const struct wasm_ir *ir)
{
    int32_t gas = (int32_t)ir->k;

    if ((int32_t)ir->d <= 0) {
        print(e, "{ CHARGE(%" PRId32 ")", gas);
    } else {
        print(e, "{ gas -= %" PRId32 ";", gas);
    }
    print(e, " goto L%" PRIu32 "; }", e->at + ir->d);
}

/* Copies the slots `first` + `from` up to `first` + `count` to the values. */
static void print_spill(struct emitter *e, uint32_t first, uint32_t from,
                        uint32_t count)
{
    for (uint32_t i = from; i < count; i++) {
        print(e, "c->values[%" PRIu32 "] = s%" PRIu32 "; ", i, first + i);
    }
}

static void print_results(struct emitter *e, uint32_t first, uint32_t count)
{
    print(e, " RETURNED");
    if (count > 0) {
        print(e, " s%" PRIu32 " = r.value;", first);
    }
    for (uint32_t i = 1; i < count; i++) {
        print(e, " s%" PRIu32 " = c->values[%" PRIu32 "];", first + i, i);
    }
}

static void print_arguments(struct emitter *e, uint32_t first, uint32_t count)
{
    print(e, "(c, gas, room");
    for (uint32_t i = 0; i < count; i++) {
        print(e, ", s%" PRIu32, first + i);
    }
    print(e, ");");
}

/* Has the engine call a function, with arguments from the slot `first`. */
static void print_engine_call(struct emitter *e, const char *receiver,
                              uint32_t function, uint32_t first)
{
    const struct wasm_type *type = e->module->functions[function].type;

    print_spill(e, first, 0, type->param_count);
    print(e,
          "%s c->call(c, gas, room, c->functions[%" PRIu32 "], %" PRIu32 ");",
          receiver, function, type->id);
}

static void print_call(struct emitter *e, const struct wasm_ir *ir)
{
    const struct wasm_type *type = e->module->functions[ir->b].type;

    if (ir->op == IR_call) {
        print(e, "r = f%" PRIu32, ir->b);
        print_arguments(e, ir->a, type->param_count);
    } else {
        print_engine_call(e, "r =", ir->b, ir->a);
    }
    print_results(e, ir->a, type->result_count);
}

static void print_call_indirect(struct emitter *e, const struct wasm_ir *ir)
{
    const struct wasm_type *type = &e->module->types[ir->b];

    print(e, "ELEMENT(%" PRIu32 ", s%" PRIu32 ") if (IS_OWN(%" PRIu32 ")) ",
          ir->d, ir->a + type->param_count, ir->b);
    print(e, "r = ((t%" PRIu32 " *)code[callee->index])", ir->b);
    print_arguments(e, ir->a, type->param_count);
    print(e, " else { ");
    print_spill(e, ir->a, 0, type->param_count);
    print(e, "r = c->call(c, gas, room, callee, %" PRIu32 "); }", ir->b);
    print_results(e, ir->a, type->result_count);
}

static void print_service(struct emitter *e, const struct wasm_ir *ir)
{
    const char *signature = wasm_opcodes[ir->d & 0xffff].signature;
    uint32_t operands = (uint32_t)strcspn(signature, ":");

    print_spill(e, ir->a, 0, operands);
    print(e, "r = c->service(c, gas, %" PRIu32 "u, %" PRIu32 "u);", ir->b,
          ir->d);
    print_results(e, ir->a, signature[operands + 1] != '\0');
}

static void print_leave(struct emitter *e, const struct wasm_ir *ir)
{
    print_spill(e, ir->a, 1, ir->b);
    if (ir->b > 0) {
        print(e, "LEAVE(s%u, %" PRIu32 ");", ir->a, ir->k);
    } else {
        print(e, "LEAVE(0, %" PRIu32 ");", ir->k);
    }
}

static uint32_t case_label(const struct emitter *e, uint32_t number)
{
    uint32_t entry = e->at + 1 + number;

    return e->notes[entry].replaced_by != 0 ? e->notes[entry].replaced_by
                                            : entry;
}

static void print_cases(struct emitter *e, uint32_t count)
{
    for (uint32_t i = 0; i < count; i++) {
        if (case_label(e, i) != case_label(e, count)) {
            print(e, "case %" PRIu32 ": goto L%" PRIu32 ";\n", i,
                  case_label(e, i));
        }
    }
    print(e, "default: goto L%" PRIu32 "; ", case_label(e, count));
}

static void print_special(struct emitter *e, const struct wasm_ir *ir)
{
    switch (ir->op) {
    case IR_jump_move:
        for (uint32_t i = 0; i < ir->b >> 16; i++) {
            print(e, "s%" PRIu32 " = s%" PRIu32 "; ", (ir->b & 0xffff) + i,
                  ir->a + i);
        }
        break;
    case IR_jump_table:
        print_cases(e, ir->b);
        break;
    case IR_leave:
        print_leave(e, ir);
        break;
    case IR_call_indirect:
        print_call_indirect(e, ir);
        break;
    case IR_service:
        print_service(e, ir);
        break;
    default:
        print_call(e, ir);
    }
}

static void print_field(struct emitter *e, const struct wasm_ir *ir, char key)
{
    switch (key) {
    case 'n':
        print(e, "%s", forms[ir->op].name);
        break;
    case 'A':
        print(e, "s%u", ir->a);
        break;
    case 'B':
    case 'D':
    case 'K':
        print(e, "s%" PRIu32, key == 'B' ? ir->b : key == 'D' ? ir->d : ir->k);
        break;
    case 'i':
        print(e, "(uint64_t)%" PRId32, (int32_t)ir->b);
        break;
    case 'g':
        print(e, "%" PRId32, (int32_t)ir->k);
        break;
    case 'j':
        print_jump(e, ir);
        break;
    case 'x':
        print_special(e, ir);
        break;
    default:
        print(e, "%" PRIu32 "u",
              key == 'b'   ? ir->b
              : key == 'd' ? ir->d
                           : ir->k);
    }
}

static void print_instruction(struct emitter *e)
{
    const struct wasm_ir *ir = &e->module->ir[e->at];
    const char *text = forms[ir->op].text;

    if (e->notes[e->at].replaced_by != 0) {
        return;
    }
    if (e->notes[e->at].is_target) {
        print(e, "L%" PRIu32 ":\n", e->at);
    }
    for (const char *key; (key = strchr(text, '$')) != NULL; text = key + 2) {
        print(e, "%.*s", (int)(key - text), text);
        print_field(e, ir, key[1]);
    }
    print(e, "%s\n", text);
}

static void print_parameters(struct emitter *e, const struct wasm_type *type)
{
    print(e, "(STATE");
    for (uint32_t i = 0; i < type->param_count; i++) {
        print(e, ", %s s%" PRIu32, c_type(type->signature[i]), i);
    }
    print(e, ")");
}

/* Lets equal entries of a jump table share one jump. Compilers take quadratic
 * time to discover that themselves. */
static void share_entries(struct emitter *e, uint32_t table)
{
    const struct wasm_ir *ir = e->module->ir;

    for (uint32_t i = table + 1; i <= table + 1 + ir[table].b; i++) {
        struct note *target = &e->notes[(uint32_t)(i + ir[i].d)];
        uint32_t other = target->last_entry;

        if (other > table && ir[other].op == ir[i].op &&
            ir[other].b == ir[i].b && ir[other].k == ir[i].k) {
            e->notes[i].replaced_by = other;
        } else {
            e->notes[i].is_target = true;
            target->last_entry = i;
        }
    }
}

static void find_targets(struct emitter *e, const struct wasm_code *code)
{
    for (uint32_t i = code->start; i < code->end; i++) {
        const struct wasm_ir *ir = &e->module->ir[i];

        if (ir->op == IR_jump_table) {
            share_entries(e, i);
        } else if (strstr(forms[ir->op].text, "$j") != NULL) {
            e->notes[(uint32_t)(i + ir->d)].is_target = true;
        }
    }
}

static const char *linkage(const struct emitter *e, uint32_t index)
{
    return e->plan->units == 1 || e->contents[index] == WASM_COPIED ? "static "
                                                                    : "";
}

/* It does what any function does at the floor of the native stack. */
static void print_stub(struct emitter *e, uint32_t index)
{
    print(e, "\n%sFUNCTION f%" PRIu32, linkage(e, index), index);
    print_parameters(e, e->module->functions[index].type);
    print(e, "\n{\n");
    print_engine_call(e, "return", index, 0);
    print(e, "\n}\n");
}

static void print_function(struct emitter *e, uint32_t index)
{
    const struct wasm_code *code = &e->module->functions[index];
    const struct wasm_ir *enter = &e->module->ir[code->start];

    find_targets(e, code);
    print(e, "\n%s%sFUNCTION f%" PRIu32, linkage(e, index),
          wasm_plan_is_short(e->plan, index) ? "inline " : "", index);
    print_parameters(e, code->type);
    print(e, "\n{\nif (CROWDED(%" PRIu32 ")) { ", enter->d);
    print_engine_call(e, "return", index, 0);
    print(e, " }\n");
    for (uint32_t i = enter->a; i < enter->d; i++) {
        print(e, "%s s%" PRIu32 " = 0;\n",
              i < enter->b ? c_type(code->locals[i]) : "uint64_t", i);
    }
    for (e->at = code->start; e->at < code->end; e->at++) {
        print_instruction(e);
    }
    print(e, "EXITS;\n}\n");
}

static void print_declarations(struct emitter *e)
{
    const struct wasm_module *m = e->module;

    for (uint32_t i = 0; i < m->type_count; i++) {
        print(e, "typedef struct wasm_result t%" PRIu32, i);
        print_parameters(e, &m->types[i]);
        print(e, ";\n");
    }
    print(e, "#pragma GCC visibility push(hidden)\n");
    for (uint32_t i = 0; i < m->count[WASM_FUNCTION]; i++) {
        if (e->contents[i] != WASM_ABSENT) {
            print(e, "%st%" PRIu32 " f%" PRIu32 ";\n", linkage(e, i),
                  m->functions[i].type->id, i);
        }
    }
    print(e, "extern void (*const code[])(void);\n");
}

static void print_table(struct emitter *e)
{
    const struct wasm_module *m = e->module;

    print(e, "void (*const code[])(void) = {\n");
    for (uint32_t i = 0; i < m->count[WASM_FUNCTION]; i++) {
        if (wasm_plan_is_entry_point(e->plan, i)) {
            print(e, "(void (*)(void))f%" PRIu32 ",\n", i);
        } else {
            print(e, "0,\n");
        }
    }
    print(e, "0};\n");
}

/* The entry passes the values as arguments, in one way for each type. */
static void print_entry(struct emitter *e)
{
    const struct wasm_module *m = e->module;

    print(e, "\nEXPORTED " WASM_ENTRY_SYMBOL "(STATE, uint32_t function)\n{\n"
             "switch (c->functions[function]->type_id) {\n");
    for (uint32_t i = 0; i < m->type_count; i++) {
        if (m->types[i].id != i) {
            continue;
        }
        print(e, "case %" PRIu32 ": return ((t%" PRIu32 " *)code[function])", i,
              i);
        print(e, "(c, gas, room");
        for (uint32_t j = 0; j < m->types[i].param_count; j++) {
            print(e, ", c->values[%" PRIu32 "]", j);
        }
        print(e, ");\n");
    }
    print(e, "}\n__builtin_trap();\n}\n");
}

static void print_unit(struct emitter *e, uint32_t unit, bool interprets)
{
    print(e, "/* Unit %" PRIu32 " of %" PRIu32 " */\n", unit + 1,
          e->plan->units);
    for (const char *const *line = wasm_prelude; *line != NULL; line++) {
        print(e, "%s\n", *line);
    }
    print_declarations(e);
    for (uint32_t i = 0; i < e->module->count[WASM_FUNCTION]; i++) {
        if (e->contents[i] < WASM_COPIED) {
            continue;
        }
        if (interprets || wasm_plan_is_oversized(e->plan, i)) {
            print_stub(e, i);
        } else {
            print_function(e, i);
        }
    }
    if (unit + 1 == e->plan->units) {
        print_table(e);
        print_entry(e);
    }
}

bool wasm_emit(const struct wasm_plan *plan, uint32_t unit, bool interprets,
               FILE *out)
{
    struct emitter e = {.out = out, .plan = plan, .module = plan->module};
    bool has_memory;

    e.notes = calloc((size_t)e.module->ir_count + 1, sizeof *e.notes);
    e.contents = wasm_plan_contents(plan, unit);
    has_memory = e.notes != NULL && e.contents != NULL;
    if (has_memory) {
        print_unit(&e, unit, interprets);
    }
    free(e.contents);
    free(e.notes);
    return has_memory && !ferror(out);
}
