/* SPDX-License-Identifier: Apache-2.0
 *
 * lower.c - translates control flow and calls, and folds gas into them.
 *
 * A call costs exactly the sum of the instructions that it executes, but the
 * counter is not updated for each. Every point in a function has a fixed
 * amount of "pending" gas: used, and not yet subtracted. A jump subtracts the
 * difference between the amounts at its two ends, which may be negative, so
 * falling through to a label costs nothing at run time. Nothing is pending at
 * loop headers, calls, services and returns. These are the only places where
 * the counter is tested, and there it is exact.
 */
#include "lower.h"

#include "operands.h"
#include "validate.h"

#include <stdlib.h>
#include <string.h>

/* Index 0 is an IR_enter, so it can stand for "no jump". */
#define NO_JUMP 0u

struct label {
    const struct wasm_type *type;
    uint32_t height; /* below the block's parameters */
    bool is_loop;
    uint32_t header;    /* of a loop */
    uint32_t jumps;     /* the last jump to the end; d links to the previous */
    uint32_t else_jump; /* the jump of an if that still awaits its else */
};

/* What an instruction leaves for the next one to merge with. */
enum role { ROLE_NONE, ROLE_LOCAL, ROLE_CONSTANT, ROLE_RESULT };

struct wasm_lowering {
    struct wasm_operands operands;
    struct wasm_module *module;
    struct label *labels;
    uint32_t depth;
    uint32_t pending;
    bool reachable;
    uint32_t skipped; /* the open blocks that began in unreachable code */
    enum role previous;
    int64_t shortfall; /* of the gas since the last control instruction */
    uint32_t waived;   /* of the whole module's shortfall */
};

struct wasm_lowering *wasm_lowering_new(struct wasm_loader *l)
{
    struct wasm_lowering *w = wasm_scratch(l, 1, sizeof *w);

    *w = (struct wasm_lowering){.operands.l = l, .module = l->module};
    w->operands.stack =
        wasm_scratch(l, wasm_operand_capacity(l), sizeof *w->operands.stack);
    w->labels = wasm_scratch(l, wasm_block_capacity(l), sizeof *w->labels);
    return w;
}

/* Emits an instruction that subtracts all pending gas. */
static void emit_charging(struct wasm_lowering *w, unsigned op, uint32_t a,
                          uint32_t b, uint32_t d)
{
    wasm_emit_ir(&w->operands, op, a, b, d, w->pending);
    w->pending = 0;
}

static struct label *label_at(struct wasm_lowering *w, uint32_t depth)
{
    return &w->labels[w->depth - 1 - depth];
}

static uint32_t arity_of(const struct label *label)
{
    return label->is_loop ? label->type->param_count
                          : label->type->result_count;
}

static void emit_jump_to(struct wasm_lowering *w, struct label *label,
                         unsigned op, uint32_t a, uint32_t b)
{
    if (label->is_loop) {
        wasm_emit_ir(&w->operands, op, a, b,
                     label->header - w->module->ir_count, w->pending);
    } else {
        label->jumps =
            wasm_emit_ir(&w->operands, op, a, b, label->jumps, w->pending);
    }
}

static bool must_move(const struct wasm_lowering *w, const struct label *label)
{
    return arity_of(label) > 0 &&
           label->height + arity_of(label) != w->operands.height;
}

/* Emits one instruction that jumps and takes the settled values along. */
static void emit_jump(struct wasm_lowering *w, struct label *label)
{
    const struct wasm_operands *s = &w->operands;
    uint32_t arity = arity_of(label);

    if (must_move(w, label)) {
        emit_jump_to(w, label, IR_jump_move, wasm_next_slot(s) - arity,
                     arity << 16 | (s->local_count + label->height));
    } else {
        emit_jump_to(w, label, IR_jump, 0, 0);
    }
}

/* Points a list of forward jumps at the next instruction. */
static void place_label(struct wasm_lowering *w, uint32_t jumps)
{
    struct wasm_ir *ir = w->module->ir;

    if (jumps != NO_JUMP && !w->reachable) {
        w->reachable = true;
        w->pending = ir[jumps].k;
    }
    while (jumps != NO_JUMP) {
        uint32_t previous = ir[jumps].d;

        ir[jumps].d = w->module->ir_count - jumps;
        ir[jumps].k -= w->pending;
        jumps = previous;
    }
    wasm_seal(&w->operands);
}

static uint32_t emit_jump_unless(struct wasm_lowering *w,
                                 struct wasm_condition condition)
{
    return wasm_emit_ir(&w->operands, condition.when_false, condition.a,
                        condition.b, NO_JUMP, w->pending);
}

static void lower_block(struct wasm_lowering *w,
                        const struct wasm_instruction *in)
{
    struct wasm_operands *s = &w->operands;
    struct label label = {.type = in->signature,
                          .is_loop = in->code == OP_loop};

    /* All paths through the block must find the operands in the same place. */
    if (in->code == OP_if) {
        label.else_jump =
            emit_jump_unless(w, wasm_pop_condition(s, s->height - 1));
    } else {
        wasm_settle(s, s->height);
    }
    if (label.is_loop && w->pending != 0) {
        emit_charging(w, IR_charge, 0, 0, 0);
    }
    wasm_seal(s);
    label.header = w->module->ir_count;
    label.height = s->height - label.type->param_count;
    w->labels[w->depth++] = label;
}

static void lower_else(struct wasm_lowering *w)
{
    struct label *label = label_at(w, 0);

    if (w->reachable) {
        wasm_settle(&w->operands, arity_of(label));
        emit_jump(w, label);
        w->reachable = false;
    }
    place_label(w, label->else_jump);
    label->else_jump = NO_JUMP;
    wasm_replace(&w->operands, label->height, label->type->param_count);
}

static void lower_return(struct wasm_lowering *w)
{
    struct wasm_operands *s = &w->operands;
    uint32_t count = w->labels[0].type->result_count;

    if (count == 1) {
        emit_charging(w, IR_leave, wasm_pop_slot(s), 1, 0);
    } else {
        wasm_settle(s, count);
        emit_charging(w, IR_leave, wasm_next_slot(s) - count, count, 0);
    }
    w->reachable = false;
}

static void lower_end(struct wasm_lowering *w)
{
    struct label *label = label_at(w, 0);
    uint32_t count = label->type->result_count;

    if (label->jumps != NO_JUMP || label->else_jump != NO_JUMP) {
        if (w->reachable) {
            wasm_settle(&w->operands, count);
        }
        place_label(w, label->else_jump);
        place_label(w, label->jumps);
        wasm_replace(&w->operands, label->height, count);
    }
    if (w->depth == 1 && w->reachable) {
        lower_return(w);
    }
    w->depth--;
}

static void lower_br(struct wasm_lowering *w, struct label *label)
{
    w->pending += arity_of(label);
    wasm_settle(&w->operands, arity_of(label));
    emit_jump(w, label);
    w->reachable = false;
}

static void lower_br_if(struct wasm_lowering *w, struct label *label)
{
    struct wasm_condition condition =
        wasm_pop_condition(&w->operands, arity_of(label));

    w->pending += arity_of(label);
    if (must_move(w, label)) {
        uint32_t skip = emit_jump_unless(w, condition);

        emit_jump(w, label);
        place_label(w, skip);
    } else {
        emit_jump_to(w, label, condition.when_true, condition.a, condition.b);
    }
}

static void lower_br_table(struct wasm_lowering *w,
                           const struct wasm_instruction *in)
{
    uint32_t index = wasm_pop_slot(&w->operands);
    uint32_t arity = arity_of(label_at(w, in->labels[0]));

    w->pending += arity;
    wasm_settle(&w->operands, arity);
    wasm_emit_ir(&w->operands, IR_jump_table, index, in->x, 0, 0);
    for (size_t i = 0; i <= in->x; i++) {
        emit_jump(w, label_at(w, in->labels[i]));
    }
    w->reachable = false;
}

/* Emits an instruction that replaces `taken` operands with `given` ones. */
static void emit_in_place(struct wasm_lowering *w, unsigned op, uint32_t b,
                          uint32_t d, uint32_t taken, uint32_t given)
{
    struct wasm_operands *s = &w->operands;

    wasm_settle(s, taken);
    emit_charging(w, op, wasm_next_slot(s) - taken, b, d);
    wasm_replace(s, s->height - taken, given);
}

static void lower_call(struct wasm_lowering *w,
                       const struct wasm_instruction *in)
{
    uint32_t params = in->signature->param_count;
    uint32_t results = in->signature->result_count;

    w->pending += params + results;
    if (in->code == OP_call_indirect) {
        emit_in_place(w, IR_call_indirect, in->signature->id, in->y, params + 1,
                      results);
    } else if (in->x < w->module->imported[WASM_FUNCTION]) {
        emit_in_place(w, IR_call_import, in->x, 0, params, results);
    } else {
        emit_in_place(w, IR_call, in->x, 0, params, results);
    }
}

static void lower_service(struct wasm_lowering *w,
                          const struct wasm_instruction *in)
{
    const char *signature = in->opcode->signature;
    uint32_t taken = (uint32_t)strcspn(signature, ":");

    emit_in_place(w, IR_service, in->x, in->y << 16 | in->code, taken,
                  signature[taken + 1] != '\0');
}

static void lower_control(struct wasm_lowering *w,
                          const struct wasm_instruction *in)
{
    switch (in->code) {
    case OP_unreachable:
        wasm_emit_ir(&w->operands, IR_unreachable, 0, 0, 0, 0);
        w->reachable = false;
        break;
    case OP_block:
    case OP_loop:
    case OP_if:
        lower_block(w, in);
        break;
    case OP_else:
        lower_else(w);
        break;
    case OP_end:
        lower_end(w);
        break;
    case OP_br:
        lower_br(w, label_at(w, in->x));
        break;
    case OP_br_if:
        lower_br_if(w, label_at(w, in->x));
        break;
    case OP_br_table:
        lower_br_table(w, in);
        break;
    case OP_return:
        w->pending += arity_of(&w->labels[0]);
        lower_return(w);
        break;
    case OP_call:
    case OP_call_indirect:
        lower_call(w, in);
        break;
    default:
        break;
    }
}

/* Skips unreachable code up to the else or end of the block that it is in. */
static void skip(struct wasm_lowering *w, const struct wasm_instruction *in)
{
    if (in->code == OP_block || in->code == OP_loop || in->code == OP_if) {
        w->skipped++;
    } else if (w->skipped > 0) {
        w->skipped -= in->code == OP_end;
    } else if (in->code == OP_else || in->code == OP_end) {
        lower_control(w, in);
    }
}

static enum role role_of(const struct wasm_instruction *in)
{
    switch (in->code) {
    case OP_local_get:
    case OP_local_tee:
        return ROLE_LOCAL;
    case OP_i32_const:
        return ROLE_CONSTANT;
    case OP_i64_const:
        return (uint64_t)(int32_t)in->value == in->value ? ROLE_CONSTANT
                                                         : ROLE_RESULT;
    case OP_local_set:
    case OP_drop:
        return ROLE_NONE;
    default:
        return in->code <= OP_call_indirect ? ROLE_NONE : ROLE_RESULT;
    }
}

/* Estimates the interpreter's steps from the module's bytes alone, so that the
 * IR remains free to change. Operands that are used at once take none. */
static uint32_t steps_of(const struct wasm_instruction *in, enum role previous)
{
    uint8_t group = in->opcode->group;
    bool takes_constant = group >= GROUP_LOAD && group <= GROUP_INTEGER;
    uint32_t constant = previous == ROLE_CONSTANT && !takes_constant;

    switch (in->code) {
    case OP_local_set:
    case OP_local_tee:
    case OP_if:
    case OP_br_if:
        return previous != ROLE_RESULT;
    case OP_block:
    case OP_loop:
    case OP_end:
    case OP_nop:
        return previous == ROLE_LOCAL || previous == ROLE_CONSTANT;
    default:
        return constant +
               (in->code <= OP_call_indirect || role_of(in) == ROLE_RESULT);
    }
}

/* Returns the gas of an instruction. A control instruction also pays what the
 * instructions since the previous one lack of WASM_GAS_PER_STEP. */
static uint32_t price_of(struct wasm_lowering *w,
                         const struct wasm_instruction *in)
{
    uint32_t allowance = WASM_FREE_STEP_GAS - w->waived;
    uint32_t owed;

    w->shortfall += (int64_t)(WASM_GAS_PER_STEP * steps_of(in, w->previous)) -
                    in->opcode->gas;
    w->previous = role_of(in);
    if (in->code > OP_call_indirect) {
        return in->opcode->gas;
    }
    owed = w->shortfall > 0 ? (uint32_t)w->shortfall : 0;
    allowance = allowance < owed ? allowance : owed;
    w->waived += allowance;
    w->shortfall = 0;
    return in->opcode->gas + owed - allowance;
}

void wasm_lower(struct wasm_lowering *w, const struct wasm_instruction *in)
{
    if (!w->reachable) {
        skip(w, in);
        return;
    }
    w->pending += price_of(w, in);
    /* The gas of a jump is a signed 32-bit number. */
    if (w->pending > 1u << 30) {
        wasm_limit(w->operands.l, w->pending, 1u << 30,
                   "units of gas in a row");
    }
    if (in->code <= OP_call_indirect) {
        lower_control(w, in);
    } else if (in->opcode->group == GROUP_SERVICE) {
        lower_service(w, in);
    } else {
        wasm_lower_value(&w->operands, in);
    }
}

void wasm_lower_begin(struct wasm_lowering *w, struct wasm_code *code)
{
    struct wasm_operands *s = &w->operands;
    uint32_t params = code->type->param_count;

    s->local_count = (uint32_t)strlen(code->locals);
    s->height = 0;
    s->settled = 0;
    w->labels[0] = (struct label){.type = code->type};
    w->depth = 1;
    w->pending = (s->local_count - params) / WASM_LOCALS_PER_GAS;
    w->reachable = true;
    w->skipped = 0;
    code->start = wasm_emit_ir(s, IR_enter, params, s->local_count, 0, 0);
}

void wasm_lower_end(struct wasm_lowering *w, struct wasm_code *code,
                    uint32_t slots)
{
    w->module->ir[code->start].d = slots;
    code->end = w->module->ir_count;
}

/* Gives back the unused end of an array, if the allocator can. */
static void *shrink(void *array, size_t size)
{
    void *smaller = size == 0 ? NULL : realloc(array, size);

    return smaller != NULL ? smaller : array;
}

void wasm_lower_link(struct wasm_lowering *w)
{
    struct wasm_module *m = w->module;

    for (uint32_t i = 0; i < m->ir_count; i++) {
        if (m->ir[i].op == IR_call) {
            m->ir[i].d = m->functions[m->ir[i].b].start - i;
        }
    }
    m->ir = shrink(m->ir, m->ir_count * sizeof *m->ir);
    m->ir_offsets = shrink(m->ir_offsets, m->ir_count * sizeof *m->ir_offsets);
}
