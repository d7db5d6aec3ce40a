/* SPDX-License-Identifier: Apache-2.0
 *
 * operands.c - translates the instructions that compute values, and merges
 * neighbouring ones. Nothing here affects gas or stack limits.
 */
#include "operands.h"

#include <stdlib.h>

/* Only this many operands at the top may be away from home. That bounds the
 * search for readers of a local that is about to be overwritten. */
#define UNSETTLED_MAX 8u

enum { OP_i32_eq = 0x46, OP_i64_eq = 0x51 };

static void grow_ir(struct wasm_loader *l)
{
    struct wasm_module *m = l->module;
    size_t capacity = 2 * (size_t)l->ir_capacity + 256;
    struct wasm_ir *ir;
    uint32_t *offsets;

    wasm_limit(l, l->ir_capacity, 1u << 25, "instructions");
    ir = realloc(m->ir, capacity * sizeof *ir);
    m->ir = ir != NULL ? ir : m->ir;
    offsets = realloc(m->ir_offsets, capacity * sizeof *offsets);
    m->ir_offsets = offsets != NULL ? offsets : m->ir_offsets;
    if (ir == NULL || offsets == NULL) {
        wasm_refuse(l, WASM_NO_MEMORY, "%s", wasm_status_text(WASM_NO_MEMORY));
    }
    l->ir_capacity = (uint32_t)capacity;
}

uint32_t wasm_emit_ir(struct wasm_operands *s, unsigned op, uint32_t a,
                      uint32_t b, uint32_t d, uint32_t k)
{
    struct wasm_module *m = s->l->module;

    if (m->ir_count == s->l->ir_capacity) {
        grow_ir(s->l);
    }
    m->ir[m->ir_count] = (struct wasm_ir){(uint16_t)op, (uint16_t)a, b, d, k};
    m->ir_offsets[m->ir_count] = (uint32_t)(s->l->item - s->l->start);
    wasm_seal(s);
    return m->ir_count++;
}

static struct wasm_ir *last_ir(struct wasm_operands *s)
{
    return &s->l->module->ir[s->l->module->ir_count - 1];
}

static void emit_move(struct wasm_operands *s, uint32_t from, uint32_t to)
{
    if (s->after_move) {
        last_ir(s)->op = IR_move_pair;
        last_ir(s)->b = from;
        last_ir(s)->k = to;
        wasm_seal(s);
    } else {
        wasm_emit_ir(s, IR_move, from, 0, to, 0);
        s->after_move = true;
    }
}

static void copy_to(struct wasm_operands *s, struct wasm_operand from,
                    uint32_t slot)
{
    if (from.place == IN_CONSTANT) {
        wasm_emit_ir(s, IR_constant, 0, (uint32_t)from.value, slot,
                     (uint32_t)(from.value >> 32));
    } else if (from.value != 0) {
        wasm_emit_ir(s, IR_i32_add_imm, from.slot, (uint32_t)from.value, slot,
                     0);
    } else if (from.slot != slot) {
        emit_move(s, from.slot, slot);
    }
}

static void settle_at(struct wasm_operands *s, uint32_t height)
{
    uint32_t home = s->local_count + height;

    copy_to(s, s->stack[height], home);
    s->stack[height] = (struct wasm_operand){IN_HOME, home, 0};
}

void wasm_settle(struct wasm_operands *s, uint32_t count)
{
    uint32_t first = s->height - count;

    for (uint32_t i = first > s->settled ? first : s->settled; i < s->height;
         i++) {
        settle_at(s, i);
    }
}

static void push(struct wasm_operands *s, enum wasm_place place, uint32_t slot,
                 uint64_t value)
{
    if (s->height - s->settled == UNSETTLED_MAX) {
        settle_at(s, s->settled++);
    }
    s->stack[s->height] = (struct wasm_operand){
        place, place == IN_LOCAL ? slot : wasm_next_slot(s), value};
    s->height++;
}

void wasm_replace(struct wasm_operands *s, uint32_t height, uint32_t count)
{
    s->height = height;
    s->settled = s->settled < height ? s->settled : height;
    while (count-- > 0) {
        push(s, IN_HOME, 0, 0);
    }
}

struct wasm_operand wasm_pop(struct wasm_operands *s)
{
    wasm_replace(s, s->height - 1, 0);
    return s->stack[s->height];
}

static struct wasm_operand *top(struct wasm_operands *s)
{
    return &s->stack[s->height - 1];
}

static bool needs_computing(const struct wasm_operand *operand)
{
    return operand->place == IN_CONSTANT || operand->value != 0;
}

uint32_t wasm_pop_slot(struct wasm_operands *s)
{
    if (needs_computing(top(s))) {
        wasm_settle(s, 1);
    }
    return wasm_pop(s).slot;
}

/* The last instruction, if it computed the top operand and may be changed. */
static struct wasm_ir *producer_of_top(struct wasm_operands *s)
{
    struct wasm_ir *last = last_ir(s);

    if (s->producer == NULL || top(s)->place != IN_HOME ||
        last->d != top(s)->slot) {
        return NULL;
    }
    return last;
}

/* Pops the top operand and removes the instruction that computed it. */
static struct wasm_ir take_back(struct wasm_operands *s)
{
    struct wasm_module *m = s->l->module;

    wasm_pop(s);
    s->producer = NULL;
    return m->ir[--m->ir_count];
}

/* Emits an instruction whose result is the new top operand. */
static void produce(struct wasm_operands *s, const struct wasm_opcode *opcode,
                    unsigned op, uint32_t a, uint32_t b, uint32_t k)
{
    push(s, IN_HOME, 0, 0);
    wasm_emit_ir(s, op, a, b, top(s)->slot, k);
    s->producer = opcode;
}

/* Whether the top operand is a constant that fits the field b. */
static bool top_is_immediate(struct wasm_operands *s, char type)
{
    uint64_t value = top(s)->value;

    return top(s)->place == IN_CONSTANT &&
           (type == 'i' || type == 'f' || (uint64_t)(int32_t)value == value);
}

static void lower_with_immediate(struct wasm_operands *s,
                                 const struct wasm_opcode *opcode, uint32_t b)
{
    if (opcode->ir == IR_i32_add && top(s)->place == IN_LOCAL) {
        /* It may turn out to be an address, which adds for free. */
        top(s)->value = (uint32_t)(top(s)->value + b);
        return;
    }
    produce(s, opcode, opcode->ir + (unsigned)IR_VARIANT_IMM, wasm_pop_slot(s),
            b, 0);
}

/* The instruction that does the work of a pair, or IR_halt if there is none. */
static unsigned fused(unsigned outer_ir, unsigned inner_ir)
{
#define PAIR(outer, inner, ir, form)                                           \
    case IR_##outer *IR_COUNT + IR_##ir:                                       \
        return IR_##outer##_##ir;
    switch (outer_ir * IR_COUNT + inner_ir) {
        WASM_FUSED_OPS(PAIR)
    default:
        return IR_halt;
    }
}

/* Merges an instruction with the last one, if that computed either operand. */
static bool fuse(struct wasm_operands *s, const struct wasm_opcode *opcode)
{
    const struct wasm_ir last = *last_ir(s);
    const struct wasm_operand *left = top(s) - 1;
    const struct wasm_operand *computed =
        top(s)->place == IN_HOME ? top(s) : left;
    const struct wasm_operand *other = computed == left ? top(s) : left;
    unsigned op = fused(opcode->ir, last.op);
    uint32_t slot = other->slot;

    if (op == IR_halt || s->producer == NULL || computed->place != IN_HOME ||
        computed->slot != last.d || needs_computing(other)) {
        return false;
    }
    wasm_pop(s);
    take_back(s);
    produce(s, opcode, op, last.a, last.b, slot);
    return true;
}

static void lower_binary(struct wasm_operands *s,
                         const struct wasm_opcode *opcode)
{
    uint32_t b;

    if (opcode->group != GROUP_BINARY &&
        top_is_immediate(s, opcode->signature[0])) {
        lower_with_immediate(s, opcode, (uint32_t)wasm_pop(s).value);
        return;
    }
    if (!fuse(s, opcode)) {
        b = wasm_pop_slot(s);
        produce(s, opcode, opcode->ir, wasm_pop_slot(s), b, 0);
    }
}

/* Pops an address, which is the returned slot plus `addend`. */
static uint32_t pop_address(struct wasm_operands *s, uint32_t *addend)
{
    const struct wasm_ir *last = producer_of_top(s);

    *addend = 0;
    if (last != NULL && last->op == IR_i32_add_imm) {
        *addend = last->b;
        return take_back(s).a;
    }
    if (top(s)->place == IN_LOCAL) {
        *addend = (uint32_t)top(s)->value;
        return wasm_pop(s).slot;
    }
    return wasm_pop_slot(s);
}

static void lower_load(struct wasm_operands *s,
                       const struct wasm_instruction *in)
{
    const struct wasm_ir *last = producer_of_top(s);
    unsigned op = in->opcode->ir;
    uint32_t a = 0;
    uint32_t b;

    if (top(s)->place == IN_CONSTANT) {
        op += IR_VARIANT_ABSOLUTE;
        b = (uint32_t)wasm_pop(s).value;
    } else if (last != NULL && last->op == IR_i32_add) {
        op += IR_VARIANT_INDEXED;
        b = last->b;
        a = take_back(s).a;
    } else {
        a = pop_address(s, &b);
    }
    produce(s, in->opcode, op, a, b, in->x);
}

static void lower_store(struct wasm_operands *s,
                        const struct wasm_instruction *in)
{
    bool absolute = top(s)[-1].place == IN_CONSTANT;
    bool immediate = !absolute && top_is_immediate(s, in->opcode->signature[1]);
    uint32_t b = immediate ? (uint32_t)wasm_pop(s).value : wasm_pop_slot(s);
    uint32_t addend;
    uint32_t a;

    if (absolute) {
        wasm_emit_ir(s, in->opcode->ir + (unsigned)IR_VARIANT_ABSOLUTE, 0, b,
                     (uint32_t)wasm_pop(s).value, in->x);
        return;
    }
    a = pop_address(s, &addend);
    wasm_emit_ir(s, in->opcode->ir + (immediate ? IR_VARIANT_IMM : 0u), a, b,
                 addend, in->x);
}

static void lower_local_set(struct wasm_operands *s, uint32_t local)
{
    struct wasm_ir *last;

    for (uint32_t i = s->settled; i + 1 < s->height; i++) {
        if (s->stack[i].place == IN_LOCAL && s->stack[i].slot == local) {
            settle_at(s, i);
        }
    }
    last = producer_of_top(s);
    if (last != NULL) {
        last->d = local;
        s->producer = NULL;
        wasm_pop(s);
    } else {
        copy_to(s, wasm_pop(s), local);
    }
}

struct wasm_condition wasm_pop_condition(struct wasm_operands *s,
                                         uint32_t count)
{
    struct wasm_condition condition = {IR_i32_ne_branch_imm,
                                       IR_i32_eq_branch_imm, 0, 0};
    const struct wasm_opcode *opcode = s->producer;

    if (producer_of_top(s) != NULL && opcode->group == GROUP_COMPARE) {
        /* Settling writes only slots below those that the comparison reads. */
        struct wasm_ir compare = take_back(s);
        unsigned variant =
            compare.op - opcode->ir + (unsigned)IR_VARIANT_BRANCH;

        condition = (struct wasm_condition){opcode->ir + variant,
                                            opcode->opposite + variant,
                                            compare.a, compare.b};
    } else {
        condition.a = wasm_pop_slot(s);
    }
    wasm_settle(s, count);
    return condition;
}

static void lower_special(struct wasm_operands *s,
                          const struct wasm_instruction *in)
{
    uint32_t condition;
    uint32_t b;

    switch (in->code) {
    case OP_drop:
        wasm_pop(s);
        break;
    case OP_select:
    case OP_select_typed:
        condition = wasm_pop_slot(s);
        b = wasm_pop_slot(s);
        produce(s, in->opcode, IR_select, wasm_pop_slot(s), b, condition);
        break;
    case OP_local_get:
        push(s, IN_LOCAL, in->x, 0);
        break;
    case OP_local_set:
        lower_local_set(s, in->x);
        break;
    case OP_local_tee:
        lower_local_set(s, in->x);
        push(s, IN_LOCAL, in->x, 0);
        break;
    case OP_global_get:
        produce(s, in->opcode, IR_global_get, 0, in->x, 0);
        break;
    case OP_global_set:
        wasm_emit_ir(s, IR_global_set, wasm_pop_slot(s), in->x, 0, 0);
        break;
    case OP_i32_eqz:
        lower_with_immediate(s, &wasm_opcodes[OP_i32_eq], 0);
        break;
    case OP_i64_eqz:
    case OP_ref_is_null:
        lower_with_immediate(s, &wasm_opcodes[OP_i64_eq], 0);
        break;
    default:
        push(s, IN_CONSTANT, 0, in->value);
    }
}

void wasm_lower_value(struct wasm_operands *s,
                      const struct wasm_instruction *in)
{
    switch (in->opcode->group) {
    case GROUP_SPECIAL:
        lower_special(s, in);
        break;
    case GROUP_LOAD:
        lower_load(s, in);
        break;
    case GROUP_STORE:
        lower_store(s, in);
        break;
    case GROUP_UNARY:
        /* An i32 is zero-extended already. */
        if (in->opcode->ir != IR_i64_extend_i32_u) {
            produce(s, in->opcode, in->opcode->ir, wasm_pop_slot(s), 0, 0);
        }
        break;
    default:
        lower_binary(s, in->opcode);
    }
}
