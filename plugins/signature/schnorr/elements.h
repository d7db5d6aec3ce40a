/* SPDX-License-Identifier: Apache-2.0
 *
 * elements.h - moves field elements into and out of lanes, inverts many at once
 * and finds the y of points. Include it after a header that defines the lanes.
 */
#ifndef VT_SCHNORR_ELEMENTS_H
#define VT_SCHNORR_ELEMENTS_H

/* Without vector lanes, the lane is a word. */
#ifndef WIDTH
#include "word.h"
#endif

#include "fp.h"
#include "point52.h"

#include <string.h>

static void fe_all(struct fe *r, const uint64_t limb[LIMBS])
{
    for (int i = 0; i < LIMBS; i++) {
        r->n[i] = lanes_all(limb[i]);
    }
}

static void fe_put(struct fe *r, const struct fp in[WIDTH])
{
    uint64_t limb[LIMBS][WIDTH];

    for (unsigned k = 0; k < WIDTH; k++) {
        const uint64_t *w = in[k].w;

        limb[0][k] = w[0] & MASK52;
        limb[1][k] = (w[0] >> 52 | w[1] << 12) & MASK52;
        limb[2][k] = (w[1] >> 40 | w[2] << 24) & MASK52;
        limb[3][k] = (w[2] >> 28 | w[3] << 36) & MASK52;
        limb[4][k] = w[3] >> 16;
    }
    for (int i = 0; i < LIMBS; i++) {
        r->n[i] = lanes_load(limb[i]);
    }
}

/* Below p, from a ready element. */
static void fe_get(const struct fe *a, struct fp out[WIDTH])
{
    uint64_t limb[LIMBS][WIDTH];

    for (int i = 0; i < LIMBS; i++) {
        lanes_store(limb[i], a->n[i]);
    }
    for (unsigned k = 0; k < WIDTH; k++) {
        uint64_t w[4] = {limb[0][k] | limb[1][k] << 52,
                         limb[1][k] >> 12 | limb[2][k] << 40,
                         limb[2][k] >> 24 | limb[3][k] << 28,
                         limb[3][k] >> 36 | limb[4][k] << 16};

        fp_from_words(w, limb[4][k] >> 48, &out[k]);
    }
}

/* Starts Montgomery's inversion: total becomes the inverse of the product of
 * all numbers, and before[i] the product of those before i. Returns 0 if a
 * number is 0 in any lane. */
static int invert_start(const struct fe *number, struct fe *before,
                        unsigned count, struct fe *total)
{
    struct fp all[WIDTH];

    *total = number[0];
    for (unsigned i = 1; i < count; i++) {
        before[i] = *total;
        fe_mul(total, total, &number[i]);
    }
    fe_get(total, all);
    for (unsigned k = 0; k < WIDTH; k++) {
        if (fp_is_zero(&all[k])) {
            return 0;
        }
    }
    fp_inv_all(all, WIDTH);
    fe_put(total, all);
    return 1;
}

/* Gives the inverse of number[i], for i from count - 1 down to 0. */
static void invert_next(const struct fe *number, const struct fe *before,
                        unsigned i, struct fe *total, struct fe *out)
{
    if (i == 0) {
        *out = *total;
        return;
    }
    fe_mul_2(out, total, &before[i], total, total, &number[i]);
}

/* Gives the even root of x^3 + 7 in each lane where is_point becomes 1. */
static void fe_even_roots(const struct fe *x, struct fp root[WIDTH],
                          uint8_t is_point[WIDTH])
{
    static const struct fp zero;
    struct fp rest[WIDTH];
    struct fe seven;
    struct fe cube;
    struct fe y;
    struct fe t;

    fe_sqr(&t, x);
    for (int i = 0; i < LIMBS; i++) {
        seven.n[i] = lanes_all(i == 0 ? 7 : 0);
    }
    fe_mul_add(&cube, &t, x, &seven);
    fe_root(&y, &cube);
    fe_neg(&t, &cube, 1);
    fe_sqr_add(&t, &y, &t);
    fe_get(&y, root);
    fe_get(&t, rest);
    for (unsigned k = 0; k < WIDTH; k++) {
        is_point[k] = (uint8_t)fp_is_zero(&rest[k]);
        if (root[k].w[0] % 2 == 1) {
            fp_sub(&root[k], &zero, &root[k]);
        }
    }
}
#endif
