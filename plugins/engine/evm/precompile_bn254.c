/* SPDX-License-Identifier: Apache-2.0
 *
 * precompile_bn254.c - addition, multiplication and the pairing check on the
 * curve bn254 (EIP-196 and 197, with the prices of EIP-1108), through mcl.
 *
 * Each call has its own copy of mcl's memory, so calls share nothing.
 */
#include "precompile.h"

#include "precompile_mcl.h"

#include <stdlib.h>

#define WORD 32u
#define G1_LEN 64u
#define PAIR_LEN 192u
/* The pairs of one Miller loop. */
#define BATCH 8u

/* Our part of mcl's memory. */
enum {
    AT_BYTES = MCL_MEMORY_LEN - WORD,
    AT_SCALAR = AT_BYTES - WORD,
    AT_PRODUCT = AT_SCALAR - MCL_GT,
    AT_FACTOR = AT_PRODUCT - MCL_GT,
    AT_G1 = AT_FACTOR - BATCH * MCL_G1,
    AT_G2 = AT_G1 - BATCH * MCL_G2,
    AT_STACK = AT_G2
};

static void copy_reversed(uint8_t *to, const uint8_t *from)
{
    for (size_t i = 0; i < WORD; i++) {
        to[i] = from[WORD - 1 - i];
    }
}

/* Reads a point of G1 (degree 1) or G2 (degree 2). Returns 0 if a coordinate
 * is too large or the point is not in its group. */
static int read_point(struct mcl *m, uint32_t point, const uint8_t *bytes,
                      uint32_t degree)
{
    memset(m->memory + point, 0, (size_t)degree * MCL_G1);
    if (evm_all_zero(bytes, (size_t)degree * G1_LEN)) {
        return 1;
    }
    for (uint32_t i = 0; i < 2 * degree; i++) {
        /* Ethereum puts the imaginary part first, and mcl the real one. */
        const uint32_t place = i ^ (degree - 1);

        copy_reversed(m->memory + AT_BYTES, bytes + (size_t)i * WORD);
        if (evm_mclBnFp_deserialize(m, point + place * MCL_FP, AT_BYTES,
                                    WORD) != WORD) {
            return 0;
        }
    }
    evm_mclBnFp_setInt32(m, point + 2 * degree * MCL_FP, 1);
    return (degree == 1 ? evm_mclBnG1_isValid(m, point)
                        : evm_mclBnG2_isValid(m, point)) != 0;
}

static vt_status answer_point(const struct evm_precompile_call *call,
                              struct mcl *m)
{
    uint8_t out[G1_LEN] = {0};

    if (evm_mclBnG1_isZero(m, AT_G1)) {
        return evm_answer(call, out, sizeof out);
    }
    evm_mclBnG1_normalize(m, AT_G1, AT_G1);
    for (uint32_t i = 0; i < 2; i++) {
        if (evm_mclBnFp_serialize(m, AT_BYTES, WORD, AT_G1 + i * MCL_FP) !=
            WORD) {
            return VT_E_INTERNAL;
        }
        copy_reversed(out + (size_t)i * WORD, m->memory + AT_BYTES);
    }
    return evm_answer(call, out, sizeof out);
}

static vt_status add(const struct evm_precompile_call *call, struct mcl *m)
{
    uint8_t in[2 * G1_LEN];

    evm_read_padded(call->input, 0, in, sizeof in);
    if (!read_point(m, AT_G1, in, 1) ||
        !read_point(m, AT_G1 + MCL_G1, in + G1_LEN, 1)) {
        return EVM_REJECTED;
    }
    evm_mclBnG1_add(m, AT_G1, AT_G1, AT_G1 + MCL_G1);
    return answer_point(call, m);
}

static vt_status multiply(const struct evm_precompile_call *call, struct mcl *m)
{
    uint8_t in[G1_LEN];

    evm_read_padded(call->input, 0, in, sizeof in);
    if (!read_point(m, AT_G1 + MCL_G1, in, 1)) {
        return EVM_REJECTED;
    }
    evm_read_padded(call->input, G1_LEN, m->memory + AT_BYTES, WORD);
    if (evm_mclBnFr_setBigEndianMod(m, AT_SCALAR, AT_BYTES, WORD) != 0) {
        return VT_E_INTERNAL;
    }
    evm_mclBnG1_mul(m, AT_G1, AT_G1 + MCL_G1, AT_SCALAR);
    return answer_point(call, m);
}

static vt_status check_pairs(const struct evm_precompile_call *call,
                             struct mcl *m)
{
    const struct vt_view input = call->input;
    uint32_t waiting = 0;

    if (input.len % PAIR_LEN != 0) {
        return EVM_REJECTED;
    }
    evm_mclBnGT_setInt32(m, AT_PRODUCT, 1);
    for (size_t at = 0; at < input.len; at += PAIR_LEN) {
        const uint8_t *g1 = input.ptr + at;
        const uint8_t *g2 = g1 + G1_LEN;

        if (!read_point(m, AT_G1 + waiting * MCL_G1, g1, 1) ||
            !read_point(m, AT_G2 + waiting * MCL_G2, g2, 2)) {
            return EVM_REJECTED;
        }
        /* A pair with the point at infinity contributes 1. */
        if (!evm_all_zero(g1, G1_LEN) && !evm_all_zero(g2, PAIR_LEN - G1_LEN)) {
            waiting++;
        }
        if (waiting == BATCH || (waiting > 0 && at + PAIR_LEN == input.len)) {
            evm_mclBn_millerLoopVec(m, AT_FACTOR, AT_G1, AT_G2, waiting);
            evm_mclBnGT_mul(m, AT_PRODUCT, AT_PRODUCT, AT_FACTOR);
            waiting = 0;
        }
    }
    evm_mclBn_finalExp(m, AT_FACTOR, AT_PRODUCT);
    return evm_answer_bool(call, evm_mclBnGT_isOne(m, AT_FACTOR) != 0);
}

typedef vt_status operation(const struct evm_precompile_call *call,
                            struct mcl *m);

static vt_status catch_trap(const struct evm_precompile_call *call,
                            struct mcl *m, operation *work)
{
    if (setjmp(m->on_trap) != 0) {
        return VT_E_INTERNAL;
    }
    return work(call, m);
}

static vt_status with_mcl(const struct evm_precompile_call *call,
                          operation *work)
{
    struct mcl *m = malloc(sizeof *m);
    vt_status status;

    if (m == NULL) {
        return VT_E_NOMEM;
    }
    memcpy(m->memory, evm_mcl_image, MCL_IMAGE_LEN);
    m->stack = AT_STACK;
    status = catch_trap(call, m, work);
    free(m);
    return status;
}

static vt_status run_add(const struct evm_precompile_call *call)
{
    return with_mcl(call, add);
}

static vt_status run_mul(const struct evm_precompile_call *call)
{
    return with_mcl(call, multiply);
}

static vt_status run_pairing(const struct evm_precompile_call *call)
{
    return with_mcl(call, check_pairs);
}

static uint64_t price_pairs(const struct evm_precompile_call *call)
{
    return (uint64_t)(call->input.len / PAIR_LEN) * 34000;
}

const struct evm_precompile evm_bn254_add = {.base = 150, .run = run_add};
const struct evm_precompile evm_bn254_mul = {.base = 6000, .run = run_mul};
const struct evm_precompile evm_bn254_pairing = {
    .base = 45000, .price = price_pairs, .run = run_pairing};
