/* SPDX-License-Identifier: Apache-2.0
 *
 * validate.c - the validation algorithm from the specification's appendix.
 */
#include "validate.h"

#include <inttypes.h>
#include <string.h>

/* The type of an operand that unreachable code takes from an empty stack. */
#define ANY '?'

struct block {
    const struct wasm_type *type;
    uint32_t height;
    uint16_t code;
    bool unreachable;
};

struct wasm_validator {
    struct wasm_loader *l;
    const char *instruction; /* its name, for messages */
    const char *locals;
    uint32_t local_count;
    char *operands;
    uint32_t height;
    uint32_t max_height;
    struct block *blocks;
    uint32_t depth;
};

struct types {
    const char *letters;
    uint32_t count;
};

size_t wasm_operand_capacity(const struct wasm_loader *l)
{
    uint32_t limit = l->limits->operands;

    return limit < WASM_FRAME_SLOTS_MAX ? limit : WASM_FRAME_SLOTS_MAX;
}

size_t wasm_block_capacity(const struct wasm_loader *l)
{
    /* A block takes two bytes to open, and the function is one more. */
    size_t most = (size_t)(l->end - l->at) / 2;

    return (most < l->limits->nesting ? most : l->limits->nesting) + 1;
}

struct wasm_validator *wasm_validator_new(struct wasm_loader *l)
{
    struct wasm_validator *v = wasm_scratch(l, 1, sizeof *v);

    v->l = l;
    v->operands = wasm_scratch(l, wasm_operand_capacity(l), 1);
    v->blocks = wasm_scratch(l, wasm_block_capacity(l), sizeof *v->blocks);
    return v;
}

static const char *type_name(char type)
{
    static const char letters[] = "iIfFre?";
    static const char *const names[] = {"i32",     "i64",       "f32",    "f64",
                                        "funcref", "externref", "a value"};

    return names[strchr(letters, type) - letters];
}

static _Noreturn void mismatch(struct wasm_validator *v, const char *expected,
                               const char *found)
{
    wasm_refuse(v->l, WASM_INVALID, "type mismatch: %s expects %s but finds %s",
                v->instruction, expected, found);
}

static struct block *innermost(struct wasm_validator *v)
{
    return &v->blocks[v->depth - 1];
}

static void push(struct wasm_validator *v, char type)
{
    if (v->height == v->max_height) {
        v->max_height++;
        wasm_limit(v->l, v->max_height, v->l->limits->operands, "operands");
        wasm_limit(v->l, (uint64_t)v->local_count + v->max_height,
                   WASM_FRAME_SLOTS_MAX, "locals and operands");
    }
    v->operands[v->height++] = type;
}

/* Checks the operand `depth` places below the top and returns its type. */
static char peek(struct wasm_validator *v, uint32_t depth, char expected)
{
    char found;

    if (depth >= v->height - innermost(v)->height) {
        if (!innermost(v)->unreachable) {
            mismatch(v, type_name(expected), "nothing");
        }
        return ANY;
    }
    found = v->operands[v->height - 1 - depth];
    if (found != expected && found != ANY && expected != ANY) {
        mismatch(v, type_name(expected), type_name(found));
    }
    return found;
}

static char pop(struct wasm_validator *v, char expected)
{
    char found = peek(v, 0, expected);

    v->height -= v->height > innermost(v)->height;
    return found;
}

static void push_all(struct wasm_validator *v, struct types types)
{
    wasm_spend(v->l, types.count);
    for (uint32_t i = 0; i < types.count; i++) {
        push(v, types.letters[i]);
    }
}

static void pop_all(struct wasm_validator *v, struct types types)
{
    wasm_spend(v->l, types.count);
    for (uint32_t i = types.count; i > 0; i--) {
        pop(v, types.letters[i - 1]);
    }
}

static struct types params_of(const struct wasm_type *type)
{
    return (struct types){type->signature, type->param_count};
}

static struct types results_of(const struct wasm_type *type)
{
    return (struct types){type->results, type->result_count};
}

/* The values that a branch to the label carries. */
static struct types label_types(struct wasm_validator *v, uint32_t label)
{
    const struct block *block;

    if (label >= v->depth) {
        wasm_refuse(v->l, WASM_INVALID, "unknown label %" PRIu32, label);
    }
    block = innermost(v) - label;
    return block->code == OP_loop ? params_of(block->type)
                                  : results_of(block->type);
}

static void open_block(struct wasm_validator *v, uint16_t code,
                       const struct wasm_type *type)
{
    wasm_limit(v->l, v->depth, v->l->limits->nesting, "nested blocks");
    v->blocks[v->depth++] = (struct block){type, v->height, code, false};
    push_all(v, params_of(type));
}

static struct block close_block(struct wasm_validator *v)
{
    struct block block = *innermost(v);

    pop_all(v, results_of(block.type));
    if (v->height != block.height) {
        mismatch(v, "no further operand",
                 type_name(v->operands[v->height - 1]));
    }
    v->depth--;
    return block;
}

static void end_reachable_code(struct wasm_validator *v)
{
    v->height = innermost(v)->height;
    innermost(v)->unreachable = true;
}

static void check_else(struct wasm_validator *v)
{
    wasm_require(v->l, innermost(v)->code == OP_if, "else without if");
    open_block(v, OP_else, close_block(v).type);
}

static void check_end(struct wasm_validator *v)
{
    /* A missing else arm passes its parameters on as results. */
    if (innermost(v)->code == OP_if) {
        check_else(v);
    }
    push_all(v, results_of(close_block(v).type));
}

static void check_br_table(struct wasm_validator *v,
                           const struct wasm_instruction *in)
{
    uint32_t arity = label_types(v, in->labels[in->x]).count;

    pop(v, 'i');
    for (size_t i = 0; i <= in->x; i++) {
        struct types types = label_types(v, in->labels[i]);

        wasm_require(v->l, types.count == arity,
                     "type mismatch: the labels of br_table differ in arity");
        wasm_spend(v->l, arity);
        for (uint32_t j = 0; j < arity; j++) {
            peek(v, j, types.letters[arity - 1 - j]);
        }
    }
    end_reachable_code(v);
}

/* Handles the opcodes up to call_indirect. */
static void check_control(struct wasm_validator *v,
                          const struct wasm_instruction *in)
{
    if (in->code == OP_if || in->code == OP_br_if ||
        in->code == OP_call_indirect) {
        pop(v, 'i');
    }
    switch (in->code) {
    case OP_unreachable:
        end_reachable_code(v);
        break;
    case OP_block:
    case OP_loop:
    case OP_if:
        pop_all(v, params_of(in->signature));
        open_block(v, in->code, in->signature);
        break;
    case OP_else:
        check_else(v);
        break;
    case OP_end:
        check_end(v);
        break;
    case OP_br:
    case OP_return:
        pop_all(v, label_types(v, in->code == OP_br ? in->x : v->depth - 1));
        end_reachable_code(v);
        break;
    case OP_br_if:
        pop_all(v, label_types(v, in->x));
        push_all(v, label_types(v, in->x));
        break;
    case OP_br_table:
        check_br_table(v, in);
        break;
    case OP_call:
    case OP_call_indirect:
        pop_all(v, params_of(in->signature));
        push_all(v, results_of(in->signature));
        break;
    default:
        break;
    }
}

static bool is_reference(char type)
{
    return type == 'r' || type == 'e';
}

/* A signature from opcodes.h, in which t stands for `type`. */
static void apply(struct wasm_validator *v, const char *signature, char type)
{
    const char *colon = signature;

    while (*colon != ':') {
        colon++;
    }
    for (const char *p = colon; p > signature; p--) {
        pop(v, (char)(p[-1] == 't' ? type : p[-1]));
    }
    if (colon[1] != '\0') {
        push(v, (char)(colon[1] == 't' ? type : colon[1]));
    }
}

static void check_select(struct wasm_validator *v)
{
    char first;
    char second;

    pop(v, 'i');
    second = pop(v, ANY);
    first = pop(v, second);
    wasm_require(v->l, !is_reference(first) && !is_reference(second),
                 "type mismatch: a select of references must name its type");
    push(v, (char)(first == ANY ? second : first));
}

static char local_type(struct wasm_validator *v, uint32_t index)
{
    if (index >= v->local_count) {
        wasm_refuse(v->l, WASM_INVALID, "unknown local %" PRIu32, index);
    }
    return v->locals[index];
}

static void check_special(struct wasm_validator *v,
                          const struct wasm_instruction *in)
{
    char type;

    switch (in->code) {
    case OP_drop:
        pop(v, ANY);
        break;
    case OP_select:
        check_select(v);
        break;
    case OP_select_typed:
        apply(v, "tti:t", in->type);
        break;
    case OP_local_get:
        push(v, local_type(v, in->x));
        break;
    case OP_local_set:
        pop(v, local_type(v, in->x));
        break;
    case OP_local_tee:
        apply(v, "t:t", local_type(v, in->x));
        break;
    case OP_global_set:
        wasm_require(v->l, v->l->module->globals[in->x].is_mutable,
                     "global is immutable");
        pop(v, in->type);
        break;
    case OP_i32_eqz:
        apply(v, "i:i", ANY);
        break;
    case OP_i64_eqz:
        apply(v, "I:i", ANY);
        break;
    case OP_ref_is_null:
        type = pop(v, ANY);
        if (type != ANY && !is_reference(type)) {
            mismatch(v, "a reference", type_name(type));
        }
        push(v, 'i');
        break;
    default: /* global.get and the constants */
        push(v, in->type);
    }
}

void wasm_validate_begin(struct wasm_validator *v, const struct wasm_code *code)
{
    v->locals = code->locals;
    v->local_count = (uint32_t)strlen(code->locals);
    wasm_limit(v->l, v->local_count, WASM_FRAME_SLOTS_MAX, "locals");
    v->height = 0;
    v->max_height = 0;
    v->blocks[0] = (struct block){code->type, 0, OP_block, false};
    v->depth = 1;
}

bool wasm_validate(struct wasm_validator *v, const struct wasm_instruction *in)
{
    v->instruction = in->opcode->name;
    if (in->code == OP_ref_func) {
        wasm_require(v->l, v->l->module->functions[in->x].referenced,
                     "undeclared function reference");
    }
    if (in->opcode->group != GROUP_SPECIAL) {
        apply(v, in->opcode->signature, in->type);
    } else if (in->code <= OP_call_indirect) {
        check_control(v, in);
    } else {
        check_special(v, in);
    }
    return v->depth > 0;
}

uint32_t wasm_validator_slots(const struct wasm_validator *v)
{
    return v->local_count + v->max_height;
}
