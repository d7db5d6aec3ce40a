/* SPDX-License-Identifier: Apache-2.0
 *
 * opcodes.h - the instructions of Cancun and Osaka. All other bytes are invalid
 * instructions, and so is CLZ in Cancun.
 *
 * The columns are the number, the name, the constant part of the gas, the words
 * taken from the stack, the words put on it, and the action. Only interpret.c
 * expands an action, and it explains their notation.
 */
#ifndef VT_EVM_OPCODES_H
#define VT_EVM_OPCODES_H

#define EVM_OPCODES(X)                                                         \
    X(0x00, STOP, 0, 0, 0, CALL(evm_op_stop))                                  \
    X(0x01, ADD, 3, 2, 1, BINARY(word_add))                                    \
    X(0x02, MUL, 5, 2, 1, BINARY(word_mul))                                    \
    X(0x03, SUB, 3, 2, 1, BINARY(word_sub))                                    \
    X(0x04, DIV, 5, 2, 1, BINARY(evm_word_div))                                \
    X(0x05, SDIV, 5, 2, 1, BINARY(evm_word_sdiv))                              \
    X(0x06, MOD, 5, 2, 1, BINARY(evm_word_mod))                                \
    X(0x07, SMOD, 5, 2, 1, BINARY(evm_word_smod))                              \
    X(0x08, ADDMOD, 8, 3, 1, TERNARY(evm_word_addmod))                         \
    X(0x09, MULMOD, 8, 3, 1, TERNARY(evm_word_mulmod))                         \
    X(0x0a, EXP, 10, 2, 1, CALL(evm_op_exp))                                   \
    X(0x0b, SIGNEXTEND, 5, 2, 1, BINARY(evm_word_signextend))                  \
    X(0x10, LT, 3, 2, 1, NUMBER(word_is_less(s + 1, s)))                       \
    X(0x11, GT, 3, 2, 1, NUMBER(word_is_less(s, s + 1)))                       \
    X(0x12, SLT, 3, 2, 1, NUMBER(word_is_less_signed(s + 1, s)))               \
    X(0x13, SGT, 3, 2, 1, NUMBER(word_is_less_signed(s, s + 1)))               \
    X(0x14, EQ, 3, 2, 1, NUMBER(word_equals(s, s + 1)))                        \
    X(0x15, ISZERO, 3, 1, 1, NUMBER(word_is_zero(s)))                          \
    X(0x16, AND, 3, 2, 1, BINARY(word_and))                                    \
    X(0x17, OR, 3, 2, 1, BINARY(word_or))                                      \
    X(0x18, XOR, 3, 2, 1, BINARY(word_xor))                                    \
    X(0x19, NOT, 3, 1, 1, WORD(word_not(s)))                                   \
    X(0x1a, BYTE, 3, 2, 1, BINARY(word_byte))                                  \
    X(0x1b, SHL, 3, 2, 1, BINARY(word_shl))                                    \
    X(0x1c, SHR, 3, 2, 1, BINARY(word_shr))                                    \
    X(0x1d, SAR, 3, 2, 1, BINARY(word_sar))                                    \
    X(0x1e, CLZ, 5, 1, 1, CALL(evm_op_clz))                                    \
    X(0x20, KECCAK256, 30, 2, 1, CALL(evm_op_keccak256))                       \
    X(0x30, ADDRESS, 2, 0, 1, WORD(f->self->node.key))                         \
    X(0x31, BALANCE, 100, 1, 1, CALL(evm_op_balance))                          \
    X(0x32, ORIGIN, 2, 0, 1, WORD(word_of_address(TX->origin)))                \
    X(0x33, CALLER, 2, 0, 1, WORD(f->caller->node.key))                        \
    X(0x34, CALLVALUE, 2, 0, 1, WORD(word_load(f->message.value)))             \
    X(0x35, CALLDATALOAD, 3, 1, 1, CALL(evm_op_calldataload))                  \
    X(0x36, CALLDATASIZE, 2, 0, 1, NUMBER(f->input.len))                       \
    X(0x37, CALLDATACOPY, 3, 3, 0, CALL(evm_op_calldatacopy))                  \
    X(0x38, CODESIZE, 2, 0, 1, NUMBER(f->code->len))                           \
    X(0x39, CODECOPY, 3, 3, 0, CALL(evm_op_codecopy))                          \
    X(0x3a, GASPRICE, 2, 0, 1, WORD(word_load(TX->gas_price)))                 \
    X(0x3b, EXTCODESIZE, 100, 1, 1, CALL(evm_op_extcodesize))                  \
    X(0x3c, EXTCODECOPY, 100, 4, 0, CALL(evm_op_extcodecopy))                  \
    X(0x3d, RETURNDATASIZE, 2, 0, 1, NUMBER(f->returned.len))                  \
    X(0x3e, RETURNDATACOPY, 3, 3, 0, CALL(evm_op_returndatacopy))              \
    X(0x3f, EXTCODEHASH, 100, 1, 1, CALL(evm_op_extcodehash))                  \
    X(0x40, BLOCKHASH, 20, 1, 1, CALL(evm_op_blockhash))                       \
    X(0x41, COINBASE, 2, 0, 1, WORD(word_of_address(BLOCK->coinbase)))         \
    X(0x42, TIMESTAMP, 2, 0, 1, NUMBER(BLOCK->time))                           \
    X(0x43, NUMBER, 2, 0, 1, NUMBER(BLOCK->number))                            \
    X(0x44, PREVRANDAO, 2, 0, 1, WORD(word_load(BLOCK->random)))               \
    X(0x45, GASLIMIT, 2, 0, 1, NUMBER(BLOCK->gas_limit))                       \
    X(0x46, CHAINID, 2, 0, 1, NUMBER(BLOCK->chain_id))                         \
    X(0x47, SELFBALANCE, 5, 0, 1, CALL(evm_op_selfbalance))                    \
    X(0x48, BASEFEE, 2, 0, 1, WORD(word_load(BLOCK->base_fee)))                \
    X(0x49, BLOBHASH, 3, 1, 1, NUMBER(0))                                      \
    X(0x4a, BLOBBASEFEE, 2, 0, 1, WORD(word_load(BLOCK->blob_base_fee)))       \
    X(0x50, POP, 2, 1, 0, EVM_GO_ON)                                           \
    X(0x51, MLOAD, 3, 1, 1, mload(f, &r, s))                                   \
    X(0x52, MSTORE, 3, 2, 0, mstore(f, &r, s))                                 \
    X(0x53, MSTORE8, 3, 2, 0, mstore8(f, &r, s))                               \
    X(0x54, SLOAD, 100, 1, 1, CALL(evm_op_sload))                              \
    X(0x55, SSTORE, 0, 2, 0, CALL(evm_op_sstore))                              \
    X(0x56, JUMP, 8, 1, 0, jump(f, &r, word_saturated(s)))                     \
    X(0x57, JUMPI, 10, 2, 0, jumpi(f, &r, s))                                  \
    X(0x58, PC, 2, 0, 1, NUMBER(r.pc - 1 - f->code->bytes))                    \
    X(0x59, MSIZE, 2, 0, 1, NUMBER(f->memory.len))                             \
    X(0x5a, GAS, 2, 0, 1, NUMBER(r.gas))                                       \
    X(0x5b, JUMPDEST, 1, 0, 0, EVM_GO_ON)                                      \
    X(0x5c, TLOAD, 100, 1, 1, CALL(evm_op_tload))                              \
    X(0x5d, TSTORE, 100, 2, 0, CALL(evm_op_tstore))                            \
    X(0x5e, MCOPY, 3, 3, 0, CALL(evm_op_mcopy))                                \
    X(0x5f, PUSH0, 2, 0, 1, NUMBER(0))                                         \
    X(0x60, PUSH1, 3, 0, 1, push(&r, s, 1))                                    \
    X(0x61, PUSH2, 3, 0, 1, push2(f, &r, s))                                   \
    X(0x62, PUSH3, 3, 0, 1, push(&r, s, 3))                                    \
    X(0x63, PUSH4, 3, 0, 1, push(&r, s, 4))                                    \
    X(0x64, PUSH5, 3, 0, 1, push(&r, s, 5))                                    \
    X(0x65, PUSH6, 3, 0, 1, push(&r, s, 6))                                    \
    X(0x66, PUSH7, 3, 0, 1, push(&r, s, 7))                                    \
    X(0x67, PUSH8, 3, 0, 1, push(&r, s, 8))                                    \
    X(0x68, PUSH9, 3, 0, 1, push(&r, s, 9))                                    \
    X(0x69, PUSH10, 3, 0, 1, push(&r, s, 10))                                  \
    X(0x6a, PUSH11, 3, 0, 1, push(&r, s, 11))                                  \
    X(0x6b, PUSH12, 3, 0, 1, push(&r, s, 12))                                  \
    X(0x6c, PUSH13, 3, 0, 1, push(&r, s, 13))                                  \
    X(0x6d, PUSH14, 3, 0, 1, push(&r, s, 14))                                  \
    X(0x6e, PUSH15, 3, 0, 1, push(&r, s, 15))                                  \
    X(0x6f, PUSH16, 3, 0, 1, push(&r, s, 16))                                  \
    X(0x70, PUSH17, 3, 0, 1, push(&r, s, 17))                                  \
    X(0x71, PUSH18, 3, 0, 1, push(&r, s, 18))                                  \
    X(0x72, PUSH19, 3, 0, 1, push(&r, s, 19))                                  \
    X(0x73, PUSH20, 3, 0, 1, push(&r, s, 20))                                  \
    X(0x74, PUSH21, 3, 0, 1, push(&r, s, 21))                                  \
    X(0x75, PUSH22, 3, 0, 1, push(&r, s, 22))                                  \
    X(0x76, PUSH23, 3, 0, 1, push(&r, s, 23))                                  \
    X(0x77, PUSH24, 3, 0, 1, push(&r, s, 24))                                  \
    X(0x78, PUSH25, 3, 0, 1, push(&r, s, 25))                                  \
    X(0x79, PUSH26, 3, 0, 1, push(&r, s, 26))                                  \
    X(0x7a, PUSH27, 3, 0, 1, push(&r, s, 27))                                  \
    X(0x7b, PUSH28, 3, 0, 1, push(&r, s, 28))                                  \
    X(0x7c, PUSH29, 3, 0, 1, push(&r, s, 29))                                  \
    X(0x7d, PUSH30, 3, 0, 1, push(&r, s, 30))                                  \
    X(0x7e, PUSH31, 3, 0, 1, push(&r, s, 31))                                  \
    X(0x7f, PUSH32, 3, 0, 1, push(&r, s, 32))                                  \
    X(0x80, DUP1, 3, 1, 2, put(s + 1, s[0]))                                   \
    X(0x81, DUP2, 3, 2, 3, put(s + 2, s[0]))                                   \
    X(0x82, DUP3, 3, 3, 4, put(s + 3, s[0]))                                   \
    X(0x83, DUP4, 3, 4, 5, put(s + 4, s[0]))                                   \
    X(0x84, DUP5, 3, 5, 6, put(s + 5, s[0]))                                   \
    X(0x85, DUP6, 3, 6, 7, put(s + 6, s[0]))                                   \
    X(0x86, DUP7, 3, 7, 8, put(s + 7, s[0]))                                   \
    X(0x87, DUP8, 3, 8, 9, put(s + 8, s[0]))                                   \
    X(0x88, DUP9, 3, 9, 10, put(s + 9, s[0]))                                  \
    X(0x89, DUP10, 3, 10, 11, put(s + 10, s[0]))                               \
    X(0x8a, DUP11, 3, 11, 12, put(s + 11, s[0]))                               \
    X(0x8b, DUP12, 3, 12, 13, put(s + 12, s[0]))                               \
    X(0x8c, DUP13, 3, 13, 14, put(s + 13, s[0]))                               \
    X(0x8d, DUP14, 3, 14, 15, put(s + 14, s[0]))                               \
    X(0x8e, DUP15, 3, 15, 16, put(s + 15, s[0]))                               \
    X(0x8f, DUP16, 3, 16, 17, put(s + 16, s[0]))                               \
    X(0x90, SWAP1, 3, 2, 2, swap(s, s + 1))                                    \
    X(0x91, SWAP2, 3, 3, 3, swap(s, s + 2))                                    \
    X(0x92, SWAP3, 3, 4, 4, swap(s, s + 3))                                    \
    X(0x93, SWAP4, 3, 5, 5, swap(s, s + 4))                                    \
    X(0x94, SWAP5, 3, 6, 6, swap(s, s + 5))                                    \
    X(0x95, SWAP6, 3, 7, 7, swap(s, s + 6))                                    \
    X(0x96, SWAP7, 3, 8, 8, swap(s, s + 7))                                    \
    X(0x97, SWAP8, 3, 9, 9, swap(s, s + 8))                                    \
    X(0x98, SWAP9, 3, 10, 10, swap(s, s + 9))                                  \
    X(0x99, SWAP10, 3, 11, 11, swap(s, s + 10))                                \
    X(0x9a, SWAP11, 3, 12, 12, swap(s, s + 11))                                \
    X(0x9b, SWAP12, 3, 13, 13, swap(s, s + 12))                                \
    X(0x9c, SWAP13, 3, 14, 14, swap(s, s + 13))                                \
    X(0x9d, SWAP14, 3, 15, 15, swap(s, s + 14))                                \
    X(0x9e, SWAP15, 3, 16, 16, swap(s, s + 15))                                \
    X(0x9f, SWAP16, 3, 17, 17, swap(s, s + 16))                                \
    X(0xa0, LOG0, 375, 2, 0, CALL(evm_op_log))                                 \
    X(0xa1, LOG1, 750, 3, 0, CALL(evm_op_log))                                 \
    X(0xa2, LOG2, 1125, 4, 0, CALL(evm_op_log))                                \
    X(0xa3, LOG3, 1500, 5, 0, CALL(evm_op_log))                                \
    X(0xa4, LOG4, 1875, 6, 0, CALL(evm_op_log))                                \
    X(0xf0, CREATE, 32000, 3, 1, CALL(evm_op_create))                          \
    X(0xf1, CALL, 100, 7, 1, CALL(evm_op_call))                                \
    X(0xf2, CALLCODE, 100, 7, 1, CALL(evm_op_call))                            \
    X(0xf3, RETURN, 0, 2, 0, CALL(evm_op_return))                              \
    X(0xf4, DELEGATECALL, 100, 6, 1, CALL(evm_op_call))                        \
    X(0xf5, CREATE2, 32000, 4, 1, CALL(evm_op_create))                         \
    X(0xfa, STATICCALL, 100, 6, 1, CALL(evm_op_call))                          \
    X(0xfd, REVERT, 0, 2, 0, CALL(evm_op_return))                              \
    X(0xff, SELFDESTRUCT, 5000, 1, 0, CALL(evm_op_selfdestruct))

#define EVM_OPCODE_CONSTANT(number, name, gas, inputs, outputs, action)        \
    OP_##name = (number), OP_GAS_##name = (gas),
enum { EVM_OPCODES(EVM_OPCODE_CONSTANT) };

#endif
