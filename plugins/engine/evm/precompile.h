/* SPDX-License-Identifier: Apache-2.0
 *
 * precompile.h - what the files that implement the precompiles share.
 * Thread: any.
 */
#ifndef VT_EVM_PRECOMPILE_H
#define VT_EVM_PRECOMPILE_H

#include "precompiles.h"

#include <string.h>

/* A price that no call can pay. */
#define EVM_UNPAYABLE UINT64_MAX
/* What `run` returns for input that makes the call fail. */
#define EVM_REJECTED 1

struct evm_precompile_call {
    enum evm_fork fork;
    struct vt_view input;
    struct vt_sink *output;
};

struct evm_precompile {
    /* The price is `base`, plus `per_unit` for each started `unit` bytes of
     * input, plus what `price` returns. Each part is optional. */
    uint32_t base;
    uint32_t per_unit;
    uint32_t unit;
    uint64_t (*price)(const struct evm_precompile_call *call);
    /* Returns VT_OK, EVM_REJECTED or the node's fault. */
    vt_status (*run)(const struct evm_precompile_call *call);
};

extern const struct evm_precompile evm_ecrecover, evm_p256_verify;
extern const struct evm_precompile evm_sha256, evm_ripemd160, evm_identity,
    evm_blake2f;
extern const struct evm_precompile evm_modexp;
extern const struct evm_precompile evm_bn254_add, evm_bn254_mul,
    evm_bn254_pairing;
extern const struct evm_precompile evm_point_evaluation, evm_bls_g1_add,
    evm_bls_g2_add, evm_bls_g1_msm, evm_bls_g2_msm, evm_bls_g1_map,
    evm_bls_g2_map, evm_bls_pairing;

vt_status evm_sha256_of(struct vt_view data, uint8_t out[32]);

/* Copies a part of the input, which counts as followed by zeros. */
static inline void evm_read_padded(struct vt_view input, uint64_t offset,
                                   uint8_t *out, size_t len)
{
    memset(out, 0, len);
    if (offset < input.len) {
        const size_t left = input.len - (size_t)offset;

        memcpy(out, input.ptr + offset, left < len ? left : len);
    }
}

static inline int evm_all_zero(const uint8_t *bytes, size_t len)
{
    uint8_t any = 0;

    for (size_t i = 0; i < len; i++) {
        any |= bytes[i];
    }
    return any == 0;
}

static inline vt_status evm_answer(const struct evm_precompile_call *call,
                                   const void *bytes, size_t len)
{
    return len == 0 ? VT_OK : call->output->write(call->output, bytes, len);
}

/* Answers with 0 or 1 in 32 bytes. */
static inline vt_status evm_answer_bool(const struct evm_precompile_call *call,
                                        int value)
{
    const uint8_t word[32] = {[31] = value != 0};

    return evm_answer(call, word, sizeof word);
}

#endif
