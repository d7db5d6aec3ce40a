/* SPDX-License-Identifier: Apache-2.0
 *
 * opcodes.h - every instruction with its encoding, types, gas and meaning.
 * The validator, the gas schedule, the interpreter and the generated C are all
 * expanded from these lists. The gas figures are consensus rules.
 *
 * Every row starts with the opcode, the name and the gas. An opcode behind the
 * prefix 0xfc is written as 0x100 plus its number. Expressions see their
 * operands as `a` and `b`. The types b32 and b64 are floats seen as bits,
 * which keep their NaN payloads; a result of type f32 or f64 is canonicalised.
 */
#ifndef VT_WASM_OPCODES_H
#define VT_WASM_OPCODES_H

#define WASM_OPCODE_COUNT 0x112

/* Gas that depends on a size, on top of the gas of the instruction. Calls and
 * branches also pay 1 for each value that they pass. */
#define WASM_LOCALS_PER_GAS 4u
#define WASM_BYTES_PER_GAS 4u
#define WASM_GAS_PER_ENTRY 2u
#define WASM_GAS_PER_PAGE 1024u

/* An access to memory pays for the block of 4 KiB that holds its last byte,
 * unless that is one of the last WASM_HOT_BLOCKS blocks that were paid for. The
 * first one since a snapshot or a reset also pays for a page fault and for the
 * next reset, of that block and of the one below, where an access may begin.
 * Lazy memory pays for the one below only when an access ends in the block's
 * first KiB, and that access may be a second miss. */
#define WASM_HOT_BLOCKS 128u
#define WASM_GAS_PER_MISS 96u
#define WASM_GAS_PER_BLOCK 2816u
#define WASM_GAS_PER_LAZY_BLOCK 3328u /* which may have to be filled, too */

/* A processor cannot predict the interpreter's steps through much code, and a
 * wrong guess takes longer than a cheap instruction's gas says. So the
 * instructions between two control instructions cost at least WASM_GAS_PER_STEP
 * for each step (see lower.c). A module is let off the first WASM_FREE_STEP_GAS
 * of that surcharge, because little code is always predicted. */
#define WASM_GAS_PER_STEP 7u
#define WASM_FREE_STEP_GAS 3072u

/* clang-format off */

/* Instructions with typing rules of their own. Then: the immediate. */
#define WASM_SPECIAL_OPS(X)                                                    \
    X(0x00, unreachable, 0, none)                                              \
    X(0x01, nop, 0, none)                                                      \
    X(0x02, block, 0, block)                                                   \
    X(0x03, loop, 0, block)                                                    \
    X(0x04, if, 3, block)                                                      \
    X(0x05, else, 1, none)                                                     \
    X(0x0b, end, 0, none)                                                      \
    X(0x0c, br, 2, index)                                                      \
    X(0x0d, br_if, 3, index)                                                   \
    X(0x0e, br_table, 8, labels)                                               \
    X(0x0f, return, 1, none)                                                   \
    X(0x10, call, 12, function)                                                \
    X(0x11, call_indirect, 20, type_table)                                     \
    X(0x1a, drop, 1, none)                                                     \
    X(0x1b, select, 2, none)                                                   \
    X(0x1c, select_typed, 2, types)                                            \
    X(0x20, local_get, 1, index)                                               \
    X(0x21, local_set, 1, index)                                               \
    X(0x22, local_tee, 1, index)                                               \
    X(0x23, global_get, 2, global)                                             \
    X(0x24, global_set, 2, global)                                             \
    X(0x41, i32_const, 1, i32)                                                 \
    X(0x42, i64_const, 1, i64)                                                 \
    X(0x43, f32_const, 1, f32)                                                 \
    X(0x44, f64_const, 1, f64)                                                 \
    X(0x45, i32_eqz, 2, none)                                                  \
    X(0x50, i64_eqz, 2, none)                                                  \
    X(0xd0, ref_null, 1, reference)                                            \
    X(0xd1, ref_is_null, 1, none)

/* Instructions that both modes leave to service.c. Then: the immediate and the
 * signature, in which t is the element type of the table. */
#define WASM_SERVICE_OPS(X)                                                    \
    X(0x25, table_get, 12, table, "i:t")                                       \
    X(0x26, table_set, 12, table, "it:")                                       \
    X(0x3f, memory_size, 12, memory, ":i")                                     \
    X(0x40, memory_grow, 12, memory, "i:i")                                    \
    X(0xd2, ref_func, 12, function, ":r")                                      \
    X(0x108, memory_init, 16, data_memory, "iii:")                             \
    X(0x109, data_drop, 12, data, ":")                                         \
    X(0x10a, memory_copy, 16, memory_memory, "iii:")                           \
    X(0x10b, memory_fill, 16, memory, "iii:")                                  \
    X(0x10c, table_init, 16, element_table, "iii:")                            \
    X(0x10d, elem_drop, 12, element, ":")                                      \
    X(0x10e, table_copy, 16, table_table, "iii:")                              \
    X(0x10f, table_grow, 16, table, "ti:i")                                    \
    X(0x110, table_size, 12, table, ":i")                                      \
    X(0x111, table_fill, 16, table, "iti:")

/* Then: the type, the width in bytes and the value of the bytes `a`. */
#define WASM_LOAD_OPS(X)                                                       \
    X(0x28, i32_load, 5, i32, 4, a)                                            \
    X(0x29, i64_load, 5, i64, 8, a)                                            \
    X(0x2a, f32_load, 5, b32, 4, a)                                            \
    X(0x2b, f64_load, 5, b64, 8, a)                                            \
    X(0x2c, i32_load8_s, 5, i32, 1, (uint32_t)(int8_t)a)                       \
    X(0x2d, i32_load8_u, 5, i32, 1, a)                                         \
    X(0x2e, i32_load16_s, 5, i32, 2, (uint32_t)(int16_t)a)                     \
    X(0x2f, i32_load16_u, 5, i32, 2, a)                                        \
    X(0x30, i64_load8_s, 5, i64, 1, (uint64_t)(int8_t)a)                       \
    X(0x31, i64_load8_u, 5, i64, 1, a)                                         \
    X(0x32, i64_load16_s, 5, i64, 2, (uint64_t)(int16_t)a)                     \
    X(0x33, i64_load16_u, 5, i64, 2, a)                                        \
    X(0x34, i64_load32_s, 5, i64, 4, (uint64_t)(int32_t)a)                     \
    X(0x35, i64_load32_u, 5, i64, 4, a)

/* Then: the type and the width in bytes. */
#define WASM_STORE_OPS(X)                                                      \
    X(0x36, i32_store, 3, i32, 4)                                              \
    X(0x37, i64_store, 3, i64, 8)                                              \
    X(0x38, f32_store, 3, b32, 4)                                              \
    X(0x39, f64_store, 3, b64, 8)                                              \
    X(0x3a, i32_store8, 3, i32, 1)                                             \
    X(0x3b, i32_store16, 3, i32, 2)                                            \
    X(0x3c, i64_store8, 3, i64, 1)                                             \
    X(0x3d, i64_store16, 3, i64, 2)                                            \
    X(0x3e, i64_store32, 3, i64, 4)

/* Integer comparisons. Then: the type, the opposite and the expression. */
#define WASM_COMPARE_OPS(X)                                                    \
    X(0x46, i32_eq, 1, i32, i32_ne, a == b)                                    \
    X(0x47, i32_ne, 1, i32, i32_eq, a != b)                                    \
    X(0x48, i32_lt_s, 1, i32, i32_ge_s, (int32_t)a < (int32_t)b)               \
    X(0x49, i32_lt_u, 1, i32, i32_ge_u, a < b)                                 \
    X(0x4a, i32_gt_s, 1, i32, i32_le_s, (int32_t)a > (int32_t)b)               \
    X(0x4b, i32_gt_u, 1, i32, i32_le_u, a > b)                                 \
    X(0x4c, i32_le_s, 1, i32, i32_gt_s, (int32_t)a <= (int32_t)b)              \
    X(0x4d, i32_le_u, 1, i32, i32_gt_u, a <= b)                                \
    X(0x4e, i32_ge_s, 1, i32, i32_lt_s, (int32_t)a >= (int32_t)b)              \
    X(0x4f, i32_ge_u, 1, i32, i32_lt_u, a >= b)                                \
    X(0x51, i64_eq, 1, i64, i64_ne, a == b)                                    \
    X(0x52, i64_ne, 1, i64, i64_eq, a != b)                                    \
    X(0x53, i64_lt_s, 1, i64, i64_ge_s, (int64_t)a < (int64_t)b)               \
    X(0x54, i64_lt_u, 1, i64, i64_ge_u, a < b)                                 \
    X(0x55, i64_gt_s, 1, i64, i64_le_s, (int64_t)a > (int64_t)b)               \
    X(0x56, i64_gt_u, 1, i64, i64_le_u, a > b)                                 \
    X(0x57, i64_le_s, 1, i64, i64_gt_s, (int64_t)a <= (int64_t)b)              \
    X(0x58, i64_le_u, 1, i64, i64_gt_u, a <= b)                                \
    X(0x59, i64_ge_s, 1, i64, i64_lt_s, (int64_t)a >= (int64_t)b)              \
    X(0x5a, i64_ge_u, 1, i64, i64_lt_u, a >= b)

/* Integer arithmetic. Then: the type and the expression. */
#define WASM_INTEGER_OPS(X)                                                    \
    X(0x6a, i32_add, 1, i32, a + b)                                            \
    X(0x6b, i32_sub, 1, i32, a - b)                                            \
    X(0x6c, i32_mul, 1, i32, a * b)                                            \
    X(0x71, i32_and, 1, i32, a & b)                                            \
    X(0x72, i32_or, 1, i32, a | b)                                             \
    X(0x73, i32_xor, 1, i32, a ^ b)                                            \
    X(0x74, i32_shl, 1, i32, a << (b & 31))                                    \
    X(0x75, i32_shr_s, 1, i32, (uint32_t)((int32_t)a >> (b & 31)))             \
    X(0x76, i32_shr_u, 1, i32, a >> (b & 31))                                  \
    X(0x77, i32_rotl, 1, i32, a << (b & 31) | a >> (-b & 31))                  \
    X(0x78, i32_rotr, 1, i32, a >> (b & 31) | a << (-b & 31))                  \
    X(0x7c, i64_add, 1, i64, a + b)                                            \
    X(0x7d, i64_sub, 1, i64, a - b)                                            \
    X(0x7e, i64_mul, 1, i64, a * b)                                            \
    X(0x83, i64_and, 1, i64, a & b)                                            \
    X(0x84, i64_or, 1, i64, a | b)                                             \
    X(0x85, i64_xor, 1, i64, a ^ b)                                            \
    X(0x86, i64_shl, 1, i64, a << (b & 63))                                    \
    X(0x87, i64_shr_s, 1, i64, (uint64_t)((int64_t)a >> (b & 63)))             \
    X(0x88, i64_shr_u, 1, i64, a >> (b & 63))                                  \
    X(0x89, i64_rotl, 1, i64, a << (b & 63) | a >> (-b & 63))                  \
    X(0x8a, i64_rotr, 1, i64, a >> (b & 63) | a << (-b & 63))

/* Then: the type, the check that may trap and the expression. */
#define WASM_DIVIDE_OPS(X)                                                     \
    X(0x6d, i32_div_s, 8, i32, quotient32, wasm_div32(a, b))                   \
    X(0x6e, i32_div_u, 8, i32, divisor, a / b)                                 \
    X(0x6f, i32_rem_s, 8, i32, divisor, wasm_rem32(a, b))                      \
    X(0x70, i32_rem_u, 8, i32, divisor, a % b)                                 \
    X(0x7f, i64_div_s, 24, i64, quotient64, wasm_div64(a, b))                  \
    X(0x80, i64_div_u, 24, i64, divisor, a / b)                                \
    X(0x81, i64_rem_s, 24, i64, divisor, wasm_rem64(a, b))                     \
    X(0x82, i64_rem_u, 24, i64, divisor, a % b)

/* Then: the operand type, the result type and the expression. Float
 * arithmetic is priced for subnormal numbers, which are slow. */
#define WASM_FLOAT_OPS(X)                                                      \
    X(0x5b, f32_eq, 2, f32, i32, a == b)                                       \
    X(0x5c, f32_ne, 2, f32, i32, a != b)                                       \
    X(0x5d, f32_lt, 2, f32, i32, a < b)                                        \
    X(0x5e, f32_gt, 2, f32, i32, a > b)                                        \
    X(0x5f, f32_le, 2, f32, i32, a <= b)                                       \
    X(0x60, f32_ge, 2, f32, i32, a >= b)                                       \
    X(0x92, f32_add, 24, f32, f32, a + b)                                      \
    X(0x93, f32_sub, 24, f32, f32, a - b)                                      \
    X(0x94, f32_mul, 40, f32, f32, a * b)                                      \
    X(0x95, f32_div, 40, f32, f32, a / b)                                      \
    X(0x96, f32_min, 4, f32, f32, wasm_min_f32(a, b))                          \
    X(0x97, f32_max, 4, f32, f32, wasm_max_f32(a, b))                          \
    X(0x98, f32_copysign, 1, b32, b32, a ^ ((a ^ b) & WASM_SIGN32))            \
    X(0x61, f64_eq, 2, f64, i32, a == b)                                       \
    X(0x62, f64_ne, 2, f64, i32, a != b)                                       \
    X(0x63, f64_lt, 2, f64, i32, a < b)                                        \
    X(0x64, f64_gt, 2, f64, i32, a > b)                                        \
    X(0x65, f64_le, 2, f64, i32, a <= b)                                       \
    X(0x66, f64_ge, 2, f64, i32, a >= b)                                       \
    X(0xa0, f64_add, 24, f64, f64, a + b)                                      \
    X(0xa1, f64_sub, 24, f64, f64, a - b)                                      \
    X(0xa2, f64_mul, 40, f64, f64, a * b)                                      \
    X(0xa3, f64_div, 40, f64, f64, a / b)                                      \
    X(0xa4, f64_min, 4, f64, f64, wasm_min_f64(a, b))                          \
    X(0xa5, f64_max, 4, f64, f64, wasm_max_f64(a, b))                          \
    X(0xa6, f64_copysign, 1, b64, b64, a ^ ((a ^ b) & WASM_SIGN64))

/* Then: the operand type, the result type and the expression. */
#define WASM_UNARY_OPS(X)                                                      \
    X(0x67, i32_clz, 2, i32, i32, wasm_clz(a) - 32)                            \
    X(0x68, i32_ctz, 2, i32, i32, wasm_ctz(a | UINT64_C(1) << 32))             \
    X(0x69, i32_popcnt, 4, i32, i32, wasm_popcnt(a))                           \
    X(0x79, i64_clz, 2, i64, i64, wasm_clz(a))                                 \
    X(0x7a, i64_ctz, 2, i64, i64, wasm_ctz(a))                                 \
    X(0x7b, i64_popcnt, 4, i64, i64, wasm_popcnt(a))                           \
    X(0x8b, f32_abs, 2, b32, b32, a & ~WASM_SIGN32)                            \
    X(0x8c, f32_neg, 2, b32, b32, a ^ WASM_SIGN32)                             \
    X(0x8d, f32_ceil, 8, f32, f32, WASM_LIBM(ceilf)(a))                        \
    X(0x8e, f32_floor, 8, f32, f32, WASM_LIBM(floorf)(a))                      \
    X(0x8f, f32_trunc, 8, f32, f32, WASM_LIBM(truncf)(a))                      \
    X(0x90, f32_nearest, 8, f32, f32, WASM_LIBM(rintf)(a))                     \
    X(0x91, f32_sqrt, 40, f32, f32, WASM_LIBM(sqrtf)(a))                       \
    X(0x99, f64_abs, 2, b64, b64, a & ~WASM_SIGN64)                            \
    X(0x9a, f64_neg, 2, b64, b64, a ^ WASM_SIGN64)                             \
    X(0x9b, f64_ceil, 8, f64, f64, WASM_LIBM(ceil)(a))                         \
    X(0x9c, f64_floor, 8, f64, f64, WASM_LIBM(floor)(a))                       \
    X(0x9d, f64_trunc, 8, f64, f64, WASM_LIBM(trunc)(a))                       \
    X(0x9e, f64_nearest, 8, f64, f64, WASM_LIBM(rint)(a))                      \
    X(0x9f, f64_sqrt, 40, f64, f64, WASM_LIBM(sqrt)(a))                        \
    X(0xa7, i32_wrap_i64, 2, i64, i32, (uint32_t)a)                            \
    X(0xac, i64_extend_i32_s, 2, i32, i64, (uint64_t)(int32_t)a)               \
    X(0xad, i64_extend_i32_u, 1, i32, i64, a)                                  \
    X(0xb2, f32_convert_i32_s, 4, i32, f32, (float)(int32_t)a)                 \
    X(0xb3, f32_convert_i32_u, 4, i32, f32, (float)a)                          \
    X(0xb4, f32_convert_i64_s, 4, i64, f32, (float)(int64_t)a)                 \
    X(0xb5, f32_convert_i64_u, 4, i64, f32, (float)a)                          \
    X(0xb6, f32_demote_f64, 4, f64, f32, (float)a)                             \
    X(0xb7, f64_convert_i32_s, 4, i32, f64, (double)(int32_t)a)                \
    X(0xb8, f64_convert_i32_u, 4, i32, f64, (double)a)                         \
    X(0xb9, f64_convert_i64_s, 4, i64, f64, (double)(int64_t)a)                \
    X(0xba, f64_convert_i64_u, 4, i64, f64, (double)a)                         \
    X(0xbb, f64_promote_f32, 4, f32, f64, (double)a)                           \
    X(0xbc, i32_reinterpret_f32, 2, b32, i32, a)                               \
    X(0xbd, i64_reinterpret_f64, 2, b64, i64, a)                               \
    X(0xbe, f32_reinterpret_i32, 2, i32, b32, a)                               \
    X(0xbf, f64_reinterpret_i64, 2, i64, b64, a)                               \
    X(0xc0, i32_extend8_s, 2, i32, i32, (uint32_t)(int8_t)a)                   \
    X(0xc1, i32_extend16_s, 2, i32, i32, (uint32_t)(int16_t)a)                 \
    X(0xc2, i64_extend8_s, 2, i64, i64, (uint64_t)(int8_t)a)                   \
    X(0xc3, i64_extend16_s, 2, i64, i64, (uint64_t)(int16_t)a)                 \
    X(0xc4, i64_extend32_s, 2, i64, i64, (uint64_t)(int32_t)a)                 \
    X(0x100, i32_trunc_sat_f32_s, 4, f32, i32, wasm_to_s32((double)a))         \
    X(0x101, i32_trunc_sat_f32_u, 4, f32, i32, wasm_to_u32((double)a))         \
    X(0x102, i32_trunc_sat_f64_s, 4, f64, i32, wasm_to_s32(a))                 \
    X(0x103, i32_trunc_sat_f64_u, 4, f64, i32, wasm_to_u32(a))                 \
    X(0x104, i64_trunc_sat_f32_s, 4, f32, i64, wasm_to_s64((double)a))         \
    X(0x105, i64_trunc_sat_f32_u, 4, f32, i64, wasm_to_u64((double)a))         \
    X(0x106, i64_trunc_sat_f64_s, 4, f64, i64, wasm_to_s64(a))                 \
    X(0x107, i64_trunc_sat_f64_u, 4, f64, i64, wasm_to_u64(a))

/* Then: the operand type, the result type and the range that must hold it. */
#define WASM_TRUNCATE_OPS(X)                                                   \
    X(0xa8, i32_trunc_f32_s, 4, f32, i32, s32)                                 \
    X(0xa9, i32_trunc_f32_u, 4, f32, i32, u32)                                 \
    X(0xaa, i32_trunc_f64_s, 4, f64, i32, s32)                                 \
    X(0xab, i32_trunc_f64_u, 4, f64, i32, u32)                                 \
    X(0xae, i64_trunc_f32_s, 4, f32, i64, s64)                                 \
    X(0xaf, i64_trunc_f32_u, 4, f32, i64, u64)                                 \
    X(0xb0, i64_trunc_f64_s, 4, f64, i64, s64)                                 \
    X(0xb1, i64_trunc_f64_u, 4, f64, i64, u64)

/* Frequent pairs that the IR has one instruction for. They are not opcodes, and
 * cost the gas of their parts. A row is a commutative instruction, the one that
 * computes an operand of it, the IR of that one, and the form of the pair. */
#define WASM_FUSED_OPS(X)                                                      \
    X(i32_add, i32_add, i32_add, fused)                                        \
    X(i32_add, i32_mul, i32_mul, fused)                                        \
    X(i32_add, i32_and, i32_and, fused)                                        \
    X(i32_add, i32_xor, i32_xor, fused)                                        \
    X(i32_add, i32_shl, i32_shl_imm, fused_imm)                                \
    X(i32_add, i32_mul, i32_mul_imm, fused_imm)                                \
    X(i32_or, i32_shl, i32_shl, fused)                                         \
    X(i32_or, i32_shl, i32_shl_imm, fused_imm)                                 \
    X(i32_and, i32_xor, i32_xor, fused)                                        \
    X(i32_and, i32_xor, i32_xor_imm, fused_imm)                                \
    X(i32_xor, i32_xor, i32_xor, fused)                                        \
    X(i32_xor, i32_and, i32_and, fused)                                        \
    X(i32_xor, i32_shr_u, i32_shr_u_imm, fused_imm)                            \
    X(i32_xor, i32_rotl, i32_rotl_imm, fused_imm)                              \
    X(i64_add, i64_add, i64_add, fused)                                        \
    X(i64_add, i64_mul, i64_mul, fused)                                        \
    X(i64_add, i64_and, i64_and, fused)                                        \
    X(i64_add, i64_xor, i64_xor, fused)                                        \
    X(i64_add, i64_shl, i64_shl_imm, fused_imm)                                \
    X(i64_add, i64_mul, i64_mul_imm, fused_imm)                                \
    X(i64_or, i64_shl, i64_shl, fused)                                         \
    X(i64_or, i64_shl, i64_shl_imm, fused_imm)                                 \
    X(i64_and, i64_xor, i64_xor, fused)                                        \
    X(i64_and, i64_xor, i64_xor_imm, fused_imm)                                \
    X(i64_xor, i64_xor, i64_xor, fused)                                        \
    X(i64_xor, i64_and, i64_and, fused)                                        \
    X(i64_xor, i64_shr_u, i64_shr_u_imm, fused_imm)                            \
    X(i64_xor, i64_rotl, i64_rotl_imm, fused_imm)

/* clang-format on */

#endif
