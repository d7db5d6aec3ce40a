/* SPDX-License-Identifier: Apache-2.0
 *
 * interpret.c - the dispatch loop, and the instructions that are inlined in it.
 *
 * The table of opcodes.h is expanded to one piece of code for each opcode, in
 * which its gas and its needs of the stack are constants. With GNU C, each
 * piece ends in its own indirect jump, which processors predict better than the
 * single jump of a switch.
 */
#include "instructions.h"

#include "opcodes.h"

/* Copies of the frame's first members. They stay in the processor's registers
 * because only inlined functions get their address. */
struct registers {
    const uint8_t *pc;
    struct word *top;
    uint64_t gas;
};

EVM_INLINE int can_run(const struct evm_frame *f, const struct registers *r,
                       uint64_t gas, size_t inputs, size_t outputs)
{
    return (inputs == 0 || r->top >= f->stack + inputs) &&
           (outputs <= inputs || r->top != f->stack + LIMIT_STACK) &&
           r->gas >= gas;
}

/* Finds out why can_run said no. */
static enum evm_next refuse(struct evm_frame *f, const struct word *top,
                            uint8_t opcode)
{
#define SHAPE(number, name, gas, inputs, outputs, action)                      \
    [number] = {inputs, outputs},
    static const struct {
        uint8_t inputs, outputs;
    } shapes[256] = {EVM_OPCODES(SHAPE)};
    const ptrdiff_t kept = top - f->stack - shapes[opcode].inputs;

    if (kept < 0) {
        return evm_trap(f, "stack underflow");
    }
    return kept + shapes[opcode].outputs > LIMIT_STACK
               ? evm_trap(f, "stack limit reached 1024")
               : evm_out_of_gas(f);
}

/* ---- the stack ----------------------------------------------------------- */

/* Words move limb by limb. A wider load would have to wait until the narrow
 * stores of the instruction before have reached the cache. */
EVM_INLINE enum evm_next put(struct word *place, struct word value)
{
    EVM_UNROLLED
    for (size_t i = 0; i < WORD_LIMBS; i++) {
        place->limb[i] = value.limb[i];
    }
    return EVM_GO_ON;
}

EVM_INLINE enum evm_next swap(struct word *a, struct word *b)
{
    EVM_UNROLLED
    for (size_t i = 0; i < WORD_LIMBS; i++) {
        const uint64_t limb = a->limb[i];

        a->limb[i] = b->limb[i];
        b->limb[i] = limb;
    }
    return EVM_GO_ON;
}

EVM_INLINE enum evm_next push(struct registers *r, struct word *s, size_t len)
{
    struct word value = {{0}};

    EVM_UNROLLED
    for (size_t i = 0; i < len / 8; i++) {
        value.limb[i] = limb_load(r->pc + len - 8 - 8 * i);
    }
    if (len % 8 != 0) {
        value.limb[len / 8] = limb_load(r->pc) >> (64 - len % 8 * 8);
    }
    r->pc += len;
    return put(s, value);
}

/* ---- jumps --------------------------------------------------------------- */

/* It also runs the JUMPDEST. */
EVM_INLINE enum evm_next jump(struct evm_frame *f, struct registers *r,
                              uint64_t target)
{
    if (EVM_RARELY(!evm_code_is_target(f->code, target))) {
        return evm_trap(f, "invalid jump destination");
    }
    if (EVM_RARELY(r->gas < OP_GAS_JUMPDEST)) {
        return evm_out_of_gas(f);
    }
    r->gas -= OP_GAS_JUMPDEST;
    r->pc = f->code->bytes + target + 1;
    return EVM_GO_ON;
}

EVM_INLINE enum evm_next jumpi(struct evm_frame *f, struct registers *r,
                               const struct word *s)
{
    return word_is_zero(s) ? EVM_GO_ON : jump(f, r, word_saturated(s + 1));
}

/* Compilers name most targets with PUSH2. If the jump follows at once, it runs
 * here, and the target never gets to the stack. */
EVM_INLINE enum evm_next push2(struct evm_frame *f, struct registers *r,
                               struct word *s)
{
    const uint64_t value = (uint64_t)r->pc[0] << 8 | r->pc[1];

    r->pc += 2;
    if (*r->pc == OP_JUMPI && can_run(f, r, OP_GAS_JUMPI, 2, 0)) {
        r->pc++;
        r->top -= 2;
        r->gas -= OP_GAS_JUMPI;
        return word_is_zero(r->top) ? EVM_GO_ON : jump(f, r, value);
    }
    if (*r->pc == OP_JUMP && r->gas >= OP_GAS_JUMP) {
        r->top--;
        r->gas -= OP_GAS_JUMP;
        return jump(f, r, value);
    }
    return put(s, word_of(value));
}

/* ---- memory -------------------------------------------------------------- */

/* Returns 0 if the frame has ended. */
EVM_INLINE int reach(struct evm_frame *f, struct registers *r,
                     const struct word *offset, size_t len)
{
    const uint64_t at = offset->limb[0];

    if (EVM_RARELY(!word_is_small(offset) || at > UINT32_MAX ||
                   at + len > f->memory.len)) {
        f->gas = r->gas;
        if (!evm_expand(f, word_saturated(offset), len)) {
            return 0;
        }
        r->gas = f->gas;
    }
    return 1;
}

EVM_INLINE enum evm_next mload(struct evm_frame *f, struct registers *r,
                               struct word *s)
{
    return reach(f, r, s, WORD_BYTES)
               ? put(s, word_load(f->memory.bytes + s->limb[0]))
               : EVM_ENDED;
}

EVM_INLINE enum evm_next mstore(struct evm_frame *f, struct registers *r,
                                const struct word *s)
{
    if (!reach(f, r, s + 1, WORD_BYTES)) {
        return EVM_ENDED;
    }
    word_store(s, f->memory.bytes + s[1].limb[0]);
    return EVM_GO_ON;
}

EVM_INLINE enum evm_next mstore8(struct evm_frame *f, struct registers *r,
                                 const struct word *s)
{
    if (!reach(f, r, s + 1, 1)) {
        return EVM_ENDED;
    }
    f->memory.bytes[s[1].limb[0]] = (uint8_t)s->limb[0];
    return EVM_GO_ON;
}

/* ---- the loop ------------------------------------------------------------ */

EVM_INLINE enum evm_next call_out(struct evm_frame *f, struct registers *r,
                                  struct word *s, evm_instruction *instruction)
{
    enum evm_next next;

    f->pc = r->pc;
    f->top = r->top;
    f->gas = r->gas;
    next = instruction(f, s);
    r->gas = f->gas;
    return f->run->fault == VT_OK ? next : EVM_ENDED;
}

/* The notation of the actions in opcodes.h. They see the frame `f`, the
 * registers `r` as they are after the instruction, and the operands `s`. */
#define WORD(value) put(s, value)
#define NUMBER(value) WORD(word_of((uint64_t)(value)))
#define BINARY(function) WORD(function(s + 1, s))
#define TERNARY(function) WORD(function(s + 2, s + 1, s))
#define CALL(instruction) call_out(f, &r, s, instruction)
#define TX f->run->tx
#define BLOCK f->run->host->block

#if EVM_HAS_BUILTINS
/* Labels as values and ranges of elements are extensions. */
#pragma GCC diagnostic ignored "-Wpedantic"
#pragma GCC diagnostic ignored "-Woverride-init"
#define LABEL(number, name, gas, inputs, outputs, action)                      \
    [number] = &&at_##number,
/* NOLINTNEXTLINE(bugprone-macro-parentheses): it is a statement */
#define DISPATCH() goto *labels[*r.pc]
#else
#define CASE(number, name, gas, inputs, outputs, action)                       \
    case number:                                                               \
        goto at_##number;
#define DISPATCH() goto dispatch
#endif

#define PIECE(number, name, price, inputs, outputs, action)                    \
    at_##number:                                                               \
    {                                                                          \
        if (EVM_RARELY(!can_run(f, &r, price, inputs, outputs))) {             \
            return refuse(f, r.top, number);                                   \
        }                                                                      \
        s = r.top - (inputs);                                                  \
        r = (struct registers){r.pc + 1, s + (outputs), r.gas - (price)};      \
        next = (action);                                                       \
        if (EVM_RARELY(next != EVM_GO_ON)) {                                   \
            return next;                                                       \
        }                                                                      \
        DISPATCH();                                                            \
    }

enum evm_next evm_interpret(struct evm_frame *f)
{
    struct registers r = {f->pc, f->top, f->gas};
    enum evm_next next;
    struct word *s;

#if EVM_HAS_BUILTINS
    static const void *const labels[256] = {[0 ... 255] = &&invalid,
                                            EVM_OPCODES(LABEL)};

    DISPATCH();
#else
dispatch:
    switch (*r.pc) {
        EVM_OPCODES(CASE)
    default:
        goto invalid;
    }
#endif
    EVM_OPCODES(PIECE)
invalid:
    return evm_invalid_opcode(f);
}
