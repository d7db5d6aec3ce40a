/* SPDX-License-Identifier: Apache-2.0
 *
 * data.c - the instructions that need no host, but are too rare or too long to
 * be inlined in the interpreter.
 */
#include "../../common/ethereum/keccak.h"
#include "instructions.h"
#include "opcodes.h"

enum evm_next evm_op_stop(struct evm_frame *f, struct word *s)
{
    (void)s;
    return evm_end(f, VT_OUT_DONE, (struct vt_view){NULL, 0});
}

/* RETURN and REVERT. */
enum evm_next evm_op_return(struct evm_frame *f, struct word *s)
{
    struct evm_range range;

    if (!evm_reach(f, s + 1, s, &range)) {
        return EVM_ENDED;
    }
    return evm_end(f,
                   evm_opcode(f) == OP_RETURN ? VT_OUT_DONE : VT_OUT_REVERTED,
                   evm_view(f, range));
}

enum evm_next evm_op_exp(struct evm_frame *f, struct word *s)
{
    const uint64_t exponent_bytes = WORD_BYTES - word_leading_zeros(s) / 8;

    if (!evm_charge(f, GAS_EXPONENT_BYTE * exponent_bytes)) {
        return EVM_ENDED;
    }
    s[0] = evm_word_exp(s + 1, s);
    return EVM_GO_ON;
}

/* EIP-7939. */
enum evm_next evm_op_clz(struct evm_frame *f, struct word *s)
{
    if (f->run->vm->fork == EVM_CANCUN) {
        return evm_invalid_opcode(f);
    }
    s[0] = word_of(word_leading_zeros(s));
    return EVM_GO_ON;
}

enum evm_next evm_op_keccak256(struct evm_frame *f, struct word *s)
{
    struct evm_range range;
    uint8_t hash[32];

    if (!evm_reach(f, s + 1, s, &range) ||
        !evm_charge(f, GAS_KECCAK_WORD * evm_words(range.len))) {
        return EVM_ENDED;
    }
    vt_keccak256(evm_view(f, range), hash);
    s[0] = word_load(hash);
    return EVM_GO_ON;
}

static void read_padded(struct vt_view source, uint64_t from, uint8_t *out,
                        size_t len)
{
    const size_t rest = from < source.len ? source.len - (size_t)from : 0;
    const size_t copied = rest < len ? rest : len;

    if (copied > 0) {
        memcpy(out, source.ptr + from, copied);
    }
    if (copied < len) {
        memset(out + copied, 0, len - copied);
    }
}

enum evm_next evm_op_calldataload(struct evm_frame *f, struct word *s)
{
    const uint64_t from = word_saturated(s);
    uint8_t bytes[WORD_BYTES];

    if (f->input.len >= WORD_BYTES && from <= f->input.len - WORD_BYTES) {
        s[0] = word_load(f->input.ptr + from);
    } else {
        read_padded(f->input, from, bytes, sizeof bytes);
        s[0] = word_load(bytes);
    }
    return EVM_GO_ON;
}

enum evm_next evm_copy_padded(struct evm_frame *f, const struct word *s,
                              struct vt_view source)
{
    struct evm_range to;

    if (!evm_reach(f, s + 2, s, &to) ||
        !evm_charge(f, GAS_COPY_WORD * evm_words(to.len))) {
        return EVM_ENDED;
    }
    read_padded(source, word_saturated(s + 1), f->memory.bytes + to.at, to.len);
    return EVM_GO_ON;
}

enum evm_next evm_op_calldatacopy(struct evm_frame *f, struct word *s)
{
    return evm_copy_padded(f, s, f->input);
}

enum evm_next evm_op_codecopy(struct evm_frame *f, struct word *s)
{
    return evm_copy_padded(f, s,
                           (struct vt_view){f->code->bytes, f->code->len});
}

enum evm_next evm_op_returndatacopy(struct evm_frame *f, struct word *s)
{
    const uint64_t from = word_saturated(s + 1);

    if (from > f->returned.len || word_saturated(s) > f->returned.len - from) {
        return evm_trap(f, "return data out of bounds");
    }
    return evm_copy_padded(f, s, f->returned);
}

enum evm_next evm_op_mcopy(struct evm_frame *f, struct word *s)
{
    struct evm_range from;
    struct evm_range to;

    if (!evm_reach(f, s + 2, s, &to) || !evm_reach(f, s + 1, s, &from) ||
        !evm_charge(f, GAS_COPY_WORD * evm_words(to.len))) {
        return EVM_ENDED;
    }
    memmove(f->memory.bytes + to.at, f->memory.bytes + from.at, to.len);
    return EVM_GO_ON;
}
