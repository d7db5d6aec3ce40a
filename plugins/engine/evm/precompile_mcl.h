/* SPDX-License-Identifier: Apache-2.0
 *
 * precompile_mcl.h - the pairing library mcl, which precompile_mcl.mjs
 * translates from WebAssembly. The functions are those of mcl's bn.h, with
 * offsets into `memory` for pointers. The translator takes its list of them
 * from this file. Thread: any, each with its own struct mcl.
 */
#ifndef VT_EVM_PRECOMPILE_MCL_H
#define VT_EVM_PRECOMPILE_MCL_H

#include <setjmp.h>
#include <stdint.h>

#define MCL_IMAGE_LEN 32000u
#define MCL_MEMORY_LEN 131072u

/* The size of a field element. A point is x, y and z. */
#define MCL_FP 48u
#define MCL_G1 (3 * MCL_FP)
#define MCL_G2 (6 * MCL_FP)
#define MCL_GT (12 * MCL_FP)

/* The memory begins with the image. The stack grows down toward that from
 * `stack`, and what lies above is the caller's. */
struct mcl {
    uint32_t stack;
    /* A trap, which only a defect can cause, jumps here. */
    jmp_buf on_trap;
    /* An access adds an offset below MCL_IMAGE_LEN to an address below
     * MCL_MEMORY_LEN, so none can leave this array. */
    _Alignas(16) uint8_t memory[MCL_MEMORY_LEN + MCL_IMAGE_LEN + 8];
};

extern const uint8_t evm_mcl_image[MCL_IMAGE_LEN];

uint32_t evm_mclBnFp_deserialize(struct mcl *m, uint32_t out, uint32_t bytes,
                                 uint32_t len);
uint32_t evm_mclBnFp_serialize(struct mcl *m, uint32_t bytes, uint32_t len,
                               uint32_t x);
void evm_mclBnFp_setInt32(struct mcl *m, uint32_t out, uint32_t value);
uint32_t evm_mclBnFr_setBigEndianMod(struct mcl *m, uint32_t out,
                                     uint32_t bytes, uint32_t len);
uint32_t evm_mclBnG1_isValid(struct mcl *m, uint32_t point);
uint32_t evm_mclBnG1_isZero(struct mcl *m, uint32_t point);
void evm_mclBnG1_normalize(struct mcl *m, uint32_t out, uint32_t point);
void evm_mclBnG1_add(struct mcl *m, uint32_t out, uint32_t a, uint32_t b);
void evm_mclBnG1_mul(struct mcl *m, uint32_t out, uint32_t point,
                     uint32_t scalar);
uint32_t evm_mclBnG2_isValid(struct mcl *m, uint32_t point);
void evm_mclBnGT_setInt32(struct mcl *m, uint32_t out, uint32_t value);
void evm_mclBnGT_mul(struct mcl *m, uint32_t out, uint32_t a, uint32_t b);
uint32_t evm_mclBnGT_isOne(struct mcl *m, uint32_t x);
void evm_mclBn_millerLoopVec(struct mcl *m, uint32_t out, uint32_t g1s,
                             uint32_t g2s, uint32_t count);
void evm_mclBn_finalExp(struct mcl *m, uint32_t out, uint32_t x);

#endif
