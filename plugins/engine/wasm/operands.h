/* SPDX-License-Identifier: Apache-2.0
 *
 * operands.h - the operand stack during translation, and the IR behind it.
 *
 * Each height of the stack has a home slot. Reading a local or a constant
 * emits nothing: the operand only records where its value can be found, and
 * is "settled" into its home slot when that becomes necessary.
 */
#ifndef VT_WASM_OPERANDS_H
#define VT_WASM_OPERANDS_H

#include "instruction.h"

enum wasm_place { IN_HOME, IN_LOCAL, IN_CONSTANT };

struct wasm_operand {
    enum wasm_place place;
    uint32_t slot;  /* the local, or the home slot */
    uint64_t value; /* the constant, or an i32 to add to the local */
};

struct wasm_operands {
    struct wasm_loader *l;
    struct wasm_operand *stack;
    uint32_t height;
    uint32_t local_count;
    uint32_t settled; /* all operands below this height are at home */
    /* The opcode of the last IR instruction, if that only computes slot d and
     * no label follows it. Then it may still be changed or taken back. */
    const struct wasm_opcode *producer;
    bool after_move; /* likewise, if the last instruction is an IR_move */
};

/* Declares that what has been emitted must stay as it is. */
static inline void wasm_seal(struct wasm_operands *s)
{
    s->producer = NULL;
    s->after_move = false;
}

/* Appends an instruction and returns its index. */
uint32_t wasm_emit_ir(struct wasm_operands *s, unsigned op, uint32_t a,
                      uint32_t b, uint32_t d, uint32_t k);

/* The home slot of the next operand that is pushed. */
static inline uint32_t wasm_next_slot(const struct wasm_operands *s)
{
    return s->local_count + s->height;
}

/* Removes the top operand. Its home slot stays free until the next push. */
struct wasm_operand wasm_pop(struct wasm_operands *s);
/* Cuts the stack to `height` and pushes `count` operands that are at home. */
void wasm_replace(struct wasm_operands *s, uint32_t height, uint32_t count);
/* Moves the top `count` operands to their home slots. */
void wasm_settle(struct wasm_operands *s, uint32_t count);
/* Pops an operand and returns a slot that holds it. */
uint32_t wasm_pop_slot(struct wasm_operands *s);

/* The IR of a conditional jump, without its distance and gas. */
struct wasm_condition {
    unsigned when_true;
    unsigned when_false;
    uint32_t a;
    uint32_t b;
};

/* Pops a condition and settles the `count` operands below it. */
struct wasm_condition wasm_pop_condition(struct wasm_operands *s,
                                         uint32_t count);
/* Translates an instruction that neither jumps, calls nor charges gas. */
void wasm_lower_value(struct wasm_operands *s,
                      const struct wasm_instruction *in);

#endif
