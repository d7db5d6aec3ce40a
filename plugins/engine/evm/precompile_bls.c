/* SPDX-License-Identifier: Apache-2.0
 *
 * precompile_bls.c - the curve BLS12-381 (EIP-2537) and KZG point evaluation
 * (EIP-4844), through blst, which neither allocates nor fails.
 *
 * A `degree` of 1 means the group G1, and 2 means G2. A coordinate has that
 * many field elements.
 */
#include "precompile.h"

#include "kzg_setup.h"

#include <blst.h>

#include <stdlib.h>

#define FP_LEN 64u
#define FP_PADDING 16u
#define POINT_LEN(degree) ((size_t)2 * FP_LEN * (degree))
#define PAIR_LEN (POINT_LEN(1) + POINT_LEN(2))
#define SCALAR_LEN 32u
#define SCALAR_BITS 255u
#define DISCOUNTS 128u

/* All zero at infinity. */
union affine {
    blst_p1_affine g1;
    blst_p2_affine g2;
    blst_fp fp[4];
};

union jacobian {
    blst_p1 g1;
    blst_p2 g2;
};

/* What a term costs in a sum of 1, 2, ... terms, in thousandths of the price of
 * one multiplication. */
static const uint16_t discounts[2][DISCOUNTS] = {
    {1000, 949, 848, 797, 764, 750, 738, 728, 719, 712, 705, 698, 692, 687, 682,
     677,  673, 669, 665, 661, 658, 654, 651, 648, 645, 642, 640, 637, 635, 632,
     630,  627, 625, 623, 621, 619, 617, 615, 613, 611, 609, 608, 606, 604, 603,
     601,  599, 598, 596, 595, 593, 592, 591, 589, 588, 586, 585, 584, 582, 581,
     580,  579, 577, 576, 575, 574, 573, 572, 570, 569, 568, 567, 566, 565, 564,
     563,  562, 561, 560, 559, 558, 557, 556, 555, 554, 553, 552, 551, 550, 549,
     548,  547, 547, 546, 545, 544, 543, 542, 541, 540, 540, 539, 538, 537, 536,
     536,  535, 534, 533, 532, 532, 531, 530, 529, 528, 528, 527, 526, 525, 525,
     524,  523, 522, 522, 521, 520, 520, 519},
    {1000, 1000, 923, 884, 855, 832, 812, 796, 782, 770, 759, 749, 740,
     732,  724,  717, 711, 704, 699, 693, 688, 683, 679, 674, 670, 666,
     663,  659,  655, 652, 649, 646, 643, 640, 637, 634, 632, 629, 627,
     624,  622,  620, 618, 615, 613, 611, 609, 607, 606, 604, 602, 600,
     598,  597,  595, 593, 592, 590, 589, 587, 586, 584, 583, 582, 580,
     579,  578,  576, 575, 574, 573, 571, 570, 569, 568, 567, 566, 565,
     563,  562,  561, 560, 559, 558, 557, 556, 555, 554, 553, 552, 552,
     551,  550,  549, 548, 547, 546, 545, 545, 544, 543, 542, 541, 541,
     540,  539,  538, 537, 537, 536, 535, 535, 534, 533, 532, 532, 531,
     530,  530,  529, 528, 528, 527, 526, 526, 525, 524, 524}};

/* Returns 0 unless each element is below the prime. */
static int read_elements(blst_fp *out, const uint8_t *bytes, size_t count)
{
    for (size_t i = 0; i < count; i++) {
        uint8_t reduced[FP_LEN] = {0};

        blst_fp_from_bendian(&out[i], bytes + i * FP_LEN + FP_PADDING);
        blst_bendian_from_fp(reduced + FP_PADDING, &out[i]);
        if (memcmp(reduced, bytes + i * FP_LEN, FP_LEN) != 0) {
            return 0;
        }
    }
    return 1;
}

static int read_on_curve(union affine *out, const uint8_t *bytes, size_t degree)
{
    return read_elements(out->fp, bytes, 2 * degree) &&
           (evm_all_zero(bytes, POINT_LEN(degree)) ||
            (degree == 1 ? blst_p1_affine_on_curve(&out->g1)
                         : blst_p2_affine_on_curve(&out->g2)));
}

static int read_in_group(union affine *out, const uint8_t *bytes, size_t degree)
{
    return read_on_curve(out, bytes, degree) &&
           (evm_all_zero(bytes, POINT_LEN(degree)) ||
            (degree == 1 ? blst_p1_affine_in_g1(&out->g1)
                         : blst_p2_affine_in_g2(&out->g2)));
}

static vt_status answer_point(const struct evm_precompile_call *call,
                              const union jacobian *point, size_t degree)
{
    uint8_t out[POINT_LEN(2)] = {0};
    union affine affine;

    if (degree == 1) {
        blst_p1_to_affine(&affine.g1, &point->g1);
    } else {
        blst_p2_to_affine(&affine.g2, &point->g2);
    }
    for (size_t i = 0; i < 2 * degree; i++) {
        blst_bendian_from_fp(out + i * FP_LEN + FP_PADDING, &affine.fp[i]);
    }
    return evm_answer(call, out, POINT_LEN(degree));
}

static vt_status add(const struct evm_precompile_call *call, size_t degree)
{
    union affine a;
    union affine b;
    union jacobian sum;

    if (call->input.len != 2 * POINT_LEN(degree) ||
        !read_on_curve(&a, call->input.ptr, degree) ||
        !read_on_curve(&b, call->input.ptr + POINT_LEN(degree), degree)) {
        return EVM_REJECTED;
    }
    if (degree == 1) {
        blst_p1_from_affine(&sum.g1, &a.g1);
        blst_p1_add_or_double_affine(&sum.g1, &sum.g1, &b.g1);
    } else {
        blst_p2_from_affine(&sum.g2, &a.g2);
        blst_p2_add_or_double_affine(&sum.g2, &sum.g2, &b.g2);
    }
    return answer_point(call, &sum, degree);
}

/* The terms of a multi-scalar multiplication, without those that are zero. */
struct terms {
    size_t count;
    blst_fp *points;
    blst_scalar *scalars;
};

static int read_terms(struct terms *terms, struct vt_view input, size_t degree)
{
    const size_t point_len = POINT_LEN(degree);

    for (size_t at = 0; at < input.len; at += point_len + SCALAR_LEN) {
        const uint8_t *bytes = input.ptr + at;
        union affine point;

        if (!read_in_group(&point, bytes, degree)) {
            return 0;
        }
        /* blst reduces the scalar, and says whether something remains. */
        if (!evm_all_zero(bytes, point_len) &&
            blst_scalar_from_be_bytes(&terms->scalars[terms->count],
                                      bytes + point_len, SCALAR_LEN)) {
            memcpy(terms->points + 2 * degree * terms->count++, point.fp,
                   2 * degree * sizeof(blst_fp));
        }
    }
    return 1;
}

static vt_status answer_sum(const struct evm_precompile_call *call,
                            const struct terms *terms, size_t degree)
{
    /* To blst, a pointer followed by NULL is a whole array. */
    const blst_p1_affine *const g1[] = {(void *)terms->points, NULL};
    const blst_p2_affine *const g2[] = {(void *)terms->points, NULL};
    const uint8_t *const scalars[] = {(void *)terms->scalars, NULL};
    const size_t n = terms->count;
    union jacobian sum;
    limb_t *scratch;

    memset(&sum, 0, sizeof sum);
    if (n == 0) {
        return answer_point(call, &sum, degree);
    }
    scratch = malloc(degree == 1 ? blst_p1s_mult_pippenger_scratch_sizeof(n)
                                 : blst_p2s_mult_pippenger_scratch_sizeof(n));
    if (scratch == NULL) {
        return VT_E_NOMEM;
    }
    if (degree == 1) {
        blst_p1s_mult_pippenger(&sum.g1, g1, n, scalars, SCALAR_BITS, scratch);
    } else {
        blst_p2s_mult_pippenger(&sum.g2, g2, n, scalars, SCALAR_BITS, scratch);
    }
    free(scratch);
    return answer_point(call, &sum, degree);
}

static vt_status multiply(const struct evm_precompile_call *call, size_t degree)
{
    const size_t term_len = POINT_LEN(degree) + SCALAR_LEN;
    const size_t count = call->input.len / term_len;
    struct terms terms = {0};
    vt_status status = VT_E_NOMEM;

    if (count == 0 || call->input.len % term_len != 0) {
        return EVM_REJECTED;
    }
    terms.points = calloc(2 * degree * count, sizeof *terms.points);
    terms.scalars = calloc(count, sizeof *terms.scalars);
    if (terms.points != NULL && terms.scalars != NULL) {
        status = read_terms(&terms, call->input, degree)
                     ? answer_sum(call, &terms, degree)
                     : EVM_REJECTED;
    }
    free(terms.points);
    free(terms.scalars);
    return status;
}

static uint64_t price_terms(struct vt_view input, size_t degree)
{
    const uint64_t count = input.len / (POINT_LEN(degree) + SCALAR_LEN);

    if (count == 0) {
        return 0;
    }
    return count * (degree == 1 ? 12000u : 22500u) *
           discounts[degree - 1][(count < DISCOUNTS ? count : DISCOUNTS) - 1] /
           1000;
}

/* Multiplies the Miller loop of a pair into the product. */
static void include_pair(blst_fp12 *product, const blst_p1_affine *p,
                         const blst_p2_affine *q)
{
    blst_fp12 factor;

    if (!blst_p1_affine_is_inf(p) && !blst_p2_affine_is_inf(q)) {
        blst_miller_loop(&factor, q, p);
        blst_fp12_mul(product, product, &factor);
    }
}

static int pairings_cancel(const blst_fp12 *product)
{
    blst_fp12 result;

    blst_final_exp(&result, product);
    return blst_fp12_is_one(&result);
}

static vt_status run_pairing(const struct evm_precompile_call *call)
{
    blst_fp12 product = *blst_fp12_one();

    if (call->input.len == 0 || call->input.len % PAIR_LEN != 0) {
        return EVM_REJECTED;
    }
    for (size_t at = 0; at < call->input.len; at += PAIR_LEN) {
        union affine p;
        union affine q;

        if (!read_in_group(&p, call->input.ptr + at, 1) ||
            !read_in_group(&q, call->input.ptr + at + POINT_LEN(1), 2)) {
            return EVM_REJECTED;
        }
        include_pair(&product, &p.g1, &q.g2);
    }
    return evm_answer_bool(call, pairings_cancel(&product));
}

static vt_status map(const struct evm_precompile_call *call, size_t degree)
{
    blst_fp2 element;
    union jacobian point;

    if (call->input.len != degree * FP_LEN ||
        !read_elements(element.fp, call->input.ptr, degree)) {
        return EVM_REJECTED;
    }
    if (degree == 1) {
        blst_map_to_g1(&point.g1, element.fp, NULL);
    } else {
        blst_map_to_g2(&point.g2, &element, NULL);
    }
    return answer_point(call, &point, degree);
}

/* Where the parts of a point evaluation begin, after the versioned hash. */
enum {
    KZG_Z = 32,
    KZG_Y = 64,
    KZG_COMMITMENT = 96,
    KZG_PROOF = 144,
    KZG_INPUT_LEN = 192
};
#define KZG_HASH_VERSION 1

/* The number of field elements in a blob, and the order of that field. */
static const uint8_t kzg_answer[64] = {
    [30] = 0x10, 0x00, 0x73, 0xed, 0xa7, 0x53, 0x29, 0x9d, 0x7d,
    0x48,        0x33, 0x39, 0xd8, 0x08, 0x09, 0xa1, 0xd8, 0x05,
    0x53,        0xbd, 0xa4, 0x02, 0xff, 0xfe, 0x5b, 0xfe, 0xff,
    0xff,        0xff, 0xff, 0x00, 0x00, 0x00, 0x01};

static int read_compressed(blst_p1_affine *out, const uint8_t bytes[48])
{
    return blst_p1_uncompress(out, bytes) == BLST_SUCCESS &&
           (blst_p1_affine_is_inf(out) || blst_p1_affine_in_g1(out));
}

static int read_scalar(blst_scalar *out, const uint8_t bytes[SCALAR_LEN])
{
    blst_scalar_from_bendian(out, bytes);
    return blst_scalar_fr_check(out);
}

/* Checks e(y * G1 - commitment - z * proof, G2) * e(proof, tau * G2) = 1. */
static int proof_holds(const uint8_t *in, const blst_p2_affine *tau)
{
    blst_p1_affine commitment;
    blst_p1_affine proof;
    blst_p1_affine left;
    blst_scalar z;
    blst_scalar y;
    blst_p1 sum;
    blst_p1 value;
    blst_fp12 product;
    const blst_p1_affine *const g1[] = {&left, &proof};
    const blst_p2_affine *const g2[] = {blst_p2_affine_generator(), tau};

    if (!read_scalar(&z, in + KZG_Z) || !read_scalar(&y, in + KZG_Y) ||
        !read_compressed(&commitment, in + KZG_COMMITMENT) ||
        !read_compressed(&proof, in + KZG_PROOF)) {
        return 0;
    }
    blst_p1_from_affine(&sum, &proof);
    blst_p1_mult(&sum, &sum, z.b, SCALAR_BITS);
    blst_p1_add_or_double_affine(&sum, &sum, &commitment);
    blst_p1_cneg(&sum, 1);
    blst_p1_mult(&value, blst_p1_generator(), y.b, SCALAR_BITS);
    blst_p1_add_or_double(&sum, &sum, &value);
    blst_p1_to_affine(&left, &sum);
    if (blst_p1_affine_is_inf(&left) || blst_p1_affine_is_inf(&proof)) {
        /* Only a pair with the point at infinity gives 1. */
        return blst_p1_affine_is_inf(&left) && blst_p1_affine_is_inf(&proof);
    }
    blst_miller_loop_n(&product, g2, g1, 2);
    return pairings_cancel(&product);
}

static vt_status run_point_evaluation(const struct evm_precompile_call *call)
{
    static const uint8_t compressed_tau[96] = {KZG_TAU_G2};
    const uint8_t *in = call->input.ptr;
    blst_p2_affine tau;
    uint8_t hash[32];
    vt_status status;

    if (call->input.len != KZG_INPUT_LEN) {
        return EVM_REJECTED;
    }
    status = evm_sha256_of((struct vt_view){in + KZG_COMMITMENT, 48}, hash);
    if (status < 0) {
        return status;
    }
    if (blst_p2_uncompress(&tau, compressed_tau) != BLST_SUCCESS) {
        return VT_E_INTERNAL;
    }
    hash[0] = KZG_HASH_VERSION;
    if (memcmp(hash, in, sizeof hash) != 0 || !proof_holds(in, &tau)) {
        return EVM_REJECTED;
    }
    return evm_answer(call, kzg_answer, sizeof kzg_answer);
}

static vt_status run_g1_add(const struct evm_precompile_call *call)
{
    return add(call, 1);
}

static vt_status run_g2_add(const struct evm_precompile_call *call)
{
    return add(call, 2);
}

static vt_status run_g1_msm(const struct evm_precompile_call *call)
{
    return multiply(call, 1);
}

static vt_status run_g2_msm(const struct evm_precompile_call *call)
{
    return multiply(call, 2);
}

static vt_status run_g1_map(const struct evm_precompile_call *call)
{
    return map(call, 1);
}

static vt_status run_g2_map(const struct evm_precompile_call *call)
{
    return map(call, 2);
}

static uint64_t price_g1_msm(const struct evm_precompile_call *call)
{
    return price_terms(call->input, 1);
}

static uint64_t price_g2_msm(const struct evm_precompile_call *call)
{
    return price_terms(call->input, 2);
}

static uint64_t price_pairs(const struct evm_precompile_call *call)
{
    return (uint64_t)(call->input.len / PAIR_LEN) * 32600;
}

const struct evm_precompile evm_point_evaluation = {
    .base = 50000, .run = run_point_evaluation};
const struct evm_precompile evm_bls_g1_add = {.base = 375, .run = run_g1_add};
const struct evm_precompile evm_bls_g2_add = {.base = 600, .run = run_g2_add};
const struct evm_precompile evm_bls_g1_msm = {.price = price_g1_msm,
                                              .run = run_g1_msm};
const struct evm_precompile evm_bls_g2_msm = {.price = price_g2_msm,
                                              .run = run_g2_msm};
const struct evm_precompile evm_bls_g1_map = {.base = 5500, .run = run_g1_map};
const struct evm_precompile evm_bls_g2_map = {.base = 23800, .run = run_g2_map};
const struct evm_precompile evm_bls_pairing = {
    .base = 37700, .price = price_pairs, .run = run_pairing};
