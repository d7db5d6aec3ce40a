/* SPDX-License-Identifier: Apache-2.0
 *
 * ir.h - the register instructions that the interpreter runs and the emitter
 * prints. A function's frame is an array of slots: the parameters, the other
 * locals, then one slot for each height of the operand stack. A callee's frame
 * begins at the caller's first argument, and the results replace the arguments.
 */
#ifndef VT_WASM_IR_H
#define VT_WASM_IR_H

#include "opcodes.h"

#include <stdint.h>

/* The form of an instruction says what its fields mean. [x] is slot x, an
 * immediate b is sign-extended, and a jump goes d instructions ahead or back.
 * Jumps, calls and returns subtract the gas k.
 *
 *   unary, truncate   [d] = op([a])
 *   binary, divide    [d] = op([a], [b])
 *   binary_imm        [d] = op([a], b)
 *   fused             [d] = outer(inner([a], [b]), [k])
 *   fused_imm         [d] = outer(inner([a], b), [k])
 *   branch            jump if op([a], [b])
 *   branch_imm        jump if op([a], b)
 *   load              [d] = memory[(u32)([a] + b) + k]
 *   load_indexed      [d] = memory[(u32)([a] + [b]) + k]
 *   load_absolute     [d] = memory[b + k]
 *   store             memory[(u32)([a] + d) + k] = [b]
 *   store_imm         memory[(u32)([a] + d) + k] = b
 *   store_absolute    memory[d + k] = [b]
 *
 * The other instructions each have a form of their own:
 *
 *   enter             starts a function: a parameters, b locals, d slots
 *   halt              leaves the interpreter; no function contains it
 *   move              [d] = [a]
 *   move_pair         [d] = [a], then [k] = [b]
 *   constant          [d] = b, with k as the upper half
 *   select            [d] = [k] ? [a] : [b]
 *   global_get        [d] = global b
 *   global_set        global b = [a]
 *   charge            only subtracts the gas
 *   jump              jumps
 *   jump_move         moves b >> 16 slots from a to b & 0xffff, and jumps
 *   jump_table        runs jump number min([a], b) of the b + 1 that follow
 *   leave             returns the b slots from a
 *   call              calls function b, which starts d away, with the frame a
 *   call_import       calls function b with the frame a
 *   call_indirect     calls type b in table d; the index follows the arguments
 *   service           runs opcode d & 0xffff with the immediates b and d >> 16
 *                     on the slots from a
 */
struct wasm_ir {
    uint16_t op;
    uint16_t a;
    uint32_t b;
    uint32_t d;
    uint32_t k;
};

/* To expand WASM_IR_OPS, define WASM_IR(id, form, name), where `name` selects
 * the functions of semantics.h. The variants of an instruction follow it. */
enum {
    IR_VARIANT_IMM = 1,
    IR_VARIANT_INDEXED = 1,
    IR_VARIANT_BRANCH = 2,
    IR_VARIANT_ABSOLUTE = 2,
};

/* clang-format off */
#define WASM_IR_OWN(name) WASM_IR(name, name, name)
#define WASM_IR_UNARY(code, name, ...) WASM_IR(name, unary, name)
#define WASM_IR_TRUNCATE(code, name, ...) WASM_IR(name, truncate, name)
#define WASM_IR_FLOAT(code, name, ...) WASM_IR(name, binary, name)
#define WASM_IR_DIVIDE(code, name, ...) WASM_IR(name, divide, name)
#define WASM_IR_INTEGER(code, name, ...)                                       \
    WASM_IR(name, binary, name)                                                \
    WASM_IR(name##_imm, binary_imm, name)
#define WASM_IR_COMPARE(code, name, ...)                                       \
    WASM_IR_INTEGER(code, name, __VA_ARGS__)                                   \
    WASM_IR(name##_branch, branch, name)                                       \
    WASM_IR(name##_branch_imm, branch_imm, name)
#define WASM_IR_LOAD(code, name, ...)                                          \
    WASM_IR(name, load, name)                                                  \
    WASM_IR(name##_indexed, load_indexed, name)                                \
    WASM_IR(name##_absolute, load_absolute, name)
#define WASM_IR_STORE(code, name, ...)                                         \
    WASM_IR(name, store, name)                                                 \
    WASM_IR(name##_imm, store_imm, name)                                       \
    WASM_IR(name##_absolute, store_absolute, name)
#define WASM_IR_FUSED(outer, inner, inner_ir, form)                            \
    WASM_IR(outer##_##inner_ir, form, outer##_##inner_ir)

#define WASM_IR_OPS                                                            \
    WASM_IR_OWN(enter)                                                         \
    WASM_IR_OWN(halt)                                                          \
    WASM_IR_OWN(unreachable)                                                   \
    WASM_IR_OWN(move)                                                          \
    WASM_IR_OWN(move_pair)                                                     \
    WASM_IR_OWN(constant)                                                      \
    WASM_IR_OWN(select)                                                        \
    WASM_IR_OWN(global_get)                                                    \
    WASM_IR_OWN(global_set)                                                    \
    WASM_IR_OWN(charge)                                                        \
    WASM_IR_OWN(jump)                                                          \
    WASM_IR_OWN(jump_move)                                                     \
    WASM_IR_OWN(jump_table)                                                    \
    WASM_IR_OWN(leave)                                                         \
    WASM_IR_OWN(call)                                                          \
    WASM_IR_OWN(call_import)                                                   \
    WASM_IR_OWN(call_indirect)                                                 \
    WASM_IR_OWN(service)                                                       \
    WASM_COMPARE_OPS(WASM_IR_COMPARE)                                          \
    WASM_INTEGER_OPS(WASM_IR_INTEGER)                                          \
    WASM_FUSED_OPS(WASM_IR_FUSED)                                              \
    WASM_LOAD_OPS(WASM_IR_LOAD)                                                \
    WASM_STORE_OPS(WASM_IR_STORE)                                              \
    WASM_DIVIDE_OPS(WASM_IR_DIVIDE)                                            \
    WASM_UNARY_OPS(WASM_IR_UNARY)                                              \
    WASM_FLOAT_OPS(WASM_IR_FLOAT)                                              \
    WASM_TRUNCATE_OPS(WASM_IR_TRUNCATE)

#define WASM_IR(id, form, name) IR_##id,
enum wasm_ir_op { WASM_IR_OPS IR_COUNT };
#undef WASM_IR
/* clang-format on */

#endif
