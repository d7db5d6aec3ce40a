/* SPDX-License-Identifier: Apache-2.0
 *
 * instructions.h - the interpreter, and the instructions that it calls out to.
 *
 * Before an instruction runs, the interpreter has checked the stack and charged
 * the constant gas of opcodes.h. `s` points to the deepest operand, so the
 * first operand has the highest index, and the result goes to s[0].
 *
 * Thread: that of the transaction.
 */
#ifndef VT_EVM_INSTRUCTIONS_H
#define VT_EVM_INSTRUCTIONS_H

#include "frame.h"

/* Runs the frame's code from its `pc`. It never returns EVM_GO_ON. */
enum evm_next evm_interpret(struct evm_frame *f);

typedef enum evm_next evm_instruction(struct evm_frame *f, struct word *s);

/* data.c: these stay within the frame. */
evm_instruction evm_op_stop, evm_op_return, evm_op_exp, evm_op_clz,
    evm_op_keccak256, evm_op_calldataload, evm_op_calldatacopy, evm_op_codecopy,
    evm_op_returndatacopy, evm_op_mcopy;

/* state.c: these read and write accounts. */
evm_instruction evm_op_balance, evm_op_selfbalance, evm_op_extcodesize,
    evm_op_extcodecopy, evm_op_extcodehash, evm_op_blockhash, evm_op_sload,
    evm_op_sstore, evm_op_tload, evm_op_tstore, evm_op_log, evm_op_selfdestruct;

/* calls.c: these prepare a child frame. Each serves several opcodes. */
evm_instruction evm_op_call, evm_op_create;

/* The opcode of the running instruction. */
static inline uint8_t evm_opcode(const struct evm_frame *f)
{
    return f->pc[-1];
}

/* Copies to memory, with zeros for what is beyond the source. Its operands are
 * those of CALLDATACOPY. */
enum evm_next evm_copy_padded(struct evm_frame *f, const struct word *s,
                              struct vt_view source);

/* Warms an account, and charges what a cold one costs more (EIP-2929). Returns
 * NULL if that has ended the frame. */
struct evm_account *evm_access(struct evm_frame *f, const struct word *address);

#endif
